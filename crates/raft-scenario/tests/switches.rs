//! Switching a rule off leaves the other rules in force.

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
