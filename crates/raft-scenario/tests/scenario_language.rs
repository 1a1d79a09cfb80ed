//! Tests each instruction and condition of the scenario language in a small cluster.
//!
//! The assertions are mostly in the scripts: a script fails if an `expect` is false or a `when` never comes true. Each
//! script begins with S1 leading S2 and S3. Entry 1 is S1's no-op, so the first write or membership change is entry 2.
//! A message takes 10 ms, and a disk write takes 4 ms.

use playground_text::Lang;
use raft_core::Refusal;
use raft_scenario::{FailureKind, Play, Scenario};

/// Plays a script in a cluster of three servers in which S1 leads and the others follow it.
fn play(script: &str) -> Play {
    let elect_s1 = "at 10 ms: time out S1\nwhen S1 has all matched and everybody has committed 1";
    let text = format!("title: t\nservers: 3\nlatency: 10 ms\ndisk: 4 ms\n{elect_s1}\n{script}");
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{text}\n{error}"));
    scenario.play()
}

/// The failures of a script, without their lines and times.
fn failures(script: &str) -> Vec<String> {
    let failures = play(script).failures;
    let text = |failure: String| failure.split_once(" ms: ").expect("a timestamp").1.to_string();
    failures.iter().map(|failure| text(failure.to_string())).collect()
}

#[track_caller]
fn assert_passes(script: &str) {
    assert_eq!(failures(script), [""; 0], "{script}");
}

fn parse_error(line: &str) -> String {
    let error = Scenario::parse(&format!("title: t\n{line}")).expect_err(line);
    error.to_string()
}

#[test]
fn links_can_have_their_own_latency_and_loss() {
    assert_passes("latency S1 <-> S3 50 ms; write x=1 by c1\n+40 ms: expect S2 has entry 2 and S3 lacks entry 2");
    assert_passes("latency S1 <-> S3: 50 ms; write x=1 by c1\n+40 ms: expect S2 has entry 2 and S3 lacks entry 2");
    assert_passes(
        "loss S1 -> S2, S3 100 %; write x=1 by c1\n+50 ms: expect S2 missed entries from S1 and S3 lacks entry 2",
    );
}

#[test]
fn the_header_can_configure_links() {
    let head = "title: t\n\
        servers: 3\n\
        loss S2, S3 <-> S1: 100 %\n\
        at 10 ms: time out S1\n\
        +200 ms: expect not S1 leads";
    assert_eq!(Scenario::parse(head).unwrap().play().failures, []);
}

#[test]
fn a_link_setting_needs_both_ends() {
    assert!(parse_error("latency of S1: 5 ms").ends_with("or specify links, like \"latency S1 <-> S2: 10 ms\""));
    assert!(parse_error("at 0 ms: latency S1 5 ms").contains("expected \"->\" or \"<->\", found \"5\""));
}

#[test]
fn links_can_be_changed_before_their_server_is_added() {
    let add_and_heal = "add learner S4\n\
        +100 ms: expect S4 has no x and S4 lacks entry 1\n\
        heal everything; loss 0 %\n\
        +200 ms: expect S4 has entry 1\n\
        when S4 is up: loss 0 %";
    for cut in [
        "cut S1 <-> S4",
        "isolate S4",
        "loss S1 -> S4 100 %; cut S1 -> S4",
        "partition S1, S2, S3 | S4",
    ] {
        assert_passes(&format!("{cut}; {add_and_heal}"));
    }
}

#[test]
fn changing_a_link_fails_if_its_server_is_never_added() {
    assert_eq!(failures("cut S1 -> S7"), ["there is no S7: cut S1 -> S7"]);
    assert_eq!(failures("isolate S8"), ["there is no S8: isolate S8"]);
}

#[test]
fn members_can_be_replaced_by_voters_and_learners() {
    assert_passes(
        "replace members by S1, S2 and learner S4\n\
         expect S1 is in joint consensus\n\
         when the members are S1, S2 and learner S4\n\
         expect S4 is a learner and S3 is no member",
    );
    assert_passes(
        "replace the members by S1, S4, learners S2, S3\n+200 ms: expect the members are S1, S4 and learners S2, S3",
    );
}

#[test]
fn a_member_list_without_learners_ignores_roles() {
    assert_passes("add learner S4\n+200 ms: expect the members are S1, S2, S3, S4 and S4 is a learner");
}

#[test]
fn a_single_member_can_be_changed() {
    assert_passes("remove a follower\n+200 ms: expect the members are S1, S3");
    assert_passes("add S4\n+200 ms: expect S4 is a voter");
    assert_passes("replace S3 by S4\n+200 ms: expect the members are S1, S2, S4");
    assert_passes("make S3 a learner\n+200 ms: expect the members are S1, S2 and learner S3");
}

#[test]
fn removing_two_servers_at_once_is_an_error() {
    assert!(parse_error("at 0 ms: remove S2, S3").contains("this instruction takes one server; to change"));
}

