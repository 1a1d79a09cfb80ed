//! Tests that every way to negate a condition means its exact opposite.
//!
//! A condition is true, false or unknown. For example, "S1 has x=1" can be unknown while S1 is down, because the crash
//! has wiped its state machine. A negation must swap true and false, and leave unknown as it is. The first test checks
//! this in random histories; the others check which conditions become unknown.

use std::collections::HashMap;
use std::fmt::Write as _;

use raft_core::{NodeId, Random};
use raft_scenario::{FailureKind, Scenario, Unknown, completions};

/// How many random histories each condition is checked in. It gets more than the minimum only if it is one of the
/// `OPPOSITES` and has not been both true and false yet.
const HISTORIES_MIN: u64 = 4;
const HISTORIES_MAX: u64 = 12;
const MOMENTS_PER_HISTORY: usize = 12;

/// Whether a condition holds; `None` means "cannot tell".
type Truth = Option<bool>;

/// Each row is a condition followed by its negations. The test adds one more: the condition with a leading "not".
#[rustfmt::skip]
const OPPOSITES: &[&[&str]] = &[
    &["S1 leads", "S1 does not lead", "S1 isn't the leader", "S1 no longer leads", "the leader is not S1"],
    &["somebody leads", "nobody leads", "there is no leader", "no server leads"],
    &["zone A leads", "zone A does not lead", "S1 and S2 don’t lead"],
    &["S1 has a snapshot", "S1 has no snapshot", "S1 does not have a snapshot"],
    &["somebody has a snapshot", "everybody has no snapshot", "nobody has a snapshot"],
    &["S1 has a lease", "S1 has no lease"],
    &["S2 has a leader", "S2 has no leader"],
    &["S2 has a value", "S2 has no value", "S2 has no values"],
    &["S2 has y=1", "S2 has no y"],
    &["S2 has x=1", "S2 has no x=1", "S2 doesn't have x=1"],
    &["the leader has x=1", "the leader does not have x=1"],
    &["S2 has entry 1", "S2 has no entries", "S2 has no log", "S2 has 0 entries"],
    &["S1 has entry 2", "S1 lacks entry 2", "S1 has no entry 2", "S1 has at most 1 entry"],
    &["S1 has entry 2 of term 1", "S1 lacks entry 2 of term 1"],
    &["S1 has entry 3 on disk", "S1 lacks entry 3 on disk"],
    &["S1 has committed 2", "S1 has not committed 2", "S1 did not commit 2"],
    &["S1 logged x=1", "S1 has not logged x=1", "S1 did not log x=1"],
    &["S1 logged a value", "S1 logged no value"],
    &["S2 applied x=1", "S2 has not yet applied x=1", "S2 never applied x=1", "S2 didn't apply x=1"],
    &["x=1 is committed", "x=1 is not committed", "x=1 was never committed", "nobody applied x=1"],
    &["S2 voted for somebody", "S2 voted for nobody", "S2 has not voted"],
    &["S1 can reach S2", "S1 cannot reach S2", "S1 can't reach S2"],
    &["S1 can reach somebody", "S1 cannot reach anybody", "S1 cannot reach S2, S3"],
    &["S1 can reach everybody", "S1 cannot reach everybody"],
    &["S2 has its vote on disk", "S2 has no vote on disk"],
    &["S1 is up", "S1 is down", "S1 is not up"],
    &["S3 is a voter", "S3 is no voter", "S3 is not a voter"],
    &["S1 has crashed", "S1 never crashed", "S1 did not crash", "S1 crashed 0 times"],
    &["S1 took a snapshot", "S1 took no snapshot", "S1 has not taken a snapshot"],
    &["S1 was elected", "S1 has never been elected"],
    &["S1 sent a heartbeat to S2", "S1 sent no heartbeat to S2"],
    &["S1 removed entries", "S1 never removed entries", "S1 removed no entries"],
    &["everybody has the same log", "S1, S2, S3 do not have the same log"],
    &["the term of S2 is 1", "the term of S2 is not 1", "S2 is not in term 1"],
    &["the term of S2 is at least 2", "the term of S2 is at most 1", "the term of S2 is less than 2"],
    &["S1 has committed 3", "S1 has commit index at most 2", "the commit index of S1 is not greater than 2"],
    &["S2 follows S1 in term 1", "S2 is not a follower of S1 in term 1", "not S2 follows S1 or S2 is past term 1"],
    &["a message is in flight", "no message is in flight"],
    &["c1 was told a value", "c1 was told no value", "c1 has not been told a value"],
];

