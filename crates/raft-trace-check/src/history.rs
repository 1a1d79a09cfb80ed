//! A history as plain data: what changed in each event, and the whole state every few thousand events.
//!
//! A million events take about a hundred megabytes, and any moment is at most [`EVENTS_PER_KEYFRAME`] events away.
//!
//! An [`Event`] happens on one server and consists of [`Change`]s. Changes are small: anything larger than a number is
//! kept in one of the history's tables, and a change holds its index there, called a *slot*. A *position* is a number
//! of events, so event `n` leads from position `n` to `n + 1`. To get the [`State`] at a position, the history copies
//! the preceding *keyframe*, which is a saved state, and replays the events since.

mod writing;

use crate::doubt::Doubt;
use crate::log::{EntryId, Log};

/// Replaying this many events takes less than a millisecond.
const EVENTS_PER_KEYFRAME: usize = 2_048;

/// A server's index in [`History::servers`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServerId(pub u16);

/// A message's index in [`History::messages`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u32);

/// A log entry, as far as the trace reports it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The entry's term, if the trace reports it.
    pub term: Option<u64>,
    /// The entry's content; empty if the trace does not report it.
    pub value: Box<str>,
}

/// The role of a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Role {
    /// The trace does not say.
    #[default]
    Unknown,
    /// Replicates the leader's log.
    Follower,
    /// Asks whether it would win an election (PreVote).
    PreCandidate,
    /// Requests votes.
    Candidate,
    /// Has won an election.
    Leader,
    /// Has crashed or been stopped.
    Down,
}

/// A cluster's voters, according to one server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Members {
    /// The current voters; in a joint configuration, the new ones.
    pub voters: Vec<ServerId>,
    /// In a joint configuration, the old voters. Decisions need a majority of them too.
    pub old_voters: Vec<ServerId>,
}

/// A server's vote, as far as the trace reports it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Vote {
    /// The trace does not say.
    #[default]
    Unknown,
    /// The server has not voted in its term.
    None,
    /// The server voted for this candidate.
    For(ServerId),
}

/// A server at one moment.
#[derive(Clone, Debug, Default)]
pub struct Server {
    /// The last role that the trace reported or implied.
    pub role: Role,
    /// The current term, if the trace reports it.
    pub term: Option<u64>,
    /// The vote in the current term.
    pub vote: Vote,
    /// The commit index, if the trace reports it.
    pub commit: Option<u64>,
    /// The last index that the snapshot covers. The log may still contain that entry.
    pub snapshot: u64,
    /// The log, which may contain entries of unknown term or content.
    pub log: Log,
    /// The server's configuration, as a slot in [`History::members`].
    pub members: Option<u32>,
    /// The servers that this server's messages cannot reach, as a slot for [`History::cut`].
    pub cut: Option<u32>,
}

/// The cluster at one moment.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// How many events have happened.
    position: usize,
    servers: Vec<Server>,
    /// The messages that were sent since the last keyframe, and those that were in flight then.
    sent: Vec<MessageId>,
}

/// Something that happened on one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// Microseconds since the start of the run.
    pub at_us: u64,
    /// The line number in the file, starting at 1.
    pub line: u32,
    /// The server on which the event happened.
    pub server: ServerId,
    /// Where the event's changes end in the table of all changes.
    changes_end: u32,
}

/// One change in an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "most are explained by their names")]
pub enum Change {
    /// The server started or restarted.
    Started,
    Role(Role),
    Term(u64),
    Vote(Option<ServerId>),
    Commit(u64),
    /// The log changed. Holds a slot for [`History::log_change`].
    Log(u32),
    /// The entries up to this index were replaced by a snapshot.
    Snapshot(u64),
    /// The configuration changed. Holds a slot in [`History::members`].
    Members(u32),
    /// The server's outgoing links changed. Holds a slot for [`History::cut`].
    Cut(u32),
    Sent(MessageId),
    Received(MessageId),
    Lost(MessageId),
    /// A free-text note from the trace. Holds a slot for [`History::note`].
    Noted(u32),
}

