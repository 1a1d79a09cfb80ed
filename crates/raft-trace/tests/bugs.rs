//! For a trace with a typical bug, the checker finds the right violation first and blames the right rule of Raft.
//!
//! Some traces come from the simulator, which has a scenario for each rule that switches the rule off. The others are
//! written out here as tables of states.

use raft_scenario::included;
use raft_trace::{Guarantee, Reader, Violation};

/// Keeps only the servers' state, like the trace of a program that does not log messages.
fn without_messages(text: &str) -> String {
    text.lines().filter_map(line_without_message).collect()
}

/// Removes the message from a line of the simulator's trace. `None` if the line has nothing but a message.
fn line_without_message(line: &str) -> Option<String> {
    if line.contains(r#""send":{"#) || line.contains(r#""lose":{"#) {
        return None;
    }

    // A received message shares its line with the state that it changed: `{…,"receive":{…},"term":2}`.
    let Some((before, message)) = line.split_once(r#","receive":{"#) else {
        return Some(format!("{line}\n"));
    };
    let (_, after) = message.split_once('}')?;
    let has_state = after != "}";
    has_state.then(|| format!("{before}{after}\n"))
}

fn check(text: &str) -> Vec<Violation> {
    let mut reader = Reader::default();
    reader.push(text.as_bytes());
    let trace = reader.finish();
    assert_eq!(trace.skipped, []);
    trace
        .runs
        .iter()
        .flat_map(|run| raft_trace::check(&run.history))
        .collect()
}

fn report(text: &str) -> String {
    raft_trace::report(&raft_trace::read(text.as_bytes()).unwrap()).text
}

/// The trace of the scenario in which a rule is off.
fn trace_without_rule(rule: &str) -> String {
    let play = included::named(rule)
        .expect("each rule has a scenario")
        .scenario()
        .play();
    let mut text = String::new();
    play.recording.write_trace(play.end, |_, lines| text += lines);
    text
}

/// The rule that the first violation blames.
fn blamed(violations: &[Violation]) -> Option<&'static str> {
    violations.first()?.rule.map(raft_core::Rule::id)
}

#[test]
fn disabled_rule_is_blamed() {
    let mut checked = 0;
    for included in included::all().filter(|included| included.chapter == "rules") {
        let expected = match included.name {
            // The same mistake: the server answered before its term was saved.
            "write-term-with-entries" => "persist-vote",
            name => name,
        };

        let text = trace_without_rule(included.name);
        // The rules about answers to clients and about liveness leave no violation in a trace.
        if let Some(rule) = blamed(&check(&text)) {
            let report = report(&text);
            assert!(report.contains(&format!("(rule {expected})")), "{report}");
            assert_eq!(rule, expected, "{}", included.name);
            checked += 1;
        }
    }
    assert_eq!(checked, 23, "the number of rules whose absence shows in a trace");
}

#[test]
fn typical_bugs_are_found_without_messages() {
    for rule in [
        "one-vote-per-term",
        "persist-vote",
        "record-own-vote",
        "majority",
        "log-up-to-date",
        "commit-own-term-only",
        "check-previous-entry",
        "truncate-only-on-conflict",
        "persist-before-acknowledge",
    ] {
        let violations = check(&without_messages(&trace_without_rule(rule)));
        assert_eq!(blamed(&violations), Some(rule), "{violations:?}");
    }
}

/// Converts a table to a trace. The columns are the server, its role, term and vote, the terms in its log, and its
/// commit index. `-` is no vote or an empty log.
fn states(text: &str) -> String {
    let to_json = |(ms, row): (usize, &str)| {
        let [server, role, term, vote, log, commit] = row.split_whitespace().collect::<Vec<_>>()[..] else {
            panic!("{row}");
        };
        let log = log.trim_matches('-');
        let vote = vote.trim_matches('-');
        format!(
            "{{\"ms\":{ms},\"server\":\"{server}\",\"role\":\"{role}\",\"term\":{term},\
             \"vote\":\"{vote}\",\"log\":[{log}],\"commit\":{commit}}}\n"
        )
    };
    text.trim().lines().enumerate().map(to_json).collect()
}

/// In row 3, b drops entry 2 without any conflict. Then a commits that entry, and c is elected without it.
#[test]
fn an_entry_can_be_removed_before_its_leader_commits_it() {
    let violations = check(&states(
        "a leader    1 a  1,1  0
         b follower  1 a  1,1  0
         b follower  1 a  1    0
         a leader    1 a  1,1  2
         c candidate 2 c  1    0
         b follower  2 c  1    0
         c leader    2 c  1    0",
    ));

    assert_eq!(violations[0].guarantee, Guarantee::LeaderCompleteness);
    assert_eq!(blamed(&violations), Some("truncate-only-on-conflict"));
}

/// Server c never logs an entry, so its log is known to be empty.
#[test]
fn a_leader_whose_log_was_always_empty_violates_completeness() {
    let violations = check(&states(
        "a leader    1 a  1    0
         b follower  1 a  1    0
         a leader    1 a  1    1
         c candidate 2 c  -    0
         b follower  2 c  1    0
         c leader    2 c  -    0",
    ));

    assert_eq!(violations[0].guarantee, Guarantee::LeaderCompleteness);
    assert_eq!(violations[0].event, 5);
    assert_eq!(blamed(&violations), Some("log-up-to-date"));
}

