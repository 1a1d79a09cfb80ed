//! Switching a rule off leaves the other rules in force, and only the properties that break are reported.

use crate::support::assert_passes;

/// S4 is about to campaign in a joint configuration. It can reach all new voters, but only S1 of the old ones.
const JOINT_ELECTION: &str = "servers: 3\nleader: S1\ntimeouts: manual\nwithout: distinct-votes\n\
    then: partition S2, S3 | S1, S4, S5; replace members by S1, S4, S5\n\
    +400 ms: expect S4 is in joint consensus";

#[test]
fn a_repeated_vote_counts_only_on_its_side_of_a_joint_configuration() {
    for (fault, outcome) in [
        ("leave messages alone", "S4 is a candidate"),
        ("duplicate every vote from S5", "S4 is a candidate"),
        ("duplicate every vote from S1", "S4 leads"),
    ] {
        assert_passes(&format!(
            "{JOINT_ELECTION}; {fault}; time out S4\n+200 ms: expect {outcome}"
        ));
    }
}

#[test]
fn counting_replies_does_not_restore_the_majority_rule() {
    assert_passes(
        "servers: 4\nwithout: distinct-votes, majority\n\
         then: crash S3, S4; time out S1\n\
         +100 ms: expect S1 leads",
    );
}

#[test]
fn changes_that_take_effect_late_are_still_made_one_at_a_time() {
    assert_passes(
        "servers: 3\nleader: S1\nwithout: configuration-when-appended\n\
         then: add learner S4; remove S3\n\
         +500 ms: expect S1 refused to remove S3; expect the members are S1, S2, S3 and learner S4",
    );
}

#[test]
fn a_write_behind_a_missing_entry_is_not_lost() {
    assert_passes(
        "servers: 3\nwithout: check-previous-entry\nlog of S2, S3: 2\nlog of S1: 1\nleader: S2\ntimeouts: manual\n\
         then: write k=7\n\
         +500 ms: expect c1 was told k=7; time out S1\n\
         +500 ms: expect S1 leads and S1 has k=7 and held durability\n\
         expect violated log-matching, leader-completeness, state-machine-safety",
    );
}

/// S1 keeps its own entries 2 and 3 in place of S2's no-op and a=1, and then appends b=1 to them.
#[test]
fn a_write_can_be_lost_although_a_later_one_survives() {
    assert_passes(
        "servers: 3\nwithout: check-previous-entry\nleader: S1\ntimeouts: manual\nclient timeout: 60 s\n\
         former leaders: stay silent\n\
         then: isolate S1; write p=1 by c2 to S1; write q=1 by c3 to S1; time out S2\n\
         +200 ms: write a=1 to S2\n\
         +200 ms: time out S3\n\
         +200 ms: write b=1 to S3\n\
         when c1 was told b=1: rejoin S1\n\
         +500 ms: expect S1 has b=1 and S1 has no a; time out S1\n\
         when S1 leads\n\
         expect violated durability, log-matching, leader-completeness, state-machine-safety",
    );
}
