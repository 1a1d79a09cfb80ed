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