/// The instructions that random histories are made of.
#[rustfmt::skip]
const INSTRUCTIONS: &[&str] = &[
    "write x=1 to S1", "write x=2 by c2", "write y=1 by c3", "crash S1", "crash S2", "restart everybody", "time out S2",
    "isolate S1; write z=1 by c4 to S1", "heal everything", "take a snapshot on everybody", "try to demote S3",
];

/// More rows like `OPPOSITES`, built from the editor's completions after "S1" and "S1 has".
fn offered_opposites() -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    for subject in ["S1", "S1 has"] {
        for phrase in completions(&format!("then: expect {subject} ")).options {
            let condition = format!("{subject} {phrase}");
            if Scenario::parse(&format!("title: t\nthen: expect {condition}")).is_err() {
                continue;
            }
            let negation = regular_negation(&condition);
            let mut row = vec![condition];
            row.extend(negation);
            rows.push(row);
        }
    }
    rows
}

/// Negates "S1 has a lease" to "S1 has no lease", and "S1 is up" to "S1 is not up". Returns `None` if the condition is
/// already negative or fits neither pattern.
fn regular_negation(condition: &str) -> Option<String> {
    let after_subject: Vec<&str> = condition.split(' ').skip(1).collect();
    match after_subject[..] {
        [_, "no" | "not", ..] => None,
        [_, "a", ..] => Some(condition.replacen(" a ", " no ", 1)),
        [verb @ ("is" | "has" | "was"), ..] => Some(condition.replacen(verb, &format!("{verb} not"), 1)),
        _ => None,
    }
}

#[test]
#[ignore = "slow"]
fn no_condition_holds_together_with_a_negation() {
    let listed = OPPOSITES
        .iter()
        .map(|row| row.iter().map(ToString::to_string).collect());
    let rows: Vec<Vec<String>> = listed.chain(offered_opposites()).collect();
    assert!(
        rows.len() > OPPOSITES.len() + 30,
        "the editor offers too few conditions"
    );

    let mut rows_with_unknown = 0;
    for (position, mut row) in rows.into_iter().enumerate() {
        row.push(format!("not {}", row[0]));
        // A listed condition must be seen both true and false.
        let is_listed = position < OPPOSITES.len();
        let is_tested = |seen: &[Truth]| !is_listed || (seen.contains(&Some(true)) && seen.contains(&Some(false)));

        let mut seen = Vec::new();
        for seed in 0..HISTORIES_MAX {
            if seed >= HISTORIES_MIN && is_tested(&seen) {
                break;
            }
            seen.extend(assert_opposite_in_history(&row, seed));
        }
        assert!(is_tested(&seen), "the histories do not test {row:?}");
        rows_with_unknown += usize::from(seen.contains(&None));
    }
    assert!(
        rows_with_unknown >= 5,
        "only {rows_with_unknown} conditions were ever unknown"
    );
}

/// Checks at several moments of a random history that the row's first condition is the opposite of all the others.
/// Returns the first condition's truth at each moment.
fn assert_opposite_in_history(row: &[String], seed: u64) -> Vec<Truth> {
    let (text, first_lines) = random_script(row, seed);
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{row:?}: {error}"));

    // Each `expect` has its own line, and reports a failure unless its condition is true.
    let failures = scenario.play().failures.into_iter();
    let failures: HashMap<_, _> = failures.map(|failure| (failure.line, failure.kind)).collect();
    let truth = |line| match failures.get(&line) {
        Some(FailureKind::CannotTell(_)) => None,
        failure => Some(failure.is_none()),
    };

    for &first in &first_lines {
        for line in first + 1..first + row.len() {
            assert_eq!(truth(line), truth(first).map(|holds| !holds), "line {line} of\n{text}");
        }
    }
    first_lines.into_iter().map(truth).collect()
}

