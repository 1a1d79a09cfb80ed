//! Finds the write whose progress the details panel follows, and the events about that write.
//!
//! A write is identified by its client and serial number. The timeline remembers only its latest events, so a write is
//! looked up in three places: those events, the recording's commands and the servers' logs.

use playground_model::Selection;
use raft_core::{Index, Instant, Payload};
use raft_sim::{Command, Config, Event, EventKind, InitialDisk, MilestoneKind, Operation, Serial, Timeline, World};

use super::FollowedWrite;
use crate::queries::workload_clients;

/// How much is replayed before and after the commit of an old write, in microseconds.
const AROUND_COMMIT_US: u64 = 1_000_000;
/// The maximum cluster time that is replayed.
const REPLAYED_US_MAX: u64 = 10_000_000;

/// The selected write. For any other selection, the user's latest write, or else the latest one that can be found.
pub fn followed(timeline: &Timeline, selection: Selection) -> Option<FollowedWrite> {
    let events = timeline.events().iter().rev();
    let mut recent_newest_first = events.filter_map(|event| match &event.kind {
        EventKind::Called {
            client,
            serial,
            operation: operation @ Operation::Write(_),
        } => Some(FollowedWrite::new(*client, *serial, operation.clone())),
        _ => None,
    });
    let mut by_user = user_writes(timeline).into_iter().map(|(_, write)| write);
    let in_logs = || logged_writes(timeline.world()).map(|(_, write)| write);
    match selection {
        Selection::Write { .. } => recent_newest_first
            .chain(by_user)
            .chain(in_logs())
            .find(|write| write.selection() == selection),
        _ => by_user
            .next_back()
            .or_else(|| recent_newest_first.next())
            .or_else(|| in_logs().last()),
    }
}

/// The writes that the user's clients started before the cursor, in order, each with the time of its command. They come
/// from the recording, so they can be found no matter how old they are.
fn user_writes(timeline: &Timeline) -> Vec<(Instant, FollowedWrite)> {
    let world = timeline.world();
    // The automatic clients are numbered first, and the user's come after them.
    let last_automatic_client = workload_clients(world);
    let mut requests = Vec::new();
    // Commands carry no serial numbers, so recover them by counting each client's requests, including its reads.
    let mut last_serials = [0; Config::CLIENTS_MAX as usize + 1];
    let commands = timeline.recording().commands.iter();
    for (moment, command) in commands.take_while(|(moment, _)| moment.step < world.steps()) {
        let Command::Ask { client, operation, .. } = command else {
            continue;
        };
        if client.0 > last_automatic_client
            && let Some(serial) = last_serials.get_mut(client.0 as usize)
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
        let has_begun = write.serial.0 + queued <= last_serials[write.client.0 as usize];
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

/// Recovers the events of a write that is too old for the timeline to remember, by replaying that part of the history.
/// Returns all replayed events, followed by the later ones that the timeline still has.
pub(super) fn replay_old_events(timeline: &Timeline, write: &FollowedWrite) -> Vec<Event> {
    let mut events = Vec::new();
    if let Some((from, until)) = replay_window(timeline, write) {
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

/// The start and end of the time to replay: from the request until shortly after the commit. If only one of those two
/// times is known, the window is placed by that one. Returns `None` if neither is known.
fn replay_window(timeline: &Timeline, write: &FollowedWrite) -> Option<(Instant, Instant)> {
    let requested = request_time(timeline, write);
    let committed = commit_time(timeline, write);
    let from = match (requested, committed) {
        (Some(requested), _) => requested,
        (None, Some(committed)) => Instant(committed.0.saturating_sub(AROUND_COMMIT_US)),
        (None, None) => return None,
    };
    let until = committed.unwrap_or(from).after_us(AROUND_COMMIT_US);
    let limit = from.after_us(REPLAYED_US_MAX).min(timeline.world().now());
    Some((from, until.min(limit)))
}

/// When the user requested the write. Returns `None` for an automatic client's write.
fn request_time(timeline: &Timeline, write: &FollowedWrite) -> Option<Instant> {
    let mut writes = user_writes(timeline).into_iter();
    let (at, _) = writes.find(|(_, other)| write.is_request(other.client, other.serial))?;
    Some(at)
}

/// When the commit index first reached the write's index. Returns `None` if it has not, or if no log has the write.
fn commit_time(timeline: &Timeline, write: &FollowedWrite) -> Option<Instant> {
    let (index, _) = logged_writes(timeline.world()).find(|(_, other)| write.is_request(other.client, other.serial))?;
    for milestone in timeline.milestones() {
        if let MilestoneKind::Committed(commit_index) = milestone.kind
            && commit_index >= index
        {
            return Some(milestone.moment.at);
        }
    }
    None
}
