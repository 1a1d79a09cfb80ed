//! Writes a run's trace, one JSON object per line.
//!
//! A server may report its whole state in every answer. The recorder remembers what the trace already says about each
//! server, and writes only the changes. Some changes, such as winning an election, are triggers: moments for which a
//! step of the script can wait. For example, an answer in which only the role has changed becomes:
//!
//! ```text
//! {"us":180000,"server":"S1","role":"leader"}
//! ```

use raft_trace_check::Role;
use serde_json::{Value, json};

use crate::protocol::{read_entry, role_name, write_entries};
use crate::script::Trigger;
use crate::server::{Answer, Entry, Log, name};
use crate::trace_line::{ChangedState, Line, Occurrence, SentMessage};

pub(crate) struct Recorder {
    /// The trace so far.
    pub(crate) text: String,
    pub(crate) servers: Vec<TracedState>,
}

/// A server's state as recorded in the trace so far. A field is `None` until the server reports it.
#[derive(Clone, Default)]
pub(crate) struct TracedState {
    pub(crate) role: Role,
    /// Until the server reports a role, `role` is only what a reader of the trace would assume.
    pub(crate) has_shown_role: bool,
    pub(crate) term: Option<u64>,
    pub(crate) commit: Option<u64>,
    /// `None` if the vote is unknown, and `Some(None)` if the server has not voted.
    vote: Option<Option<String>>,
    /// The last index that the server's snapshot covers.
    snapshot: Option<u64>,
    log: Option<Log>,
}

/// What one answer has changed.
#[derive(Default)]
struct Changes {
    state: ChangedState,
    triggers: Vec<Trigger>,
}

impl Recorder {
    pub(crate) fn new(seed: u64, servers: usize) -> Recorder {
        Recorder {
            text: json!({ "run": format!("seed {seed}") }).to_string() + "\n",
            servers: vec![TracedState::default(); servers],
        }
    }

    pub(crate) fn write(&mut self, at_us: u64, server: usize, occurrence: Occurrence<'_>) {
        self.text += &Line::new(at_us, server, Some(occurrence)).to_json();
    }

    pub(crate) fn write_note(&mut self, at_us: u64, server: usize, note: &str) {
        self.write(at_us, server, Occurrence::Event(note.to_owned()));
    }

    /// Records a crash. Only the server's log is remembered until it restarts.
    pub(crate) fn write_crash(&mut self, at_us: u64, server: usize) {
        let log = self.servers[server].log.take();
        self.servers[server] = TracedState {
            role: Role::Down,
            log,
            ..TracedState::default()
        };
        self.write_note(at_us, server, "crash");
    }

    /// Writes what an answer has changed in the server's state, and returns the triggers that these changes fire.
    pub(crate) fn write_state(
        &mut self,
        at_us: u64,
        server: usize,
        cause: Option<Occurrence<'_>>,
        answer: &Answer,
    ) -> Vec<Trigger> {
        let traced = &mut self.servers[server];
        let is_starting = traced.role == Role::Down;
        if is_starting {
            traced.role = Role::Follower;
        }

        // The role and the term come first, because the other updates depend on them.
        let mut changes = Changes::default();
        traced.update_role_and_term(answer, &mut changes);
        traced.update_vote(server, answer, &mut changes);
        traced.update_log(answer, is_starting, &mut changes);
        traced.update_commit(answer, &mut changes);

        if cause.is_some() || changes.state != ChangedState::default() {
            let line = Line {
                state: changes.state,
                ..Line::new(at_us, server, cause)
            };
            self.text += &line.to_json();
        }
        // A server that starts only restores its state, which triggers nothing.
        if is_starting { Vec::new() } else { changes.triggers }
    }

    /// Writes a message, keeping only the fields that the trace format defines and that have the right type.
    pub(crate) fn write_message(&mut self, at_us: u64, from: usize, to: usize, id: u64, message: &Value) {
        let sent = SentMessage {
            to: name(to),
            id,
            kind: message["type"].as_str(),
            term: message["term"].as_u64(),
            ok: message["ok"].as_bool(),
            index: message["index"].as_u64(),
            index_term: message["index_term"].as_u64(),
            commit: message["commit"].as_u64(),
            entries: match &message["entries"] {
                Value::Array(entries) => Some(self.entries_or_count(from, entries)),
                count => count.as_u64().map(Value::from),
            },
        };
        let line = Line {
            source: message["sent_at"].as_str(),
            ..Line::new(at_us, from, Some(Occurrence::Send(sent)))
        };
        self.text += &line.to_json();
    }

    /// A message's entries are listed only if the sender does not report its log, so that a reader can infer the log.
    fn entries_or_count(&self, sender: usize, entries: &[Value]) -> Value {
        if self.servers[sender].log.is_none()
            && let Some(entries) = entries.iter().map(read_entry).collect::<Option<Vec<_>>>()
        {
            return write_entries(&entries);
        }
        json!(entries.len())
    }
}

/// Stores the value, if any. Returns whether it has changed.
fn update<T: Clone + PartialEq>(traced: &mut Option<T>, value: Option<&T>) -> bool {
    let is_new = value.is_some() && value != traced.as_ref();
    if is_new {
        *traced = value.cloned();
    }
    is_new
}

impl TracedState {
    /// `None` if the server does not report its log.
    pub(crate) fn last_index(&self) -> Option<u64> {
        self.log
            .as_ref()
            .map(|log| log.after.saturating_add(log.entries.len() as u64))
    }

