//! Zones: groups of servers that are close together, such as those of one data center.
//!
//! A zone only sets the latencies of links and says who starts as a learner. A zone outage is simulated with ordinary
//! commands.
//!
//! No preset of zones is named after a product, because the simulator models none.

mod text;

use std::sync::Arc;

use raft_core::{Configuration, NodeId};

use crate::Config;

pub use text::ZonesError;

/// The zones that the initial servers are in. The default is a cluster without zones.
///
/// The text form is `east: 2 + west: 2/1L + cloud: 1 @ 2, 30, 30 ms`. Names and round trips are optional, and `1L` is
/// one learner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Zones {
    /// The zones. Servers are numbered zone by zone, with voters before learners.
    pub list: Vec<Zone>,
    /// The round-trip time of each of the [pairs](Zones::pairs), in microseconds.
    pub round_trips_us: Vec<u64>,
}

/// A group of servers that are close together.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Zone {
    /// The zone's name on the page and in scenarios.
    pub name: Arc<str>,
    /// The number of servers that start as voters.
    pub voters: u64,
    /// The number of servers that start as learners.
    pub learners: u64,
    /// The servers that will be in this zone once they are added. The text form leaves them out.
    pub newcomers: Vec<NodeId>,
}

impl Zones {
    /// The maximum number of zones. A table with a column for each must fit on a phone.
    pub const ZONES_MAX: usize = 5;
    /// The maximum length of a zone's name, in characters.
    pub const NAME_CHARS_MAX: usize = 20;
    /// The maximum round-trip time between two zones, in microseconds.
    pub const ROUND_TRIP_US_MAX: u64 = 1_000_000;
    /// The round-trip time within a zone, in microseconds. Shared links depend on it, so it never changes.
    pub const INNER_ROUND_TRIP_US: u64 = 500;

    /// Whether the cluster has no zones.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// The number of servers in all zones.
    #[must_use]
    pub fn servers(&self) -> u64 {
        self.servers_before(self.list.len())
    }

    /// The initial servers of the zone at this position, voters first.
    pub fn servers_of(&self, zone: usize) -> impl Iterator<Item = NodeId> + Clone + use<> {
        (self.servers_before(zone)..self.servers_before(zone + 1)).map(|before| NodeId(before + 1))
    }

    /// The voters of the zone at this position.
    pub fn voters_of(&self, zone: usize) -> impl Iterator<Item = NodeId> + Clone + use<> {
        self.servers_of(zone).take(self.list[zone].voters as usize)
    }

    /// The position of a server's zone. A server that is added later has none, unless it is a zone's newcomer.
    #[must_use]
    pub fn zone_of(&self, server: NodeId) -> Option<usize> {
        let initial = (0..self.list.len()).find(|&zone| self.servers_of(zone).any(|other| other == server));
        initial.or_else(|| self.list.iter().position(|zone| zone.newcomers.contains(&server)))
    }

    /// The position of the zone with this name, ignoring case.
    #[must_use]
    pub fn named(&self, name: &str) -> Option<usize> {
        self.list.iter().position(|zone| zone.name.eq_ignore_ascii_case(name))
    }

    /// The positions of all pairs of different zones. For three zones, they are (0, 1), (0, 2) and (1, 2).
    pub fn pairs(&self) -> impl Iterator<Item = (usize, usize)> + use<> {
        let count = self.list.len();
        (0..count).flat_map(move |one| (one + 1..count).map(move |other| (one, other)))
    }

    /// The one-way latency between two servers in microseconds, if both are in zones.
    #[must_use]
    pub fn latency_us(&self, from: NodeId, to: NodeId) -> Option<u64> {
        let (one, other) = (self.zone_of(from)?, self.zone_of(to)?);
        let round_trip_us = match self.pairs().position(|pair| pair == (one.min(other), one.max(other))) {
            Some(pair) => self.round_trips_us[pair],
            // Both servers are in the same zone.
            None => Zones::INNER_ROUND_TRIP_US,
        };
        Some(round_trip_us / 2)
    }

    fn servers_before(&self, zone: usize) -> u64 {
        let sizes = self.list[..zone]
            .iter()
            .map(|zone| zone.voters.saturating_add(zone.learners));
        sizes.fold(0, u64::saturating_add)
    }

    /// Checks a layout with at least one zone.
    fn check(&self) -> Result<(), ZonesError> {
        if !(1..=Zones::ZONES_MAX).contains(&self.list.len()) {
            return Err(ZonesError::Count);
        }
        for (position, zone) in self.list.iter().enumerate() {
            let nth = position as u64 + 1;
            // `named` finds the first match, so another position means that the name is a duplicate.
            if !text::is_name(&zone.name) || self.named(&zone.name) != Some(position) {
                return Err(ZonesError::Name { nth });
            }
            if zone.voters == 0 && zone.learners == 0 {
                return Err(ZonesError::Size { nth });
            }
        }
        if self.servers() > Config::SERVERS_MAX || self.list.iter().all(|zone| zone.voters == 0) {
            return Err(ZonesError::Total);
        }
        let pairs = self.pairs().count();
        let times = &self.round_trips_us;
        if times.len() != pairs || times.iter().any(|&us| us > Zones::ROUND_TRIP_US_MAX) {
            return Err(ZonesError::RoundTrips { pairs: pairs as u64 });
        }
        Ok(())
    }
}

impl Config {
    /// Places the servers in zones, which also sets the number of servers. If `zones` is empty, that number is
    /// unchanged.
    pub fn set_zones(&mut self, zones: Zones) {
        if !zones.is_empty() {
            self.servers = zones.servers();
        }
        self.zones = zones;
    }

    /// The voters and learners with which the cluster starts.
    #[must_use]
    pub fn initial_members(&self) -> Configuration {
        let zones = &self.zones;
        let learners_of = |zone| zones.servers_of(zone).skip(zones.voters_of(zone).count());
        let learners: Vec<NodeId> = (0..zones.list.len()).flat_map(learners_of).collect();
        let voters = (1..=self.servers).map(NodeId).filter(|id| !learners.contains(id));
        Configuration::new(voters.collect::<Vec<_>>()).with_learners(learners)
    }

    pub(crate) fn check_zones(&self) -> Result<(), ZonesError> {
        if self.zones == Zones::default() {
            return Ok(());
        }
        self.zones.check()?;
        if self.zones.servers() != self.servers {
            return Err(ZonesError::OtherServers);
        }
        // The check of initial disks counts every server as a voter.
        if !self.initial_disks.is_empty() && self.zones.list.iter().any(|zone| zone.learners > 0) {
            return Err(ZonesError::LearnersWithInitialDisks);
        }
        Ok(())
    }
}
