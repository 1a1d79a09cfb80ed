//! Builds the list of branches, and the comparison between two of them.
//!
//! When the user acts in the past, the timeline keeps the old future as a branch. The list describes each branch by
//! the first command in which it differs from the current one. In a comparison, every pair of values has the current
//! branch first.

use std::rc::Rc;
use std::sync::Arc;

use playground_model::branches::{Branch, Branches, Comparison, ServerRows, Values};
use playground_model::label;
use playground_text::{Text, ring, server as server_text, story, time as words};
use raft_core::NodeId;
use raft_sim::{
    ClientDifference, Command, Difference, DifferingKey, Event, EventKind, Recording, ServerDifference, ServerStatus,
    ServerSummary, Timeline,
};

use crate::explain::event::generic_text;
use crate::queries::leader_node;

/// Lists the current branch and all others, most recent first.
pub fn branches_of(timeline: &Timeline, comparison: Option<Rc<Comparison>>) -> Branches {
    let world = timeline.world();
    let leader = leader_node(world);
    let mut others: Vec<Branch> = (0..timeline.branches().len())
        .map(|index| describe_branch(timeline, index))
        .collect();
    others.reverse();
    Branches {
        number: timeline.branch_number(),
        end_us: timeline.end().at.0,
        leader: leader.map(|node| (node.id().0, node.current_term().0)),
        others: others.into(),
        comparison,
    }
}

/// Describes the branch at `index` by how it differs from the current one.
fn describe_branch(timeline: &Timeline, index: usize) -> Branch {
    let current = timeline.recording();
    let branch = &timeline.branches()[index];
    // Branches with the same commands differ only in how far they have been simulated.
    let shorter_end = branch.end.min(timeline.end());
    let divergence = current.diverges_at(&branch.recording).unwrap_or(shorter_end);

    let pairs = current.commands.iter().zip(&branch.recording.commands);
    let first_difference = pairs.take_while(|(one, other)| one == other).count();
    Branch {
        index,
        number: branch.number,
        diverges_us: divergence.at.0,
        // What the user did in that branch, and what they did instead in the current one.
        done: command_at(&branch.recording, first_difference),
        instead: command_at(current, first_difference),
        end_us: branch.end.at.0,
        leader: branch.leader.map(|(server, term)| (server.0, term.0)),
    }
}

/// The time and description of a recording's command, or `None` if the commands end before `position`.
fn command_at(recording: &Recording, position: usize) -> Option<(u64, Text)> {
    let (moment, command) = recording.commands.get(position)?;
    let text = match command {
        Command::Crash { server } if recording.is_planned_stop(position) => story::stopped(server.0),
        _ => describe_command(command),
    };
    Some((moment.at.0, text))
}

fn describe_command(command: &Command) -> Text {
    match command {
        Command::Ask { client, operation, .. } => words::client_request(client.0, &label::operation(operation)),
        Command::Crash { server } | Command::CrashWhileWriting { server } => story::crashed(server.0),
        Command::GiveUp { client } => playground_text::events::client_gave_up(client.0),
        Command::Restart { server } => story::restarted(server.0),
        Command::Pause { server } => story::paused(server.0),
        Command::Resume { server } => story::resumed(server.0),
        Command::TimeOut { server } => story::timer_forced(server.0),
        Command::TakeSnapshot { server } => words::snapshot_taken(server.0),
        Command::Cut { from, to } => story::cut_link(from.0, to.0),
        Command::Heal { from, to } => story::healed_link(from.0, to.0),
        Command::Partition { .. } => words::partitioned(),
        Command::HealAll => words::all_links_healed(),
        Command::Drop { .. } => words::message_dropped(),
        Command::Delay { .. } => words::message_delayed(),
        Command::Duplicate { .. } => words::message_duplicated(),
        Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. } => words::members_changed(),
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => {
            words::leadership_transferred(to.0)
        }
        Command::SetRule { .. } => words::rule_changed(),
        Command::SetServerSettings { .. } | Command::SetDisk { .. } => words::setting_changed(),
        other => other
            .server()
            .map_or_else(words::setting_changed, |server| words::fault(server.0)),
    }
}

fn time_and_description(event: &Event) -> (u64, Text) {
    let description = match &event.kind {
        EventKind::Commanded(command) => describe_command(command),
        _ => generic_text(event),
    };
    (event.at.0, description)
}

/// Compares the current branch with another one at the cursor's time. Returns `None` if there is no such branch.
pub fn compare_with_branch(timeline: &Timeline, index: usize) -> Option<Comparison> {
    let Difference {
        first,
        at,
        servers,
        clients,
    } = timeline.difference(index)?;
    let other = &timeline.branches()[index];
    let other_end_us = other.end.at.0;
    Some(Comparison {
        index,
        numbers: [timeline.branch_number(), other.number],
        at_us: at.0,
        // If the user left the other branch before this time, the comparison has simulated it further.
        left_us: (other_end_us < at.0).then_some(other_end_us),
        first: first.map(|event| event.as_ref().map(time_and_description)),
        servers: servers.iter().map(server_rows).collect(),
        clients: clients.iter().map(client_row).collect(),
    })
}

/// A client's id and its pending request in each branch.
fn client_row(difference: &ClientDifference) -> (u64, Values) {
    let pending = difference.waits_for.each_ref();
    let requests = pending.map(|operation| operation.as_ref().map(label::operation));
    (difference.client.0, requests)
}

/// Compares one server across the two branches. Each row has a field's heading and its value in each branch.
fn server_rows(difference: &ServerDifference) -> ServerRows {
    // A summary is `None` if the server does not exist in that branch.
    let summaries = difference.look;
    let row = |heading, field: fn(&ServerSummary) -> Text| {
        let values = summaries.map(|summary| summary.as_ref().map_or_else(words::not_started, field));
        (heading, values)
    };
    ServerRows {
        server: difference.server.0,
        rows: [
            row(words::role(), |summary| condition(summary.condition)),
            row(words::term(), |summary| server_text::number(summary.term.0)),
            row(words::voted_for(), |summary| server_name(summary.voted_for)),
            row(server_text::leader(), |summary| server_name(summary.leader)),
            row(words::commit_index(), |summary| {
                server_text::number(summary.commit_index.0)
            }),
            row(words::last_entry(), |summary| {
                server_text::entry_of_term(summary.last.index.0, summary.last.term.0)
            }),
        ]
        .into(),
        log_from: difference.log_from.map(|index| index.0),
        keys: difference.keys.iter().map(key_row).collect(),
    }
}

/// A key and its value in each branch, copied from the simulator's `Arc` strings to the view's `Rc` strings.
fn key_row((key, values): &DifferingKey) -> (Rc<str>, Values) {
    let to_rc = |text: &Arc<str>| Rc::from(&**text);
    (to_rc(key), values.each_ref().map(|value| value.as_ref().map(to_rc)))
}

fn server_name(server: Option<NodeId>) -> Text {
    server.map_or_else(words::nothing, |server| story::server(server.0))
}

/// Names a server's role, or says that it is crashed or paused.
pub(super) fn condition(status: ServerStatus) -> Text {
    match status {
        ServerStatus::Crashed => ring::crashed(),
        ServerStatus::Stopped => ring::stopped(),
        ServerStatus::Paused => ring::paused(),
        ServerStatus::Follower => ring::follower(),
        ServerStatus::PreCandidate => ring::pre_candidate(),
        ServerStatus::Candidate => ring::candidate(),
        ServerStatus::Leader => ring::leader(),
    }
}
