//! Which puzzles the reader has solved, and in how few moves. The page itself keeps that in the browser; where that is not
//! possible, and in somebody's article, it lasts until the page is left.

use std::cell::RefCell;
use std::rc::Rc;

use super::storage::Stored;

const STORED: Stored = Stored::in_browser("raft-playground-solved");

thread_local! {
    static UNSTORED: RefCell<Solved> = RefCell::default();
}

/// As it is stored: `a-tie=3 not-yet=1`. What cannot be read counts as not solved.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Solved(Rc<str>);

impl Solved {
    /// Read each time, because another tab may have added to it.
    pub(crate) fn read() -> Solved {
        let stored = STORED.read();
        let unstored = UNSTORED.with_borrow(Solved::clone);
        Solved([&stored.unwrap_or_default(), " ", &*unstored.0].concat().into())
    }

    pub(crate) fn moves(&self, puzzle: &str) -> Option<u64> {
        self.all().filter(|(id, _)| *id == puzzle).map(|(_, moves)| moves).min()
    }

    pub(crate) fn note(puzzle: &str, moves: u64, may_store: bool) {
        let before = Solved::read();
        let moves = before.moves(puzzle).map_or(moves, |other| other.min(moves));
        let all = before.all().filter(|(id, _)| *id != puzzle).chain([(puzzle, moves)]);
        let all: String = all.map(|(id, moves)| format!("{id}={moves} ")).collect();
        if !may_store || STORED.write(all.trim_end()).is_none() {
            UNSTORED.set(Solved(all.into()));
        }
    }

    pub(crate) fn forget() {
        STORED.remove();
        UNSTORED.take();
    }

    fn all(&self) -> impl Iterator<Item = (&str, u64)> {
        let pairs = self.0.split(' ').filter_map(|pair| pair.split_once('='));
        pairs.filter_map(|(id, moves)| Some((id, moves.parse().ok()?)))
    }
}
