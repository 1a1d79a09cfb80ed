//! How many writes a cluster commits while its network loses messages.
//!
//! Each client in a trial sends its next write as soon as the last one is answered. When all clients have found the
//! leader, the network starts losing messages, and the trial counts the answers that the clients receive.

use raft_sim::{
    Code, Command, Config, Event, EventKind, Instant, Links, NetworkConfig, NodeId, Observer, Workload, World,
};

use crate::recorder::Recorder;

/// How long a trial measures for, in microseconds.
pub const TRIAL_US: u64 = 10_000_000;

/// How often an idle client starts a write, in microseconds: far more often than a write can be committed.
const CALL_INTERVAL_US: u64 = 1_000;

/// The maximum time that the clients spend looking for the first leader, in microseconds.
const WARM_UP_US_MAX: u64 = 10_000_000;

/// The settings of a trial's cluster. Timeouts and disks are the same as on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ThroughputSettings {
    /// The number of clients, from 1 to 16.
    pub clients: u64,
    /// The number of servers, from 1 to 9.
    pub servers: u64,
    /// The mean one-way latency. Each message's latency varies by up to 20% in either direction.
    pub latency_us: u64,
    /// Whether clients' requests and answers can be lost too, in addition to the messages between servers.
    pub clients_lose: bool,
}

/// The result of a trial, measured over [`TRIAL_US`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Throughput {
    /// How many writes were answered.
    pub writes: u64,
    /// How many new terms began. Lost heartbeats cause elections.
    pub terms: u64,
}

/// A busy cluster that loses messages.
pub struct LoadTrial {
    cluster: Recorder,
    seed: u64,
    first_term: u64,
    deadline: Instant,
    answers: AnswerCounter,
}

impl LoadTrial {
    /// Starts a cluster and makes its network lose `loss_percent` of the messages.
    ///
    /// # Panics
    ///
    /// Panics if the settings are out of range.
    pub fn new(settings: ThroughputSettings, loss_percent: u64, seed: u64) -> LoadTrial {
        let mut cluster = Recorder::new(config(settings), seed);

        // Warm up until every client has had an answer, and so knows the leader.
        let is_warm = |world: &World| {
            let served = world.clients().iter().filter(|client| client.returned().is_some());
            served.count() as u64 == settings.clients
        };
        while !is_warm(cluster.world()) {
            let has_stepped = cluster.step_until(Instant(WARM_UP_US_MAX), &mut ());
            if !has_stepped {
                break;
            }
        }

        let ppm = loss_percent * 10_000;
        if ppm > 0 {
            for on in lossy_links(settings) {
                cluster.command(Command::SetLoss { on, ppm });
            }
        }

        let now = cluster.world().now();
        cluster.open_at(now);
        cluster.advance_to(now);
        LoadTrial {
            seed,
            first_term: highest_term(cluster.world()),
            deadline: now.after_us(TRIAL_US),
            answers: AnswerCounter(0),
            cluster,
        }
    }

    /// Executes at most `steps` steps. Returns the outcome if the trial is over.
    ///
    /// # Panics
    ///
    /// Panics if a property is violated. The message includes the seed.
    pub fn advance(&mut self, steps: u64) -> Option<Throughput> {
        for _ in 0..steps {
            let has_stepped = self.cluster.step_until(self.deadline, &mut self.answers);
            if !has_stepped {
                self.cluster.assert_correct(self.seed);
                return Some(Throughput {
                    writes: self.answers.0,
                    terms: highest_term(self.cluster.world()) - self.first_term,
                });
            }
        }
        None
    }

    /// The trial's recording, which opens when the loss begins.
    pub fn code(&self) -> Code {
        self.cluster.code()
    }
}

fn config(settings: ThroughputSettings) -> Config {
    let usual = Config::default();
    Config {
        servers: settings.servers,
        network: NetworkConfig {
            latency_us_min: settings.latency_us * 4 / 5,
            latency_us_max: settings.latency_us * 6 / 5,
            ..usual.network
        },
        workload: Some(Workload {
            clients: settings.clients,
            ..Workload::puts(CALL_INTERVAL_US)
        }),
        ..usual
    }
}

fn lossy_links(settings: ThroughputSettings) -> Vec<Links> {
    if settings.clients_lose {
        return vec![Links::All];
    }
    let servers = || (1..=settings.servers).map(NodeId);
    let links_from = |from| {
        servers()
            .filter(move |&to| to != from)
            .map(move |to| Links::One { from, to })
    };
    servers().flat_map(links_from).collect()
}

fn highest_term(world: &World) -> u64 {
    world
        .running_nodes()
        .map(|node| node.current_term().0)
        .max()
        .unwrap_or(0)
}

/// Counts the calls that have returned.
struct AnswerCounter(u64);

impl Observer for AnswerCounter {
    fn observe(&mut self, event: Event) {
        self.0 += u64::from(matches!(event.kind, EventKind::Returned { .. }));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ONE_CLIENT: ThroughputSettings = ThroughputSettings {
        clients: 1,
        servers: 3,
        latency_us: 10_000,
        clients_lose: false,
    };

    fn outcome(settings: ThroughputSettings, loss_percent: u64) -> Throughput {
        let mut trial = LoadTrial::new(settings, loss_percent, 1);
        let outcome = trial.advance(u64::MAX).expect("a trial has a deadline");
        assert_eq!(trial.cluster.assert_replays().after_us(TRIAL_US), trial.deadline);
        outcome
    }

    #[test]
    fn a_write_takes_four_messages_and_a_disk_write() {
        let Throughput { writes, terms } = outcome(ONE_CLIENT, 0);
        let write_us = TRIAL_US / writes;
        assert!((41_000..44_500).contains(&write_us), "{write_us}");
        assert_eq!(terms, 0);
    }

    #[test]
    fn a_majority_hides_loss_but_a_client_waits_for_its_timeout() {
        let clients_lose_too = ThroughputSettings {
            clients_lose: true,
            ..ONE_CLIENT
        };

        let none = outcome(ONE_CLIENT, 0).writes;
        let servers = outcome(ONE_CLIENT, 10).writes;
        let all = outcome(clients_lose_too, 10).writes;

        assert!(servers < none && servers > none * 3 / 4, "{servers} of {none}");
        assert!(all < none / 2, "{all} of {none}");
    }

    #[test]
    fn a_trial_ends_if_nothing_arrives() {
        let crowd = ThroughputSettings {
            clients: 16,
            servers: 9,
            latency_us: 50_000,
            clients_lose: false,
        };
        let Throughput { writes, terms } = outcome(crowd, 100);
        // Only writes that were in flight when the loss began can complete.
        assert!(writes <= crowd.clients, "{writes}");
        assert!(terms > 20, "{terms}");
    }
}
