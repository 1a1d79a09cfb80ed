//! The leader's side of a snapshot transfer (§7), for a follower that needs compacted entries.
//!
//! The leader sends one chunk at a time, and the follower replies with the offset that it needs next. A transfer goes
//! on until the follower has stored the snapshot, however long that takes. Meanwhile, heartbeats name an entry that the
//! snapshot covers, so the follower accepts them if and only if it needs no more chunks.
//!
//! Heartbeats are numbered in *rounds*, which replies echo. The leader notes the round in which it sent each chunk, and
//! considers the chunk lost if the follower rejects a heartbeat from a later round.
//!
//! A reply leads to the next chunk only if it reports progress, or duplicated replies would multiply the chunks.

use super::Node;
use super::check_quorum::Response;
use super::initial_members::INITIAL_SNAPSHOT;
use super::replicator::Replicator;
use super::tracking::ChunkStatus;
use crate::{
    Body, Command, IgnoreReason, Index, InstallSnapshot, Instant, NodeId, Progress, ProgressState, Reason, Round, Sink,
    Snapshot,
};

impl<C: Command> Node<C> {
    /// Sends the next chunk to a follower that has received the bytes before `next_offset`.
    ///
    /// `last_index` identifies the snapshot.
    pub(super) fn handle_install_snapshot_reply(
        &mut self,
        now: Instant,
        from: NodeId,
        last_index: Index,
        next_offset: u64,
        round: Round,
        effects: &mut impl Sink<C>,
    ) {
        // Only in the follower's first reply of a round does a lower offset than before mean that the follower has
        // restarted, rather than that the reply is late.
        let is_first_of_round = match self.record_response(now, from, round, effects) {
            Response::Stale => return,
            Response::FirstOfRound => true,
            Response::Other => false,
        };
        // No snapshot ends at this index. The follower is asking for the cluster's initial members.
        if last_index == INITIAL_SNAPSHOT {
            return self.report_members(from, effects);
        }

        let Some(peer) = self.peer_or_ignore(from, effects) else {
            return;
        };
        // A follower that still asks for the first byte has refused the first chunk. A removed server with a higher
        // term would do so forever, so the leader stops sending to it.
        let is_refusal = next_offset == 0 && unstarted_snapshot(peer).is_some_and(|sent| sent.last.index == last_index);
        if is_refusal && self.maybe_give_up_on_removed_server(from, effects) {
            return;
        }

        // Record the new offset and send the next chunk, unless the reply is outdated.
        let (mut replicator, followers) = self.replicator();
        if let Some(peer) = followers.get_mut(from)
            && peer.record_snapshot_offset(last_index, next_offset, is_first_of_round)
        {
            // A follower that has restarted starts over anyway, so it may as well get the latest snapshot. Leaving the
            // `Snapshot` state ends the old transfer, and `send_snapshot_chunk` then starts a new one.
            if unstarted_snapshot(peer).is_some_and(|snapshot| replicator.is_outdated(snapshot)) {
                peer.state = ProgressState::Probe { waiting: false };
            }
            replicator.send_snapshot_chunk(from, peer, effects);
        } else {
            effects.because(Reason::Ignored {
                from,
                by: IgnoreReason::StaleMessage,
            });
        }
    }

    /// Records that a follower has accepted a heartbeat from `round` during its transfer. The follower therefore needs
    /// no more chunks, and will acknowledge the snapshot once it is durable. Moving the chunk's round forward keeps
    /// `may_have_lost_chunk` from mistaking this reply for a rejection.
    pub(super) fn record_snapshot_arrival(&mut self, from: NodeId, round: Round) {
        if let Some(status) = self.tracking.chunks.get_mut(from) {
            status.round = status.round.max(round);
        }
    }
}

impl<C: Command> Replicator<'_, C> {
    /// Sends the next chunk of a snapshot to a follower that needs compacted entries.
    ///
    /// The leader finishes sending a snapshot even if it has since taken a newer one. Otherwise, a leader that compacts
    /// faster than it can send a snapshot would start over forever.
    pub(super) fn send_snapshot_chunk(&mut self, to: NodeId, peer: &mut Progress, effects: &mut impl Sink<C>) {
        let is_new_transfer = peer.start_snapshot(self.snapshot.clone());
        if is_new_transfer {
            let last = self.snapshot.last;
            effects.because(Reason::SnapshotNeeded { to, last });
        }
        let ProgressState::Snapshot { snapshot, offset, .. } = &peer.state else {
            return;
        };
        let snapshot = snapshot.clone();
        let offset = *offset;
        peer.record_sent(snapshot.last.index);

        let chunk = self.chunk_at(&snapshot, offset);
        self.send(to, || Body::InstallSnapshot(chunk), effects);

        let status = ChunkStatus {
            round: self.round,
            is_postponed: false,
        };
        self.chunks.insert(to, status);
    }

    /// Builds the chunk that begins at byte `offset`. An offset beyond the data gives an empty last chunk.
    fn chunk_at(&self, snapshot: &Snapshot, offset: u64) -> InstallSnapshot {
        let len = snapshot.data.len();
        let start = usize::try_from(offset).unwrap_or(len).min(len);
        let end = start.saturating_add(self.settings.snapshot_chunk_bytes).min(len);
        InstallSnapshot {
            last: snapshot.last,
            configuration: snapshot.configuration.clone(),
            offset: start as u64,
            data: snapshot.data[start..end].to_vec(),
            done: end == len,
            round: self.round,
        }
    }

    /// Whether the chunk in flight to a follower must be sent again: the follower has rejected a later heartbeat
    /// without answering this chunk. On a slow network a chunk may need several heartbeat intervals.
    pub(super) fn may_have_lost_chunk(&self, to: NodeId, peer: &Progress) -> bool {
        self.chunks.get(to).is_none_or(|status| peer.acked_round > status.round)
    }
}

/// The snapshot being sent to a follower, if the follower has acknowledged none of its bytes.
fn unstarted_snapshot(peer: &Progress) -> Option<&Snapshot> {
    match &peer.state {
        ProgressState::Snapshot {
            snapshot, offset: 0, ..
        } => Some(snapshot),
        _ => None,
    }
}
