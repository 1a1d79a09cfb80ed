//! Finds the lines (records) of a trace that killed servers wrote, which would otherwise look like bugs.
//!
//! The tests of MIT's course 6.5840 cannot stop a server. To *kill* it, they disconnect it and start another instance
//! with the same name. The old instance can still time out, and then writes a *candidacy*: a line in which it is a
//! candidate, with its old log and commit index.
//!
//! So each candidacy after a restart is tested twice. It is attributed to a killed instance only if it conflicts with
//! the running instance's state, and also matches the last state of a killed one.
//!
//! For example, S1 is killed with 3 entries, and its new instance goes on to store 5. If S1 then reports that it is a
//! candidate with those 3 entries, it has not lost any: the line comes from the old instance.

use crate::history::{Role, ServerId};
use crate::statement::{ReportedState, Statements};

/// How many earlier instances of each server are remembered.
const KILLED_MAX: usize = 16;
/// How many of a server's following lines a candidacy is compared with.
const LOOKAHEAD_MAX: usize = 16;

/// Returns, for each record, whether a killed instance wrote it.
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

/// Goes through one server's records in order, and marks those that a killed instance wrote.
fn mark_records(statements: &Statements, server: ServerId, records: &[usize], is_from_killed: &mut [bool]) {
    // The last known state of the running instance and of the killed ones, newest first.
    let mut running = ReportedState::default();
    let mut killed: Vec<ReportedState> = Vec::new();
    for (position, &record) in records.iter().enumerate() {
        let reported = statements.reported(record);
        if reported.starts {
            killed.truncate(KILLED_MAX - 1);
            killed.insert(0, std::mem::take(&mut running));
        }
        running.stops |= reported.stops;
        if !has_full_state(&reported) {
            continue;
        }

        if reported.role == Some(Role::Candidate) && !reported.starts && !killed.is_empty() {
            let later = upcoming_states(statements, &records[position + 1..]);
            let conflict = rate_conflict(statements, server, &running, &reported, &later);
            is_from_killed[record] = killed
                .iter()
                .any(|killed_state| is_author(statements, killed_state, &reported, conflict));
        }
        if !is_from_killed[record] {
            running = reported;
        }
    }
}

/// The full states in the first few of `records`, up to the server's next restart.
fn upcoming_states(statements: &Statements, records: &[usize]) -> Vec<ReportedState> {
    records
        .iter()
        .take(LOOKAHEAD_MAX)
        .map(|&record| statements.reported(record))
        .take_while(|state| !state.starts)
        .filter(has_full_state)
        .collect()
}

/// Whether to attribute a candidacy to this killed instance, given its `conflict` with the running one.
fn is_author(
    statements: &Statements,
    killed_state: &ReportedState,
    candidacy: &ReportedState,
    conflict: Conflict,
) -> bool {
    match conflict {
        Conflict::None => false,
        // A bug in the running instance could also explain the line, so demand a closer match: the killed instance
        // never reported that it stopped, and this would be its very next election.
        Conflict::Suspicious => {
            could_have_written(statements, killed_state, candidacy)
                && !killed_state.stops
                && is_next_term(killed_state, candidacy)
        }
        Conflict::Impossible => could_have_written(statements, killed_state, candidacy),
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

/// Compares a candidacy's state with the running instance's last line, and with the server's `later` lines.
fn rate_conflict(
    statements: &Statements,
    server: ServerId,
    running: &ReportedState,
    candidacy: &ReportedState,
    later: &[ReportedState],
) -> Conflict {
    // Skip the candidacies that continue this one, because the same instance may have written them.
    let next = later
        .iter()
        .find(|next| next.role != candidacy.role || goes_back(candidacy, next));
    let has_other_log = has_full_state(running) && !have_same_log(statements, running, candidacy);
    if has_other_log || goes_back(running, candidacy) || next.is_some_and(|next| goes_back(candidacy, next)) {
        return Conflict::Impossible;
    }

    // A candidate votes for itself, so a vote for another server in the same term would be its second.
    let votes_twice = later.iter().chain([running]).any(|other| {
        let is_follower = other.term == candidacy.term && other.role == Some(Role::Follower);
        is_follower && other.vote.flatten().is_some_and(|vote| vote != server)
    });
    if votes_twice || running.role == Some(Role::Leader) {
        Conflict::Suspicious
    } else {
        Conflict::None
    }
}

/// Whether a killed instance could have written the candidacy. It is disconnected, so its term can rise, but its log
/// and commit index cannot change.
fn could_have_written(statements: &Statements, killed_state: &ReportedState, candidacy: &ReportedState) -> bool {
    killed_state.commit == candidacy.commit
        && killed_state.term <= candidacy.term
        && have_same_log(statements, killed_state, candidacy)
}

fn is_next_term(killed_state: &ReportedState, candidacy: &ReportedState) -> bool {
    killed_state.term.map(|term| term + 1) == candidacy.term
}

/// Only a line with the full state can distinguish two instances.
fn has_full_state(reported: &ReportedState) -> bool {
    reported.term.is_some() && reported.commit.is_some() && reported.log.is_some()
}

/// Whether the term or the commit index falls. It cannot fall from an unknown value, since `None` compares lowest.
fn goes_back(earlier: &ReportedState, later: &ReportedState) -> bool {
    later.term < earlier.term || later.commit < earlier.commit
}

fn have_same_log(statements: &Statements, one: &ReportedState, other: &ReportedState) -> bool {
    let log = |reported: &ReportedState| reported.log.map(|log| (log.after, statements.items_of(log)));
    log(one) == log(other)
}
