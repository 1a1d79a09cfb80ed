//! Followers that need a snapshot, but do not answer.
//!
//! Such a follower gets only heartbeats. The leader chooses the snapshot when the follower answers again, so that one
//! current snapshot is enough. A transfer that was merely interrupted continues where it stopped.

use super::Node;
use super::replicator::Replicator;
use crate::{Command, Instant, NodeId, Progress, ProgressState, Round, Sink};

impl<C: Command> Replicator<'_, C> {
    /// Sends a heartbeat instead of a chunk to a follower that has been silent for an election timeout, and gives up a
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
            // On a lossy network, a follower is often silent for one timeout. Its transfer must still come to an end.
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
    /// Sends the next chunk if the snapshot of a follower that has just answered was postponed. Returns whether it was.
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
