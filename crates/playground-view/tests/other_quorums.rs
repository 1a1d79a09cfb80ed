//! With a rule about majorities off, a reason has the numbers by which the server decided.

use playground_text::Lang;
use playground_view::transcribe;
use raft_scenario::Scenario;

/// The reason for the last event whose line contains `what`.
fn reason_for(what: &str, script: &str) -> Option<String> {
    let script = format!("version: 2\ntitle: t\nleader: S1\ntimeouts: manual\n{script}");
    let play = Scenario::parse(&script).unwrap().play();
    assert_eq!(play.failures, []);
    let mut reasons = Vec::new();
    transcribe(&play.recording, play.end, |_, text, why| {
        if text.text(Lang::En).contains(what) {
            reasons.push(why.map(|why| why.text(Lang::En)));
        }
    });
    reasons.pop().expect("the event happens")
}

const TWO_LEARNERS: &str = "servers: 3\nwithout: only-voters-count\nat 0 ms: add learner S4\n+300 ms: add learner S5\n";

#[test]
fn a_commit_is_held_back_because_of_its_term() {
    let script = "servers: 2\nwithout: majority\nat 0 ms: reboot S1; isolate S2; time out S1\n\
                  when S1 leads: write k=1 to S1\n+100 ms: switch off no-op-per-term; heal everything\n\
                  +300 ms: reboot S1; time out S1\nwhen S1 held a commit back";
    let why = reason_for("held off", script).unwrap();
    assert!(why.starts_with("The entry is from term 2"), "{why}");
}

#[test]
fn learners_raise_the_number_that_is_needed() {
    let election = format!("{TWO_LEARNERS}+300 ms: time out S2\nwhen S2 leads");
    assert_eq!(
        reason_for("became the leader", &election).unwrap(),
        "It won 3 votes and needed 3."
    );
    let write = format!("{TWO_LEARNERS}+300 ms: crash S3, S5; write k=1 to S1\nwhen S1 has k=1");
    assert_eq!(
        reason_for("committed k=1", &write).unwrap(),
        "It counts 3 replicas and needs 3."
    );
}

#[test]
fn a_leader_that_misses_only_learners_does_not_blame_the_voters() {
    let script = format!("options: check-quorum\n{TWO_LEARNERS}+300 ms: crash S3, S4, S5\nwhen S1 stepped down");
    let why = reason_for("stepped down", &script).unwrap();
    assert!(why.contains("counts learners"), "{why}");
}

#[test]
fn joint_consensus_begins_whatever_the_rules() {
    let script = "servers: 3\nwithout: majority\nat 0 ms: replace S3 by S4\n+1 ms: expect S1 is in joint consensus";
    assert_eq!(reason_for("entered joint consensus", script), None);
}
