//! Finds the next puzzle and reports solved ones.

use std::rc::Rc;

use playground_session::model::example::{Example, ExampleOrigin, NEXT_PUZZLE};
use playground_session::model::library::Library;
use playground_session::session::Session;
use serde::Serialize;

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
