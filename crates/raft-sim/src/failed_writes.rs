//! Remembers which conditional writes have failed. A log does not tell, and a state machine forgets it in a crash.

use std::collections::VecDeque;
use std::sync::Arc;

use raft_core::{Index, Term};

/// A timeline keeps many copies of the world, so the list must not grow with the history.
const KEPT_MAX: usize = 256;

/// The latest entries whose conditional write did not find the expected value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FailedWrites(Arc<VecDeque<(Index, Term)>>);

impl FailedWrites {
    /// Whether the entry with this index and term is among them.
    #[must_use]
    pub fn contains(&self, index: Index, term: Term) -> bool {
        self.0.binary_search(&(index, term)).is_ok()
    }

    /// The indexes must be added in ascending order.
    pub(crate) fn add(&mut self, index: Index, term: Term) {
        let entries = Arc::make_mut(&mut self.0);
        if entries.len() == KEPT_MAX {
            entries.pop_front();
        }
        entries.push_back((index, term));
    }
}
