//! What the panels and menus remember between renders. Their views keep no state, so the app owns it for them, changes
//! it when an intent arrives, and lends it to the page for each render. None of it affects the cluster.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::rc::Rc;

use playground_session::lesson::{HandIn, LessonProgress};
use playground_session::model::clauses::{Clause, Lights};
use playground_session::model::details::Details;
use playground_session::model::{Scene, Sign};
use web_sys::Element;

use super::classroom::Classroom;
use super::options::Options;
use crate::guide::panel_focus::PanelFocus;
use crate::guide::{details, goals, story};
use crate::logs::log_scroll::LogScroll;
use crate::menus::share::{self, ShareStatus};
use crate::time::branches;
use crate::time::sequence_scroll::SequenceScroll;
use crate::ui::Tab;
use crate::ui::recycled_keys::RecycledKeys;

/// The state of the panels and menus: what is selected, typed, scrolled to and hovered.
#[derive(Default)]
pub(crate) struct Panels {
    pub(crate) tab: Tab,
    /// The tab to return to when an example is closed.
    pub(crate) home_tab: Tab,
    /// The user's current or last step in the tour.
    pub(crate) tour_step: usize,
    /// The legend's symbols: those on screen since just before it was opened.
    pub(crate) legend_signs: Rc<[Sign]>,
    /// The query in the example search.
    pub(crate) query: Rc<str>,
    /// The IDs of the menus that the user has opened. The others are rendered empty, which saves time.
    pub(crate) opened_menus: BTreeSet<String>,
    pub(crate) share_status: ShareStatus,
    /// The ID of the puzzle whose solution the user has chosen to put into links.
    pub(crate) shared_solution: Option<Rc<str>>,
    pub(crate) sequence_scroll: SequenceScroll,
    pub(crate) is_editing: bool,
    /// `None` until lessons are first used.
    pub(crate) classroom: Option<Rc<Classroom>>,
    pub(crate) log_scroll: LogScroll,
    /// The hovered or focused log index.
    pub(crate) pointed_index: Option<u64>,
    /// The highlighted clauses, while the figure of the rules is shown.
    pub(crate) lights: Option<Rc<Lights>>,
    /// The figure's hovered or focused clause.
    pub(crate) pointed_clause: Option<Clause>,
    /// How much of the list of events is rendered.
    pub(crate) story_viewport: story::Viewport,
    /// The Yew keys of the lines in the list of events.
    pub(super) story_keys: Cell<RecycledKeys>,
    pub(crate) focus: PanelFocus,
    /// How many stages of the followed write were done at the last render.
    stages_done: usize,
    /// Whether two branches were compared at the last render.
    was_compared: bool,
    /// How many goals were met at the last render.
    goals_met: usize,
}

impl Panels {
    pub(crate) fn new(options: &Options) -> Panels {
        Panels {
            tab: if options.is_plain_address {
                Tab::Start
            } else {
                Tab::Story
            },
            tour_step: options.tour_step,
            ..Panels::default()
        }
    }

    pub(crate) fn current_lesson(&self) -> Option<&LessonProgress> {
        self.classroom.as_ref()?.progress.as_ref()
    }

    /// Whether the user has ticked the box for the open puzzle's solution. `None` if there is no such box.
    pub(crate) fn includes_solution(&self, scene: &Scene) -> Option<bool> {
        share::optional_solution(scene).map(|puzzle| self.shared_solution.as_ref() == Some(puzzle))
    }

    pub(crate) fn toggle_shared_solution(&mut self, scene: &Scene) {
        self.shared_solution = match self.includes_solution(scene) {
            Some(false) => share::optional_solution(scene).cloned(),
            _ => None,
        };
        // "Copied." was about another link.
        self.share_status = ShareStatus::Nothing;
    }

    /// The name and the answer for the open puzzle or homework, if there is one.
    pub(crate) fn hand_in(&self, scene: &Scene) -> Option<HandIn> {
        let blank = HandIn::default();
        let last = self.classroom.as_ref().map_or(&blank, |classroom| &classroom.hand_in);
        let lesson = self.current_lesson().map(LessonProgress::lesson);
        HandIn::for_task(last, lesson, scene.example.as_ref())
    }

    /// Scrolls newly opened or changed content into view within its panel.
    /// Call this after each render: it finds what is new by comparing the scene with the previous call's.
    pub(crate) fn scroll_to_new_content(&mut self, root: &Element, scene: &Scene) {
        let branches = scene.branch_list.as_ref();
        let is_compared = branches.is_some_and(|branches| branches.comparison.is_some());
        let stages = match scene.details.as_deref() {
            Some(Details::Write(details)) => details.stages.iter().filter(|stage| stage.done.is_some()).count(),
            _ => 0,
        };
        let stages_before = std::mem::replace(&mut self.stages_done, stages);
        let was_compared = std::mem::replace(&mut self.was_compared, is_compared);
        if is_compared && !was_compared {
            branches::scroll_to_comparison(root);
        }
        if stages != stages_before {
            details::scroll_to_stage(root);
        }

        let goals = scene.practice.iter().flat_map(|practice| &practice.goals);
        let goals_met = goals.filter(|&&percent| percent == 100).count();
        if goals_met != self.goals_met {
            self.goals_met = goals_met;
            goals::scroll_to_open_goal(root);
        }
    }
}
