//! Builds each part's properties from the scene and the page's state. `None` means that the part is hidden.
//!
//! A [`Part`] is a view function together with its properties. These functions run whenever the page renders a layout
//! that includes their part, but the view runs only if the properties differ from last time. Each function therefore
//! passes on only what its part shows, mostly by cloning an `Rc`. The callers decide where the parts go.

use std::rc::Rc;

use raft_playground::lesson::{HandIn, LessonProgress};
use raft_playground::model::details::Details;
use raft_playground::model::example::{ExampleKind, OpenExample};
use raft_playground::model::practice::{Attempt, AttemptResult, Practice};
use raft_playground::model::table::{PointerKind, TableStyle};
use raft_playground::model::{LogRow, PartSet, Role, Scene, Selection, ServerView};
use raft_playground::view::{self, Layers};

use super::Page;
use crate::guide::panel_focus::has_details;
use crate::guide::{
    details, example, failures, figure, first_steps, guarantees, hand_in, headline, lesson, prediction, progress,
    puzzle, story, tabs,
};
use crate::logs;
use crate::menus::{actions, examples, help, lesson_menu, menu, rules, settings_panel, share, zone_bar};
use crate::ring::{clients, legend, partition_line, pointer};
use crate::time::{branches, lanes, sequence};
use crate::ui::recycled_keys::RecycledKeys;
use crate::ui::solved::Solved;
use crate::ui::{Part, Tab};

// In and around the ring.

pub(super) fn clients(page: &Page) -> Option<Part> {
    if !page.appearance.layers.has(Layers::CLIENTS) {
        return None;
    }
    let props = clients::Props {
        ring: Rc::clone(&page.picture.ring),
        clients: page.scene.clients.clone(),
        selection: page.scene.selection,
        ui: page.ui.clone(),
    };
    Some(Part::new(clients::view, props))
}

pub(super) fn partition_line(page: &Page) -> Part {
    let props = partition_line::Props {
        ring: Rc::clone(&page.picture.ring),
        line: page.partitioning.line,
        locale: page.ui.locale,
    };
    Part::new(partition_line::view, props)
}

pub(super) fn pointer(page: &Page) -> Option<Part> {
    let is_pointing = page.panels.classroom.as_ref()?.is_pointing;
    is_pointing.then(|| Part::new(pointer::view, ()))
}

pub(super) fn legend(page: &Page) -> Part {
    let props = legend::Props {
        signs: page.panels.signs.clone(),
        playing: page.scene.playing,
        locale: page.ui.locale,
    };
    Part::new(legend::view, props)
}

pub(super) fn zone_bar(page: &Page) -> Option<Part> {
    if !page.appearance.has_actions() || page.scene.zones.is_empty() {
        return None;
    }
    let is_readonly = page.appearance.is_readonly;
    let is_outage = page.scene.is_away && page.scene.example.is_none();
    let props = (page.scene.zones.clone(), is_readonly, is_outage, page.ui.clone());
    Some(Part::new(zone_bar::view, props))
}

pub(super) fn headline(page: &Page) -> Part {
    let text = view::headline(page.scene, page.appearance.layers);
    Part::new(headline::view, (text, page.ui.locale))
}

// The log table.

pub(super) fn logs(page: &Page) -> Part {
    let layers = page.table_layers();
    let has_spare_column = needs_spare_column(page, layers);
    let props = logs::Props {
        logs: page.scene.logs.clone(),
        servers: page.servers.clone(),
        layers,
        omissions: page.appearance.omissions,
        style: table_style(page),
        steps_back: page.scene.steps_back().to_vec(),
        selection: page.scene.selection,
        marked: page.scene.marked,
        pointed: page.panels.pointed,
        highlight: page.picture.pointed_at(page.scene),
        columns: page.panels.log_scroll.columns(&page.scene.logs, has_spare_column),
        at_end: page.panels.log_scroll.is_at_end(),
        has_buttons: page.appearance.show != PartSet::ALL || page.tab() != Tab::Start,
        is_terms_only: page.scene.cluster.shows_only_terms,
        ui: page.ui.clone(),
    };
    Part::new(logs::view, props)
}

