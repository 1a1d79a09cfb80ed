//! A simulated server. Its disk and clock survive a crash, and everything else is lost.

use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{
    Configuration, Index, Instant, Log, Message, Node, NodeId, Payload, ReadId, Rules, Seq, Settings, Term,
};

use crate::event_queue::Scheduled;
use crate::{Clock, Disk, DiskConfig, EventId, kv};

/// A server in the simulated cluster.
#[derive(Clone, Debug)]
pub struct Server {
    id: NodeId,
    pub(crate) disk: Disk,
    pub(crate) clock: Clock,
    /// The server's own settings; `None` if it uses the common ones. They survive a crash.
    pub(crate) settings: Option<Arc<Settings>>,
    pub(crate) running: Option<Running>,
    crash: Option<Crash>,
    /// The commit index and the state machine that the crash destroyed.
    lost_state: Option<Arc<(Index, kv::Store)>>,
    /// The highest commit index that any crash has destroyed. The server applies the entries up to it a second time.
    pub(crate) applied_before_crashes: Index,
    victory: Option<Victory>,
    /// How many times the server has been started. An event that was scheduled for an earlier incarnation is ignored.
    pub(crate) incarnation: u64,
}

/// The state that exists only in memory and is lost in a crash.
#[derive(Clone, Debug)]
pub(crate) struct Running {
    pub(crate) node: Node<kv::Command>,
    pub(crate) state: kv::Store,
    pub(crate) has_known_leader: bool,
    /// Messages that cannot be sent until a write is durable, oldest first.
    pub(crate) held: Vec<HeldMessage>,
    pub(crate) timer: Option<NodeTimer>,
    /// The deadline of the last timer that a command made expire, by the server's clock.
    pub(crate) forced_deadline: Option<Instant>,
    /// Clients' writes that have been proposed and not applied yet, oldest first.
    pub(crate) writes: Vec<WaitingWrite>,
    /// Clients' reads that the node has not confirmed yet, oldest first.
    pub(crate) reads: Vec<WaitingRead>,
    /// Everything that has arrived during a pause, oldest first, or `None` if the server is not paused. There can be
    /// thousands of items, so clones of the world share them.
    pub(crate) backlog: Option<Vec<Arc<Scheduled>>>,
}

#[derive(Clone, Debug)]
pub(crate) struct HeldMessage {
    /// The write that must be durable first.
    pub(crate) after: Seq,
    /// The node's decision that led to the message.
    pub(crate) reason: Option<EventId>,
    /// Shared between clones of the world, because a stalled disk can hold back thousands of messages.
    pub(crate) message: Arc<Message<kv::Command>>,
}

/// When a node must be ticked next.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NodeTimer {
    /// In world time, not by the server's clock.
    pub(crate) deadline: Instant,
    pub(crate) set_by: EventId,
}

/// Why a server goes down, and what that does to the disk write in progress.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CrashKind {
    /// None of the write reaches the disk.
    Sudden,
    /// The same, but a script calls it a planned stop.
    Planned,
    /// The first part of the write reaches the disk.
    Torn,
    /// The write has failed, which is what stops the server.
    FailedWrite,
}

/// A client's write, and its position in the log.
#[derive(Clone, Copy, Debug)]
pub(crate) struct WaitingWrite {
    pub(crate) index: Index,
    pub(crate) term: Term,
    pub(crate) client: ClientId,
    pub(crate) serial: Serial,
}

#[derive(Clone, Debug)]
pub(crate) struct WaitingRead {
    pub(crate) id: ReadId,
    pub(crate) key: Arc<str>,
    pub(crate) client: ClientId,
    pub(crate) serial: Serial,
}

/// What a server lost in a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Crash {
    /// When the server crashed.
    pub at: Instant,
    /// The last entry in memory that was also durable.
    pub kept: Index,
    /// The part of `kept` that the node knew to be durable, or that a torn write saved.
    pub reported_durable: Index,
    /// The last entry in memory.
    pub had: Index,
    /// The last entry on disk. Any entries after `kept` are old ones that reappear because their replacements were not
    /// durable.
    pub on_disk: Index,
    /// The term in memory, if the disk has an older one.
    pub lost_term: Option<Term>,
    /// The vote in that term, if it is not on disk.
    pub lost_vote: Option<NodeId>,
    /// Whether the server stopped because a write to its disk failed.
    pub is_disk_failure: bool,
    /// Whether a script calls this a planned stop.
    pub is_planned: bool,
}

