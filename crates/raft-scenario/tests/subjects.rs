//! Tests whom a condition asks, in the situations that `verdicts.txt` does not cover.

use std::fmt::Write as _;

use raft_scenario::{FailureKind, Scenario};

use crate::support::assert_passes;

/// `None` means "cannot tell".
type Truth = Option<bool>;

const HEADER: &str = "version: 2\ntitle: t\nzones: east: 2 + west: 3\nleader: S1\ntimeouts: manual\n";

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
fn a_leader_supports_itself_only_in_its_own_term() {
    assert_passes(
        "servers: 3\nleader: S1\ntimeouts: manual\nat 0 ms: isolate S3; reboot S1; time out S1\n\
         +200 ms: expect a majority follows S1 in term 2; expect not a majority follows S1 in term 1",
    );
}

#[test]
fn a_receiver_is_not_among_the_senders_of_entries_in_flight() {
    assert_passes(
        "servers: 3\nleader: S1\nat 0 ms: isolate S3; write x=1 to S1\nwhen S1 logged x=1:\n\
         \x20 expect entries from S1 to a majority are in flight\n\
         \x20 expect no entries from a majority to S2 are in flight",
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

#[test]
fn two_leaders_of_one_term_each_apply_their_own_write() {
    assert_passes(
        "servers: 2\nwithout: majority\ntimeouts: manual\nat 0 ms: isolate S1; time out S1, S2\n\
         +100 ms: write x=1 by c1 to S1; write x=2 by c2 to S2\n\
         +100 ms: expect S1 applied x=1 and S2 applied x=2 and S1 never applied x=2 and S2 never applied x=1\n\
         then: expect violated election-safety, log-matching, state-machine-safety",
    );
}

/// Histories in which two servers have a role and differ in what they have done.
const SHARED_ROLES: [(&str, [&str; 2], &str); 3] = [
    (
        "a candidate",
        ["S2", "S3"],
        "at 0 ms: partition S1, S2 | S3, S4, S5; drop every vote; time out S2; time out S3\n\
         +50 ms: write k=1 by c1 to S3",
    ),
    (
        "a follower",
        ["S2", "S3"],
        "at 0 ms: crash S4, S5; isolate S2; write k=1 by c1 to S3\n+100 ms: delay every heartbeat by 1 s",
    ),
    (
        "the crashed server",
        ["S2", "S3"],
        "at 0 ms: crash S2; isolate S2; time out S3\n+100 ms: write k=1 by c1 to S4\n+200 ms: crash S3",
    ),
];

/// Each is compared with the same condition about a named server.
const VERBS_AND_NEGATIONS: &[(&str, &str)] = &[
    ("S4 voted for _", "S4 did not vote for _"),
    ("S4, S5 voted for _", "nobody in zone west voted for _"),
    ("S4 follows _", "S4 does not follow _"),
    ("S4 follows _ in term 2", "S4 does not follow _ in term 2"),
    ("S4 can reach _", "S4 cannot reach _"),
    ("a majority can reach _", "not a majority can reach _"),
    ("S1 has the log of _", "S1 does not have the log of _"),
    ("S1 believes _ leads", "S1 does not believe _ leads"),
    ("S1 believes _ has entry 2", "S1 does not believe _ has entry 2"),
    ("matchIndex of _ is 2", "not matchIndex of _ is 2"),
    ("S4 granted _", "S4 never granted _"),
    ("S4 granted _ at least once", "S4 granted _ 0 times"),
    ("a majority granted _", "not a majority granted _"),
    (
        "S4 got entries from _ at least twice",
        "S4 got entries from _ at most once",
    ),
    ("S4 sent a vote to _", "S4 sent no vote to _"),
    ("a heartbeat to _ is in flight", "not a heartbeat to _ is in flight"),
    ("c1 believes _ leads", "c1 does not believe _ leads"),
    ("c1 was refused by _", "c1 was refused by _ 0 times"),
    ("c1 was redirected by S4 to _", "c1 was never redirected by S4 to _"),
];

#[test]
fn a_role_after_a_verb_is_unclear_if_only_another_server_fits() {
    for (verb, negation) in VERBS_AND_NEGATIONS {
        let mut was_unclear = false;
        for (role, [first, second], history) in SHARED_ROLES {
            let conditions = [(verb, first), (verb, second), (verb, role), (negation, role)]
                .map(|(pattern, who)| pattern.replace('_', who));
            let truths = truths(history, &conditions);
            let (named, of_role) = truths.split_at(2);
            match named {
                [Some(true), _] => {
                    assert_eq!(of_role[0], Some(true), "{conditions:?}");
                    assert_ne!(of_role[1], Some(true), "{conditions:?}");
                }
                [_, Some(true)] => {
                    assert_eq!(of_role, [None, None], "{conditions:?}");
                    was_unclear = true;
                }
                _ => assert_ne!(of_role[0], Some(true), "{conditions:?}"),
            }
        }
        assert!(was_unclear, "no history tests {verb:?}");
    }
}
