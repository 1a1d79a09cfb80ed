//! Drives the core like a host whose disks and network take no time.
//!
//! This is our side of the benchmark against the crate `raft`. The first server is the leader. Each operation gives the
//! nodes its input and then calls `drain`, which runs the cluster until no messages are left.
//!
//! A node does no I/O. It hands its *effects* (persist, send, apply) to a `Sink`. The benchmark measures two sinks: a
//! `Host`, which carries each effect out at once, and the `Effects` list, which buffers them for the host.

use std::hint::black_box;
use std::sync::Arc;
use std::time::Instant as Clock;

use raft_core::{
    Command, Configuration, Effect, Effects, Entry, Index, Input, Instant, Message, Node, NodeId, Payload, Seq,
    Settings, Sink, Stable,
};

use crate::{Applied, BATCH_BYTES, Cluster, IN_FLIGHT, KEPT, Setup, median, number_in, value};

/// The leader's index in `Servers::servers`. Its ID is 1.
const LEADER: usize = 0;

/// A cluster. Nodes hand their effects directly to a [`Host`], or with `BUFFERED`, collect them in `effects` first.
pub(crate) struct Servers<C, const BUFFERED: bool = false> {
    /// The buffer for one node's effects, used only with `BUFFERED`. Empty between calls.
    effects: Effects<C>,
    servers: Vec<Server<C>>,
    setup: Setup,
    now: Instant,
    /// Whether the last server is disconnected.
    is_cut_off: bool,
    /// The number of messages delivered so far.
    delivered: u64,
    /// The messages that have been sent and await the next round of `drain`.
    network: Vec<Message<C>>,
    /// The messages of the current round. This is a field only so that its memory is reused.
    arriving: Vec<Message<C>>,
}

struct Server<C> {
    node: Node<C>,
    disk: Stable<C>,
    /// The latest disk write that was reported to the node as durable.
    confirmed: Seq,
    applied: Applied,
}

/// What a node's effects change.
struct Host<'a, C> {
    disk: &'a mut Stable<C>,
    applied: &'a mut Applied,
    network: &'a mut Vec<Message<C>>,
}

impl<C: Write> Sink<C> for Host<'_, C> {
    /// Receives the effects that have no method of their own. The benchmark only causes `Proposed`, and ignores it.
    fn push(&mut self, effect: Effect<C>) {
        assert!(
            matches!(effect, Effect::Proposed { .. }),
            "nobody asked for anything else"
        );
    }

    #[inline(always)]
    fn persist(&mut self, _: Seq, write: raft_core::Write<C>) {
        self.disk.write(write);
    }

    /// Sends at once: `persist` is synchronous, so the write that the message waits for is already durable.
    #[inline(always)]
    fn send(&mut self, _: Seq, message: impl FnOnce() -> Message<C>) {
        self.network.extend(std::iter::once_with(message));
    }

    #[inline(always)]
    fn apply(&mut self, _: Index, entry: &Entry<C>) {
        if let Payload::Command(command) = &entry.payload {
            self.applied.apply(command.number());
        }
    }

    /// The benchmark has no use for the explanations of a node's decisions.
    fn wants_reasons(&self) -> bool {
        false
    }
}

/// A client's command, identified by a number. Unrelated to `raft_core::Write`, which is a disk write.
pub(crate) trait Write: Command {
    fn new(number: u64, setup: Setup) -> Self;

    fn number(&self) -> u64;
}

impl Write for u64 {
    fn new(number: u64, _: Setup) -> u64 {
        number
    }

    fn number(&self) -> u64 {
        *self
    }
}

/// A value whose clones share its bytes, as they do in the crate `raft`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Value(Arc<Vec<u8>>);

impl Command for Value {
    fn size_bytes(&self) -> u64 {
        self.0.len() as u64
    }
}

impl Write for Value {
    fn new(number: u64, setup: Setup) -> Value {
        Value(value(number, setup).into())
    }

    fn number(&self) -> u64 {
        number_in(&self.0)
    }
}

impl<C: Write> Host<'_, C> {
    fn carry_out(&mut self, effects: &mut Effects<C>) {
        for effect in effects.drain() {
            match effect {
                Effect::Persist { seq, write } => self.persist(seq, write),
                Effect::Send { message, after } => self.send(after, || message),
                Effect::Apply { index, entry } => self.apply(index, &entry),
                other => self.push(other),
            }
        }
    }
}

/// Calls a method of a server's node with one of the two sinks. A closure could not take both.
///
/// `call!(self, server, receive, message)` runs `server.node.receive(self.now, message, sink)` and carries out the
/// effects.
macro_rules! call {
    ($servers:ident, $server:expr, $method:ident $(, $input:expr)?) => {{
        let Server { node, disk, applied, .. } = $server;
        let mut host = Host { disk, applied, network: &mut $servers.network };
        if BUFFERED {
            node.$method($servers.now, $($input,)? &mut $servers.effects);
            host.carry_out(&mut $servers.effects);
        } else {
            node.$method($servers.now, $($input,)? &mut host);
        }
    }};
}

