//! The reserve: recently compacted entries, kept in memory for followers that may still need them.
//!
//! A leader keeps the entries that its followers lack. But a follower does not know how far along the others are, and
//! neither does a new leader until they have answered. Without the reserve, a new leader would send a snapshot to a
//! follower that is merely slow or distant. A leader also uses it for a follower that falls silent during a transfer,
//! which would otherwise need a second snapshot. The reserve holds only committed entries, and is not part of the log
//! or of any write.

use alloc::collections::VecDeque;

use super::Node;
use crate::{Command, Index, Instant, Log, NodeId, Progress, ProgressState, Term, Timer};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Reserve<C> {
    /// The reserved entries, which end where the node's log begins.
    pub(super) log: Log<C>,
    /// One part per compaction, oldest first.
    parts: VecDeque<ReservePart>,
}

/// The entries that one compaction moved into the reserve. They are freed together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct ReservePart {
    last: Index,
    bytes: u64,
    expiry: Timer,
}

impl<C: Command> Node<C> {
    /// Copies the entries up to `base`, which are about to be compacted, into the reserve, and limits it to
    /// `bytes_max`.
    pub(super) fn reserve_entries(&mut self, now: Instant, base: Index, bytes_max: u64) {
        if self.leader_state().is_some() && !self.is_reserve_needed(now, base) {
            self.reserve = None;
            return;
        }

        let expiry = self.start_reserve_timer(now);
        let reserve = self.reserve.get_or_insert_with(|| {
            let mut log = Log::new();
            log.reset(self.log.base());
            let parts = VecDeque::new();
            Reserve { log, parts }
        });

        let mut bytes = 0u64;
        for entry in self.log.slices(self.log.first_index(), base).flatten() {
            bytes = bytes.saturating_add(entry.size_bytes());
            reserve.log.append(entry.clone());
        }
        if bytes > 0 {
            reserve.parts.push_back(ReservePart {
                last: base,
                bytes,
                expiry,
            });
        }

        // Drop the oldest parts until the rest fits.
        let mut total = reserve.parts.iter().map(|part| part.bytes).fold(0, u64::saturating_add);
        while total > bytes_max
            && let Some(oldest) = reserve.parts.pop_front()
        {
            total = total.saturating_sub(oldest.bytes);
            reserve.log.compact(oldest.last);
        }
        self.maybe_trim_reserve(now);
    }

    /// If the search for the last entry with a term of at most `term` has reached the start of the log, continues it in
    /// the reserve.
    pub(super) fn skip_terms_in_reserve(&self, term: Term, reached: Index) -> Index {
        match &self.reserve {
            Some(reserve) if reached <= self.log.base().index => reserve.log.last_with_term_at_most(term, reached),
            _ => reached,
        }
    }

    /// Frees the entries that no server should still need.
    pub(super) fn maybe_trim_reserve(&mut self, now: Instant) {
        if self.reserve.is_some() {
            self.trim_reserve(now);
        }
    }

    /// A leader frees the whole reserve once no follower needs it. Other servers free each part when it expires.
    fn trim_reserve(&mut self, now: Instant) {
        if self.leader_state().is_some() {
            let end = self.reserve.as_ref().map(|reserve| reserve.log.last_index());
            if end.is_some_and(|end| !self.is_reserve_needed(now, end)) {
                self.reserve = None;
            }
        } else if let Some(reserve) = &mut self.reserve {
            while let Some(oldest) = reserve.parts.pop_front_if(|part| part.expiry.is_due(now)) {
                reserve.log.compact(oldest.last);
            }
            self.reserve.take_if(|reserve| reserve.parts.is_empty());
        }
    }

    /// Whether any of this leader's followers may need the reserve once the log begins after `base`.
    fn is_reserve_needed(&self, now: Instant, base: Index) -> bool {
        let mut followers = self.expect_leader().progress.iter();
        followers.any(|(id, peer)| self.may_need_reserve(now, base, id, peer))
    }

    fn may_need_reserve(&self, now: Instant, base: Index, id: NodeId, peer: &Progress) -> bool {
        // A follower that is receiving a snapshot will need the entries right after that snapshot.
        if let ProgressState::Snapshot { snapshot, .. } = &peer.state {
            let oldest = self.reserve.as_ref().map_or(&self.log, |reserve| &reserve.log).base();
            return (oldest.index..base).contains(&snapshot.last.index) && self.is_member(id);
        }

        let is_behind = match peer.match_index {
            // Nothing has been acknowledged since the election, so the follower may be behind. A server that joined
            // under this leader does not count.
            Index(0) => !self.tracking.joined.contains(id),
            // The follower is still catching up from the reserve.
            matched => self.reserve.is_some() && matched < self.log.base().index,
        };
        let is_absent = self.start_reserve_timer(peer.heard).is_due(now);
        is_behind && !is_absent && self.is_member(id)
    }

    /// The timer runs for two election timeouts, because a distant follower can need more than one for a round trip and
    /// a write.
    fn start_reserve_timer(&self, start: Instant) -> Timer {
        Timer::start(start, self.settings.election_timeout_us_max.saturating_mul(2))
    }
}
