//! The parsed lines of a trace file, before any inference. Both our own format and etcd's are read into these types.
//!
//! Each line becomes one [`Record`], with a [`Claim`] for each fact that it states. For example,
//! `{"t":1,"server":"S1","term":2,"log":[1,2]}` has the claims `Term(2)` and `Log(0)`, where 0 is an index in `logs`.
//! A parser pushes a line's claims onto `facts`, and then calls `end_record`.
//!
//! A file can have millions of lines, so [`Statements`] keeps everything in flat tables that refer to each other by
//! index. `server` and the `intern_` methods store each distinct value once. `add_cut` and `message` always add a row.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use crate::history::{Entry, Members, Message, Role, ServerId};
use crate::log::EntryId;

/// More servers than this indicate a mistake, such as a timestamp in the name field.
const SERVERS_MAX: usize = 1_000;

/// The cache of recent entries is searched linearly, so it must be small.
const RECENT_ENTRIES_MAX: usize = 8;

/// One line's server, time and facts.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Record {
    pub(crate) at_ns: i64,
    pub(crate) line: u32,
    pub(crate) server: ServerId,
    /// Where the line's facts end in [`Statements::facts`].
    pub(crate) facts_end: u32,
    pub(crate) format: Format,
}

/// The format in which a line was written.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Format {
    Native,
    Etcd,
}

/// One fact that a line states about a server.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Claim {
    Started,
    Stopped,
    Role(Role),
    Term(u64),
    Vote(Option<ServerId>),
    Commit(u64),
    /// An index in [`Statements::logs`].
    Log(u32),
    /// Only the length of the log.
    LastIndex(u64),
    /// The last log index that the server's snapshot covers.
    Snapshot(u64),
    /// An index in [`Statements::members`].
    Members(u32),
    /// An index in [`Statements::cuts`].
    Cut(u32),
    /// Indexes in [`Statements::messages`].
    Sent(u32),
    Received(u32),
    Lost(u32),
    /// An event in free text, such as "write 8", as an index in [`Statements::notes`].
    Noted(u32),
    /// The line's `source` field, as an index in [`Statements::notes`].
    Source(u32),
}

/// Consecutive entries that a line lists, from a server's log or from a message.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct StatedEntries {
    /// The index before the first entry.
    pub(crate) after: u64,
    /// The entries' range in [`Statements::items`].
    pub(crate) start: u32,
    pub(crate) len: u32,
    /// The first entry's index, if the entry states it.
    pub(crate) first_index: Option<u64>,
}

/// The server state that one line reports.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ReportedState {
    pub(crate) starts: bool,
    pub(crate) stops: bool,
    pub(crate) role: Option<Role>,
    pub(crate) term: Option<u64>,
    /// `Some(None)` if the line says that the server has not voted.
    pub(crate) vote: Option<Option<ServerId>>,
    pub(crate) commit: Option<u64>,
    pub(crate) log: Option<StatedEntries>,
    pub(crate) last_index: Option<u64>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct ReportedMessage {
    pub(crate) message: Message,
    /// Matches the line that sends the message with the line that receives it.
    pub(crate) key: u64,
    /// Whether the key comes from the trace's own ID for the message, and not from its content.
    pub(crate) has_id: bool,
    /// The entries, if the line lists them rather than counting them.
    pub(crate) entries: Option<StatedEntries>,
}

/// Everything that the file's lines state. Server and entry IDs are shared by all runs in the file.
#[derive(Debug, Default)]
pub(crate) struct Statements {
    pub(crate) records: Vec<Record>,
    pub(crate) facts: Vec<Claim>,
    pub(crate) servers: Vec<String>,
    pub(crate) entries: Vec<Entry>,
    pub(crate) logs: Vec<StatedEntries>,
    /// The entries of all logs and messages, concatenated.
    pub(crate) items: Vec<EntryId>,
    pub(crate) messages: Vec<ReportedMessage>,
    pub(crate) members: Vec<Members>,
    /// Each *cut* lists the servers that one server's messages cannot reach.
    pub(crate) cuts: Vec<Vec<ServerId>>,
    pub(crate) notes: Vec<String>,
    /// Whether etcd's library wrote the lines.
    pub(crate) is_etcd: bool,

    // The `_ids` maps find the index of a value that is already in its table.
    server_ids: HashMap<String, ServerId>,
    entry_ids: HashMap<Entry, EntryId>,
    /// The terms and IDs of recent entries without a value. Most traces list only terms, and this saves hashing them.
    recent_entries: Vec<(u64, EntryId)>,
    member_ids: HashMap<Members, u32>,
    note_ids: HashMap<String, u32>,
    /// The heap memory of the texts and lists in the tables. An interned value counts twice, because it is also a key.
    owned_bytes: usize,
}

impl Statements {
    /// The approximate size in memory. Whatever has an ID is stored twice: in its table, and as a key.
    pub(crate) fn memory_bytes(&self) -> usize {
        size_of_val(&*self.records)
            + size_of_val(&*self.facts)
            + size_of_val(&*self.entries)
            + size_of_val(&*self.logs)
            + size_of_val(&*self.items)
            + size_of_val(&*self.messages)
            + size_of_val(&*self.cuts)
            + self.entry_ids.capacity() * size_of::<(Entry, EntryId)>()
            + 2 * (size_of_val(&*self.members) + size_of_val(&*self.notes))
            + self.owned_bytes
    }

