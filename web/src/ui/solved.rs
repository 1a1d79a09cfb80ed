//! The puzzles that the reader has solved, with the fewest moves for each. The full page stores them in the browser; in
//! an embed, or if storage fails, they last until the page is closed.

use std::cell::RefCell;
use std::rc::Rc;

use super::storage::StorageItem;

const STORED: StorageItem = StorageItem::local("raft-playground-solved");

thread_local! {
    static UNSTORED: RefCell<Solved> = RefCell::default();
}

/// Puzzle IDs with their move counts, stored as `a-tie=3 not-yet=1`. Unreadable entries count as unsolved.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Solved(Rc<str>);

impl Solved {
    /// Rereads storage each time, because another tab may have added a solution.
    pub(crate) fn read() -> Solved {
        let stored = STORED.read();
        let unstored = UNSTORED.with_borrow(Solved::clone);
        Solved(format!("{} {}", stored.unwrap_or_default(), unstored.0).into())
    }

    pub(crate) fn moves(&self, puzzle: &str) -> Option<u64> {
        self.entries()
            .filter(|(id, _)| *id == puzzle)
            .map(|(_, moves)| moves)
            .min()
    }

    pub(crate) fn record(puzzle: &str, moves: u64, may_store: bool) {
        let before = Solved::read();
        let moves = before.moves(puzzle).map_or(moves, |other| other.min(moves));
        let updated = before
            .entries()
            .filter(|(id, _)| *id != puzzle)
            .chain([(puzzle, moves)]);
        let text: String = updated.map(|(id, moves)| format!("{id}={moves} ")).collect();
        let written = if may_store { STORED.write(text.trim_end()) } else { None };
        if written.is_none() {
            UNSTORED.set(Solved(text.into()));
        }
    }

    pub(crate) fn forget() {
        STORED.remove();
        UNSTORED.take();
    }

    fn entries(&self) -> impl Iterator<Item = (&str, u64)> {
        let pairs = self.0.split(' ').filter_map(|pair| pair.split_once('='));
        pairs.filter_map(|(id, moves)| Some((id, moves.parse().ok()?)))
    }
}
