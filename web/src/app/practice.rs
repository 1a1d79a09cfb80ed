//! Finds the next puzzle, reports solved ones, and serializes the work that an embed keeps for a reload.

use std::rc::Rc;

use playground_session::lesson::Visit;
use playground_session::model::example::{Example, ExampleKind, ExampleOrigin, NEXT_PUZZLE};
use playground_session::model::library::Library;
use playground_session::session::Session;
use serde::Serialize;

use super::App;
use super::element_script::ElementScript;
use crate::ui::solved::Solved;

/// The payload of the `solved` event.
#[derive(Serialize)]
struct SolvedEvent<'a> {
    puzzle: &'a str,
    moves: u64,
    code: &'a str,
}

/// Resolves an example ID, including the alias for the next unsolved puzzle.
pub(super) fn find(library: &Library, id: &str) -> Option<Rc<Example>> {
    if id != NEXT_PUZZLE {
        return library.find(id);
    }
    let solved = Solved::read();
    let unsolved = library.puzzles().find(|puzzle| solved.moves(&puzzle.id).is_none());
    unsolved.or(library.puzzles().next()).cloned()
}

/// Records a newly solved puzzle and notifies the script.
pub(super) fn report(session: &mut Session, script: &ElementScript, is_full_page: bool) {
    let Some(solution) = session.take_solution() else {
        return;
    };
    let puzzle = &*solution.puzzle;
    let moves = solution.moves;
    let code = &*solution.code;
    // A user's own puzzle has its whole text as its ID and appears in no list.
    if ExampleOrigin::of(puzzle) == ExampleOrigin::BuiltIn {
        Solved::record(puzzle, moves, is_full_page);
    }
    script.notify("solved", &SolvedEvent { puzzle, moves, code });
}

impl App {
    /// The open puzzle or homework with the reader's moves, name and answer, as a serialized [`Visit`]. Returns `None`
    /// if neither is open.
    pub(crate) fn work(&self) -> Option<String> {
        if let Some(visit) = &self.loading_visit {
            return Some(visit.to_string());
        }
        let classroom = self.panels.classroom.as_deref().cloned().unwrap_or_default();
        let progress = classroom.progress;
        let is_homework = progress
            .as_ref()
            .is_some_and(|progress| progress.lesson().is_homework());
        // Only a puzzle with an ID can be reopened.
        let open = self.scene().example.as_ref();
        let is_puzzle = open.is_some_and(|open| open.kind == ExampleKind::Puzzle && !open.example.id.is_empty());
        if !is_homework && !is_puzzle {
            return None;
        }
        let visit = self.read(|session, scene, _| Visit {
            progress,
            hand_in: classroom.hand_in,
            // The element's other puzzles have their own places in the storage.
            clusters: Some(session.save_clusters().only_on_screen()),
            ..Visit::of(session, scene)
        });
        Some(visit.write())
    }
}
