//! Finds the first event at which a server broke one of the rules in the paper's figure 2.
//!
//! A violation often appears long after its cause: a server forgets its vote, and only later does the term get a second
//! leader. The earlier event is the *mistake*. Mistakes only explain a failure that was found in another way.
//!
//! A [`Scan`] replays the history. After each event, the `detect_` methods, here and in the submodules, compare the
//! server's state with its state [`Before`] the event. A trace can omit almost any field, and a detector returns `None`
//! unless the trace shows all the facts that it needs.

mod commits;
mod logs;
mod votes;

use std::ops::RangeInclusive;
use std::rc::Rc;

use playground_text::{Text, trace as words};
use raft_core::Rule;

use crate::bug::Cause;
use crate::describe;
use crate::history::{Change, History, Message, MessageKind, Role, Server, ServerId, State, Vote};
use crate::log::EntryId;

/// An event at which a server broke one of Raft's rules.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Mistake {
    /// The event's index in the history.
    pub event: u32,
    /// What the server did.
    pub what: Text,
    /// The bugs that fit the evidence. There is at least one.
    pub causes: Vec<Cause>,
    #[doc(hidden)]
    pub reach: Reach,
}

/// What a mistake can affect. It explains only a failure within its reach.
#[derive(Clone, Debug)]
pub enum Reach {
    /// The server can vote twice in this term.
    SecondVote(u64),
    /// The server refuses votes that it should grant.
    Refusals,
    /// The server can lead this term without having won it fairly.
    Leadership(u64),
    /// These entries can be lost or can differ between servers.
    Entries(RangeInclusive<u64>),
}

/// The first mistake that a history shows, even if no guarantee was broken. `names` has one name for each server.
#[must_use]
pub fn first_mistake(history: &History, names: &[Rc<str>]) -> Option<Mistake> {
    const UNTIL_THE_END: u32 = u32::MAX;
    find(history, names, UNTIL_THE_END, Scope::Everything, &|_| true)
}

/// The kinds of mistakes that can explain a failure.
#[derive(Clone, Copy, PartialEq)]
pub enum Scope {
    /// Only mistakes about terms and votes.
    Elections,
    /// Excludes mistakes that can only delay an election.
    Logs,
    /// Mistakes of any kind.
    Everything,
}

/// Finds the first mistake up to the event `until` that `is_wanted` accepts.
pub fn find(
    history: &History,
    names: &[Rc<str>],
    until: u32,
    scope: Scope,
    is_wanted: &dyn Fn(&Mistake) -> bool,
) -> Option<Mistake> {
    let mut scan = Scan {
        history,
        names,
        state: history.state(0),
        event: 0,
        id: ServerId(0),
        records: vec![Record::default(); history.servers().len()],
        commit_checks_left: commits::CHECKS_MAX,
    };
    for (event, happened) in (0..=until).zip(history.events()) {
        let before = scan.advance(event, happened.server);
        let found = scan.detect_any(&before, scope);
        if found.as_ref().is_some_and(is_wanted) {
            return found;
        }
    }
    None
}

/// A replay of the history in search of a mistake.
struct Scan<'a> {
    history: &'a History,
    names: &'a [Rc<str>],
    /// The cluster after `event`, which happened on the server `id`.
    state: State,
    event: u32,
    id: ServerId,
    /// Indexed by server ID.
    records: Vec<Record>,
    /// Limits the work that `detect_early_commit` does on a long trace.
    commit_checks_left: u32,
}

/// What the scan remembers about each server.
#[derive(Clone, Default)]
struct Record {
    /// Whether the trace has shown the server's log yet.
    has_log: bool,
    /// The event at which the server last started, if the trace reports starts.
    started: Option<u32>,
    /// Whether its last event was a start. The state that it has restored may follow in the next line.
    is_starting: bool,
    /// Set if the server has cleared its vote in its current term.
    cleared: Option<ClearedVote>,
    /// The last replication request that the server received.
    request: Option<Message>,
    /// How many replication requests the server has not replied to.
    unanswered: u32,
}

