//! Infers the logs from the messages when no line of the trace lists a log's entries.
//!
//! Suppose that S1 sends S2 an AppendEntries request with entries 4 and 5:
//!
//! 1. The send shows that S1 has these entries (`infer_from_send`).
//! 2. The arrival changes no log, because S2 may reject the request. It becomes *pending* (`infer_from_arrival`).
//! 3. A successful reply puts the entries into S2's log (`infer_from_reply`). So does a line in which S2 reports a
//!    higher commit index or its log's length, if the request *fits*: a correct follower would have accepted it
//!    (`infer_from_state`).
//! 4. If the entries overwrite others, they count as *unsaved* until S2's acknowledgement arrives. A restart before
//!    then could bring the old entries back (`infer_from_start`).
//!
//! To *settle* a pending request is to decide whether the follower accepted it, and to update its log if so.
//!
//! Whenever the trace is ambiguous, the `forget_` methods mark the entries as unknown, because a wrong guess would
//! blame a correct server.
//!
//! In etcd's traces (`History::sends_are_queued`), a server answers a request before it handles the next one, or never.
//! There, only a reply shows that entries were accepted.
//!
//! In an AppendEntries request, `index` and `index_term` are prevLogIndex and prevLogTerm. A message's `key` links its
//! send to its arrival. Optional terms and indexes are compared directly: `None`, for unknown, is less than any number.

use std::collections::HashMap;
use std::ops::Range;

use super::Builder;
use super::logs::UNKNOWN_MAX;
use crate::history::{Change, Message, MessageId, MessageKind, Role, ServerId};
use crate::log::EntryId;
use crate::order::Order;
use crate::statement::{Claim, ReportedMessage, ReportedState, Statements};

/// How many unanswered requests are remembered per server.
const PENDING_MAX: usize = 256;

/// A count for `settle_oldest` that covers every pending request.
const ALL_PENDING: usize = usize::MAX;

/// What kinds of evidence the run has, and the requests and writes whose outcome is still open.
#[derive(Debug, Default)]
pub(super) struct Inference {
    /// Whether any line reports a log's length.
    has_lengths: bool,
    /// Whether any line reports a commit index.
    has_commits: bool,
    /// Whether the trace has requests with their indexes, arrivals, and replies.
    has_replication: bool,
    /// Whether the trace shows followers sending their replies.
    has_replies: bool,
    /// Each request's range in `payload_entries`, by message key. A request can arrive more than once.
    payloads: HashMap<u64, Range<usize>>,
    payload_entries: Vec<EntryId>,
    /// One for each server, whatever its role, indexed by `ServerId`.
    followers: Vec<Follower>,
}

#[derive(Clone, Debug, Default)]
struct Follower {
    /// The requests that the follower has received but not answered, oldest first.
    pending: Vec<PendingRequest>,
    /// Overwrites that may not be on disk yet, so a crash could bring the old entries back.
    unsaved: Vec<Overwrite>,
}

#[derive(Clone, Debug)]
struct PendingRequest {
    request: Message,
    /// The request's key in `payloads`.
    key: u64,
}

/// An event that replaced a server's entries after the index `last_kept`.
#[derive(Clone, Copy, Debug)]
struct Overwrite {
    event: u32,
    last_kept: u64,
    /// The server's term and snapshot index before the overwrite.
    term: Option<u64>,
    snapshot: u64,
}

