//! Formats decisions, messages, disk writes and logs for the transcripts, the expected output of the test scripts.
//!
//! Notation: `3@2` is the position of entry 3, from term 2. An entry itself is written like a box of the
//! paper's figure 6: `2:x=3` for its term and command, and `2` alone for a no-op of term 2. Members are written in
//! braces: `{1,2,3}` are voters, `{1,2,3+4}` also has a learner, and `{1,2,3=>1,2,4}` is joint. A compacted log is
//! written `..2@1 2:x=3`: it begins after entry 2.

use std::fmt;

use raft_core::{
    AppendEntries, Body, Configuration, Entry, Index, InstallSnapshot, Log, Message, NodeId, Payload, Position,
    Progress, ProgressState, Reason, Role, Round, Rule, Seq, Snapshot, Write,
};

/// The name of a server, as the paper writes it.
pub(crate) struct S(pub(crate) NodeId);

impl fmt::Display for S {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

/// `* S1 VoteGranted { to: S2, term: 3 }`, followed by the switched-off rule that affected the decision, if any.
pub(crate) fn decision(id: NodeId, reason: &Reason, switched_off_rule: Option<Rule>) -> String {
    let reason = without_newtypes(&format!("{reason:?}"));
    let without = switched_off_rule.map_or(String::new(), |rule| format!(" without {}", rule.id()));
    format!("* {} {reason}{without}", S(id))
}

/// Shortens `Term(3)` to `3` and `NodeId(2)` to `S2` in `Debug` output.
fn without_newtypes(debug: &str) -> String {
    let shorten = |word: &str| match word.split_once('(') {
        Some(("NodeId", value)) => format!("S{}", value.replace(')', "")),
        Some((_, value)) => value.replace(')', ""),
        None => word.to_owned(),
    };
    debug.split_inclusive(' ').map(shorten).collect()
}

pub(crate) fn position(Position { term, index }: Position) -> String {
    format!("{index}@{term}")
}

fn command(payload: &Payload<String>) -> String {
    match payload {
        Payload::NoOp => "no-op".into(),
        Payload::Command(command) => command.clone(),
        Payload::Configuration(configuration) => format!("members {}", members(configuration)),
    }
}

/// `{1,2,3+4}`
pub(crate) fn members(configuration: &Configuration) -> String {
    let list = |ids: &[NodeId]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let mut text = list(configuration.voters());
    if configuration.is_joint() {
        text = format!("{}=>{text}", list(configuration.outgoing()));
    }
    if !configuration.learners().is_empty() {
        text = format!("{text}+{}", list(configuration.learners()));
    }
    format!("{{{text}}}")
}

fn entry(entry: &Entry<String>) -> String {
    match &entry.payload {
        Payload::NoOp => entry.term.to_string(),
        Payload::Command(command) => format!("{}:{command}", entry.term),
        Payload::Configuration(configuration) => format!("{}:{}", entry.term, members(configuration)),
    }
}

fn entries<'a>(entries: impl IntoIterator<Item = &'a Entry<String>>) -> String {
    let entries: Vec<String> = entries.into_iter().map(entry).collect();
    if entries.is_empty() {
        "empty".into()
    } else {
        entries.join(" ")
    }
}

pub(crate) fn log(log: &Log<String>) -> String {
    let entries = entries(log.iter_from(Index(1)).map(|(_, entry)| entry));
    match log.base() {
        Position { index: Index(0), .. } => entries,
        base => format!("..{} {entries}", position(base)),
    }
}

/// `snapshot up to 3@1 "abc"`, or nothing where there is none yet.
pub(crate) fn snapshot(Snapshot { last, data, .. }: &Snapshot) -> Option<String> {
    (last.index > Index(0)).then(|| format!("snapshot up to {} {}", position(*last), bytes(data)))
}

fn bytes(data: &[u8]) -> String {
    format!("{:?}", String::from_utf8_lossy(data))
}

pub(crate) fn vote(voted_for: Option<NodeId>) -> String {
    voted_for.map_or("no vote".into(), |id| format!("vote {}", S(id)))
}

pub(crate) fn role(role: &Role) -> &'static str {
    match role {
        Role::Follower(_) => "a follower",
        Role::PreCandidate(_) => "a pre-candidate",
        Role::Candidate(_) => "a candidate",
        Role::Leader(_) => "the leader",
    }
}

/// `S1 -> S2 RequestVote ...`
pub(crate) fn message(message: &Message<String>, shows_rounds: bool) -> String {
    let Message { from, to, term, .. } = message;
    let (name, content) = body(&message.body);
    let content = content.map_or(String::new(), |content| format!(", {content}"));
    let round = match round(&message.body) {
        Some(round) if shows_rounds => format!(", round {round}"),
        _ => String::new(),
    };
    format!("{} -> {} {name} term {term}{content}{round}", S(*from), S(*to))
}