#[derive(Clone, Copy)]
struct ClearedVote {
    event: u32,
    /// The candidate that had the vote.
    candidate: ServerId,
}

/// A server's state before the event.
struct Before {
    role: Role,
    term: Option<u64>,
    vote: Vote,
    commit: Option<u64>,
    last_index: u64,
    last_term: Option<u64>,
    /// Whether it was running, so that any change is its own doing and not the effect of a restart.
    is_running: bool,
}

impl<'a> Scan<'a> {
    /// Applies the next event, which happens on the server `id`, and returns that server's previous state.
    fn advance(&mut self, event: u32, id: ServerId) -> Before {
        self.event = event;
        self.id = id;

        let starts = self.changes().contains(&Change::Started);
        let was_starting = std::mem::replace(&mut self.record_mut().is_starting, starts);
        let server = self.server();
        // Unless the trace's start lines include the saved vote, the line after a start can still be restoring state.
        let continues_start = was_starting && !self.history.restates_votes;
        let is_restoring = starts || server.role == Role::Down || continues_start;
        let before = Before {
            role: server.role,
            term: server.term,
            vote: server.vote,
            commit: server.commit,
            last_index: server.log.last_index(),
            last_term: self.term_at(server, server.log.last_index()),
            is_running: !is_restoring,
        };

        self.state.advance(self.history);

        self.update_record(starts);
        before
    }

    /// Notes what the current event shows about the server's log, its last start and its open requests.
    fn update_record(&mut self, starts: bool) {
        let event = self.event;
        let received = self.received_message();
        let has_log = self.changes().iter().any(|change| matches!(change, Change::Log(_)));
        let record = self.record_mut();
        record.has_log |= has_log;
        if starts {
            record.started = Some(event);
            record.request = None;
            record.unanswered = 0;
        }
        if let Some(message) = received
            && matches!(message.kind, MessageKind::AppendEntries | MessageKind::InstallSnapshot)
        {
            record.request = Some(*message);
            record.unanswered += 1;
        }
    }

    /// Runs the detectors on the current event until one finds a mistake. Their order matters, because some also update
    /// the server's [`Record`].
    fn detect_any(&mut self, before: &Before, scope: Scope) -> Option<Mistake> {
        let mut found = self
            .detect_cleared_vote(before)
            .or_else(|| self.detect_kept_role(before));
        if scope != Scope::Logs {
            found = found.or_else(|| self.detect_carried_vote(before));
        }

        let are_logs_reliable = self.history.logs_in_doubt.is_none();
        if scope == Scope::Elections || !are_logs_reliable {
            return found;
        }
        found
            .or_else(|| self.detect_needless_removal(before))
            .or_else(|| self.detect_log_mistake(before))
            .or_else(|| self.detect_wrong_acceptance())
            .or_else(|| self.detect_early_commit(before))
    }

    /// A follower removes entries from the current term, which cannot conflict with a request from that term's leader.
    fn detect_needless_removal(&self, before: &Before) -> Option<Mistake> {
        let current = self.server();
        let request = self.received_message()?;
        let rule = match request.kind {
            MessageKind::AppendEntries => Rule::TruncateOnlyOnConflict,
            MessageKind::InstallSnapshot => Rule::KeepMatchingSuffix,
            _ => return None,
        };
        let term = Some(current.term?);
        let last = current.log.last_index();
        let removes_from_current_term = last < before.last_index && before.last_term == term;
        if before.is_running && removes_from_current_term && request.term == term {
            let what = describe::removed(self.name(self.id), last + 1, before.last_index);
            return Some(self.new_mistake(what, Cause::of(rule), Reach::Entries(last + 1..=before.last_index)));
        }
        None
    }

    /// A follower accepts a request, but its log does not match the leader's.
    fn detect_wrong_acceptance(&mut self) -> Option<Mistake> {
        let reply = self.sent_message()?;
        if !is_replication_reply(reply) {
            return None;
        }

        let request = self.take_answered_request()?;
        let is_accepted = reply.accepts == Some(true) && reply.to == request.from;
        if request.kind != MessageKind::AppendEntries || !is_accepted {
            return None;
        }
        self.detect_mismatch_with_leader(&request, reply)
    }

