//! Correct runs that look broken at first sight, each beside the real mistake that it resembles.

use raft_trace::{Doubt, Guarantee, Trace};

/// In each line a server, its role, term, vote, log and commit index, and perhaps more fields. A line follows the last
/// one after 10 ms, or at once if it begins with `+`.
fn read(table: &str) -> Trace {
    let (mut text, mut us) = (String::new(), 0);
    for line in table.lines().map(str::trim).filter(|line| !line.is_empty()) {
        us += if line.starts_with('+') { 50 } else { 10_000 };
        let words: Vec<&str> = line.trim_start_matches('+').split_whitespace().collect();
        let [server, role, term, vote, log, commit, more @ ..] = &words[..] else {
            panic!("{line}")
        };
        text += &format!(
            r#"{{"us":{us},"server":"{server}","role":"{role}","term":{term},"vote":"{vote}","log":{log},"commit":{commit}"#
        );
        for word in more {
            let (field, value) = word.split_once('=').unwrap_or(("event", word));
            text += &format!(r#","{field}":"{value}""#);
        }
        text += "}\n";
    }
    let trace = raft_trace::read(text.as_bytes()).unwrap();
    assert_eq!(trace.skipped, []);
    trace
}

#[track_caller]
fn check(table: &str, broken: &[Guarantee], doubts: &[(Doubt, u32)]) {
    let verdicts: Vec<_> = read(table)
        .runs
        .iter()
        .map(|run| raft_trace::verdict(&run.history))
        .collect();
    let found: Vec<_> = verdicts
        .iter()
        .flat_map(|it| &it.violations)
        .map(|it| it.guarantee)
        .collect();
    let doubted: Vec<_> = verdicts.into_iter().flat_map(|it| it.doubts).collect();
    assert_eq!((&found[..], &doubted[..]), (broken, doubts));
}

#[test]
fn a_snapshot_replaces_entries_that_conflict_with_it() {
    let start = "a leader 1 a [1,1,1] 1 \n b leader 2 b [1,2,2] 3 \n";
    for rest in ["[] 3 after=3 snapshot=3", "[2] 3 after=2 snapshot=2"] {
        check(&format!("{start} a follower 2 - {rest}"), &[], &[]);
    }
    check(
        &format!("{start} a follower 2 - [1,1,1] 3"),
        &[Guarantee::StateMachineSafety],
        &[(Doubt::WhichCheck, 3)],
    );
}

#[test]
fn the_next_run_can_have_more_servers_or_other_ones() {
    let run = |servers: &str| {
        let starts = servers.chars().map(|name| format!("{name} follower 0 - [] 0 start\n"));
        let (leader, other) = (&servers[..1], &servers[1..2]);
        starts.collect::<String>() + &format!("{other} follower 1 {leader} [] 0 \n {leader} leader 1 {leader} [] 0\n")
    };
    for next in ["bacde", "edcba", "xyz", "cb"] {
        let table = run("abc") + &run(next);
        check(&table, &[], &[]);
        assert_eq!(read(&table).runs[1].guessed_at, Some(6), "{next}");
    }
}

#[test]
fn the_indexes_tell_what_an_entry_of_term_0_is() {
    let rest = "a leader 1 a [0,1,1,1,1] 2 \n b leader 2 b [0,1] 0";
    check(&format!("a follower 0 - [0] 1 \n {rest}"), &[], &[]);
    check(
        &format!("a leader 1 a [0,1] 1 \n {rest}"),
        &[Guarantee::LeaderCompleteness],
        &[],
    );
    check(rest, &[], &[(Doubt::FirstEntry, 2)]);
    check(&rest.replace("[0", r#"[{"term":0,"index":1}"#), &[], &[]);
}

#[test]
fn a_line_in_the_middle_of_a_change_accuses_nobody() {
    check(
        "a follower 1 b [] 0 \n a candidate 2 b [] 0 \n +a candidate 2 a [] 0",
        &[],
        &[(Doubt::HalfChanged, 2)],
    );
    let leader = "a leader 1 a [] 0 \n b leader 2 b [] 0 \n a leader 2 a [] 0 \n +a follower 2 - [] 0";
    check(leader, &[], &[(Doubt::HalfChanged, 3)]);
    check(&leader.replace('+', ""), &[Guarantee::ElectionSafety], &[]);
    let twice = "a follower 1 b [] 0 \n b candidate 2 b [] 0 \n a follower 2 b [] 0 \n +a follower 2 c [] 0";
    check(twice, &[Guarantee::OneVotePerTerm], &[]);
}

#[test]
fn a_killed_instance_can_time_out() {
    let table = "a follower  1 b [1]   1
                 a follower  1 b [1]   0 start
                 a follower  2 c [1,2] 2
                 a candidate 2 a [1]   1
                 a follower  2 c [1,2] 2";
    check(table, &[], &[(Doubt::KilledInstance, 4)]);
    check(
        &table.replace("a [1]   1", "a [1,2] 2"),
        &[Guarantee::OneVotePerTerm],
        &[],
    );
}

#[test]
fn a_restart_may_lose_a_candidacy_that_nobody_knew() {
    let (before, after) = (
        "a follower 1 - [] 0 \n a candidate 2 a [] 0",
        "a follower 1 - [] 0 start",
    );
    check(&format!("{before} \n {after}"), &[], &[(Doubt::Unsaved, 3)]);
    check(
        &format!("{before} \n b follower 2 a [] 0 \n {after}"),
        &[Guarantee::TermsNeverFall],
        &[],
    );
}

#[test]
fn the_length_of_a_log_shows_missing_entries_but_not_replaced_ones() {
    let table = "a leader 1 a 0 0 \n a leader 1 a 2 0 \n b leader 2 b 0 0 \n b leader 2 b 2 2 \n a follower 2 - 2 2";
    check(table, &[], &[]);
    check(
        &format!("{table} \n c leader 3 c 1 0"),
        &[Guarantee::LeaderCompleteness],
        &[],
    );
}
