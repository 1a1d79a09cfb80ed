//! Finds the lines that killed servers wrote.
//!
//! The tests of MIT's course 6.5840 cannot stop a server. To *kill* it, they disconnect it and start another instance
//! with the same name. The old instance can still time out, and then writes a *candidacy*: a line in which it is a
//! candidate, with its old log and commit index.
//!
//! So each candidacy after a restart is tested twice. It is attributed to a killed instance only if it conflicts with
//! the running instance's state, and also matches the last state of a killed one.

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
            let later: Vec<ReportedState> = records[position + 1..]
                .iter()
                .take(LOOKAHEAD_MAX)
                .map(|&next| statements.reported(next))
                .take_while(|next| !next.starts)
                .filter(has_full_state)
                .collect();
            let conflict = rate_conflict(statements, server, &running, &reported, &later);
            is_from_killed[record] = killed.iter().any(|killed_state| match conflict {
                Conflict::None => false,
                // A bug could also explain this line, so it is not attributed to an instance that has stopped.
                Conflict::Suspicious => {
                    could_have_written(statements, killed_state, &reported)
                        && !killed_state.stops
                        && is_next_term(killed_state, &reported)
                }
                Conflict::Impossible => could_have_written(statements, killed_state, &reported),
            });
        }
        if !is_from_killed[record] {
            running = reported;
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

/// Compares a candidacy's state with the running instance's last line, and with the server's `later` lines.
fn rate_conflict(
    statements: &Statements,
    server: ServerId,
    running: &ReportedState,
    reported: &ReportedState,
    later: &[ReportedState],
) -> Conflict {
    // Look past further candidacies that simply continue this one.
    let next = later
        .iter()
        .find(|next| next.role != reported.role || goes_back(reported, next));
    let has_other_log = has_full_state(running) && !have_same_log(statements, running, reported);
    if has_other_log || goes_back(running, reported) || next.is_some_and(|next| goes_back(reported, next)) {
        return Conflict::Impossible;
    }

    let votes_twice = later.iter().chain([running]).any(|other| {
        let is_follower = other.term == reported.term && other.role == Some(Role::Follower);
        is_follower && other.vote.flatten().is_some_and(|vote| vote != server)
    });
    if votes_twice || running.role == Some(Role::Leader) {
        Conflict::Suspicious
    } else {
        Conflict::None
    }
}

/// Whether a disconnected instance could write the line. Only its term can change.
fn could_have_written(statements: &Statements, killed_state: &ReportedState, reported: &ReportedState) -> bool {
    killed_state.commit == reported.commit
        && killed_state.term <= reported.term
        && have_same_log(statements, killed_state, reported)
}

fn is_next_term(killed_state: &ReportedState, reported: &ReportedState) -> bool {
    killed_state.term.map(|term| term + 1) == reported.term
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
