//! Tests every subject with every kind of verb against a small reference. The reference asks the verb of each server
//! by name, and combines the answers as "Whom a condition asks" in `docs/scenarios.md` says.

use std::fmt::Write as _;

use raft_scenario::{FailureKind, Scenario};

use crate::support::assert_passes;

/// `None` means "cannot tell".
type Truth = Option<bool>;

const HEADER: &str = "version: 2\ntitle: t\nzones: east: 2 + west: 3\nleader: S1\ntimeouts: manual\n";
const SERVERS: [usize; 5] = [1, 2, 3, 4, 5];

/// In each history, S1 ends as the leader and no other server has led.
const HISTORIES: [&str; 4] = [
    "at 0 ms: write x=1",
    "at 0 ms: isolate S2; isolate S4; write x=1\n+100 ms: take a snapshot on S3; pause S5",
    "at 0 ms: partition S1, S2 | S3, S4, S5; write x=1\n+100 ms: take a snapshot on S2; take a snapshot on S1",
    "at 0 ms: isolate S1; time out S3\n+1 ms: isolate S3",
];

/// What a verb means for S1 when it is about S1.
#[derive(Clone, Copy, PartialEq)]
enum Relation {
    None,
    Support,
    Refusal,
}

/// A verb, and its negation.
const VERBS: [(&str, &str, Relation); 13] = [
    ("has x=1", "does not have x=1", Relation::None),
    ("logged x=1", "has not logged x=1", Relation::None),
    ("is paused", "is not paused", Relation::None),
    ("is a voter", "", Relation::None),
    ("voted for S1", "has not voted for S1", Relation::None),
    ("believes S1 leads", "does not believe S1 leads", Relation::None),
    ("took a snapshot", "never took a snapshot", Relation::None),
    ("applied x=1", "never applied x=1", Relation::None),
    ("follows S1", "does not follow S1", Relation::Support),
    ("can reach S1", "", Relation::Support),
    ("got entries from S1", "never got entries from S1", Relation::Support),
    (
        "missed entries from S1",
        "never missed entries from S1",
        Relation::Refusal,
    ),
    ("denied S1", "never denied S1", Relation::Refusal),
];

/// The truth of each condition at the end of a history.
fn truths(history: &str, conditions: &[String]) -> Vec<Truth> {
    let mut script = format!("{HEADER}{history}\n+100 ms:\n");
    let first_line = script.lines().count() + 1;
    for condition in conditions {
        writeln!(script, "    expect {condition}").unwrap();
    }
    let failures = Scenario::parse(&script)
        .unwrap_or_else(|error| panic!("{error}\n{script}"))
        .play()
        .failures;
    let truth = |line| match failures
        .iter()
        .find(|failure| failure.line == line)
        .map(|failure| &failure.kind)
    {
        None => Some(true),
        Some(FailureKind::False) => Some(false),
        Some(FailureKind::CannotTell(_)) => None,
        Some(other) => panic!("{other:?}\n{script}"),
    };
    (first_line..first_line + conditions.len()).map(truth).collect()
}

/// The servers of which a verb is true.
fn servers_that(verb: &str, history: &str) -> Vec<usize> {
    let truths = truths(history, &SERVERS.map(|id| format!("S{id} {verb}")));
    SERVERS
        .into_iter()
        .filter(|id| truths[id - 1].expect("no server is down"))
        .collect()
}