/// Whether the log table has an empty column after the last entry, for nextIndex to point at.
///
/// The column is normally reserved whenever nextIndex is shown. Two tight layouts add it only while nextIndex points
/// there: a figure with captions, which must match its image, and a scenario's given logs, which must all be in view.
fn needs_spare_column(page: &Page, layers: Layers) -> bool {
    let rows = || page.scene.logs.iter();
    let last_index = rows().map(LogRow::last_index).max().unwrap_or(0);
    let points_past_end = rows()
        .filter_map(LogRow::lag)
        .any(|lag| lag.first_next_index.unwrap_or(lag.next_index) > last_index);
    let is_tight = page.is_captioned_figure() || page.scene.cluster.shows_only_terms;
    let has_next_index = layers.has(Layers::PROGRESS) && !page.appearance.omissions.hides_pointer(PointerKind::Next);
    has_next_index && (points_past_end || !is_tight)
}

/// Only a figure that shows the log table without the ring can have another style than the usual one.
fn table_style(page: &Page) -> TableStyle {
    if page.appearance.show.has(PartSet::RING) || !super::figure::suffices(page) {
        return TableStyle::Pointers;
    }
    TableStyle::of_lone_table(page.table_layers(), page.appearance.omissions, page.scene.logs.len())
}

// The timeline and the sequence diagram.

pub(super) fn past_lanes(page: &Page) -> Part {
    Part::new(lanes::past, page.lanes())
}

pub(super) fn marks(page: &Page) -> Part {
    Part::new(lanes::marks, page.lanes())
}

pub(super) fn sequence(page: &Page) -> Part {
    let Page { scene, appearance, .. } = page;
    let open = scene.example.as_ref();
    let can_act = !appearance.is_readonly && scene.trace.is_none();
    let props = sequence::Props {
        sequence: scene.sequence.clone(),
        example: open.map(|open| (open.example.clone(), numbered_captions(open))),
        look: appearance.stop_look(scene).cloned(),
        // Without an example, one lifeline is reserved for the client that sends the reader's requests.
        clients_min: open.map_or(u64::from(can_act), |open| open.example.cast.clients as u64),
        layers: appearance.layers,
        size: appearance.sequence_size,
        down: can_act.then(|| scene.situation.down.clone()),
        has_details: appearance.show == PartSet::ALL,
        ui: page.ui.clone(),
    };
    Part::new(sequence::view, props)
}

/// How many captions the sequence diagram can number. The tour's and a puzzle's texts are in another tab, so their
/// numbers would refer to nothing.
fn numbered_captions(open: &OpenExample) -> usize {
    if open.kind == ExampleKind::Plain {
        open.reached
    } else {
        0
    }
}

// The guide's tabs.

pub(super) fn first_steps(page: &Page) -> Part {
    let props = first_steps::Props::new(page.scene, page.panels.tour_step, page.ui.clone());
    Part::new(first_steps::view, props)
}

pub(super) fn story(page: &Page) -> Part {
    let before = page.scene.story_before;
    let len = page.scene.story.len();
    let props = story::Props {
        story: page.scene.story.clone(),
        quorum: page.scene.situation.quorum,
        before,
        is_new: is_unstarted(page.scene),
        lines: page.panels.lines.lines(len),
        keys: RecycledKeys::update(&page.panels.line_keys, before, len as u64),
        ui: page.ui.clone(),
    };
    Part::new(story::view, props)
}

/// Returns true until the cluster has started.
fn is_unstarted(scene: &Scene) -> bool {
    let waits = |server: &ServerView| server.term == 0 && server.role == Role::Follower;
    !scene.playing && scene.servers.iter().all(waits)
}

/// The guide to the open example: the puzzle's panel during an attempt, or else the captions.
pub(super) fn example_or_puzzle(page: &Page) -> Option<Part> {
    let open = page.scene.example.clone()?;
    let practice = page.scene.practice.as_deref().cloned().unwrap_or_default();
    Some(match practice.attempt {
        Some(attempt) => puzzle(page, open, attempt, practice.goals),
        None => example(page, open, practice),
    })
}

