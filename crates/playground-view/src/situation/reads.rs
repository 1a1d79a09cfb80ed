//! Finds out why the user's latest read did not return the latest value.

use playground_model::label;
use playground_model::situation::Surprise;
use raft_sim::{Client, ClientId, Event, EventKind, Moment, Operation, Timeline, kv};

use crate::queries::past_commands;

/// `reader`'s latest request is a read, which the user asked for at `asked`.
pub(super) fn surprise(timeline: &Timeline, reader: ClientId, asked: Moment) -> Option<Surprise> {
    let world = timeline.world();
    let reader = world.client(reader).filter(|client| client.call().is_none())?;
    let (_, read) = reader.returned()?;
    let events = timeline.events();
    let events = &events[events.partition_point(|event| event.step <= asked.step)..];
    // A read that was queued begins later than it was asked for.
    let events = &events[last_call(reader, events)?..];

    let returned = last_answer(reader, events)?;
    let EventKind::Returned {
        answer: kv::Answer::Value(value),
        stale,
        ..
    } = &returned.kind
    else {
        return None;
    };
    let (last_command, _) = past_commands(timeline).last()?;
    if last_command.step >= returned.step {
        return None;
    }
    if *stale {
        return Some(Surprise::Stale);
    }

    let mut writers = world.clients().iter().filter(|client| timeline.is_own(client.id()));
    writers.find_map(|writer| {
        let (_, Operation::Write(write @ kv::Write::Put { key, value: written })) = writer.returned()? else {
            return None;
        };
        let was_missed = key == read.key() && value.as_ref() != Some(written);
        let overlaps = || {
            last_answer(writer, events).is_some()
                && last_call(writer, events).is_none_or(|call| events[call].id < returned.id)
        };
        (was_missed && overlaps()).then(|| Surprise::Overlapped {
            reader: reader.id().0,
            write: label::brief(&label::write(write)),
        })
    })
}

/// Where in `events` a client's last answered call began.
fn last_call(caller: &Client, events: &[Event]) -> Option<usize> {
    let (last, _) = caller.returned()?;
    events.iter().position(|event| match event.kind {
        EventKind::Called { client, serial, .. } => client == caller.id() && serial == *last,
        _ => false,
    })
}

/// The event in which a client received its last answer, if that is among `events`.
fn last_answer<'a>(caller: &Client, events: &'a [Event]) -> Option<&'a Event> {
    let (last, _) = caller.returned()?;
    events.iter().find(|event| match event.kind {
        EventKind::Returned { client, serial, .. } => client == caller.id() && serial == *last,
        _ => false,
    })
}
