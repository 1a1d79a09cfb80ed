//! What a message in flight carries.

use raft_core::{Body, Index, Message};
use raft_sim::{InFlight, Operation, Packet, Timeline, World, kv};

use super::clients::answer_to;
use super::tails::entry_view;
use crate::explain::flight;
use crate::model::{Cargo, EntryState, label};

pub(super) fn cargo(timeline: &Timeline, in_flight: &InFlight) -> Cargo {
    match &in_flight.packet {
        Packet::Raft(message) => between_servers(timeline.world(), message).unwrap_or_default(),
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

fn between_servers(world: &World, message: &Message<kv::Command>) -> Option<Cargo> {
    let receiver = world.node_of(message.to);
    match &message.body {
        Body::AppendEntries(request) => {
            let (entry, index) = (request.entries.first()?, Index(request.previous.index.0 + 1));
            let state = match index <= request.commit {
                true => EntryState::Committed,
                false => EntryState::Uncommitted,
            };
            let lands = receiver.is_some_and(|node| {
                !world.is_paused(message.to)
                    && node.current_term() <= message.term
                    && (node.log().term_at(request.previous.index) == Some(request.previous.term)
                        || is_on_its_way(world, message, request.previous.index))
            });
            Some(Cargo::Entry {
                entry: entry_view(world, entry, state),
                index: index.0,
                lands,
            })
        }
        Body::AppendEntriesReply { match_index, .. } => {
            let leader = receiver?;
            let known = leader.leader_state()?.progress.get(message.from)?.match_index;
            let entry = leader.log().get(*match_index).filter(|_| known < *match_index)?;
            let label = entry_view(world, entry, EntryState::Unknown).label;
            Some(Cargo::Confirms(match_index.0, label))
        }
        _ => None,
    }
}

/// Whether the entry that precedes a message's entries is itself still in flight on the same link.
fn is_on_its_way(world: &World, message: &Message<kv::Command>, previous: Index) -> bool {
    let mut others = world
        .in_flight()
        .filter(|it| !it.lost)
        .filter_map(flight::between_servers);
    others.any(|(_, other)| match &other.body {
        Body::AppendEntries(request) if (other.from, other.to) == (message.from, message.to) => {
            let first = request.previous.index.0 + 1;
            (first..first + request.entries.len() as u64).contains(&previous.0)
        }
        _ => false,
    })
}
