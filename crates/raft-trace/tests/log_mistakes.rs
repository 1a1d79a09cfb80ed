//! Tests that the checker names the right bug when a server mishandles its own log.
//!
//! Each test appends a few JSON lines to the trace in `START`. A `log` lists entries, or only their terms; with
//! `"after":N`, it lists those after index N. A *mistake* is an event in which a server breaks one of Raft's rules. It
//! may later lead to a *violation* of a guarantee, such as two leaders in one term.

use std::rc::Rc;

use playground_text::Lang;
use raft_core::Rule;
use raft_trace::{Guarantee, Trace};

/// Three servers in term 2. S1 leads, and S2 also has its entry.
const START: &str = r#"{"t":0,"server":"S1","role":"leader","term":2,"log":[{"term":2,"value":7}],"commit":0}
{"t":0,"server":"S2","role":"follower","term":2,"log":[{"term":2,"value":7}],"commit":0}
{"t":0,"server":"S3","role":"follower","term":2,"log":[],"commit":0}
"#;

fn read_after_start(lines: &str) -> Trace {
    let text = format!("{START}{}\n", lines.trim_end());
    raft_trace::read(text.as_bytes()).unwrap()
}

/// The cause of the first mistake in the lines, which follow `START`.
fn cause(lines: &str) -> Option<String> {
    let trace = read_after_start(lines);
    assert_eq!(trace.skipped, []);
    let names = ["S1", "S2", "S3"].map(Rc::from);
    let mistake = raft_trace::first_mistake(&trace.runs[0].history, &names)?;
    Some(mistake.causes[0].text.text(Lang::En))
}

#[track_caller]
fn assert_cause_mentions(lines: &str, expected: &str) {
    let found = cause(lines).unwrap_or_default();
    assert!(found.contains(expected), "{found}");
}

#[test]
fn a_follower_takes_a_write() {
    let lines = r#"{"t":1,"server":"S2","event":"write 8","after":1,"log":[{"term":2,"value":8}]}"#;
    assert_cause_mentions(lines, "not the leader");

    let corrected = lines.replace("S2", "S1");
    assert_eq!(cause(&corrected), None);
}

/// The request carries entry 1, which S2 already has. S2 appends it as entry 2.
#[test]
fn a_repeated_request_is_appended_again() {
    let lines = r#"{"t":1,"server":"S2",
    "receive":{"from":"S1","type":"AppendEntries","term":2,"index":0,"entries":1},
    "after":1,"log":[{"term":2,"value":7}]}"#;
    assert_cause_mentions(lines, "already has");

    let corrected = lines.replace(r#""after":1"#, r#""after":0"#);
    assert_eq!(cause(&corrected), None);
}

/// `index_term` is the paper's `lastLogTerm`, and S2's last entry is from term 2.
#[test]
fn a_candidate_sends_its_current_term() {
    let lines = r#"{"t":1,"server":"S2","role":"candidate","term":3,
    "send":{"to":"S3","type":"RequestVote","term":3,"index":1,"index_term":3}}"#;
    assert_cause_mentions(lines, "term of its last entry");

    let corrected = lines.replace(r#""index_term":3"#, r#""index_term":2"#);
    assert_eq!(cause(&corrected), None);
}

#[test]
fn a_new_leader_drops_uncommitted_entries() {
    let lines = r#"{"t":1,"server":"S2","role":"candidate","term":3}
{"t":2,"server":"S2","receive":{"from":"S3","type":"RequestVoteReply","term":3,"ok":true},"role":"leader","log":[]}"#;
    assert_cause_mentions(lines, "its own log");

    let corrected = lines.replace(r#","log":[]"#, "");
    assert_eq!(cause(&corrected), None);
}

/// Only S1 has entry 2, but S1 treats it as committed after a restart.
#[test]
fn a_restart_commits_the_whole_log() {
    let lines = r#"{"t":1,"server":"S1","after":1,"log":[2]}
{"t":2,"server":"S1","event":"crash"}
{"t":3,"server":"S1","event":"start","role":"follower","term":2,"log":[2,2],"commit":2}"#;
    assert_cause_mentions(lines, "whole log");

    let corrected = lines.replace(r#""commit":2"#, r#""commit":0"#);
    assert_eq!(cause(&corrected), None);
}

#[test]
fn a_delayed_request_lowers_the_commit_index() {
    let lines = r#"{"t":1,"server":"S2","event":"start","commit":1}
{"t":2,"server":"S2",
    "receive":{"from":"S1","type":"AppendEntries","term":2,"index":0,"entries":0,"commit":1},"commit":0}"#;
    let report = raft_trace::report(&read_after_start(lines));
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
        let trace = read_after_start(&lines);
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
    let blamed_rule = |request: &str, log: &str| {
        let lines = format!(
            r#"{{"t":1,"server":"S1","log":[2,2,2]}}
{{"t":2,"server":"S2","event":"start","log":[2,2,2]}}
{{"t":3,"server":"S1","commit":2}}
{{"t":4,"server":"S2","commit":2}}
{{"t":5,"server":"S2","receive":{{"from":"S1","type":"{request}","term":2,"index":1}},"log":{log},"commit":1}}
"#
        );
        let trace = read_after_start(&lines);
        let violations = raft_trace::check(&trace.runs[0].history);
        let fell = violations
            .iter()
            .find(|violation| violation.guarantee == Guarantee::CommitsNeverFall);
        fell.unwrap().rule
    };
    assert_eq!(blamed_rule("AppendEntries", "[2]"), Some(Rule::TruncateOnlyOnConflict));
    assert_eq!(blamed_rule("InstallSnapshot", "[2]"), Some(Rule::KeepMatchingSuffix));
    assert_eq!(blamed_rule("AppendEntries", "[2,2]"), None);
}

/// S1 adopts term 3 without stepping down. The violation only follows in term 4, which S2 also leads.
#[test]
fn a_leader_that_kept_its_role_in_an_earlier_term_explains_two_leaders() {
    let lines = r#"{"t":1,"server":"S1","receive":{"from":"S2","type":"RequestVote","term":3},"role":"leader","term":3}
{"t":2,"server":"S1","role":"leader","term":4}
{"t":3,"server":"S2","role":"leader","term":4}
"#;
    let report = raft_trace::report(&read_after_start(lines));
    assert!(report.text.contains("Two leaders in term 4"), "{}", report.text);
    assert!(report.text.contains("does not become a follower"), "{}", report.text);
}
