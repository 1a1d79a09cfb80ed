//! Decides whether a leading entry of term 0 is a placeholder at index 0, as in most solutions to MIT's 6.5840
//! labs, or entry 1, as in PySyncObj. The run's other indexes are the evidence.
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
    let mut has_commits = false;

    let mut servers = vec![ReportedState::default(); statements.servers.len()];
    for record in order.iter().map(|&(record, _)| record as usize) {
        let reported = statements.reported(record);
        // Merge the line into what is known about its server.
        let known = &mut servers[usize::from(statements.records[record].server.0)];
        let new_commit = reported.commit.filter(|&index| index > known.commit.unwrap_or(0));
        known.role = reported.role.or(known.role);
        known.term = reported.term.or(known.term);
        known.commit = reported.commit.or(known.commit);
        known.log = reported.log.or(known.log);

        let Some(log) = known.log.filter(|&log| has_term_0(statements, log)) else {
            continue;
        };
        if let Some(index) = log.first_index {
            return Some(index == 0);
        }

        if let Some(index) = new_commit {
            has_commits = true;
            hints += score_last_index(log, index);
            // A leader commits up to an entry of its own term. In term 0, there is no other entry to commit.
            if known.role == Some(Role::Leader) || known.term == Some(0) {
                let has_own_term = |offset| known.term.is_some() && statements.term_in(log, offset) == known.term;
                // Entry `index` is at that offset in the list if a placeholder comes first, and otherwise one earlier.
                proofs += score(has_own_term(index), has_own_term(index - 1));
            }
        }
        for fact in statements.facts_of(record) {
            if let Claim::Sent(id) = *fact
                && let message = statements.messages[id as usize].message
                && message.kind == MessageKind::RequestVote
            {
                proofs += message.index.map_or(0, |index| score_last_index(log, index));
            }
        }
    }

    if proofs != 0 {
        Some(proofs > 0)
    } else if hints != 0 {
        Some(hints > 0)
    } else if has_commits {
        None
    } else {
        // No commit depends on the numbering, so assume the more common one.
        Some(true)
    }
}

/// Scores an index that should be the log's last. With a placeholder, that is one less than the log's length.
fn score_last_index(log: StatedEntries, index: u64) -> i64 {
    let len = u64::from(log.len);
    score(index + 1 == len, index == len)
}

/// 1 if only a placeholder fits, -1 if only entry 1 does, and otherwise 0.
fn score(placeholder_fits: bool, entry_fits: bool) -> i64 {
    i64::from(placeholder_fits) - i64::from(entry_fits)
}
