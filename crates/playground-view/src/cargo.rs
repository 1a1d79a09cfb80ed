//! A message's cargo: the entry, request, answer or reason that the picture shows it carrying.

use playground_model::{Cargo, EntryState, label};
use playground_text::{Text, picture as words};
use raft_core::{Body, EntriesRejection, Index, Message, Node, Payload, Reason, Refusal, VoteDenial};
use raft_sim::{Event, EventKind, InFlight, Operation, Packet, RetryReason, Timeline, World, kv};

use super::clients::answer_to;
use super::tails::entry_view;
use crate::explain::flight;

/// A message is drawn with a single entry, which is chosen from this many of its first entries.
const ENTRIES_CONSIDERED: usize = 3;

pub(super) fn cargo(timeline: &Timeline, in_flight: &InFlight) -> Cargo {
    match &in_flight.packet {
        Packet::Raft(message) if flight::kind(message).is_refusal() => {
            refusal_reason(timeline, in_flight).map_or(Cargo::Nothing, Cargo::Refusal)
        }
        Packet::Raft(message) => match raft_cargo(timeline.world(), message).unwrap_or_default() {
            Cargo::Nothing | Cargo::NoNews if checks_leadership(timeline, in_flight, message) => Cargo::LeadershipCheck,
            cargo => cargo,
        },
        Packet::Request(request) => match &request.operation {
            Operation::Write(write) => Cargo::Write(label::write(write), label::Conditional::of_write(write)),
            read @ Operation::Read { mode, .. } => Cargo::Read(label::operation(read), *mode),
        },
        Packet::Reply(reply) => match &reply.result {
            Ok(answer) => Cargo::Answer(answer_to(timeline, reply.client, reply.serial, answer)),
            Err(RetryReason::OutcomeUnknown { .. }) => Cargo::Refusal(words::refusal_unknown()),
            Err(RetryReason::Refused(Refusal::NotLeader { leader })) => {
                Cargo::Refusal(leader.map_or_else(words::refusal_not_leader, |leader| words::refusal_ask(leader.0)))
            }
            Err(RetryReason::Refused(_)) => Cargo::Nothing,
        },
    }
}

/// Whether a cargo stays the same for the whole flight. Other cargo depends on what the servers know by now.
pub(super) fn is_final(cargo: &Cargo) -> bool {
    match cargo {
        Cargo::Write(..) | Cargo::Read(..) | Cargo::Refusal(_) => true,
        Cargo::Entry(_, entry) => entry.change.is_none(),
        _ => false,
    }
}

/// Why a server has sent a refusal. The message itself does not say, so this takes the decision from the events.
fn refusal_reason(timeline: &Timeline, in_flight: &InFlight) -> Option<Text> {
    let events = timeline.events();
    let since_sent = &events[events.partition_point(|event| event.at < in_flight.sent_at)..];
    let is_sending = |event: &&Event| matches!(event.kind, EventKind::Sent { message, .. } if message == in_flight.id);
    let decision = since_sent.iter().find(is_sending)?.reason?;
    let EventKind::Because(reason) = events[events.binary_search_by_key(&decision, |event| event.id).ok()?].kind else {
        return None;
    };
    Some(match reason {
        Reason::VoteDenied { by, .. } | Reason::PreVoteDenied { by, .. } => match by {
            VoteDenial::LowerTerm { mine, .. } => words::refusal_term(mine.0),
            VoteDenial::AlreadyVoted { .. } => words::refusal_voted(),
            VoteDenial::LogBehind { mine, theirs } if mine == theirs => words::refusal_logs_equal(),
            VoteDenial::LogBehind { .. } => words::refusal_log_behind(),
            VoteDenial::LeaderAlive { .. } => words::refusal_has_leader(),
        },
        Reason::EntriesRejected { by, .. } => match by {
            EntriesRejection::LowerTerm { mine, .. } => words::refusal_term(mine.0),
            EntriesRejection::PreviousMissing { previous, .. } => words::refusal_lacks(previous.index.0),
            EntriesRejection::PreviousDiffers { previous, .. } => words::refusal_differs(previous.index.0),
        },
        _ => return None,
    })
}

/// Whether a message belongs to the round of heartbeats that a read has started. The reads of a workload are routine.
fn checks_leadership(timeline: &Timeline, in_flight: &InFlight, message: &Message<kv::Command>) -> bool {
    let events = timeline.events();
    let event = |id| Some(&events[events.binary_search_by_key(&id, |event| event.id).ok()?]);
    let decision = || {
        let sending = event(in_flight.sent_by())?;
        let request = match message.body {
            Body::AppendEntries(_) => sending,
            // A reply is caused by a delivery, which is caused by the sending of the request.
            Body::AppendEntriesReply { .. } => event(event(sending.cause?)?.cause?)?,
            _ => return None,
        };
        Some(&event(request.reason?)?.kind)
    };
    timeline.world().config().workload.is_none()
        && matches!(decision(), Some(EventKind::Because(Reason::ReadIndexStarted { .. })))
}

fn raft_cargo(world: &World, message: &Message<kv::Command>) -> Option<Cargo> {
    match &message.body {
        Body::AppendEntries(request) => {
            // Show the first entry that is not a no-op, or else the first no-op.
            let entries = (request.previous.index.0 + 1..).map(Index).zip(request.entries.iter());
            let (index, entry) = entries
                .take(ENTRIES_CONSIDERED)
                // `false` sorts before `true`, and the first of equal elements wins.
                .min_by_key(|(_, entry)| matches!(entry.payload, Payload::NoOp))?;
            let state = if index <= request.commit {
                EntryState::Committed
            } else {
                EntryState::Uncommitted
            };
            Some(Cargo::Entry(index.0, entry_view(world, index, entry, state)))
        }
        Body::AppendEntriesReply { match_index, .. } => acknowledgment_cargo(world, message, *match_index),
        Body::InstallSnapshot(piece) if piece.is_configuration_report() => Some(Cargo::Removal),
        _ => None,
    }
}

/// An acknowledgment carries the entry that it confirms, unless the leader already knows that the follower has it.
fn acknowledgment_cargo(world: &World, reply: &Message<kv::Command>, match_index: Index) -> Option<Cargo> {
    let leader = world.node_of(reply.to).and_then(Node::leader_state);
    let known_index = match leader.and_then(|leader| leader.progress.get(reply.from)) {
        Some(progress) => progress.match_index,
        // If the leader is gone, it at least knew what it had committed.
        None => world.node_of(reply.from)?.commit_index(),
    };
    if match_index <= known_index {
        return Some(Cargo::NoNews);
    }

    let entry = world.server(reply.from)?.log().get(match_index)?;
    let view = entry_view(world, match_index, entry, EntryState::Unknown);
    Some(Cargo::Confirms(match_index.0, view))
}