/// An election that a server won, with the members and the rules of that moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Victory {
    /// The number of votes. In joint consensus, it covers only the side with the narrower majority.
    pub votes: u64,
    /// The configuration in which the votes were counted.
    pub configuration: Configuration,
    /// The rules by which the votes were counted.
    pub rules: Rules,
}

impl Server {
    pub(crate) fn new(id: NodeId, configuration: Configuration, disk: DiskConfig) -> Server {
        Server {
            id,
            disk: Disk::new(configuration, disk),
            clock: Clock::new(),
            settings: None,
            running: None,
            crash: None,
            lost_state: None,
            applied_before_crashes: Index(0),
            victory: None,
            incarnation: 0,
        }
    }

    /// Starts the server from its disk.
    pub(crate) fn start(&mut self, settings: Settings, seed: u64) {
        assert!(self.running.is_none(), "a running server cannot be started");
        self.incarnation += 1;
        self.crash = None;
        self.lost_state = None;
        self.running = Some(Running {
            node: Node::new(self.id, settings, self.disk.stable().clone(), seed),
            state: kv::Store::restore(&self.disk.stable().snapshot.data),
            has_known_leader: false,
            held: Vec::new(),
            timer: None,
            forced_deadline: None,
            writes: Vec::new(),
            reads: Vec::new(),
            backlog: None,
        });
    }

    /// The last entry of the server's log that is on its disk. See [`last_stored`] for `committed`.
    pub(crate) fn stored_index(&self, committed: Option<&Log<kv::Command>>) -> Index {
        match self.node() {
            Some(node) => last_stored(node, &self.disk, committed),
            None => self.log().last_index(),
        }
    }

    /// Crashes the server and returns what it has lost.
    pub(crate) fn stop(&mut self, at: Instant, kind: CrashKind, committed: Option<&Log<kv::Command>>) -> Crash {
        let running = self.running.take().expect("only a running server can crash");
        let last_torn_entry = match kind {
            CrashKind::Torn => self.disk.tear_write(),
            CrashKind::Sudden | CrashKind::Planned | CrashKind::FailedWrite => None,
        };
        self.disk.crash();

        let (lost_term, lost_vote) = volatile_state(&running.node, &self.disk);
        let reported_durable = running.node.durable_index().max(last_torn_entry.unwrap_or_default());
        let crash = Crash {
            at,
            kept: last_stored(&running.node, &self.disk, committed),
            reported_durable,
            had: running.node.log().last_index(),
            on_disk: self.disk.stable().log.last_index(),
            lost_term,
            lost_vote,
            is_disk_failure: kind == CrashKind::FailedWrite,
            is_planned: kind == CrashKind::Planned,
        };
        self.crash = Some(crash);
        self.applied_before_crashes = self.applied_before_crashes.max(running.node.commit_index());
        self.lost_state = Some(Arc::new((running.node.commit_index(), running.state)));
        crash
    }

    /// Erases the disk of a server that is down.
    pub(crate) fn erase_disk(&mut self, configuration: Configuration) {
        self.disk = Disk::new(configuration, self.disk.config().clone());
        self.lost_state = Some(Arc::default());
        if let Some(crash) = &mut self.crash {
            crash.kept = Index(0);
            crash.on_disk = Index(0);
        }
    }

    pub(crate) fn record_victory(&mut self, votes: u64, rules: Rules) {
        self.victory = Some(Victory {
            votes,
            configuration: self.configuration(),
            rules,
        });
    }

