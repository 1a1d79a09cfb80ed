//! Checks Raft's guarantees on a history.
//!
//! The checker knows only what the trace reports. Where that is not enough, it assumes that the guarantee holds. For
//! example, an entry with an unknown term matches any other. So a program can start by logging only a few fields.
//!
//! The checker replays the history and examines the server that each event has changed. It remembers each term's first
//! leader, the votes, and the entry that was first committed at each index. Later events must agree with these. Only
//! the first violation of each guarantee is kept. Where a gap in the trace could explain it, a [`Doubt`] is raised
//! instead.
//!
//! This file replays the events and checks commit indexes. `votes` checks terms and votes, and `logs` checks the five
//! guarantees in the paper's figure 3.

mod logs;
mod votes;

use std::collections::HashMap;

use raft_core::Rule;

use crate::cause;
use crate::doubt::Doubt;
use crate::history::{Change, History, MessageKind, Role, ServerId, State};
use crate::log::EntryId;
use crate::violation::{Fact, Guarantee, Step, Verdict, Violation};
pub(crate) use votes::is_completed_at_once;
use votes::{CastVote, Promises};

/// The first violation of each guarantee, in the order in which they happened.
#[must_use]
pub fn check(history: &History) -> Vec<Violation> {
    verdict(history).violations
}

/// Checks a whole history.
#[must_use]
pub fn verdict(history: &History) -> Verdict {
    let mut checker = Checker::new(history);
    checker.advance(history, history.events().len());
    checker.verdict(history)
}

/// Checks a history incrementally, so that a page can stay responsive.
#[derive(Debug)]
pub struct Checker {
    /// The cluster after the events that have been checked so far.
    state: State,
    /// The first leader of each term, and the event of its election.
    leaders: HashMap<u64, (ServerId, u32)>,
    /// Each server's first vote in each term.
    votes: HashMap<(ServerId, u64), CastVote>,
    /// Whether the trace has election messages. Without them, a server's promises are inferred from its state.
    has_vote_messages: bool,
    servers: Vec<ServerRecord>,
    /// The entries that any server has committed, after `committed_base`.
    committed: Vec<EntryId>,
    committed_base: u64,
    /// The first commit of each range of entries, by the range's first index.
    first_committed: Vec<(u64, Step)>,
    violations: Vec<Violation>,
    /// Each kind of doubt with its first event.
    doubts: Vec<(Doubt, u32)>,
}

/// What the checker remembers about a server, in addition to its state.
#[derive(Clone, Copy, Debug, Default)]
struct ServerRecord {
    promises: Promises,
    /// Whether the trace has reported a start of this server.
    reports_starts: bool,
    /// Whether the server's last line was written in the middle of a state change.
    is_half_changed: bool,
    /// The last commit index that the server has reported since it started.
    commit: Option<u64>,
    /// Whether the trace reports the server's log.
    has_log: bool,
    /// The highest index that the server has committed since it started.
    applied: u64,
    /// The server's log is known to match the committed entries up to this index.
    matches_up_to: u64,
}

/// A server's state before the event that is being checked.
#[derive(Clone, Copy)]
struct Before {
    role: Role,
    term: Option<u64>,
    last_index: u64,
}

impl Checker {
    /// Creates a checker at the start of a history.
    #[must_use]
    pub fn new(history: &History) -> Checker {
        let is_vote = |kind: MessageKind| matches!(kind, MessageKind::RequestVote | MessageKind::RequestVoteReply);
        let mut messages = history.messages().iter().filter(|flight| flight.sent.is_some());
        Checker {
            state: State::new(history.servers().len()),
            leaders: HashMap::new(),
            votes: HashMap::new(),
            has_vote_messages: messages.any(|flight| is_vote(flight.message.kind)),
            servers: vec![ServerRecord::default(); history.servers().len()],
            committed: Vec::new(),
            committed_base: 0,
            first_committed: Vec::new(),
            violations: Vec::new(),
            doubts: Vec::new(),
        }
    }

    /// Checks the next events, up to `events` of them. Returns whether there are more.
    pub fn advance(&mut self, history: &History, events: usize) -> bool {
        for _ in 0..events {
            if !self.check_next(history) {
                return false;
            }
        }
        self.state.position() < history.events().len()
    }

    /// The first violation of each guarantee, in the order in which they happened, with their causes.
    #[must_use]
    pub fn finish(self, history: &History) -> Vec<Violation> {
        self.verdict(history).violations
    }

    /// The violations with their causes, and the doubts.
    #[must_use]
    pub fn verdict(mut self, history: &History) -> Verdict {
        let mut violations = std::mem::take(&mut self.violations);

        // If the logs are too uncertain to blame a server, violations that rest on them become doubts.
        if let Some(doubt) = history.logs_in_doubt {
            for violation in violations.extract_if(.., |violation| violation.guarantee.is_about_logs()) {
                self.raise_doubt(doubt, violation.event);
            }
        }
        cause::explain(history, &mut violations);

        // A follower that commits a wrong entry has either skipped the consistency check or committed beyond the
        // entries that it has checked. Only the requests could show which.
        let wrong_commit = violations
            .first()
            .filter(|violation| violation.rule == Some(Rule::BoundCommitByMatch));
        if let Some(violation) = wrong_commit
            && history.messages().is_empty()
        {
            self.raise_doubt(Doubt::WhichCheck, violation.event);
        }

        let doubts = self.doubts_with_lines(history);
        Verdict { violations, doubts }
    }