#[test]
fn conditions_can_check_what_a_server_believes() {
    assert_passes(
        "cut S1, S2 <-> S3\n\
         remove S3\n\
         +100 ms:\n\
         expect the members are S1, S2 and S3 believes the members are S1, S2, S3\n\
         expect S1 believes S3 is no member and S3 believes that S3 is a voter\n\
         expect S2 believes S1 leads and S1 believes S1 leads\n\
         expect S1 believes S2 has entry 2 and not S1 believes S2 has entry 3\n\
         write x=1 by c1 to S2\n\
         +200 ms: expect c1 believes S1 leads",
    );
}

#[test]
fn a_false_belief_is_reported_with_the_actual_ones() {
    let play = play("expect S3 believes the members are S1, S2\nexpect S3 believes S2 leads");
    let situations: Vec<String> = play
        .failures
        .iter()
        .map(|failure| failure.situation.text(Lang::En))
        .collect();
    assert_eq!(
        situations,
        [
            "S1, S2 and S3 believe the members are S1, S2, S3",
            "S1, S2 and S3 believe S1 is the leader"
        ]
    );
}

#[test]
fn a_refused_request_is_a_failure() {
    assert_eq!(
        failures("remove S3 at S2"),
        [
            "S2 refused to remove S3: it is not the leader; the leader is S1; if that is intended, add \"expect S2 \
             refused\""
        ]
    );
    assert_eq!(
        failures("isolate S1; add learner S4; remove S3"),
        [
            "S1 refused to remove S3: the membership change in entry 2 is still in progress; wait with \"when S1 has \
             committed 2\""
        ]
    );
    assert_eq!(
        failures("time out S2\nwhen S2 leads: remove S3"),
        [
            "S2 refused to remove S3: it has not committed an entry in its term yet; wait with \"when S2 has \
             committed an entry of its term\""
        ]
    );
}

#[test]
fn a_request_fails_if_no_server_can_receive_it() {
    assert_eq!(
        failures("crash S1; remove S3"),
        ["there is no leader to remove S3; wait with \"when the leader has committed an entry of its term\""]
    );
    assert_eq!(
        failures("crash S2; remove S3 at S2"),
        ["S2 is down or paused: remove S3 at S2"]
    );
}

#[test]
fn a_failure_carries_the_reason_for_the_refusal() {
    let refused = play("transfer leadership to S3 at S2").failures.remove(0).kind;
    assert!(matches!(
        refused,
        FailureKind::Refused {
            why: Refusal::NotLeader { leader: Some(_) },
            ..
        }
    ));
}

/// This is the workaround that the failures above suggest.
#[test]
fn a_request_can_wait_until_the_leader_can_do_it() {
    let committed = "has committed an entry of its term: remove S3\nwhen S3 is no member";
    assert_passes(&format!("crash S1\nwhen the leader {committed}"));
    assert_passes(&format!("time out S2\nwhen S2 {committed}"));
    assert_passes(
        "add learner S4\n\
         when S1 has committed 2: remove S3\n\
         when S3 is no member",
    );
}

#[test]
fn a_refused_request_can_be_expected() {
    for script in [
        "remove S3 at S2\nexpect S2 refused",
        "remove S3 at S2\nexpect S2 refused once and S3 is a member",
        "ask S2 to remove S3\nexpect S2 refused",
        "remove S3 at S2\nwhen somebody refused: crash S3",
        "remove S3 at S2\nexpect S2 refused to remove S3 and not S2 refused to remove S1",
        "try to remove S3 at S2",
        "crash S1; try to remove S3",
        // Asking for the current state is not a failure.
        "remove S3\nwhen S1 has committed 2: remove S3",
        "transfer leadership to S1",
    ] {
        assert_passes(script);
    }
}

#[test]
fn an_expected_refusal_does_not_excuse_another_server() {
    let other = failures("remove S3 at S2; remove S3 at S3\nexpect S3 refused");
    assert_eq!(other.len(), 1, "{other:?}");
    assert!(other[0].starts_with("S2 refused"), "{other:?}");
}

#[test]
fn a_failed_disk_write_crashes_the_server() {
    assert_passes(
        "the next write of S2 fails; write x=1 by c1\n\
         when S2 failed to write\n\
         expect S2 is down and S2 crashed\n\
         restart S2\n\
         when S2 restarted\n\
         +200 ms: expect S2 has x=1",
    );
    assert_passes("the disk of S2 fails; write x=1 by c1\n+50 ms: expect S2 is down and S3 is up");
}

#[test]
fn a_crash_can_interrupt_a_disk_write_only_while_one_is_pending() {
    assert_passes(
        "write x=1 by c1 to S1\n\
         when S2 is writing: crash S2 in the middle of a write\n\
         expect S2 is down and S2 lacks entry 2",
    );
    assert_eq!(
        failures("crash S2 in the middle of a write"),
        ["S2 is not writing; wait with \"when S2 is writing\": crash S2 in the middle of a write"]
    );
}

#[test]
fn disks_can_be_stalled_or_slowed() {
    assert_passes("stall the disk of S2\nexpect the disk of S2 is stalled and not the disk of S3 is stalled");
    assert_passes("disk 30 ms; write x=1 by c1 to S1\n+35 ms: expect S1 has entry 2 and not S1 has entry 2 on disk");
}

