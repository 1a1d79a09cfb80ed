//! Finds a write and the events about it.
//!
//! A write is identified by its client and serial number. The timeline remembers only its latest events, so a write is
//! looked up in three places: those events, the recording's commands and the servers' logs.

use raft_core::{Index, Instant, Payload};
use raft_sim::{Command, Config, Event, EventKind, InitialDisk, MilestoneKind, Operation, Serial, Timeline, World};

use super::FollowedWrite;
use crate::model::Selection;
use crate::view::queries::workload_clients;

/// How much is replayed before and after the commit of an old write, in microseconds.
const AROUND_COMMIT_US: u64 = 1_000_000;
/// The maximum cluster time that is replayed.
const REPLAYED_US_MAX: u64 = 10_000_000;

/// The selected write. For any other selection, the user's latest write, or else the latest one that can be found.
pub(crate) fn followed(timeline: &Timeline, selection: Selection) -> Option<FollowedWrite> {
    let events = timeline.events().iter().rev();
    let mut called = events.filter_map(|event| match &event.kind {
        EventKind::Called {
            client,
            serial,
            operation: operation @ Operation::Write(_),
        } => Some(FollowedWrite::new(*client, *serial, operation.clone())),
        _ => None,
    });
    let mut own = user_writes(timeline).into_iter().map(|(_, write)| write);
    let in_logs = || logged_writes(timeline.world()).map(|(_, write)| write);
    match selection {
        Selection::Write { .. } => called
            .chain(own)
            .chain(in_logs())
            .find(|write| write.selection() == selection),
        _ => own.next_back().or_else(|| called.next()).or_else(|| in_logs().last()),
    }
}

/// The writes that the user's clients started before the cursor, in order, each with the time of its command. They come
/// from the recording, so they can be found no matter how old they are.
fn user_writes(timeline: &Timeline) -> Vec<(Instant, FollowedWrite)> {
    let world = timeline.world();
    let in_workload = workload_clients(timeline.world());
    let mut requests = Vec::new();
    // The last serial number of each client. Reads take a number too.
    let mut serials = [0; Config::CLIENTS_MAX as usize + 1];
    let commands = timeline.recording().commands.iter();
    for (moment, command) in commands.take_while(|(moment, _)| moment.step < world.steps()) {
        let Command::Ask { client, operation, .. } = command else {
            continue;
        };
        if client.0 > in_workload
            && let Some(serial) = serials.get_mut(client.0 as usize)
        {
            *serial += 1;
            requests.push((
                moment.at,
                FollowedWrite::new(*client, Serial(*serial), operation.clone()),
            ));
        }
    }

    // Drop the reads, and the requests that are still queued: of 5 requests with 2 in the queue, 1 to 3 have begun.
    requests.retain(|(_, write)| {
        let client = world.clients().iter().find(|client| client.id() == write.client);
        let queued = client.map_or(0, raft_sim::Client::queued) as u64;
        let has_begun = write.serial.0 + queued <= serials[write.client.0 as usize];
        has_begun && matches!(write.operation, Operation::Write(_))
    });
    requests
}

/// The clients' writes in each server's log, with their indexes.
fn logged_writes(world: &World) -> impl Iterator<Item = (Index, FollowedWrite)> {
    let logs = world.servers().iter().map(raft_sim::Server::log);
    let entries = logs.flat_map(|log| log.iter_from(log.first_index()));
    entries.filter_map(|(index, entry)| match &entry.payload {
        Payload::Command(command) if command.client != InitialDisk::CLIENT => {
            let operation = Operation::Write(command.write.clone());
            Some((index, FollowedWrite::new(command.client, command.serial, operation)))
        }
        _ => None,
    })
}

/// The events about a write that the timeline no longer remembers, followed by the latest events.
pub(super) fn replay_old_events(timeline: &Timeline, write: &FollowedWrite) -> Vec<Event> {
    let mut own = user_writes(timeline).into_iter();
    let asked = own.find_map(|(at, other)| write.is_request(other.client, other.serial).then_some(at));
    let mut logged = logged_writes(timeline.world());
    let index = logged.find_map(|(index, other)| write.is_request(other.client, other.serial).then_some(index));
    let committed = index.and_then(|index| {
        let mut milestones = timeline.milestones().iter();
        let commit =
            milestones.find(|milestone| matches!(milestone.kind, MilestoneKind::Committed(until) if until >= index))?;
        Some(commit.moment.at)
    });

    let mut events = Vec::new();
    if let Some(from) = asked.or(committed.map(|at| Instant(at.0.saturating_sub(AROUND_COMMIT_US)))) {
        let until = committed.unwrap_or(from).after_us(AROUND_COMMIT_US);
        let until = until.min(from.after_us(REPLAYED_US_MAX)).min(timeline.world().now());
        timeline.advance_cursor(&mut timeline.cursor_before(from), until, |_, event| {
            events.push(event.clone());
        });
    }
    let last_replayed = events.last().map(|event| event.id);
    let latest = timeline.events().iter();
    let not_replayed = latest.filter(|event| last_replayed.is_none_or(|last| event.id > last));
    events.extend(not_replayed.cloned());
    events
}