    /// Frees the tables' spare capacity, because building the runs' histories needs more memory next.
    pub(crate) fn shrink_to_fit(&mut self) {
        self.records.shrink_to_fit();
        self.facts.shrink_to_fit();
        self.entries.shrink_to_fit();
        self.items.shrink_to_fit();
        self.messages.shrink_to_fit();
    }

    /// Adds a record that owns all facts that were pushed since the previous record.
    pub(crate) fn end_record(&mut self, at_ns: i64, line: u32, server: ServerId, format: Format) {
        self.records.push(Record {
            at_ns,
            line,
            server,
            facts_end: self.facts.len() as u32,
            format,
        });
    }

    pub(crate) fn facts_of(&self, record: usize) -> &[Claim] {
        let start = record.checked_sub(1).map_or(0, |before| self.records[before].facts_end);
        &self.facts[start as usize..self.records[record].facts_end as usize]
    }

    /// Gathers a record's facts into the server state that its line reports.
    pub(crate) fn reported(&self, record: usize) -> ReportedState {
        let mut reported = ReportedState::default();
        for &fact in self.facts_of(record) {
            match fact {
                Claim::Started => reported.starts = true,
                Claim::Stopped => reported.stops = true,
                Claim::Role(role) => reported.role = Some(role),
                Claim::Term(term) => reported.term = Some(term),
                Claim::Vote(vote) => reported.vote = Some(vote),
                Claim::Commit(index) => reported.commit = Some(index),
                Claim::Log(slot) => reported.log = Some(self.logs[slot as usize]),
                Claim::LastIndex(index) => reported.last_index = Some(index),
                _ => (),
            }
        }
        reported
    }

    pub(crate) fn items_of(&self, entries: StatedEntries) -> &[EntryId] {
        &self.items[entries.start as usize..][..entries.len as usize]
    }

    /// The term of the entry at the zero-based position `slot` in `entries`.
    pub(crate) fn term_in(&self, entries: StatedEntries, slot: u64) -> Option<u64> {
        let entry = self.items_of(entries).get(usize::try_from(slot).ok()?)?;
        self.entries[entry.0 as usize].term
    }

    /// Adds a placeholder for an unreadable entry, so that later entries keep their indexes.
    pub(crate) fn unknown_entry(&mut self) -> EntryId {
        self.entries.push(Entry {
            term: None,
            value: Box::default(),
        });
        EntryId(self.entries.len() as u32 - 1)
    }

    /// Returns the ID for a server name, adding it if it is new, or `None` if there are too many servers.
    pub(crate) fn server(&mut self, name: &str) -> Option<ServerId> {
        if let Some(&id) = self.server_ids.get(name) {
            return Some(id);
        }
        if self.servers.len() == SERVERS_MAX {
            return None;
        }
        let id = ServerId(self.servers.len() as u16);
        self.servers.push(name.to_string());
        self.server_ids.insert(name.to_string(), id);
        Some(id)
    }

    /// Returns the ID for an entry, adding it if it is new. `value` is empty if the trace gives only the term.
    pub(crate) fn intern_entry(&mut self, term: u64, value: &str) -> EntryId {
        if value.is_empty()
            && let Some(&(_, id)) = self.recent_entries.iter().find(|(known, _)| *known == term)
        {
            return id;
        }
        let entry = Entry {
            term: Some(term),
            value: value.into(),
        };
        let new_id = EntryId(self.entries.len() as u32);
        let id = *self.entry_ids.entry(entry.clone()).or_insert(new_id);
        if id == new_id {
            self.owned_bytes += 2 * value.len();
            self.entries.push(entry);
        }
        if value.is_empty() {
            self.recent_entries.truncate(RECENT_ENTRIES_MAX - 1);
            self.recent_entries.insert(0, (term, id));
        }
        id
    }

    pub(crate) fn intern_members(&mut self, members: Members) -> u32 {
        let new_id = self.members.len() as u32;
        let id = *self.member_ids.entry(members.clone()).or_insert(new_id);
        if id == new_id {
            self.owned_bytes += 2 * (size_of_val(&*members.voters) + size_of_val(&*members.old_voters));
            self.members.push(members);
        }
        id
    }

    pub(crate) fn add_cut(&mut self, servers: Vec<ServerId>) -> u32 {
        self.owned_bytes += size_of_val(&*servers);
        self.cuts.push(servers);
        self.cuts.len() as u32 - 1
    }

    pub(crate) fn intern_note(&mut self, text: &str) -> u32 {
        if let Some(&id) = self.note_ids.get(text) {
            return id;
        }
        let id = self.notes.len() as u32;
        self.owned_bytes += 2 * text.len();
        self.notes.push(text.to_string());
        self.note_ids.insert(text.to_string(), id);
        id
    }

    /// Adds a message and returns its index in `messages`.
    ///
    /// `id` is the trace's ID for the message. Without one, messages are matched by content.
    pub(crate) fn message(&mut self, message: Message, id: Option<&str>, entries: Option<StatedEntries>) -> u32 {
        let mut hasher = DefaultHasher::new();
        match id {
            Some(id) => (message.from, message.to, id).hash(&mut hasher),
            None => message.hash(&mut hasher),
        }
        self.messages.push(ReportedMessage {
            message,
            key: hasher.finish(),
            has_id: id.is_some(),
            entries,
        });
        self.messages.len() as u32 - 1
    }
}
