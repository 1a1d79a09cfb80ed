//! Writes a history as a trace, in the format of `docs/traces.md`, which any implementation of Raft can write.
//!
//! Each line describes what changed on one server. Messages carry their ID, so that a reader can match each arrival to
//! its send.
//!
//! A line is a JSON object such as `{"t":0.250000,"server":"S1","role":"leader"}`. The helpers return its fields after
//! the first two as text, each with a leading comma, so that they can simply be concatenated.
//!
//! The writer replays the recording and keeps a `TracedState` for each server: what the trace has said about it so far.
//! After each step it compares the servers with those states and writes only the differences.

use std::fmt::Write as _;

use raft_core::{AppendEntries, Body, Configuration, Entry, Index, Log, Message, NodeId, Payload, Role, Term};

use crate::Replayer;
use crate::{Event, EventKind, InitialDisk, MessageId, Moment, Packet, Recording, Server, World, kv};

impl Recording {
    /// Writes the history up to a moment as a trace. After each step, `write` receives the world and that step's lines,
    /// which may be empty.
    pub fn write_trace(&self, end: Moment, mut write: impl FnMut(&World, &str)) {
        let mut writer = TraceWriter::new(self, end);
        while let Some(lines) = writer.next_step() {
            write(writer.world(), &lines);
        }
    }
}

/// Writes a trace step by step, for a caller that cannot wait for [`Recording::write_trace`].
pub struct TraceWriter<'a> {
    recording: &'a Recording,
    end: Moment,
    player: Replayer,
    /// The events with which the cluster has started, until they have been written.
    initial_events: Option<Vec<Event>>,
    traced: Vec<TracedState>,
}

impl<'a> TraceWriter<'a> {
    /// Begins the trace of the history up to a moment.
    #[must_use]
    pub fn new(recording: &'a Recording, end: Moment) -> TraceWriter<'a> {
        let mut events = Vec::new();
        TraceWriter {
            player: Replayer::with_observer(recording, &mut events),
            initial_events: Some(events),
            traced: Vec::new(),
            recording,
            end,
        }
    }

    /// The lines of the next step, which may be empty. Returns `None` at the end.
    pub fn next_step(&mut self) -> Option<String> {
        let events = self.initial_events.take().or_else(|| {
            let mut events = Vec::new();
            let has_stepped = self.world().steps() < self.end.step && self.player.step(self.recording, &mut events);
            has_stepped.then_some(events)
        })?;
        Some(trace_step(&self.player.world, &events, &mut self.traced))
    }

    /// The cluster after the steps that have been written.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.player.world
    }
}

/// A server's state according to the lines written so far. `None` means that a field has yet to be written.
#[derive(Clone, Default)]
struct TracedState {
    role: Option<&'static str>,
    term: Option<Term>,
    /// `Some(None)` once the trace has said that the server has not voted.
    vote: Option<Option<NodeId>>,
    commit: Option<Index>,
    /// The index up to which the log has been compacted.
    snapshot: Index,
    log: Log<kv::Command>,
    members: Option<Configuration>,
    /// The servers that this server's messages cannot reach.
    cut: Vec<NodeId>,
}

impl TracedState {
    /// Forgets the fields that must be written again when the server starts. Its log and its cut links carry over.
    fn reset_for_start(&mut self) {
        self.role = None;
        self.term = None;
        self.vote = None;
        self.commit = None;
        self.members = None;
    }
}

/// One line of the trace, without its time.
struct Line {
    server: NodeId,
    fields: String,
}

/// The trace lines for one step. `traced` has each server's state, in ID order, and is brought up to date.
fn trace_step(world: &World, events: &[Event], traced: &mut Vec<TracedState>) -> String {
    // The step may have added servers.
    traced.resize(world.servers().len(), TracedState::default());

    // Causes come before effects: what happened to a server, how its state changed, and then what it sent.
    let mut lines = trace_events(events, traced);
    add_state_changes(&mut lines, world, events, traced);
    // Only a command can cut or heal a link.
    if events.iter().any(|event| matches!(event.kind, EventKind::Commanded(_))) {
        lines.extend(trace_cuts(world, traced));
    }
    for event in events {
        if let EventKind::Sent { message, .. } | EventKind::Duplicated { message, .. } = event.kind
            && let Some(server) = event.server
            && let Some(fields) = send_field(world, message)
        {
            lines.push(Line { server, fields });
        }
    }

    format_lines(lines, world.now().0)
}

