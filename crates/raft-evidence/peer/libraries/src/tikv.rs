//! A random run of the crate `raft`, with crashes, partitions, snapshots and changes of members.
//!
//! Time passes in ticks. In each tick, one random server may suffer a fault, the clocks advance, leaders may propose
//! something, and the network delivers most of its messages. The run is recorded as the lines of a trace.

pub(crate) mod bugs;
pub(crate) mod lines;

use std::panic::{self, AssertUnwindSafe};

use fastrand::Rng;
use lines::Line;
use protobuf::Message as _;
use raft::prelude::*;
use raft::storage::MemStorage;
use raft::{SnapshotStatus, StateRole};
use raft_core::Rule;

const TICKS: u32 = 500;

type Node = RawNode<MemStorage>;

struct Server {
    /// `None` while the server is down.
    node: Option<Node>,
    /// Shared with the node, and kept across crashes. `rl()` and `wl()` take its read and write locks.
    disk: MemStorage,
    /// The server's side of a partition. Only servers on the same side reach each other.
    side: bool,
}

struct Cluster {
    /// IDs start at 1, so the server with the ID 1 is at position 0.
    servers: Vec<Server>,
    /// The messages in flight.
    network: Vec<Message>,
    random: Rng,
    has_pre_vote: bool,
    bug: Option<Rule>,
    lines: Vec<Line>,
}

/// Runs three or five servers and returns their trace. `bug` is the rule that the servers are made to break, if any.
pub(crate) fn run(seed: u64, bug: Option<Rule>) -> Vec<Line> {
    let mut random = Rng::with_seed(seed);
    let server_count = if random.bool() { 3 } else { 5 };
    let ids = 1..=server_count;
    let server = |_| Server {
        node: None,
        disk: MemStorage::new_with_conf_state((ids.clone(), [])),
        side: false,
    };
    let mut cluster = Cluster {
        servers: ids.clone().map(server).collect(),
        network: Vec::new(),
        has_pre_vote: bug.is_none() && random.bool(),
        random,
        bug,
        lines: Vec::new(),
    };
    for id in ids {
        cluster.start(id);
    }

    let mut run_ticks = || (0..TICKS).for_each(|_| cluster.tick());
    if bug.is_some() {
        // The library panics when it notices the damage. The run ends there, without printing the panic.
        panic::set_hook(Box::new(|_| ()));
        let _ = panic::catch_unwind(AssertUnwindSafe(run_ticks));
        drop(panic::take_hook());
    } else {
        run_ticks();
    }
    cluster.lines
}

impl Cluster {
    fn tick(&mut self) {
        let ids = 1..=self.servers.len() as u64;
        let target = self.random.u64(ids.clone());
        let roll = self.random.u32(0..100);
        self.inject_fault(target, roll);

        // The same roll decides what leaders propose: a membership change in 3% of the ticks, and a write in 25%.
        let changes_members = roll >= 97 && self.bug.is_none();
        let writes = roll.is_multiple_of(4);
        for id in ids {
            // The library's random timeouts cannot be seeded. Instead, each clock skips a random quarter of the ticks.
            if self.random.u32(0..4) > 0 {
                self.act(id, None, |node| _ = node.tick());
            }
            // A leader may refuse either proposal.
            self.act(id, None, |node| match node.raft.state {
                StateRole::Leader if changes_members && id != target => {
                    let change = toggle_voter(node, target);
                    _ = node.propose_conf_change(vec![], change);
                }
                StateRole::Leader if writes => _ = node.propose(vec![], vec![1]),
                _ => (),
            });
        }

        self.run_network();
    }

    /// Disturbs the network or the target. `roll` is below 100, so each range's length is its probability in percent.
    fn inject_fault(&mut self, target: u64, roll: u32) {
        let is_up = self.server(target).node.is_some();
        match roll {
            // Partition the network at random, or heal it.
            0..3 => {
                for server in &mut self.servers {
                    server.side = self.random.bool();
                }
            }
            3..6 => {
                for server in &mut self.servers {
                    server.side = false;
                }
            }
            6..16 if is_up => self.crash(target),
            16..20 => self.act(target, None, compact_log),
            _ if !is_up => self.start(target),
            _ => (),
        }
    }

    /// Delivers the messages in random order. Of every 20, one is duplicated, five wait for the next tick and one is
    /// lost.
    fn run_network(&mut self) {
        self.random.shuffle(&mut self.network);
        for message in std::mem::take(&mut self.network) {
            match self.random.u32(0..20) {
                0 => self.network.extend([message.clone(), message]),
                1..6 => self.network.push(message),
                6 => self.end_snapshot_transfer(&message),
                _ => {
                    self.deliver(&message);
                    self.end_snapshot_transfer(&message);
                }
            }
        }
    }

