//! Decides whether a leading entry of term 0 is a placeholder at index 0, as in most 6.5840 solutions, or entry 1, as
//! in PySyncObj. The run's other indexes are the evidence.
//!
//! The two readings number the entries differently, so each index in the trace is tested against both. A *proof* is an
//! index that Raft fixes: a candidate's last index, or a leader's new commit index. A *hint* is a commit index at the
//! end of the log, which is merely likely. Hints decide only if the proofs are tied.

use crate::history::{MessageKind, Role};
use crate::order::Order;
use crate::statement::{Claim, ReportedState, StatedEntries, Statements};

/// Whether `log` is a complete log whose first entry has term 0.
pub(crate) fn has_term_0(statements: &Statements, log: StatedEntries) -> bool {
    log.after == 0 && statements.term_in(log, 0) == Some(0)
}

/// Whether the entry is a placeholder, or `None` if the run does not show it.
pub(crate) fn is_placeholder(statements: &Statements, order: &Order) -> Option<bool> {
    // Both scores go up for a placeholder and down for entry 1. The program may have bugs, so no single line decides.
    let mut proofs = 0_i64;
    let mut hints = 0_i64;
    let weigh = |placeholder_fits: bool, entry_fits: bool| i64::from(placeholder_fits) - i64::from(entry_fits);
    let mut has_commits = false;

    let mut servers = vec![ReportedState::default(); statements.servers.len()];
    for record in order.iter().map(|&(record, _)| record as usize) {
        let new = statements.reported(record);
        let known = &mut servers[usize::from(statements.records[record].server.0)];
        let committed = new.commit.filter(|&index| index > known.commit.unwrap_or(0));
        known.role = new.role.or(known.role);
        known.term = new.term.or(known.term);
        known.commit = new.commit.or(known.commit);
        known.log = new.log.or(known.log);

        let Some(log) = known.log.filter(|&log| has_term_0(statements, log)) else {
            continue;
        };
        if let Some(index) = log.first_index {
            return Some(index == 0);
        }

        let ends_at = |index: u64| weigh(index + 1 == u64::from(log.len), index == u64::from(log.len));
        if let Some(index) = committed {
            has_commits = true;
            hints += ends_at(index);
            // A leader commits up to an entry of its own term. In term 0, there is no other entry to commit.
            if known.role == Some(Role::Leader) || known.term == Some(0) {
                let is_own = |offset| known.term.is_some() && statements.term_in(log, offset) == known.term;
                proofs += weigh(is_own(index), is_own(index - 1));
            }
        }
        for fact in statements.facts_of(record) {
            if let Claim::Sent(id) = *fact
                && let message = statements.messages[id as usize].message
                && message.kind == MessageKind::RequestVote
            {
                proofs += message.index.map_or(0, ends_at);
            }
        }
    }

    match (proofs, hints) {
        (0, 0) if has_commits => None,
        (0, 0) => Some(true),
        (0, _) => Some(hints > 0),
        _ => Some(proofs > 0),
    }
}
