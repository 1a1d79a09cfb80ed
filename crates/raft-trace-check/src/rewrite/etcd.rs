//! Writes an event in etcd's format. This is the inverse of [`crate::etcd`].
//!
//! The native format cannot hold these events: their facts come in another order, and their messages are only queued.

use std::collections::HashMap;

use super::{Object, seconds, server_name, server_names};
use crate::history::{Members, Message, MessageKind, Role, ServerId};
use crate::statement::{Claim, Statements};

/// Remembers each server's state in each marked run, because a record has only what has changed.
#[derive(Default)]
pub(super) struct EtcdWriter {
    states: HashMap<(Option<usize>, ServerId), ServerState>,
}

#[derive(Default)]
struct ServerState {
    role: Role,
    term: u64,
    vote: Option<ServerId>,
    commit: u64,
    last_index: u64,
}

/// What a line has besides its server's state.
#[derive(Default)]
struct Details {
    name: Option<&'static str>,
    /// Empty members mean that they have not changed.
    members: Members,
    message: Option<Message>,
}

impl EtcdWriter {
    /// The JSON of the record at this position, which belongs to `run`. A start takes two objects.
    pub(super) fn event(&mut self, statements: &Statements, position: usize, run: Option<usize>) -> String {
        let server = statements.records[position].server;
        let state = self.states.entry((run, server)).or_default();
        let mut text = String::new();
        let mut details = Details::default();
        for &claim in statements.facts_of(position) {
            match claim {
                Claim::Started => {
                    let loading = Details {
                        name: Some("InitState"),
                        ..Details::default()
                    };
                    text = object(statements, position, &ServerState::default(), &loading);
                }
                Claim::Role(role) => state.role = role,
                Claim::Term(term) => state.term = term,
                Claim::Vote(vote) => state.vote = vote,
                Claim::Commit(index) => state.commit = index,
                Claim::LastIndex(index) => state.last_index = index,
                Claim::Members(slot) => details.members = statements.members[slot as usize].clone(),
                Claim::Sent(slot) => {
                    details.name = Some("Send");
                    details.message = Some(statements.messages[slot as usize].message);
                }
                Claim::Received(slot) => details.message = Some(statements.messages[slot as usize].message),
                // etcd's lines state nothing else.
                _ => (),
            }
        }
        text + &object(statements, position, state, &details)
    }
}

fn object(statements: &Statements, position: usize, state: &ServerState, details: &Details) -> String {
    let record = statements.records[position];
    let mut hard_state = Object::default();
    hard_state.add("term", state.term);
    match state.vote {
        Some(candidate) => hard_state.add("vote", server_name(statements, candidate)),
        None => hard_state.add("vote", 0),
    }
    hard_state.add("commit", state.commit);
    let Members { voters, old_voters } = &details.members;
    let configuration = [voters, old_voters].map(|servers| server_names(statements, servers));

    let mut event = Object::default();
    event.add("t", seconds(record.at_ns));
    event.add_some("name", details.name);
    event.add("nid", server_name(statements, record.server));
    event.add_some("role", role_name(state.role));
    event.add("state", hard_state);
    event.add("log", state.last_index);
    event.add("conf", configuration);
    event.add_some("msg", details.message.map(|sent| message(statements, sent)));
    event.to_json()
}

fn message(statements: &Statements, message: Message) -> Object {
    let mut object = Object::default();
    object.add_some("type", kind_name(message.kind));
    object.add_some("from", message.from.map(|server| server_name(statements, server)));
    object.add_some("to", message.to.map(|server| server_name(statements, server)));
    object.add_some("term", message.term);
    if message.kind == MessageKind::InstallSnapshot {
        // The library stores the snapshot's index in the field for the number of entries.
        object.add_some("entries", message.index);
    } else {
        object.add_some("index", message.index);
        object.add_some("logTerm", message.index_term);
        object.add("entries", message.entries);
    }
    object.add_some("commit", message.commit);
    object.add_some("reject", message.accepts.map(|accepts| !accepts));
    object
}

fn role_name(role: Role) -> Option<&'static str> {
    match role {
        Role::Follower => Some("StateFollower"),
        Role::PreCandidate => Some("StatePreCandidate"),
        Role::Candidate => Some("StateCandidate"),
        Role::Leader => Some("StateLeader"),
        Role::Unknown | Role::Down => None,
    }
}

fn kind_name(kind: MessageKind) -> Option<&'static str> {
    match kind {
        MessageKind::PreVote => Some("MsgPreVote"),
        MessageKind::PreVoteReply => Some("MsgPreVoteResp"),
        MessageKind::RequestVote => Some("MsgVote"),
        MessageKind::RequestVoteReply => Some("MsgVoteResp"),
        MessageKind::AppendEntries => Some("MsgApp"),
        MessageKind::AppendEntriesReply => Some("MsgAppResp"),
        MessageKind::InstallSnapshot => Some("MsgSnap"),
        MessageKind::TimeoutNow => Some("MsgTimeoutNow"),
        MessageKind::InstallSnapshotReply | MessageKind::Other => None,
    }
}