fn example(page: &Page, open: OpenExample, practice: Practice) -> Part {
    let props = example::Props {
        open,
        percents: practice.goals,
        guess: practice.guess,
        library: page.library.cloned(),
        logs: if page.second_picture().is_some() {
            None
        } else {
            hidden_logs(page)
        },
        lesson_has_next: page.panels.current_lesson().is_some_and(LessonProgress::has_next),
        can_edit: page.appearance.can_edit(),
        is_in_article: page.appearance.show != PartSet::ALL,
        ui: page.ui.clone(),
    };
    Part::new(example::view, props)
}

fn puzzle(page: &Page, open: OpenExample, attempt: Attempt, percents: Vec<u8>) -> Part {
    let lesson = page.panels.current_lesson();
    // Homework has its own display of the student's name and answer.
    let is_homework = lesson.is_some_and(|progress| progress.lesson().is_homework());
    // Nobody collects solutions to a built-in puzzle in an article.
    let is_collected = page.appearance.is_full_page || open.example.is_custom();
    let asks_for_name = |hand_in: &HandIn| !is_homework && (is_collected || !hand_in.is_empty());

    let props = puzzle::Props {
        open,
        attempt,
        latest: page.scene.latest_news().map(|line| line.what.clone()),
        percents,
        library: page.library.cloned(),
        solved: solved(page),
        can_undo: page.scene.undo.is_some(),
        can_edit: page.appearance.can_edit(),
        hand_in: page.panels.hand_in(page.scene).filter(asks_for_name),
        share_status: page.panels.share_status.clone(),
        ui: page.ui.clone(),
    };
    Part::new(puzzle::view, props)
}

/// The logs, if they are not visible beside the guide.
fn hidden_logs(page: &Page) -> Option<Rc<[LogRow]>> {
    (!page.shows_logs()).then(|| page.scene.logs.clone())
}

/// Storage is not read until there is a list of puzzles to show.
fn solved(page: &Page) -> Solved {
    match page.library {
        Some(_) => Solved::read(),
        None => Solved::default(),
    }
}

/// The figure of Raft's rules.
pub(super) fn rules_figure(page: &Page) -> Option<Part> {
    let practice = page.scene.practice.as_ref();
    let props = figure::Props {
        lights: page.panels.lights.clone()?,
        cluster: page.scene.cluster.clone(),
        pointed: page.panels.clause,
        refusal: practice.and_then(|practice| practice.no_switches.clone()),
        is_readonly: page.appearance.is_readonly,
        is_in_tab: page.appearance.show == PartSet::ALL,
        ui: page.ui.clone(),
    };
    Some(Part::new(figure::view, props))
}

pub(super) fn verdict(page: &Page) -> Part {
    Part::new(tabs::verdict, (page.scene.properties.clone(), page.ui.clone()))
}

// The panels above and over the guide.

pub(super) fn lesson(page: &Page) -> Option<Part> {
    let props = lesson::Props {
        progress: page.panels.current_lesson()?.clone(),
        hand_in: page.panels.hand_in(page.scene).unwrap_or_default(),
        library: page.library.cloned(),
        share_status: page.panels.share_status.clone(),
        ui: page.ui.clone(),
    };
    Some(Part::new(lesson::view, props))
}

pub(super) fn details(page: &Page) -> Part {
    let is_write = matches!(page.scene.details.as_deref(), Some(Details::Write(_)));
    // In a short window, the details cover the logs.
    let hides_logs = !page.shows_logs() || page.appearance.show == PartSet::ALL && !page.appearance.frame.has_logs;
    let props = details::Props {
        details: page.scene.details.clone(),
        logs: (is_write && hides_logs).then(|| page.scene.logs.clone()),
        can_go_back: page.scene.can_go_back,
        practice: page.scene.practice.clone(),
        ui: page.ui.clone(),
    };
    Part::new(details::view, props)
}

pub(super) fn guarantees(page: &Page) -> Option<Part> {
    if page.scene.selection != Selection::Guarantees {
        return None;
    }
    let props = guarantees::Props {
        properties: page.scene.properties.clone(),
        seen: page.scene.seen.clone(),
        seed: page.seed,
        can_go_back: page.scene.can_go_back,
        ui: page.ui.clone(),
    };
    Some(Part::new(guarantees::view, props))
}

