//! Zones, which are groups of servers that are close together, such as data centers, and the user's edits to them.
//!
//! A *layout* gives the number of servers in each zone, as in `3+2`. Each pair of zones has a round-trip time.

mod failure_table;
mod quorum;

use std::sync::Arc;

use playground_text::{Text, trace, zones as words};
use raft_scenario::describe_zones_error;
use raft_sim::Zones;

pub use failure_table::{FailureRow, FailureTable, Outage, ShortTimeout, Writes};
pub use quorum::{Quorum, VoterGroup};

/// The layouts that the menu offers.
pub const LAYOUTS: [&str; 5] = ["1+1", "2+2", "3+2", "1+1+1", "2+2+1"];

/// A zone at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZoneView {
    pub name: Arc<str>,
    /// The zone's initial servers are neighbors on the ring, numbered from `first` to `last`.
    pub first: u64,
    pub last: u64,
    /// The servers that have been added to the zone. They can be anywhere on the ring.
    pub newcomers: Vec<u64>,
    /// Whether all of the zone's servers are down.
    pub is_down: bool,
    /// Whether all links to other zones are cut.
    pub is_cut_off: bool,
}

/// What can happen to a whole zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoneFault {
    Down,
    CutOff,
}

/// Parses zones from their text form. The error is a message for the user.
pub fn parse_zones(text: &str) -> Result<Zones, Text> {
    text.parse()
        .map_err(|error| words::bad_zones(text, describe_zones_error(error)))
}

/// What the user has typed into one field. The edit applies to the session's current zones, which the page may not be
/// showing yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ZoneEdit {
    /// A layout that specifies its own round trips.
    Zones(Zones),
    /// A layout without round trips. Existing pairs of zones keep theirs, and new pairs get the longest one.
    Layout(Zones),
    /// The round trip between the pair of zones with this index.
    RoundTrip { pair: usize, us: u64 },
}

impl ZoneEdit {
    /// Parses the round-trip field for `pair`, or the layout field if `pair` is `None`. The error is a message for the
    /// user.
    pub fn read(pair: Option<usize>, text: &str) -> Result<ZoneEdit, Text> {
        match pair {
            Some(pair) => Zones::read_round_trip(text)
                .map(|us| ZoneEdit::RoundTrip { pair, us })
                .ok_or_else(|| words::bad_round_trip(text)),
            // An at sign introduces the round trips.
            None if text.contains(['@', '＠']) => parse_zones(text).map(ZoneEdit::Zones),
            None => parse_zones(text).map(ZoneEdit::Layout),
        }
    }

    pub fn applied_to(self, old: &Zones) -> Zones {
        match self {
            ZoneEdit::Zones(new) => new,
            ZoneEdit::Layout(mut new) => {
                let longest_us = old.round_trips_us.iter().copied().max();
                for (pair, us) in new.pairs().zip(&mut new.round_trips_us) {
                    *us = match old.pairs().position(|other| other == pair) {
                        Some(old_index) => old.round_trips_us[old_index],
                        None => longest_us.unwrap_or(*us),
                    };
                }
                new
            }
            ZoneEdit::RoundTrip { pair, us } => {
                let mut new = old.clone();
                if let Some(round_trip_us) = new.round_trips_us.get_mut(pair) {
                    *round_trip_us = us;
                }
                new
            }
        }
    }
}

/// A zone's name in a picture. A single letter would not be recognized as a name.
pub fn title(name: &str) -> Text {
    match name.len() {
        1 => words::zone(name),
        _ => trace::name(name),
    }
}