/// How a log changed: it keeps the entries up to an index, and new ones follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogChange {
    /// The last index that the log keeps.
    pub keeps: u64,
    /// The first index whose entry was removed or replaced. `None` if the change only appends, or only changes how much
    /// is known about the same entries.
    pub removes_from: Option<u64>,
    /// The range of the new entries in the table of written entries.
    start: u32,
    len: u32,
}

/// A message's type.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "these are the paper's names")]
pub enum MessageKind {
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    TimeoutNow,
    #[default]
    Other,
}

/// A message between two servers. Fields that the trace does not report are `None`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Message {
    /// The message's type.
    pub kind: MessageKind,
    /// The sender.
    pub from: Option<ServerId>,
    /// The receiver.
    pub to: Option<ServerId>,
    /// The term that the message carries.
    pub term: Option<u64>,
    /// Depending on the kind: the index before the new entries, the candidate's last index, the follower's last index,
    /// or the snapshot's last index.
    pub index: Option<u64>,
    /// The term of the entry at that index.
    pub index_term: Option<u64>,
    /// The number of entries in the message.
    pub entries: u32,
    /// Whether a reply grants the vote, or acknowledges the entries.
    pub accepts: Option<bool>,
    /// The leader's commit index.
    pub commit: Option<u64>,
}

/// A message, with the events in which it was sent and delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The message's content.
    pub message: Message,
    /// The event in which the message was sent, or `None` if the trace shows only its arrival.
    pub sent: Option<u32>,
    /// The event in which the message arrived or was lost. Estimated if the trace does not say.
    pub ended: u32,
    /// False if the message was lost or the trace does not show its arrival.
    pub arrived: bool,
}

/// What happened in one run of a cluster.
#[derive(Clone, Debug, Default)]
pub struct History {
    pub(crate) servers: Vec<String>,
    pub(crate) events: Vec<Event>,
    pub(crate) changes: Vec<Change>,
    pub(crate) entries: Vec<Entry>,
    pub(crate) log_changes: Vec<LogChange>,
    /// The entries that each log change wrote, concatenated.
    pub(crate) written: Vec<EntryId>,
    pub(crate) messages: Vec<Flight>,
    pub(crate) members: Vec<Members>,
    pub(crate) cuts: Vec<Vec<ServerId>>,
    pub(crate) notes: Vec<String>,
    /// Each event that names a source location, with the location's index in `notes`. Sorted by event.
    pub(crate) sources: Vec<(u32, u32)>,
    pub(crate) keyframes: Vec<State>,
    /// The memory of the keyframes, and of the texts and lists that the tables own.
    pub(crate) owned_bytes: usize,
    /// Whether "sent" only means queued, as in etcd: a crash can come before the message leaves.
    pub(crate) sends_are_queued: bool,
    /// Whether servers report their vote when they start.
    pub(crate) restates_votes: bool,
    /// The first line that was left out because a killed instance of its server seems to have written it.
    pub(crate) killed_instance_line: Option<u32>,
    /// The first line that is correct only if it installs a snapshot that the trace does not report.
    pub(crate) implicit_snapshot_line: Option<u32>,
    /// Why the logs are too uncertain to blame a server.
    pub(crate) logs_in_doubt: Option<Doubt>,
}

impl History {
    /// The names of the servers, in natural order: S2 comes before S10.
    #[must_use]
    pub fn servers(&self) -> &[String] {
        &self.servers
    }

    /// The name of a server.
    #[must_use]
    pub fn name(&self, server: ServerId) -> &str {
        self.servers.get(usize::from(server.0)).map_or("?", String::as_str)
    }

    /// All events, in order.
    #[must_use]
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// What changed in an event.
    #[must_use]
    pub fn changes(&self, event: usize) -> &[Change] {
        let Some(current) = self.events.get(event) else {
            return &[];
        };
        // An event's changes start where the previous event's changes end.
        let start = if event == 0 {
            0
        } else {
            self.events[event - 1].changes_end as usize
        };
        self.changes
            .get(start..current.changes_end as usize)
            .unwrap_or_default()
    }

