//! Writes an event in the native format. This is the inverse of [`crate::native`].

use std::collections::HashMap;

use serde::Serialize;
use serde_json::Value;

use super::{Object, seconds, server_name, server_names};
use crate::history::{MessageKind, Role, ServerId};
use crate::statement::{Claim, StatedEntries, Statements};

/// Numbers the messages that have an ID, by their keys. The page never shows the file's own IDs.
#[derive(Default)]
pub(super) struct MessageIds(HashMap<u64, usize>);

impl MessageIds {
    fn of(&mut self, key: u64) -> usize {
        let next = self.0.len();
        *self.0.entry(key).or_insert(next)
    }
}

/// The JSON of the record at this position.
pub(super) fn event(statements: &Statements, position: usize, ids: &mut MessageIds) -> String {
    let record = statements.records[position];
    let note = |slot: u32| &*statements.notes[slot as usize];
    let mut message = |slot| message(statements, slot, record.server, ids);

    let mut event = Object::default();
    event.add("t", seconds(record.at_ns));
    event.add("server", server_name(statements, record.server));
    for &claim in statements.facts_of(position) {
        match claim {
            Claim::Started => event.add("event", "start"),
            Claim::Stopped => event.add("event", "crash"),
            Claim::Noted(slot) => event.add("event", note(slot)),
            Claim::Source(slot) => event.add("source", note(slot)),
            Claim::Role(role) => event.add_some("role", role_name(role)),
            Claim::Term(term) => event.add("term", term),
            Claim::Vote(None) => event.add("vote", Value::Null),
            Claim::Vote(Some(candidate)) => event.add("vote", server_name(statements, candidate)),
            Claim::Commit(index) => event.add("commit", index),
            Claim::Snapshot(index) => event.add("snapshot", index),
            Claim::LastIndex(index) => event.add("log", index),
            Claim::Log(slot) => {
                let log = statements.logs[slot as usize];
                if log.after > 0 || log.first_index.is_some() {
                    event.add("after", log.after);
                }
                event.add("log", entries(statements, log));
            }
            Claim::Members(slot) => {
                let members = &statements.members[slot as usize];
                event.add("members", server_names(statements, &members.voters));
                if !members.old_voters.is_empty() {
                    event.add("old_members", server_names(statements, &members.old_voters));
                }
            }
            Claim::Cut(slot) => event.add("cut", server_names(statements, &statements.cuts[slot as usize])),
            Claim::Sent(slot) => event.add("send", message(slot)),
            Claim::Received(slot) => event.add("receive", message(slot)),
            Claim::Lost(slot) => event.add("lose", message(slot)),
        }
    }
    event.to_json()
}

/// A message in a line of `server`. The line's server is one of its ends, so only the other end is named.
fn message(statements: &Statements, slot: u32, server: ServerId, ids: &mut MessageIds) -> Object {
    let reported = &statements.messages[slot as usize];
    let message = reported.message;
    let (end, other) = if message.from == Some(server) {
        ("to", message.to)
    } else {
        ("from", message.from)
    };

    let mut object = Object::default();
    object.add_some("type", kind_name(message.kind));
    object.add_some(end, other.map(|other| server_name(statements, other)));
    object.add_some("id", reported.has_id.then(|| ids.of(reported.key)));
    object.add_some("term", message.term);
    object.add_some("ok", message.accepts);
    object.add_some("index", message.index);
    object.add_some("index_term", message.index_term);
    match reported.entries {
        Some(listed) => object.add("entries", entries(statements, listed)),
        None if message.entries > 0 => object.add("entries", message.entries),
        None => (),
    }
    object.add_some("commit", message.commit);
    object
}

#[derive(Serialize)]
#[serde(untagged)]
enum ListedEntry {
    Term(u64),
    Object(Object),
}

/// A list of entries. One that could not be read has no term, and so stays unreadable.
fn entries(statements: &Statements, listed: StatedEntries) -> Vec<ListedEntry> {
    let items = statements.items_of(listed).iter().enumerate().map(|(offset, id)| {
        let entry = &statements.entries[id.0 as usize];
        let index = if offset == 0 { listed.first_index } else { None };
        if let (Some(term), None, "") = (entry.term, index, &*entry.value) {
            return ListedEntry::Term(term);
        }
        let mut object = Object::default();
        object.add_some("term", entry.term);
        object.add_some("index", index);
        if !entry.value.is_empty() {
            object.add("value", &*entry.value);
        }
        ListedEntry::Object(object)
    });
    items.collect()
}

fn role_name(role: Role) -> Option<&'static str> {
    match role {
        Role::Follower => Some("follower"),
        Role::PreCandidate => Some("pre-candidate"),
        Role::Candidate => Some("candidate"),
        Role::Leader => Some("leader"),
        Role::Unknown | Role::Down => None,
    }
}

fn kind_name(kind: MessageKind) -> Option<&'static str> {
    match kind {
        MessageKind::PreVote => Some("PreVote"),
        MessageKind::PreVoteReply => Some("PreVoteReply"),
        MessageKind::RequestVote => Some("RequestVote"),
        MessageKind::RequestVoteReply => Some("RequestVoteReply"),
        MessageKind::AppendEntries => Some("AppendEntries"),
        MessageKind::AppendEntriesReply => Some("AppendEntriesReply"),
        MessageKind::InstallSnapshot => Some("InstallSnapshot"),
        MessageKind::InstallSnapshotReply => Some("InstallSnapshotReply"),
        MessageKind::TimeoutNow => Some("TimeoutNow"),
        MessageKind::Other => None,
    }
}
