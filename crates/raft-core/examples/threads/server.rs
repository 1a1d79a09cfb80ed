//! A server: runs a node and carries out its effects.
//!
//! The server's thread never waits for the disk. It sends writes to the disk's thread, and holds back the messages that
//! depend on them until that thread reports them durable.
//!
//! The numbered duties are the steps under "What the host does" in the crate's documentation.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender};
use std::time::{Duration, Instant as Clock, UNIX_EPOCH};

use raft_core::session::ClientId;
use raft_core::{
    Change, Effect, Effects, Index, Input, Instant, Message, Node, NodeId, ReadId, ReadMode, Reason, Role, Seq,
    Settings, Stable, Term, Write,
};

use crate::counters::Counters;
use crate::network::Network;
use crate::protocol::{Add, Answer, Event, Request};

/// A server writes a snapshot after this many entries. A real server waits for many thousands.
const ENTRIES_PER_SNAPSHOT: u64 = 100;

/// How many entries a learner may lack when it becomes a voter.
const ENTRIES_BEHIND_MAX: u64 = 50;

pub(crate) struct Server {
    node: Node<Add>,
    effects: Effects<Add>,
    /// The replicated state machine: one counter for each client.
    counters: Counters,
    network: Arc<Network>,
    started: Clock,

    disk: Sender<(Seq, Write<Add>)>,
    /// The latest durable write.
    durable: Seq,
    /// Messages that must not be sent yet, each with the write that it waits for.
    held: Vec<(Seq, Message<Add>)>,

    /// The client whose proposal the node is handling, until `Effect::Proposed` or `Effect::Refused` follows.
    proposing: Option<Sender<Answer>>,
    /// The accepted proposals that have not been applied yet, by the index of their entry.
    proposals: BTreeMap<Index, PendingProposal>,
    reads: BTreeMap<ReadId, PendingRead>,
    /// The ID of the latest read. Each read gets the next one.
    latest_read: ReadId,
}

/// A client that waits for its entry to be applied.
struct PendingProposal {
    /// The entry's term. If the entry applied at its index has another term, a later leader has replaced it.
    term: Term,
    client: Sender<Answer>,
}

/// A client that waits until it is safe to read a counter.
struct PendingRead {
    /// Whose counter to read.
    owner: ClientId,
    client: Sender<Answer>,
}

impl Server {
    /// Duty 1: start from the disk, which holds everything a server knows.
    pub(crate) fn new(
        id: NodeId,
        stable: Stable<Add>,
        disk: Sender<(Seq, Write<Add>)>,
        network: Arc<Network>,
    ) -> Server {
        // The seed randomizes election timeouts, so it should differ between servers and between restarts.
        let seed = UNIX_EPOCH.elapsed().map_or(0, |time| time.as_micros() as u64) ^ id.0;
        Server {
            counters: Counters::restore(&stable.snapshot),
            node: Node::new(id, settings(), stable, seed),
            effects: Effects::new(),
            network,
            started: Clock::now(),
            disk,
            durable: Seq(0),
            held: Vec::new(),
            proposing: None,
            proposals: BTreeMap::new(),
            reads: BTreeMap::new(),
            latest_read: ReadId(0),
        }
    }

    /// Returns when the power is cut or the disk fails.
    pub(crate) fn run(&mut self, inbox: &Receiver<Event>) -> io::Result<()> {
        loop {
            // Wait for an event, but no longer than until the node's next timer expires.
            let deadline = self.node.next_deadline().unwrap_or(Instant(u64::MAX));
            let event = inbox.recv_timeout(Duration::from_micros(deadline.since_us(self.now())));

            // Duty 2: keep time.
            self.node.tick(self.now(), &mut self.effects);
            self.carry_out();

            // Duty 3: pass in inputs.
            match event {
                Ok(Event::Message(message)) => self.step(Input::Message(message)),
                Ok(Event::Request(request, client)) => self.handle_request(request, client),
                Ok(Event::Persisted(seq)) => self.handle_persisted(seq),
                // Do not retry: after a failed sync, even reading the file does not show what is on the disk. Somebody
                // must check the disk before the server starts again.
                Ok(Event::DiskFailed(error)) => return Err(error),
                Ok(Event::PowerCut) => return Ok(()),
                // The deadline was reached, and `tick` has handled it.
                Err(_) => {}
            }
            self.maybe_compact();
        }
    }

    fn now(&self) -> Instant {
        Instant(self.started.elapsed().as_micros() as u64)
    }

    fn step(&mut self, input: Input<Add>) {
        self.node.step(self.now(), input, &mut self.effects);
        self.carry_out();
    }

