//! Writes a history as a trace, in the format of `docs/traces.md`, which any implementation of Raft can write.
//!
//! Each line describes what changed on one server. Messages carry their ID, so that a reader can match each arrival to
//! its send.
//!
//! A line is a JSON object such as `{"t":0.25,"server":"S1","role":"leader"}`. The helpers return its fields after the
//! first two.
//!
//! The writer replays the recording and keeps a `TracedState` for each server: what the trace has said about it so far.
//! After each step it compares the servers with those states and writes only the differences.

mod object;

use raft_core::{Body, Configuration, Entry, Index, Log, Message, NodeId, Payload, Position, Role, Term};

use self::object::Object;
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
    fields: Object,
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
            && let Some(sent) = sent_message(world, message)
        {
            let fields = Object::of("send", sent);
            lines.push(Line { server, fields });
        }
    }

    format_lines(lines, world.now().0)
}

/// Formats each line as a JSON object, with the time in seconds.
fn format_lines(lines: Vec<Line>, now_us: u64) -> String {
    let mut text = String::new();
    for Line { server, fields } in lines {
        let mut line = Object::of("t", now_us as f64 / 1e6).with("server", name(server));
        line.append(fields);
        text += &serde_json::to_string(&line).expect("all keys are strings");
        text.push('\n');
    }
    text
}

/// A line for each thing that has happened to a server: a start, a crash, a pause, or a message's arrival or loss.
fn trace_events(events: &[Event], traced: &mut [TracedState]) -> Vec<Line> {
    let arrival = |from: NodeId, message: MessageId| Object::of("from", name(from)).with("id", message.0);
    let mut lines = Vec::new();
    for event in events {
        let Some(server) = event.server else { continue };
        let fields = match event.kind {
            EventKind::Started { .. } => {
                traced[server.0 as usize - 1].reset_for_start();
                Object::of("event", "start")
            }
            EventKind::Crashed { .. } => Object::of("event", "crash"),
            EventKind::Paused => Object::of("event", "pause"),
            EventKind::Resumed => Object::of("event", "resume"),
            EventKind::Delivered { message, from } => Object::of("receive", arrival(from, message)),
            EventKind::Lost { message, from } | EventKind::Undeliverable { message, from } => {
                Object::of("lose", arrival(from, message))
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
            fields.append(trace_log(server.log(), traced));
        }
        if fields.is_empty() {
            continue;
        }

        let server = server.id();
        match lines.iter_mut().find(|line| line.server == server) {
            Some(line) => line.fields.append(fields),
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
                fields: Object::of("cut", names(&cut)),
            });
            traced.cut = cut;
        }
    }
    lines
}

/// The fields for a running server's role, term, vote, commit index and members, where they differ from `traced`. Each
/// `replace` below updates `traced` and returns the old value for the comparison.
fn trace_node(server: &Server, traced: &mut TracedState) -> Object {
    let mut fields = Object::default();
    let Some(node) = server.node() else { return fields };

    let role = match node.role() {
        Role::Follower(_) => "follower",
        Role::PreCandidate(_) => "pre-candidate",
        Role::Candidate(_) => "candidate",
        Role::Leader(_) => "leader",
    };
    if traced.role.replace(role) != Some(role) {
        fields.add("role", role);
    }

    let term = node.current_term();
    let vote = node.voted_for();
    let commit = node.commit_index();
    let has_new_term = traced.term.replace(term) != Some(term);
    if has_new_term {
        fields.add("term", term.0);
    }
    // A vote belongs to a term, so a new term restates it even if the candidate is the same.
    let has_new_vote = traced.vote.replace(vote) != Some(vote);
    if has_new_vote || has_new_term {
        fields.add("vote", vote.map(name));
    }
    if traced.commit.replace(commit) != Some(commit) {
        fields.add("commit", commit.0);
    }

    let members = node.configuration();
    if traced.members.as_ref() != Some(members) {
        traced.members = Some(members.clone());
        fields.add("members", names(members.voters()));
        if members.is_joint() {
            fields.add("old_members", names(members.outgoing()));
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
fn trace_log(log: &Log<kv::Command>, traced: &mut TracedState) -> Object {
    let mut fields = Object::default();
    let snapshot = log.base().index;
    if snapshot != traced.snapshot {
        traced.snapshot = snapshot;
        fields.add("snapshot", snapshot.0);
    }

    // `"after":3,"log":[…]` replaces everything after entry 3. An empty list only truncates the log.
    let last_unchanged = log.agrees_until(&traced.log).max(snapshot);
    let has_new_entries = last_unchanged < log.last_index();
    let has_lost_entries = last_unchanged < traced.log.last_index();
    if has_new_entries || has_lost_entries {
        let entries: Vec<Object> = log
            .iter_from(last_unchanged.next())
            .map(|(_, entry)| Object::of("term", entry.term.0).with("value", entry_value(entry)))
            .collect();
        fields.add("after", last_unchanged.0);
        fields.add("log", entries);
    }
    traced.log = log.clone();
    fields
}

/// Describes an entry as text. The text distinguishes entries from the same term, because a term can have two leaders
/// if rules are switched off.
fn entry_value(entry: &Entry<kv::Command>) -> String {
    match &entry.payload {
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
    }
}

/// A message that has just been sent, or `None` unless it is a Raft message in flight.
fn sent_message(world: &World, id: MessageId) -> Option<Object> {
    let in_flight = world.in_flight().find(|in_flight| in_flight.id == id)?;
    let Packet::Raft(Message { to, term, body, .. }) = &in_flight.packet else {
        return None;
    };
    let message = |kind: &str| {
        Object::of("type", kind)
            .with("to", name(*to))
            .with("id", id.0)
            .with("term", term.0)
    };
    let request = |kind, at: Position| message(kind).with("index", at.index.0).with("index_term", at.term.0);
    let reply = |kind, ok: bool| message(kind).with("ok", ok);
    Some(match body {
        Body::RequestPreVote { last, .. } => request("PreVote", *last),
        Body::RequestPreVoteReply { granted, .. } => reply("PreVoteReply", *granted),
        Body::RequestVote { last, .. } => request("RequestVote", *last),
        Body::RequestVoteReply { granted } => reply("RequestVoteReply", *granted),
        Body::AppendEntries(append) => request("AppendEntries", append.previous)
            .with("entries", append.entries.len())
            .with("commit", append.commit.0),
        Body::AppendEntriesReply { match_index, .. } => reply("AppendEntriesReply", true).with("index", match_index.0),
        Body::AppendEntriesRejected { hint, .. } => reply("AppendEntriesReply", false).with("index", hint.index.0),
        // A removed server that asks for votes learns of its removal through an `InstallSnapshot`. The sender need not
        // be the leader, so the trace shows a denied vote instead.
        Body::InstallSnapshot(report) if report.is_configuration_report() => reply("RequestVoteReply", false),
        Body::InstallSnapshot(snapshot) => request("InstallSnapshot", snapshot.last),
        Body::InstallSnapshotReply { last_index, .. } => message("InstallSnapshotReply").with("index", last_index.0),
        Body::TimeoutNow => message("TimeoutNow"),
    })
}

fn name(server: NodeId) -> String {
    format!("S{server}")
}

fn names(servers: &[NodeId]) -> Vec<String> {
    servers.iter().copied().map(name).collect()
}
