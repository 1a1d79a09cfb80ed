//! Brings a new cluster into the paper's worst case and crashes its leader.
//!
//! The setup uses only commands, so the page can replay it:
//!
//! 1. A leader is elected with the paper's timeouts of 150–300 ms, or with a multiple of them if the next step needs
//!    it.
//! 2. After a heartbeat the leader no longer receives replies, so it cannot repair any log. Clients then write, and
//!    each write reaches one follower fewer than the last, so all logs end up with different lengths. With five
//!    servers, the follower with the shortest log gets only its own vote, the next one gets too few, and the other two
//!    can win. All this takes less than a heartbeat interval, so no server times out.
//! 3. All servers get the trial's timeouts. The next heartbeat has the mean latency and arrives at all servers in the
//!    same microsecond. Servers with shorter logs reject it, but it still restarts their timers (§5.2).
//! 4. The leader crashes at a random time before its next heartbeat.

use std::sync::Arc;

use raft_core::{Node, Random};
use raft_sim::{ClientId, Command, Config, DiskConfig, Index, Instant, Links, NetworkConfig, NodeId, Server, World};

use super::{DowntimeSettings, WAIT_US_MAX, everybody_follows};
use crate::recorder::Recorder;

/// The duration of a disk write, in microseconds.
const WRITE_US: u64 = 3_000;

/// The time limit for the setup, in microseconds. Electing the first leader takes far less.
const SET_UP_US_MAX: u64 = 600_000_000;

/// How long before the crash the recording opens, in microseconds.
pub(super) const LEAD_US: u64 = 20_000;

/// Runs the setup and returns the cluster right after the crash.
pub(super) fn crash_leader(settings: DowntimeSettings, seed: u64) -> Recorder {
    let mut random = Random::new(seed);
    let mut setup = Setup::elect_leader(settings, seed, &mut random);
    setup.make_logs_differ();

    let after_heartbeat_us = random.between(0, settings.heartbeat_interval_us() - 1);
    let crash_at = setup.next_heartbeat_at().after_us(after_heartbeat_us);
    setup.cluster.open_at(Instant(crash_at.0.saturating_sub(LEAD_US)));
    setup.synchronize_heartbeat();
    setup.cluster.advance_to(crash_at);
    setup.cluster.command(Command::Crash { server: setup.leader });
    setup.cluster
}

impl DowntimeSettings {
    fn heartbeat_interval_us(self) -> u64 {
        self.timeout_us_min / 2
    }

    /// The minimum and maximum latency, which are 80% below and above the mean.
    fn latencies_us(self) -> (u64, u64) {
        (self.latency_us / 5, self.latency_us * 9 / 5)
    }

    /// The cluster's configuration before it gets the trial's timeouts.
    fn config(self) -> Config {
        let (latency_us_min, latency_us_max) = self.latencies_us();
        let defaults = raft_core::Settings::default();
        // Allow time for a heartbeat to arrive, and then for each write to go from its client to the leader and on to
        // the followers' disks.
        let writes = self.servers - 2;
        let needed_us = latency_us_max + writes * (2 * latency_us_max + WRITE_US);
        let factor = needed_us / defaults.heartbeat_interval_us + 1;
        Config {
            servers: self.servers,
            raft: raft_core::Settings {
                election_timeout_us_min: factor * defaults.election_timeout_us_min,
                election_timeout_us_max: factor * defaults.election_timeout_us_max,
                heartbeat_interval_us: factor * defaults.heartbeat_interval_us,
                ..defaults
            },
            network: NetworkConfig {
                latency_us_min,
                latency_us_max,
                loss_ppm: 0,
                duplication_ppm: 0,
                reordering_ppm: 0,
            },
            disk: DiskConfig {
                write_us_min: WRITE_US,
                write_us_max: WRITE_US,
            },
            // The clients whose writes make the logs differ get no answer, and must not retry after the crash.
            client_timeout_us: SET_UP_US_MAX + 2 * WAIT_US_MAX,
            ..Config::default()
        }
    }
}

struct Setup {
    cluster: Recorder,
    settings: DowntimeSettings,
    seed: u64,
    /// The server that will crash.
    leader: NodeId,
    /// The other servers in random order, which also determines how long each one's log will be.
    followers: Vec<NodeId>,
}

impl Setup {
    /// Step 1: runs a new cluster until all servers follow a leader and have committed their logs.
    fn elect_leader(settings: DowntimeSettings, seed: u64, random: &mut Random) -> Setup {
        let mut setup = Setup {
            cluster: Recorder::new(settings.config(), random.next_u64()),
            settings,
            seed,
            // Placeholders until the election below has ended.
            leader: NodeId(0),
            followers: Vec::new(),
        };
        setup.advance_until("a leader and agreement", everybody_agrees);
        let world = setup.cluster.world();
        setup.leader = world.leader().expect("there is agreement");
        let servers = world.servers().iter().map(Server::id);
        setup.followers = servers.filter(|&id| id != setup.leader).collect();
        shuffle(&mut setup.followers, random);
        setup
    }