impl Inference {
    /// Scans the run to find out what kinds of evidence it has.
    pub(super) fn new(statements: &Statements, order: &Order, servers: usize) -> Inference {
        let facts = || {
            order
                .iter()
                .flat_map(|&(record, _)| statements.facts_of(record as usize))
        };
        let messages = || {
            facts().filter_map(|fact| match *fact {
                Claim::Sent(id) | Claim::Received(id) => Some(&statements.messages[id as usize].message),
                _ => None,
            })
        };
        let is_reply = |id: u32| statements.messages[id as usize].message.kind == MessageKind::AppendEntriesReply;
        let is_request_with_index =
            |message: &Message| message.kind == MessageKind::AppendEntries && message.index.is_some();
        let is_reply_with_result =
            |message: &Message| message.kind == MessageKind::AppendEntriesReply && message.accepts.is_some();

        Inference {
            has_replies: facts().any(|fact| matches!(*fact, Claim::Sent(id) if is_reply(id))),
            has_commits: facts().any(|fact| matches!(fact, Claim::Commit(_))),
            has_lengths: facts().any(|fact| matches!(fact, Claim::LastIndex(_))),
            has_replication: facts().any(|fact| matches!(fact, Claim::Received(_)))
                && messages().any(is_request_with_index)
                && messages().any(is_reply_with_result),
            followers: vec![Follower::default(); servers],
            ..Inference::default()
        }
    }

    /// Whether the trace shows every append.
    pub(super) fn can_follow_logs(&self) -> bool {
        self.has_lengths || (self.has_replication && self.has_replies)
    }

    /// The approximate size in memory.
    pub(super) fn memory_bytes(&self) -> usize {
        size_of_val(&*self.payload_entries)
    }

    fn store_payload(&mut self, key: u64, entries: &[EntryId]) {
        let start = self.payload_entries.len();
        self.payloads.insert(key, start..start + entries.len());
        self.payload_entries.extend(entries);
    }

    fn payload(&self, key: u64) -> Option<Vec<EntryId>> {
        Some(self.payload_entries[self.payloads.get(&key)?.clone()].to_vec())
    }
}

/// The index of the last entry in a request.
fn last_index_of(request: &Message) -> Option<u64> {
    Some(request.index? + u64::from(request.entries))
}

/// Whether a reply can be the answer to a request, as far as their fields are known. If the server `answers_at_once`,
/// as in etcd, the terms need not match.
fn can_answer(reply: &Message, request: &Message, answers_at_once: bool) -> bool {
    let is_rejection = reply.accepts == Some(false);
    let index_fits = is_rejection || reply.index.is_none() || reply.index == last_index_of(request);
    let term_fits = answers_at_once || !known_to_differ(request.term, reply.term);
    index_fits && term_fits && !known_to_differ(request.from, reply.to)
}

fn known_to_differ<T: Copy + PartialEq>(a: Option<T>, b: Option<T>) -> bool {
    a.is_some() && b.is_some() && a != b
}

impl Builder {
    /// Stores a new message's entries if its line lists them.
    pub(super) fn note_entries(&mut self, statements: &Statements, reported: &ReportedMessage) {
        if let Some(entries) = reported.entries {
            let entries: Vec<EntryId> = statements
                .items_of(entries)
                .iter()
                .map(|&id| self.intern_entry(statements, id))
                .collect();
            self.inference.store_payload(reported.key, &entries);
        }
    }

    /// Settles the pending requests of a server that restarts, and marks as unknown what it may not have saved.
    pub(super) fn infer_from_start(&mut self, server: ServerId, reported: &ReportedState) {
        self.settle_oldest(server, ALL_PENDING);

        let mut unsaved = std::mem::take(&mut self.follower_mut(server).unsaved);
        // Writes are saved in order, so restarting with a later term or commit index proves that an overwrite was
        // saved.
        unsaved.retain(|write| reported.term <= write.term && reported.commit <= Some(write.last_kept));

        // The other overwrites may be lost: go back to the snapshot before them, and mark their entries as unknown.
        if let Some(first) = unsaved.first()
            && first.snapshot != self.state.server(server).snapshot
        {
            self.apply_change(server, Change::Snapshot(first.snapshot));
        }
        if let Some(last_kept) = unsaved.iter().map(|write| write.last_kept).min() {
            self.forget_after(server, last_kept);
        }
    }

