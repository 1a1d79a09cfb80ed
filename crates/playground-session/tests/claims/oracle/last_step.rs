//! What was commanded, sent, received, lost or deleted in the step that the oracle has just replayed.

use playground_session::model::label;
use playground_text::{Text, story};
use raft_core::{Body, Index, Message, NodeId, Payload, Position, Reason, Term};
use raft_sim::{ClientId, Command, EventKind, Packet, Property, Reply, kv};

use super::{Cluster, Oracle};

/// The state of a lost message's link.
pub(crate) struct Loss {
    pub(crate) was_cut_when_sent: bool,
    pub(crate) is_cut_now: bool,
}

impl Oracle {
    /// Whether a server deletes a write with this name, of which another copy is committed.
    pub(crate) fn has_committed_retry(&self, server: NodeId, name: &Text) -> bool {
        let Some(log) = self.before.log(server) else {
            return false;
        };
        let committed = self.now.committed();
        log.iter_from(log.first_index()).any(|(index, entry)| {
            let mut copies = committed.iter_from(committed.first_index());
            story::entry(label::entry_name(entry)) == *name
                && self.now.term_at(server, index) != Some(entry.term)
                && copies.any(|(_, copy)| copy.payload == entry.payload && copy.term != entry.term)
        })
    }

    /// The command that the last step carried out.
    pub(crate) fn command(&self) -> Option<&Command> {
        match &self.step.first()?.kind {
            EventKind::Commanded(command) => Some(command),
            _ => None,
        }
    }

    /// Whether the last step has made a condition true.
    pub(in crate::claims) fn begins(&self, condition: impl Fn(&Cluster) -> bool) -> bool {
        !condition(&self.before) && condition(&self.now)
    }

    pub(crate) fn has_event(&self, id: NodeId, is_wanted: impl Fn(&EventKind) -> bool) -> bool {
        self.step
            .iter()
            .any(|event| event.server == Some(id) && is_wanted(&event.kind))
    }

    pub(crate) fn decides(&self, id: NodeId, is_wanted: impl Fn(&Reason) -> bool) -> bool {
        self.has_event(
            id,
            |kind| matches!(kind, EventKind::Because(reason) if is_wanted(reason)),
        )
    }

    pub(crate) fn violations(&self) -> impl Iterator<Item = Property> {
        self.step.iter().filter_map(|event| match event.kind {
            EventKind::Violated(violation) => Some(violation.property),
            _ => None,
        })
    }

    /// The indexes that a server's commit index has passed in the last step.
    pub(crate) fn newly_committed(&self, id: NodeId) -> impl Iterator<Item = Index> {
        (self.before.commit_index(id).0 + 1..=self.now.commit_index(id).0).map(Index)
    }

    /// The messages that a server sent in the last step, or began to hold back until a disk write finishes.
    pub(crate) fn new_messages(&self, id: NodeId) -> Vec<&Message<kv::Command>> {
        let held = self.now.world.held(id).skip(self.before.world.held(id).count());
        self.sent().filter(|message| message.from == id).chain(held).collect()
    }

    /// Whether one of those answers the message that has arrived.
    pub(crate) fn replies(&self, id: NodeId, is_wanted: impl Fn(&Body<kv::Command>) -> bool) -> bool {
        let mut messages = self.new_messages(id).into_iter();
        messages.any(|message| self.received_from(message.to) && is_wanted(&message.body))
    }

    fn sent(&self) -> impl Iterator<Item = &Message<kv::Command>> {
        self.step.iter().filter_map(|event| match event.kind {
            EventKind::Sent { message, .. } => Some(&self.messages[&message].message),
            _ => None,
        })
    }

    /// Whether a server sent a message that matches `is_wanted` in the last step, or is holding one back until a disk
    /// write finishes.
    pub(crate) fn has_sent(&self, id: NodeId, is_wanted: impl Fn(&Body<kv::Command>) -> bool) -> bool {
        self.sent()
            .chain(self.now.world.held(id))
            .any(|message| message.from == id && is_wanted(&message.body))
    }

    /// The message that arrived in the last step.
    pub(crate) fn received(&self) -> Option<&Message<kv::Command>> {
        self.step.iter().find_map(|event| match event.kind {
            EventKind::Delivered { message, .. } => Some(&self.messages[&message].message),
            _ => None,
        })
    }

    pub(crate) fn sender_and_term(&self) -> Option<(NodeId, Term)> {
        self.received().map(|message| (message.from, message.term))
    }

