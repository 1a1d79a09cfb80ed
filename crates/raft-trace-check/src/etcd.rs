//! Reads a line that etcd's Raft library writes when it is built `with_tla`.
//!
//! Each line has an `event` object with a server's whole state, but only the length of its log:
//!
//! ```text
//! {"name":"BecomeLeader","nid":"1","role":"StateLeader","state":{"term":2,"vote":"1","commit":3},"log":4,
//!  "conf":[["1","2","3"],[]]}
//! ```
//!
//! A starting server writes `InitState` and any number of `ApplyConfChange` events before it has loaded its term and
//! vote. These are skipped. The `BecomeFollower` after them reports the real state, and counts as the start.

use std::collections::BTreeMap;

use crate::history::{Members, Message, MessageKind, Role, ServerId};
use crate::json::{self, JsonValue, Malformed};
use crate::native::read_servers;
use crate::statement::{Claim, Format, Statements};

/// Remembers each server's last state, so that only the fields that change are recorded as facts (`Claim`s).
#[derive(Debug, Default)]
pub(crate) struct EtcdReader {
    last: BTreeMap<ServerId, Status>,
}

/// A server's state according to one line.
#[derive(Clone, Debug, Default, PartialEq)]
struct Status {
    /// Whether the server has started but has not loaded its term and vote yet.
    is_loading: bool,
    role: Role,
    term: u64,
    vote: String,
    commit: u64,
    last_index: u64,
    members: Members,
}

/// An event's fields, under etcd's names. Nested values are still JSON text.
#[derive(Default)]
struct EtcdFields<'a> {
    /// What has happened, such as `BecomeLeader`.
    name: String,
    /// The server's ID.
    nid: Option<String>,
    /// An object with the term, the vote and the commit index.
    state: &'a [u8],
    role: String,
    /// The log's last index.
    log: u64,
    /// Two lists of servers: the voters, and the old voters of a joint configuration.
    conf: &'a [u8],
    msg: Option<&'a [u8]>,
}

impl EtcdReader {
    /// Reads a line's `event` object. Returns false if the object is not an etcd event.
    pub(crate) fn read(
        &mut self,
        event: &[u8],
        at_ns: i64,
        line: u32,
        statements: &mut Statements,
    ) -> Result<bool, Malformed> {
        let fields = read_fields(event)?;
        if fields.state.is_empty() || fields.conf.is_empty() {
            return Ok(false);
        }

        let Some(server) = fields.nid.as_deref().and_then(|name| statements.server(name)) else {
            return Ok(false);
        };
        let mut current = read_status(&fields, statements)?;

        // Skip the lines of a server that is still loading. The first line after them is its start.
        let last = self.last.remove(&server);
        let was_loading = last.as_ref().is_some_and(|last| last.is_loading);
        statements.is_etcd = true;
        current.is_loading = fields.name == "InitState" || (was_loading && fields.name == "ApplyConfChange");
        if current.is_loading {
            self.last.insert(server, current);
            return Ok(true);
        }
        if was_loading {
            statements.facts.push(Claim::Started);
        }

        // After a start, every field counts as changed.
        let last = if was_loading { None } else { last };
        add_changes(&fields, last.as_ref(), &current, statements)?;
        self.last.insert(server, current);
        statements.end_record(at_ns, line, server, Format::Etcd);
        Ok(true)
    }
}

/// Adds a fact for the line's message, and for each field that differs from the server's `last` line.
fn add_changes(
    fields: &EtcdFields<'_>,
    last: Option<&Status>,
    current: &Status,
    statements: &mut Statements,
) -> Result<(), Malformed> {
    // A role and a vote belong to a term, so a new term states both again.
    let has_new_term = last.is_none_or(|last| last.term != current.term);
    if has_new_term || last.is_none_or(|last| last.role != current.role) {
        statements.facts.push(Claim::Role(current.role));
    }
    if has_new_term {
        statements.facts.push(Claim::Term(current.term));
    }
    if has_new_term || last.is_none_or(|last| last.vote != current.vote) {
        // The library numbers servers from 1, so 0 means no vote.
        let vote = match current.vote.as_str() {
            "0" => None,
            name => statements.server(name),
        };
        statements.facts.push(Claim::Vote(vote));
    }

    let has_new_log = last.is_none_or(|last| last.last_index != current.last_index);
    let length_fact = has_new_log.then_some(Claim::LastIndex(current.last_index));
    add_message_and_length(fields, length_fact, statements)?;

    if last.is_none_or(|last| last.commit != current.commit) {
        statements.facts.push(Claim::Commit(current.commit));
    }
    if current.members != Members::default() && last.is_none_or(|last| last.members != current.members) {
        let members = statements.intern_members(current.members.clone());
        statements.facts.push(Claim::Members(members));
    }
    Ok(())
}

