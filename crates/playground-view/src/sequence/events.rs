//! Translates the simulation's events into the arrows, badges and bands of a sequence diagram.
//!
//! The [`Listener`] must see every event, in order. It reports each one to the [`Recorder`], and remembers what it
//! needs to word later events, such as a server's log before a truncation. A *badge* is a label on one lifeline, a
//! *band* goes across all lifelines, and a server's *standing* is its role and term. The *operator* is whoever gives
//! commands from outside the cluster. A *story* is a diagram with captions or notes; only a story gets minor badges,
//! such as those for appends and disk writes. The diagram identifies a server by the number in its [`NodeId`].
//!
//! This file handles the network and the servers' processes and disks. `clients` handles requests and answers,
//! `commands` handles interventions from outside, and `decisions` handles what Raft itself decides.

mod clients;
mod commands;
mod decisions;

use std::collections::{HashMap, HashSet};

use playground_model::sequence::{Badge, BandKind, Fate, Standing};
use playground_model::{Actor, Layer, Layers, Role, property};
use playground_text::{Text, sequence as words};
use raft_core::session::{ClientId, Serial};
use raft_core::{Index, Log, NodeId, Seq, Term};
use raft_sim::{Event, EventKind, MessageId, Server, Timeline, World, kv};

use super::messages::{self, entries_of};
use super::recorder::Recorder;
use crate::explain::flight;

/// A log is shown by the terms of at most this many of its last entries.
const LOG_TERMS_MAX: u64 = 12;

#[derive(Debug)]
pub(super) struct Listener {
    pub(super) recorder: Recorder,
    /// Each server's commit index, to tell which entries are newly committed when it advances.
    commits: HashMap<u64, u64>,
    /// The reason for the latest refusal, by refusing and refused server. It is kept because the reply may have to wait
    /// for the disk.
    refusals: HashMap<(u64, u64), Text>,
    /// The followers that have rejected entries because of their logs. Each one's log is shown when it next changes.
    in_repair: HashSet<u64>,
    /// Each server's log when it last changed, to name the entries that it deletes.
    logs: HashMap<u64, Log<kv::Command>>,
    /// The entries on their way to a server's disk.
    writes: Vec<PendingWrite>,
    /// The last request that each client has sent.
    last_requests: HashMap<ClientId, Serial>,
    /// The answers on their way to clients. Their arrival is detected by time, because a client ignores an outdated
    /// answer without emitting an event.
    answers: Vec<AnswerInFlight>,
    /// The last entry that each leader could not commit.
    held_commits: HashMap<u64, Index>,
    /// The commit that a follower has just learned of, until it has applied the last entry.
    learned_commit: Option<LearnedCommit>,
    /// The step in which a leader began a round of heartbeats for a read.
    read_step: Option<u64>,
    /// The step of the last command.
    operator_step: Option<u64>,
}

#[derive(Debug)]
struct PendingWrite {
    server: u64,
    seq: Seq,
    entries: Text,
}

#[derive(Debug)]
struct LearnedCommit {
    last: Index,
    /// The indexes of the writes that have taken effect so far.
    written: Vec<u64>,
}

#[derive(Debug)]
struct AnswerInFlight {
    id: MessageId,
    arrives_us: u64,
}

impl Listener {
    pub(super) fn new(world: &World) -> Listener {
        let commit = |server: &Server| Some((server.id().0, server.node()?.commit_index().0));
        Listener {
            recorder: Recorder::new(world.servers().iter().map(|server| Some(standing(server))).collect()),
            commits: world.servers().iter().filter_map(commit).collect(),
            refusals: HashMap::new(),
            in_repair: HashSet::new(),
            logs: world
                .servers()
                .iter()
                .map(|server| (server.id().0, server.log().clone()))
                .collect(),
            writes: Vec::new(),
            last_requests: world.calls().map(|(client, serial, _)| (client, serial)).collect(),
            answers: Vec::new(),
            held_commits: HashMap::new(),
            learned_commit: None,
            read_step: None,
            operator_step: None,
        }
    }

