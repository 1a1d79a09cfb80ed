//! What a leader sends to one follower: entries, heartbeats and the commit index.
//!
//! Throughout this file, `to` is the follower and `peer` is the leader's [`Progress`] for it. Entries come from the log
//! or from the *reserve*, which holds recently compacted entries. A follower that needs older entries gets a snapshot.
//! The *window* limits how many batches of entries may be in flight to a follower. Messages carry the number of the
//! leader's latest heartbeat *round*, which the reply echoes.

use alloc::sync::Arc;

use super::Node;
use super::reserve::Reserve;
use super::tracking::ChunkStatus;
use super::window::Window;
use crate::role::Role;
use crate::{
    AppendEntries, Body, ByNode, Command, Entries, Index, Log, Message, NodeId, Progress, ProgressState, Round, Seq,
    Settings, Sink, Snapshot, Term,
};

/// The parts of a leader that its messages are built from. They are borrowed separately from the followers' progress,
/// which each message changes.
pub(super) struct Replicator<'a, C> {
    id: NodeId,
    term: Term,
    pub(super) round: Round,
    commit_index: Index,
    log: &'a Log<C>,
    reserve: &'a Option<Reserve<C>>,
    pub(super) snapshot: &'a Arc<Snapshot>,
    pub(super) settings: &'a Settings,
    /// `None` while all windows are at full size, so that a loop over the followers needs no lookups.
    narrow_windows: Option<&'a ByNode<Window>>,
    pub(super) chunks: &'a mut ByNode<ChunkStatus>,
}

impl<C: Command> Node<C> {
    /// This leader's replicator and the progress of its followers.
    pub(super) fn replicator(&mut self) -> (Replicator<'_, C>, &mut ByNode<Progress>) {
        let Role::Leader(leader) = &mut self.role else {
            panic!("only the leader replicates its log");
        };
        let has_narrow_windows = self.tracking.narrow_windows.first().is_some();
        let replicator = Replicator {
            id: self.id,
            term: self.hard_state.current_term,
            round: leader.round,
            commit_index: self.commit_index,
            log: &self.log,
            reserve: &self.reserve,
            snapshot: &self.snapshot,
            settings: &self.settings,
            narrow_windows: has_narrow_windows.then_some(&self.tracking.narrow_windows),
            chunks: &mut self.tracking.chunks,
        };
        (replicator, &mut leader.progress)
    }
}

impl<'a, C: Command> Replicator<'a, C> {
    /// "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex"
    /// (§5.3), as long as the window of batches in flight has room.
    ///
    /// The leader may send entries before its own write is durable, because AppendEntries promises nothing. Its own
    /// copy counts toward a majority only once it is durable (dissertation, §10.2.1).
    pub(super) fn replicate(&mut self, to: NodeId, peer: &mut Progress, effects: &mut impl Sink<C>) {
        while peer.next_index <= self.log.last_index() && peer.may_send(self.window_to(to)) {
            self.send_batch(to, peer, effects);
        }
    }

