//! The state of a playground as a plain object for the surrounding page. Numbers that can exceed 2^53 are strings.
//!
//! The element's `snapshot()` method returns this object; it is unrelated to Raft's log snapshots. Other people's
//! scripts read the fields by name, so the types here copy the scene's data instead of exposing the scene's own types.

use std::rc::Rc;

use playground_session::lesson::homework_suffix;
use playground_session::model::{
    ClientView, LinkView, LogEntry, LogRow, MessageKind, MessageView, Property, Scene, ServerView, VoteState,
};
use playground_session::session::Session;
use playground_text::Locale;
use serde::{Serialize, Serializer};
use wasm_bindgen::JsValue;

use super::App;
use super::element_script::to_js;
use crate::ring::server::role_class;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Snapshot {
    now_us: u64,
    playing: bool,
    /// Whether playback is suspended because the playground is not visible.
    waiting: bool,
    /// Real time divided by cluster time.
    slowdown: f64,
    /// Whether the director sets the speed, which `slowdown` then only scales.
    paced: bool,
    lang: &'static str,
    seed: String,
    trace_hash: String,
    /// The server that keyboard shortcuts act on.
    selected: Option<u64>,
    /// The server that would receive a write.
    leader: Option<u64>,
    servers: Vec<ServerSnapshot>,
    /// The names that the author has given, including those of servers that have not been added.
    names: Vec<String>,
    /// The cut links, one `[from, to]` pair per direction.
    cut: Vec<[u64; 2]>,
    rules_off: Vec<&'static str>,
    example: Option<ExampleSnapshot>,
    /// The suffix that a link needs to keep the open homework task, and the student's name and answer.
    task: Option<String>,
    messages: Vec<MessageSnapshot>,
    clients: Vec<ClientSnapshot>,
    properties: Vec<PropertySnapshot>,
    /// The notable events, in words.
    story: Vec<String>,
    subtitle: Option<SubtitleSnapshot>,
}

