//! The oracle is the ground truth for the page's texts. It replays a recording in its own simulator, independently of
//! the code that builds the page.
//!
//! This file steps through the recording and keeps what the world forgets, such as old messages, votes and attempts.
//! The submodules answer the checks' questions from those records.

mod clocks;
mod elections;
mod last_step;
mod requests;

use std::collections::{HashMap, HashSet};

use raft_core::{Body, Configuration, Instant, Message, Node, NodeId, ReadId, Reason, Term};
use raft_sim::{
    ClientId, Command, Event, EventKind, MessageId, Operation, Packet, Recording, Replayer, RetryReason, kv,
};

use super::cluster::{Cluster, Unsaved};

pub(crate) struct Oracle {
    replayer: Replayer,
    /// The cluster before and after the last step, and that step's events.
    pub(super) before: Cluster,
    pub(super) now: Cluster,
    pub(super) step: Vec<Event>,
    /// The page's time, which can be later than the last step.
    pub(super) shown_at: Instant,
    /// Every message between servers.
    messages: HashMap<MessageId, SentMessage>,
    requests: Vec<Request>,
    votes: Vec<Vote>,
    /// By winner and term.
    elections: HashMap<(NodeId, Term), Election>,
    /// When each server last heard from a leader since it started.
    pub(super) leader_heard_at: HashMap<NodeId, Instant>,
    /// Each server's clock readings when a leader's messages arrived, beginning with the last one that it certainly
    /// accepted. With a rule off or after its removal, its state does not show whether it accepted the later ones.
    heard_readings: HashMap<NodeId, Vec<Instant>>,
    /// When a message last arrived, by receiver and sender.
    arrivals: HashMap<(NodeId, NodeId), Instant>,
    /// The same for replies to AppendEntries.
    replies: HashMap<(NodeId, NodeId), Instant>,
    read_starts: Vec<ReadStart>,
    first_members: Configuration,
    /// The servers whose disks have been erased.
    pub(super) erased: HashSet<NodeId>,
    /// Each server's last crash.
    pub(super) crashes: HashMap<NodeId, Crash>,
    /// The deadline that each server was last made to reach, by its own clock.
    forced_deadlines: HashMap<NodeId, Instant>,
}

pub(super) struct Crash {
    pub(super) at: Instant,
    /// The node as it was just before.
    pub(super) node: Node<kv::Command>,
    pub(super) lost: Unsaved,
    /// Whether the disk was erased in the crash or before the restart.
    pub(super) was_disk_erased: bool,
}

struct SentMessage {
    message: Message<kv::Command>,
    was_link_cut: bool,
}

#[derive(PartialEq)]
struct Vote {
    voter: NodeId,
    candidate: NodeId,
    term: Term,
}

/// When a leader began to confirm its leadership for a read.
struct ReadStart {
    leader: NodeId,
    id: ReadId,
    at: Instant,
}

struct Request {
    client: ClientId,
    operation: Operation,
    attempts: Vec<Attempt>,
    answer: Option<kv::Answer>,
    is_stale: bool,
    /// How many requests had begun when this one was answered.
    begun_by_answer: usize,
}

/// One sending of a request to a server.
#[derive(Clone, Copy)]
pub(crate) struct Attempt {
    pub(super) server: NodeId,
    pub(super) refusal: Option<RetryReason>,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct Election {
    pub(super) votes: u64,
    pub(super) was_joint: bool,
}

impl Oracle {
    pub(super) fn new(recording: &Recording) -> Oracle {
        let replayer = Replayer::new(recording);
        Oracle {
            before: Cluster::of(&replayer.world),
            now: Cluster::of(&replayer.world),
            first_members: replayer.world.servers()[0].configuration(),
            replayer,
            step: Vec::new(),
            shown_at: Instant(0),
            messages: HashMap::new(),
            requests: Vec::new(),
            votes: Vec::new(),
            elections: HashMap::new(),
            leader_heard_at: HashMap::new(),
            heard_readings: HashMap::new(),
            arrivals: HashMap::new(),
            replies: HashMap::new(),
            read_starts: Vec::new(),
            erased: HashSet::new(),
            crashes: HashMap::new(),
            forced_deadlines: HashMap::new(),
        }
    }

    /// Replays one step and records its events.
    pub(super) fn advance(&mut self, recording: &Recording) {
        let mut events = Vec::new();
        assert!(self.replayer.step(recording, &mut events), "the history has ended");
        self.before = std::mem::replace(&mut self.now, Cluster::of(&self.replayer.world));

        // Remember the messages sent in this step. Ids are sequential, so theirs exceed the previous message count.
        for flight in self.now.world.in_flight() {
            if flight.id.0 > self.before.world.messages()
                && let Packet::Raft(message) = &flight.packet
            {
                let was_link_cut = self.now.world.network().is_cut(message.from, message.to);
                self.messages.insert(
                    flight.id,
                    SentMessage {
                        message: message.clone(),
                        was_link_cut,
                    },
                );
            }
        }
        self.step.clone_from(&events);
        for event in events {
            self.record(event);
        }
    }

