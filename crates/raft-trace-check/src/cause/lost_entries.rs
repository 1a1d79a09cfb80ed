//! Explains a committed entry that a later leader lacks, and entries that a server should not have removed.
//!
//! A committed entry survives because a majority stores it, keeps it, and refuses to elect a candidate without it.
//! `explain_lost_entry` tests these links in turn, and blames the first that broke. The *holders* are the voters that
//! had the entry at some time until it was committed.
//!
//! A `Step` is a fact about one server at one event. The result is a `CauseChain`: the rule that was most likely
//! broken, and the steps that show it. Those steps are found by replaying the history.
//!
//! A term that the trace does not report is `None`, which compares as lower than any known term.

use raft_core::Rule;

use super::commits::{explain_minority_commit, holders};
use super::elections::explain_incomplete_leader;
use super::{CauseChain, has_entry, installs_snapshot};
use crate::history::{Change, Flight, History, Message, MessageKind, Role, ServerId, State};
use crate::log::Log;
use crate::violation::{Fact, Step};

/// Why a later leader lacks a committed entry. `committed` is the entry's commit, and `lacks` is the step at which that
/// leader was found without it.
pub(super) fn explain_lost_entry(history: &History, committed: &Step, lacks: &Step) -> CauseChain {
    let (&Fact::Committed { index, entry, in_term }, Fact::Lacks { .. }) = (&committed.fact, lacks.fact) else {
        return CauseChain::default();
    };
    let state = history.state_after(committed.event);
    let committer = state.server(committed.server);

    // One commit can cover several entries. The last must be from the leader's own term (§5.4.2) and on a majority.
    let last = committer.commit.unwrap_or(index).min(committer.log.last_index());
    let last_entry = committer.log.get(last).unwrap_or(entry);
    let last_term = history.entry(last_entry).term;
    if committer.role == Role::Leader && last_term.is_some() && last_term < in_term {
        return CauseChain::new(Vec::new(), Rule::CommitOwnTermOnly);
    }

    let holders = holders(history, committed, index, entry);
    if let Some(cause) = explain_minority_commit(history, committed, &state, last, last_entry) {
        return cause;
    }
    if let Some(step) = find_stale_acceptance(history, committed, &holders) {
        return CauseChain::new(vec![step], Rule::RefuseLowerTerm);
    }
    if let Some(lost) = explain_removal_by_holder(history, &holders, committed, lacks.event) {
        return lost;
    }
    explain_incomplete_leader(history, lacks, &holders)
}

/// Finds a server that accepted the committed entry although it knew a later term than the sending leader's.
fn find_stale_acceptance(history: &History, committed: &Step, holders: &[ServerId]) -> Option<Step> {
    let Fact::Committed { index, entry, in_term } = committed.fact else {
        return None;
    };
    let mut state = State::new(history.servers().len());
    while state.position() <= committed.event as usize {
        let event = state.position();
        let server = history.events()[event].server;
        let old_entry = state.server(server).log.get(index);
        state.advance(history);

        let current = state.server(server);
        let new_entry = current.log.get(index);
        let gains_entry = new_entry != old_entry && new_entry.is_some_and(|new| history.are_same(new, entry));
        let knows_later_term = current.role != Role::Down && current.term > in_term;
        if gains_entry && knows_later_term && holders.contains(&server) {
            let fact = Fact::Has {
                index,
                entry,
                previous: None,
            };
            let event = event as u32;
            return Some(Step { event, server, fact });
        }
    }
    None
}