#[derive(Serialize)]
struct SubtitleSnapshot {
    text: String,
    past: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ServerSnapshot {
    id: u64,
    name: String,
    role: &'static str,
    paused: bool,
    term: u64,
    leader: Option<u64>,
    voted_for: Option<u64>,
    /// The servers that have granted their vote to this one.
    votes: Vec<u64>,
    commit_index: u64,
    durable_index: u64,
    log: Vec<EntrySnapshot>,
    /// The state machine's keys and values.
    #[serde(serialize_with = "serialize_pairs")]
    state: Rc<[(Rc<str>, Rc<str>)]>,
    /// The leader's nextIndex for this server; `None` if no leader tracks it.
    next_index: Option<u64>,
    match_index: Option<u64>,
}

#[derive(Serialize)]
struct ExampleSnapshot {
    id: String,
    step: usize,
    steps: usize,
}

#[derive(Serialize)]
struct EntrySnapshot {
    index: u64,
    term: u64,
    label: String,
    committed: bool,
    durable: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct MessageSnapshot {
    id: u64,
    from: u64,
    to: u64,
    term: u64,
    kind: &'static str,
    sent_us: u64,
    arrives_us: u64,
    lost: bool,
    text: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ClientSnapshot {
    id: u64,
    /// The pending request: `x=8` for a write, or just the key for a read.
    waits_for: Option<String>,
    /// The server that the pending request was last sent to.
    asked: Option<u64>,
    tries: u64,
    queued: u64,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PropertySnapshot {
    name: String,
    holds: bool,
}

pub(crate) fn snapshot(app: &App) -> JsValue {
    let mut snapshot = without_logs(app);
    app.read(|_, scene, _| {
        for (server, row) in snapshot.servers.iter_mut().zip(scene.logs.iter()) {
            server.log = log_snapshot(row);
        }
    });
    to_js(&snapshot)
}

/// A snapshot with empty logs, whose cost does not grow with the history.
pub(crate) fn summary(app: &App) -> JsValue {
    to_js(&without_logs(app))
}

fn without_logs(app: &App) -> Snapshot {
    let now_us = app.now().us;
    let is_suspended = !app.viewport.lets_time_run();
    let mut snapshot = app.read(|session, scene, locale| Snapshot::of(now_us, is_suspended, session, scene, locale));
    snapshot.task = task_suffix(app);
    snapshot
}

/// The link suffix for the open homework, followed by the one for the student's answer. `None` if there is neither.
fn task_suffix(app: &App) -> Option<String> {
    let progress = app.panels.current_lesson();
    let homework = progress.and_then(|progress| homework_suffix(progress.lesson()));
    let answer = app.panels.hand_in(app.scene()).and_then(|hand_in| hand_in.suffix());
    match (homework, answer) {
        (Some(homework), Some(answer)) => Some(homework + &answer),
        (homework, answer) => homework.or(answer),
    }
}

impl Snapshot {
    /// Fills in everything except the logs and `task`, which depends on the panels rather than the scene.
    fn of(now_us: u64, is_suspended: bool, session: &Session, scene: &Scene, locale: Locale) -> Snapshot {
        let servers = scene.servers.iter().zip(scene.logs.iter());
        // An example no longer counts as open once the user has changed its cluster.
        let example = scene.example.as_ref().filter(|open| !open.has_left);
        Snapshot {
            now_us,
            playing: scene.playing,
            waiting: scene.playing && is_suspended,
            cut: cut_directions(&scene.links),
            rules_off: scene.cluster.off.iter().map(|rule| rule.id()).collect(),
            task: None,
            names: locale.names.given().iter().map(ToString::to_string).collect(),
            example: example.map(|open| ExampleSnapshot {
                id: open.example.id.to_string(),
                step: open.reached,
                steps: open.stop_count(),
            }),
            slowdown: scene.slowdown_milli as f64 / 1_000.0,
            paced: scene.is_paced,
            subtitle: scene.subtitle.as_ref().map(|subtitle| SubtitleSnapshot {
                text: subtitle.text.text(locale),
                past: subtitle.is_past,
            }),
            lang: locale.lang.tag(),
            seed: session.seed().to_string(),
            trace_hash: format!("{:016x}", session.trace_hash()),
            selected: scene.marked,
            leader: scene.leader,
            servers: servers
                .map(|(server, row)| server_snapshot(server, row, locale))
                .collect(),
            messages: scene
                .messages
                .iter()
                .map(|message| message_snapshot(message, locale))
                .collect(),
            clients: scene.clients.iter().map(client_snapshot).collect(),
            properties: scene
                .properties
                .iter()
                .map(|property| property_snapshot(property, locale))
                .collect(),
            story: scene.story.iter().map(|item| item.what.text(locale)).collect(),
        }
    }
}

fn cut_directions(links: &[LinkView]) -> Vec<[u64; 2]> {
    let mut cut = Vec::new();
    for link in links {
        if link.cut_a_to_b {
            cut.push([link.a, link.b]);
        }
        if link.cut_b_to_a {
            cut.push([link.b, link.a]);
        }
    }
    cut
}

fn log_snapshot(row: &LogRow) -> Vec<EntrySnapshot> {
    let entries = (row.first_index..).zip(row.entries.iter());
    entries.map(|(index, entry)| entry_snapshot(index, &entry)).collect()
}

fn server_snapshot(server: &ServerView, row: &LogRow, locale: Locale) -> ServerSnapshot {
    let granted = server.votes.iter().filter(|mark| mark.state == VoteState::Granted);
    ServerSnapshot {
        id: server.id,
        name: server.name.text(locale),
        role: role_class(server.role),
        paused: server.paused,
        term: server.term,
        leader: server.leader,
        voted_for: server.voted_for,
        votes: granted.map(|mark| mark.from).collect(),
        commit_index: row.commit_index,
        durable_index: row.durable_index,
        log: Vec::new(),
        state: Rc::clone(&row.state),
        next_index: row.progress.map(|progress| progress.next_index),
        match_index: row.progress.map(|progress| progress.match_index),
    }
}

fn entry_snapshot(index: u64, entry: &LogEntry) -> EntrySnapshot {
    EntrySnapshot {
        index,
        term: entry.term,
        label: entry.label.to_string(),
        committed: entry.committed,
        durable: entry.durable,
    }
}

fn message_snapshot(message: &MessageView, locale: Locale) -> MessageSnapshot {
    MessageSnapshot {
        id: message.id,
        from: message.from,
        to: message.to,
        term: message.term,
        kind: kind_name(message),
        sent_us: message.sent_us,
        arrives_us: message.arrives_us,
        lost: message.lost,
        text: message.text.text(locale),
    }
}

fn kind_name(message: &MessageView) -> &'static str {
    match message.kind {
        MessageKind::VoteRequest => "vote-request",
        MessageKind::VoteGranted => "vote-granted",
        MessageKind::VoteDenied => "vote-denied",
        MessageKind::Heartbeat => "heartbeat",
        MessageKind::Entries(_) => "entries",
        MessageKind::Accepted => "accepted",
        MessageKind::Rejected => "rejected",
        MessageKind::PreVoteRequest => "pre-vote-request",
        MessageKind::PreVoteGranted => "pre-vote-granted",
        MessageKind::PreVoteDenied => "pre-vote-denied",
        MessageKind::Snapshot => "snapshot",
        MessageKind::SnapshotReceived => "snapshot-received",
        MessageKind::TimeoutNow => "timeout-now",
        MessageKind::Request => "request",
        MessageKind::Answer => "answer",
        MessageKind::RequestRejected => "turned-away",
    }
}

fn client_snapshot(client: &ClientView) -> ClientSnapshot {
    let call = client.call.as_ref();
    ClientSnapshot {
        id: client.id,
        waits_for: call.map(|call| call.label.to_string()),
        asked: call.map(|call| call.asked),
        tries: call.map_or(0, |call| call.tries),
        queued: client.queued,
    }
}

fn property_snapshot(property: &Property, locale: Locale) -> PropertySnapshot {
    PropertySnapshot {
        name: property.name.text(locale),
        holds: property.violation.is_none(),
    }
}

/// Serializes pairs as the properties of one object.
fn serialize_pairs<S: Serializer>(pairs: &[(Rc<str>, Rc<str>)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().map(|(key, value)| (&**key, &**value)))
}
