//! Which line of a student's solution changed which field, and when. `go/host/journal.go` records this.
//!
//! The journal is a list of writes. Each has the path of a field in the student's `Raft` struct, such as
//! `nextIndex[2]`, its old and new value, and the call stack. Students choose their own names, so what a field is for
//! has to be inferred. The log, the commit index and the vote may be known from a `Guess`, which an earlier run made by
//! watching the fields' values. Otherwise the field's name decides. Names in parentheses, such as `(saves)`, are not
//! fields but values that the test harness tracks.
//!
//! A life of a server lasts from a start to the next crash. Each life begins with one write for each field's initial
//! value, and that is how the lives are told apart.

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
    /// The fields that an earlier run has identified by their values.
    guess: Guess,
    /// S1's ID in the solution.
    first_id: i64,
}

/// Mirrors `Write` in `go/host/journal.go`.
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
    #[serde(rename = "at")]
    pub(crate) stack: Vec<String>,
    #[serde(skip)]
    pub(crate) kind: Field,
}

/// Mirrors `Field` in `go/host/fields.go`.
#[derive(Deserialize)]
pub(crate) struct MessageField {
    pub(crate) name: String,
    value: String,
}

/// What a field is for.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Field {
    Term,
    Vote,
    Role,
    Log,
    Commit,
    Applied,
    /// One follower's nextIndex.
    Next,
    /// One follower's matchIndex.
    Match,
    /// How often the state has been saved.
    Saves,
    /// The size of the snapshot on the disk.
    SavedSnapshot,
    /// The vote in a TinyKV server's storage.
    SavedVote,
    /// A flag that becomes 1 when a command is in the log at a different index than `Start` returned.
    Misplaced,
    /// Not a field: marks the statement that created the server's `Raft`.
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
            // TinyKV numbers its servers from 1, and MIT's course from 0.
            first_id: i64::from(is_tinykv),
        }
    }

    pub(crate) fn guess(&self) -> &Guess {
        &self.guess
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

    /// The server's last save and the changes after it, in the life that includes `at_us`. Empty if that life shows no
    /// saves. A field's first value does not count as a change.
    pub(crate) fn unsaved(&self, server: usize, at_us: u64) -> Vec<&Write> {
        let mut life = self.life(server, at_us);
        let Some(last_save) = life.iter().rposition(|write| write.kind == Field::Saves) else {
            return Vec::new();
        };
        life.drain(..last_save);
        life.retain(|write| !write.is_first);
        life
    }

    /// The value that a field had once the server had started, in the life that includes `at_us`.
    pub(crate) fn restored(&self, server: usize, at_us: u64, kind: Field) -> Option<i64> {
        let life = self.life(server, at_us);
        let started_us = life.first()?.us;
        let at_start = life.iter().rfind(|write| write.kind == kind && write.us == started_us);
        at_start.map(|write| write.new)
    }

    /// The server's writes between the start before `at_us` and the next crash.
    pub(crate) fn life(&self, server: usize, at_us: u64) -> Vec<&Write> {
        let mut life: Vec<&Write> = Vec::new();
        for write in self.writes.iter().filter(|write| write.server == server) {
            if life.last().is_some_and(|previous| write.shows_restart_after(previous)) {
                // A restart after `at_us` ends the wanted life. An earlier one means that this life was too old.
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

    /// The writes in the server's last life, newest first.
    pub(crate) fn latest(&self, server: usize) -> impl Iterator<Item = &Write> {
        self.before(server, u64::MAX)
    }

    /// The last write to a field of this kind up to `at_us`. If it only copied another such field, returns the write to
    /// the original: after `rf.term = 3` and `rf.saved.term = rf.term`, that is the first of the two.
    pub(crate) fn last(&self, server: usize, at_us: u64, kind: Field) -> Option<&Write> {
        let mut writes = self.before(server, at_us).filter(|write| write.kind == kind);
        let last = writes.next()?;

        // Walk back for as long as other fields were changed to the same value.
        let mut original = last;
        for earlier in writes {
            let was_copied = earlier.new == last.new && earlier.field != last.field && !earlier.is_first;
            if !was_copied {
                break;
            }
            original = earlier;
        }
        Some(original)
    }

    /// The writes of all servers, oldest first.
    pub(crate) fn all(&self) -> &[Write] {
        &self.writes
    }

    /// A server's ID in the solution.
    pub(crate) fn id(&self, server: usize) -> i64 {
        self.first_id + i64::try_from(server).unwrap_or(0)
    }

    /// Whether the field is this server's element of a slice or a map, as `nextIndex[2]` is for the server with ID 2.
    pub(crate) fn is_about(&self, write: &Write, server: usize) -> bool {
        write.field.contains(&format!("[{}]", self.id(server)))
    }

    fn kind_of(&self, write: &Write) -> Field {
        let name = write.name().to_lowercase().replace('_', "");
        match name.as_str() {
            "(saves)" => Field::Saves,
            "(vote)" => Field::SavedVote,
            "(built)" => Field::Built,
            "(misplaced)" => Field::Misplaced,
            "(snapshot)" => Field::SavedSnapshot,
            _ if write.is_log => self.kind_of_list(write),
            _ if write.is_element() => kind_of_element(&name),
            _ => self.kind_of_scalar(write, &name),
        }
    }

    /// Without a guess, any list of entries counts as the log unless it is an element of a slice or a map.
    fn kind_of_list(&self, write: &Write) -> Field {
        if write.matches_guess(&self.guess.log) || (self.guess.log.is_empty() && !write.is_element()) {
            Field::Log
        } else {
            Field::Other
        }
    }

    /// `name` is in lowercase and has no underscores.
    fn kind_of_scalar(&self, write: &Write, name: &str) -> Field {
        // The guess is more reliable than the name, so a name with "commit" counts only if there is no guess.
        let is_named_commit = self.guess.commit.is_empty() && name.contains("commit");
        if write.matches_guess(&self.guess.commit) || is_named_commit {
            Field::Commit
        } else if write.matches_guess(&self.guess.vote) {
            Field::Vote
        } else if write.field.contains("Metadata.") {
            // The term in a TinyKV snapshot's metadata is not the server's term.
            Field::Other
        } else {
            kind_of_scalar_name(name)
        }
    }
}

/// Recognizes the names that students commonly choose. "apply" alone is not enough for lastApplied: the name must also
/// suggest an index, as `applyidx` does.
fn kind_of_scalar_name(name: &str) -> Field {
    let has = |part| name.contains(part);
    let is_index = has("last") || has("index") || has("idx");
    let ends_like_role = name.ends_with("state") || name.ends_with("status");
    if matches!(name, "vote" | "votedfor" | "votefor" | "votedto" | "voteto") {
        Field::Vote
    } else if matches!(name, "term" | "currentterm" | "curterm" | "currterm") {
        Field::Term
    } else if has("applied") || (has("apply") && is_index) {
        Field::Applied
    } else if matches!(name, "isleader" | "identity") || has("role") || ends_like_role {
        Field::Role
    } else {
        Field::Other
    }
}

fn kind_of_element(name: &str) -> Field {
    if name.contains("next") {
        Field::Next
    } else if name.contains("match") {
        Field::Match
    } else {
        Field::Other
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

    /// Whether the field is in a slice or a map, as `nextIndex[2]` is.
    pub(crate) fn is_element(&self) -> bool {
        self.field.contains('[')
    }

    /// Whether the write is to a guessed field, which is given as an expression such as `rf.commitIndex+1`.
    fn matches_guess(&self, guess: &str) -> bool {
        guess.trim_start_matches("rf.").trim_end_matches("+1") == self.field
    }

    /// Whether the server started with this value. A field that appears later has a first value too, but with a stack.
    fn is_initial(&self) -> bool {
        self.is_first && self.stack.is_empty()
    }

    /// A life's initial values are consecutive and share one time. Any other initial value shows a restart.
    fn shows_restart_after(&self, previous: &Write) -> bool {
        self.is_initial() && (!previous.is_initial() || previous.us < self.us)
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