    fn record(&mut self, event: Event) {
        let server = event.server.unwrap_or_default();
        match event.kind {
            EventKind::Called { client, operation, .. } => self.requests.push(Request {
                client,
                operation,
                attempts: Vec::new(),
                answer: None,
                is_stale: false,
                begun_by_answer: 0,
            }),
            EventKind::Returned {
                client, answer, stale, ..
            } => {
                let begun = self.requests.len();
                let request = self.request_mut(client);
                request.answer = Some(answer);
                request.is_stale = stale;
                request.begun_by_answer = begun;
            }
            EventKind::Asked { client, to, .. } => self.request_mut(client).attempts.push(Attempt {
                server: to,
                refusal: None,
            }),
            EventKind::TurnedAway { client, why, .. } => {
                self.request_mut(client).attempts.last_mut().unwrap().refusal = Some(why);
            }
            EventKind::Commanded(Command::EraseDisk { .. }) => {
                self.erased.insert(server);
                self.crashes
                    .entry(server)
                    .and_modify(|crash| crash.was_disk_erased = true);
            }
            EventKind::Crashed { .. } => self.record_crash(server, event.at),
            EventKind::Commanded(Command::TimeOut { .. }) => {
                if let Some(reading) = self.now.clock(server, event.at) {
                    self.forced_deadlines.insert(server, reading);
                }
            }
            EventKind::Started { .. } => _ = self.leader_heard_at.remove(&server),
            EventKind::Delivered { message, .. } => self.record_arrival(server, message, event.at),
            EventKind::Because(reason) => self.record_decision(server, reason, event.at),
            _ => {}
        }
    }

    fn record_crash(&mut self, server: NodeId, at: Instant) {
        let node = self.before.node(server).expect("only a running server can crash");
        let is_erasure = |event: &Event| matches!(event.kind, EventKind::Commanded(Command::EraseDisk { .. }));
        let crash = Crash {
            at,
            node: node.clone(),
            lost: self.now.unsaved(node),
            was_disk_erased: self.step.iter().any(is_erasure),
        };
        self.crashes.insert(server, crash);
    }

    fn record_arrival(&mut self, server: NodeId, id: MessageId, at: Instant) {
        let message = &self.messages[&id].message;
        self.arrivals.insert((server, message.from), at);
        if matches!(message.body, Body::AppendEntriesReply { .. }) && message.term == self.now.term(server) {
            self.replies.insert((server, message.from), at);
        }

        let is_from_leader = matches!(message.body, Body::AppendEntries(_) | Body::InstallSnapshot(_));
        if !is_from_leader {
            return;
        }
        // A report that tells a server of its removal is not contact with a leader.
        let is_report = matches!(&message.body, Body::InstallSnapshot(chunk) if chunk.is_configuration_report());
        let is_current = message.term == self.now.term(server) && self.now.known_leader(server) == Some(message.from);
        let is_accepted = is_current && !is_report;
        if is_accepted {
            self.leader_heard_at.insert(server, at);
            self.heard_readings.remove(&server);
        }
        let reading = self.now.clock(server, at);
        self.heard_readings.entry(server).or_default().extend(reading);
    }

    fn record_decision(&mut self, server: NodeId, reason: Reason, at: Instant) {
        match reason {
            Reason::ReadIndexStarted { id, .. } => self.read_starts.push(ReadStart { leader: server, id, at }),
            Reason::VoteGranted { to, term } => self.votes.push(Vote {
                voter: server,
                candidate: to,
                term,
            }),
            Reason::ElectionTimedOut { term, .. }
            | Reason::TimeoutNowReceived { term, .. }
            | Reason::ElectionDelayEnded { term, own_vote: true } => self.votes.push(Vote {
                voter: server,
                candidate: server,
                term,
            }),
            Reason::Elected { term, .. } => {
                let votes = self
                    .now
                    .count_voters_where(server, |voter| self.had_vote(server, voter));
                let was_joint = self.now.voter_groups(server).len() > 1;
                self.elections.insert((server, term), Election { votes, was_joint });
            }
            _ => {}
        }
    }

    fn request_mut(&mut self, client: ClientId) -> &mut Request {
        self.requests
            .iter_mut()
            .rfind(|request| request.client == client)
            .expect("an earlier call")
    }
}