/// A script that alternates between expecting all the conditions, one per line, and a random instruction. Also returns
/// the line on which each block of expectations begins.
fn random_script(conditions: &[String], seed: u64) -> (String, Vec<usize>) {
    let mut random = Random::new(seed);
    let mut text = format!(
        "version: 2\n\
         title: t\n\
         seed: {seed}\n\
         zones: 2 + 1\n\
         options: check-quorum\n\
         lease drift: 5%\n\
         compaction keeps: 0 entries\n\
         manual snapshot reserve: none\n\
         then: write x=1; time out S1\n"
    );
    let mut first_lines = Vec::new();
    for _ in 0..MOMENTS_PER_HISTORY {
        first_lines.push(text.lines().count() + 1);
        for condition in conditions {
            writeln!(text, "expect {condition}").unwrap();
        }
        let instruction = INSTRUCTIONS[random.between(0, INSTRUCTIONS.len() as u64 - 1) as usize];
        writeln!(text, "+{} ms: {instruction}", random.between(1, 500)).unwrap();
    }
    (text, first_lines)
}

/// Runs `instructions` and asserts the truth of each condition. Before the instructions, S1 leads three servers that
/// have all applied the same log from term 1: a no-op, x=1 and y=1.
fn assert_truths(instructions: &str, expected: &[(&str, Result<bool, Unknown>)]) {
    for (condition, truth) in expected {
        let text = format!(
            "version: 2\n\
             title: t\n\
             servers: 3\n\
             leader: S1\n\
             compaction keeps: 0 entries\n\
             manual snapshot reserve: none\n\
             then: write x=1; write y=1\n\
             when everybody has y=1: {instructions}\n\
             +20 ms: expect {condition}"
        );
        let failures = Scenario::parse(&text).expect(condition).play().failures;
        let failure = match truth {
            Ok(true) => None,
            Ok(false) => Some(FailureKind::False),
            Err(why) => Some(FailureKind::CannotTell(*why)),
        };
        assert_eq!(
            failures.first().map(|failure| &failure.kind),
            failure.as_ref(),
            "{condition}"
        );
    }
}

#[test]
fn a_crashed_server_keeps_its_disk_and_links() {
    assert_truths("crash S2, S3", &[("S1 can reach a majority", Ok(true))]);
    assert_truths(
        "isolate S1; crash S1",
        &[
            ("S1 logged y=1 and S1 has log 1 1 1 and S2 has the log of S1", Ok(true)),
            ("S1 voted for S1 and S1 believes S2 is a voter", Ok(true)),
            ("S1 is isolated and S1 cannot reach S3", Ok(true)),
        ],
    );
}

#[test]
fn a_crash_makes_volatile_state_unknown() {
    let lost = Err(Unknown::Down(NodeId(1)));
    assert_truths(
        "isolate S1; crash S1",
        &[
            ("S1 has not committed an entry of its term", lost),
            ("not S1 has all matched", lost),
            ("not S1 believes S2 has entry 2", lost),
            ("not S1 believes nobody leads", lost),
            ("S1 has x=1", lost),
            ("S1 has committed 2", lost),
            ("everybody has x=1", lost),
        ],
    );
}

#[test]
fn a_condition_is_known_if_the_lost_state_cannot_change_it() {
    assert_truths(
        "isolate S1; crash S1",
        &[
            ("S1 leads or S1 has x=2 or S1 has committed 4", Ok(false)),
            ("nobody believes S3 leads and nobody has commit index 7", Ok(true)),
            ("nobody follows the leader and S2 did not vote for S7", Ok(true)),
            ("nobody has all matched", Ok(true)),
            ("a majority has x=1 and x=1 is committed", Ok(true)),
            ("S1 has x=1 or S2 has x=1", Ok(true)),
            ("S1 has x=1 and S2 has x=2", Ok(false)),
        ],
    );
}

#[test]
fn a_missing_zone_server_or_leader_makes_a_condition_unknown() {
    assert_truths(
        "isolate S1; crash S1",
        &[
            ("S2 does not follow zone mars", Err(Unknown::NoZone)),
            ("S2 never granted zone mars", Err(Unknown::NoZone)),
            ("nobody got a vote from zone mars twice", Err(Unknown::NoZone)),
            ("no vote to zone mars is in flight", Err(Unknown::NoZone)),
            ("c1 was never refused by zone mars", Err(Unknown::NoZone)),
            ("zone west is not down", Err(Unknown::NoZone)),
            ("S7 is not isolated", Err(Unknown::NoServer(NodeId(7)))),
            ("S7 has no x", Err(Unknown::NoServer(NodeId(7)))),
            ("the leader has x=1", Err(Unknown::NoLeader)),
        ],
    );
}

