//! Finds the moment at which a split vote can be seen.
//!
//! The vote is split as soon as the last server has voted. But a candidate's tally only shows the replies that have
//! reached it, so at that moment each candidate may still show just its own vote.

use raft_core::{Body, Node, Term};
use raft_sim::{Moment, Packet, Recording, Timeline, World};

/// Limits the work for an election that goes on for long. One round among nine candidates takes a few hundred steps.
const STEPS_MAX: u64 = 1_000;

/// When the last reply arrives in the election that is split at the moment `split`. The search ends at the recording's
/// next command, which could change the outcome.
pub(super) fn all_votes_counted(recording: &Recording, split: Moment) -> Moment {
    let mut commands = recording.commands.iter().map(|(moment, _)| moment.step);
    let next_command = commands.find(|&step| step >= split.step).unwrap_or(u64::MAX);
    let mut timeline = Timeline::replay(recording.clone());
    timeline.seek(split);

    let mut world = timeline.world().clone();
    let term = highest_term(&world);
    let mut counted = split;
    while world.steps() < next_command.min(split.step + STEPS_MAX) {
        let replies = replies_in_flight(&world);
        if !world.step(&mut ()) || highest_term(&world) != term {
            break;
        }
        if replies_in_flight(&world) < replies {
            counted = world.moment();
        }
    }
    counted
}

fn highest_term(world: &World) -> Option<Term> {
    world.running_nodes().map(Node::current_term).max()
}

fn replies_in_flight(world: &World) -> usize {
    let is_reply = |packet: &Packet| match packet {
        Packet::Raft(message) => matches!(message.body, Body::RequestVoteReply { .. }),
        Packet::Request(_) | Packet::Reply(_) => false,
    };
    world.in_flight().filter(|flight| is_reply(&flight.packet)).count()
}
