//! Followers that need a snapshot but are not responding.
//!
//! Such a follower gets only heartbeats. The leader chooses the snapshot only when the follower responds again, so that
//! a single current snapshot is enough. A transfer that was merely interrupted continues where it stopped.

use super::Node;
use super::replicator::Replicator;
use crate::{Command, Instant, NodeId, Progress, ProgressState, Round, Sink};

impl<C: Command> Replicator<'_, C> {
    /// Sends a heartbeat instead of a chunk to a follower that has been silent for an election timeout, and abandons a
    /// transfer that is not worth continuing.
    #[cold]
    pub(super) fn postpone_snapshot(
        &mut self,
        now: Instant,
        to: NodeId,
        peer: &mut Progress,
        effects: &mut impl Sink<C>,
    ) {
        if let ProgressState::Snapshot { snapshot, offset, .. } = &peer.state {
            // On a lossy network, a follower is often silent for one timeout. Its transfer must still be able to
            // finish.
            let is_away = now.since_us(peer.heard) > self.settings.election_timeout_us_max.saturating_mul(2);
            if *offset == 0 || is_away && self.is_outdated(snapshot) {
                peer.state = ProgressState::Probe { waiting: true };
            }
        }
        self.chunk_rounds.insert(to, Round::NONE);
        self.send_heartbeat(to, peer, effects);
    }
}

impl<C: Command> Node<C> {
    /// If a follower that has just responded had its snapshot postponed, sends the next chunk and returns `true`.
    pub(super) fn maybe_resume_snapshot(&mut self, from: NodeId, effects: &mut impl Sink<C>) -> bool {
        if self.leader_state().is_none() || self.tracking.chunk_rounds.get(from) != Some(&Round::NONE) {
            return false;
        }
        let (mut replicator, followers) = self.replicator();
        let Some(peer) = followers.get_mut(from).filter(|peer| replicator.needs_snapshot(peer)) else {
            return false;
        };
        replicator.send_snapshot_chunk(from, peer, effects);
        true
    }
}