    /// Records one event. `world` is the cluster after the event's whole step.
    pub(super) fn observe(&mut self, timeline: &Timeline, world: &World, event: &Event) {
        self.recorder.begin_event(event.step, event.id.0, event.at.0);
        match event.kind {
            // A message that has waited for the disk is caused by the disk, but keeps the decision behind it.
            EventKind::Sent { .. } if let Some(decision) = event.reason => self.recorder.caused_by(decision.0),
            EventKind::Sent { .. }
            | EventKind::Because(_)
            | EventKind::Applied { .. }
            | EventKind::Refused { .. }
            | EventKind::ReadRefused { .. }
            | EventKind::Answered { .. }
                if let Some(cause) = event.cause =>
            {
                self.recorder.caused_by(cause.0);
            }
            _ => {}
        }
        // The clients have their own handler, which sees every event.
        self.observe_clients(timeline, world, event);
        match &event.kind {
            EventKind::Commanded(command) => {
                self.operator_step = Some(event.step);
                self.observe_command(timeline, world, command);
            }
            EventKind::Duplicated { message, of } => self.recorder.duplicate(message.0, of.0),
            EventKind::Delivered { message, .. } => self.recorder.end(message.0, Fate::Arrived),
            EventKind::RequestDelivered { message, .. } => {
                self.recorder.end(message.0, Fate::Arrived);
                if let Some(server) = event.server.and_then(|id| world.server(id))
                    && self.recorder.has_plot()
                {
                    self.observe_append(world, server);
                }
            }
            EventKind::Lost { message, .. } => self.recorder.end(message.0, Fate::Lost),
            EventKind::Undeliverable { message, .. } => {
                let fate = self.fate_at_down_server(event).unwrap_or(Fate::ReceiverDown);
                self.recorder.end(message.0, fate);
            }
            EventKind::Violated(violation) => {
                let text = property::stall(violation.property)
                    .unwrap_or_else(|| words::violated(property::name(violation.property)));
                match event.server {
                    Some(server) => self.add_badge(server.0, Badge::Violation(text)),
                    None => self.recorder.band(BandKind::Violation(text)),
                }
            }
            _ => {
                // The remaining events belong to one server.
                if let Some(server) = event.server {
                    self.observe_server(world, server.0, event);
                }
            }
        }
    }

    /// Adds a badge if a leader has appended the request that it has just received. This compares the logs, because the
    /// event that reports the append comes only after the entry has been sent.
    fn observe_append(&mut self, world: &World, server: &Server) {
        let id = server.id().0;
        let last = server.log().last_index();
        let old_log = self.logs.insert(id, server.log().clone());
        if old_log.is_some_and(|log| log.last_index() < last) && flight::role(server) == Role::Leader {
            let entry = entries_of(world, id, last.0, last.0);
            self.add_fact(id, words::appends(entry), Layer::Disks);
        }
    }

    /// Records an event on the server `id`.
    fn observe_server(&mut self, world: &World, id: u64, event: &Event) {
        // Server IDs start at 1.
        let Some(server) = world.servers().get(id as usize - 1) else {
            return;
        };
        match event.kind {
            // The server's decisions and messages
            EventKind::Because(reason) => self.observe_decision(world, server, event.step, reason),
            EventKind::Applied { index, took_effect, .. } => self.observe_apply(world, id, index, took_effect),
            EventKind::Sent { message, to } => {
                self.observe_send(world, server, message, to);
                // Heartbeats are routine, but those that confirm a read must be shown.
                if self.read_step == Some(event.step) {
                    self.recorder.keep(message.0);
                }
            }
            // Only the operator's refusals need an arrow here. A client gets its refusal as an answer.
            EventKind::Refused { why } if self.operator_step == Some(event.step) => {
                let link = (Actor::Server(id), Actor::Operator);
                self.recorder.hand_over(link, messages::refusal(why));
            }

            // The server's process
            EventKind::Started { term } => self.observe_start(server, term),
            EventKind::Paused => self.add_badge(id, Badge::Pauses),
            EventKind::Resumed => self.add_badge(id, Badge::Resumes),
            EventKind::Crashed { is_planned: true, .. } => {
                let stopped = Standing {
                    role: Role::Stopped,
                    term: 0,
                };
                self.recorder
                    .change(id, Some(stopped), Badge::Fact(words::stops(), Layers::NONE));
            }
            EventKind::Crashed {
                kept, had, lost_vote, ..
            } => {
                let lost_entries = had.0.saturating_sub(kept.0);
                self.observe_crash(id, lost_vote.is_some(), lost_entries);
            }

            // The server's disk
            EventKind::WriteIssued {
                seq,
                entries: Some((first, last)),
            } => self.observe_write_issued(world, server, seq, first, last),
            EventKind::WriteDurable { seq } => self.observe_write_durable(id, seq),
            EventKind::WriteFailed { .. } => self.add_fault(id, words::write_fails()),
            _ => {}
        }
    }

    /// Starts the arrow for a message between two servers. A refusal is labeled with the reason that was saved for it.
    fn observe_send(&mut self, world: &World, sender: &Server, message: MessageId, to: NodeId) {
        let from = sender.id().0;
        // A leader's last messages come before the decision to step down, which has its own event.
        if self.recorded_role(from) != Some(Role::Leader) {
            self.update_standing(sender, None);
        }

        // The event has only the message's ID, so look up its content in the network.
        let mut flying = world.in_flight().filter(|flying| flying.id == message);
        let Some((_, sent)) = flying.find_map(flight::between_servers) else {
            return;
        };
        let refusal = if flight::kind(sent).is_refusal() {
            self.refusals.get(&(from, to.0)).cloned()
        } else {
            None
        };
        let link = (Actor::Server(from), Actor::Server(to.0));
        self.recorder
            .send(message.0, link, messages::content(world, sent, refusal));
    }