impl<C: Write, const BUFFERED: bool> Servers<C, BUFFERED> {
    /// Confirms writes and delivers messages until there are none left.
    fn drain(&mut self) {
        let cut_off = self.is_cut_off.then_some(NodeId(self.servers.len() as u64));
        loop {
            // Tell each node that its disk writes are durable.
            for server in &mut self.servers {
                let seq = server.node.last_issued_write();
                if server.confirmed < seq {
                    server.confirmed = seq;
                    call!(self, server, step_into, Input::Persisted { seq });
                }
            }

            // Lose the disconnected server's messages.
            if let Some(id) = cut_off {
                self.network.retain(|message| message.from != id && message.to != id);
            }
            if self.network.is_empty() {
                return;
            }

            // Deliver this round's messages. The replies collect in `network` for the next round. IDs start at 1.
            std::mem::swap(&mut self.network, &mut self.arriving);
            self.delivered += self.arriving.len() as u64;
            for message in self.arriving.drain(..) {
                call!(self, &mut self.servers[message.to.0 as usize - 1], receive, message);
            }
        }
    }
}

impl<C: Write, const BUFFERED: bool> Cluster for Servers<C, BUFFERED> {
    /// Only the first server's clock advances, so it wins the election.
    fn elect(setup: Setup) -> Self {
        let ids = (1..=setup.servers as u64).map(NodeId);
        let disk = Stable::new(Configuration::new(ids.clone()));
        let settings = Settings {
            // The crate `raft` announces commits immediately, so the core must do so, too.
            announce_commit: true,
            batch_bytes_max: BATCH_BYTES,
            in_flight_max: IN_FLIGHT,
            compaction_keeps: KEPT,
            ..Settings::default()
        };
        let server = |id: NodeId| Server {
            node: Node::new(id, settings.clone(), disk.clone(), id.0),
            disk: disk.clone(),
            confirmed: Seq(0),
            applied: Applied::default(),
        };
        let mut cluster = Self {
            servers: ids.map(server).collect(),
            setup,
            now: Instant(0),
            is_cut_off: false,
            delivered: 0,
            effects: Effects::without_reasons(),
            network: Vec::new(),
            arriving: Vec::new(),
        };
        while cluster.servers[LEADER].node.leader() != Some(NodeId(1)) {
            cluster.now = cluster.servers[LEADER]
                .node
                .next_deadline()
                .expect("a follower has a deadline");
            call!(cluster, &mut cluster.servers[LEADER], tick_into);
            cluster.drain();
        }
        cluster
    }

    fn write(&mut self, commands: std::ops::Range<u64>) {
        for command in commands {
            let command = C::new(command, self.setup);
            call!(self, &mut self.servers[LEADER], step_into, Input::Propose(command));
        }
        self.drain();
    }

    fn heartbeat(&mut self) {
        let interval_us = self.servers[LEADER].node.settings().heartbeat_interval_us;
        self.now = self.now.after_us(interval_us);
        for server in &mut self.servers {
            call!(self, server, tick_into);
        }
        self.drain();
    }

    fn cut_off_the_last(&mut self, is_cut_off: bool) {
        self.is_cut_off = is_cut_off;
    }

    fn compact(&mut self) {
        for server in &mut self.servers {
            let index = server.node.commit_index();
            let data = Vec::new();
            call!(self, server, step_into, Input::Compact { index, data });
        }
        self.drain();
        // Followers free the compacted entries two election timeouts later, which is part of compacting.
        let settings = self.servers[LEADER].node.settings();
        for _ in 0..=2 * settings.election_timeout_us_max / settings.heartbeat_interval_us {
            self.heartbeat();
        }
    }

    fn applied(&self) -> Vec<Applied> {
        self.servers.iter().map(|server| server.applied).collect()
    }

    fn delivered(&self) -> u64 {
        self.delivered
    }
}

/// The median time to clone a leader with `entries` commands in its log, as the simulator does for a checkpoint.
pub(crate) fn clone_ns(setup: Setup, entries: u64) -> f64 {
    const CLONES: u32 = 1_000;
    const SAMPLES: u32 = 99;
    let mut cluster = Servers::<u64>::elect(setup);
    cluster.write(0..entries);
    let node = &cluster.servers[LEADER].node;
    let sample_ns = |_| {
        let started = Clock::now();
        for _ in 0..CLONES {
            black_box(black_box(node).clone());
        }
        started.elapsed().as_secs_f64() * 1e9 / f64::from(CLONES)
    };
    median((0..SAMPLES).map(sample_ns))
}
