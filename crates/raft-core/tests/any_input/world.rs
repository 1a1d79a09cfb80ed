//! A cluster in which nothing happens by itself: each delivery, disk write and clock tick is an [`Event`]. Servers are
//! identified by their position, which in a cluster is one less than their ID.
//!
//! Events are generated at random without knowing the cluster, so every event must be valid in any state. Positions of
//! servers and messages wrap around, and an event that cannot happen does nothing.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use raft_core::{Configuration, Effect, Index, Input, Instant, Message, Node, NodeId, ReadId, ReadMode, Settings};

use super::events::Event;
use super::forgery::make_plausible;
use super::observed::ObservedServer;
use crate::server::Server;

/// Servers, the messages in flight, and what the tests have observed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct World {
    pub(super) servers: Vec<Server>,
    pub(super) network: Vec<Message<String>>,
    pub(super) observed: Vec<ObservedServer>,
    /// Whether all rules are on, so that the guarantees of Raft must hold.
    pub(super) has_all_rules: bool,
    /// Whether no message has been forged.
    pub(super) is_honest: bool,
    reads_started: u64,
    /// The index up to which each pending read must see all entries.
    pub(super) pending_reads: BTreeMap<ReadId, Index>,
}

impl World {
    pub(super) fn new(servers: Vec<Server>) -> World {
        let settings = servers[0].node().expect("the server has just started").settings();
        World {
            has_all_rules: settings.rules.are_all_on(),
            is_honest: true,
            observed: servers.iter().map(ObservedServer::of).collect(),
            network: Vec::new(),
            reads_started: 0,
            pending_reads: BTreeMap::new(),
            servers,
        }
    }

    /// A cluster of `members` with empty disks. The `others` start without a configuration and can be added later.
    pub(super) fn honest(members: RangeInclusive<u64>, others: RangeInclusive<u64>, settings: &Settings) -> World {
        let configuration = Configuration::new(members.clone().map(NodeId));
        let members = members.map(|id| Server::new(NodeId(id), settings.clone(), configuration.clone()));
        let others = others.map(|id| Server::new(NodeId(id), settings.clone(), Configuration::default()));
        World::new(members.chain(others).collect())
    }

    /// The highest index that any server has applied, and that is therefore committed.
    fn committed(&self) -> Index {
        let applied = self.observed.iter().map(|observed| observed.state.applied);
        applied.max().unwrap_or_default()
    }

    pub(super) fn node(&self, server: usize) -> &Node<String> {
        self.servers[server].node().expect("a crashed server restarts at once")
    }

    /// Carries out one event, checks the invariants, and returns the effects of the server's node.
    pub(super) fn handle(&mut self, event: &Event) -> Vec<Effect<String>> {
        let size = self.servers.len();
        match *event {
            Event::Wait { server, us } => self.wait(server % size, us),
            Event::Propose { server, len } => self.step(server % size, Input::Propose("x".repeat(len))),
            Event::Read { server, mode } => self.read(server % size, mode),
            Event::Change { server, ref change } => self.step(server % size, Input::ChangeMembers(change.clone())),
            Event::Transfer { server, to } => self.step(server % size, Input::TransferLeadership { to }),
            Event::Compact { server, back } => self.compact(server % size, back),
            Event::Persist { server, count } => self.persist(server % size, count),
            Event::Restart { server, written } => {
                self.restart(server % size, written);
                Vec::new()
            }
            Event::Deliver { nth, is_copied } => self.deliver(nth, is_copied),
            Event::Lose { nth } => {
                if let Some(nth) = self.message_position(nth) {
                    self.network.remove(nth);
                }
                Vec::new()
            }
            Event::Forge { server, ref message } => self.deliver_forged(server % size, message.clone()),
            Event::ForgePlausible { server, ref message } => {
                let message = make_plausible(message.clone(), self.node(server % size));
                self.deliver_forged(server % size, message)
            }
        }
    }

    fn step(&mut self, server: usize, input: Input<String>) -> Vec<Effect<String>> {
        let effects = self.servers[server].step(input);
        self.check(server, &effects);
        effects
    }

    fn wait(&mut self, server: usize, us: u64) -> Vec<Effect<String>> {
        let now = self.servers[server].now().after_us(us);
        let effects = self.servers[server].tick_at(now);

        // After a tick, the next deadline is in the future, unless the clock has saturated.
        let deadline = self.node(server).next_deadline();
        assert!(
            deadline.is_some_and(|deadline| now < deadline || deadline == Instant(u64::MAX)),
            "an expired timer was not handled"
        );
        self.check(server, &effects);
        effects
    }

    fn read(&mut self, server: usize, mode: ReadMode) -> Vec<Effect<String>> {
        self.reads_started += 1;
        let id = ReadId(self.reads_started);
        // Clocks drift without a limit here, so lease reads guarantee nothing.
        if mode == ReadMode::ReadIndex {
            self.pending_reads.insert(id, self.committed());
        }
        self.step(server, Input::Read { id, mode })
    }

    /// Takes a snapshot of the state machine as it was `back` entries ago, if that state is still known.
    fn compact(&mut self, server: usize, back: u64) -> Vec<Effect<String>> {
        let observed = &self.observed[server];
        let index = Index(observed.state.applied.0.saturating_sub(back));
        let Some(state) = observed.states.get(&index) else {
            return Vec::new();
        };
        let data = state.data();
        self.step(server, Input::Compact { index, data })
    }

    /// Makes the oldest `count` pending writes durable, and sends the messages that were waiting for them.
    fn persist(&mut self, server: usize, count: usize) -> Vec<Effect<String>> {
        let Some(persisted) = self.servers[server].persist(count) else {
            return Vec::new();
        };
        assert!(
            persisted.seq <= self.observed[server].issued,
            "a write became durable that was not issued"
        );

        for message in persisted.released {
            self.send(server, message);
        }
        self.check(server, &persisted.effects);
        persisted.effects
    }

    /// Crashes and restarts a server. Only the oldest `written` of its pending writes survive.
    fn restart(&mut self, server: usize, written: usize) {
        let host = &mut self.servers[server];
        host.crash(host.writes().min(written));
        host.start();

        // Only the votes are remembered, because a server must not vote twice in a term even across a restart.
        self.observed[server] = ObservedServer {
            votes: std::mem::take(&mut self.observed[server].votes),
            ..ObservedServer::of(host)
        };
        self.check(server, &[]);
    }

    /// Wraps `nth` around the messages in flight. Returns `None` if there are none.
    fn message_position(&self, nth: usize) -> Option<usize> {
        nth.checked_rem(self.network.len())
    }

    /// Delivers a message. With `is_copied`, it also stays in flight and can arrive again.
    fn deliver(&mut self, nth: usize, is_copied: bool) -> Vec<Effect<String>> {
        let Some(nth) = self.message_position(nth) else {
            return Vec::new();
        };
        let message = if is_copied {
            self.network[nth].clone()
        } else {
            self.network.remove(nth)
        };

        let receiver_exists = (1..=self.servers.len() as u64).contains(&message.to.0);
        if !receiver_exists {
            return Vec::new();
        }
        self.step(message.to.0 as usize - 1, Input::Message(message))
    }

    fn deliver_forged(&mut self, server: usize, message: Message<String>) -> Vec<Effect<String>> {
        self.is_honest = false;
        self.step(server, Input::Message(message))
    }
}
