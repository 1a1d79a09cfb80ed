//! Finds the times at which there is something to watch in a clip (an exported animation), which is whenever a message
//! with news is in flight. A *flight* is the time from a message's sending to its arrival.
//!
//! A message has no news if it repeats the previous one on its link, or is an acknowledgment that confirms no entries.
//! For example, the heartbeat that announces a commit counts, but later heartbeats and their replies don't.
//!
//! All times are simulated microseconds, and a [`Range`] includes both of its ends.

use std::collections::HashMap;

use playground_model::{Cargo, MessageKind, MessageView};
use playground_text::{Text, share as words};

use super::Range;
use crate::session::{Player, Position};

/// The maximum number of moments to examine. This bounds the work for a range that is far too long.
const MOMENTS_MAX: u64 = 20_000;
/// How far a range can extend beyond the end of the history. A single seek cannot go any further.
const AHEAD_US_MAX: u64 = 60_000_000;
/// The flight time that is assumed if there are no messages.
const DEFAULT_FLIGHT_US: u64 = 10_000;

/// The flights of the messages that say something new.
pub(super) struct Motion {
    /// Each flight runs from sending to arrival. Sorted by the time of sending.
    flights: Vec<Range>,
    /// The median flight time.
    pub(super) flight_us: u64,
}

impl Motion {
    /// Collects the flights in `range`, moving the player's cursor. Fails if the range is empty, ends too far beyond
    /// the history or has too many events.
    pub(super) fn survey(player: &mut dyn Player, range: &Range) -> Result<Motion, Text> {
        if range.is_empty() {
            return Err(words::ends_before_start());
        }
        let [_, end_us] = player.time_us();
        let latest_us = end_us + AHEAD_US_MAX;
        if *range.end() > latest_us {
            return Err(words::too_far(latest_us));
        }

        let mut flights = flights_with_news(player, range)?;
        flights.sort_by_key(|flight| *flight.start());
        let mut lengths: Vec<u64> = flights.iter().map(length).collect();
        lengths.sort_unstable();
        Ok(Motion {
            flights,
            flight_us: lengths
                .get(lengths.len() / 2)
                .map_or(DEFAULT_FLIGHT_US, |&us| us.max(1)),
        })
    }

    /// The duration of the shortest flight that is under way at `us`, if any.
    pub(super) fn flight_at(&self, us: u64) -> Option<u64> {
        let sent = &self.flights[..self.sent_by(us)];
        sent.iter().filter(|flight| us < *flight.end()).map(length).min()
    }

    /// When the next flight begins.
    pub(super) fn next_flight_us(&self, us: u64) -> Option<u64> {
        self.flights.get(self.sent_by(us)).map(|flight| *flight.start())
    }

    /// When the cluster has settled: the start of the first gap between flights, from `us` on, that is longer than
    /// `quiet_us`. One median flight time is added so that the last arrival's effect can be seen.
    pub(super) fn settles_at(&self, us: u64, quiet_us: u64) -> u64 {
        let mut end = us;
        for flight in &self.flights {
            if *flight.start() > end + quiet_us {
                break;
            }
            end = end.max(*flight.end());
        }
        end + self.flight_us
    }

    /// The number of flights that begin at or before `us`.
    fn sent_by(&self, us: u64) -> usize {
        self.flights.partition_point(|flight| *flight.start() <= us)
    }
}

/// Collects the flights of the messages with news. Moves the player from event to event through the range, and examines
/// each message when it first appears.
fn flights_with_news(player: &mut dyn Player, range: &Range) -> Result<Vec<Range>, Text> {
    // The content of the latest message for each pair of sender and receiver.
    let mut last_on_link = HashMap::new();
    let mut flights = Vec::new();
    let mut newest_id: Option<u64> = None;
    let mut next = Some(*range.start());
    let mut moments = 0;
    while let Some(us) = next
        && range.contains(&us)
    {
        if moments == MOMENTS_MAX {
            return Err(words::too_many_events(MOMENTS_MAX));
        }
        moments += 1;

        player.go_to_position(Position::at(us));
        let scene = player.ring_scene();
        // Message IDs increase, so a message is new if its ID is above all those seen at earlier moments.
        let is_new = move |id: u64| newest_id.is_none_or(|newest| id > newest);
        for message in scene.in_flight().filter(|message| is_new(message.id)) {
            let content = (message.kind, message.term, message.cargo.clone());
            let previous = last_on_link.insert(message.ends(), content.clone());
            let is_repeated = match previous {
                Some(previous) => previous == content,
                // This is the link's first message in the range. Assume that a heartbeat repeats an earlier one.
                None => message.kind == MessageKind::Heartbeat,
            };
            if !is_repeated && !is_plain_reply(message) {
                flights.push(message.sent_us..=message.ends_us());
            }
        }
        newest_id = newest_id.max(scene.in_flight().map(|message| message.id).max());
        next = player.next_event_us();
    }
    Ok(flights)
}

/// Whether a message is an acknowledgment that confirms no entries, such as the reply to a heartbeat.
fn is_plain_reply(message: &MessageView) -> bool {
    message.kind == MessageKind::Accepted && !matches!(message.cargo, Cargo::Confirms(..))
}

fn length(flight: &Range) -> u64 {
    flight.end() - flight.start()
}
