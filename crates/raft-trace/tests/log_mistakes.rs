//! A server that mishandles its own log is blamed for that, and not for a rule that it keeps.

use std::rc::Rc;

use playground_text::Lang;
use raft_core::Rule;
use raft_trace::Guarantee;

/// Three servers in term 2. S1 leads, and S2 also has its entry.
const START: &str = r#"{"t":0,"server":"S1","role":"leader","term":2,"log":[{"term":2,"value":7}],"commit":0}
{"t":0,"server":"S2","role":"follower","term":2,"log":[{"term":2,"value":7}],"commit":0}
{"t":0,"server":"S3","role":"follower","term":2,"log":[],"commit":0}
"#;

/// The cause of the first mistake in the lines, which follow `START`.
fn cause(lines: &str) -> Option<String> {
    let trace = raft_trace::read(format!("{START}{lines}\n").as_bytes()).unwrap();
    assert_eq!(trace.skipped, []);
    let names = ["S1", "S2", "S3"].map(Rc::from);
    let mistake = raft_trace::first_mistake(&trace.runs[0].history, &names)?;
    Some(mistake.causes[0].text.text(Lang::En))
}

/// The lines must be blamed on the expected cause, and must have no mistake once `from` is replaced with `to`.
fn check_blame_and_repair(wrong: &str, [from, to]: [&str; 2], expected: &str) {
    let found = cause(wrong).unwrap_or_default();
    assert!(found.contains(expected), "{found}");
    assert_eq!(cause(&wrong.replace(from, to)), None, "after the repair");
}

#[test]
fn a_follower_takes_a_write() {
    let lines = r#"{"t":1,"server":"S2","event":"write 8","after":1,"log":[{"term":2,"value":8}]}"#;
    check_blame_and_repair(lines, ["S2", "S1"], "not the leader");
}

#[test]
fn a_repeated_request_is_appended_again() {
    let lines = r#"{"t":1,"server":"S2",
    "receive":{"from":"S1","type":"AppendEntries","term":2,"index":0,"entries":1},
    "after":1,"log":[{"term":2,"value":7}]}"#;
    check_blame_and_repair(lines, [r#""after":1"#, r#""after":0"#], "already has");
}

#[test]
fn a_candidate_sends_its_current_term() {
    let lines = r#"{"t":1,"server":"S2","role":"candidate","term":3,
    "send":{"to":"S3","type":"RequestVote","term":3,"index":1,"index_term":3}}"#;
    check_blame_and_repair(
        lines,
        [r#""index_term":3"#, r#""index_term":2"#],
        "term of its last entry",
    );
}

#[test]
fn a_new_leader_drops_uncommitted_entries() {
    let lines = r#"{"t":1,"server":"S2","role":"candidate","term":3}
{"t":2,"server":"S2","receive":{"from":"S3","type":"RequestVoteReply","term":3,"ok":true},"role":"leader","log":[]}"#;
    check_blame_and_repair(lines, [r#","log":[]"#, ""], "its own log");
}

#[test]
fn a_restart_commits_the_whole_log() {
    let lines = r#"{"t":1,"server":"S1","after":1,"log":[2]}
{"t":2,"server":"S1","event":"crash"}
{"t":3,"server":"S1","event":"start","role":"follower","term":2,"log":[2,2],"commit":2}"#;
    check_blame_and_repair(lines, [r#""commit":2"#, r#""commit":0"#], "whole log");
}

#[test]
fn a_delayed_request_lowers_the_commit_index() {
    let lines = r#"{"t":1,"server":"S2","event":"start","commit":1}
{"t":2,"server":"S2",
    "receive":{"from":"S1","type":"AppendEntries","term":2,"index":0,"entries":0,"commit":1},"commit":0}"#;
    let report = raft_trace::report(&raft_trace::read(format!("{START}{lines}\n").as_bytes()).unwrap());
    assert!(report.text.contains("even if its own is higher"), "{}", report.text);
}

#[test]
fn a_mistake_explains_only_the_entries_that_it_touches() {
    // S1 commits up to `commit`, S2 wrongly removes entry 2, and S3 is elected without the entry at `commit`.
    let shows_mistake = |commit: u32| {
        let lines = format!(
            r#"{{"t":1,"server":"S1","log":[2,2]}}
{{"t":2,"server":"S2","log":[2,2]}}
{{"t":3,"server":"S1","commit":{commit}}}
{{"t":4,"server":"S2","receive":{{"from":"S1","type":"AppendEntries","term":2,"index":1,"entries":0}},"log":[2]}}
{{"t":5,"server":"S3","role":"leader","term":3,"log":{}}}
"#,
            if commit == 1 { "[]" } else { "[2]" }
        );
        let trace = raft_trace::read(format!("{START}{lines}").as_bytes()).unwrap();
        let history = &trace.runs[0].history;
        let names = ["S1", "S2", "S3"].map(Rc::from);
        let violations = raft_trace::check(history);
        raft_trace::diagnose(history, &names, &violations[0], &violations).shows_mistake
    };
    assert!(shows_mistake(2), "S2 has removed the entry that the new leader lacks");
    assert!(!shows_mistake(1), "S2 has removed another entry");
}

#[test]
fn a_lower_commit_index_is_blamed_on_a_removal_only_if_that_took_committed_entries() {
    // S2 has committed two of three entries. A request then leaves it with `log` and a commit index of 1.
    let rule = |request: &str, log: &str| {
        let lines = format!(
            r#"{{"t":1,"server":"S1","log":[2,2,2]}}
{{"t":2,"server":"S2","event":"start","log":[2,2,2]}}
{{"t":3,"server":"S1","commit":2}}
{{"t":4,"server":"S2","commit":2}}
{{"t":5,"server":"S2","receive":{{"from":"S1","type":"{request}","term":2,"index":1}},"log":{log},"commit":1}}
"#
        );
        let trace = raft_trace::read(format!("{START}{lines}").as_bytes()).unwrap();
        let violations = raft_trace::check(&trace.runs[0].history);
        let fell = violations
            .iter()
            .find(|violation| violation.guarantee == Guarantee::CommitsNeverFall);
        fell.unwrap().rule
    };
    assert_eq!(rule("AppendEntries", "[2]"), Some(Rule::TruncateOnlyOnConflict));
    assert_eq!(rule("InstallSnapshot", "[2]"), Some(Rule::KeepMatchingSuffix));
    assert_eq!(rule("AppendEntries", "[2,2]"), None);
}

#[test]
fn a_leader_that_kept_its_role_in_an_earlier_term_explains_two_leaders() {
    let lines = r#"{"t":1,"server":"S1","receive":{"from":"S2","type":"RequestVote","term":3},"role":"leader","term":3}
{"t":2,"server":"S1","role":"leader","term":4}
{"t":3,"server":"S2","role":"leader","term":4}
"#;
    let report = raft_trace::report(&raft_trace::read(format!("{START}{lines}").as_bytes()).unwrap());
    assert!(report.text.contains("Two leaders in term 4"), "{}", report.text);
    assert!(report.text.contains("does not become a follower"), "{}", report.text);
}
