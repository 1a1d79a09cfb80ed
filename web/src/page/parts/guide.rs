//! Builds the properties of the guide's tabs from the scene and the page's state.
//!
//! Each function pairs a view with the data that it shows, as a [`Part`]. `None` means that the part is hidden.

use playground_session::lesson::{HandIn, LessonProgress};
use playground_session::model::example::OpenExample;
use playground_session::model::practice::Attempt;
use playground_session::model::{PartSet, Role, Scene, ServerView};
use playground_session::view::narration;

use super::Page;
use crate::guide::subtitle::Line;
use crate::guide::{example, first_steps, puzzle, rule_sheet, story, tabs};
use crate::ui::Part;
use crate::ui::recycled_keys::RecycledKeys;
use crate::ui::solved::Solved;

pub(crate) fn first_steps(page: &Page) -> Part {
    let props = first_steps::Props::new(page.scene, page.ui.clone());
    Part::new(first_steps::view, props)
}

/// The list of events.
pub(crate) fn story(page: &Page) -> Part {
    let dropped_lines = page.scene.story_before;
    let len = page.scene.story.len();
    let props = story::Props {
        story: page.scene.story.clone(),
        quorum: page.scene.situation.quorum,
        dropped_lines,
        is_new: is_unstarted(page.scene),
        lines: page.panels.story_viewport.lines_to_render(len),
        keys: RecycledKeys::update(&page.panels.story_keys, dropped_lines, len as u64),
        ui: page.ui.clone(),
    };
    Part::new(story::view, props)
}

/// Whether playback is paused and no server has started an election yet.
fn is_unstarted(scene: &Scene) -> bool {
    let waits = |server: &ServerView| server.term == 0 && server.role == Role::Follower;
    !scene.playing && scene.servers.iter().all(waits)
}

/// The guide to the open example: the puzzle's panel during an attempt, or else the captions.
pub(crate) fn example_or_puzzle(page: &Page) -> Option<Part> {
    let open = page.scene.example.clone()?;
    let practice = page.scene.practice.as_deref().cloned().unwrap_or_default();
    Some(match practice.attempt {
        Some(attempt) => puzzle(page, open, attempt, practice.goals),
        None => Part::new(example::view, example_props(page, open)),
    })
}

pub(crate) fn example_props(page: &Page, open: OpenExample) -> example::Props {
    let practice = page.scene.practice.as_deref().cloned().unwrap_or_default();
    let subtitle = if open.has_left {
        Some(Line {
            text: narration(page.scene, page.appearance.layers).main.text(page.ui.locale),
            is_past: page.scene.has_past_subtitle(),
        })
    } else {
        super::subtitle(page)
    };
    example::Props {
        lines: page.scene.lines.clone(),
        subtitle,
        open,
        percents: practice.goals,
        guess: practice.guess,
        library: page.library.cloned(),
        lesson_has_next: page.panels.current_lesson().is_some_and(LessonProgress::has_next),
        can_edit: page.appearance.can_edit(),
        is_in_article: page.appearance.show != PartSet::ALL,
        ui: page.ui.clone(),
    }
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
        solved: read_solved_puzzles(page),
        can_undo: page.scene.undo.is_some(),
        can_edit: page.appearance.can_edit(),
        hand_in: page.panels.hand_in(page.scene).filter(asks_for_name),
        is_collected: is_collected || is_homework,
        share_status: page.panels.share_status.clone(),
        ui: page.ui.clone(),
    };
    Part::new(puzzle::view, props)
}

/// The puzzles that the user has solved. Storage is not read until there is a list of puzzles to show.
pub(super) fn read_solved_puzzles(page: &Page) -> Solved {
    match page.library {
        Some(_) => Solved::read(),
        None => Solved::default(),
    }
}

/// The summary of Raft's rules.
pub(crate) fn clauses(page: &Page) -> Option<Part> {
    let practice = page.scene.practice.as_ref();
    let props = rule_sheet::Props {
        lights: page.panels.lights.clone()?,
        cluster: page.scene.cluster.clone(),
        pointed: page.panels.pointed_clause,
        refusal: practice.and_then(|practice| practice.no_switches.clone()),
        is_readonly: page.appearance.is_readonly,
        is_in_tab: page.appearance.show == PartSet::ALL,
        ui: page.ui.clone(),
    };
    Some(Part::new(rule_sheet::view, props))
}

/// The indicator that says whether Raft's guarantees hold.
pub(crate) fn verdict(page: &Page) -> Part {
    Part::new(tabs::verdict, (page.scene.properties.clone(), page.ui.clone()))
}
