//! What the page does about puzzles besides showing them: finds the next one, and passes on that one is solved.

use std::rc::Rc;

use raft_playground::model::example::{Example, Library, NEXT_PUZZLE};
use raft_playground::session::Session;
use serde::Serialize;

use super::host::Host;
use crate::ui::solved::Solved;

/// The detail of the event `solved`.
#[derive(Serialize)]
struct Detail<'a> {
    puzzle: &'a str,
    moves: u64,
    code: &'a str,
}

/// The example with this name.
pub(super) fn find(library: &Library, id: &str) -> Option<Rc<Example>> {
    if id != NEXT_PUZZLE {
        return library.find(id);
    }
    let solved = Solved::read();
    let unsolved = library.puzzles().find(|puzzle| solved.moves(&puzzle.id).is_none());
    unsolved.or(library.puzzles().next()).cloned()
}

/// If the reader has just solved a puzzle, notes that and tells the script.
pub(super) fn report(session: &mut Session, host: &Host, is_full_page: bool) {
    let Some(solution) = session.take_solution() else {
        return;
    };
    let (puzzle, moves, code) = (&*solution.puzzle, solution.moves, &*solution.code);
    // The name of somebody's own puzzle is its whole text, and no list shows it.
    if !puzzle.contains('.') {
        Solved::note(puzzle, moves, is_full_page);
    }
    host.tell("solved", &Detail { puzzle, moves, code });
}
