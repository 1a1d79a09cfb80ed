//! Converts roles and server-to-server messages from the simulator's types to the model's.

use playground_model::{Cargo, MessageKind, MessageView, Role, label};
use playground_text::{Arg, Text, messages};
use raft_core::{Body, Entry, Node, Role as CoreRole};
use raft_sim::{InFlight, Packet, kv};

use super::refusals::log_end;

pub fn role(server: &raft_sim::Server) -> Role {
    match server.node().map(Node::role) {
        Some(CoreRole::Follower(_)) => Role::Follower,
        Some(CoreRole::PreCandidate(_)) => Role::PreCandidate,
        Some(CoreRole::Candidate(_)) => Role::Candidate,
        Some(CoreRole::Leader(_)) => Role::Leader,
        None if server.crash().is_some_and(|crash| crash.is_planned) => Role::Stopped,
        None => Role::Crashed,
    }
}

/// Pairs a packet with the Raft message inside it; `None` for a client's request or the reply to one.
pub(crate) fn between_servers(in_flight: &InFlight) -> Option<(&InFlight, &raft_core::Message<kv::Command>)> {
    match &in_flight.packet {
        Packet::Raft(message) => Some((in_flight, message)),
        Packet::Request(_) | Packet::Reply(_) => None,
    }
}

/// The view of a Raft message, given the pair that `between_servers` returns.
pub fn message((in_flight, message): (&InFlight, &raft_core::Message<kv::Command>)) -> MessageView {
    let envelope = Envelope {
        from: message.from.0,
        to: message.to.0,
        term: message.term.0,
    };
    message_in_flight(in_flight, envelope, kind(message), text(message, label::entry_name))
}

/// A packet's sender, receiver and term. A client's request and the reply to it have term 0.
#[derive(Clone, Copy)]
pub(crate) struct Envelope {
    pub from: u64,
    pub to: u64,
    pub term: u64,
}

/// The view of any packet. Its `cargo`, the contents that the picture draws on a message, is left empty.
pub(crate) fn message_in_flight(
    in_flight: &InFlight,
    Envelope { from, to, term }: Envelope,
    kind: MessageKind,
    text: Text,
) -> MessageView {
    MessageView {
        id: in_flight.id.0,
        from,
        to,
        term,
        kind,
        cargo: Cargo::Nothing,
        sent_us: in_flight.sent_at.0,
        arrives_us: in_flight.arrives_at.0,
        lost: in_flight.lost,
        text: if in_flight.lost {
            messages::will_be_lost(text)
        } else {
            text
        },
    }
}

pub fn kind(message: &raft_core::Message<kv::Command>) -> MessageKind {
    match &message.body {
        Body::RequestVote { .. } => MessageKind::VoteRequest,
        Body::RequestVoteReply { granted: true } => MessageKind::VoteGranted,
        Body::RequestVoteReply { granted: false } => MessageKind::VoteDenied,
        Body::AppendEntries(request) if request.entries.is_empty() => MessageKind::Heartbeat,
        Body::AppendEntries(request) => MessageKind::Entries(request.entries.len() as u64),
        Body::AppendEntriesReply { .. } => MessageKind::Accepted,
        Body::AppendEntriesRejected { .. } => MessageKind::Rejected,
        Body::RequestPreVote { .. } => MessageKind::PreVoteRequest,
        Body::RequestPreVoteReply { granted: true, .. } => MessageKind::PreVoteGranted,
        Body::RequestPreVoteReply { granted: false, .. } => MessageKind::PreVoteDenied,
        Body::InstallSnapshot(_) => MessageKind::Snapshot,
        Body::InstallSnapshotReply { .. } => MessageKind::SnapshotReceived,
        Body::TimeoutNow => MessageKind::TimeoutNow,
    }
}

/// A short description without terms and indexes.
pub(crate) fn short_text(message: &raft_core::Message<kv::Command>) -> Text {
    let (from, to) = (message.from.0, message.to.0);
    match &message.body {
        Body::RequestVote { .. } => messages::vote_request(from, to),
        Body::RequestVoteReply { granted: true } => messages::vote(from, to),
        Body::RequestVoteReply { granted: false } => messages::vote_denial(from, to),
        Body::AppendEntries(request) if request.entries.is_empty() => messages::heartbeat(from, to),
        Body::AppendEntries(_) => messages::append_entries(from, to),
        Body::AppendEntriesReply { .. } => messages::acknowledgement(from, to),
        Body::AppendEntriesRejected { .. } => messages::rejection(from, to),
        Body::RequestPreVote { .. } => messages::pre_vote_request(from, to),
        Body::RequestPreVoteReply { granted: true, .. } => messages::pre_vote(from, to),
        Body::RequestPreVoteReply { granted: false, .. } => messages::denies_pre_vote(from, to),
        Body::InstallSnapshot(chunk) if chunk.is_configuration_report() => messages::reports_removal(from, to),
        Body::InstallSnapshot(_) => messages::snapshot_piece(from, to),
        Body::InstallSnapshotReply { .. } => messages::snapshot_acknowledgement(from, to),
        Body::TimeoutNow => messages::timeout_now(from, to),
    }
}

/// Describes a message, including its terms and indexes. If the message carries a single entry, `name` supplies that
/// entry's name.
pub fn text<C>(message: &raft_core::Message<C>, name: impl Fn(&Entry<C>) -> Arg) -> Text {
    let from = message.from.0;
    let to = message.to.0;
    let term = message.term.0;
    match &message.body {
        Body::RequestVote { last, .. } => messages::requests_vote(from, to, term, log_end(*last)),
        Body::RequestVoteReply { granted: true } => messages::grants_vote(from, to, term),
        Body::RequestVoteReply { granted: false } => messages::denies_vote(from, to, term),
        Body::AppendEntries(request) if request.entries.is_empty() => {
            messages::sends_heartbeat(from, to, term, request.commit.0)
        }
        Body::AppendEntries(request) => {
            let previous = request.previous;
            let entries = match (request.entries.first(), request.entries.len() as u64) {
                (Some(entry), 1) => name(entry),
                (_, count) => messages::entries(previous.index.0 + 1, previous.index.0 + count).into(),
            };
            match previous.index.0 {
                0 => messages::sends_first_entries(from, to, entries),
                index => messages::sends_entries(from, to, entries, index, previous.term.0),
            }
        }
        Body::AppendEntriesReply { match_index, .. } => match match_index.0 {
            0 => messages::acknowledges(from, to),
            index => messages::acknowledges_entries(from, to, index),
        },
        Body::AppendEntriesRejected { previous_index, .. } => messages::rejects_entries(from, to, previous_index.0),
        Body::RequestPreVote { next_term, last } => messages::requests_pre_vote(from, to, next_term.0, log_end(*last)),
        Body::RequestPreVoteReply {
            next_term,
            granted: true,
        } => messages::grants_pre_vote(from, to, next_term.0),
        Body::RequestPreVoteReply { granted: false, .. } => messages::denies_pre_vote(from, to),
        Body::InstallSnapshot(chunk) if chunk.is_configuration_report() => messages::reports_removal(from, to),
        Body::InstallSnapshot(chunk) => {
            let last_index = chunk.last.index.0;
            let bytes = chunk.offset + chunk.data.len() as u64;
            if chunk.done {
                messages::sends_last_piece(from, to, last_index, bytes)
            } else {
                messages::sends_snapshot(from, to, last_index, bytes)
            }
        }
        Body::InstallSnapshotReply { next_offset, .. } => messages::acknowledges_snapshot(from, to, *next_offset),
        Body::TimeoutNow => messages::transfers_leadership(from, to),
    }
}