    /// What an event changed on one server, which is nothing if the event happened on another.
    pub(crate) fn changes_on(&self, server: ServerId, event: u32) -> &[Change] {
        let event = event as usize;
        if self.events[event].server == server {
            self.changes(event)
        } else {
            &[]
        }
    }

    /// Looks up an entry's term and content.
    ///
    /// # Panics
    ///
    /// If the entry is from another history.
    #[must_use]
    pub fn entry(&self, id: EntryId) -> &Entry {
        &self.entries[id.0 as usize]
    }

    /// Whether two entries are equal, as far as the trace shows. An unreported term or content matches any other.
    #[must_use]
    pub fn are_same(&self, a: EntryId, b: EntryId) -> bool {
        if a == b {
            return true;
        }
        let a = self.entry(a);
        let b = self.entry(b);
        let terms_differ = matches!((a.term, b.term), (Some(a), Some(b)) if a != b);
        let values_differ = a.value != b.value && !a.value.is_empty() && !b.value.is_empty();
        !terms_differ && !values_differ
    }

    /// How a log changed, and its new entries.
    #[must_use]
    pub fn log_change(&self, slot: u32) -> (LogChange, &[EntryId]) {
        let change = self.log_changes[slot as usize];
        (change, &self.written[change.start as usize..][..change.len as usize])
    }

    /// All messages, in the order in which they were sent.
    #[must_use]
    pub fn messages(&self) -> &[Flight] {
        &self.messages
    }

    pub(crate) fn message(&self, id: MessageId) -> &Message {
        &self.messages[id.0 as usize].message
    }

    /// All configurations that a server had.
    #[must_use]
    pub fn members(&self) -> &[Members] {
        &self.members
    }

    /// The servers that a [`Change::Cut`] makes unreachable.
    #[must_use]
    pub fn cut(&self, slot: u32) -> &[ServerId] {
        self.cuts.get(slot as usize).map_or(&[], Vec::as_slice)
    }

    /// The text of a [`Change::Noted`].
    #[must_use]
    pub fn note(&self, slot: u32) -> &str {
        self.notes.get(slot as usize).map_or("", String::as_str)
    }

    /// The source location that logged an event, if the trace names it.
    #[must_use]
    pub fn source(&self, event: u32) -> Option<&str> {
        let found = self.sources.binary_search_by_key(&event, |&(event, _)| event).ok()?;
        Some(self.note(self.sources[found].1))
    }

    /// How many events have happened up to and including this time.
    #[must_use]
    pub fn position_at(&self, at_us: u64) -> usize {
        self.events.partition_point(|event| event.at_us <= at_us)
    }

    /// The cluster after `position` events.
    #[must_use]
    pub fn state(&self, position: usize) -> State {
        let position = position.min(self.events.len());
        // Start from the latest keyframe at or before the position, or from the initial state if there is none.
        let last = self.keyframes.len().saturating_sub(1);
        let keyframe = self.keyframes.get((position / EVENTS_PER_KEYFRAME).min(last));
        let mut state = keyframe.cloned().unwrap_or_else(|| State::new(self.servers.len()));
        while state.position < position {
            state.advance(self);
        }
        state
    }

    /// The cluster just after an event.
    pub(crate) fn state_after(&self, event: u32) -> State {
        self.state(event as usize + 1)
    }

    /// The history's approximate size in memory, in bytes.
    #[must_use]
    pub fn memory_bytes(&self) -> usize {
        size_of_val(&*self.events)
            + size_of_val(&*self.changes)
            + size_of_val(&*self.entries)
            + size_of_val(&*self.log_changes)
            + size_of_val(&*self.written)
            + size_of_val(&*self.messages)
            + self.owned_bytes
    }
}

impl State {
    pub(crate) fn new(servers: usize) -> State {
        State {
            servers: vec![Server::default(); servers],
            ..State::default()
        }
    }

