//! Builds a run's history from the facts in its lines.
//!
//! Whatever Raft implies is inferred: a new term begins with no vote and no leader. If the trace has no logs, they are
//! inferred from the messages. Everything else stays unknown.
//!
//! Each *record*, which is one parsed line, becomes one event. Its facts ([`Claim`]s) are compared with the server's
//! current state, and the differences are stored as [`Change`]s. Every change is also applied at once, so `state` is
//! always the state at the end of `history`.
//!
//! A file can hold several runs, which share the tables in [`Statements`]. A history has its own tables, so the IDs of
//! servers, entries, configurations and notes are translated from the file's to the run's. A `slot` is an index
//! into one of those tables.

mod implicit_snapshots;
mod inference;
mod logs;
mod messages;
mod server_names;

use std::collections::{HashMap, VecDeque};

use crate::doubt::Doubt;
use crate::first_entry;
use crate::history::{Change, Entry, History, Members, MessageId, Role, ServerId, State, Vote};
use crate::log::EntryId;
use crate::order::Order;
use crate::statement::{Claim, ReportedState, Statements};
use implicit_snapshots::ImplicitSnapshots;
use inference::Inference;
use messages::Delivery;

/// Marks an entry of the file that has no ID in the run yet.
const NOT_MAPPED: u32 = u32::MAX;

/// Builds a history event by event. Every call must pass the same `Statements`.
#[derive(Debug)]
pub(crate) struct Builder {
    /// The run's records in order, each with its time in microseconds.
    order: Order,
    /// How many records in `order` have been added.
    events_added: usize,
    history: History,
    state: State,

    // These tables map the file's IDs to the run's IDs.
    servers: Vec<Option<ServerId>>,
    entries: Vec<u32>,
    members: HashMap<u32, u32>,
    notes: HashMap<u32, u32>,

    // Whether logs, votes or terms must be inferred from messages because no line reports them.
    infers_logs: bool,
    infers_votes: bool,
    infers_terms: bool,

    /// For each server, whether the trace has reported its log, even an empty one.
    has_log: Vec<bool>,
    /// The messages that have not arrived yet, oldest first, by a hash of their ID or content.
    in_flight: HashMap<u64, VecDeque<MessageId>>,
    /// The event in which each server last started.
    started_at: Vec<u32>,
    /// Whether a leading entry of term 0 is a placeholder before entry 1.
    has_placeholder: bool,
    inference: Inference,
    /// `None` if the run reports its snapshots.
    implicit_snapshots: Option<ImplicitSnapshots>,
}

impl Builder {
    /// Prepares an empty history, after scanning the run for the kinds of facts that it reports. `killed_instance_line`
    /// is the first line that was left out of the run because a killed server wrote it.
    pub(crate) fn new(statements: &Statements, order: Order, killed_instance_line: Option<u32>) -> Builder {
        let (names, servers) = server_names::assign_ids(statements, &order);

        // Whatever no line of the run reports has to be inferred.
        let has_fact = |matches: fn(&Claim) -> bool| {
            let mut records = order.iter();
            records.any(|(record, _)| statements.facts_of(*record as usize).iter().any(matches))
        };
        let infers_logs = !has_fact(|fact| matches!(fact, Claim::Log(_)));
        let inference = Inference::new(statements, &order, names.len());
        let has_snapshots = has_fact(|fact| matches!(fact, Claim::Snapshot(_)));
        let implicit_snapshots = if has_snapshots {
            None
        } else {
            let has_commits = has_fact(|fact| matches!(fact, Claim::Commit(_)));
            Some(ImplicitSnapshots::new(names.len(), has_commits))
        };

        let has_placeholder = first_entry::is_placeholder(statements, &order);
        let has_unknown_log_start = order
            .iter()
            .any(|&(record, _)| lacks_log_start(statements, record as usize));
        // If the logs cannot be reconstructed reliably, the checker must not blame a server for them.
        let logs_in_doubt = if has_unknown_log_start {
            Some(Doubt::LogStart)
        } else if has_placeholder.is_none() {
            // A leading entry of term 0 could be either entry 1 or a placeholder.
            Some(Doubt::FirstEntry)
        } else if infers_logs && !inference.can_follow_logs() {
            Some(Doubt::UnknownLogs)
        } else {
            None
        };

        let mut history = History {
            sends_are_queued: statements.is_etcd,
            killed_instance_line,
            logs_in_doubt,
            servers: names,
            ..History::default()
        };
        history.events.reserve_exact(order.len());
        history.owned_bytes += history.servers.iter().map(String::len).sum::<usize>();
        Builder {
            events_added: 0,
            state: State::new(history.servers.len()),
            started_at: vec![0; history.servers.len()],
            has_log: vec![false; history.servers.len()],
            history,
            servers,
            entries: vec![NOT_MAPPED; statements.entries.len()],
            members: HashMap::new(),
            notes: HashMap::new(),
            infers_logs,
            infers_votes: !has_fact(|fact| matches!(fact, Claim::Vote(_))),
            infers_terms: !has_fact(|fact| matches!(fact, Claim::Term(_))),
            in_flight: HashMap::new(),
            has_placeholder: has_placeholder.unwrap_or(true),
            inference,
            implicit_snapshots,
            order,
        }
    }

