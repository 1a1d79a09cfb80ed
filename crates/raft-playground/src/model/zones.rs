//! Zones, and the table that shows which outages a cluster survives.

use std::sync::Arc;

use playground_text::{Text, picture, story, trace, zones as words};
use raft_core::Settings;
use raft_scenario::describe_zones_error;
use raft_sim::{Config, Zones};

use super::Tally;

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

/// Whether enough voters are running and connected to form a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// The largest number of running voters that any one voter can exchange messages with, including itself.
    pub connected: u64,
    pub voters: u64,
    pub needed: u64,
    /// Which voters these numbers cover.
    pub among: VoterGroup,
    /// The server whose voters were counted, if the numbers are not simply those of the voters that the page shows.
    pub counted_by: Option<u64>,
    pub has_learners: bool,
    /// A server that still acts as the leader even though it cannot reach a majority.
    pub stranded_leader: Option<u64>,
    /// Whether a candidate can time out before a connected voter's reply arrives.
    pub is_timeout_short: bool,
}

/// All voters, or one of the two groups in joint consensus (§6).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterGroup {
    All,
    Old,
    New,
}

impl Quorum {
    /// Picks the best of `reaches`, which tally the voters that each server can reach. In joint consensus, the group
    /// that is furthest from a majority decides.
    pub(crate) fn best_of<'a>(reaches: impl IntoIterator<Item = &'a Tally>) -> Option<Quorum> {
        reaches
            .into_iter()
            .filter_map(Quorum::of_weakest_group)
            .max_by_key(Quorum::surplus)
    }

    fn of_weakest_group(reach: &Tally) -> Option<Quorum> {
        let names: &[VoterGroup] = match reach.groups.len() {
            2 => &[VoterGroup::Old, VoterGroup::New],
            _ => &[VoterGroup::All],
        };
        let quorums = reach.groups.iter().zip(names).map(|(group, &among)| Quorum {
            connected: group.count(),
            voters: group.marks.len() as u64,
            needed: group.needed,
            among,
            counted_by: None,
            has_learners: false,
            stranded_leader: None,
            is_timeout_short: false,
        });
        quorums.min_by_key(Quorum::surplus)
    }

    fn surplus(&self) -> i64 {
        self.connected as i64 - self.needed as i64
    }

    /// The warning that no majority is left, in a long and a short wording.
    pub fn warning(self) -> [Text; 2] {
        let long = match self.among {
            VoterGroup::All => picture::no_majority(self.connected, self.voters, self.needed),
            VoterGroup::Old | VoterGroup::New => self.shortfall(),
        };
        match self.counted_by {
            Some(server) => [
                picture::according_to(story::server(server), long),
                picture::majority_lost(),
            ],
            None => [long, self.shortfall()],
        }
    }

    fn shortfall(self) -> Text {
        match self.among {
            VoterGroup::All => words::lacks_majority(self.connected, self.voters),
            VoterGroup::Old => words::lacks_old_majority(self.connected, self.voters),
            VoterGroup::New => words::lacks_new_majority(self.connected, self.voters),
        }
    }

    pub fn is_met(self) -> bool {
        self.connected >= self.needed
    }

    /// Whether there is a majority, and what follows from that.
    pub fn summary(self) -> [Text; 2] {
        let connected = self.connected;
        let voters = self.voters;
        let needed = self.needed;
        let verdict = if self.is_met() {
            words::has_majority(connected, voters)
        } else {
            self.shortfall()
        };
        let detail = match self.stranded_leader {
            Some(server) => words::stranded_leader(server),
            None if self.is_timeout_short && self.is_met() => words::votes_come_late(),
            None if self.has_learners && !self.is_met() => words::needed_with_learners(needed),
            None => words::needed(needed),
        };
        [verdict, detail]
    }
}

/// What can happen to a whole zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoneFault {
    Down,
    CutOff,
}

/// The failure in one row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outage {
    /// This many voters are down.
    Servers(u64),
    Zone {
        /// The zone's index.
        zone: usize,
        fault: ZoneFault,
        /// An additional server that is down.
        server: Option<u64>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureTable {
    /// The configuration that every run starts from.
    pub config: Config,
    /// The healthy cluster first, then the server outages, then each zone's outages.
    pub rows: Vec<FailureRow>,
    pub short_timeout: Option<ShortTimeout>,
    /// Whether the running cluster's membership no longer matches the table.
    pub has_other_members: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureRow {
    pub outage: Option<Outage>,
    /// The largest number of running voters that can reach each other.
    pub voters: u64,
    pub writes: Writes,
    /// The median write time with the leader in each zone, if a leader there can commit.
    pub write_us: Vec<Option<u64>>,
}

/// Whether a write succeeded after the outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Writes {
    Yes,
    /// After a cut, the zone with this index carries on without the others.
    OnlyIn(usize),
    No,
    /// A majority remained, but it never elected a stable leader.
    NoStableLeader,
}

/// A warning that the election timeout is too short.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShortTimeout {
    /// The longest round trip between voters, or the longest disk write if that is longer.
    pub slowest_us: u64,
    /// A timeout that would be long enough.
    pub better_us: u64,
}

impl FailureTable {
    /// Says whether the cluster survives the loss of a zone (or else how many servers it can lose), and how many voters
    /// it needs.
    pub fn summary(&self) -> [Text; 2] {
        let zones = &self.config.zones;
        let fatal = self.rows.iter().filter(|row| row.writes == Writes::No);
        let fatal = fatal.filter_map(|row| match row.outage? {
            Outage::Zone {
                zone,
                fault: ZoneFault::Down,
                server: None,
            } => Some(trace::name(&zones.list[zone].name)),
            _ => None,
        });
        let fatal: Vec<Text> = fatal.collect();

        let voters = self.rows[0].voters;
        let needed = voters / 2 + 1;
        let verdict = match fatal.len() {
            _ if zones.list.len() == 1 && voters == needed => words::stopped_by_any_server(),
            _ if zones.list.len() == 1 => words::survives_servers(voters - needed),
            0 if self.rows.iter().any(|row| row.writes == Writes::NoStableLeader) => words::unstable(),
            0 => words::survives_any(),
            count if count == zones.list.len() => words::stopped_by_any(),
            _ => words::stopped_by(fatal),
        };
        [verdict, words::quorum(needed, voters, voters - needed)]
    }

    /// Answers to operators' usual follow-up questions: an extra server, learners, a better layout, distant clients and
    /// the timeout.
    pub fn notes(&self) -> Vec<Text> {
        let zones = &self.config.zones;
        let has_learners = zones.list.iter().any(|zone| zone.learners > 0);
        let is_fragile = zones.list.iter().any(|zone| 2 * zone.voters >= self.rows[0].voters);
        let even = self.rows[0].voters.next_multiple_of(2);
        let notes = [
            Some(words::even_voters(even, even - 1, even / 2 + 1, even + 1)),
            has_learners.then(words::learners),
            is_fragile.then(words::use_three_zones),
            zones.round_trips_us.iter().max().map(|&us| words::distant_client(us)),
            (self.config.raft.election_timeout_us_min > Settings::default().election_timeout_us_min)
                .then(|| words::assumed_timeout(self.config.raft.election_timeout_us_min)),
        ];
        notes.into_iter().flatten().collect()
    }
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
                    let kept = old.pairs().position(|other| other == pair);
                    *us = kept.map_or(longest_us.unwrap_or(*us), |at| old.round_trips_us[at]);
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
pub(crate) fn title(name: &str) -> Text {
    match name.len() {
        1 => words::zone(name),
        _ => trace::name(name),
    }
}