fn round(body: &Body<String>) -> Option<Round> {
    match body {
        Body::AppendEntries(AppendEntries { round, .. })
        | Body::AppendEntriesReply { round, .. }
        | Body::AppendEntriesRejected { round, .. }
        | Body::InstallSnapshot(InstallSnapshot { round, .. })
        | Body::InstallSnapshotReply { round, .. } => Some(*round),
        Body::RequestPreVote { .. }
        | Body::RequestPreVoteReply { .. }
        | Body::RequestVote { .. }
        | Body::RequestVoteReply { .. }
        | Body::TimeoutNow => None,
    }
}

/// The words before the message's term, and the details after it, if any.
fn body(body: &Body<String>) -> (&'static str, Option<String>) {
    match body {
        Body::RequestPreVote { next_term, last } => {
            let content = format!("for term {next_term}, log ends at {}", position(*last));
            ("RequestPreVote", Some(content))
        }
        Body::RequestPreVoteReply {
            next_term,
            granted: true,
        } => ("pre-vote granted,", Some(format!("for term {next_term}"))),
        Body::RequestPreVoteReply {
            next_term,
            granted: false,
        } => ("pre-vote denied,", Some(format!("for term {next_term}"))),
        Body::RequestVote { last, transfer: false } => {
            ("RequestVote", Some(format!("log ends at {}", position(*last))))
        }
        Body::RequestVote { last, transfer: true } => {
            let content = format!("log ends at {}, started by TimeoutNow", position(*last));
            ("RequestVote", Some(content))
        }
        Body::RequestVoteReply { granted: true } => ("vote granted,", None),
        Body::RequestVoteReply { granted: false } => ("vote denied,", None),
        Body::AppendEntries(request) => {
            let AppendEntries { previous, commit, .. } = request;
            let entries = if request.entries.is_empty() {
                "no entries".into()
            } else {
                format!("entries {}", entries(&request.entries))
            };
            let reply = if request.expects_reply() {
                ""
            } else {
                ", needs no reply"
            };
            let content = format!("after {}: {entries}, commit {commit}{reply}", position(*previous));
            ("AppendEntries", Some(content))
        }
        Body::AppendEntriesReply { match_index, .. } => ("entries accepted,", Some(format!("match {match_index}"))),
        Body::AppendEntriesRejected {
            previous_index, hint, ..
        } => {
            let content = format!("after {previous_index}: the logs may match up to {}", position(*hint));
            ("entries rejected,", Some(content))
        }
        Body::InstallSnapshot(InstallSnapshot {
            last,
            configuration,
            offset,
            data,
            done,
            ..
        }) => {
            let end = if *done { ", last chunk" } else { "" };
            let content = format!(
                "up to {}, members {}, from byte {offset}: {}{end}",
                position(*last),
                members(configuration),
                bytes(data)
            );
            ("InstallSnapshot", Some(content))
        }
        Body::InstallSnapshotReply {
            last_index,
            next_offset,
            ..
        } => {
            let content = format!("up to {last_index}: {next_offset} bytes");
            ("snapshot chunk received,", Some(content))
        }
        Body::TimeoutNow => ("TimeoutNow", None),
    }
}

/// `S1 writes #2: ...`
pub(crate) fn write(server: NodeId, seq: Seq, write: &Write<String>) -> String {
    let mut parts = Vec::new();
    if let Some(hard_state) = &write.hard_state {
        parts.push(format!(
            "term {}, {}",
            hard_state.current_term,
            vote(hard_state.voted_for)
        ));
    }
    if let Some(write) = &write.snapshot {
        let what = snapshot(&write.snapshot).unwrap_or("no snapshot".into());
        parts.push(match write.keep_after {
            Some(index) => format!("{what}, keeps the log after {index}"),
            None => format!("{what}, replaces the log"),
        });
    }
    if let Some(suffix) = &write.suffix {
        let entries = entries(&suffix.entries);
        parts.push(format!("log from {}: {entries}", suffix.first_index));
    }
    format!("{} writes #{seq}: {}", S(server), parts.join("; "))
}

pub(crate) fn apply(server: NodeId, index: Index, entry: &Entry<String>) -> String {
    format!(
        "{} applies {index}@{} {}",
        S(server),
        entry.term,
        command(&entry.payload)
    )
}

pub(crate) fn progress(id: NodeId, progress: &Progress) -> String {
    let Progress {
        next_index,
        match_index,
        state,
        ..
    } = progress;
    let state = match state {
        ProgressState::Probe { waiting: false } => "probe".into(),
        ProgressState::Probe { waiting: true } => "probe, waits for a reply".into(),
        ProgressState::Replicate { in_flight } => format!("replicate, {} in flight", in_flight.len()),
        ProgressState::Snapshot { snapshot, offset, .. } => {
            format!("snapshot up to {}, from byte {offset}", position(snapshot.last))
        }
    };
    format!("{}: next {next_index}, match {match_index}, {state}", S(id))
}