    /// Compares the follower's log with the leader's at both ends of an accepted AppendEntries request.
    fn detect_mismatch_with_leader(&self, request: &Message, reply: &Message) -> Option<Mistake> {
        let current = self.server();
        let leader = self.state.server(request.from?);
        let previous = request.index?;

        // The comparison is valid only if the leader is still in the request's term, and its log agrees with the
        // request's prevLogIndex and prevLogTerm. That also rules out a program that numbers its entries differently.
        if leader.term != request.term {
            return None;
        }
        if previous > 0 && self.term_at(leader, previous) != Some(request.index_term?) {
            return None;
        }

        // A reply without an index acknowledges the whole request.
        let is_acknowledged = |index: u64| reply.index.is_none_or(|last| last >= index);
        let lacks = |index: u64| {
            let leaders_entry = leader.log.get(index);
            leaders_entry.is_some_and(|entry| !self.has_entry(current, index, entry))
        };
        let name = self.name(self.id);
        let last = previous.saturating_add(request.entries.into());

        // The follower skipped the consistency check on the entry before the new ones.
        if is_acknowledged(previous) && lacks(previous) {
            let what = words::accepted_without(name, previous);
            return Some(self.new_mistake(what, Cause::of(Rule::CheckPreviousEntry), Reach::Entries(1..=last)));
        }

        // The follower has a different entry where the request's last entry belongs.
        if is_acknowledged(last) && lacks(last) && last <= current.log.last_index() {
            let what = words::acknowledged_without(name, last);
            // An old, conflicting entry cannot have the request's term. If this entry does, the follower altered it.
            let is_altered = self.term_at(current, last) == request.term;
            let cause = if is_altered {
                words::blame_altered_entries()
            } else {
                words::blame_kept_conflict()
            };
            return Some(self.new_mistake(what, Cause::new(cause), Reach::Entries(previous..=last)));
        }
        None
    }

    /// Counts one request as answered, and returns it if it can be identified and checked against the server's log.
    fn take_answered_request(&mut self) -> Option<Message> {
        let record = self.record_mut();
        let unanswered = record.unanswered;
        record.unanswered = unanswered.saturating_sub(1);
        // With several requests open, the trace does not show which one this reply answers.
        if unanswered != 1 || !record.has_log {
            return None;
        }
        record.request
    }

    /// Whether the server has this entry at `index`. An entry that a snapshot covers counts as present.
    fn has_entry(&self, server: &Server, index: u64, entry: EntryId) -> bool {
        let mine = server.log.get(index);
        index <= server.log.base().max(server.snapshot) || mine.is_some_and(|mine| self.history.are_same(mine, entry))
    }

    fn term_at(&self, server: &Server, index: u64) -> Option<u64> {
        self.history.entry(server.log.get(index)?).term
    }

    fn received_message(&self) -> Option<&'a Message> {
        self.changes().iter().find_map(|change| match *change {
            Change::Received(id) => Some(self.history.message(id)),
            _ => None,
        })
    }

    fn sent_message(&self) -> Option<&'a Message> {
        self.changes().iter().find_map(|change| match *change {
            Change::Sent(id) => Some(self.history.message(id)),
            _ => None,
        })
    }

    fn changes(&self) -> &'a [Change] {
        self.history.changes(self.event as usize)
    }

    fn server(&self) -> &Server {
        self.state.server(self.id)
    }

    fn record_mut(&mut self) -> &mut Record {
        &mut self.records[usize::from(self.id.0)]
    }

    fn name(&self, id: ServerId) -> &str {
        self.names.get(usize::from(id.0)).map_or("?", |name| name)
    }

    fn new_mistake(&self, what: Text, cause: Cause, reach: Reach) -> Mistake {
        Mistake {
            event: self.event,
            what,
            causes: vec![cause],
            reach,
        }
    }
}

fn is_replication_reply(message: &Message) -> bool {
    matches!(
        message.kind,
        MessageKind::AppendEntriesReply | MessageKind::InstallSnapshotReply
    )
}
