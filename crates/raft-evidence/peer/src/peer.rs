//! Drives the crate `raft` as its documentation says, with its storage in memory.
//!
//! This is the side of the benchmark that `raft-core` is compared with. A server's position counts from 0, and its
//! ID in the library from 1.

use raft::eraftpb::{Entry, EntryType, Message};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};

use crate::{Applied, BATCH_BYTES, Cluster, IN_FLIGHT, KEPT, Setup, number_in, value};

/// The leader's position. Leadership never changes during a benchmark.
const LEADER: usize = 0;

pub(crate) struct Servers {
    servers: Vec<Server>,
    setup: Setup,
    /// Whether the last server is disconnected.
    is_cut_off: bool,
    /// How many messages have been delivered.
    delivered: u64,
}

struct Server {
    node: RawNode<MemStorage>,
    applied: Applied,
}

impl Servers {
    /// Lets the servers take turns until all of them in a row have had nothing to do.
    fn run_until_idle(&mut self) {
        let mut idle_in_a_row = 0;
        for position in (0..self.servers.len()).cycle() {
            let had_work = self.handle_ready(position);
            idle_in_a_row = if had_work { 0 } else { idle_in_a_row + 1 };
            if idle_in_a_row == self.servers.len() {
                return;
            }
        }
    }

    /// Does a server's pending work, which the library calls a `Ready`. Returns whether there was any.
    fn handle_ready(&mut self, position: usize) -> bool {
        let server = &mut self.servers[position];
        if !server.node.has_ready() {
            return false;
        }

        // These messages and entries need not wait for the storage.
        let mut ready = server.node.ready();
        let mut messages = ready.take_messages();
        server.apply(ready.take_committed_entries());

        // Save, and then take the messages that had to wait for that. `wl()` is the storage's write lock.
        let mut storage = server.node.raft.raft_log.store.wl();
        storage.append(ready.entries()).expect("the entries follow each other");
        if let Some(hard_state) = ready.hs() {
            storage.set_hardstate(hard_state.clone());
        }
        drop(storage);
        messages.extend(ready.take_persisted_messages());

        // Tell the node that everything is saved, which can commit more entries and produce more messages.
        let mut after_saving = server.node.advance(ready);
        if let Some(commit) = after_saving.commit_index() {
            server.node.raft.raft_log.store.wl().mut_hard_state().commit = commit;
        }
        messages.extend(after_saving.take_messages());
        server.apply(after_saving.take_committed_entries());
        server.node.advance_apply();

        for message in messages {
            self.send(position, message);
        }
        true
    }

    /// Delivers a message immediately, unless either end is disconnected. `from` is the sender's position.
    fn send(&mut self, from: usize, message: Message) {
        let to = message.to as usize - 1;
        let last = self.servers.len() - 1;
        let is_lost = self.is_cut_off && (to == last || from == last);
        if !is_lost {
            self.delivered += 1;
            self.servers[to].node.step(message).expect("the message is for it");
        }
    }
}

impl Server {
    fn new(id: u64, setup: Setup) -> Server {
        let members: Vec<u64> = (1..=setup.servers as u64).collect();
        let storage = MemStorage::new_with_conf_state((members, vec![]));
        // The same limits as for the core, and no options that the core does not use.
        let config = Config {
            id,
            // A tick is a heartbeat interval.
            heartbeat_tick: 1,
            max_size_per_msg: BATCH_BYTES,
            max_inflight_msgs: IN_FLIGHT,
            ..Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let node = RawNode::new(&config, storage, &logger).expect("the settings are its own");
        Server {
            node,
            applied: Applied::default(),
        }
    }

    fn apply(&mut self, entries: Vec<Entry>) {
        for entry in entries {
            // The first entry of a new leader is empty.
            if entry.entry_type == EntryType::EntryNormal && !entry.data.is_empty() {
                self.applied.apply(number_in(&entry.data));
            }
        }
    }
}

impl Cluster for Servers {
    fn elect(setup: Setup) -> Servers {
        let mut cluster = Servers {
            servers: (1..=setup.servers as u64).map(|id| Server::new(id, setup)).collect(),
            setup,
            is_cut_off: false,
            delivered: 0,
        };
        cluster.servers[LEADER].node.campaign().expect("a follower can stand");
        cluster.run_until_idle();
        assert_eq!(
            cluster.servers[LEADER].node.raft.state,
            StateRole::Leader,
            "nobody else stood"
        );
        cluster
    }

    fn write(&mut self, commands: std::ops::Range<u64>) {
        for command in commands {
            let leader = &mut self.servers[LEADER].node;
            leader.propose(vec![], value(command, self.setup)).expect("it leads");
        }
        self.run_until_idle();
    }

    fn heartbeat(&mut self) {
        for server in &mut self.servers {
            server.node.tick();
        }
        self.run_until_idle();
    }

    fn cut_off_the_last(&mut self, is_cut_off: bool) {
        self.is_cut_off = is_cut_off;
    }

    fn compact(&mut self) {
        for Server { node, .. } in &self.servers {
            // Keep the last `KEPT` applied entries.
            let kept_from = (node.raft.raft_log.applied + 1).saturating_sub(KEPT);
            let mut storage = node.raft.raft_log.store.wl();
            storage.compact(kept_from).expect("it has been applied");
        }
    }

    fn applied(&self) -> Vec<Applied> {
        self.servers.iter().map(|server| server.applied).collect()
    }

    fn delivered(&self) -> u64 {
        self.delivered
    }
}