/// Finds the first holder that wrongly removed the committed entry, up to and including the event `until`.
fn explain_removal_by_holder(
    history: &History,
    holders: &[ServerId],
    committed: &Step,
    until: u32,
) -> Option<CauseChain> {
    let Fact::Committed { index, entry, .. } = committed.fact else {
        return None;
    };

    // Replay from the commit on. A holder can also remove the entry while its acknowledgement is in flight, and then
    // the replay has to start at the beginning.
    let at_commit = history.state_after(committed.event);
    let lacks_at_commit = |id: &ServerId| !has_entry(history, at_commit.server(*id), index, entry);
    let mut state = if holders.iter().any(lacks_at_commit) {
        history.state(0)
    } else {
        at_commit.clone()
    };

    let mut last_received: Vec<Option<Message>> = vec![None; history.servers().len()];
    while state.position() <= until as usize {
        let event = state.position();
        let server = history.events()[event].server;
        let before = state.server(server);
        let role_before = before.role;
        let term_before = before.term;
        let last = before.log.last_index();
        let had_entry = before.log.get(index).is_some_and(|mine| history.are_same(mine, entry));

        state.advance(history);
        for change in history.changes(event) {
            if let Change::Received(id) = change {
                last_received[usize::from(server.0)] = Some(*history.message(*id));
            }
        }

        // Skip all events but those in which a holder loses the entry. Compaction is not a loss.
        let current = state.server(server);
        let still_has_entry = current.log.get(index).is_some_and(|mine| history.are_same(mine, entry));
        let is_compacted = index <= current.log.base().max(current.snapshot);
        let loses_entry = had_entry && !still_has_entry && !is_compacted;
        if !loses_entry || !holders.contains(&server) {
            continue;
        }
        // A removal before the commit is harmless if the holder got the entry back in time.
        if event <= committed.event as usize && !lacks_at_commit(&server) {
            continue;
        }

        let has_started = history.changes(event).contains(&Change::Started);
        let removal = Removal {
            is_crash_or_restart: has_started || current.role == Role::Down || role_before == Role::Down,
            last_received: last_received[usize::from(server.0)],
            term_before,
            is_replaced: current.log.get(index).is_some(),
        };
        let Some(rule) = removal.broken_rule() else { continue };

        let first = first_removed_index(&current.log, index);
        let removed = Step {
            event: event as u32,
            server,
            fact: Fact::Removed { first, last },
        };
        return Some(CauseChain::new(vec![removed], rule));
    }
    None
}

/// The circumstances in which a holder lost the committed entry.
struct Removal {
    is_crash_or_restart: bool,
    /// The holder's latest incoming message, which presumably caused the removal.
    last_received: Option<Message>,
    /// The holder's term before the removal.
    term_before: Option<u64>,
    /// Whether the log now has another entry at the same index.
    is_replaced: bool,
}

impl Removal {
    /// The rule that the holder broke, or `None` if the holder is not to blame.
    fn broken_rule(&self) -> Option<Rule> {
        if self.is_crash_or_restart {
            return Some(Rule::PersistBeforeAcknowledge);
        }
        if let Some(request) = self.last_received {
            if request.kind == MessageKind::InstallSnapshot {
                return Some(Rule::KeepMatchingSuffix);
            }
            if request.term.is_some() && request.term < self.term_before {
                return Some(Rule::RefuseLowerTerm);
            }
        }
        if self.is_replaced {
            // A follower must accept its leader's entries. The mistake was to elect a leader that lacks this one.
            return None;
        }
        Some(Rule::TruncateOnlyOnConflict)
    }
}

/// The removed range begins at the first index that is now missing, or at `index` if the entry there was replaced.
fn first_removed_index(log: &Log, index: u64) -> u64 {
    let missing = (1..=index).rev().take_while(|&at| log.get(at).is_none());
    missing.last().unwrap_or(index)
}

/// The rule to blame when a server's commit index decreases because the server has removed committed entries. `None`
/// if it has removed none, or if its last message does not explain the removal.
pub(super) fn rule_broken_by_removal(history: &History, fell: &Step) -> Option<Rule> {
    let Fact::CommitFell { from: old_commit, .. } = fell.fact else {
        return None;
    };
    let changes = history.changes(fell.event as usize);
    let removes_committed = |change: &Change| {
        let Change::Log(slot) = *change else { return false };
        let (log_change, _) = history.log_change(slot);
        log_change.removes_from.is_some_and(|first| first <= old_commit)
    };
    if !changes.iter().any(removes_committed) {
        return None;
    }

    // Blame the handling of the last message that the server received.
    let is_received =
        |flight: &&Flight| flight.arrived && flight.message.to == Some(fell.server) && flight.ended <= fell.event;
    let received = history.messages().iter().filter(is_received);
    let request = received.max_by_key(|flight| flight.ended);
    let is_snapshot = request.is_some_and(|flight| flight.message.kind == MessageKind::InstallSnapshot);
    if is_snapshot || installs_snapshot(changes) {
        Some(Rule::KeepMatchingSuffix)
    } else if request.is_some_and(|flight| flight.message.index.is_none()) {
        // A message without an index, such as a heartbeat, does not explain the removal.
        None
    } else {
        Some(Rule::TruncateOnlyOnConflict)
    }
}

/// Why a leader overwrote entries in its own log. If the new entry is from an earlier term, the leader accepted a stale
/// leader's request. Otherwise no particular rule is to blame.
pub(super) fn rule_broken_by_overwrite(history: &History, removed: &Step) -> Option<Rule> {
    let Fact::Removed { first, .. } = removed.fact else {
        return None;
    };
    let state = history.state_after(removed.event);
    let leader = state.server(removed.server);
    let new = leader.log.get(first)?;
    (history.entry(new).term < leader.term).then_some(Rule::RefuseLowerTerm)
}