/// Formats each line as a JSON object, with the time in seconds.
fn format_lines(lines: Vec<Line>, now_us: u64) -> String {
    let mut text = String::new();
    let seconds = now_us / 1_000_000;
    let us = now_us % 1_000_000;
    for Line { server, fields } in lines {
        let _ = writeln!(text, r#"{{"t":{seconds}.{us:06},"server":"S{server}"{fields}}}"#);
    }
    text
}

/// A line for each thing that has happened to a server: a start, a crash, a pause, or a message's arrival or loss.
fn trace_events(events: &[Event], traced: &mut [TracedState]) -> Vec<Line> {
    let mut lines = Vec::new();
    for event in events {
        let Some(server) = event.server else { continue };
        let fields = match &event.kind {
            EventKind::Started { .. } => {
                traced[server.0 as usize - 1].reset_for_start();
                r#","event":"start""#.to_string()
            }
            EventKind::Crashed { .. } => r#","event":"crash""#.to_string(),
            EventKind::Paused => r#","event":"pause""#.to_string(),
            EventKind::Resumed => r#","event":"resume""#.to_string(),
            EventKind::Delivered { message, from } => format!(r#","receive":{{"from":"S{from}","id":{}}}"#, message.0),
            EventKind::Lost { message, from } | EventKind::Undeliverable { message, from } => {
                format!(r#","lose":{{"from":"S{from}","id":{}}}"#, message.0)
            }
            _ => continue,
        };
        lines.push(Line { server, fields });
    }
    lines
}

/// Adds the changes in each server's state to that server's first line, or to a new one if it has none.
fn add_state_changes(lines: &mut Vec<Line>, world: &World, events: &[Event], traced: &mut [TracedState]) {
    for server in world.servers() {
        // An event without a server can affect any of them.
        let concerns_server = |event: &Event| event.server.is_none_or(|id| id == server.id());
        if !events.iter().any(concerns_server) {
            continue;
        }

        let traced = &mut traced[server.id().0 as usize - 1];
        let mut fields = trace_node(server, traced);
        // Comparing long logs after each step would take most of the time.
        if events
            .iter()
            .any(|event| concerns_server(event) && may_change_log(&event.kind))
        {
            fields += &trace_log(server.log(), traced);
        }
        if fields.is_empty() {
            continue;
        }

        let server = server.id();
        match lines.iter_mut().find(|line| line.server == server) {
            Some(line) => line.fields += &fields,
            None => lines.push(Line { server, fields }),
        }
    }
}

/// A line for each server whose cut links differ from `traced`, which is brought up to date.
fn trace_cuts(world: &World, traced: &mut [TracedState]) -> Vec<Line> {
    let ids = || world.servers().iter().map(Server::id);
    let mut lines = Vec::new();
    for (from, traced) in ids().zip(traced) {
        let cut: Vec<NodeId> = ids().filter(|&to| world.network().is_cut(from, to)).collect();
        if cut != traced.cut {
            lines.push(Line {
                server: from,
                fields: format!(r#","cut":{}"#, json_names(&cut)),
            });
            traced.cut = cut;
        }
    }
    lines
}

/// The fields for a running server's role, term, vote, commit index and members, where they differ from `traced`. Each
/// `replace` below updates `traced` and returns the old value for the comparison.
fn trace_node(server: &Server, traced: &mut TracedState) -> String {
    let mut fields = String::new();
    let Some(node) = server.node() else { return fields };

    let role = match node.role() {
        Role::Follower(_) => "follower",
        Role::PreCandidate(_) => "pre-candidate",
        Role::Candidate(_) => "candidate",
        Role::Leader(_) => "leader",
    };
    if traced.role.replace(role) != Some(role) {
        let _ = write!(fields, r#","role":"{role}""#);
    }

    let term = node.current_term();
    let vote = node.voted_for();
    let commit = node.commit_index();
    let has_new_term = traced.term.replace(term) != Some(term);
    if has_new_term {
        let _ = write!(fields, r#","term":{term}"#);
    }
    // A vote belongs to a term, so a new term restates it even if the candidate is the same.
    let has_new_vote = traced.vote.replace(vote) != Some(vote);
    if has_new_vote || has_new_term {
        let _ = match vote {
            Some(candidate) => write!(fields, r#","vote":"S{candidate}""#),
            None => write!(fields, r#","vote":null"#),
        };
    }
    if traced.commit.replace(commit) != Some(commit) {
        let _ = write!(fields, r#","commit":{commit}"#);
    }

    let members = node.configuration();
    if traced.members.as_ref() != Some(members) {
        traced.members = Some(members.clone());
        let _ = write!(fields, r#","members":{}"#, json_names(members.voters()));
        if members.is_joint() {
            let _ = write!(fields, r#","old_members":{}"#, json_names(members.outgoing()));
        }
    }
    fields
}

/// Whether this event can change a server's log.
fn may_change_log(event: &EventKind) -> bool {
    matches!(
        event,
        EventKind::WriteIssued { .. }
            | EventKind::Restored { .. }
            | EventKind::Crashed { .. }
            | EventKind::Started { .. }
            | EventKind::Commanded(_)
    )
}

/// The fields for a new snapshot and for the part of the log that differs from `traced`, which is brought up to date.
fn trace_log(log: &Log<kv::Command>, traced: &mut TracedState) -> String {
    let mut fields = String::new();
    let snapshot = log.base().index;
    if snapshot != traced.snapshot {
        traced.snapshot = snapshot;
        let _ = write!(fields, r#","snapshot":{snapshot}"#);
    }

    // `"after":3,"log":[…]` replaces everything after entry 3. An empty list only truncates the log.
    let last_unchanged = log.agrees_until(&traced.log).max(snapshot);
    let has_new_entries = last_unchanged < log.last_index();
    let has_lost_entries = last_unchanged < traced.log.last_index();
    if has_new_entries || has_lost_entries {
        let _ = write!(fields, r#","after":{last_unchanged},"log":["#);
        for (index, entry) in log.iter_from(last_unchanged.next()) {
            let comma = if index == last_unchanged.next() { "" } else { "," };
            let _ = write!(
                fields,
                r#"{comma}{{"term":{},"value":{}}}"#,
                entry.term,
                entry_value(entry)
            );
        }
        fields.push(']');
    }
    traced.log = log.clone();
    fields
}

/// Describes an entry as text. The text distinguishes entries from the same term, because a term can have two leaders
/// if rules are switched off.
fn entry_value(entry: &Entry<kv::Command>) -> String {
    let text = match &entry.payload {
        Payload::NoOp => "no-op".to_string(),
        Payload::Configuration(members) => {
            let names = |ids: &[NodeId]| ids.iter().map(|id| format!(" S{id}")).collect::<String>();
            let mut text = format!("members:{}", names(members.voters()));
            for (role, ids) in [("old", members.outgoing()), ("learners", members.learners())] {
                if !ids.is_empty() {
                    text += &format!("; {role}:{}", names(ids));
                }
            }
            text
        }
        Payload::Command(command) => {
            let written = match &command.write {
                kv::Write::Put { key, value } => format!("{key}={value}"),
                kv::Write::CompareAndSet { key, expected, value } => {
                    format!("{key}={value} if {}", expected.as_deref().unwrap_or("missing"))
                }
            };
            match command.client {
                // No real client wrote the entries that a server starts with.
                InitialDisk::CLIENT => written,
                client => format!("{written} (client {}, call {})", client.0, command.serial.0),
            }
        }
    };
    json_string(&text)
}

fn json_string(text: &str) -> String {
    let mut quoted = String::from('"');
    for letter in text.chars() {
        match letter {
            '"' | '\\' => quoted.extend(['\\', letter]),
            letter if letter < ' ' => {
                let _ = write!(quoted, "\\u{:04x}", u32::from(letter));
            }
            letter => quoted.push(letter),
        }
    }
    quoted.push('"');
    quoted
}

fn json_names(ids: &[NodeId]) -> String {
    let names: Vec<String> = ids.iter().map(|id| format!(r#""S{id}""#)).collect();
    format!("[{}]", names.join(","))
}

/// The `send` field for a message that has just been sent, or `None` unless it is a Raft message in flight.
fn send_field(world: &World, id: MessageId) -> Option<String> {
    let in_flight = world.in_flight().find(|in_flight| in_flight.id == id)?;
    let Packet::Raft(Message { to, term, body, .. }) = &in_flight.packet else {
        return None;
    };
    let position =
        |position: &raft_core::Position| format!(r#","index":{},"index_term":{}"#, position.index, position.term);
    let (name, rest) = match body {
        Body::RequestPreVote { last, .. } => ("PreVote", position(last)),
        Body::RequestPreVoteReply { granted, .. } => ("PreVoteReply", format!(r#","ok":{granted}"#)),
        Body::RequestVote { last, .. } => ("RequestVote", position(last)),
        Body::RequestVoteReply { granted } => ("RequestVoteReply", format!(r#","ok":{granted}"#)),
        Body::AppendEntries(AppendEntries {
            previous,
            entries,
            commit,
            ..
        }) => {
            let previous = position(previous);
            let entries = entries.len();
            let rest = format!(r#"{previous},"entries":{entries},"commit":{commit}"#);
            ("AppendEntries", rest)
        }
        Body::AppendEntriesReply { match_index, .. } => {
            ("AppendEntriesReply", format!(r#","ok":true,"index":{match_index}"#))
        }
        Body::AppendEntriesRejected { hint, .. } => {
            ("AppendEntriesReply", format!(r#","ok":false,"index":{}"#, hint.index))
        }
        // A removed server that asks for votes learns of its removal through an `InstallSnapshot`. The sender need not
        // be the leader, so the trace shows a denied vote instead.
        Body::InstallSnapshot(report) if report.is_configuration_report() => {
            ("RequestVoteReply", r#","ok":false"#.to_owned())
        }
        Body::InstallSnapshot(snapshot) => ("InstallSnapshot", position(&snapshot.last)),
        Body::InstallSnapshotReply { last_index, .. } => ("InstallSnapshotReply", format!(r#","index":{last_index}"#)),
        Body::TimeoutNow => ("TimeoutNow", String::new()),
    };
    let id = id.0;
    Some(format!(
        r#","send":{{"type":"{name}","to":"S{to}","id":{id},"term":{term}{rest}}}"#
    ))
}