#[test]
fn setting_a_clock_back_delays_its_timeout() {
    // S2 and S3 wait one second longer for a heartbeat, so they have not timed out after 900 ms.
    let back = "the clock of S2 jumps back by 1 s; set the clock of S3 back by 1 s; crash S1\n+900 ms:";
    assert_passes(&format!("{back} expect nobody became a candidate twice"));
    assert_passes(&format!("{back} expect S2 follows S1\n+500 ms: expect S2 or S3 leads"));
}

#[test]
fn a_clock_can_jump_forward() {
    assert_passes("the clock of S2 jumps forward by 1 s\nwhen S2 is a candidate");
}

#[test]
fn a_clock_can_drift() {
    assert_passes("the clock of S2 runs 5 % fast\nexpect the clock of S2 runs 5 % fast and the clock of S1 runs right");
}

#[test]
fn a_clock_jump_needs_a_direction() {
    assert!(parse_error("at 0 ms: the clock of S1 jumps by 5 ms").contains("expected \"forward\" or \"back\""));
}

#[test]
fn messages_are_selected_by_what_they_carry() {
    assert_passes(
        "drop every entries with x=1 to S2; write x=1 by c1 to S1\n+50 ms: expect S3 has entry 2 and S2 lacks entry 2",
    );
    assert_passes("write x=1 by c1 to S1\nexpect a request with x=1 is in flight and not a vote is in flight");
    assert_passes(
        "drop the next request with x=1 to S1 from c1; write x=1 by c1 to S1\n+50 ms: expect S1 missed request from c1",
    );
}

#[test]
fn a_message_must_be_in_flight_to_be_dropped() {
    assert_eq!(
        failures("drop the vote from S2 to S1"),
        ["no such message is in flight; \"the next\" selects one that is sent later: drop the vote from S2 to S1"]
    );
}

#[test]
fn conditions_cover_pauses() {
    assert_passes(
        "pause S2\n\
         expect S2 is paused and S2 was paused\n\
         resume S2\n\
         expect S2 resumed and not S2 is paused",
    );
}

#[test]
fn conditions_cover_snapshots() {
    assert_passes(
        "take a snapshot on S1\nexpect S1 has a snapshot up to 1 and S1 took a snapshot and not S2 has a snapshot",
    );
    assert_passes(
        "take a snapshot on S1\nexpect not S1 has a snapshot on disk\n+10 ms: expect S1 has a snapshot up to 1 on disk",
    );
}

#[test]
fn conditions_cover_links() {
    assert_passes("cut S1 -> S2\nexpect S1 cannot reach S2 and S2 can reach S1");
    assert_passes("isolate S2; heal the link between S2 and S3; isolate S3\nexpect S3 is isolated and S2 is isolated");
    assert_passes(
        "isolate S2\nexpect S2 is isolated and not S1 is isolated and the leader is S1 and S1 believes it leads",
    );
}

#[test]
fn conditions_cover_vote_counts() {
    assert_passes("isolate S2; time out S2\n+10 ms: expect S2 has 1 vote");
}

#[test]
fn conditions_cover_giving_up_leadership() {
    assert_passes(
        "isolate S3; transfer leadership to S3\n\
         expect S1 began to transfer leadership to S3\n\
         +500 ms: expect S1 gave up the transfer to S3",
    );
    assert_passes("remove S1\nwhen S1 stepped down");
}

#[test]
fn conditions_cover_durable_votes() {
    assert_passes(
        "time out S2\n\
         +1 ms: expect not S2 has its vote on disk\n\
         +5 ms: expect S2 has its vote on disk",
    );
}

#[test]
fn conditions_cover_leases() {
    let leases = "set options: check-quorum\n\
        +100 ms: set lease drift: 1 %\n\
        +200 ms: expect S1 has a lease";
    assert_passes(&format!(
        "{leases}\nisolate S1\n+140 ms: expect S1 leads and not S1 has a lease"
    ));
}

#[test]
fn conditions_cover_pre_votes() {
    assert_passes(
        "set options: pre-vote; crash S1\n\
         when S2 or S3 asks for pre-votes\n\
         when S2 would vote for S3 or S3 would vote for S2",
    );
}

#[test]
fn a_play_tells_when_each_line_ran() {
    let text = "title: t\n\
        at 10 ms: crash S2\n\
        \n\
        when S2 is down\n\
        \x20   crash S3\n\
        \x20   say: Two.\n\
        +5 ms";
    let play = Scenario::parse(text).unwrap().play();
    let lines: Vec<_> = play
        .lines
        .iter()
        .map(|(line, moment)| format!("line {line}: step {}, {} ms", moment.step, moment.at.0 / 1_000))
        .collect();

    // Line 2 has both a trigger and an action. Each crash takes one step.
    assert_eq!(
        lines,
        [
            "line 2: step 0, 10 ms",
            "line 2: step 1, 10 ms",
            "line 4: step 1, 10 ms",
            "line 5: step 2, 10 ms",
            "line 6: step 2, 10 ms",
            "line 7: step 2, 15 ms"
        ]
    );
    assert_eq!(play.stops[0].moment, play.lines[4].1);
}