    /// The term and index of the server's last entry. The term is unknown if a snapshot has replaced the entry.
    pub(crate) fn last_entry(&self) -> Option<(Option<u64>, u64)> {
        let last = self.last_index()?;
        Some((self.entry(last).map(|entry| entry.term), last))
    }

    /// Whether this server is known to lack the leader's last committed entry.
    pub(crate) fn lacks_commit_of(&self, leader: &TracedState) -> bool {
        let (Some(log), Some(index)) = (&self.log, leader.commit) else {
            return false;
        };
        match (self.entry(index), leader.entry(index)) {
            (Some(mine), Some(theirs)) => mine.term != theirs.term,
            // The leader's entry is unknown, so there is nothing to compare with.
            (Some(_), None) => false,
            // An entry before the known log is not missing: a snapshot may cover it.
            (None, _) => index > log.after,
        }
    }

    /// The entry at a log index, if it is known. `log.entries[0]` has the index `log.after + 1`.
    fn entry(&self, index: u64) -> Option<&Entry> {
        let log = self.log.as_ref()?;
        let offset = index.checked_sub(log.after)?.checked_sub(1)?;
        log.entries.get(usize::try_from(offset).ok()?)
    }

    /// A reader treats a new term without a role or vote as a follower that has not voted. In a new term, the role and
    /// the vote are therefore written even if they are the same as before.
    fn update_role_and_term(&mut self, answer: &Answer, changes: &mut Changes) {
        self.has_shown_role |= answer.role.is_some();
        let has_new_term = update(&mut self.term, answer.term.as_ref());
        if let Some(role) = answer.role
            && (role != self.role || has_new_term)
        {
            self.role = role;
            changes.state.role = Some(role_name(role));
            if role == Role::Leader {
                changes.triggers.push(Trigger::Elected);
            }
        } else if has_new_term && self.role == Role::Leader {
            // The server reports no role, but a leadership ends with its term.
            self.role = Role::Follower;
        }

        if has_new_term {
            // Forget the vote, so that `update_vote` writes it again.
            self.vote = None;
            changes.state.term = self.term;
        }
    }

    /// Records a new vote. A server's vote for itself is not a trigger.
    fn update_vote(&mut self, server: usize, answer: &Answer, changes: &mut Changes) {
        let has_new_vote = update(&mut self.vote, answer.vote.as_ref());
        if !has_new_vote {
            return;
        }
        changes.state.vote = self.vote.clone();
        if let Some(Some(candidate)) = &self.vote
            && *candidate != name(server)
        {
            changes.triggers.push(Trigger::Voted);
        }
    }

    /// Records the end of the log that has changed. After a start or a new snapshot, records the whole reported log.
    fn update_log(&mut self, answer: &Answer, is_starting: bool, changes: &mut Changes) {
        let has_new_snapshot = update(&mut self.snapshot, answer.snapshot.as_ref());
        if has_new_snapshot {
            changes.state.snapshot = self.snapshot;
        }

        let Some(log) = &answer.log else { return };
        if is_starting || has_new_snapshot {
            self.log = None;
        }
        let Some((after, entries)) = self.merge_log(log) else {
            return;
        };

        let mut entries = write_entries(entries);
        // Without its index, a first entry from term 0 could be read as a placeholder at index 0.
        if after == 0 && log.entries.first().is_some_and(|entry| entry.term == 0) {
            entries[0] = json!({ "term": 0, "index": 1, "value": log.entries[0].value });
        }
        changes.state.after = Some(after);
        changes.state.log = Some(entries);
        if self.role != Role::Leader {
            changes.triggers.push(Trigger::Appended);
        }
    }

    fn update_commit(&mut self, answer: &Answer, changes: &mut Changes) {
        let old_commit = self.commit.unwrap_or(0);
        let has_new_commit = update(&mut self.commit, answer.commit.as_ref());
        if !has_new_commit {
            return;
        }
        changes.state.commit = self.commit;
        if self.role == Role::Leader && self.commit.is_some_and(|commit| commit > old_commit) {
            changes.triggers.push(Trigger::Committed);
        }
    }

    /// Replaces the end of the known log with the reported entries. Returns the index after which the log has changed
    /// and the entries that follow it, or `None` if the log is unchanged.
    fn merge_log<'a>(&mut self, reported: &'a Log) -> Option<(u64, &'a [Entry])> {
        let (Some(offset), Some(log)) = (self.offset_after(reported.after), &mut self.log) else {
            // No log is known, or the reported entries do not connect to it. Start over with them.
            self.log = Some(reported.clone());
            return Some((reported.after, &reported.entries));
        };

        // Skip the entries that the trace already has. A log that has only become shorter still counts as changed.
        let pairs = log.entries[offset..].iter().zip(&reported.entries);
        let matching = pairs.take_while(|(known, reported)| known == reported).count();
        let new_entries = &reported.entries[matching..];
        if offset + matching == log.entries.len() && new_entries.is_empty() {
            return None;
        }

        log.entries.truncate(offset + matching);
        log.entries.extend_from_slice(new_entries);
        Some((reported.after.saturating_add(matching as u64), new_entries))
    }

    /// Where the entry after `index` belongs among the known entries. `None` if it would not connect to them.
    fn offset_after(&self, index: u64) -> Option<usize> {
        let log = self.log.as_ref()?;
        let offset = usize::try_from(index.checked_sub(log.after)?).ok()?;
        (offset <= log.entries.len()).then_some(offset)
    }
}