    /// How many events have happened.
    #[must_use]
    pub fn position(&self) -> usize {
        self.position
    }

    /// All servers, in the order of [`History::servers`].
    #[must_use]
    pub fn servers(&self) -> &[Server] {
        &self.servers
    }

    /// One server.
    ///
    /// # Panics
    ///
    /// If the server is from another history.
    #[must_use]
    pub fn server(&self, id: ServerId) -> &Server {
        &self.servers[usize::from(id.0)]
    }

    /// The messages that have been sent and have not arrived.
    pub fn in_flight<'a>(&'a self, history: &'a History) -> impl Iterator<Item = (MessageId, &'a Flight)> {
        let flight = |&id: &MessageId| Some((id, history.messages.get(id.0 as usize)?));
        let flights = self.sent.iter().filter_map(flight);
        // The event with the index `position` is the next to happen, so a message that ends in it is still in flight.
        flights.filter(|(_, flight)| flight.ended as usize >= self.position)
    }

    /// Applies the next event. Returns whether there was one.
    pub fn advance(&mut self, history: &History) -> bool {
        let Some(event) = history.events.get(self.position) else {
            return false;
        };
        for &change in history.changes(self.position) {
            self.apply(event.server, change, history);
        }
        self.position += 1;
        true
    }

    /// Whether another server is known to be in a later term.
    pub(crate) fn is_stale(&self, id: ServerId) -> bool {
        let term = self.server(id).term;
        self.servers.iter().any(|other| other.term > term)
    }

    /// Applies one change to a server.
    pub(crate) fn apply(&mut self, on: ServerId, change: Change, history: &History) {
        let server = &mut self.servers[usize::from(on.0)];
        match change {
            Change::Started => {
                server.role = Role::Follower;
                // The commit index is volatile. After a start, only the snapshot is known to be committed.
                server.commit = Some(server.snapshot);
            }
            Change::Role(role) => server.role = role,
            Change::Term(term) => server.term = Some(term),
            Change::Vote(vote) => server.vote = vote.map_or(Vote::None, Vote::For),
            Change::Commit(index) => server.commit = Some(index),
            Change::Log(slot) => {
                let (change, entries) = history.log_change(slot);
                server.replace_entries_after(change.keeps, entries);
            }
            Change::Snapshot(index) => {
                let is_stale = self.is_stale(on);
                self.servers[usize::from(on.0)].record_snapshot(index, is_stale);
            }
            Change::Members(slot) => server.members = Some(slot),
            Change::Cut(slot) => server.cut = Some(slot),
            Change::Sent(message) => self.sent.push(message),
            // These change no state. The end of a message's flight is looked up in `Flight::ended`.
            Change::Received(_) | Change::Lost(_) | Change::Noted(_) => (),
        }
    }
}

impl Server {
    /// Keeps the log up to `last_kept` and appends `entries`.
    fn replace_entries_after(&mut self, last_kept: u64, entries: &[EntryId]) {
        // If the new entries begin before the log's first entry, the log has to start over there.
        if last_kept < self.log.base() {
            self.log.reset(last_kept);
        }
        self.log.truncate(last_kept);
        for &entry in entries {
            self.log.push(entry);
        }
    }

    /// Records a snapshot that covers the log up to `index`.
    ///
    /// The covered entries usually stay in the log. They are dropped if the log ends before `index`, or if the snapshot
    /// may have come from the leader, because it can then replace entries that conflict with it. A stale leader can
    /// report such a snapshot before it reports that it has stepped down.
    fn record_snapshot(&mut self, index: u64, is_stale: bool) {
        self.snapshot = index;
        // A server's own snapshots cover only entries that it has committed.
        let may_be_from_leader =
            (self.role != Role::Leader || is_stale) && self.commit.is_none_or(|commit| index > commit);
        if may_be_from_leader || index > self.log.last_index() {
            self.log.begin_after(index);
        }
    }
}