    /// The checker's doubts and those that arose while the trace was read, each with its line in the file.
    fn doubts_with_lines(&self, history: &History) -> Vec<(Doubt, u32)> {
        let mut doubts = Vec::new();
        for &(doubt, event) in &self.doubts {
            doubts.push((doubt, history.events()[event as usize].line));
        }
        if let Some(line) = history.killed_instance_line {
            doubts.push((Doubt::KilledInstance, line));
        }
        if let Some(line) = history.implicit_snapshot_line {
            doubts.push((Doubt::Snapshot, line));
        }
        doubts
    }

    /// Applies and checks the next event. Returns whether there was one.
    fn check_next(&mut self, history: &History) -> bool {
        let position = self.state.position();
        let Some(&happened) = history.events().get(position) else {
            return false;
        };
        let id = happened.server;
        let server = self.state.server(id);
        let before = Before {
            role: server.role,
            term: server.term,
            last_index: server.log.last_index(),
        };
        self.state.advance(history);

        let event = position as u32;
        let changes = history.changes(position);

        // The commit index is volatile, so it starts over after a restart.
        if changes.contains(&Change::Started) || before.role == Role::Down {
            let record = self.record_mut(id);
            record.commit = None;
            record.applied = 0;
            record.reports_starts = true;
        }

        // Some programs log a new term first, and the role or vote that goes with it in the next line.
        let has_new_term = before.term.is_some() && before.term < self.state.server(id).term;
        let is_half_changed = has_new_term && is_completed_at_once(history, event);
        self.record_mut(id).is_half_changed = is_half_changed;

        self.check_term(event, id, before.term, changes);
        // `check_log` updates `has_log` and `matches_up_to`, so it must run before leaders and commits are checked.
        let had_log = self.record_mut(id).has_log;
        self.check_log(event, id, changes, before, history);
        self.check_votes(event, id, history);

        if self.state.server(id).role == Role::Leader {
            self.check_leadership(event, id, before, had_log, history);
        }
        self.check_commit_never_falls(event, id, changes, history);
        self.check_commit(event, id, history);
        true
    }

    /// Checks a leader if it has just been elected, or if its log was unknown before this event.
    fn check_leadership(&mut self, event: u32, id: ServerId, before: Before, had_log: bool, history: &History) {
        let was_leader = before.role == Role::Leader;
        if was_leader && self.servers[usize::from(id.0)].is_half_changed {
            // The old leader only seems to lead the new term: its next line completes the change.
            self.raise_doubt(Doubt::HalfChanged, event);
        } else if !was_leader || before.term != self.state.server(id).term {
            self.check_election(event, id, history);
        } else if !had_log {
            // The trace may report a log only once its first entry is written.
            self.check_completeness(event, id, history);
        }
    }

    fn check_commit_never_falls(&mut self, event: u32, id: ServerId, changes: &[Change], history: &History) {
        let Some(&Change::Commit(to)) = changes.iter().rfind(|change| matches!(change, Change::Commit(_))) else {
            return;
        };
        let previous = self.record_mut(id).commit.replace(to);
        if let Some(from) = previous
            && to < from
        {
            if self.may_have_restarted(id, changes, history) {
                self.raise_doubt(Doubt::Restart, event);
            } else {
                let fact = Fact::CommitFell { from, to };
                self.report_violation(Guarantee::CommitsNeverFall, event, vec![step(event, id, fact)]);
            }
        }
    }

    /// Whether these changes could come from an unreported restart.
    fn may_have_restarted(&self, id: ServerId, changes: &[Change], history: &History) -> bool {
        // A server that has reported one start is assumed to report them all.
        let reports_starts = self.servers[usize::from(id.0)].reports_starts;

        // A server that is just starting does not lead, and does not yet receive messages or remove entries.
        let is_leader = self.state.server(id).role == Role::Leader;
        let is_active = changes.iter().any(|change| match *change {
            Change::Log(slot) => {
                let (log_change, _entries) = history.log_change(slot);
                log_change.removes_from.is_some()
            }
            Change::Received(_) => true,
            _ => false,
        });
        !reports_starts && !is_active && !is_leader
    }

    fn record_mut(&mut self, server: ServerId) -> &mut ServerRecord {
        &mut self.servers[usize::from(server.0)]
    }

    /// Records a doubt, unless there already is one of this kind.
    fn raise_doubt(&mut self, doubt: Doubt, event: u32) {
        if self.doubts.iter().all(|&(known, _)| known != doubt) {
            self.doubts.push((doubt, event));
        }
    }

    /// Records a violation, unless the guarantee is already broken. `verdict` fills in the cause.
    fn report_violation(&mut self, guarantee: Guarantee, event: u32, contradiction: Vec<Step>) {
        if self.violations.iter().all(|violation| violation.guarantee != guarantee) {
            self.violations.push(Violation {
                guarantee,
                event,
                contradiction,
                led_to: Vec::new(),
                rule: None,
                follows_from: None,
            });
        }
    }
}

fn step(event: u32, server: ServerId, fact: Fact) -> Step {
    Step { event, server, fact }
}
