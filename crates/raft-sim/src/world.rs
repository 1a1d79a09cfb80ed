//! The simulated cluster at one moment.
//!
//! The world is a discrete-event simulation. In each *step*, the clock jumps to whatever is due next: an item in the
//! event queue, such as a message's arrival, or a node's timer. Everything that happens during the step is passed to an
//! [`Observer`] as an [`Event`]. All randomness comes from the seed, so a history can be replayed exactly.
//!
//! This file owns the state, the clock and the step loop. The other parts of [`World`] are in the submodules: `nodes`
//! calls the Raft nodes, `effects` carries out what they ask for, `messages` is the network, `disks` finishes writes,
//! `clients`, `requests` and `workload` are the clients and how servers answer them, `commands` changes the cluster
//! from outside, `timeouts` forces and postpones elections, `health` decides when the cluster must make progress, and
//! `inspect` has the getters.

mod clients;
mod commands;
mod disks;
mod effects;
mod health;
mod inspect;
mod messages;
mod nodes;
mod queries;
mod requests;
mod timeouts;
mod workload;

use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{Configuration, Effects, Index, Instant, NodeId, Random, Rule, Settings};

use crate::FailedWrites;
use crate::client::Client;
use crate::config::initial_disk;
use crate::event_queue::{EventQueue, Scheduled};
use crate::network::Network;
use crate::properties::Contradiction;
use crate::sorted_map::SortedMap;
use crate::{Config, DiskConfig, Event, EventId, EventKind, Observer, Properties, Server, TraceHash, Violation, kv};

/// A cluster with its network, disks and clients.
///
/// A clone is a checkpoint: given the same commands at the same steps, it continues exactly like the original.
#[derive(Clone, Debug)]
pub struct World {
    config: Arc<Config>,
    /// The settings for servers that have none of their own. Their initial value comes from the configuration.
    settings: Arc<Settings>,
    random: Random,
    now: Instant,
    steps: u64,
    /// How many events have happened.
    events: u64,
    /// How many messages have been sent.
    messages: u64,
    /// The number of reads that the servers have received.
    reads: u64,
    /// The number of calls that the workload has made, which gives each write a different value.
    workload_calls: u64,
    is_workload_stopped: bool,
    /// The highest index that any server has ever applied.
    applied_max: Index,
    /// The value of each key at `applied_max`, even if the server that applied it is down now.
    latest_values: SortedMap<Arc<str>, Arc<str>>,
    failed_writes: FailedWrites,
    /// The last configuration that any server has applied.
    committed_configuration: Configuration,
    trace_hash: TraceHash,
    network: Network,
    /// The disk settings for servers that are added later.
    disk_config: DiskConfig,
    /// Sorted by ID.
    servers: Vec<Server>,
    /// Sorted by ID.
    clients: Vec<Client>,
    queue: EventQueue,
    /// `None` if the properties are not checked, which is faster.
    properties: Option<Properties>,
    /// The decision whose effects are being carried out; `None` between steps.
    reason: Option<EventId>,
    /// The disabled rule that changed the next event, if any.
    missing_rule: Option<Rule>,
    /// Empty between steps. It is kept to reuse its allocation.
    effects: Effects<kv::Command>,
}

/// What is due next.
enum Step {
    /// The first item in the event queue.
    Queued,
    /// The Raft timer of the server at this position.
    Timer(usize),
}

/// Why a node is called.
#[derive(Clone, Copy)]
struct InputCause {
    event: EventId,
    /// The client request that the node is handling, if any.
    request: Option<(ClientId, Serial)>,
    /// If the node gets part of a snapshot: the first and the last of its entries that the snapshot does not stand for.
    outside_snapshot: Option<(Index, Index)>,
}

impl From<EventId> for InputCause {
    fn from(event: EventId) -> InputCause {
        InputCause {
            event,
            request: None,
            outside_snapshot: None,
        }
    }
}

impl World {
    /// Starts all servers of a cluster from their initial disks, at time zero.
    ///
    /// # Panics
    ///
    /// Panics if `config` does not pass [`Config::check`].
    #[must_use]
    pub fn new(config: Config, seed: u64) -> World {
        World::with_observer(config, seed, &mut ())
    }

    /// Like [`World::new`], but passes the initial events to an observer.
    ///
    /// # Panics
    ///
    /// Panics if `config` does not pass [`Config::check`].
    #[must_use]
    pub fn with_observer(config: Config, seed: u64, observer: &mut dyn Observer) -> World {
        World::start(config, seed, true, observer)
    }

    /// Like [`World::new`], but does not check the properties. That is faster, and the history is the same.
    ///
    /// # Panics
    ///
    /// Panics if `config` does not pass [`Config::check`].
    #[must_use]
    pub fn without_properties(config: Config, seed: u64) -> World {
        World::start(config, seed, false, &mut ())
    }