    /// Infers from a higher commit index or a reported log length that the server has accepted requests it has not
    /// answered yet.
    pub(super) fn infer_from_state(&mut self, server: ServerId, reported: &ReportedState) {
        let current = self.state.server(server);
        let advances_commit = reported.commit > current.commit;
        let last_index = current.log.last_index();
        let new_last = reported.last_index.unwrap_or(last_index);
        let snapshot = self.pending_snapshot(server, reported.commit);

        // If the trace hides replication, a leader may have replaced any uncommitted entry.
        if !self.inference.has_replication {
            self.forget_uncommitted(server);
        }

        // In etcd's traces, the line that reports the state also has the reply, which settles the request.
        if !self.history.sends_are_queued && (advances_commit || reported.last_index.is_some()) {
            self.settle_by_log_length(server, new_last);
        }

        // Committing exactly up to a pending snapshot means that the server has installed it. But if the log extends
        // past the snapshot, the server already had the snapshot's last entry and has only committed it.
        let extends_past_snapshot = self.inference.has_lengths && Some(new_last) > reported.commit;
        if let Some(snapshot) = snapshot
            && advances_commit
            && !extends_past_snapshot
        {
            self.install_snapshot(server, &snapshot);
        }
    }

    /// The server's latest pending InstallSnapshot request that ends at `index`.
    fn pending_snapshot(&self, server: ServerId, index: Option<u64>) -> Option<Message> {
        let follower = &self.inference.followers[usize::from(server.0)];
        let mut requests = follower.pending.iter().map(|pending| pending.request);
        requests.rfind(|request| request.kind == MessageKind::InstallSnapshot && request.index == index)
    }

    /// Accepts the pending requests that fit a log which ends at `new_last`. The others keep waiting for their replies.
    fn settle_by_log_length(&mut self, server: ServerId, new_last: u64) {
        for PendingRequest { request, key } in std::mem::take(&mut self.follower_mut(server).pending) {
            // A request from an earlier term that does not fit was rejected. In a trace without replies, it must be
            // dropped here, or it could later be taken to explain another term's entries.
            let is_old = request.term.is_some() && request.term < self.state.server(server).term;
            let is_rejected = is_old && !self.inference.has_replies;
            let is_accepted = self.accept_if_it_fits(server, &request, key, new_last);
            if !is_accepted && !is_rejected {
                self.follower_mut(server).pending.push(PendingRequest { request, key });
            }
        }
    }

    /// A request that arrives becomes pending. An acknowledgement that arrives proves that its sender saved the
    /// entries.
    pub(super) fn infer_from_arrival(&mut self, server: ServerId, id: MessageId, key: u64, reported: &ReportedState) {
        let flight = self.history.messages[id.0 as usize];
        let message = flight.message;
        match (message.kind, message.from) {
            (MessageKind::AppendEntries | MessageKind::InstallSnapshot, _) => {
                self.add_pending(server, message, key, reported);
            }
            // An acknowledgement leaves only after its entries are saved. It covers each earlier overwrite that begins
            // at or before the acknowledged index.
            (MessageKind::AppendEntriesReply, Some(sender)) if message.accepts == Some(true) => {
                let is_saved =
                    |write: &Overwrite| Some(write.event) <= flight.sent && Some(write.last_kept) < message.index;
                self.follower_mut(sender).unsaved.retain(|write| !is_saved(write));
            }
            _ => (),
        }
    }

    /// Remembers a request until the trace shows whether the follower accepted it.
    fn add_pending(&mut self, server: ServerId, request: Message, key: u64, reported: &ReportedState) {
        // The line that reports the arrival can be the first to show a term that the server has adopted earlier.
        let term = self.state.server(server).term.max(reported.term);
        let is_old = request.term.is_some() && request.term < term;

        let answers_at_once = self.history.sends_are_queued;
        if answers_at_once {
            self.follower_mut(server).pending.clear();
        } else if self.follower_mut(server).pending.len() == PENDING_MAX {
            // Make room by settling the oldest request.
            self.settle_oldest(server, 1);
        }

        // A request from an earlier term is taken as rejected, except in etcd's traces, where the reply decides.
        if answers_at_once || !is_old {
            self.follower_mut(server).pending.push(PendingRequest { request, key });
        }
    }

