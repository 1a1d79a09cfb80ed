//! Followers that need a snapshot but are not responding.
//!
//! Such a follower gets only heartbeats. When it responds again, its transfer continues where it stopped. If it has not
//! received anything yet, it gets the snapshot that is the latest by then, so that a single one is enough.

use super::Node;
use super::replicator::Replicator;
use super::tracking::ChunkStatus;
use crate::{Command, NodeId, Progress, ProgressState, Round, Sink};

impl<C: Command> Replicator<'_, C> {
    /// Sends a heartbeat instead of a chunk to a follower that has been silent for an election timeout.
    pub(super) fn postpone_snapshot(&mut self, to: NodeId, peer: &mut Progress, effects: &mut impl Sink<C>) {
        let round = self.chunks.get(to).map_or(Round::NONE, |status| status.round);
        let is_postponed = true;
        self.chunks.insert(to, ChunkStatus { round, is_postponed });
        self.send_heartbeat(to, peer, effects);
    }
}

impl<C: Command> Node<C> {
    /// If a follower whose snapshot was postponed has rejected a heartbeat of this round, and so still needs a chunk,
    /// sends that chunk and returns `true`.
    pub(super) fn maybe_resume_snapshot(&mut self, from: NodeId, round: Round, effects: &mut impl Sink<C>) -> bool {
        let needs_chunk = |status: &ChunkStatus| status.is_postponed && round > status.round;
        if self.leader_state().is_none() || !self.tracking.chunks.get(from).is_some_and(needs_chunk) {
            return false;
        }
        let (mut replicator, followers) = self.replicator();
        let Some(peer) = followers.get_mut(from) else {
            return false;
        };
        if let ProgressState::Snapshot { offset: 0, .. } = peer.state {
            peer.state = ProgressState::Probe { waiting: true };
        }
        let needs_snapshot = replicator.needs_snapshot(peer);
        if needs_snapshot {
            replicator.send_snapshot_chunk(from, peer, effects);
        }
        needs_snapshot
    }
}
