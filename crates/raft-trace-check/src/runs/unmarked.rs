//! Guesses where the runs begin in a file that does not announce them.
//!
//! A new cluster shows itself in one of two ways. Either servers with new names replace all the old ones, or the same
//! servers all make a *forgetful start*: they restart in a lower term than they had. One forgetful start alone is a bug
//! in that server, which the checker must get to see.
//!
//! A *position* is the index of a record, which is one parsed line.

use crate::history::Role;
use crate::statement::Statements;

/// A clock that jumps back this far has been reset. Smaller jumps can come from two threads writing at once.
const CLOCK_RESET_NS: i64 = 1_000_000_000;

/// The time of a server's last record before it has any.
const NEVER_NS: i64 = i64::MIN;

/// A running server is expected to write a line before the others have each written this many.
const END_RECORDS: usize = 20;

/// The positions of a server's first and last record. `first` is `usize::MAX` if it has none.
#[derive(Clone, Copy)]
struct Span {
    first: usize,
    last: usize,
}

/// What a server does next, seen from some position.
#[derive(Clone, Copy, PartialEq)]
enum Next {
    Nothing,
    Continues,
    Forgets,
}

/// The positions at which a new run begins, in order. `is_from_killed` marks the records of killed instances.
pub(super) fn run_starts(statements: &Statements, is_from_killed: &[bool]) -> Vec<usize> {
    let spans = server_spans(statements);
    let mut starts = cluster_restarts(statements, &spans, is_from_killed);
    for &span in &spans {
        if replaces_cluster(statements, span, &spans) {
            starts.push(span.first);
        }
    }
    starts.sort_unstable();
    starts.dedup();
    starts
}

/// Each server's span, indexed by its ID.
fn server_spans(statements: &Statements) -> Vec<Span> {
    let no_records = Span {
        first: usize::MAX,
        last: 0,
    };
    let mut spans = vec![no_records; statements.servers.len()];
    for (position, record) in statements.records.iter().enumerate() {
        let span = &mut spans[usize::from(record.server.0)];
        span.first = span.first.min(position);
        span.last = position;
    }
    spans
}

/// Whether a server's first record begins a cluster of new servers, after which no earlier server writes again.
fn replaces_cluster(statements: &Statements, server: Span, spans: &[Span]) -> bool {
    let start = server.first;
    let are_all_gone = spans.iter().all(|other| other.first >= start || other.last < start);
    // In concatenated per-server files, the servers also follow each other, but no two overlap.
    let has_peer = spans
        .iter()
        .any(|other| start < other.first && other.first < server.last);
    if start == 0 || !are_all_gone || !has_peer {
        return false;
    }

    let previous = statements.reported(start - 1);
    let line = statements.reported(start);
    let is_later = statements.records[start - 1].at_ns <= statements.records[start].at_ns;
    let was_under_way = previous.term != Some(0) && !previous.starts;
    is_later && was_under_way && line.starts && line.term == Some(0)
}

/// The positions at which the whole cluster restarts without its state. Walks backward through the file, in order to
/// know what each server does next.
fn cluster_restarts(statements: &Statements, spans: &[Span], is_from_killed: &[bool]) -> Vec<usize> {
    let records = &statements.records;
    let mut forgetful = forgetful_starts(statements, is_from_killed);
    let earliest = forgetful.first().copied().unwrap_or(records.len());

    let mut restarts = Vec::new();
    let mut next = vec![Next::Nothing; spans.len()];
    for position in (earliest..records.len()).rev() {
        let server = usize::from(records[position].server.0);
        let forgetful_start = forgetful.pop_if(|start| *start == position);
        if forgetful_start.is_none() {
            // A candidacy doesn't prove that the old cluster is alive: a killed server can log one.
            if statements.reported(position).role != Some(Role::Candidate) {
                next[server] = Next::Continues;
            }
            continue;
        }

        next[server] = Next::Forgets;
        let start = include_new_servers(statements, spans, &next, position);
        if has_cluster_forgotten(spans, &next, start, records.len() - position) {
            restarts.push(start);
            // The later run's records say nothing about where earlier runs begin.
            next.fill(Next::Nothing);
        }
    }
    restarts
}