    /// Infers what a message reveals about its sender's log.
    pub(super) fn infer_from_send(&mut self, server: ServerId, id: MessageId, key: u64) {
        let message = self.history.messages[id.0 as usize].message;
        match (message.kind, message.index) {
            (MessageKind::AppendEntries, Some(prev_index)) => {
                self.infer_from_request(server, &message, prev_index, key);
            }
            (MessageKind::RequestVote, Some(last_index)) => self.infer_from_vote_request(server, &message, last_index),
            (MessageKind::AppendEntriesReply, _) => self.infer_from_reply(server, &message),
            // If the trace has commit indexes, they show when a snapshot is installed.
            (MessageKind::InstallSnapshotReply, _) if !self.inference.has_commits => {
                self.infer_from_reply(server, &message);
            }
            _ => (),
        }
    }

    /// Updates a candidate's log from its vote request, which names the index and term of its last entry.
    fn infer_from_vote_request(&mut self, server: ServerId, message: &Message, last_index: u64) {
        // If no line reports lengths, the request is the best evidence of where the log ends.
        if !self.inference.has_lengths {
            self.settle_oldest(server, ALL_PENDING);
            self.set_last_index(server, last_index, None);
        }
        // A different term at that index means that entries were replaced without the trace showing it.
        if self.conflicts_with_log(server, message) {
            self.forget_uncommitted(server);
        }
        self.learn_term(server, last_index, message.index_term);
    }

    /// Updates a leader's log from a request that it sends: the leader must have the request's entries.
    fn infer_from_request(&mut self, server: ServerId, request: &Message, prev_index: u64, key: u64) {
        let end = prev_index + u64::from(request.entries);
        let current = self.state.server(server);
        // If a leader's log was known and is now longer, the leader has appended the new entries in its own term.
        let is_known_leader = current.role == Role::Leader && self.has_log[usize::from(server.0)];
        let own_term = if is_known_leader { current.term } else { None };
        self.pad_log(server, prev_index, own_term);
        self.learn_term(server, prev_index, request.index_term);

        // If the request's entries are known, copy them into the log. Otherwise take them from the log, so that the
        // follower can get them when the request arrives.
        if let Some(entries) = self.inference.payload(key)
            && !self.history.sends_are_queued
        {
            self.append(server, prev_index, &entries);
        } else if end > prev_index {
            self.pad_log(server, end, own_term);
            let log = &self.state.server(server).log;
            let entries: Option<Vec<_>> = (prev_index + 1..=end).map(|index| log.get(index)).collect();
            if let Some(entries) = entries {
                self.inference.store_payload(key, &entries);
            }
        }
    }

    /// Settles the latest request that a reply can answer. Unless it is a rejection, it also settles the earlier ones.
    fn infer_from_reply(&mut self, server: ServerId, reply: &Message) {
        let rejects = reply.accepts == Some(false);
        let answers_at_once = self.history.sends_are_queued;
        let is_answered = |pending: &PendingRequest| can_answer(reply, &pending.request, answers_at_once);
        let pending = &mut self.follower_mut(server).pending;
        let Some(position) = pending.iter().rposition(is_answered) else {
            return;
        };
        let PendingRequest { request, key } = pending.remove(position);
        if rejects {
            return;
        }

        // The follower handled the earlier requests first, so their entries go into the log first.
        self.settle_oldest(server, position);
        if request.kind == MessageKind::AppendEntries {
            self.accept_entries(server, &request, key);
        } else if !self.inference.has_lengths {
            self.install_snapshot(server, &request);
        }
    }

    /// Removes the oldest `count` pending requests, and applies those that fit the server's log.
    fn settle_oldest(&mut self, server: ServerId, count: usize) {
        let pending = &mut self.follower_mut(server).pending;
        let requests: Vec<_> = pending.drain(..count.min(pending.len())).collect();
        for PendingRequest { request, key } in requests {
            self.accept_if_it_fits(server, &request, key, self.state.server(server).log.last_index());
        }
    }