#[test]
fn a_snapshot_hides_what_its_entries_were() {
    let compacted = Err(Unknown::Compacted(NodeId(2)));
    assert_truths(
        "take a snapshot on S2",
        &[
            ("S2 has entry 2 and S2 has entry 3 of term 1", Ok(true)),
            (
                "S2 has entry 2 of term 2 or S2 logged x=9 or S2 has log 1 1 2",
                Ok(false),
            ),
            ("S2 lacks entry 2 of term 1", compacted),
            ("S2 logged x=1", compacted),
            ("S2 has log 1 1 1", compacted),
        ],
    );
}

#[test]
fn a_snapshot_on_disk_can_be_read() {
    assert_truths(
        "take a snapshot on S2\n+20 ms: write z=1\nwhen S2 has z=1: crash S2",
        &[
            ("S2 has x=1 and S2 has committed 3", Ok(true)),
            ("S2 has z=1", Err(Unknown::Down(NodeId(2)))),
        ],
    );
    assert_truths(
        "take a snapshot on S1, S2\n+20 ms: crash S2",
        &[("S1, S2 logged a value", Ok(true))],
    );
}

#[test]
fn a_server_is_not_compared_with_itself() {
    assert_truths(
        "isolate S1; write z=1 by c2 to S1",
        &[
            ("somebody can reach the leader", Ok(false)),
            ("everybody cannot reach S1", Ok(true)),
            ("somebody has the log of S1 or somebody has caught up", Ok(false)),
            ("S1 believes somebody has entry 4", Ok(false)),
            ("nobody can reach S2, S3", Ok(true)),
            ("everybody follows S1", Ok(true)),
            ("somebody can reach S2 and a majority has the log of S2", Ok(true)),
        ],
    );
    assert_truths("isolate S3; time out S3", &[("nobody voted for S3", Ok(false))]);
}

/// S1 crashes as the leader, S3 takes over, and S1 returns as a follower.
const FAILOVER: &str = "take a snapshot on S1; crash S1\n+30 ms: time out S3\nwhen S3 leads: restart S1";

#[test]
fn an_event_that_ends_a_role_is_about_the_server_that_had_it() {
    assert_truths(
        FAILOVER,
        &[
            ("the leader crashed once and the leader restarted", Ok(true)),
            ("the leader did not crash", Ok(false)),
            ("the crashed servers never restarted", Ok(false)),
            ("a candidate was elected in term 2", Ok(true)),
            ("S2 granted a candidate twice", Ok(true)),
            (
                "S2 got RequestVote from a candidate and a candidate sent RequestVote",
                Ok(true),
            ),
            ("a candidate crashed or the leader stepped down", Ok(false)),
        ],
    );
    assert_truths(
        "crash S3",
        &[("a follower crashed and the leader never crashed", Ok(true))],
    );
    assert_truths(
        "set options: check-quorum; isolate S1\nwhen the leader lost its quorum",
        &[("S1 is a follower", Ok(true))],
    );
}

#[test]
fn any_other_event_is_about_the_server_that_has_the_role_now() {
    assert_truths(
        FAILOVER,
        &[
            (
                "the leader became a candidate once and S2 granted the leader once",
                Ok(true),
            ),
            ("the leader applied x=1 once", Ok(true)),
            ("the leader was elected in term 1", Ok(false)),
            ("everybody got entries from S1", Ok(true)),
        ],
    );
}

#[test]
fn a_role_that_could_mean_either_server_makes_an_event_unknown() {
    let unclear = Err(Unknown::UnclearRole);
    assert_truths(
        FAILOVER,
        &[
            ("the leader never took a snapshot", unclear),
            ("S2 never got entries of term 1 from the leader", unclear),
            ("a follower crashed", unclear),
            ("the crashed server was never elected", unclear),
        ],
    );
}