    /// Duty 4: carry out the effects, in their order.
    fn carry_out(&mut self) {
        for effect in self.effects.drain() {
            match effect {
                Effect::Persist { seq, write } => {
                    // If the disk's thread has ended, it has sent the reason as an event.
                    let _ = self.disk.send((seq, write));
                }
                Effect::Send { message, after } if after <= self.durable => self.network.deliver(message),
                Effect::Send { message, after } => self.held.push((after, message)),
                Effect::Restore { snapshot } => self.counters = Counters::restore(&snapshot),
                Effect::Apply { index, entry } => {
                    let result = self.counters.apply(index, &entry);
                    if let Some(proposal) = self.proposals.remove(&index)
                        && proposal.term == entry.term
                        && let Some(result) = result
                    {
                        answer(&proposal.client, result);
                    }
                }
                Effect::Proposed { index, term } => {
                    if let Some(client) = self.proposing.take() {
                        self.proposals.insert(index, PendingProposal { term, client });
                    }
                }
                Effect::Refused { why } => {
                    if let Some(client) = self.proposing.take() {
                        answer(&client, Answer::Refused(why));
                    }
                }
                Effect::ReadReady { id, .. } => {
                    if let Some(PendingRead { owner, client }) = self.reads.remove(&id) {
                        answer(&client, Answer::Counter(self.counters.of(owner)));
                    }
                }
                Effect::ReadRefused { id, why } => {
                    if let Some(PendingRead { client, .. }) = self.reads.remove(&id) {
                        answer(&client, Answer::Refused(why));
                    }
                }
                Effect::Because(reason) => log(self.node.id(), reason),
            }
        }

        // If this server has stepped down, the next leader may commit its pending proposals or replace them. Tell the
        // clients now, so that they can retry.
        if self.node.leader_state().is_none() {
            for PendingProposal { client, .. } in std::mem::take(&mut self.proposals).into_values() {
                answer(&client, Answer::OutcomeUnknown);
            }
        }
    }

    /// Writes are durable: sends the messages that waited for them.
    fn handle_persisted(&mut self, seq: Seq) {
        self.durable = seq;
        for (_, message) in self.held.extract_if(.., |(after, _)| *after <= seq) {
            self.network.deliver(message);
        }
        self.step(Input::Persisted { seq });
    }

    /// Duties 5, 6 and 8: accept writes, reads and changes of the members.
    fn handle_request(&mut self, request: Request, client: Sender<Answer>) {
        match request {
            Request::Add(add) => {
                self.proposing = Some(client);
                self.step(Input::Propose(add));
            }
            Request::Read(owner) => {
                self.latest_read.0 += 1;
                let id = self.latest_read;
                let mode = ReadMode::ReadIndex;
                self.reads.insert(id, PendingRead { owner, client });
                self.step(Input::Read { id, mode });
            }
            // A voter that lacks the log would only make majorities harder to reach.
            Request::ChangeMembers(Change::AddVoter(id)) if self.is_behind(id) => answer(&client, Answer::NotCaughtUp),
            Request::ChangeMembers(change) => {
                self.proposing = Some(client);
                self.step(Input::ChangeMembers(change));
            }
        }
    }

    /// Whether this server is the leader and `id` still lacks many entries.
    fn is_behind(&self, id: NodeId) -> bool {
        let Role::Leader(leader) = self.node.role() else {
            return false;
        };
        let match_index = leader.progress.get(id).map_or(Index(0), |peer| peer.match_index);
        match_index.0 + ENTRIES_BEHIND_MAX < self.node.commit_index().0
    }

    /// Duty 7: compact the log from time to time. A large state machine should be serialized on another thread.
    fn maybe_compact(&mut self) {
        let index = self.counters.applied;
        let is_due = index.0 >= self.node.snapshot().last.index.0 + ENTRIES_PER_SNAPSHOT;
        // A snapshot includes the members, and a server that has just joined may not know them at this index yet.
        if is_due && self.node.knows_members_at(index) {
            let data = self.counters.to_snapshot();
            self.step(Input::Compact { index, data });
        }
    }
}

/// The production settings, with shorter timeouts and fewer entries kept, so that elections are quick and the new
/// server needs a snapshot.
fn settings() -> Settings {
    Settings {
        election_timeout_us_min: 200_000,
        election_timeout_us_max: 400_000,
        heartbeat_interval_us: 40_000,
        compaction_keeps: ENTRIES_PER_SNAPSHOT,
        ..Settings::production()
    }
}

fn answer(client: &Sender<Answer>, answer: Answer) {
    // If the client no longer waits, it has already retried.
    let _ = client.send(answer);
}

/// Logs only the reasons that show how the cluster is doing.
fn log(id: NodeId, reason: Reason) {
    match reason {
        Reason::Elected { term, .. } => println!("server {id}: elected leader of term {term}"),
        Reason::SnapshotInstalled { last, .. } => {
            println!("server {id}: installed a snapshot up to entry {}", last.index);
        }
        _ => {}
    }
}