#[test]
fn every_subject_asks_its_servers_whatever_the_verb() {
    for history in HISTORIES {
        let followers = servers_that("is a follower", history);
        for (verb, negated, relation) in VERBS {
            let fitting = servers_that(verb, history);
            let fits = |id: &usize| fitting.contains(id);
            let asked = || SERVERS.iter().filter(|&&id| relation == Relation::None || id != 1);
            let supporters = asked().filter(|id| fits(id)).count() + usize::from(relation == Relation::Support);
            let first_follower = (fits(&followers[0]) || !followers.iter().any(fits)).then(|| fits(&followers[0]));

            let mut expected: Vec<(String, Truth)> = Vec::new();
            for (subject, truth) in [
                ("S2, S3", Some([2, 3].iter().all(fits))),
                ("zone west", Some([3, 4, 5].iter().all(fits))),
                ("somebody in zone west", Some([3, 4, 5].iter().any(fits))),
                ("everybody", Some(asked().all(fits))),
                ("somebody", Some(asked().any(fits))),
                ("nobody", Some(!asked().any(fits))),
                ("a majority", Some(supporters >= 3)),
                ("every follower", Some(followers.iter().all(fits))),
                ("a follower", first_follower),
                ("the leader", Some(fits(&1))),
            ] {
                expected.push((format!("{subject} {verb}"), truth));
                if subject != "nobody" {
                    expected.push((format!("not {subject} {verb}"), truth.map(|truth| !truth)));
                }
            }
            if !negated.is_empty() {
                expected.push((format!("S2, S3 {negated}"), Some(![2, 3].iter().any(fits))));
                expected.push((format!("zone west {negated}"), Some(![3, 4, 5].iter().any(fits))));
                expected.push((format!("a follower {negated}"), first_follower.map(|truth| !truth)));
            }

            let conditions: Vec<String> = expected.iter().map(|(condition, _)| condition.clone()).collect();
            for ((condition, truth), actual) in expected.into_iter().zip(truths(history, &conditions)) {
                assert_eq!(actual, truth, "{condition}\nafter {history}");
            }
        }
    }
}

#[test]
fn after_an_instruction_its_own_condition_holds() {
    for who in ["S2", "S2, S3", "zone east", "zone west", "everybody", "a majority"] {
        for (instruction, condition) in [
            ("isolate", "is isolated"),
            ("crash", "is down"),
            ("crash", "crashed"),
            ("pause", "is paused"),
            ("pause", "was paused"),
            ("take a snapshot on", "took a snapshot"),
        ] {
            let history = format!("at 100 ms: {instruction} {who}");
            let conditions = [format!("{who} {condition}"), format!("not {who} {condition}")];
            assert_eq!(truths(&history, &conditions), [Some(true), Some(false)], "{history}");
        }
    }
    let negated = ["zone east is not isolated".to_string()];
    assert_eq!(truths("at 0 ms: isolate zone east", &negated), [Some(false)]);
}

#[test]
fn a_leader_counts_toward_its_own_majority_only_while_it_leads() {
    assert_passes(
        "servers: 3\ntimeouts: manual\nat 0 ms: crash S3; time out S1\n\
         +200 ms: expect a majority follows S1; expect a majority granted S1; crash S1\n\
         +1 ms: expect S2 follows S1; expect not a majority follows S1",
    );
}

#[test]
fn a_deposed_leader_has_stepped_down() {
    assert_passes(
        "servers: 3\nleader: S1\nat 0 ms: time out S2\n\
         +200 ms: expect S1 stepped down once; expect the leader stepped down; expect S3 never stepped down",
    );
}

#[test]
fn a_confirmed_write_that_an_earlier_elected_leader_lacks_is_lost() {
    assert_passes(
        "servers: 2\nwithout: majority\nleader: S1\ntimeouts: manual\n\
         at 0 ms: isolate S1; time out S2\n+100 ms: write x=1 to S1\nwhen c1 was told x=1: heal everything\n\
         +500 ms: expect violated state-machine-safety, leader-completeness, durability",
    );
}

#[test]
fn a_condition_that_reads_as_something_else_gets_a_warning() {
    let warnings = |condition| {
        let scenario = Scenario::parse(&format!("{HEADER}at 0 ms: expect {condition}")).unwrap();
        scenario.play().warnings.len()
    };
    for condition in [
        "nobody crashed twice",
        "not every follower is down",
        "not S1 cannot reach every follower",
    ] {
        assert_eq!(warnings(condition), 1, "{condition}");
    }
    for condition in ["nobody crashed", "not S2 is down", "S1 can reach every follower"] {
        assert_eq!(warnings(condition), 0, "{condition}");
    }
}