    /// Whether the server has followed a leader, or been one, since it started. With lease reads, a server that has
    /// just started behaves as if it had heard from a leader.
    #[must_use]
    pub fn has_known_leader(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.has_known_leader)
    }

    /// The last election that the server won.
    #[must_use]
    pub fn victory(&self) -> Option<&Victory> {
        self.victory.as_ref()
    }

    /// The server's ID.
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The server's Raft node; `None` while it is down.
    #[must_use]
    pub fn node(&self) -> Option<&Node<kv::Command>> {
        self.running.as_ref().map(|running| &running.node)
    }

    /// The configuration that the server is using, or will use after a restart.
    #[must_use]
    pub fn configuration(&self) -> Configuration {
        if let Some(node) = self.node() {
            return node.configuration().clone();
        }
        let stable = self.disk.stable();
        let entries = stable.log.iter_from(stable.snapshot.last.index.next());
        let configurations = entries.filter_map(|(_, entry)| match &entry.payload {
            Payload::Configuration(configuration) => Some(configuration),
            Payload::NoOp | Payload::Command(_) => None,
        });
        configurations.last().unwrap_or(&stable.snapshot.configuration).clone()
    }

    /// The server's disk.
    #[must_use]
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The server's log in memory, or its log on disk while it is down.
    #[must_use]
    pub fn log(&self) -> &Log<kv::Command> {
        match self.node() {
            Some(node) => node.log(),
            None => &self.disk.stable().log,
        }
    }

    /// The term and the vote that a crash would lose, because the disk has an older term or does not have the vote.
    #[must_use]
    pub fn volatile_state(&self) -> (Option<Term>, Option<NodeId>) {
        self.node()
            .map_or((None, None), |node| volatile_state(node, &self.disk))
    }

    /// The server's clock.
    #[must_use]
    pub fn clock(&self) -> &Clock {
        &self.clock
    }

    /// The server's state machine; `None` while the server is down.
    #[must_use]
    pub fn state(&self) -> Option<&kv::Store> {
        self.running.as_ref().map(|running| &running.state)
    }

    /// The server's last crash, if it is still down.
    #[must_use]
    pub fn crash(&self) -> Option<&Crash> {
        self.crash.as_ref()
    }

    /// The commit index and the state machine that the server had when it crashed, if it is still down. Erasing its
    /// disk empties them.
    #[must_use]
    pub fn lost_state(&self) -> Option<&(Index, kv::Store)> {
        self.lost_state.as_deref()
    }

    /// Whether the server is paused.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.backlog.is_some())
    }

    /// The number of messages and finished writes that are waiting for a paused server to resume.
    #[must_use]
    pub fn backlog(&self) -> usize {
        let backlog = self.running.as_ref().and_then(|running| running.backlog.as_ref());
        backlog.map_or(0, Vec::len)
    }

    /// Whether the server is up and not paused.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.backlog.is_none())
    }
}

/// The node's term and vote, where they are not yet on disk.
fn volatile_state(node: &Node<kv::Command>, disk: &Disk) -> (Option<Term>, Option<NodeId>) {
    let term = node.current_term();
    let vote = node.voted_for();
    let durable = disk.stable().hard_state;
    if term != durable.current_term {
        (Some(term), vote)
    } else if vote != durable.voted_for {
        (None, vote)
    } else {
        (None, None)
    }
}

/// The last entry that is both in the node's memory and on the disk.
///
/// This can be more than the node knows to be durable. A paused node's disk keeps writing, and a disk keeps its old log
/// until a leader's snapshot is saved. The cluster's `committed` entries, if known, tell what that snapshot contains.
fn last_stored(node: &Node<kv::Command>, disk: &Disk, committed: Option<&Log<kv::Command>>) -> Index {
    let stable = disk.stable();
    let is_stored = |index: Index| {
        let term = node.log().term_at(index).or_else(|| committed?.term_at(index));
        index <= stable.snapshot.last.index || (term.is_some() && term == stable.log.term_at(index))
    };
    let last_in_both = node.log().last_index().min(stable.log.last_index());
    let mut unreported = (node.durable_index().0 + 1..=last_in_both.0).map(Index);
    unreported
        .rfind(|&index| is_stored(index))
        .unwrap_or(node.durable_index())
}
