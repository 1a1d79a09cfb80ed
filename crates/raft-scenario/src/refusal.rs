//! Detects that a server has refused a script's membership change or leadership transfer, and builds the failure.

use raft_core::{Index, Node, NodeId, Refusal};

use crate::condition::{Condition, EventFilter, ServerEvent};
use crate::failure_kind::FailureKind;
use crate::instruction::describe_request;
use crate::server_selector::ServerSelector;
use raft_sim::{Command, Event, EventKind, World};

struct RefusedCommand<'a> {
    command: &'a Command,
    /// The refusal. It has no server if there was no leader to ask.
    event: &'a Event,
    why: Refusal,
}

/// The failure if a command was refused. `events` are the command's events.
pub(crate) fn refusal_failure(events: &[Event], world: &World) -> Option<FailureKind> {
    let RefusedCommand { command, event, why } = find_refusal(events)?;
    let by = event.server;
    if is_redundant(command, by, why) {
        return None;
    }
    let node = by.and_then(|id| world.node_of(id));
    Some(FailureKind::Refused {
        by,
        request: describe_request(command)?,
        why,
        wait_for: node.and_then(|node| entry_to_wait_for(node, why)),
    })
}

/// The event in which a server refused a request, and the request's description.
pub(crate) fn refused_request(events: &[Event]) -> Option<(&Event, String)> {
    let RefusedCommand { command, event, .. } =
        find_refusal(events).filter(|refused| refused.event.server.is_some())?;
    Some((event, describe_request(command)?))
}

/// Finds the refusal among a command's events, the first of which is the command itself.
fn find_refusal(events: &[Event]) -> Option<RefusedCommand<'_>> {
    let first = events.first()?;
    let EventKind::Commanded(command) = &first.kind else {
        return None;
    };
    let commanded = first.id;
    events.iter().find_map(|event| match event.kind {
        EventKind::Refused { why } if event.cause == Some(commanded) => Some(RefusedCommand { command, event, why }),
        _ => None,
    })
}

/// Whether the command asks for what is already the case. Like crashing a server that is down, this is not a failure.
fn is_redundant(command: &Command, by: Option<NodeId>, why: Refusal) -> bool {
    match command {
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => {
            // This is how a leader refuses a transfer to itself.
            why == Refusal::NotAVoter && by == Some(*to)
        }
        _ => why == Refusal::NoChange,
    }
}

/// The entry that completes the change in progress.
fn entry_to_wait_for<C: raft_core::Command>(node: &Node<C>, why: Refusal) -> Option<Index> {
    match why {
        // The entry that ends a joint configuration comes next.
        Refusal::ChangeUnderWay { index } if node.configuration().is_joint() => Some(index.next()),
        Refusal::ChangeUnderWay { index } => Some(index),
        _ => None,
    }
}

/// The servers that a script expects to refuse something: the subjects of its conditions about refusals, including
/// those inside an "or".
pub(crate) fn expected_refusers<'a>(conditions: impl Iterator<Item = &'a Condition>) -> Vec<ServerSelector> {
    let mut unvisited: Vec<&Condition> = conditions.collect();
    let mut expected = Vec::new();
    while let Some(condition) = unvisited.pop() {
        match condition {
            Condition::Either(groups) => unvisited.extend(groups.iter().flatten()),
            Condition::Happened(who, event) | Condition::HappenedTimes(who, event, _)
                if matches!(
                    event,
                    EventFilter::Event(ServerEvent::Refused | ServerEvent::RefusedTo(_), _)
                ) =>
            {
                expected.push(who.clone());
            }
            _ => {}
        }
    }
    expected
}
