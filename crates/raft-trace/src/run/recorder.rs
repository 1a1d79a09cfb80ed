//! Writes the trace of a run. A server may tell its whole state in each answer; the trace gets what is new.

use std::fmt::{self, Write as _};

use serde_json::{Value, json};

use super::protocol::{read_entry, role_name, write_entries};
use super::script::Trigger;
use super::server::{Answer, Entry, Log, name};
use crate::Role;

pub(super) struct Recorder {
    pub(super) text: String,
    pub(super) servers: Vec<Shown>,
}

/// What the trace says of a server so far.
#[derive(Clone, Default)]
pub(super) struct Shown {
    pub(super) role: Role,
    pub(super) term: Option<u64>,
    pub(super) commit: Option<u64>,
    vote: Option<Option<String>>,
    snapshot: Option<u64>,
    log: Option<Log>,
}

impl Recorder {
    pub(super) fn new(seed: u64, servers: usize) -> Recorder {
        Recorder {
            text: format!("{{\"run\":\"seed {seed}\"}}\n"),
            servers: vec![Shown::default(); servers],
        }
    }

    /// Each of the fields begins with a comma.
    pub(super) fn line(&mut self, at_us: u64, server: usize, fields: impl fmt::Display) {
        let _ = writeln!(self.text, r#"{{"us":{at_us},"server":"S{}"{fields}}}"#, server + 1);
    }

    pub(super) fn note(&mut self, at_us: u64, server: usize, note: &str) {
        self.line(at_us, server, format_args!(r#","event":{}"#, json!(note)));
    }

    /// Until it starts again, only its log is remembered.
    pub(super) fn crash(&mut self, at_us: u64, server: usize) {
        let log = self.servers[server].log.take();
        self.servers[server] = Shown {
            role: Role::Down,
            log,
            ..Shown::default()
        };
        self.note(at_us, server, "crash");
    }

    /// Writes the state in an answer, after the fields that tell its cause. Returns what the server has done.
    pub(super) fn state(&mut self, at_us: u64, server: usize, mut line: String, answer: &Answer) -> Vec<Trigger> {
        let (shown, mut done) = (&mut self.servers[server], Vec::new());
        let mut add = |key: &str, value: Value| _ = write!(line, r#","{key}":{value}"#);
        let starts = shown.role == Role::Down;
        if starts {
            shown.role = Role::Follower;
        }
        let has_new_term = renew(&mut shown.term, answer.term.as_ref());
        // A reader takes a new term without a role or a vote for that of a follower that has not voted.
        if let Some(role) = answer.role.filter(|&role| role != shown.role || has_new_term) {
            shown.role = role;
            add("role", json!(role_name(role)));
            done.extend((role == Role::Leader).then_some(Trigger::Elected));
        } else if has_new_term && shown.role == Role::Leader {
            shown.role = Role::Follower;
        }
        if has_new_term {
            shown.vote = None;
            add("term", json!(shown.term));
        }
        if renew(&mut shown.vote, answer.vote.as_ref()) {
            add("vote", json!(shown.vote));
            let is_for_another = shown.vote.iter().flatten().any(|vote| *vote != name(server));
            done.extend(is_for_another.then_some(Trigger::Voted));
        }
        let has_new_snapshot = renew(&mut shown.snapshot, answer.snapshot.as_ref());
        if has_new_snapshot {
            add("snapshot", json!(shown.snapshot));
        }
        if let Some(log) = &answer.log
            && let Some((after, entries)) = shown.take_log(log, starts || has_new_snapshot)
        {
            add("after", json!(after));
            let mut entries = write_entries(entries);
            if after == 0 && log.entries.first().is_some_and(|entry| entry.term == 0) {
                entries[0] = json!({ "term": 0, "index": 1, "value": log.entries[0].value });
            }
            add("log", entries);
            done.extend((shown.role != Role::Leader).then_some(Trigger::Appended));
        }
        let commit = shown.commit.unwrap_or(0);
        if renew(&mut shown.commit, answer.commit.as_ref()) {
            add("commit", json!(shown.commit));
            done.extend((shown.role == Role::Leader && shown.commit > Some(commit)).then_some(Trigger::Committed));
        }
        if !line.is_empty() {
            self.line(at_us, server, line);
        }
        if starts { Vec::new() } else { done }
    }

    /// Writes the fields of a message that a trace knows.
    pub(super) fn send(&mut self, at_us: u64, [from, to]: [usize; 2], id: u64, message: &Value) {
        let mut line = format!(r#","send":{{"to":"S{}","id":{id}"#, to + 1);
        let mut add = |key: &str, value: &Value| _ = write!(line, r#","{key}":{value}"#);
        for key in ["type", "term", "ok", "index", "index_term", "commit", "entries"] {
            match (key, &message[key]) {
                ("type", value @ Value::String(_)) | ("ok", value @ Value::Bool(_)) => add(key, value),
                ("type" | "ok", _) => (),
                // Without logs, the reader works them out from these entries.
                ("entries", Value::Array(entries)) => {
                    let is_needed = self.servers[from].log.is_none();
                    let read = is_needed.then(|| entries.iter().map(read_entry).collect::<Option<Vec<_>>>());
                    add(
                        key,
                        &read.flatten().map_or(json!(entries.len()), |read| write_entries(&read)),
                    );
                }
                (_, value) if value.is_u64() => add(key, value),
                _ => (),
            }
        }
        self.line(at_us, from, line + "}");
    }
}

/// The field that says that a message has arrived (`receive`) or is lost (`lose`).
pub(super) fn arrival(key: &str, from: usize, id: u64) -> String {
    format!(r#","{key}":{{"from":"S{}","id":{id}}}"#, from + 1)
}

/// Takes a value if there is one. Returns whether it is new.
fn renew<T: Clone + PartialEq>(shown: &mut Option<T>, value: Option<&T>) -> bool {
    let is_new = value.is_some() && value != shown.as_ref();
    if is_new {
        *shown = value.cloned();
    }
    is_new
}

impl Shown {
    /// None if the server does not tell its log.
    pub(super) fn last_index(&self) -> Option<u64> {
        self.log
            .as_ref()
            .map(|log| log.after.saturating_add(log.entries.len() as u64))
    }

    /// Returns the entries that the trace lacks, and the index before them; none if the log is unchanged.
    fn take_log<'a>(&mut self, told: &'a Log, is_told_anew: bool) -> Option<(u64, &'a [Entry])> {
        let place = |log: &Log| {
            usize::try_from(told.after.checked_sub(log.after)?)
                .ok()
                .filter(|&at| at <= log.entries.len())
        };
        let (Some(place), Some(log), false) = (self.log.as_ref().and_then(place), &mut self.log, is_told_anew) else {
            self.log = Some(told.clone());
            return Some((told.after, &told.entries));
        };
        let same = log.entries[place..]
            .iter()
            .zip(&told.entries)
            .take_while(|(a, b)| a == b)
            .count();
        if place + same == log.entries.len() && same == told.entries.len() {
            return None;
        }
        log.entries.truncate(place + same);
        log.entries.extend_from_slice(&told.entries[same..]);
        Some((told.after.saturating_add(same as u64), &told.entries[same..]))
    }
}