pub(super) fn failures(page: &Page) -> Option<Part> {
    let details = page.scene.details.clone()?;
    if !matches!(*details, Details::Failures(_)) {
        return None;
    }
    let props = failures::Props {
        details,
        is_readonly: page.appearance.is_readonly,
        share_status: page.panels.share_status.clone(),
        ui: page.ui.clone(),
    };
    Some(Part::new(failures::view, props))
}

pub(super) fn branches(page: &Page) -> Option<Part> {
    let branches = page.scene.branch_list.clone()?;
    Some(Part::new(branches::view, (branches, page.ui.clone())))
}

pub(super) fn prediction(page: &Page) -> Option<Part> {
    if has_details(page.scene) {
        return None;
    }
    let prediction = page.scene.prediction()?;
    Some(Part::new(prediction::view, (prediction.clone(), page.ui.clone())))
}

pub(super) fn progress(page: &Page) -> Option<Part> {
    Some(Part::new(progress::view, (page.progress.clone()?, page.ui.clone())))
}

// Menus and dialogs.

pub(super) fn examples_menu(page: &Page) -> Part {
    let props = examples::Props {
        library: page.library.cloned(),
        has_failed: page.has_library_failed,
        query: page.panels.query.clone(),
        open: page.scene.example.as_ref().map(|open| open.example.id.clone()),
        solved: solved(page),
        ui: page.ui.clone(),
    };
    Part::new(examples::list, props)
}

pub(super) fn lesson_menu(page: &Page) -> Part {
    let classroom = page.panels.classroom.as_deref().cloned().unwrap_or_default();
    let props = lesson_menu::Props {
        mine: page.appearance.is_full_page.then_some(classroom.mine),
        last: classroom.last,
        can_undo: classroom.before_removal.is_some(),
        problem: classroom.problem,
        share_status: page.panels.share_status.clone(),
        library: page.library.cloned(),
        is_pointing: classroom.is_pointing,
        ui: page.ui.clone(),
    };
    Part::new(lesson_menu::view, props)
}

pub(super) fn share_menu(page: &Page) -> Part {
    let example = page.scene.example.as_ref().map(|open| &open.example);
    let puzzle = example.and_then(|example| example.puzzle());
    let is_custom = example.is_some_and(|example| example.is_custom());
    let practice = page.scene.practice.as_ref();
    let attempt = practice.and_then(|practice| practice.attempt.as_ref());
    let is_solved = attempt.is_some_and(|attempt| matches!(attempt.outcome, AttemptResult::Solved { .. }));
    let props = share::Props {
        share_status: page.panels.share_status.clone(),
        is_readonly: page.appearance.is_readonly,
        can_edit: page.appearance.can_edit() && page.scene.trace.is_none(),
        has_secrets: puzzle.is_some_and(|puzzle| puzzle.has_solution || !puzzle.hint.is_empty()),
        link_has_solution: is_solved || is_custom && puzzle.is_some_and(|puzzle| puzzle.has_solution),
        ui: page.ui.clone(),
    };
    Part::new(share::menu, props)
}

pub(super) fn rules_menu(page: &Page) -> Part {
    Part::new(rules::view, settings_props(page))
}

pub(super) fn settings_menu(page: &Page) -> Part {
    Part::new(settings_panel::settings, settings_props(page))
}

fn settings_props(page: &Page) -> settings_panel::Props {
    settings_panel::Props {
        cluster: page.scene.cluster.clone(),
        settings: page.scene.settings.clone(),
        practice: page.scene.practice.clone(),
        ui: page.ui.clone(),
    }
}

pub(super) fn server_menu(page: &Page) -> Part {
    Part::new(menu::view, (page.scene.menu.clone(), page.ui.clone()))
}

pub(super) fn presets(page: &Page) -> Part {
    Part::new(actions::presets, (page.row_state(), page.partitioning.side))
}

pub(super) fn more_actions(page: &Page) -> Part {
    Part::new(actions::more, page.row_state())
}

pub(super) fn help(page: &Page) -> Part {
    Part::new(help::dialog, (page.ui.locale, Rc::clone(page.version)))
}

pub(super) fn hand_in_form(page: &Page) -> Option<Part> {
    let hand_in = page.panels.hand_in(page.scene)?;
    let props = (hand_in, page.panels.share_status.clone(), page.ui.clone());
    Some(Part::new(hand_in::form, props))
}