    fn start(config: Config, seed: u64, checks_properties: bool, observer: &mut dyn Observer) -> World {
        if let Err(error) = config.check() {
            panic!("this configuration cannot be simulated: {error}");
        }

        let ids = (1..=config.servers).map(NodeId);
        let configuration = config.initial_members();
        let server = |id| Server::new(id, configuration.clone(), config.disk.clone());
        let mut world = World {
            random: Random::new(seed),
            now: Instant(0),
            steps: 0,
            events: 0,
            messages: 0,
            reads: 0,
            workload_calls: 0,
            is_workload_stopped: false,
            applied_max: Index(0),
            latest_values: SortedMap::default(),
            failed_writes: FailedWrites::default(),
            committed_configuration: configuration.clone(),
            trace_hash: TraceHash::default(),
            network: Network::new(&config),
            disk_config: config.disk.clone(),
            servers: ids.map(server).collect(),
            clients: Vec::new(),
            queue: EventQueue::default(),
            properties: checks_properties.then(|| Properties::new(&config)),
            reason: None,
            missing_rule: None,
            effects: Effects::new(),
            settings: Arc::new(config.raft.clone()),
            config: Arc::new(config),
        };

        for disk in initial_disk::complete(&world.config).expect("the disks have been checked") {
            let pos = world.position(disk.server).expect("the server exists");
            world.servers[pos].disk.load(&disk, &world.config);
            world.trace_hash.initial_disk(&disk);
        }
        for pos in 0..world.servers.len() {
            world.start_server(pos, None, observer);
        }
        world.start_workload();
        world.restart_liveness();
        world
    }
}

/// The step loop.
impl World {
    /// The time of the next step; `None` if nothing will happen unless a command changes something.
    #[must_use]
    pub fn next_step_at(&self) -> Option<Instant> {
        self.next_step().map(|(at, _)| at)
    }

    /// The next step and its time.
    fn next_step(&self) -> Option<(Instant, Step)> {
        let queued_at = self.queue.next_at();
        let Some((timer_at, pos)) = self.next_timer() else {
            return queued_at.map(|at| (at, Step::Queued));
        };
        // On a tie the event queue goes first, so that a heartbeat which arrives exactly at the election timeout still
        // counts. A timer that expired while its server was paused counts as expiring now.
        match queued_at {
            Some(at) if at <= timer_at.max(self.now) => Some((at, Step::Queued)),
            _ => Some((timer_at, Step::Timer(pos))),
        }
    }

    /// Executes the next step and moves the clock to it. Returns whether there was one.
    pub fn step(&mut self, observer: &mut dyn Observer) -> bool {
        self.step_until(Instant(u64::MAX), observer)
    }

    /// Executes the next step, unless it is later than `until`. Returns whether a step was executed.
    fn step_until(&mut self, until: Instant, observer: &mut dyn Observer) -> bool {
        let Some((at, step)) = self.next_step().filter(|(at, _)| *at <= until) else {
            return false;
        };
        self.begin_step(at);
        match step {
            Step::Timer(pos) if self.is_timeout_postponed(pos) => self.postpone_timeout(pos),
            Step::Timer(pos) => self.fire_timer(pos, observer),
            Step::Queued => {
                let event = self.queue.pop().expect("the queue has a next event");
                self.dispatch(event, observer);
            }
        }
        self.check_liveness(observer);
        true
    }

    /// Executes all steps up to and including `at` and advances the clock to that time.
    pub fn advance_to(&mut self, at: Instant, observer: &mut dyn Observer) {
        while self.step_until(at, observer) {}
        self.idle_until(at);
    }

    /// Advances the clock to `at`. No step may be due before then.
    pub fn idle_until(&mut self, at: Instant) {
        debug_assert!(
            self.next_step_at().is_none_or(|next| next > at || next <= self.now),
            "the clock must not pass a step"
        );
        self.now = self.now.max(at);
    }

    fn begin_step(&mut self, at: Instant) {
        self.now = self.now.max(at);
        self.steps += 1;
    }

    fn dispatch(&mut self, event: Scheduled, observer: &mut dyn Observer) {
        match event {
            Scheduled::Arrival(in_flight) => self.handle_arrival(in_flight, observer),
            Scheduled::WriteDone { .. } => self.finish_write(event, observer),
            Scheduled::WriteNoticed {
                server,
                incarnation,
                event,
            } => self.notify_persisted(server, incarnation, event, observer),
            Scheduled::WorkloadCall(client) => self.start_workload_call(client, observer),
            Scheduled::RequestTimeout(timeout) => self.handle_request_timeout(timeout, observer),
        }
    }
}

/// Helpers shared by the submodules.
impl World {
    /// Numbers an event, adds it to the trace hash and passes it to the observer.
    fn emit(
        &mut self,
        cause: Option<EventId>,
        server: Option<NodeId>,
        kind: EventKind,
        observer: &mut dyn Observer,
    ) -> EventId {
        self.events += 1;
        let event = Event {
            id: EventId(self.events),
            at: self.now,
            step: self.steps,
            cause,
            reason: self.reason,
            missing_rule: self.missing_rule.take(),
            server,
            kind,
        };
        self.trace_hash.event(&event);
        observer.observe(event);
        EventId(self.events)
    }

    /// Runs a property check after an event and emits any violations that it finds.
    fn check_properties(
        &mut self,
        event: EventId,
        observer: &mut dyn Observer,
        check: impl FnOnce(&mut Properties, &[Server], &mut Vec<Contradiction>),
    ) {
        let Some(properties) = &mut self.properties else {
            return;
        };
        let mut found = Vec::new();
        check(properties, &self.servers, &mut found);

        for (property, facts) in found {
            let violation = Violation {
                property,
                event,
                at: self.now,
                facts,
            };
            let properties = self.properties.as_mut();
            // Only a property's first violation is recorded and emitted.
            if properties.is_some_and(|properties| properties.record_violation(violation)) {
                let server = violation.server();
                self.emit(Some(event), server, EventKind::Violated(violation), observer);
            }
        }
    }

    /// A server's position in `servers`.
    fn position(&self, id: NodeId) -> Option<usize> {
        self.servers.binary_search_by_key(&id, Server::id).ok()
    }
}
