//! Detects a follower that has lost entries after acknowledging them, because its disk was erased.
//!
//! Raft assumes that this never happens, so `match_index` only increases (figure 2). A rejection of an entry at or
//! below it is usually just late: the follower sent it before it had the entry. To tell the two cases apart, the leader
//! uses its heartbeat *rounds*, whose numbers requests carry and replies echo. It notes its current round at the first
//! such rejection. Requests from later rounds were sent after the acknowledgement arrived, so a rejection of one of
//! them proves the loss.

use super::Node;
use crate::{Command, Index, Instant, NodeId, Progress, Reason, Round, Sink};

/// A possible loss that is not yet proven: in `round`, the leader received a rejection from a follower that had already
/// acknowledged the entries up to `matched`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Suspicion {
    matched: Index,
    round: Round,
}

impl<C: Command> Node<C> {
    /// Whether a follower that rejected the entry at `previous` in this round has lost it. If that is possible but not
    /// yet proven, records a suspicion.
    pub(super) fn has_lost_entries(&mut self, from: NodeId, previous: Index, round: Round) -> bool {
        let Some(leader) = self.leader_state() else {
            return false;
        };
        let Some(peer) = leader.progress.get(from) else {
            return false;
        };
        let matched = peer.match_index;
        // With a rule off, the follower may never have had what it acknowledged, and a repair would hide the bug.
        let is_credible = self.is_member(from) && self.settings.rules.keep_messages_sound();
        if !is_credible || previous > matched {
            return false;
        }

        if let Some(suspicion) = self.tracking.suspects.get(from)
            && previous <= suspicion.matched
        {
            return round > suspicion.round;
        }
        let current_round = leader.round;
        self.tracking.suspects.insert(
            from,
            Suspicion {
                matched,
                round: current_round,
            },
        );
        false
    }

    /// Forgets what a follower has acknowledged, and probes its log from `common`, where the logs may match.
    pub(super) fn replicate_from_scratch(
        &mut self,
        now: Instant,
        from: NodeId,
        common: Index,
        effects: &mut impl Sink<C>,
    ) {
        let matched = self.match_index(from);
        effects.because(Reason::FollowerLostEntries { from, matched });
        self.start_round(now);
        self.forget_follower(from);
        let progress = Progress::new(common.min(matched.previous()), now);
        self.expect_leader_mut().progress.insert(from, progress);
        self.replicate(from, effects);
    }

    /// Forgets a follower's progress, and from now on ignores its answers to earlier rounds.
    pub(super) fn forget_follower(&mut self, id: NodeId) {
        self.tracking.joined.insert(id, self.expect_leader().round);
        self.tracking.suspects.retain(|other| other != id);
        self.expect_leader_mut().progress.retain(|other| other != id);
    }
}
