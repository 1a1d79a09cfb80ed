//! Correct runs that look broken at first sight, each beside the real mistake that it resembles.
//!
//! Most traces here are tables with one event per row. The columns are the server, its role, term and vote (`-` for
//! none), the terms in its log (or only the log's length) and its commit index. Any further word is either
//! `field=value` or an event such as `start`. Rows are 10 ms apart, but a row that begins with `+` follows after 50 µs.
//!
//! For example, `a follower 2 - [2] 3 after=2` says that a is a follower in term 2 and has not voted. Its first two
//! entries are not listed, its third is from term 2, and all three are committed. Tests that need messages use the
//! trace's JSON format instead.
//!
//! Where a trace is ambiguous, the checker reports a `Doubt`, together with the number of the line that has raised it.

use raft_trace::{Doubt, Guarantee, Trace};

/// Converts a table to JSON lines and reads them.
fn read(table: &str) -> Trace {
    let mut text = String::new();
    let mut us = 0;
    for line in table.lines().map(str::trim).filter(|line| !line.is_empty()) {
        us += if line.starts_with('+') { 50 } else { 10_000 };
        let words: Vec<&str> = line.trim_start_matches('+').split_whitespace().collect();
        let [server, role, term, vote, log, commit, more @ ..] = &words[..] else {
            panic!("{line}")
        };
        text += &format!(r#"{{"us":{us},"server":"{server}","role":"{role}","term":{term}"#);
        text += &format!(r#","vote":"{vote}","log":{log},"commit":{commit}"#);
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

/// Expects exactly these broken guarantees and these doubts, each with its line.
#[track_caller]
fn check(table: &str, broken: &[Guarantee], doubts: &[(Doubt, u32)]) {
    let trace = read(table);
    if broken.is_empty() {
        for run in &trace.runs {
            let mistake = raft_trace::first_mistake(&run.history, &[]);
            assert!(mistake.is_none(), "{mistake:?}");
        }
    }

    let verdicts: Vec<_> = trace.runs.iter().map(|run| raft_trace::verdict(&run.history)).collect();
    let found: Vec<_> = verdicts
        .iter()
        .flat_map(|verdict| &verdict.violations)
        .map(|violation| violation.guarantee)
        .collect();
    let doubted: Vec<_> = verdicts.into_iter().flat_map(|verdict| verdict.doubts).collect();
    assert_eq!(&found[..], broken);
    assert_eq!(&doubted[..], doubts);
}

#[track_caller]
fn check_correct(table: &str) {
    check(table, &[], &[]);
}

#[track_caller]
fn check_doubt(table: &str, doubt: Doubt, line: u32) {
    check(table, &[], &[(doubt, line)]);
}

#[track_caller]
fn check_broken(table: &str, guarantee: Guarantee) {
    check(table, &[guarantee], &[]);
}

#[test]
fn a_snapshot_replaces_entries_that_conflict_with_it() {
    let replaces_all = "a leader   1 a [1,1,1] 1
                        b leader   2 b [1,2,2] 3
                        a follower 2 - []      3 after=3 snapshot=3";
    check_correct(replaces_all);

    let replaces_two = "a leader   1 a [1,1,1] 1
                        b leader   2 b [1,2,2] 3
                        a follower 2 - [2]     3 after=2 snapshot=2";
    check_correct(replaces_two);

    // Without a snapshot, a commits its own conflicting entries. The trace does not show which check a has skipped.
    let no_snapshot = "a leader   1 a [1,1,1] 1
                       b leader   2 b [1,2,2] 3
                       a follower 2 - [1,1,1] 3";
    check(no_snapshot, &[Guarantee::StateMachineSafety], &[(Doubt::WhichCheck, 3)]);
}

#[test]
fn a_stale_leader_can_report_a_snapshot_before_its_new_role() {
    for installed in ["[1] 1", "[1] 2", "[] 1", "[] 2"] {
        check_correct(&format!(
            "a leader   1 a [1,1,1] 1
             b leader   2 b [1,2,2] 2
             a leader   1 a {installed} after=2 snapshot=2
             a follower 2 - [2]     2 after=2"
        ));
    }

    // Without a later term, the snapshot is the leader's own and excuses nothing.
    let own_snapshot = "a leader 1 a [1,1,1] 1
                        a leader 1 a []      2 after=2 snapshot=2";
    check_broken(own_snapshot, Guarantee::LeaderAppendOnly);
}

/// `after=N` says that the log's first N entries are not listed. They are either unchanged or in a snapshot.
#[test]
fn the_after_field_can_imply_a_snapshot() {
    let start = "a leader 1 a [1,1,1]   1
                 b leader 2 b [1,2,2,2] 4";
    let doubt = (Doubt::Snapshot, 3);

    // Only a snapshot can explain these, because a's old entries 2 and 3 conflict with b's.
    for rest in ["[] 3 after=3", "[] 4 after=4", "[2] 3 after=2", "[2] 1 after=2"] {
        check(&format!("{start} \n a follower 2 - {rest}"), &[], &[doubt]);
    }

    // Entry 1 has no conflict, so no snapshot is needed.
    check_correct(&format!("{start} \n a follower 2 - [2] 2 after=1"));

    // A server that denies having a snapshot has kept the conflicting entry.
    check_broken(
        &format!("{start} \n a follower 2 - [2] 1 after=2 snapshot=0"),
        Guarantee::LogMatching,
    );

    // There is no doubt if a's line comes before the line that shows b's conflicting entry.
    let early = "a leader   1 a [1,1] 1
                 a follower 2 - []    2 after=2
                 b leader   2 b [1,2] 2";
    check_correct(early);

    // The rest of the run is still judged: a is elected without the committed entry 4.
    let elected = "a leader   1 a [1,1,1]   1
                   b leader   2 b [1,2,2,2] 4
                   a follower 2 - []        3 after=3
                   a leader   3 a []        3 after=3";
    check(elected, &[Guarantee::LeaderCompleteness], &[doubt]);
}

/// Row 3 shows that this program uses `after` to list only its new entries.
#[test]
fn incremental_logs_imply_no_snapshot() {
    // Server a appends b's entry 3 after its own, conflicting entry 2.
    let appends = "a leader   1 a [1,1]   1
                   b leader   2 b [1,2,2] 2
                   b leader   2 b [2]     2 after=3
                   a follower 2 - [2]     1 after=2";
    check_broken(appends, Guarantee::LogMatching);

    // Here a lists no new entry and commits up to `after`, so it may have a snapshot after all.
    let lists_nothing = "a leader   1 a [1,1]   1
                         b leader   2 b [1,2,2] 2
                         b leader   2 b [2]     2 after=3
                         a follower 2 - []      2 after=2";
    check_doubt(lists_nothing, Doubt::Snapshot, 4);
}

/// A table in which all servers start, and the second one elects the first. Each letter of `servers` is a server.
fn first_election(servers: &str) -> String {
    let leader = &servers[..1];
    let voter = &servers[1..2];
    let mut table = String::new();
    for server in servers.chars() {
        table += &format!("{server} follower 0 - [] 0 start\n");
    }
    table += &format!("{voter} follower 1 {leader} [] 0\n");
    table += &format!("{leader} leader 1 {leader} [] 0\n");
    table
}

/// Read as one run, each table would have two leaders in term 1. The second run must be recognized, at row 6.
#[test]
fn next_run_may_change_servers() {
    for next in ["bacde", "edcba", "xyz", "cb"] {
        let table = first_election("abc") + &first_election(next);
        check_correct(&table);
        assert_eq!(read(&table).runs[1].guessed_at, Some(6), "{next}");
    }
}

/// A first entry from term 0 is either a placeholder at index 0 or a real entry at index 1. Only with a placeholder
/// does b lack the committed entry 2.
#[test]
fn term_0_entry_is_decided_by_indexes() {
    let ambiguous = "a leader 1 a [0,1,1,1,1] 2
                     b leader 2 b [0,1]       0";
    check_doubt(ambiguous, Doubt::FirstEntry, 2);

    // Row 1 commits index 1 in a log of one entry, so that entry is real.
    let real_entry = "a follower 0 - [0]         1
                      a leader   1 a [0,1,1,1,1] 2
                      b leader   2 b [0,1]       0";
    check_correct(real_entry);

    // A leader commits an entry from its own term, so in row 1, index 1 is the second entry.
    let placeholder = "a leader 1 a [0,1]       1
                       a leader 1 a [0,1,1,1,1] 2
                       b leader 2 b [0,1]       0";
    check_broken(placeholder, Guarantee::LeaderCompleteness);

    let explicit_index = r#"a leader 1 a [{"term":0,"index":1},1,1,1,1] 2
                            b leader 2 b [{"term":0,"index":1},1]       0"#;
    check_correct(explicit_index);
}

/// A program can write a line after it has raised its term, but before it has updated its vote or role.
#[test]
fn half_changed_state_is_no_violation() {
    let vote = "a  follower  1 b [] 0
                a  candidate 2 b [] 0
                +a candidate 2 a [] 0";
    check_doubt(vote, Doubt::HalfChanged, 2);

    let leader = "a  leader   1 a [] 0
                  b  leader   2 b [] 0
                  a  leader   2 a [] 0
                  +a follower 2 - [] 0";
    check_doubt(leader, Doubt::HalfChanged, 3);

    // Without the `+`, a leads term 2 for 10 ms, which is too long for a half-finished update.
    let slow = "a leader   1 a [] 0
                b leader   2 b [] 0
                a leader   2 a [] 0
                a follower 2 - [] 0";
    check_broken(slow, Guarantee::ElectionSafety);

    // Here b really is a candidate in term 2, so the first vote counts.
    let twice = "a  follower  1 b [] 0
                 b  candidate 2 b [] 0
                 a  follower  2 b [] 0
                 +a follower  2 c [] 0";
    check_broken(twice, Guarantee::OneVotePerTerm);
}

/// Row 4 has the state from before the restart, so it comes from an old instance that is still running.
#[test]
fn a_killed_instance_can_time_out() {
    let table = "a follower  1 b [1]   1
                 a follower  1 b [1]   0 start
                 a follower  2 c [1,2] 2
                 a candidate 2 a [1]   1
                 a follower  2 c [1,2] 2";
    check_doubt(table, Doubt::KilledInstance, 4);

    // With the current state, row 4 is a second vote.
    let current = "a follower  1 b [1]   1
                   a follower  1 b [1]   0 start
                   a follower  2 c [1,2] 2
                   a candidate 2 a [1,2] 2
                   a follower  2 c [1,2] 2";
    check_broken(current, Guarantee::OneVotePerTerm);
}

#[test]
fn restart_may_lose_unsent_candidacy() {
    let unsent = "a follower  1 - [] 0
                  a candidate 2 a [] 0
                  a follower  1 - [] 0 start";
    check_doubt(unsent, Doubt::Unsaved, 3);

    // Once b has voted, the candidacy is known to have left the server.
    let sent = "a follower  1 - [] 0
                a candidate 2 a [] 0
                b follower  2 a [] 0
                a follower  1 - [] 0 start";
    check_broken(sent, Guarantee::TermsNeverFall);
}

/// These rows give only each log's length, so a may have replaced its two entries with b's.
#[test]
fn log_length_shows_only_missing_entries() {
    let table = "a leader   1 a 0 0
                 a leader   1 a 2 0
                 b leader   2 b 0 0
                 b leader   2 b 2 2
                 a follower 2 - 2 2";
    check_correct(table);

    // A log of one entry cannot hold the committed entry 2.
    check_broken(&format!("{table} \n c leader 3 c 1 0"), Guarantee::LeaderCompleteness);
}

#[test]
fn unreported_restart_may_lower_commit_index() {
    let table = "a leader   1 a [1] 1
                 a follower 1 a [1] 0";
    check_doubt(table, Doubt::Restart, 2);

    let lengths = "a leader   1 a 0 0
                   a leader   1 a 2 1
                   a follower 1 a 2 0";
    check_doubt(lengths, Doubt::Restart, 3);

    // A program that reports its starts would have reported the restart too.
    let reports_starts = "a follower 0 - []  0 start
                          a leader   1 a [1] 1
                          a follower 1 a [1] 0";
    check_broken(reports_starts, Guarantee::CommitsNeverFall);

    // A restarted server would no longer lead.
    let still_leads = "a leader 1 a [1] 1
                       a leader 1 a [1] 0";
    check_broken(still_leads, Guarantee::CommitsNeverFall);
}

/// A leader compacts the first two of its three entries.
#[test]
fn log_start_is_optional() {
    let explicit_index = r#"a leader 2 a [1,1,2]                3
                            a leader 2 a [{"term":2,"index":3}] 3"#;
    check_correct(explicit_index);

    // The log is shorter than the snapshot, so it cannot begin at index 1.
    let no_index = "a leader 2 a [1,1,2] 3
                    a leader 2 a [2]     3 snapshot=2";
    check_doubt(no_index, Doubt::LogStart, 2);

    let loses_entry_3 = "a leader 2 a [1,1,2] 3
                         a leader 2 a []      3 snapshot=2 after=2";
    check_broken(loses_entry_3, Guarantee::LeaderAppendOnly);
}

#[test]
fn values_are_read_as_languages_print_them() {
    // Row 1 has a Python enum and a Rust option, and means the same as row 2.
    let table = "a Role.FOLLOWER 1 Some(b) [] 0
                 a follower      1 b       [] 0";
    check_correct(table);
}

#[test]
fn key_order_in_a_value_makes_no_difference() {
    let reordered = r#"a leader   1 a [{"term":1,"value":[{"x":1,"y":"z"}]}] 0
                       b follower 1 a [{"term":1,"value":[{"y":"z","x":1}]}] 0"#;
    check_correct(reordered);

    let different = r#"a leader   1 a [{"term":1,"value":[{"x":1,"y":"w"}]}] 0
                       b follower 1 a [{"term":1,"value":[{"y":"z","x":1}]}] 0"#;
    check_broken(different, Guarantee::LogMatching);
}

/// At t=2, a is offered an entry 2 from term 1, which its empty log cannot accept. When the log grows to two entries at
/// t=5, a leads term 2, so the new entry is its own.
#[test]
fn a_rejected_request_explains_no_entry_of_a_later_term() {
    let text = r#"{"t":1,"server":"a","role":"follower","term":1,"log":0}
        {"t":2,"server":"a","receive":{"type":"AppendEntries","term":1,"index":1,"index_term":1,"entries":[1]}}
        {"t":3,"server":"a","receive":{"type":"AppendEntries","term":1,"index":0,"entries":[1]},"log":1}
        {"t":4,"server":"a","role":"leader","term":2,"log":1}
        {"t":5,"server":"a","log":2}"#;

    let history = &raft_trace::read(text.as_bytes()).unwrap().runs[0].history;

    let entry = history.state(5).servers()[0].log.get(2).unwrap();
    assert_eq!(history.entry(entry).term, Some(2));
}

/// Entry 2 is committed, and reaches b at t=3. No line of b says that b has accepted it, but that is no proof that b
/// lacks the entry when it is elected at t=5.
#[test]
fn arrivals_alone_do_not_show_what_a_follower_has() {
    let text = r#"{"t":1,"server":"a","term":1,"receive":{"type":"AppendEntries","index":0,"entries":[1,1]},"commit":2}
        {"t":2,"server":"b","term":1,"receive":{"type":"AppendEntries","index":0,"entries":[1]},"commit":1}
        {"t":3,"server":"b","receive":{"type":"AppendEntries","index":1,"entries":[1]}}
        {"t":4,"server":"c","receive":{"type":"AppendEntriesReply","from":"b","ok":true}}
        {"t":5,"server":"b","role":"leader","term":2}"#;

    let history = &raft_trace::read(text.as_bytes()).unwrap().runs[0].history;

    assert_eq!(raft_trace::check(history), []);
}

#[test]
fn snapshot_install_is_inferred_from_reply() {
    let text = r#"{"t":1,"server":"a","receive":{"type":"InstallSnapshot","term":2,"index":7,"index_term":2}}
        {"t":2,"server":"a","send":{"type":"InstallSnapshotReply","term":2}}"#;

    let history = &raft_trace::read(text.as_bytes()).unwrap().runs[0].history;

    assert_eq!(history.state(2).servers()[0].snapshot, 7);
}

/// The trace has no `vote` field, so votes are inferred from the messages.
#[test]
fn a_vote_and_the_next_candidacy_in_one_step_are_two_terms() {
    let violations = |vote_term: u64| {
        let text = format!(
            r#"{{"us":1,"server":"S1","role":"candidate","term":10}}
{{"us":1,"server":"S1","send":{{"to":"S2","type":"RequestVoteReply","term":{vote_term},"ok":true}}}}
{{"us":1,"server":"S1","send":{{"to":"S2","type":"RequestVote","term":10}}}}
{{"us":2,"server":"S1","send":{{"to":"S3","type":"RequestVoteReply","term":10,"ok":false}}}}"#
        );
        let trace = raft_trace::read(text.as_bytes()).unwrap();
        raft_trace::verdict(&trace.runs[0].history).violations.len()
    };
    assert_eq!(violations(9), 0, "the vote is from the term before the candidacy");
    assert_eq!(violations(10), 1, "the vote and the candidacy share a term");
}

/// The request from term 2 would replace S1's log, but the line that receives it (t=3) shows S1 in term 3. S1 therefore
/// keeps its two entries, and can send them again as the leader at t=5.
#[test]
fn a_request_is_stale_if_its_own_line_shows_a_higher_term() {
    let text = r#"{"t":1,"server":"S1","role":"leader","term":1,
    "send":{"to":"S2","id":1,"type":"AppendEntries","term":1,"index":0,"entries":[1,1]}}
{"t":2,"server":"S2","role":"leader","term":2,
    "send":{"to":"S1","id":2,"type":"AppendEntries","term":2,"index":0,"entries":[2]}}
{"t":3,"server":"S1","receive":{"from":"S2","id":2},"role":"follower","term":3}
{"t":3,"server":"S1","send":{"to":"S2","id":3,"type":"AppendEntriesReply","term":3,"ok":false}}
{"t":4,"server":"S1","role":"candidate","term":4,
    "send":{"to":"S2","id":4,"type":"RequestVote","term":4,"index":2,"index_term":1}}
{"t":5,"server":"S1","role":"leader"}
{"t":5,"server":"S1","send":{"to":"S2","id":5,"type":"AppendEntries","term":4,"index":0,"entries":[1,1]}}
"#;

    let report = raft_trace::report(&raft_trace::read(text.as_bytes()).unwrap());

    assert_eq!(report.violations, 0, "{}", report.text);
}
