//! One simulation behind the failure table: a leader commits a write, the outage happens, and the client writes again.

use raft_core::{Node, NodeId, Term};
use raft_sim::{Client, ClientId, Command, Config, Moment, Recording, World, kv};

use crate::model::zones::{Outage, ZoneFault};

/// A fixed seed gives everybody who opens a link the same table.
const SEED: u64 = 1;
const CLIENT: ClientId = ClientId(1);
/// How many writes are timed.
const TIMED_WRITES: usize = 15;
/// How long the cluster runs between its first write and the outage.
const CALM_US: u64 = 100_000;
/// How many elections and retries a run waits for before it gives up on a write.
const ATTEMPTS: u64 = 30;
/// This many attempts are enough for the reader to see that a write is stuck.
const ATTEMPTS_SHOWN: u64 = 2;
/// A shared link can set the heartbeat interval to one microsecond. This limit keeps such a run from freezing the page.
const STEPS_MAX: u64 = 50_000;

/// Whether a server outage takes down the leader or spares it. Either way, the followers nearest to the leader fail
/// first, which is the worst case.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Victims {
    LeaderFirst,
    Followers,
}

pub(super) struct Run {
    world: World,
    recording: Recording,
}

impl Run {
    /// Runs a cluster up to the outage, with `leader` as its first leader.
    pub(super) fn until(outage: Option<Outage>, config: &Config, leader: NodeId, victims: Victims) -> Run {
        let mut run = Run {
            world: World::without_properties(config.clone(), SEED),
            recording: Recording::new(config.clone(), SEED),
        };
        run.command(Command::TimeOut { server: leader });
        run.run_until(run.attempts_us(ATTEMPTS_SHOWN), &|world| world.leader().is_some());
        run.write(leader, "1");
        run.run_until(run.attempts_us(ATTEMPTS_SHOWN), &is_answered);
        run.run_until(CALM_US, &|_| false);

        match outage {
            Some(Outage::Servers(count)) => run.fail_servers(count, leader, victims),
            Some(Outage::Zone { zone, fault, server }) => run.fail_zone(zone, fault, server),
            None => {}
        }
        run
    }

    fn fail_servers(&mut self, count: u64, leader: NodeId, victims: Victims) {
        let config = self.world.config();
        let mut voters = config.initial_members().voters().to_vec();
        voters.retain(|&id| id != leader || victims == Victims::LeaderFirst);
        voters.sort_by_key(|&id| (id != leader, config.zones.latency_us(leader, id)));
        for server in voters.into_iter().take(count as usize) {
            self.command(Command::Crash { server });
        }
    }

    /// Takes a zone down or cuts it off. If `server` is given, that server crashes as well.
    fn fail_zone(&mut self, zone: usize, fault: ZoneFault, server: Option<u64>) {
        let config = self.world.config();
        let ids = (1..=config.servers).map(NodeId);
        let outside: Vec<_> = ids.filter(|&id| config.zones.zone_of(id) != Some(zone)).collect();
        let inside: Vec<_> = config.zones.servers_of(zone).collect();
        match fault {
            ZoneFault::Down => {
                for server in inside {
                    self.command(Command::Crash { server });
                }
            }
            ZoneFault::CutOff => self.command(Command::Partition {
                groups: vec![inside, outside],
            }),
        }
        if let Some(server) = server {
            self.command(Command::Crash { server: NodeId(server) });
        }
    }

    /// Attempts a write. Returns the leader that confirmed it, if any, and the moment at which the outcome becomes
    /// visible.
    pub(super) fn try_to_write(&mut self) -> (Option<NodeId>, Moment) {
        self.command(Command::put(CLIENT, "x", "2"));
        self.run_until(self.attempts_us(ATTEMPTS_SHOWN), &is_answered);
        // If the write never succeeds, the page shows this moment rather than the end of the much longer wait.
        let stuck = self.world.moment();
        match self.run_until(self.attempts_us(ATTEMPTS), &is_answered) {
            Some(()) => (
                self.world.client(CLIENT).and_then(Client::known_leader),
                self.world.moment(),
            ),
            None => (None, stuck),
        }
    }

    /// The median time that this server takes from appending a write to committing it. Returns `None` if it cannot
    /// commit as the leader.
    pub(super) fn median_write_us(mut self, leader: NodeId) -> Option<u64> {
        let term = self
            .world
            .node_of(leader)
            .filter(|node| node.leader_state().is_some())?
            .current_term();
        let patience_us = self.world.settings().election_timeout_us_min;
        let mut times_us = Vec::new();
        for value in 0..TIMED_WRITES {
            self.run_until(patience_us, &is_answered)?;
            let index = self.world.node_of(leader)?.log().last_index().next();
            // The values go on from 2, because the run began by writing 1.
            self.write(leader, &(value + 2).to_string());
            self.run_until(patience_us, &|world| {
                node_in_term(world, leader, term).is_some_and(|node| node.log().last_index() >= index)
            })?;

            let appended = self.world.now();
            self.run_until(patience_us, &|world| {
                node_in_term(world, leader, term).is_some_and(|node| node.commit_index() >= index)
            })?;
            times_us.push(self.world.now().since_us(appended));
        }
        times_us.sort_unstable();
        Some(times_us[TIMED_WRITES / 2])
    }

    pub(super) fn into_recording(self) -> Recording {
        self.recording
    }

    fn write(&mut self, to: NodeId, value: &str) {
        self.command(Command::put(CLIENT, "x", value).to(to));
    }

    fn command(&mut self, command: Command) {
        let moment = self.world.moment();
        self.world.command(&command, &mut ());
        self.recording.commands.push((moment, command));
    }

    /// Runs until `is_reached` holds. Returns `None` if that takes longer than `us`, or if the run is out of steps.
    fn run_until(&mut self, us: u64, is_reached: &dyn Fn(&World) -> bool) -> Option<()> {
        let deadline = self.world.now().after_us(us);
        while !is_reached(&self.world) {
            if self.world.next_step_at()? > deadline || self.world.steps() >= STEPS_MAX {
                return None;
            }
            self.world.step(&mut ());
        }
        Some(())
    }

    /// The time for this many elections, each followed by a request that times out.
    fn attempts_us(&self, attempts: u64) -> u64 {
        let config = self.world.config();
        let attempt_us = config
            .raft
            .election_timeout_us_max
            .saturating_add(config.client_timeout_us);
        attempt_us.saturating_mul(attempts)
    }
}

/// A server's node, unless it is down or in another term.
fn node_in_term(world: &World, id: NodeId, term: Term) -> Option<&Node<kv::Command>> {
    world.node_of(id).filter(|node| node.current_term() == term)
}

/// Whether no request is waiting for an answer.
fn is_answered(world: &World) -> bool {
    world.calls().next().is_none()
}