    /// Remembers the entries in a disk write, so that a story can name them once they are durable.
    fn observe_write_issued(&mut self, world: &World, server: &Server, seq: Seq, first: Index, last: Index) {
        let id = server.id().0;
        self.logs.insert(id, server.log().clone());
        if self.recorder.has_plot() && !are_no_ops(server, first.0, last.0) {
            self.writes.push(PendingWrite {
                server: id,
                seq,
                entries: entries_of(world, id, first.0, last.0),
            });
        }
    }

    /// A disk write becomes durable together with all earlier ones.
    fn observe_write_durable(&mut self, id: u64, seq: Seq) {
        let is_durable = |write: &mut PendingWrite| write.server == id && write.seq <= seq;
        for write in self.writes.extract_if(.., is_durable) {
            let badge = Badge::Fact(words::on_disk(write.entries), Layer::Disks.into());
            self.recorder.change(id, None, badge);
        }
    }

    /// Records a crash. Its badge says what had not reached the disk: the vote, or else the number of entries.
    fn observe_crash(&mut self, id: u64, has_lost_vote: bool, lost_entries: u64) {
        let text = if has_lost_vote {
            words::crashes_with_vote()
        } else if lost_entries > 0 {
            words::crashes_with_entries(lost_entries)
        } else {
            words::crashes()
        };
        let crashed = Standing {
            role: Role::Crashed,
            term: 0,
        };
        self.recorder.change(id, Some(crashed), Badge::Fault(text));
    }

    /// A server starts or restarts as a follower, so whatever was remembered about its log is out of date.
    fn observe_start(&mut self, server: &Server, term: Term) {
        let id = server.id().0;
        let commit_index = server.node().map_or(0, |node| node.commit_index().0);
        self.commits.insert(id, commit_index);
        self.logs.insert(id, server.log().clone());
        self.writes.retain(|write| write.server != id);

        let has_run_before = self.recorder.standing(id).is_some();
        let badge = if has_run_before {
            Badge::Fact(words::restarts(), Layers::NONE)
        } else {
            Badge::Fact(words::starts(), Layer::ChangingMembers.into())
        };
        let follower = Standing {
            role: Role::Follower,
            term: term.0,
        };
        self.recorder.change(id, Some(follower), badge);
    }

    /// Records the server's role and term, if they have changed.
    fn update_standing(&mut self, server: &Server, why: Option<Text>) {
        self.recorder.set_standing(server.id().0, standing(server), why);
    }

    /// The role that the diagram shows so far. The world can be ahead of it, because it has finished the whole step.
    fn recorded_role(&self, server: u64) -> Option<Role> {
        Some(self.recorder.standing(server)?.role)
    }

    /// The fate of a message to the event's server, if the diagram shows that server as down.
    fn fate_at_down_server(&self, event: &Event) -> Option<Fate> {
        match self.recorded_role(event.server?.0)? {
            Role::Crashed => Some(Fate::ReceiverDown),
            Role::Stopped => Some(Fate::ReceiverStopped),
            Role::Follower | Role::PreCandidate | Role::Candidate | Role::Leader => None,
        }
    }

    /// Adds a badge that is drawn only if `layer` is on.
    fn add_fact(&mut self, server: u64, text: Text, layer: impl Into<Layers>) {
        self.add_badge(server, Badge::Fact(text, layer.into()));
    }

    fn add_fault(&mut self, server: u64, text: Text) {
        self.add_badge(server, Badge::Fault(text));
    }

    fn add_badge(&mut self, server: u64, badge: Badge) {
        self.recorder.change(server, None, badge);
    }
}

/// The directions of links that are cut, as sender and receiver.
pub(super) fn cuts(world: &World) -> Vec<(u64, u64)> {
    let ids = || world.servers().iter().map(Server::id);
    let mut cuts = Vec::new();
    for from in ids() {
        for to in ids() {
            if from != to && world.network().is_cut(from, to) {
                cuts.push((from.0, to.0));
            }
        }
    }
    cuts
}

fn are_no_ops(server: &Server, first: u64, last: u64) -> bool {
    (first..=last).all(|index| server.log().get(Index(index)).is_some_and(messages::is_no_op))
}

fn standing(server: &Server) -> Standing {
    Standing {
        role: flight::role(server),
        term: server.node().map_or(0, |node| node.current_term().0),
    }
}

/// The terms of a server's entries, as in the paper's figures: `1 1 2`, or `… 2 3` if earlier entries are left out.
pub(super) fn log_of(server: &Server) -> Text {
    let log = server.log();
    let last = log.last_index().0;
    let first = last.saturating_sub(LOG_TERMS_MAX) + 1;
    let terms = (first..=last).filter_map(|index| Some(log.term_at(Index(index))?.0.to_string()));
    let mut terms: Vec<String> = terms.collect();
    if (terms.len() as u64) < last {
        terms.insert(0, "…".to_owned());
    }
    if terms.is_empty() {
        words::empty_log()
    } else {
        words::log(&terms.join(" "))
    }
}