    pub(crate) fn received_from(&self, sender: NodeId) -> bool {
        self.received().is_some_and(|message| message.from == sender)
    }

    pub(crate) fn received_body(&self) -> Option<&Body<kv::Command>> {
        self.received().map(|message| &message.body)
    }

    /// The candidate's last entry, if a vote or pre-vote request arrived in the last step.
    pub(crate) fn candidate_log_end(&self) -> Option<Position> {
        match self.received_body()? {
            Body::RequestVote { last, .. } | Body::RequestPreVote { last, .. } => Some(*last),
            _ => None,
        }
    }

    /// The `prevLogIndex` and `prevLogTerm` of the `AppendEntries` request that arrived in the last step.
    pub(crate) fn received_previous(&self) -> Option<Position> {
        match self.received_body()? {
            Body::AppendEntries(request) => Some(request.previous),
            _ => None,
        }
    }

    /// The entries that arrived in the last step.
    pub(crate) fn received_entries(&self) -> Vec<Position> {
        self.received().map(entries_in).unwrap_or_default()
    }

    /// The entries that one server sent to another in the last step.
    pub(crate) fn sent_entries(&self, from: NodeId, to: NodeId) -> Vec<Position> {
        let messages = self.sent().filter(|message| (message.from, message.to) == (from, to));
        messages.flat_map(entries_in).collect()
    }

    /// The reply that reached a client in the last step.
    pub(crate) fn received_reply(&self) -> Option<&Reply> {
        let has_arrived = |id| self.now.world.in_flight().all(|flight| flight.id != id);
        self.before.world.in_flight().find_map(|flight| match &flight.packet {
            Packet::Reply(reply) if has_arrived(flight.id) => Some(reply),
            _ => None,
        })
    }

    /// Whether the write that a client was waiting for before the last step is committed.
    pub(crate) fn has_committed_write_of(&self, client: ClientId) -> bool {
        let mut calls = self.before.world.calls();
        let serial = calls
            .find(|(caller, ..)| *caller == client)
            .map(|(_, serial, _)| serial);
        let log = self.now.committed();
        let mut entries = log.iter_from(log.first_index());
        entries.any(|(_, entry)| match &entry.payload {
            Payload::Command(command) => command.client == client && Some(command.serial) == serial,
            _ => false,
        })
    }

    /// The state of the link on which a message was lost in the last step.
    pub(crate) fn loss(&self) -> Option<Loss> {
        self.step.iter().find_map(|event| match event.kind {
            EventKind::Lost { message, from } => Some(Loss {
                was_cut_when_sent: self.messages[&message].was_link_cut,
                is_cut_now: self.now.world.network().is_cut(from, event.server?),
            }),
            _ => None,
        })
    }

    /// The entries that a server's log lost in the last step, other than to a snapshot.
    pub(crate) fn deleted_entries(&self, id: NodeId) -> Vec<Position> {
        let old = self
            .before
            .log(id)
            .into_iter()
            .flat_map(|log| log.iter_from(log.first_index()));
        old.map(|(index, entry)| Position {
            index,
            term: entry.term,
        })
        .filter(|&entry| !self.now.has_entry(id, entry) && !self.now.has_compacted(id, entry.index))
        .collect()
    }

    /// The entries that a server's log lost in the last step, unless a snapshot stands for them.
    pub(crate) fn discarded_entries(&self, id: NodeId) -> Vec<Position> {
        let old = self.before.log(id).into_iter();
        let old = old.flat_map(|log| log.iter_from(log.first_index()));
        let is_kept = |entry: Position| match self.now.term_at(id, entry.index) {
            Some(term) => term == entry.term,
            None => {
                self.now.has_compacted(id, entry.index) && self.now.committed().term_at(entry.index) == Some(entry.term)
            }
        };
        old.map(|(index, entry)| Position {
            index,
            term: entry.term,
        })
        .filter(|&entry| !is_kept(entry))
        .collect()
    }
}

fn entries_in(message: &Message<kv::Command>) -> Vec<Position> {
    let Body::AppendEntries(request) = &message.body else {
        return Vec::new();
    };
    let indexes = (request.previous.index.0 + 1..).map(Index);
    let terms = request.entries.iter().map(|entry| entry.term);
    indexes
        .zip(terms)
        .map(|(index, term)| Position { index, term })
        .collect()
}