/// Moves a run's `start` back over the first starts of new servers. When the next cluster is larger, its additional
/// servers may start first.
fn include_new_servers(statements: &Statements, spans: &[Span], next: &[Next], mut start: usize) -> usize {
    while let Some(earlier) = start.checked_sub(1) {
        let server = usize::from(statements.records[earlier].server.0);
        let is_first_start = spans[server].first == earlier && statements.reported(earlier).starts;
        if !is_first_start || next[server] == Next::Forgets {
            break;
        }
        start = earlier;
    }
    start
}

/// Whether at least two of the servers from before `start` write again, and all that do have lost their state.
fn has_cluster_forgotten(spans: &[Span], next: &[Next], start: usize, records_left: usize) -> bool {
    let mut returning = 0;
    let mut silent = 0;
    for (span, next) in spans.iter().zip(next) {
        if span.first >= start {
            continue;
        }
        match next {
            Next::Continues => return false,
            Next::Forgets => returning += 1,
            Next::Nothing => silent += 1,
        }
    }

    // At the end of a file, a few servers may restart after the others have written their last line. That is not a new
    // run.
    let is_end = returning <= silent && records_left < END_RECORDS * returning;
    returning >= 2 && !is_end
}

/// A server's restart, and the lowest term that the server can have afterwards if it has kept its state.
struct Restart {
    position: usize,
    term_min: u64,
}

/// The positions at which a server restarts in a lower term.
fn forgetful_starts(statements: &Statements, is_from_killed: &[bool]) -> Vec<usize> {
    let records = &statements.records;
    let term_in = |position: usize| {
        if is_from_killed[position] {
            None
        } else {
            statements.reported(position).term
        }
    };
    let mut starts = find_restarts(statements, &term_in);

    let mut found = Vec::new();
    let mut next_term = vec![None; statements.servers.len()];
    let earliest = starts.first().map_or(records.len(), |start| start.position);
    // Walk backward, because the term may be reported a few lines after the start.
    for position in (earliest..records.len()).rev() {
        let server = usize::from(records[position].server.0);
        next_term[server] = term_in(position).or(next_term[server]);
        let start_here = starts.pop_if(|start| start.position == position);
        if let Some(start) = start_here
            && next_term[server].is_some_and(|next| next < start.term_min)
        {
            found.push(position);
        }
    }
    found.reverse();
    found
}

/// Lists all restarts in order. Not every trace reports them, so a clock reset or a return to term 0 counts too.
fn find_restarts(statements: &Statements, term_in: &impl Fn(usize) -> Option<u64>) -> Vec<Restart> {
    let records = &statements.records;
    let servers = statements.servers.len();
    let mut starts = Vec::new();
    let mut last_at = vec![NEVER_NS; servers];
    let mut term: Vec<Option<u64>> = vec![None; servers];
    for (position, record) in records.iter().enumerate() {
        let server = usize::from(record.server.0);
        let is_reset = record.at_ns.saturating_add(CLOCK_RESET_NS) < last_at[server];
        let has_run = last_at[server] != NEVER_NS;
        // Only a new server is in term 0.
        let is_new = term[server].is_some_and(|previous| previous > 0) && term_in(position) == Some(0);
        if has_run && (is_reset || is_new || statements.reported(position).starts) {
            // A start in term 0 always counts as forgetful. After a clock reset, so does one in the same term.
            let previous_term = term[server].unwrap_or(0);
            let term_min = (previous_term + u64::from(is_reset)).max(1);
            starts.push(Restart { position, term_min });
        }
        last_at[server] = record.at_ns;
        term[server] = term_in(position).or(term[server]);
    }

    starts
}
