//! Tells the reader and the host page about anything that could not be read or loaded.

use std::rc::Rc;

use playground_text::{Text, controls, practice, problems};
use yew::prelude::*;

use super::App;
use crate::ui::lesson_intent::LessonIntent;
use crate::ui::{Intent, dom};

/// The messages that the page shows below its header.
pub(super) struct Alerts {
    /// Error messages about anything that could not be read or loaded.
    pub(super) problems: Rc<[Text]>,
    /// Why the last attempt to open something failed. Equal to `problems` while that failure is on screen.
    pub(super) opening_problems: Rc<[Text]>,
    /// Whether a newer build has been published, so that the page offers to reload.
    pub(super) is_outdated: bool,
}

impl Alerts {
    pub(super) fn new(problems: Rc<[Text]>) -> Alerts {
        Alerts {
            problems,
            opening_problems: Rc::new([]),
            is_outdated: false,
        }
    }

    pub(super) fn clear_problems(&mut self) {
        self.problems = Rc::new([]);
    }
}

impl App {
    /// Shows the problems and reports them to the host page.
    pub(super) fn report_problems(&mut self, ctx: &Context<App>, problems: Rc<[Text]>) {
        if !problems.is_empty() {
            ctx.props().script.report_error(&self.join_problems(&problems));
        }
        self.alerts.problems = problems;
    }

    pub(super) fn join_problems(&self, problems: &[Text]) -> String {
        let lines: Vec<_> = problems.iter().map(|problem| problem.text(self.ui.locale)).collect();
        lines.join(" ")
    }

    pub(super) fn view_alerts(&self) -> Html {
        let reload = Callback::from(|_| dom::reload());
        let load_again = self.ui.click(Intent::LoadExamples);
        let paragraph = |problem: &Text| html! { <p>{ problem.text(self.ui.locale) }</p> };
        html! {
            <>
                if self.alerts.is_outdated {
                    { self.alert(&problems::outdated(), &problems::reload(), reload) }
                } else if self.examples.has_failed_to_open() {
                    { self.alert(&problems::examples_not_loaded(), &problems::try_again(), load_again) }
                }
                if self.scene().is_at_link_end { { self.link_end_alert() } }
                if !self.alerts.problems.is_empty() {
                    <div class="problem" role="alert">{ for self.alerts.problems.iter().map(paragraph) }</div>
                }
            </>
        }
    }

    fn link_end_alert(&self) -> Html {
        let open = self.scene().example.as_ref();
        let (remedy, intent) = if open.is_some_and(|open| open.example.puzzle().is_some()) {
            (practice::start_again(), LessonIntent::RestartPuzzle.into())
        } else {
            (controls::new_cluster(), Intent::NewCluster)
        };
        self.alert(&problems::at_link_end(), &remedy, self.ui.click(intent))
    }

    /// A problem, with a button that fixes it.
    fn alert(&self, problem: &Text, remedy: &Text, onclick: Callback<MouseEvent>) -> Html {
        let lang = self.ui.locale.lang;
        html! {
            <div class="problem" role="alert">
                <p>{ problem.text(lang) }</p>
                <button class="remedy" {onclick}>{ remedy.text(lang) }</button>
            </div>
        }
    }
}
