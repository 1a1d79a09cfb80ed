//! Builds the properties of the menus and dialogs from the scene and the page's state.
//!
//! Each function pairs a view with the data that it shows, as a [`Part`]. `None` means that the part is hidden.

use std::rc::Rc;

use playground_session::model::PartSet;
use playground_session::model::example::{ExampleKind, OpenExample};
use playground_session::model::practice::AttemptResult;

use super::Page;
use super::guide::read_solved_puzzles;
use crate::guide::hand_in;
use crate::menus::{
    actions, conditions, examples, help, lesson_menu, menu, partition_menu, rule_off, rules, settings_panel, share,
};
use crate::ui::Part;
use crate::ui::solved::Solved;

pub(crate) fn examples(page: &Page) -> Part {
    let props = examples::Props {
        library: page.library.cloned(),
        has_failed: page.has_library_failed,
        query: page.panels.query.clone(),
        open: page.scene.example.as_ref().map(|open| open.example.id.clone()),
        tour_step: page.panels.tour_step,
        solved: read_solved_puzzles(page),
        can_restore_progress: page.library.is_some() && Solved::can_restore(),
        ui: page.ui.clone(),
    };
    Part::new(examples::list, props)
}

pub(crate) fn lesson(page: &Page) -> Part {
    let classroom = page.panels.classroom.as_deref().cloned().unwrap_or_default();
    let props = lesson_menu::Props {
        own_lesson: page.appearance.is_full_page.then_some(classroom.own_lesson),
        last_taught: classroom.last_taught,
        can_undo: classroom.before_removal.is_some(),
        includes_solutions: classroom.includes_solutions,
        problem: classroom.problem,
        share_status: page.panels.share_status.clone(),
        library: page.library.cloned(),
        is_pointing: classroom.is_pointing,
        ui: page.ui.clone(),
    };
    Part::new(lesson_menu::view, props)
}

pub(crate) fn share(page: &Page) -> Part {
    let example = page.scene.example.as_ref().map(|open| &open.example);
    let puzzle = example.and_then(|example| example.puzzle());
    let is_custom = example.is_some_and(|example| example.is_custom());
    let practice = page.scene.practice.as_ref();
    let attempt = practice.and_then(|practice| practice.attempt.as_ref());
    let is_solved = attempt.is_some_and(|attempt| matches!(attempt.outcome, AttemptResult::Solved { .. }));
    let includes_solution = page.panels.includes_solution(page.scene);
    let props = share::Props {
        share_status: page.panels.share_status.clone(),
        is_readonly: page.appearance.is_readonly,
        can_edit: page.appearance.can_edit() && page.scene.trace.is_none(),
        has_secrets: puzzle.is_some_and(|puzzle| puzzle.has_solution || !puzzle.hint.is_empty()),
        link_has_solution: is_solved || includes_solution == Some(true),
        includes_solution,
        file_has_solution: is_solved || is_custom && puzzle.is_some_and(|puzzle| puzzle.has_solution),
        ui: page.ui.clone(),
    };
    Part::new(share::menu, props)
}

pub(crate) fn rules(page: &Page) -> Part {
    Part::new(rules::view, settings_props(page))
}

pub(crate) fn settings(page: &Page) -> Part {
    Part::new(settings_panel::settings, settings_props(page))
}

fn settings_props(page: &Page) -> settings_panel::Props {
    settings_panel::Props {
        cluster: page.scene.cluster.clone(),
        settings: page.scene.settings.clone(),
        practice: page.scene.practice.clone(),
        has_random_faults: page.scene.random_faults.is_some(),
        has_task: has_task(page),
        ui: page.ui.clone(),
    }
}

/// A server's context menu.
pub(crate) fn server(page: &Page) -> Part {
    Part::new(menu::view, (page.scene.menu.clone(), page.ui.clone()))
}

/// The contents of the Partition menu.
pub(crate) fn presets(page: &Page) -> Part {
    let props = partition_menu::Props {
        state: page.row_state(),
        side: page.partitioning.side,
    };
    Part::new(partition_menu::view, props)
}

pub(crate) fn more_actions(page: &Page) -> Part {
    Part::new(actions::more_menu, page.row_state())
}

pub(crate) fn help(page: &Page) -> Part {
    Part::new(help::dialog, (page.ui.locale, Rc::clone(page.version)))
}

pub(crate) fn hand_in_form(page: &Page) -> Option<Part> {
    let hand_in = page.panels.hand_in(page.scene)?;
    let props = (hand_in, page.panels.share_status.clone(), page.ui.clone());
    Some(Part::new(hand_in::form, props))
}

/// The stage's notices. Examples, puzzles and the text around a figure describe their own conditions.
pub(crate) fn conditions(page: &Page) -> Part {
    let scene = page.scene;
    let is_scripted = has_task(page) || scene.example.as_ref().is_some_and(OpenExample::is_followed);
    if scene.trace.is_some() || is_scripted || page.appearance.show != PartSet::ALL {
        return Part::default();
    }
    let props = conditions::Props {
        degradation: scene.cluster.degradation.clone(),
        random_faults: scene.random_faults,
        has_violation: scene.properties.iter().any(|property| property.violation.is_some()),
        key_height_px: page.picture.key_height_px(),
        is_readonly: page.appearance.is_readonly,
        ui: page.ui.clone(),
    };
    Part::new(conditions::view, props)
}

/// The notice about the rule that was switched off last. An example of that rule, or one that is being followed, speaks
/// for itself.
pub(crate) fn rule_off(page: &Page) -> Option<Part> {
    let scene = page.scene;
    let rule = scene.cluster.last_off?;
    let explains_rule = |open: &OpenExample| open.is_followed() || &*open.example.id == rule.id();
    let is_free_play = scene.trace.is_none() && !has_task(page) && !scene.example.as_ref().is_some_and(explains_rule);
    (is_free_play && page.appearance.is_full_page).then(|| Part::new(rule_off::view, (rule, page.ui.clone())))
}

/// Whether a puzzle or a tour is open.
fn has_task(page: &Page) -> bool {
    let open = page.scene.example.as_ref();
    open.is_some_and(|open| open.kind != ExampleKind::Plain)
}
