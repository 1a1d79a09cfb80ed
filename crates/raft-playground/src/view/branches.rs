//! Builds the list of branches, and the comparison between two of them.
//!
//! When the user acts in the past, the timeline keeps the old future as a branch. The list describes each branch by
//! the first command in which it differs from the current one. In a comparison, every pair of values has the current
//! branch first.

use std::rc::Rc;
use std::sync::Arc;

use playground_text::{Text, ring, server as server_text, story, time};
use raft_core::NodeId;
use raft_sim::{
    ClientDifference, Command, Difference, DifferingKey, Event, EventKind, ServerStatus, ServerSummary, Timeline,
};

use crate::explain::event::generic_text;
use crate::model::branches::{Branch, Branches, Comparison, ServerRows, Values};
use crate::model::label;
use crate::view::queries::leader_node;

impl Branches {
    pub(crate) fn of(timeline: &Timeline, comparison: Option<Rc<Comparison>>) -> Branches {
        let world = timeline.world();
        let leader = leader_node(world);
        let mut others: Vec<Branch> = (0..timeline.branches().len())
            .map(|index| branch(timeline, index))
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
}

fn branch(timeline: &Timeline, index: usize) -> Branch {
    let current = timeline.recording();
    let branch = &timeline.branches()[index];
    let divergence = current
        .diverges_at(&branch.recording)
        .unwrap_or(branch.end.min(timeline.end()));
    let pairs = current.commands.iter().zip(&branch.recording.commands);
    let common = pairs.take_while(|(one, other)| one == other).count();
    let first_own_command = |commands: &[(raft_sim::Moment, Command)]| {
        let next = commands.get(common);
        next.map(|(moment, command)| (moment.at.0, describe_command(command)))
    };
    Branch {
        index,
        number: branch.number,
        diverges_us: divergence.at.0,
        done: first_own_command(&branch.recording.commands),
        instead: first_own_command(&current.commands),
        end_us: branch.end.at.0,
        leader: branch.leader.map(|(server, term)| (server.0, term.0)),
    }
}

fn describe_command(command: &Command) -> Text {
    match command {
        Command::Ask { client, operation, .. } => time::client_request(client.0, &label::operation(operation)),
        Command::Crash { server } | Command::CrashWhileWriting { server } => story::crashed(server.0),
        Command::Restart { server } => story::restarted(server.0),
        Command::Pause { server } => story::paused(server.0),
        Command::Resume { server } => story::resumed(server.0),
        Command::TimeOut { server } => story::timer_forced(server.0),
        Command::TakeSnapshot { server } => time::snapshot_taken(server.0),
        Command::Cut { from, to } => story::cut_link(from.0, to.0),
        Command::Heal { from, to } => story::healed_link(from.0, to.0),
        Command::Partition { .. } => time::partitioned(),
        Command::HealAll => time::all_links_healed(),
        Command::Drop { .. } => time::message_dropped(),
        Command::Delay { .. } => time::message_delayed(),
        Command::Duplicate { .. } => time::message_duplicated(),
        Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. } => time::members_changed(),
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => {
            time::leadership_transferred(to.0)
        }
        Command::SetRule { .. } => time::rule_changed(),
        Command::SetServerSettings { .. } | Command::SetDisk { .. } => time::setting_changed(),
        other => other
            .server()
            .map_or_else(time::setting_changed, |server| time::fault(server.0)),
    }
}

fn time_and_description(event: &Event) -> (u64, Text) {
    let description = match &event.kind {
        EventKind::Commanded(command) => describe_command(command),
        _ => generic_text(event),
    };
    (event.at.0, description)
}

impl Comparison {
    /// Compares the current branch with another one at the cursor's time. Returns `None` if there is no such branch.
    pub(crate) fn of(timeline: &Timeline, index: usize) -> Option<Comparison> {
        let Difference {
            first,
            at,
            servers,
            clients,
        } = timeline.difference(index)?;
        let other = &timeline.branches()[index];
        let other_end_us = other.end.at.0;
        let client = |difference: &ClientDifference| {
            let waits_for = difference
                .waits_for
                .each_ref()
                .map(|call| call.as_ref().map(label::operation));
            (difference.client.0, waits_for)
        };
        Some(Comparison {
            index,
            numbers: [timeline.branch_number(), other.number],
            at_us: at.0,
            left_us: (other_end_us < at.0).then_some(other_end_us),
            first: first.map(|event| event.as_ref().map(time_and_description)),
            servers: servers.iter().map(server_rows).collect(),
            clients: clients.iter().map(client).collect(),
        })
    }
}

fn server_rows(difference: &raft_sim::ServerDifference) -> ServerRows {
    let row = |name, of: fn(&ServerSummary) -> Text| {
        let values = difference
            .look
            .map(|summary| summary.as_ref().map_or_else(time::not_started, of));
        (name, values)
    };
    ServerRows {
        server: difference.server.0,
        rows: [
            row(time::role(), |summary| condition(summary.condition)),
            row(time::term(), |summary| server_text::number(summary.term.0)),
            row(time::voted_for(), |summary| server_name(summary.voted_for)),
            row(server_text::leader(), |summary| server_name(summary.leader)),
            row(time::commit_index(), |summary| {
                server_text::number(summary.commit_index.0)
            }),
            row(time::last_entry(), |summary| {
                server_text::entry_of_term(summary.last.index.0, summary.last.term.0)
            }),
        ]
        .into(),
        log_from: difference.log_from.map(|index| index.0),
        keys: difference.keys.iter().map(key_row).collect(),
    }
}

fn key_row((key, values): &DifferingKey) -> (Rc<str>, Values) {
    let shared = |text: &Arc<str>| Rc::from(&**text);
    (shared(key), values.each_ref().map(|value| value.as_ref().map(shared)))
}

fn server_name(server: Option<NodeId>) -> Text {
    server.map_or_else(time::nothing, |server| story::server(server.0))
}

pub(super) fn condition(condition: ServerStatus) -> Text {
    match condition {
        ServerStatus::Crashed => ring::crashed(),
        ServerStatus::Paused => ring::paused(),
        ServerStatus::Follower => ring::follower(),
        ServerStatus::PreCandidate => ring::pre_candidate(),
        ServerStatus::Candidate => ring::candidate(),
        ServerStatus::Leader => ring::leader(),
    }
}
