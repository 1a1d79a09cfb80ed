//! One simulation behind the failure table: a leader commits a write, the outage happens, and the client writes again.
//!
//! The failure table shows, for each outage of some servers or a zone, whether the cluster still accepts writes and how
//! long they take. [`Run::until`] sets up the cluster and causes the outage. The caller then asks one of the two
//! questions, with [`Run::try_to_write`] or [`Run::median_write_us`].
//!
//! Timeouts vary widely between clusters, so most waits are measured in *attempts*. One attempt is the longest election
//! timeout plus the client's timeout.

use playground_model::zones::{Outage, ZoneFault};
use raft_core::{Node, NodeId, Term};
use raft_sim::{Client, ClientId, Command, Config, Moment, Recording, World, kv};

/// A fixed seed gives everybody who opens a link the same table.
const SEED: u64 = 1;
const CLIENT: ClientId = ClientId(1);
/// How many writes are timed.
const TIMED_WRITES: usize = 15;
/// How long the cluster runs between its first write and the outage.
const BEFORE_OUTAGE_US: u64 = 100_000;
/// How many attempts a run waits for before it gives up on a write.
const LONG_WAIT_ATTEMPTS: u64 = 30;
/// How many attempts a run gives a healthy cluster. This is also enough for the reader to see that a write is stuck.
const SHORT_WAIT_ATTEMPTS: u64 = 2;
/// A shared link can set the heartbeat interval to one microsecond. This limit keeps such a run from freezing the page.
const STEPS_MAX: u64 = 50_000;

/// Whether a server outage takes down the leader or spares it. Either way, the followers nearest to the leader fail
/// first, which is the worst case.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Victims {
    LeaderFirst,
    Followers,
}

/// A cluster and a recording of its commands, from which the page can replay the run.
pub(super) struct Run {
    world: World,
    recording: Recording,
}

impl Run {
    /// Elects `leader`, writes x=1 and causes the outage, if any. A wait that times out does not stop the setup.
    pub(super) fn until(outage: Option<Outage>, config: &Config, leader: NodeId, victims: Victims) -> Run {
        let mut run = Run {
            world: World::without_properties(config.clone(), SEED),
            recording: Recording::new(config.clone(), SEED),
        };
        run.issue(Command::TimeOut { server: leader });
        run.run_until(run.attempts_us(SHORT_WAIT_ATTEMPTS), &|world| world.leader().is_some());
        run.write(leader, "1");
        run.run_until(run.attempts_us(SHORT_WAIT_ATTEMPTS), &is_answered);
        run.run_until(BEFORE_OUTAGE_US, &|_| false);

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
        // The leader sorts first, then the followers by their latency from it.
        voters.sort_by_key(|&id| (id != leader, config.zones.latency_us(leader, id)));
        for server in voters.into_iter().take(count as usize) {
            self.issue(Command::Crash { server });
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
                    self.issue(Command::Crash { server });
                }
            }
            ZoneFault::CutOff => self.issue(Command::Partition {
                groups: vec![inside, outside],
            }),
        }
        if let Some(server) = server {
            self.issue(Command::Crash { server: NodeId(server) });
        }
    }

    /// Attempts a write. Returns the leader that confirmed it, if any, and the moment at which the outcome becomes
    /// visible.
    pub(super) fn try_to_write(&mut self) -> (Option<NodeId>, Moment) {
        self.issue(Command::put(CLIENT, "x", "2"));
        self.run_until(self.attempts_us(SHORT_WAIT_ATTEMPTS), &is_answered);
        // If the write never succeeds, the page shows this moment rather than the end of the much longer wait.
        let stuck_at = self.world.moment();
        match self.run_until(self.attempts_us(LONG_WAIT_ATTEMPTS), &is_answered) {
            Some(()) => (
                self.world.client(CLIENT).and_then(Client::known_leader),
                self.world.moment(),
            ),
            None => (None, stuck_at),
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
        let mut times_us = Vec::new();
        // The values go on from 2, because the run began by writing 1.
        for value in 2..2 + TIMED_WRITES {
            times_us.push(self.measure_write_us(leader, term, value)?);
        }
        times_us.sort_unstable();
        Some(times_us[TIMED_WRITES / 2])
    }

    /// Writes `value` and returns the time from its append to its commit. Returns `None` if the leader leaves `term`,
    /// or if any phase takes longer than the shortest election timeout.
    fn measure_write_us(&mut self, leader: NodeId, term: Term, value: usize) -> Option<u64> {
        let timeout_us = self.world.settings().election_timeout_us_min;
        // Let the previous write finish first.
        self.run_until(timeout_us, &is_answered)?;

        let index = self.world.node_of(leader)?.log().last_index().next();
        let is_appended =
            |world: &World| node_in_term(world, leader, term).is_some_and(|node| node.log().last_index() >= index);
        let is_committed =
            |world: &World| node_in_term(world, leader, term).is_some_and(|node| node.commit_index() >= index);

        self.write(leader, &value.to_string());
        self.run_until(timeout_us, &is_appended)?;
        let appended_at = self.world.now();
        self.run_until(timeout_us, &is_committed)?;
        Some(self.world.now().since_us(appended_at))
    }

    pub(super) fn into_recording(self) -> Recording {
        self.recording
    }

    fn write(&mut self, to: NodeId, value: &str) {
        self.issue(Command::put(CLIENT, "x", value).to(to));
    }

    fn issue(&mut self, command: Command) {
        let moment = self.world.moment();
        self.world.command(&command, &mut ());
        self.recording.commands.push((moment, command));
    }

    /// Runs until `is_reached` holds. Returns `None` if that exceeds `timeout_us` or `STEPS_MAX`.
    fn run_until(&mut self, timeout_us: u64, is_reached: &dyn Fn(&World) -> bool) -> Option<()> {
        let deadline = self.world.now().after_us(timeout_us);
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