    /// Adds the next events, up to `events` of them. Returns whether there are more. Fails with the line at which
    /// the history needs more than `bytes_max` of memory.
    pub(crate) fn advance(&mut self, statements: &Statements, events: usize, bytes_max: usize) -> Result<bool, u32> {
        let end = self.order.len().min(self.events_added.saturating_add(events));
        for event in self.events_added..end {
            let (record, at_us) = self.order[event];
            self.add_event(statements, record as usize, at_us);
            let is_last = event + 1 == self.order.len();
            if is_last {
                self.end_lost_flights();
                self.history.complete_keyframes(bytes_max);
            }
            if self.memory_bytes() > bytes_max {
                return Err(statements.records[record as usize].line);
            }
        }
        self.events_added = end;
        Ok(end < self.order.len())
    }

    fn memory_bytes(&self) -> usize {
        let in_flight_bytes = self.in_flight.capacity() * size_of::<(u64, VecDeque<MessageId>)>();
        self.history.memory_bytes() + self.inference.memory_bytes() + in_flight_bytes
    }

    /// How many events have been added.
    pub(crate) fn events_added(&self) -> usize {
        self.events_added
    }

    pub(crate) fn finish(mut self) -> History {
        self.history.changes.shrink_to_fit();
        self.history.entries.shrink_to_fit();
        self.history.messages.shrink_to_fit();
        self.history
    }

    /// Turns one record into an event, by applying its facts in order.
    fn add_event(&mut self, statements: &Statements, record: usize, at_us: u64) {
        let line = statements.records[record].line;
        let server = self.translate_server(statements.records[record].server);
        let facts = statements.facts_of(record);
        let reported = statements.reported(record);
        let before = self.state.server(server);
        let term_as_leader = if before.role == Role::Leader { before.term } else { None };

        self.history.begin_event(&mut self.state);
        self.allow_for_snapshot(server, &reported, line);

        // If the trace has no logs, infer this server's log at most once per line: after the line's received message
        // and term are applied, but before the first fact that depends on the log.
        let mut must_infer_log = self.infers_logs;
        for &fact in facts {
            let depends_on_log = matches!(fact, Claim::LastIndex(_) | Claim::Commit(_) | Claim::Sent(_));
            if must_infer_log && depends_on_log {
                must_infer_log = false;
                self.infer_from_state(server, &reported);
            }
            self.apply_fact(statements, server, fact, &reported, term_as_leader);
        }
        self.history.end_event(at_us, line, server, &mut self.state);
    }

