//! Adapts a follower's *window*, the number of AppendEntries that may be in flight, to a network that reorders them.
//!
//! A follower rejects entries that overtake earlier ones, and the leader sends them again. With a full window, this
//! would happen to most messages. The leader therefore halves the window if a follower rejects entries again before
//! catching up with what was sent, and doubles it once the follower has caught up. On such a network, the window
//! shrinks to about one batch, so a batch must hold what clients write in one round trip.

use super::Node;
use crate::{Command, Index, NodeId, Round};

/// A follower's window while it is smaller than the settings allow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Window {
    /// How many AppendEntries with entries may be in flight.
    pub(super) size: usize,
    /// The last entry that had been sent when the window changed.
    sent: Index,
    /// The heartbeat round in which the leader last lowered the follower's `next_index`.
    round: Round,
}

impl<C: Command> Node<C> {
    /// Shrinks a follower's window after a rejection. `sent` is the last entry sent to it. The first rejection does not
    /// shrink the window, because a message may simply have been lost.
    pub(super) fn narrow_window(&mut self, id: NodeId, sent: Index) {
        let known = self.tracking.narrow_windows.get(id);
        let size = known.map_or(self.settings.in_flight_max, |window| (window.size / 2).max(1));
        let round = self.expect_leader().round;
        self.tracking.narrow_windows.insert(id, Window { size, sent, round });
    }

    /// Whether a reply from heartbeat round `round` is outdated, because the leader has since lowered the follower's
    /// `next_index`. A server that was paused sends many such replies at once, and they must not each trigger a new
    /// message. A reply without a round has no known age, so it never counts as outdated.
    pub(super) fn has_gone_back_since(&self, id: NodeId, round: Round) -> bool {
        let window = self.tracking.narrow_windows.get(id);
        round > Round::NONE && window.is_some_and(|window| round < window.round)
    }

    /// Doubles a follower's window if `matched` shows that it has caught up with what was sent.
    pub(super) fn widen_window(&mut self, id: NodeId, matched: Index) {
        let Some(window) = self.tracking.narrow_windows.get_mut(id) else {
            return;
        };
        if matched < window.sent {
            return;
        }
        window.size = window.size.saturating_mul(2);
        window.sent = self.log.last_index();
        if window.size >= self.settings.in_flight_max {
            self.tracking.narrow_windows.retain(|other| other != id);
        }
    }
}
