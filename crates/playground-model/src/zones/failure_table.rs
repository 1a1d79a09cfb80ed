//! The table that shows which outages a cluster survives. Each row is the result of simulating one outage, such as the
//! loss of a zone, and then trying to write. A *zone* is a group of servers that can fail together, such as a data
//! center.

use playground_text::{Text, trace, zones as words};
use raft_core::Settings;
use raft_sim::Config;

use super::ZoneFault;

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
    /// `None` in the row for the healthy cluster.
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
    /// Two sentences: what the cluster survives, and how many voters it needs.
    pub fn summary(&self) -> [Text; 2] {
        let voters = self.healthy_voters();
        let majority = voters / 2 + 1;
        let spare_voters = voters - majority;
        [
            self.verdict(spare_voters),
            words::quorum(majority, voters, spare_voters),
        ]
    }

    /// Says which zones the cluster cannot afford to lose. With a single zone, says how many servers it can lose.
    fn verdict(&self, spare_voters: u64) -> Text {
        let zone_count = self.config.zones.list.len();
        if zone_count == 1 {
            return if spare_voters == 0 {
                words::stopped_by_any_server()
            } else {
                words::survives_servers(spare_voters)
            };
        }

        let critical_zones = self.critical_zones();
        if critical_zones.is_empty() {
            let is_unstable = self.rows.iter().any(|row| row.writes == Writes::NoStableLeader);
            if is_unstable {
                words::unstable()
            } else {
                words::survives_any()
            }
        } else if critical_zones.len() == zone_count {
            words::stopped_by_any()
        } else {
            words::stopped_by(critical_zones)
        }
    }

    /// The names of the zones whose loss alone stops all writes.
    fn critical_zones(&self) -> Vec<Text> {
        let mut names = Vec::new();
        for row in self.rows.iter().filter(|row| row.writes == Writes::No) {
            if let Some(Outage::Zone {
                zone,
                fault: ZoneFault::Down,
                server: None,
            }) = row.outage
            {
                names.push(trace::name(&self.config.zones.list[zone].name));
            }
        }
        names
    }

    /// Answers to operators' usual follow-up questions, as far as they apply to this cluster.
    pub fn notes(&self) -> Vec<Text> {
        let zones = &self.config.zones;
        let voters = self.healthy_voters();

        // An even count gains nothing: 4 voters survive no more failures than 3, because they need 3 for a majority.
        // Surviving one more failure takes 5.
        let even = voters.next_multiple_of(2);
        let majority_of_even = even / 2 + 1;
        let mut notes = vec![words::even_voters(even, even - 1, majority_of_even, even + 1)];

        if zones.list.iter().any(|zone| zone.learners > 0) {
            notes.push(words::learners());
        }
        // Losing a zone that has at least half of the voters leaves no majority.
        if zones.list.iter().any(|zone| 2 * zone.voters >= voters) {
            notes.push(words::use_three_zones());
        }
        if let Some(&longest_round_trip_us) = zones.round_trips_us.iter().max() {
            notes.push(words::distant_client(longest_round_trip_us));
        }
        let timeout_us = self.config.raft.election_timeout_us_min;
        if timeout_us > Settings::default().election_timeout_us_min {
            notes.push(words::assumed_timeout(timeout_us));
        }
        notes
    }

    /// The number of voters without any outage.
    fn healthy_voters(&self) -> u64 {
        self.rows[0].voters
    }
}