    /// Applies one fact of a line. `reported` summarizes the whole line, and `term_as_leader` is the server's term if
    /// it was the leader before the line.
    fn apply_fact(
        &mut self,
        statements: &Statements,
        server: ServerId,
        fact: Claim,
        reported: &ReportedState,
        term_as_leader: Option<u64>,
    ) {
        match fact {
            Claim::Started => self.start(server, reported),
            Claim::Stopped => self.set_role(server, Role::Down),
            Claim::Role(role) => self.set_role(server, role),
            Claim::Term(term) => self.set_term(server, term, reported),
            Claim::Vote(vote) => {
                let vote = vote.and_then(|vote| self.servers[usize::from(vote.0)]);
                self.set_vote(server, vote);
            }
            Claim::Commit(index) => self.set_commit(server, index),
            Claim::Log(slot) => self.set_log(statements, server, slot),
            Claim::LastIndex(index) => {
                // A length alone does not show whether a leader has replaced uncommitted entries.
                if !self.infers_logs {
                    self.forget_uncommitted(server);
                }
                self.set_last_index(server, index, term_as_leader);
            }
            Claim::Snapshot(index) => self.set_snapshot(server, index, reported),
            Claim::Members(slot) => self.set_members(statements, server, slot),
            Claim::Cut(slot) => self.set_cut(server, &statements.cuts[slot as usize]),
            Claim::Sent(id) => self.send(statements, server, id, reported),
            Claim::Received(id) => self.end_flight(statements, server, id, Delivery::Arrived, reported),
            Claim::Lost(id) => self.end_flight(statements, server, id, Delivery::Lost, reported),
            Claim::Noted(note) => self.add_note(statements, server, note),
            Claim::Source(note) => self.add_source(statements, note),
        }
    }

    /// Adds a change to the current event, and applies it to the state.
    fn apply_change(&mut self, server: ServerId, change: Change) {
        self.history.changes.push(change);
        self.state.apply(server, change, &self.history);
    }

    fn start(&mut self, server: ServerId, reported: &ReportedState) {
        self.started_at[usize::from(server.0)] = self.history.events.len() as u32;
        self.history.restates_votes |= reported.vote.is_some();
        self.infer_from_start(server, reported);
        self.apply_change(server, Change::Started);
    }

    fn add_note(&mut self, statements: &Statements, server: ServerId, note: u32) {
        let slot = self.intern_note(statements, note);
        self.apply_change(server, Change::Noted(slot));
    }

    /// Records where in the program's source the current event was logged. The text is stored like a note.
    fn add_source(&mut self, statements: &Statements, note: u32) {
        let event = self.history.events.len() as u32;
        let slot = self.intern_note(statements, note);
        self.history.sources.push((event, slot));
    }

    fn set_role(&mut self, server: ServerId, role: Role) {
        if self.state.server(server).role != role {
            self.apply_change(server, Change::Role(role));
        }
    }

    fn set_vote(&mut self, server: ServerId, vote: Option<ServerId>) {
        if self.state.server(server).vote != vote.map_or(Vote::None, Vote::For) {
            self.apply_change(server, Change::Vote(vote));
        }
    }

    fn set_commit(&mut self, server: ServerId, index: u64) {
        if self.state.server(server).commit != Some(index) {
            self.apply_change(server, Change::Commit(index));
        }
    }

    fn set_log(&mut self, statements: &Statements, server: ServerId, slot: u32) {
        let log = statements.logs[slot as usize];
        let mut entries = statements.items_of(log);
        if self.has_placeholder && first_entry::has_term_0(statements, log) {
            entries = &entries[1..];
        }
        let entries: Vec<EntryId> = entries.iter().map(|&id| self.intern_entry(statements, id)).collect();
        self.replace_log(server, log.after, &entries);
    }

    fn set_snapshot(&mut self, server: ServerId, index: u64, reported: &ReportedState) {
        let before = self.state.server(server).snapshot;
        if before != index {
            self.apply_change(server, Change::Snapshot(index));
        }
        // A start sets the commit index to the last known snapshot. If the server restarts with an older one, the newer
        // one was never saved, so the commit index must be corrected.
        if reported.starts && index < before {
            self.apply_change(server, Change::Commit(index));
        }
    }

