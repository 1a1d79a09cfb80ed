//! The current lesson or homework task, shown above the guide on every tab.
//!
//! A lesson is a teacher's list of moments. The panel shows the current moment's title and note, and a progress bar.
//! For homework, it shows the student's answer and the button that hands it in instead of the bar.

use std::rc::Rc;

use playground_session::lesson::{HandIn, LessonProgress};
use playground_session::model::library::Library;
use playground_text::lesson as words;
use yew::prelude::*;

use super::hand_in;
use crate::ui::Ui;
use crate::ui::lesson_intent::LessonIntent;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) progress: LessonProgress,
    pub(crate) hand_in: HandIn,
    pub(crate) library: Option<Rc<Library>>,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { progress, ui, .. } = props;
    let lesson = progress.lesson();
    let moment = progress.moment();
    let is_homework = lesson.is_homework();
    let lang = (!lesson.lang.is_empty()).then(|| lesson.lang.to_string());
    let (name, label, close) = if is_homework {
        (words::task(), words::task(), words::close_task())
    } else {
        let count = words::nth_of(progress.nth() as u64 + 1, lesson.moments.len() as u64);
        (words::lesson(), count, words::close())
    };
    // An untitled moment uses the lesson's title. Its example's title already appears in the guide below.
    let title = match &*moment.title {
        "" if is_homework => lesson.title.to_string(),
        "" => lesson.name(props.library.as_deref(), ui.locale.lang),
        title => title.to_owned(),
    };
    html! {
        <section class={classes!("lesson", is_homework.then_some("homework"))} aria-label={name.text(ui.locale)}>
            <div class="head">
                <div aria-live="polite"><b>{ label.text(ui.locale) }</b><h2 lang={lang.clone()}>{ title }</h2></div>
                if !is_homework {
                    { ui.icon_button(&words::backward(), "icon", "‹", LessonIntent::Backward.into()) }
                    { ui.icon_button(&words::forward(), "icon", "›", LessonIntent::Forward.into()) }
                }
                { ui.icon_button(&close, "icon", "✕", LessonIntent::Close.into()) }
            </div>
            <p
                class="words-of-author scroller"
                {lang}
                aria-live="polite"
                tabindex={(!moment.note.is_empty()).then_some("0")}
                hidden={moment.note.is_empty()}
            >
                { moment.note.to_string() }
            </p>
            if is_homework {
                { hand_in::summary(&props.hand_in, ui) }{ homework_buttons(props) }
            } else {
                { progress_bar(props) }
            }
        </section>
    }
}

/// A progress bar with one button per moment.
fn progress_bar(props: &Props) -> Html {
    let Props { progress, ui, .. } = props;
    let moments = progress.lesson().moments.iter().zip(progress.ticked()).enumerate();
    let buttons = moments.map(|(nth, (moment, &is_ticked))| {
        let title = match &*moment.title {
            "" => moment.default_title(nth, props.library.as_deref(), ui.locale.lang),
            title => title.to_owned(),
        };
        let number = nth as u64 + 1;
        let name = if is_ticked {
            words::go_to_ticked(number, &title)
        } else {
            words::go_to(number, &title)
        };
        let name = name.text(ui.locale);
        html! {
            <button
                class={is_ticked.then_some("ticked")}
                aria-current={(nth == progress.nth()).then_some("step")}
                title={name.clone()}
                aria-label={name}
                onclick={ui.click(LessonIntent::GoTo(nth))}
            />
        }
    });
    html! {
        <div class="foot">
            <div class="moments">{ for buttons }</div>
            if progress.has_left() {
                <button class="primary" onclick={ui.click(LessonIntent::GoBack)}>
                    { words::back_to_lesson().text(ui.locale) }
                </button>
            } else if progress.is_over() {
                <b role="status">{ words::over().text(ui.locale) }</b>
            }
        </div>
    }
}

/// The buttons that hand in and restart homework.
fn homework_buttons(props: &Props) -> Html {
    let ui = &props.ui;
    html! {
        <div class="foot">
            { hand_in::opening_button(Some("plain"), &words::hand_in(), ui) }
            <button class="plain" onclick={ui.click(LessonIntent::RestartHomework)}>
                { words::start_again().text(ui.locale) }
            </button>
        </div>
    }
}
