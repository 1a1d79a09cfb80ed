//! Which line of a solution has changed which field, and when. `lab/host/journal.go` records this.

use std::fmt;

use raft_trace_check::describe::plain;
use serde::Deserialize;

use super::survey::Guess;

#[derive(Default)]
pub(crate) struct Journal {
    /// Oldest first.
    writes: Vec<Write>,
    /// The fields of each message in the trace.
    messages: Vec<Vec<MessageField>>,
    guess: Guess,
    /// S1's ID in the solution.
    first_id: i64,
}

/// Mirrors `Write` in `lab/host/journal.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Write {
    pub(crate) server: usize,
    pub(crate) us: u64,
    pub(crate) field: String,
    /// For a log, these are lengths, and `kept` is the number of leading entries that are unchanged.
    pub(crate) old: i64,
    pub(crate) new: i64,
    pub(crate) is_log: bool,
    pub(crate) kept: i64,
    /// Whether this is the field's first value since the server started.
    pub(crate) is_first: bool,
    /// The stack of the write. Empty for a field's initial value.
    pub(crate) at: Vec<String>,
    #[serde(skip)]
    pub(crate) kind: Field,
}

/// Mirrors `Field` in `lab/host/fields.go`.
#[derive(Deserialize)]
pub(crate) struct MessageField {
    pub(crate) name: String,
    value: String,
}

/// What a field is for, judging by its name.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Field {
    Term,
    Vote,
    Role,
    Log,
    Commit,
    Applied,
    Next,
    Match,
    /// How often the state has been saved.
    Saves,
    /// The size of the snapshot on the disk.
    SavedSnapshot,
    /// The vote in a TinyKV server's storage.
    SavedVote,
    /// 1 once an entry of the log has not been at the index that `Start` had returned.
    Misplaced,
    /// No field, but the statement that has created the server's `Raft`.
    Built,
    #[default]
    Other,
}

impl Journal {
    pub(crate) fn new(guess: Guess, is_tinykv: bool) -> Journal {
        Journal {
            writes: Vec::new(),
            messages: Vec::new(),
            guess,
            first_id: is_tinykv.into(),
        }
    }

    pub(crate) fn extend(&mut self, writes: Vec<Write>) {
        for write in writes {
            let kind = self.kind_of(&write);
            self.writes.push(Write { kind, ..write });
        }
    }

    pub(crate) fn add_message(&mut self, fields: Vec<MessageField>) {
        self.messages.push(fields);
    }

    /// The fields of the trace's message at this position.
    pub(crate) fn message(&self, slot: usize) -> &[MessageField] {
        self.messages.get(slot).map_or(&[], Vec::as_slice)
    }

    /// Whether any field has been recognized as this kind.
    pub(crate) fn knows(&self, kind: Field) -> bool {
        self.writes.iter().any(|write| write.kind == kind)
    }

    /// The writes after the last save in the life that includes `at_us`. Empty if saves cannot be seen.
    pub(crate) fn unsaved(&self, server: usize, at_us: u64) -> Vec<&Write> {
        let mut life = self.life(server, at_us);
        let last_save = life.iter().rposition(|write| write.kind == Field::Saves);
        life.drain(..last_save.unwrap_or(life.len()));
        life.retain(|write| !write.is_first);
        life
    }

    /// The server's writes between the start before `at_us` and the next crash.
    pub(crate) fn life(&self, server: usize, at_us: u64) -> Vec<&Write> {
        let mut life: Vec<&Write> = Vec::new();
        for write in self.writes.iter().filter(|write| write.server == server) {
            let is_initial = |write: &Write| write.is_first && write.at.is_empty();
            if is_initial(write) && life.last().is_some_and(|last| !is_initial(last) || last.us < write.us) {
                if write.us > at_us {
                    break;
                }
                life.clear();
            }
            life.push(write);
        }
        life
    }

    /// The server's writes from its last start until `at_us`, newest first.
    pub(crate) fn before(&self, server: usize, at_us: u64) -> impl DoubleEndedIterator<Item = &Write> + Clone {
        self.life(server, at_us)
            .into_iter()
            .rev()
            .filter(move |write| write.us <= at_us)
    }

    /// The last write to a field of this kind. If it only copied another such field, returns the write to the original.
    pub(crate) fn last(&self, server: usize, at_us: u64, kind: Field) -> Option<&Write> {
        let mut writes = self.before(server, at_us).filter(|write| write.kind == kind);
        let last = writes.next()?;
        let original = writes.take_while(|write| write.new == last.new && write.field != last.field && !write.is_first);
        original.last().or(Some(last))
    }

    /// The writes of all servers, oldest first.
    pub(crate) fn all(&self) -> &[Write] {
        &self.writes
    }

    /// A server's ID in the solution.
    pub(crate) fn id(&self, server: usize) -> i64 {
        self.first_id + i64::try_from(server).unwrap_or(0)
    }

    /// Whether the field is one server's element of a slice or a map.
    pub(crate) fn is_about(&self, write: &Write, server: usize) -> bool {
        write.field.contains(&format!("[{}]", self.id(server)))
    }

    fn kind_of(&self, write: &Write) -> Field {
        let is_guessed = |guess: &str| guess.trim_start_matches("rf.").trim_end_matches("+1") == write.field;
        let name = write.name().to_lowercase().replace('_', "");
        let has = |part| name.contains(part);
        let is_per_server = write.field.contains('[');
        match name.as_str() {
            "(saves)" => Field::Saves,
            "(vote)" => Field::SavedVote,
            "(built)" => Field::Built,
            "(misplaced)" => Field::Misplaced,
            "(snapshot)" => Field::SavedSnapshot,
            _ if write.is_log && is_guessed(&self.guess.log) => Field::Log,
            _ if write.is_log && self.guess.log.is_empty() && !is_per_server => Field::Log,
            _ if write.is_log => Field::Other,
            _ if is_per_server && has("next") => Field::Next,
            _ if is_per_server && has("match") => Field::Match,
            _ if is_per_server => Field::Other,
            _ if is_guessed(&self.guess.commit) || self.guess.commit.is_empty() && has("commit") => Field::Commit,
            _ if is_guessed(&self.guess.vote) => Field::Vote,
            _ if write.field.contains("Metadata.") => Field::Other,
            "vote" | "votedfor" | "votefor" | "votedto" | "voteto" => Field::Vote,
            "term" | "currentterm" | "curterm" | "currterm" => Field::Term,
            _ if has("applied") || has("apply") && (has("last") || has("index") || has("idx")) => Field::Applied,
            "isleader" | "identity" => Field::Role,
            _ if has("role") || name.ends_with("state") || name.ends_with("status") => Field::Role,
            _ => Field::Other,
        }
    }
}

impl Write {
    /// The last name in the field's path, without a subscript.
    pub(crate) fn name(&self) -> &str {
        let last = self.field.rsplit('.').next().unwrap_or_default();
        last.split('[').next().unwrap_or_default()
    }

    /// The new value as an index. Some solutions use -1 where the paper has 0.
    pub(crate) fn index(&self) -> u64 {
        u64::try_from(self.new).unwrap_or(0)
    }

    pub(crate) fn removes_entries(&self) -> bool {
        self.is_log && self.kept < self.old
    }
}

impl MessageField {
    pub(crate) fn number(&self) -> Option<i64> {
        self.value.parse().ok()
    }

    pub(crate) fn is_flag(&self) -> bool {
        self.value.parse::<bool>().is_ok()
    }
}

impl fmt::Display for MessageField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", plain(&self.name), plain(&self.value))
    }
}
