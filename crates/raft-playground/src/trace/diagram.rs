//! A trace's space-time diagram.

use raft_trace_check::{Flight, MessageId};

use super::messages::{is_lost, kind, text};
use super::overview::{Note, NoteKind};
use super::{PreparedRun, event_id};
use crate::model::diagram::{Arrow, Diagram, Fate, Point, PointKind};
use crate::view::diagram::{Window, row, thin_out, thin_out_points};

/// The initial window shows about this many messages or events.
const INITIAL_ITEMS: u64 = 60;
/// If there are more messages than this, they are sampled.
const MESSAGES_MAX: usize = 4_000;

/// The diagram's initial window.
pub(super) fn window(run: &PreparedRun) -> Window {
    let items = (run.history.messages().len() + run.overview.notes.len()) as u64;
    Window::up_to(run.end_us(), run.end_us() * INITIAL_ITEMS / items.max(INITIAL_ITEMS))
}

pub(super) fn diagram(run: &PreparedRun, window: &Window, now_us: u64, selected: Option<u64>) -> Diagram {
    let [from_us, to_us] = window.range_us(now_us);
    let events = run.history.events();
    let at_us = |event: u32| events.get(event as usize).map_or(u64::MAX, |event| event.at_us);

    let flights = run.history.messages();
    // Messages that were sent a little before the window can still be in flight.
    let since_us = from_us.saturating_sub((to_us - from_us) / 2);
    let index = |us: u64| flights.partition_point(|flight| at_us(flight.sent.unwrap_or(flight.ended)) < us);
    let sent = index(since_us)..index(to_us);
    let every = sent.len().div_ceil(MESSAGES_MAX).max(1);
    let all = sent.len();
    let arrows = sent.step_by(every).filter_map(|index| {
        let arrow = arrow(run, MessageId(index as u32), &flights[index])?;
        (arrow.end_us >= from_us).then_some(arrow)
    });
    let mut arrows: Vec<Arrow> = arrows.collect();
    let mut hidden = if every > 1 { all - all / every } else { 0 } + arrows.len();
    thin_out(&mut arrows, from_us, to_us);
    hidden -= arrows.len();

    let notes = &run.overview.notes;
    let index = |us: u64| notes.partition_point(|note| at_us(note.event) < us);
    let points = notes[index(from_us)..index(to_us)]
        .iter()
        .filter_map(|note| point(run, note));
    let violated = run
        .broken
        .iter()
        .zip(&run.failing_events)
        .map(|(broken, &event)| Point {
            kind: PointKind::Violated,
            words: broken.name.clone(),
            ..point_at(run, event)
        });
    let violated = violated.filter(|point| (from_us..to_us).contains(&point.at_us));
    let mut points: Vec<Point> = points.chain(violated).collect();
    hidden += points.len();
    thin_out_points(&mut points, from_us, to_us);
    hidden -= points.len();
    for arrow in &mut arrows {
        arrow.is_highlighted = Some(arrow.event) == selected || arrow.ended_by == selected && selected.is_some();
    }
    Diagram {
        from_us,
        to_us,
        follows: window.follows(),
        zooms: window.zooms(),
        rows: run
            .overview
            .lanes
            .iter()
            .map(|lane| row(lane, from_us, to_us))
            .collect(),
        arrows: arrows.into(),
        points: points.into(),
        hidden: hidden as u64,
    }
}

fn arrow(run: &PreparedRun, id: MessageId, flight: &Flight) -> Option<Arrow> {
    let (from, to) = (flight.message.from?, flight.message.to?);
    let sent = flight.sent?;
    let at_us = |event: u32| run.history.events().get(event as usize).map(|event| event.at_us);
    Some(Arrow {
        event: event_id(sent),
        ended_by: flight.arrived.then(|| event_id(flight.ended)),
        kind: kind(flight),
        words: text(run, flight),
        term: flight.message.term.unwrap_or(0),
        from: u64::from(from.0) + 1,
        to: u64::from(to.0) + 1,
        sent_us: at_us(sent)?,
        end_us: at_us(flight.ended)?.max(at_us(sent)?),
        fate: match flight.arrived {
            true => Fate::Arrived,
            false if is_lost(run, id, flight) => Fate::Lost,
            false => Fate::InFlight,
        },
        is_highlighted: false,
    })
}

fn point(run: &PreparedRun, note: &Note) -> Option<Point> {
    let kind = match note.what {
        NoteKind::Elected(_) => PointKind::Elected,
        NoteKind::BecameCandidate(_) => PointKind::BecameCandidate,
        NoteKind::Started | NoteKind::Restarted(_) => PointKind::Started,
        NoteKind::Stopped => PointKind::Crashed,
        NoteKind::Committed(_) => PointKind::Committed,
        _ => return None,
    };
    let point = point_at(run, note.event);
    Some(Point {
        kind,
        words: note.what.text(point.server, &run.history, &run.names),
        ..point
    })
}

/// A point at an event, with a placeholder kind and text.
fn point_at(run: &PreparedRun, event: u32) -> Point {
    let happened = &run.history.events()[event as usize];
    Point {
        event: event_id(event),
        at_us: happened.at_us,
        server: u64::from(happened.server.0) + 1,
        kind: PointKind::Violated,
        words: playground_text::trace::guarantees(),
        is_highlighted: false,
    }
}
