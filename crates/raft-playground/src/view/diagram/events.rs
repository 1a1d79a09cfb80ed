//! Collects the diagram's arrows and points from the history's events.

use std::collections::BTreeMap;

use playground_text::{events, story, time};
use raft_core::Reason;
use raft_core::aliases::TimeoutNowReceived;
use raft_sim::{Command, Event, EventKind, World};

use crate::explain::flight;
use crate::model::diagram::{Arrow, Fate, Point, PointKind};

/// Adds an event to the diagram. `world` is the cluster right after the event.
pub(super) fn record_event(world: &World, event: &Event, arrows: &mut BTreeMap<u64, Arrow>, points: &mut Vec<Point>) {
    let server = event.server.unwrap_or_default().0;
    let mut point = |kind, words| {
        points.push(Point {
            event: event.id.0,
            at_us: event.at.0,
            server,
            kind,
            words,
            is_highlighted: false,
        });
    };
    let mut end = |message: u64, fate| {
        if let Some(arrow) = arrows.get_mut(&message) {
            arrow.end_us = event.at.0;
            arrow.ended_by = Some(event.id.0);
            arrow.fate = fate;
        }
    };
    match &event.kind {
        EventKind::Sent { message, .. } | EventKind::Duplicated { message, .. } => {
            let sent = world.in_flight().filter(|in_flight| in_flight.id == *message);
            arrows.extend(sent.filter_map(flight::between_servers).map(|sent| {
                let words = flight::short_text(sent.1);
                let flying = flight::message(sent);
                let arrow = Arrow {
                    event: event.id.0,
                    ended_by: None,
                    kind: flying.kind,
                    words,
                    term: flying.term,
                    from: flying.from,
                    to: flying.to,
                    sent_us: event.at.0,
                    end_us: flying.arrives_us,
                    fate: Fate::InFlight,
                    is_highlighted: false,
                };
                (flying.id, arrow)
            }));
        }
        EventKind::Commanded(Command::Delay { message, .. }) => {
            let delayed = world.in_flight().find(|in_flight| in_flight.id == *message);
            if let (Some(arrow), Some(delayed)) = (arrows.get_mut(&message.0), delayed) {
                arrow.end_us = delayed.arrives_at.0;
            }
        }
        EventKind::Delivered { message, .. } => end(message.0, Fate::Arrived),
        EventKind::Lost { message, .. } => end(message.0, Fate::Lost),
        EventKind::Undeliverable { message, .. } => end(message.0, Fate::Undeliverable),
        EventKind::Crashed { .. } => point(PointKind::Crashed, story::crashed(server)),
        EventKind::Started { .. } => point(PointKind::Started, story::restarted(server)),
        EventKind::RequestDelivered { client, .. } => {
            point(PointKind::Requested, events::request_arrived(server, client.0));
        }
        EventKind::Answered { client, .. } => point(PointKind::Answered, events::answered(server, client.0)),
        EventKind::Violated(_) if server == 0 => point(PointKind::Violated, events::violated()),
        EventKind::Violated(_) => point(PointKind::Violated, time::violated_on(server)),
        EventKind::Because(reason) => match *reason {
            Reason::ElectionTimedOut { term, .. }
            | Reason::ElectionDelayEnded { term, .. }
            | TimeoutNowReceived { term, .. } => {
                point(PointKind::BecameCandidate, time::became_candidate(server, term.0));
            }
            Reason::Elected { term, .. } => point(PointKind::Elected, story::elected(server, term.0)),
            Reason::MajorityMatched { index, .. } => {
                point(PointKind::Committed, time::committed_up_to(server, index.0));
            }
            _ => {}
        },
        _ => {}
    }
}
