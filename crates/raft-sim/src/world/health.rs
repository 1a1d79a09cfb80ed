//! Decides when liveness is checked: Raft only promises progress while the cluster is healthy.

use raft_core::{ElectionStyle, NodeId};

use super::World;
use crate::{EventId, Observer, Properties, Server};

impl World {
    /// Whether the cluster is healthy, in which case it must elect a leader and agree within
    /// [`World::liveness_timeout_us`].
    ///
    /// In a healthy cluster, all members are running, and no link between them is cut, loses messages or reorders them.
    /// Latencies, disks and clocks also meet the timing requirement (§5.6): a broadcast takes less than half an
    /// election timeout and less than the spread of the timeouts, and heartbeats sent by the slowest clock arrive in
    /// time for the fastest one.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        self.is_healthy_among(&self.members())
    }

    /// Like [`World::is_healthy`], but only these servers and the links between them must work. The timing requirement
    /// still covers the disks and clocks of all servers.
    #[must_use]
    pub fn is_healthy_among(&self, ids: &[NodeId]) -> bool {
        let mut servers = self.servers.iter().filter(|server| ids.contains(&server.id()));
        let works =
            |server: &Server| server.is_active() && !server.disk.is_stalled() && !server.clock.is_behind(self.now);

        // There is no known bound for servers with different settings.
        let has_uniform_settings = self.servers.iter().all(|server| server.settings.is_none());
        has_uniform_settings && self.network.is_intact(ids) && servers.all(works) && self.meets_timing_requirement(ids)
    }

    /// Whether the timing requirement (§5.6) holds for the slowest link and disk, and the clocks that drift most.
    fn meets_timing_requirement(&self, ids: &[NodeId]) -> bool {
        let settings = &self.settings;
        let latency_us = self.network.latency_us_max(ids);
        let slowest_write = self.servers.iter().map(|server| server.disk.config.write_us_max).max();
        // A broadcast takes a round trip and one disk write.
        let broadcast_us = latency_us.saturating_mul(2).saturating_add(slowest_write.unwrap_or(0));

        // In the worst case, the slowest clock sends the heartbeats and the fastest clock waits for them.
        let drifts = || self.servers.iter().map(|server| server.clock.drift_ppm());
        let heartbeat_us = real_us(settings.heartbeat_interval_us, drifts().min().unwrap_or(0));
        let timeout_us = real_us(settings.leader_stickiness_us(), drifts().max().unwrap_or(0));
        let timeout_range_us = settings.election_timeout_us_max - settings.election_timeout_us_min;

        broadcast_us.saturating_mul(2) < timeout_us
            && broadcast_us < timeout_range_us
            && heartbeat_us.saturating_add(latency_us) < timeout_us
    }

    /// The members of the last configuration that any server has applied, plus the members of the configurations that
    /// those servers now use, sorted by ID. Removed servers are not included.
    #[must_use]
    pub fn members(&self) -> Vec<NodeId> {
        let mut members = Vec::new();
        for id in self.committed_configuration.members() {
            members.push(id);
            if let Some(server) = self.server(id) {
                members.extend(server.configuration().members());
            }
        }
        members.sort_unstable();
        members.dedup();
        members
    }

    /// How long a healthy cluster may take to elect a leader and reach agreement: 20 times the maximum election
    /// timeout.
    ///
    /// Two-stage elections instead get 60 attempts, each consisting of a heartbeat timeout, a delay and a failed
    /// campaign. They have a long tail: if only one server's log can win but another server campaigns first, that is
    /// likely to repeat in the next term, because all servers wait about equally long. With 2 to 5 servers and default
    /// timing, the measured median is 1.2 s, the 99th percentile is 12 s, and every further 6 s is ten times rarer.
    #[must_use]
    pub fn liveness_timeout_us(&self) -> u64 {
        let timeout_us_max = self.settings.election_timeout_us_max;
        match self.settings.election_style {
            ElectionStyle::Standard => timeout_us_max.saturating_mul(20),
            ElectionStyle::TwoStage { heartbeat_timeout_us } => {
                let attempt_us = timeout_us_max.saturating_mul(2).saturating_add(heartbeat_timeout_us);
                attempt_us.saturating_mul(60)
            }
        }
    }

    /// Restarts the deadline for making progress, or cancels it if the cluster is unhealthy.
    pub(super) fn restart_liveness(&mut self) {
        let is_healthy = self.is_healthy();
        if let Some(properties) = &mut self.properties {
            properties.restart_liveness(is_healthy, self.now);
        }
    }

    pub(super) fn check_liveness(&mut self, observer: &mut dyn Observer) {
        if self.properties.as_ref().is_some_and(Properties::awaits_liveness) {
            let timeout_us = self.liveness_timeout_us();
            let now = self.now;
            self.check_properties(EventId(self.events), observer, |properties, servers, found| {
                properties.check_liveness(servers, now, timeout_us, found);
            });
        }
    }
}

/// How long a clock with this drift takes, in real time, to measure `clock_us` microseconds.
fn real_us(clock_us: u64, drift_ppm: i64) -> u64 {
    let speed_ppm = u64::try_from(1_000_000 + drift_ppm).unwrap_or(1).max(1);
    clock_us.saturating_mul(1_000_000) / speed_ppm
}