/// a and b have different values at the same index and term. The event between theirs is unrelated.
#[test]
fn log_mismatch_names_both_writes() {
    let violations = check(
        r#"{"t":1,"server":"a","log":[{"term":1,"value":"x"}]}
        {"t":2,"server":"c","log":[]}
        {"t":3,"server":"b","log":[{"term":1,"value":"y"}]}"#,
    );
    assert_eq!(violations[0].guarantee, Guarantee::LogMatching);
    let events = violations[0].contradiction.iter().map(|step| step.event);
    assert_eq!(events.collect::<Vec<_>>(), [0, 2]);
}

/// d leads with two of five votes. Its voter has an empty log too, so the check of the logs is not to blame.
#[test]
fn a_leader_elected_by_a_minority_lacks_entries_too() {
    let violations = check(&states(
        "a leader    1 a  1    0
         b follower  1 a  1    0
         c follower  1 a  1    0
         a leader    1 a  1    1
         d candidate 2 d  -    0
         e follower  2 d  -    0
         d leader    2 d  2    0",
    ));

    assert_eq!(violations[0].guarantee, Guarantee::LeaderCompleteness);
    assert_eq!(blamed(&violations), Some("majority"));
}

/// In the last row, a replaces its own entry 2 while it leads. No rule that can be switched off explains that.
#[test]
fn leader_overwrites_its_own_entries() {
    let violations = check(&states(
        "a leader    1 a  1,1  0
         a follower  2 -  1,1  0
         a leader    3 a  1,1  0
         a leader    3 a  1,3  0",
    ));

    assert_eq!(violations[0].guarantee, Guarantee::LeaderAppendOnly);
    assert_eq!(blamed(&violations), None);
}

/// In row 5, a commits its own entry 1, although the leader's is from term 2. In row 7, it appends after that entry.
#[test]
fn follower_without_consistency_check_overcommits() {
    let violations = check(&states(
        "a leader    1 a  1      0
         b leader    2 b  2      0
         c follower  2 b  2      0
         b leader    2 b  2      1
         a follower  2 -  1      1
         b leader    2 b  2,2    1
         a follower  2 -  1,2    1",
    ));

    let guarantees: Vec<_> = violations.iter().map(|violation| violation.guarantee).collect();
    assert_eq!(guarantees, [Guarantee::StateMachineSafety, Guarantee::LogMatching]);
    assert_eq!(blamed(&violations), Some("check-previous-entry"));
}

/// Within one term, a votes for b, forgets that vote and votes for c.
#[test]
fn a_cleared_vote_is_blamed_only_if_it_cannot_be_a_restart() {
    let votes = states(
        "a follower  1 b  1    0
         a follower  1 -  1    0
         a follower  1 c  1    0",
    );
    assert!(!report(&votes).contains("clear"));

    // This program reports its starts, so the vote was not lost in an unreported restart.
    let start = r#"{"ms":0,"server":"a","event":"start","term":0,"vote":null}"#;
    let report = report(&format!("{start}\n{votes}"));
    let line = report.lines().find(|line| line.contains("a cleared its vote for b"));
    assert!(line.is_some_and(|line| line.ends_with("line 3")), "{report}");
    assert!(report.contains("The cause: a server clears its vote"), "{report}");
}

/// In the last row, a has adopted b's term but still leads.
#[test]
fn a_leader_that_keeps_its_role_is_found_without_messages() {
    let report = report(&states(
        "a leader    1 a  1    0
         b leader    2 b  1    0
         a leader    2 -  1    0",
    ));

    assert!(
        report.contains("The cause: a server does not become a follower"),
        "{report}"
    );
}

/// For each violation in a trace, the guarantee from whose earlier violation it follows.
fn causes(text: &str) -> Vec<Option<Guarantee>> {
    check(text).iter().map(|violation| violation.follows_from).collect()
}

#[test]
fn a_later_violation_follows_from_a_double_vote() {
    assert_eq!(
        causes(&trace_without_rule("persist-vote"))[..2],
        [None, Some(Guarantee::OneVotePerTerm)]
    );
}

/// Server a votes twice and b truncates its own log. Neither violation follows from the other.
#[test]
fn consequences_need_a_common_cause() {
    let two_mistakes = states(
        "a follower  1 b  1    0
         a follower  1 c  1    0
         b leader    2 b  1,2  0
         b leader    2 b  1    0",
    );
    assert_eq!(causes(&two_mistakes), [None, None]);
}

/// Leader a commits entry 2, which only it has. If b's reply is a rejection, its index is a hint for backing up, and a
/// is blamed for counting that as a match. Otherwise a has simply committed without a majority.
#[test]
fn an_acknowledgement_of_earlier_entries_is_no_hint() {
    let accepted = r#"{"t":1,"server":"a","role":"leader","term":1,"log":[1,1]}
        {"t":2,"server":"b","role":"follower","term":1,"log":[1]}
        {"t":3,"server":"c","role":"follower","term":1,"log":[1]}
        {"t":4,"server":"a","receive":{"type":"AppendEntriesReply","from":"b","ok":true,"index":1},"commit":2}
        {"t":5,"server":"c","role":"leader","term":2}"#;
    let rejected = accepted.replace(r#""ok":true"#, r#""ok":false"#);

    assert_eq!(blamed(&check(accepted)), Some("majority"));
    assert_eq!(blamed(&check(&rejected)), Some("hint-is-not-match"));
}