    /// The log to send from: the reserve if only the reserve has the entry at `next_index`, and otherwise the main log.
    fn log_for(&self, peer: &Progress, next_index: Index) -> &'a Log<C> {
        match self.reserve {
            Some(Reserve { log, .. })
                if (log.first_index()..=log.last_index()).contains(&next_index)
                    && !matches!(peer.state, ProgressState::Snapshot { .. }) =>
            {
                log
            }
            _ => self.log,
        }
    }

    /// Whether the next entry for a follower has been compacted.
    pub(super) fn needs_snapshot(&self, peer: &Progress) -> bool {
        peer.next_index < self.log_for(peer, peer.next_index).first_index()
    }

    /// Whether entries after this snapshot have been compacted.
    pub(super) fn is_outdated(&self, snapshot: &Snapshot) -> bool {
        snapshot.last.index < self.log.base().index
    }

    /// Whether a follower whose log matches could be sent entries or the commit index now.
    pub(super) fn has_news_for(&self, id: NodeId, peer: &Progress) -> bool {
        let is_matched = matches!(peer.state, ProgressState::Replicate { .. });
        let has_entries = peer.next_index <= self.log.last_index() && peer.may_send(self.window_to(id));
        (is_matched && has_entries) || self.has_commit_for(peer)
    }

    /// Whether to send a follower the commit index in a message of its own.
    fn has_commit_for(&self, peer: &Progress) -> bool {
        self.settings.announce_commit && peer.sent_commit < self.commit_index && peer.is_idle()
    }

    /// How many AppendEntries with entries may be in flight to a follower.
    fn window_to(&self, id: NodeId) -> usize {
        let window = self.narrow_windows.and_then(|windows| windows.get(id));
        let size = window.map_or(usize::MAX, |window| window.size);
        size.min(self.settings.in_flight_max)
    }

    /// Sends AppendEntries without entries, which asks only whether the follower still follows this leader.
    ///
    /// The message names the entry before `next_index` or, if that has been compacted, the last compacted entry. A
    /// follower that is receiving a snapshot is asked for no more than that snapshot covers.
    pub(super) fn send_heartbeat(&mut self, to: NodeId, peer: &mut Progress, effects: &mut impl Sink<C>) {
        if let ProgressState::Snapshot { snapshot, .. } = &peer.state
            && self.is_outdated(snapshot)
        {
            let request = AppendEntries {
                previous: snapshot.last,
                entries: Entries::new(),
                commit: self.commit_index,
                round: self.round,
            };
            return self.send(to, || Body::AppendEntries(request), effects);
        }
        let next_index = peer.next_index.max(self.log_for(peer, peer.next_index).first_index());
        self.send_append_entries(to, peer, next_index, Entries::new, self.round, effects);
    }

    /// Sends entries starting at `next_index`, or the next chunk of a snapshot if they have been compacted.
    pub(super) fn send_batch(&mut self, to: NodeId, peer: &mut Progress, effects: &mut impl Sink<C>) {
        let next_index = peer.next_index;
        let log = self.log_for(peer, peer.next_index);
        if next_index < log.first_index() {
            return self.send_snapshot_chunk(to, peer, effects);
        }
        let batch_bytes_max = self.settings.batch_bytes_max;
        let entries = || log.batch(next_index, batch_bytes_max);
        self.send_append_entries(to, peer, next_index, entries, self.round, effects);
    }

    /// Sends the commit index to a follower if it is new to that follower and the settings ask for it. A follower that
    /// still has to acknowledge entries gets it after its reply, so that a stream of entries does not cause a stream of
    /// commit indexes.
    pub(super) fn maybe_announce_commit(&mut self, to: NodeId, peer: &mut Progress, effects: &mut impl Sink<C>) {
        if self.has_commit_for(peer) {
            // If the message is lost, the next heartbeat carries the commit index.
            self.send_commit_index(to, peer, peer.next_index, effects);
        }
    }

    /// Sends the commit index and names the entry before `next_index`. It uses round zero, which expects no reply,
    /// because a reply would only repeat the last one.
    pub(super) fn send_commit_index(
        &mut self,
        to: NodeId,
        peer: &mut Progress,
        next_index: Index,
        effects: &mut impl Sink<C>,
    ) {
        self.send_append_entries(to, peer, next_index, Entries::new, Round::NONE, effects);
    }

    /// Sends one AppendEntries with these entries, the first of which has the index `next_index`.
    fn send_append_entries(
        &mut self,
        to: NodeId,
        peer: &mut Progress,
        next_index: Index,
        entries: impl Fn() -> Entries<C>,
        round: Round,
        effects: &mut impl Sink<C>,
    ) {
        let Some(previous) = self.log_for(peer, next_index).position_at(next_index.previous()) else {
            return self.send_snapshot_chunk(to, peer, effects);
        };

        // The sink decides when to build the message, so the number of entries is only known afterward.
        let mut count = None;
        let request = || {
            let entries = entries();
            count = Some(entries.len());
            Body::AppendEntries(AppendEntries {
                previous,
                entries,
                commit: self.commit_index,
                round,
            })
        };
        self.send(to, request, effects);

        // If the sink drops a message without building it, the message counts as sent and lost.
        let count = count.unwrap_or_else(|| entries().len());
        peer.record_sent(Index(previous.index.0 + count as u64));
        peer.sent_commit = self.commit_index;
    }

    /// Sends a message that promises nothing and so need not wait for a write.
    pub(super) fn send(&self, to: NodeId, body: impl FnOnce() -> Body<C>, effects: &mut impl Sink<C>) {
        let from = self.id;
        let term = self.term;
        effects.send(Seq::NONE, || {
            let body = body();
            Message { from, to, term, body }
        });
    }
}
