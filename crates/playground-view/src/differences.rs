//! Finds where a server's log and state machine differ from the leader's.
//!
//! Logs can be long, and an event changes very little in them, so the comparison starts where one of the two logs has
//! changed or at their first known difference.

use std::rc::Rc;

use playground_model::LogRow;
use raft_core::{Index, Log};
use raft_sim::kv;

use super::shared::shared_or_new;

/// Records in each row how its log differs from the leader's. `last` holds the previous scene's rows, if they were
/// compared with the same leader.
pub(super) fn mark_differences(rows: &mut [LogRow], leader: u64, last: Option<&[LogRow]>) {
    let Some(leader_row) = rows.iter().find(|row| row.server == leader).cloned() else {
        return;
    };
    let old_row_of = |server: u64| last?.iter().find(|row| row.server == server);
    let old_leader_row = old_row_of(leader);
    let leader_log = leader_row.entries.log();
    let leader_unchanged_until = old_leader_row.map_or(Index(0), |old| leader_log.agrees_until(old.entries.log()));

    for row in rows {
        let old_row = old_row_of(row.server);
        let log = row.entries.log();
        // Two logs still agree where they agreed before and neither has changed since.
        let skip_until = match old_row.zip(old_leader_row) {
            Some((old_row, old_leader_row)) => agreed_until(old_row, old_leader_row)
                .min(log.agrees_until(old_row.entries.log()))
                .min(leader_unchanged_until),
            None => Index(0),
        };
        let indexes = differing(log, leader_log, skip_until);
        row.differing = shared_or_new(old_row.map(|old| &old.differing), indexes);
    }
}

/// Records in each running server's row the keys whose values differ from the leader's. Without a leader, the reference
/// is the server with the highest commit index. A server that has applied more or fewer entries is not compared,
/// because lagging is not wrong. `last` holds the previous scene's rows.
pub(super) fn mark_states(rows: &mut [LogRow], leader: Option<u64>, last: &[LogRow]) {
    let reference = rows
        .iter()
        .max_by_key(|row| (Some(row.server) == leader, row.commit_index));
    let Some((applied, reference)) = reference.map(|row| (row.commit_index, Rc::clone(&row.state))) else {
        return;
    };
    for (nth, row) in rows
        .iter_mut()
        .enumerate()
        .filter(|(_, row)| !row.crashed && row.commit_index == applied)
    {
        // Both states are lists of pairs, sorted by key.
        let has_key = |key: &Rc<str>| row.state.binary_search_by_key(&key, |(own, _)| own).is_ok();
        let changed_or_extra = row.state.iter().filter(|pair| reference.binary_search(pair).is_err());
        let missing = reference.iter().filter(|(key, _)| !has_key(key));
        let keys = changed_or_extra.chain(missing).map(|(key, _)| key.clone());
        row.differing_keys = shared_or_new(last.get(nth).map(|row| &row.differing_keys), keys.collect());
    }
}

/// The index up to which a row's log is known to match the leader's: just before the first recorded difference, or else
/// the end of the shorter log.
fn agreed_until(row: &LogRow, leader: &LogRow) -> Index {
    let last = row.entries.log().last_index().min(leader.entries.log().last_index());
    row.differing.first().map_or(last, |&first| Index(first - 1))
}

/// The indexes after `agreed_until` at which two logs differ. Every entry is compared, because Log Matching may not
/// hold while rules are switched off.
fn differing(log: &Log<kv::Command>, leader: &Log<kv::Command>, agreed_until: Index) -> Vec<u64> {
    let from = agreed_until.max(log.base().index).max(leader.base().index).next();
    let both = log.iter_from(from).zip(leader.iter_from(from));
    let differing = both.filter(|((_, mine), (_, theirs))| mine != theirs);
    differing.map(|((index, _), _)| index.0).collect()
}

#[cfg(test)]
mod tests {
    use playground_model::{LogEntries, SimulatedLog};
    use raft_core::{Entry, Payload, Random, Term};

    use super::*;

    fn row(server: u64, log: &Log<kv::Command>) -> LogRow {
        LogRow {
            server,
            entries: LogEntries::Simulated(SimulatedLog {
                log: log.clone(),
                ..SimulatedLog::default()
            }),
            first_index: log.first_index().0,
            snapshot: None,
            snapshot_index: 0,
            commit_index: 0,
            durable_index: 0,
            differing: Rc::default(),
            progress: None,
            state: Rc::default(),
            differing_keys: Rc::default(),
            crashed: false,
        }
    }

    /// Randomly truncates, compacts and extends three logs, with S2 as the leader.
    #[test]
    fn incremental_comparison_matches_a_full_comparison() {
        let mut random = Random::new(5);
        let mut logs = vec![Log::new(); 3];
        let mut last: Vec<LogRow> = Vec::new();
        let mut differed = 0;
        for _ in 0..2_000 {
            let log = &mut logs[usize::try_from(random.between(0, 2)).unwrap()];
            match random.between(0, 9) {
                0 => log.truncate_after(Index(random.between(log.base().index.0, log.last_index().0))),
                1 => log.compact(Index(random.between(0, log.last_index().0 / 3))),
                _ => {
                    log.append(Entry {
                        // One entry in ten is from term 2, which makes the logs differ.
                        term: Term(1 + u64::from(random.between(0, 9) == 0)),
                        payload: Payload::NoOp,
                    });
                }
            }
            let mut rows: Vec<LogRow> = (1..).zip(&logs).map(|(server, log)| row(server, log)).collect();
            mark_differences(&mut rows, 2, Some(&last));
            for (row, log) in rows.iter().zip(&logs) {
                assert_eq!(*row.differing, differing(log, &logs[1], Index(0)));
                differed += row.differing.len();
            }
            last = rows;
        }
        assert!(differed > 1_000, "{differed}");
    }
}
