//! The table that shows which outages a cluster survives. Each row is the result of simulating one outage, such as the
//! loss of a zone, and then trying to write.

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
    /// Says whether the cluster survives the loss of a zone (or else how many servers it can lose), and how many voters
    /// it needs.
    pub fn summary(&self) -> [Text; 2] {
        let zones = &self.config.zones;
        // The names of the zones whose loss is enough to stop all writes.
        let mut fatal = Vec::new();
        for row in self.rows.iter().filter(|row| row.writes == Writes::No) {
            if let Some(Outage::Zone {
                zone,
                fault: ZoneFault::Down,
                server: None,
            }) = row.outage
            {
                fatal.push(trace::name(&zones.list[zone].name));
            }
        }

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
        let voters = self.rows[0].voters;
        // Losing a zone that has at least half of the voters leaves no majority.
        let is_fragile = zones.list.iter().any(|zone| 2 * zone.voters >= voters);
        // An even count gains nothing: 4 voters survive no more failures than 3, because they need 3 for a majority.
        let even = voters.next_multiple_of(2);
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
