//! Guesses where the runs begin in a file that does not announce them.
//!
//! A file may hold several runs, such as one for each test, and each run has a fresh cluster. There are two signs of a
//! fresh cluster:
//!
//! - Servers with new names replace all the old ones (`replaces_cluster`).
//! - The same servers all restart without their state (`cluster_restarts`). For example, S1, S2 and S3 are in term 5,
//!   and then each of them starts in term 0. If only S1 does, S1 has a bug, and splitting the file there would hide it.
//!
//! `Statements` is the parsed file. It has one *record* for each line, and a *position* is the index of a record.

use crate::history::Role;
use crate::statement::Statements;

/// A clock that jumps back this far has been reset. Smaller jumps can come from two threads writing at once.
const CLOCK_RESET_NS: i64 = 1_000_000_000;

/// The time of a server's last record before it has any.
const NEVER_NS: i64 = i64::MIN;

/// A running server is expected to write a line before the others have each written this many.
const SILENT_RECORDS_MAX: usize = 20;

/// The positions of a server's first and last record. `first` is `usize::MAX` if it has none.
#[derive(Clone, Copy)]
struct Span {
    first: usize,
    last: usize,
}

/// What a server does next, seen from some position.
#[derive(Clone, Copy, PartialEq)]
enum Next {
    /// It writes no more records in this run, except as a candidate.
    Nothing,
    /// It keeps running, or restarts with its state.
    Continues,
    /// It restarts without its state.
    LosesState,
}

/// The positions at which a new run begins, in order. `is_from_killed` marks the records from an old instance of a
/// server, which a test has killed but which still writes to the file.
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
    // A cluster's servers write in turns. If no other server does, this may just be one file per server, concatenated.
    let has_peer = spans
        .iter()
        .any(|other| start < other.first && other.first < server.last);
    if start == 0 || !are_all_gone || !has_peer {
        return false;
    }

    // The old cluster must have got past its startup, and the new server must then start from scratch.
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
    let mut state_losses = restarts_without_state(statements, is_from_killed);
    let earliest = state_losses.first().copied().unwrap_or(records.len());

    let mut restarts = Vec::new();
    let mut next = vec![Next::Nothing; spans.len()];
    for position in (earliest..records.len()).rev() {
        let server = usize::from(records[position].server.0);
        let state_loss = state_losses.pop_if(|start| *start == position);
        if state_loss.is_none() {
            // A candidacy doesn't prove that the old cluster is alive: a killed server can log one.
            if statements.reported(position).role != Some(Role::Candidate) {
                next[server] = Next::Continues;
            }
            continue;
        }

        next[server] = Next::LosesState;
        let start = include_new_servers(statements, spans, &next, position);
        if has_cluster_lost_state(spans, &next, start, records.len() - position) {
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
        if !is_first_start || next[server] == Next::LosesState {
            break;
        }
        start = earlier;
    }
    start
}

/// Whether at least two of the servers from before `start` write again, and all that do have lost their state.
fn has_cluster_lost_state(spans: &[Span], next: &[Next], start: usize, records_left: usize) -> bool {
    let mut returning = 0;
    let mut silent = 0;
    for (span, next) in spans.iter().zip(next) {
        if span.first >= start {
            continue;
        }
        match next {
            Next::Continues => return false,
            Next::LosesState => returning += 1,
            Next::Nothing => silent += 1,
        }
    }

    // The silent servers may be gone, or the file may just end before their next line. Assume the latter if at least
    // half of the servers are silent and only a few records are left.
    let may_be_cut_short = returning <= silent && records_left < SILENT_RECORDS_MAX * returning;
    returning >= 2 && !may_be_cut_short
}

/// A server's restart, and the lowest term that the server can have afterwards if it has kept its state.
struct Restart {
    position: usize,
    term_min: u64,
}

/// The positions at which a server restarts in a lower term.
fn restarts_without_state(statements: &Statements, is_from_killed: &[bool]) -> Vec<usize> {
    let records = &statements.records;
    let mut starts = find_restarts(statements, is_from_killed);

    let mut found = Vec::new();
    let mut next_term = vec![None; statements.servers.len()];
    let earliest = starts.first().map_or(records.len(), |start| start.position);
    // Walk backward, because the term may be reported a few lines after the start.
    for position in (earliest..records.len()).rev() {
        let server = usize::from(records[position].server.0);
        next_term[server] = reported_term(statements, is_from_killed, position).or(next_term[server]);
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
fn find_restarts(statements: &Statements, is_from_killed: &[bool]) -> Vec<Restart> {
    let servers = statements.servers.len();
    let mut restarts = Vec::new();
    let mut last_at_ns = vec![NEVER_NS; servers];
    let mut last_term: Vec<u64> = vec![0; servers];
    for (position, record) in statements.records.iter().enumerate() {
        let server = usize::from(record.server.0);
        let previous_term = last_term[server];
        let term = reported_term(statements, is_from_killed, position);

        let has_run = last_at_ns[server] != NEVER_NS;
        let is_clock_reset = record.at_ns.saturating_add(CLOCK_RESET_NS) < last_at_ns[server];
        let returns_to_term_zero = previous_term > 0 && term == Some(0);
        if has_run && (is_clock_reset || returns_to_term_zero || statements.reported(position).starts) {
            // A clock reset is itself a sign of a new run, so then even an unchanged term counts as lost state.
            let term_min = if is_clock_reset {
                previous_term + 1
            } else {
                previous_term
            };
            // A restart in term 0 always counts as lost state.
            restarts.push(Restart {
                position,
                term_min: term_min.max(1),
            });
        }

        last_at_ns[server] = record.at_ns;
        last_term[server] = term.unwrap_or(previous_term);
    }
    restarts
}

/// The term in a record. A killed instance's term is ignored, because it says nothing about the running server.
fn reported_term(statements: &Statements, is_from_killed: &[bool], position: usize) -> Option<u64> {
    if is_from_killed[position] {
        None
    } else {
        statements.reported(position).term
    }
}
