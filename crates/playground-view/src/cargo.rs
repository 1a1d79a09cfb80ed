//! A message's cargo: the entry, request or answer that the picture shows it carrying.

use playground_model::{Cargo, EntryState, label};
use raft_core::{Body, Index, Message, Node, Payload};
use raft_sim::{InFlight, Operation, Packet, Timeline, World, kv};

use super::clients::answer_to;
use super::tails::entry_view;

/// A message is drawn with a single entry, which is chosen from this many of its first entries.
const ENTRIES_CONSIDERED: usize = 3;

pub(super) fn cargo(timeline: &Timeline, in_flight: &InFlight) -> Cargo {
    match &in_flight.packet {
        Packet::Raft(message) => raft_cargo(timeline.world(), message).unwrap_or_default(),
        Packet::Request(request) => match &request.operation {
            Operation::Write(write) => Cargo::Write(label::write(write)),
            read @ Operation::Read { .. } => Cargo::Read(label::operation(read)),
        },
        Packet::Reply(reply) => match &reply.result {
            Ok(answer) => Cargo::Answer(answer_to(timeline, reply.client, reply.serial, answer)),
            Err(_) => Cargo::Nothing,
        },
    }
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