    /// Applies a request to the follower's log if it fits, and returns whether it did. If the outcome is unclear, marks
    /// the affected entries as unknown. `last_index` is where the log then ends, if the trace reports lengths.
    fn accept_if_it_fits(&mut self, server: ServerId, request: &Message, key: u64, last_index: u64) -> bool {
        let current = self.state.server(server);
        let has_lengths = self.inference.has_lengths;
        if self.history.sends_are_queued || !self.request_fits(server, request, last_index) {
            return false;
        }

        // Some libraries ignore a request that begins before their commit index. Only the reply shows whether this one
        // did.
        if has_lengths && request.index < current.commit {
            let may_overwrite = self.term_at(server, current.log.last_index()) < request.term;
            if may_overwrite {
                self.forget_uncommitted(server);
            }
            return false;
        }

        // If the entry before the new ones is uncommitted and its term is unknown, the consistency check could have
        // gone either way. An unchanged log length does not show which.
        let has_same_length = has_lengths && last_index == current.log.last_index();
        if let Some(prev_index) = request.index
            && Some(prev_index) > current.commit
            && self.term_at(server, prev_index).is_none()
            && has_same_length
        {
            self.forget_after(server, prev_index);
            return false;
        }
        self.accept_entries(server, request, key);
        true
    }

    /// Whether this is an AppendEntries request that a correct follower, whose log then ends at `last_index`, would
    /// accept.
    fn request_fits(&self, server: ServerId, request: &Message, last_index: u64) -> bool {
        let log = &self.state.server(server).log;
        let has_previous = request.index.is_some_and(|prev_index| prev_index <= log.last_index());
        let matches_previous = has_previous && !self.conflicts_with_log(server, request);
        let is_too_long = self.inference.has_lengths && last_index_of(request) > Some(last_index);
        request.kind == MessageKind::AppendEntries && matches_previous && !is_too_long
    }

    /// Applies an AppendEntries request to the follower's log. Entries that the trace only counts are added as unknown.
    fn accept_entries(&mut self, server: ServerId, request: &Message, key: u64) {
        let Some(prev_index) = request.index else { return };
        self.learn_term(server, prev_index, request.index_term);
        let entries = self.inference.payload(key).unwrap_or_else(|| {
            let count = u64::from(request.entries).min(UNKNOWN_MAX);
            (0..count).map(|_| self.unknown_entry(None)).collect()
        });
        if let Some(last_kept) = self.append(server, prev_index, &entries) {
            self.note_overwrite(server, last_kept);
        }
        self.pad_log(server, prev_index + u64::from(request.entries), None);
    }

    /// Applies an InstallSnapshot request, unless the follower has already committed that far.
    fn install_snapshot(&mut self, server: ServerId, snapshot: &Message) {
        let committed = self.state.server(server).commit.unwrap_or(0);
        let Some(index) = snapshot.index.filter(|&index| index > committed) else {
            return;
        };
        self.note_overwrite(server, committed);
        // The entries after the snapshot survive only if the log agrees with the snapshot's last entry (section 7).
        if self.conflicts_with_log(server, snapshot) {
            self.write_log(server, index, &[]);
        }
        self.apply_change(server, Change::Snapshot(index));
    }

    /// Whether the server's entry at the message's `index` is known to have a term other than `index_term`.
    fn conflicts_with_log(&self, server: ServerId, message: &Message) -> bool {
        let mine = message.index.and_then(|index| self.term_at(server, index));
        known_to_differ(mine, message.index_term)
    }

    /// Remembers that this event replaces the entries after `last_kept`, which a restart can still undo.
    fn note_overwrite(&mut self, server: ServerId, last_kept: u64) {
        let current = self.state.server(server);
        let write = Overwrite {
            event: self.history.events.len() as u32,
            last_kept,
            term: current.term,
            snapshot: current.snapshot,
        };
        self.follower_mut(server).unsaved.push(write);
    }

    fn follower_mut(&mut self, server: ServerId) -> &mut Follower {
        &mut self.inference.followers[usize::from(server.0)]
    }
}
