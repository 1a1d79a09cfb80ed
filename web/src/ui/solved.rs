//! The puzzles that the reader has solved, with the fewest moves for each. The full page stores them in the browser; in
//! an embed, or if storage fails, they last until the page is closed.
//!
//! Erasing the progress only moves it to a second list, from which the reader can restore it.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::thread::LocalKey;

use super::storage::StorageItem;

const CURRENT: List = List {
    stored: StorageItem::local("raft-playground-solved"),
    unstored: &UNSTORED_CURRENT,
};
const ERASED: List = List {
    stored: StorageItem::local("raft-playground-erased"),
    unstored: &UNSTORED_ERASED,
};

thread_local! {
    static UNSTORED_CURRENT: RefCell<Solved> = RefCell::default();
    static UNSTORED_ERASED: RefCell<Solved> = RefCell::default();
}

/// Puzzle IDs with their move counts, stored as `a-tie=3 not-yet=1`. Unreadable entries count as unsolved.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Solved(Rc<str>);

impl Solved {
    /// Rereads storage each time, because another tab may have added a solution.
    pub(crate) fn read() -> Solved {
        CURRENT.read()
    }

    pub(crate) fn moves(&self, puzzle: &str) -> Option<u64> {
        self.entries().find(|(id, _)| *id == puzzle).map(|(_, moves)| moves)
    }

    pub(crate) fn record(puzzle: &str, moves: u64, may_store: bool) {
        let solved = Solved(format!("{puzzle}={moves}").into());
        if may_store {
            CURRENT.store(&solved);
        } else {
            CURRENT.remember(&solved);
        }
    }

    pub(crate) fn erase() {
        CURRENT.move_to(&ERASED);
    }

    pub(crate) fn can_restore() -> bool {
        !ERASED.read().is_empty()
    }

    /// Adds everything that was erased to what has been solved since.
    pub(crate) fn restore() {
        ERASED.move_to(&CURRENT);
    }

    fn is_empty(&self) -> bool {
        self.entries().next().is_none()
    }

    /// The puzzles of both lists, each with its lower move count.
    fn merged(&self, other: &Solved) -> Solved {
        let mut fewest = BTreeMap::new();
        for (id, moves) in self.entries().chain(other.entries()) {
            let best = fewest.entry(id).or_insert(moves);
            *best = moves.min(*best);
        }
        let pairs: Vec<_> = fewest.iter().map(|(id, moves)| format!("{id}={moves}")).collect();
        Solved(pairs.join(" ").into())
    }

    fn entries(&self) -> impl Iterator<Item = (&str, u64)> {
        let pairs = self.0.split(' ').filter_map(|pair| pair.split_once('='));
        pairs.filter_map(|(id, moves)| Some((id, moves.parse().ok()?)))
    }
}

/// A list of solved puzzles. One part is in the browser's storage, and the rest is in memory.
struct List {
    stored: StorageItem,
    unstored: &'static LocalKey<RefCell<Solved>>,
}

impl List {
    fn read(&self) -> Solved {
        self.unstored
            .with_borrow(|unstored| self.read_stored().merged(unstored))
    }

    fn read_stored(&self) -> Solved {
        Solved(self.stored.read().unwrap_or_default().into())
    }

    /// Adds puzzles to the stored part, or to the part in memory if storage fails.
    fn store(&self, added: &Solved) {
        if self.stored.write(&self.read_stored().merged(added).0).is_none() {
            self.remember(added);
        }
    }

    fn remember(&self, added: &Solved) {
        self.unstored
            .with_borrow_mut(|unstored| *unstored = unstored.merged(added));
    }

    fn move_to(&self, other: &List) {
        other.remember(&self.unstored.take());
        let stored = self.read_stored();
        // Removing comes first, because it makes room if storage is full.
        self.stored.remove();
        if !stored.is_empty() {
            other.store(&stored);
        }
    }
}
