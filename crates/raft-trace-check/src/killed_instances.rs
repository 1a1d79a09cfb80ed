//! Finds the lines that killed servers wrote.
//!
//! The 6.5840 tests cannot stop a server. They disconnect it and start another instance with the same name. The old
//! instance can still time out, and then reports itself as a candidate with its old log and commit index.

use crate::history::{Role, ServerId};
use crate::statement::{ReportedState, Statements};

/// How many earlier instances of each server are remembered.
const KILLED_MAX: usize = 16;
/// How many of a server's following lines a candidacy is compared with.
const LOOKAHEAD_MAX: usize = 16;

/// For each record, whether it continues a killed instance and contradicts the running one.
pub(crate) fn find(statements: &Statements) -> Vec<bool> {
    let mut is_from_killed = vec![false; statements.records.len()];
    let mut by_server = vec![Vec::new(); statements.servers.len()];
    for (position, record) in statements.records.iter().enumerate() {
        by_server[usize::from(record.server.0)].push(position);
    }
    for (server, records) in (0..).map(ServerId).zip(by_server) {
        mark_records(statements, server, &records, &mut is_from_killed);
    }
    is_from_killed
}

/// Marks those of one server's records that a killed instance wrote. Follows the last state of the `running` instance,
/// which joins the `killed` ones at each start.
fn mark_records(statements: &Statements, server: ServerId, records: &[usize], is_from_killed: &mut [bool]) {
    let mut running = ReportedState::default();
    let mut killed: Vec<ReportedState> = Vec::new();
    for (position, &record) in records.iter().enumerate() {
        let line = statements.reported(record);
        if line.starts {
            killed.truncate(KILLED_MAX - 1);
            killed.insert(0, std::mem::take(&mut running));
        }
        running.stops |= line.stops;
        if !has_full_state(&line) {
            continue;
        }

        if line.role == Some(Role::Candidate) && !line.starts && !killed.is_empty() {
            let later: Vec<ReportedState> = records[position + 1..]
                .iter()
                .take(LOOKAHEAD_MAX)
                .map(|&next| statements.reported(next))
                .take_while(|next| !next.starts)
                .filter(has_full_state)
                .collect();
            let conflict = conflict(statements, server, &running, &line, &later);
            is_from_killed[record] = killed.iter().any(|old| match conflict {
                Conflict::None => false,
                // A bug could also explain this line, so it is not attributed to an instance that has stopped.
                Conflict::Suspicious => continues(statements, old, &line) && !old.stops && is_next_term(old, &line),
                Conflict::Impossible => continues(statements, old, &line),
            });
        }
        if !is_from_killed[record] {
            running = line;
        }
    }
}

/// How badly a candidacy fits the instance that is running.
#[derive(Clone, Copy)]
enum Conflict {
    None,
    /// The running instance is the leader, or votes for another server in the same term.
    Suspicious,
    /// The running instance has another log, or its term or commit index would have to go back.
    Impossible,
}

/// Compares a candidacy's `line` with the running instance's last line, and with the server's `later` lines.
fn conflict(
    statements: &Statements,
    server: ServerId,
    running: &ReportedState,
    line: &ReportedState,
    later: &[ReportedState],
) -> Conflict {
    let next = later
        .iter()
        .find(|next| next.role != line.role || goes_back(line, next));
    let has_other_log = has_full_state(running) && !have_same_log(statements, running, line);
    if has_other_log || goes_back(running, line) || next.is_some_and(|next| goes_back(line, next)) {
        return Conflict::Impossible;
    }

    let votes_twice = later.iter().chain([running]).any(|other| {
        let is_follower = other.term == line.term && other.role == Some(Role::Follower);
        is_follower && other.vote.flatten().is_some_and(|vote| vote != server)
    });
    if votes_twice || running.role == Some(Role::Leader) {
        Conflict::Suspicious
    } else {
        Conflict::None
    }
}

/// Whether a disconnected instance could write the line. Only its term can change.
fn continues(statements: &Statements, old: &ReportedState, line: &ReportedState) -> bool {
    old.commit == line.commit && old.term <= line.term && have_same_log(statements, old, line)
}

fn is_next_term(old: &ReportedState, line: &ReportedState) -> bool {
    old.term.map(|term| term + 1) == line.term
}

/// Only a line with the full state can distinguish two instances.
fn has_full_state(line: &ReportedState) -> bool {
    line.term.is_some() && line.commit.is_some() && line.log.is_some()
}

fn goes_back(earlier: &ReportedState, later: &ReportedState) -> bool {
    later.term < earlier.term || later.commit < earlier.commit
}

fn have_same_log(statements: &Statements, one: &ReportedState, other: &ReportedState) -> bool {
    let log = |line: &ReportedState| line.log.map(|log| (log.after, statements.items_of(log)));
    log(one) == log(other)
}