    /// Step 2: gives each follower one entry more than the follower before it.
    fn make_logs_differ(&mut self) {
        let leader = self.leader;
        let followers = self.followers.clone();

        // Wait until a heartbeat has reached everyone, and then block all replies.
        let (_, latency_us_max) = self.settings.latencies_us();
        let arrived_at = self.next_heartbeat_at().after_us(latency_us_max);
        self.cluster.advance_to(arrived_at);
        for &from in &followers {
            self.cluster.command(Command::Cut { from, to: leader });
        }

        // Before each write, cut off one more follower.
        let agreed = last_index(self.cluster.world(), leader);
        for written in 1..followers.len() {
            let to = followers[written - 1];
            self.cluster.command(Command::Cut { from: leader, to });
            let client = ClientId(written as u64);
            // Each write has its own value, so that the replay shows how the logs differ.
            self.cluster
                .command(Command::put(client, "x", written.to_string()).to(leader));
            let end = Index(agreed.0 + written as u64);
            let is_replicated = |world: &World| followers[written..].iter().all(|&id| last_index(world, id) == end);
            self.advance_until("a longer log", is_replicated);
        }

        for &to in &followers {
            self.cluster.command(Command::Heal { from: leader, to });
        }
    }

    /// Step 3: makes the leader's next heartbeat reach all servers at the same time, which starts the trial's timers.
    /// The settings change a microsecond before the heartbeat is due, so a shorter interval sends it that much earlier.
    fn synchronize_heartbeat(&mut self) {
        let heartbeat_at = self.next_heartbeat_at();
        let is_in_time = self.cluster.world().now() < heartbeat_at;
        assert!(is_in_time, "seed {}: a heartbeat is missed", self.seed);
        self.cluster.advance_to(Instant(heartbeat_at.0 - 1));

        let timeouts = raft_core::Settings {
            election_timeout_us_min: self.settings.timeout_us_min,
            election_timeout_us_max: self.settings.timeout_us_max,
            heartbeat_interval_us: self.settings.heartbeat_interval_us(),
            ..raft_core::Settings::default()
        };
        timeouts.check().expect("the timeouts are in their ranges");
        self.cluster.command(Command::SetSettings(Arc::new(timeouts)));

        // Without jitter, the heartbeat arrives everywhere at once.
        self.set_latency((self.settings.latency_us, self.settings.latency_us));
        self.cluster.advance_to(heartbeat_at);
        self.set_latency(self.settings.latencies_us());
    }

    fn next_heartbeat_at(&self) -> Instant {
        let world = self.cluster.world();
        let next = world.node_of(self.leader).and_then(Node::next_deadline);
        time_of(world, self.leader, next.expect("a leader sends heartbeats"))
    }

    fn set_latency(&mut self, (us_min, us_max): (u64, u64)) {
        let on = Links::All;
        self.cluster.command(Command::SetLatency { on, us_min, us_max });
    }

    fn advance_until(&mut self, what: &str, predicate: impl Fn(&World) -> bool) {
        while !predicate(self.cluster.world()) {
            let is_in_time = self.cluster.step_until(Instant(SET_UP_US_MAX), &mut ());
            assert!(is_in_time, "seed {}: timed out waiting for {what}", self.seed);
        }
    }
}

/// Whether all running servers follow a leader and have committed their whole logs.
fn everybody_agrees(world: &World) -> bool {
    everybody_follows(world)
        && world
            .running_nodes()
            .all(|node| node.commit_index() == node.log().last_index())
}

/// The world time at which a server's clock shows `reading`.
fn time_of(world: &World, id: NodeId, reading: Instant) -> Instant {
    world.server(id).expect("it exists").clock().time_of(reading)
}

fn last_index(world: &World, id: NodeId) -> Index {
    world.node_of(id).map_or(Index(0), |node| node.log().last_index())
}

/// A Fisher–Yates shuffle.
fn shuffle<T>(items: &mut [T], random: &mut Random) {
    for last in (1..items.len()).rev() {
        let other = random.between(0, last as u64);
        items.swap(last, usize::try_from(other).expect("an index in a slice"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_write_has_its_own_value() {
        let recording = crash_leader(DowntimeSettings::PAPER, 1).code().recording;
        let operations = recording.commands.iter().filter_map(|(_, command)| match command {
            Command::Ask { operation, .. } => Some(operation),
            _ => None,
        });
        let operations: Vec<_> = operations.collect();
        assert_eq!(operations.len(), 3);
        assert!(operations.windows(2).all(|pair| pair[0] != pair[1]));
    }

    /// Checks that the state after the last heartbeat matches the module's documentation.
    #[test]
    fn logs_have_different_lengths_and_timers_start_together() {
        for seed in 0..140 {
            let settings = DowntimeSettings {
                servers: 3 + seed % 7,
                latency_us: [1_000, 3_000, 20_000, 70_000][seed as usize % 4],
                ..DowntimeSettings::PAPER
            };
            let mut setup = Setup::elect_leader(settings, seed, &mut Random::new(seed));
            setup.make_logs_differ();
            setup.synchronize_heartbeat();

            let sent_at = Instant(setup.next_heartbeat_at().0 - settings.heartbeat_interval_us());
            let arrives_at = sent_at.after_us(settings.latency_us);
            setup.cluster.advance_to(arrives_at.after_us(WRITE_US));

            let world = setup.cluster.world();
            let shortest = last_index(world, setup.followers[0]).0;
            let nodes = || setup.followers.iter().map(|&id| world.node_of(id).unwrap());
            let ends = nodes().map(|node| node.log().last_index().0 - shortest);
            assert!(ends.eq(0..settings.servers - 1), "{settings:?}");
            assert!(nodes().all(|node| node.durable_index() == node.log().last_index()));
            assert!(nodes().all(|node| node.leader() == Some(setup.leader)));

            let mut started = nodes().map(|node| match node.role() {
                raft_core::Role::Follower(follower) => {
                    time_of(world, node.id(), follower.election_timer.unwrap().started)
                }
                role => panic!("{role:?}"),
            });
            assert!(started.all(|at| at == arrives_at));
        }
    }
}
