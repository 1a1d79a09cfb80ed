//! Finds the write whose progress the details panel follows, and the events about that write.
//!
//! A write is identified by its client and serial number. The timeline remembers only its latest events, so a write is
//! looked up in three places: those events, the recording's commands and the servers' logs.

use playground_model::Selection;
use raft_core::{Index, Instant, Payload};
use raft_sim::{ClientId, Event, EventKind, InitialDisk, MilestoneKind, Operation, Serial, Timeline, World};

use super::FollowedWrite;
use crate::queries::{RecordedWrite, own_clients, started_writes};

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
    let from_recording = |recorded: RecordedWrite<'_>| {
        FollowedWrite::new(
            recorded.client,
            recorded.serial,
            Operation::Write(recorded.write.clone()),
        )
    };
    let in_logs = || logged_writes(timeline.world()).map(|(_, write)| write);
    match selection {
        Selection::Write { client, serial } => recent_newest_first
            .find(|write| write.selection() == selection)
            .or_else(|| user_write(timeline, ClientId(client), Serial(serial)).map(from_recording))
            .or_else(|| in_logs().find(|write| write.selection() == selection)),
        _ => latest_user_write(timeline)
            .map(from_recording)
            .or_else(|| recent_newest_first.next())
            .or_else(|| in_logs().last()),
    }
}

/// A write that one of the user's clients has started. It comes from the recording, so it is found however old it is.
fn user_write(timeline: &Timeline, client: ClientId, serial: Serial) -> Option<RecordedWrite<'_>> {
    let client = own_clients(timeline).find(|own| own.id() == client)?;
    started_writes(timeline, client).find(|write| write.serial == serial)
}

fn latest_user_write(timeline: &Timeline) -> Option<RecordedWrite<'_>> {
    let latest = own_clients(timeline).filter_map(|client| started_writes(timeline, client).next());
    latest.max_by_key(|write| write.position)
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
    let requested = user_write(timeline, write.client, write.serial).map(|write| write.moment.at);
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
