//! Lists what there is to see ahead of a trace's cursor, for the director.

use std::collections::HashSet;

use playground_model::{Actor, MessageKind};
use raft_sim::{Instant, Moment};
use raft_trace_check::{Change, State};

use super::PreparedRun;
use super::activity::effect_us;
use super::messages::message_view;
use crate::director::scout::{OPEN_ENDED_STEPS_MAX, STEPS_MAX};
use crate::director::{Cue, Footage, Sight};

/// A trace in which nothing happens takes this long to play, regardless of its length.
const QUIET_SECONDS: f64 = 100.0;
/// Without a time to search to, the search covers this fraction of the trace.
const PARTS_PER_RUN: u64 = 8;

pub(super) fn look_ahead(run: &PreparedRun, state: &State, now_us: u64, until_us: Option<u64>) -> Footage {
    let history = &run.history;
    let (wanted_us, events_max) = match until_us {
        Some(us) => (us, STEPS_MAX),
        None => (now_us + run.end_us().div_ceil(PARTS_PER_RUN), OPEN_ENDED_STEPS_MAX),
    };
    let too_far = history.events().get(state.position() + events_max as usize);
    let end_us = too_far.map_or(wanted_us, |event| event.at_us.min(wanted_us));
    let events = state.position()..history.position_at(end_us);

    let mut cues = Vec::new();
    let notes = &run.overview.notes;
    let notes_before = |event: usize| notes.partition_point(|note| (note.event as usize) < event);
    for note in &notes[notes_before(events.start)..notes_before(events.end)] {
        let event = &history.events()[note.event as usize];
        cues.push(Cue::event(
            event.at_us,
            note.what.kind(),
            Actor::Server(u64::from(event.server.0) + 1),
        ));
    }

    let sent = events
        .flat_map(|event| history.changes(event))
        .filter_map(|change| match *change {
            Change::Sent(id) => Some((id, &history.messages()[id.0 as usize])),
            _ => None,
        });
    // The links on which entries wait for their acknowledgment.
    let mut unconfirmed = HashSet::new();
    for message in state
        .in_flight(history)
        .chain(sent)
        .filter_map(|(id, flight)| message_view(run, id, flight))
    {
        let has_news = match message.kind {
            MessageKind::Heartbeat => false,
            MessageKind::Entries(_) => unconfirmed.insert((message.from, message.to)) || !message.lost,
            MessageKind::Accepted => unconfirmed.remove(&(message.to, message.from)),
            _ => true,
        };
        cues.push(Cue {
            from_us: message.sent_us,
            to_us: message.ends_us(),
            sight: Sight::Message {
                kind: message.kind,

                has_news,
                is_lost: message.lost,
            },
        });
    }

    cues.sort_by_key(|cue| cue.from_us);
    Footage {
        cues,
        happenings: Vec::new(),
        upshots: Vec::new(),
        flights: Vec::new(),
        gestures: Vec::new(),
        decisions: Vec::new(),
        follows_commit: false,
        from: Moment {
            step: 0,
            at: Instant(now_us),
        },
        step_times_us: Vec::new(),
        end_us,
        glance_us: effect_us(run).div_ceil(2),
        calm_speed: run.end_us() as f64 / QUIET_SECONDS,
    }
}