/// Adds the line's message and the log's new length, if there are any, in the order in which they happened.
fn add_message_and_length(
    fields: &EtcdFields<'_>,
    mut length_fact: Option<Claim>,
    statements: &mut Statements,
) -> Result<(), Malformed> {
    if let Some(text) = fields.msg {
        let message = read_message(text, statements)?;
        // A leader appends entries before it sends them, so the log's length comes first. A follower's
        // acknowledgement explains its new length, so there the message comes first.
        if message.kind != MessageKind::AppendEntriesReply {
            statements.facts.extend(length_fact.take());
        }
        // Servers also send replies to themselves, which never cross the network.
        if message.from != message.to {
            let message = statements.message(message, None, None);
            let is_sent = fields.name.starts_with("Send");
            let fact = if is_sent {
                Claim::Sent(message)
            } else {
                Claim::Received(message)
            };
            statements.facts.push(fact);
        }
    }
    statements.facts.extend(length_fact);
    Ok(())
}

fn read_fields(event: &[u8]) -> Result<EtcdFields<'_>, Malformed> {
    let mut fields = EtcdFields::default();
    json::fields(event, |key, value| match (key, value) {
        ("name", JsonValue::Text(text)) => fields.name = text.into_owned(),
        ("nid", value) => fields.nid = value.as_name().map(str::to_string),
        ("role", JsonValue::Text(text)) => fields.role = text.into_owned(),
        ("log", value) => fields.log = value.as_u64().unwrap_or_default(),
        ("state", JsonValue::Object(text)) => fields.state = text,
        ("msg", JsonValue::Object(text)) => fields.msg = Some(text),
        ("conf", JsonValue::List(text)) => fields.conf = text,
        _ => (),
    })?;
    Ok(fields)
}

fn read_status(fields: &EtcdFields<'_>, statements: &mut Statements) -> Result<Status, Malformed> {
    let role = match fields.role.as_str() {
        "StateFollower" => Role::Follower,
        "StatePreCandidate" => Role::PreCandidate,
        "StateCandidate" => Role::Candidate,
        "StateLeader" => Role::Leader,
        _ => Role::Unknown,
    };
    let mut status = Status {
        role,
        last_index: fields.log,
        ..Status::default()
    };
    json::fields(fields.state, |key, value| match key {
        "term" => status.term = value.as_u64().unwrap_or_default(),
        "vote" => status.vote = value.as_name().unwrap_or_default().to_string(),
        "commit" => status.commit = value.as_u64().unwrap_or_default(),
        _ => (),
    })?;

    let mut lists = Vec::new();
    json::items(fields.conf, |value| lists.push(read_servers(&value, statements)))?;
    let mut lists = lists.into_iter();
    status.members = Members {
        voters: lists.next().unwrap_or_default(),
        old_voters: lists.next().unwrap_or_default(),
    };
    Ok(status)
}

/// Reads a `msg` object. etcd writes every field for every type, so those that would mislead are cleared.
fn read_message(text: &[u8], statements: &mut Statements) -> Result<Message, Malformed> {
    let mut message = Message::default();
    // Heartbeats, heartbeat replies and votes refer to no entry, but still have the fields, set to zero.
    let mut refers_to_entry = true;
    let mut entries = 0;
    json::fields(text, |key, value| match key {
        "type" => {
            let name = value.as_name().unwrap_or_default();
            refers_to_entry = !matches!(
                name,
                "MsgHeartbeat" | "MsgHeartbeatResp" | "MsgVoteResp" | "MsgPreVoteResp"
            );
            message.kind = message_kind(name);
        }
        "from" => message.from = value.as_name().and_then(|name| statements.server(name)),
        "to" => message.to = value.as_name().and_then(|name| statements.server(name)),
        "term" => message.term = value.as_u64(),
        "index" => message.index = value.as_u64(),
        "logTerm" => message.index_term = value.as_u64(),
        "entries" => entries = value.as_u64().unwrap_or_default(),
        "commit" => message.commit = value.as_u64(),
        "reject" => message.accepts = value.as_bool().map(|rejects| !rejects),
        _ => (),
    })?;

    match message.kind {
        MessageKind::InstallSnapshot => {
            // The library stores the snapshot's index in the field for the number of entries.
            message.index = Some(entries);
            message.index_term = None;
        }
        // Only these replies say whether the request was accepted.
        MessageKind::RequestVoteReply | MessageKind::PreVoteReply | MessageKind::AppendEntriesReply => (),
        _ => {
            message.accepts = None;
            message.entries = u32::try_from(entries).unwrap_or(u32::MAX);
        }
    }
    if !refers_to_entry {
        message.index = None;
        message.index_term = None;
    }
    Ok(message)
}

fn message_kind(name: &str) -> MessageKind {
    match name {
        "MsgPreVote" => MessageKind::PreVote,
        "MsgPreVoteResp" => MessageKind::PreVoteReply,
        "MsgVote" => MessageKind::RequestVote,
        "MsgVoteResp" => MessageKind::RequestVoteReply,
        "MsgApp" | "MsgHeartbeat" => MessageKind::AppendEntries,
        "MsgAppResp" | "MsgHeartbeatResp" => MessageKind::AppendEntriesReply,
        "MsgSnap" => MessageKind::InstallSnapshot,
        "MsgTimeoutNow" => MessageKind::TimeoutNow,
        _ => MessageKind::Other,
    }
}