    fn set_members(&mut self, statements: &Statements, server: ServerId, slot: u32) {
        let members = self.intern_members(statements, slot);
        if self.state.server(server).members != Some(members) {
            self.apply_change(server, Change::Members(members));
        }
    }

    /// Sets the servers that this server's messages cannot reach.
    fn set_cut(&mut self, server: ServerId, others: &[ServerId]) {
        let mut others: Vec<ServerId> = others.iter().map(|&id| self.translate_server(id)).collect();
        others.retain(|&other| other != server);
        others.sort_unstable();
        let before = self.state.server(server).cut;
        if before.map_or(&[][..], |slot| self.history.cut(slot)) != others {
            self.history.cuts.push(others);
            self.apply_change(server, Change::Cut(self.history.cuts.len() as u32 - 1));
        }
    }

    /// Sets the term. Unless the line says otherwise, a leader steps down and the vote is cleared.
    fn set_term(&mut self, server: ServerId, term: u64, reported: &ReportedState) {
        let before = self.state.server(server).term;
        if before == Some(term) {
            return;
        }
        self.apply_change(server, Change::Term(term));
        if before.is_none() {
            // The first report of a term does not show that the term is new.
            return;
        }
        if reported.role.is_none() && self.state.server(server).role == Role::Leader {
            self.set_role(server, Role::Follower);
        }
        if reported.vote.is_none() && self.state.server(server).vote != Vote::Unknown {
            self.set_vote(server, None);
        }
    }

    /// Translates a server's ID from the file's to the run's.
    fn translate_server(&self, id: ServerId) -> ServerId {
        self.servers[usize::from(id.0)].expect("the servers of all lines, messages and configurations have a number")
    }

    /// Translates an entry's ID from the file's to the run's. Copies the entry into the history on first use.
    fn intern_entry(&mut self, statements: &Statements, id: EntryId) -> EntryId {
        let slot = id.0 as usize;
        if self.entries[slot] == NOT_MAPPED {
            self.entries[slot] = self.new_entry(statements.entries[slot].clone()).0;
        }
        EntryId(self.entries[slot])
    }

    fn new_entry(&mut self, entry: Entry) -> EntryId {
        self.history.owned_bytes += entry.value.len();
        self.history.entries.push(entry);
        EntryId(self.history.entries.len() as u32 - 1)
    }

    /// Translates a configuration's ID from the file's to the run's. Copies it into the history on first use.
    fn intern_members(&mut self, statements: &Statements, slot: u32) -> u32 {
        if let Some(&known) = self.members.get(&slot) {
            return known;
        }
        let translate = |servers: &[ServerId]| {
            let mut servers: Vec<ServerId> = servers.iter().map(|&id| self.translate_server(id)).collect();
            servers.sort_unstable();
            servers
        };
        let Members { voters, old_voters } = &statements.members[slot as usize];
        let members = Members {
            voters: translate(voters),
            old_voters: translate(old_voters),
        };
        self.history.members.push(members);
        let new = self.history.members.len() as u32 - 1;
        self.members.insert(slot, new);
        new
    }

    /// Translates a note's ID from the file's to the run's. Copies the note into the history on first use.
    fn intern_note(&mut self, statements: &Statements, note: u32) -> u32 {
        let next = self.history.notes.len() as u32;
        let slot = *self.notes.entry(note).or_insert(next);
        if slot == next {
            self.history.owned_bytes += statements.notes[note as usize].len();
            self.history.notes.push(statements.notes[note as usize].clone());
        }
        slot
    }
}

/// Whether a line lists a compacted log without saying where it starts. For example, three entries beside a snapshot
/// at index 10 cannot be the entries 1 to 3.
fn lacks_log_start(statements: &Statements, record: usize) -> bool {
    statements.facts_of(record).windows(2).any(|pair| match *pair {
        [Claim::Snapshot(index), Claim::Log(slot)] => {
            let log = statements.logs[slot as usize];
            log.after == 0 && u64::from(log.len) < index
        }
        _ => false,
    })
}