    /// Hands a message to its receiver, unless a partition separates it from the sender.
    fn deliver(&mut self, message: &Message) {
        let from = message.from;
        let to = message.to;
        let bug = self.bug;
        if self.server(from).side == self.server(to).side {
            // The library refuses replies from servers that are not members.
            self.act(to, Some(message), |node| {
                let message = bugs::on_receive(bug, node, message.clone());
                _ = node.step(message);
            });
        }
    }

    /// If the message is a snapshot, tells its sender that the transfer has ended. The leader pauses replication until
    /// then, even if the snapshot was lost.
    fn end_snapshot_transfer(&mut self, message: &Message) {
        if message.msg_type == MessageType::MsgSnapshot {
            self.act(message.from, None, |node| {
                node.report_snapshot(message.to, SnapshotStatus::Finish);
            });
        }
    }

    /// Starts or restarts a server from its disk.
    fn start(&mut self, id: u64) {
        let disk = self.server(id).disk.clone();
        let config = Config {
            // The maximum is exclusive, so the timeout is always 8 ticks.
            election_tick: 8,
            min_election_tick: 8,
            max_election_tick: 9,
            applied: disk.rl().hard_state().commit,
            pre_vote: self.has_pre_vote,
            check_quorum: self.has_pre_vote,
            // In bytes: a message holds only a few entries.
            max_size_per_msg: 40,
            ..Config::new(id)
        };
        let node =
            Node::new(&config, disk, &slog::Logger::root(slog::Discard, slog::o!())).expect("a valid configuration");
        self.lines.push(Line::start(&node));
        self.server(id).node = Some(node);
    }

    fn crash(&mut self, id: u64) {
        self.server(id).node = None;
        bugs::on_crash(self.bug, &self.server(id).disk);
        self.lines.push(Line::crash(id));
    }

    /// Runs `action` on a server unless it is down, and then saves, applies and sends the results. `received` is the
    /// message that the action delivers, for the trace.
    fn act(&mut self, id: u64, received: Option<&Message>, action: impl FnOnce(&mut Node)) {
        let Some(node) = &mut self.servers[id as usize - 1].node else {
            return;
        };
        action(node);
        // A message's arrival is traced even if it has no effect.
        if received.is_none() && !node.has_ready() {
            return;
        }

        let sent = handle_ready(node);
        self.lines.push(Line::state(node, received));
        for mut message in sent {
            bugs::on_send(self.bug, node, &mut message);
            self.lines.push(Line::send(&message));
            self.network.push(message);
        }
    }

    fn server(&mut self, id: u64) -> &mut Server {
        &mut self.servers[id as usize - 1]
    }
}

/// Saves and applies everything that the node has ready, and returns the messages to send.
fn handle_ready(node: &mut Node) -> Vec<Message> {
    let mut sent = Vec::new();
    while node.has_ready() {
        // Save the snapshot and the new entries.
        let mut ready = node.ready();
        let mut disk = node.store().wl();
        if !ready.snapshot().is_empty() {
            disk.apply_snapshot(ready.snapshot().clone())
                .expect("the snapshot is new");
        }
        disk.append(ready.entries()).expect("the entries follow on the log");
        drop(disk);

        // Tell the node that they are saved, which can release more messages and commit more entries.
        sent.extend(ready.take_messages().into_iter().chain(ready.take_persisted_messages()));
        let mut committed = ready.take_committed_entries();
        let mut after_saving = node.advance_append(ready);
        node.store().wl().set_hardstate(node.raft.hard_state());
        sent.extend(after_saving.take_messages());
        committed.extend(after_saving.take_committed_entries());

        // There is no state machine, so only membership changes are applied.
        for entry in committed
            .iter()
            .filter(|entry| entry.entry_type == EntryType::EntryConfChange)
        {
            let change = ConfChange::parse_from_bytes(&entry.data).expect("it was proposed here");
            let members = node.apply_conf_change(&change).expect("some voters remain");
            node.store().wl().set_conf_state(members);
        }
        node.advance_apply();
    }
    sent
}

/// Discards applied entries, so that a follower that is behind needs a snapshot.
fn compact_log(node: &mut Node) {
    let applied = node.raft.raft_log.applied;
    node.store()
        .wl()
        .compact(applied)
        .expect("applied entries can be compacted");
}

/// Makes a voter a learner, or a learner a voter. At least two voters remain.
fn toggle_voter(leader: &Node, node_id: u64) -> ConfChange {
    let voters = leader.raft.prs().conf().to_conf_state().voters;
    let change_type = if voters.contains(&node_id) && voters.len() > 2 {
        ConfChangeType::AddLearnerNode
    } else {
        ConfChangeType::AddNode
    };
    ConfChange {
        change_type,
        node_id,
        ..ConfChange::default()
    }
}
