//! A server reacts at once when its settings, its members or its followers change. Each script is played with many
//! seeds.

use crate::support::assert_passes;

const SLOW: &str = "heartbeat: 2 s\nelection timeout: 8 to 16 s\nclient timeout: 20 s";
const SPEED_UP: &str = "set heartbeat: 50 ms; set election timeout: 200 to 400 ms";
const SLOW_DOWN: &str = "set election timeout: 8 to 16 s; set heartbeat: 2 s";

#[test]
fn a_leader_survives_shorter_timeouts() {
    for options in ["none", "check-quorum", "pre-vote, check-quorum"] {
        assert_passes(&format!(
            "servers: 5\n\
             options: {options}\n\
             {SLOW}\n\
             at 0 ms: time out S1\n\
             at 2300 ms: {SPEED_UP}\n\
             +4 s: expect S1 leads term 1\n"
        ));
    }
}

/// The new heartbeat interval plus the latency (50 + 180 ms) exceeds the new minimum election timeout (200 ms).
#[test]
fn a_leader_survives_shorter_timeouts_just_before_its_heartbeat() {
    assert_passes(&format!(
        "servers: 5\n\
         latency: 180 ms\n\
         {SLOW}\n\
         at 0 ms: time out S1\n\
         when S1 sent heartbeat to S2\n\
         +1951 ms: {SPEED_UP}\n\
         +1 s: expect S1 leads term 1\n"
    ));
}

#[test]
fn a_leader_sends_what_the_old_settings_held_back() {
    for (script, expected) in [
        (
            "disk 1 s; write x=1 by c1 to S1; write x=2 by c2 to S1\n+100 ms: set in flight: 4 messages",
            "S2 has 3 entries",
        ),
        (
            "write x=1 by c1 to S1\n+100 ms: set options: announce-commit",
            "S2 has x=1",
        ),
    ] {
        assert_passes(&format!(
            "servers: 3\n\
             in flight: 1 message\n\
             {SLOW}\n\
             at 0 ms: time out S1\n\
             when S1 has all matched: {script}\n\
             then: expect {expected} within 50 ms\n"
        ));
    }
}

#[test]
fn longer_timeouts_give_a_successor_more_time() {
    assert_passes(&format!(
        "servers: 3\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: pause S3 for 2 s; write x=1 by c1 to S1\n\
         +50 ms: transfer leadership to S3; {SLOW_DOWN}\n\
         then: expect S3 leads within 3 s\n"
    ));
}

#[test]
fn shorter_timeouts_end_the_wait_for_a_dead_leader() {
    assert_passes(&format!(
        "servers: 3\n\
         {SLOW}\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: crash S1\n\
         +100 ms: {SPEED_UP}\n\
         then: expect S2 became a candidate or S3 became a candidate within 400 ms\n"
    ));
}

#[test]
fn a_shorter_heartbeat_interval_repeats_a_lost_vote_request() {
    assert_passes(&format!(
        "servers: 2\n\
         {SLOW}\n\
         at 0 ms: drop the next RequestVote from S1; time out S1\n\
         +100 ms: {SPEED_UP}\n\
         then: expect S1 leads term 1 within 100 ms\n"
    ));
}

#[test]
fn shorter_timeouts_end_a_hopeless_transfer() {
    assert_passes(&format!(
        "servers: 3\n\
         {SLOW}\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: crash S3; transfer leadership to S3\n\
         +100 ms: {SPEED_UP}\n\
         then: expect S1 gave up the transfer to S3 within 410 ms\n"
    ));
}

#[test]
fn longer_timeouts_cover_a_pause_that_begins_at_once() {
    assert_passes(&format!(
        "servers: 3\n\
         options: check-quorum\n\
         at 0 ms: time out S1\n\
         at 1 s: {SLOW_DOWN}; pause S1 for 3 s\n\
         +5 s: expect S1 leads term 1\n"
    ));
}

#[test]
fn longer_timeouts_do_not_take_back_a_timeout() {
    assert_passes(&format!(
        "servers: 3\n\
         at 0 ms: time out S1\n\
         at 1 s: time out S2; {SLOW_DOWN}\n\
         then: expect S2 leads term 2 within 100 ms\n"
    ));
}

#[test]
fn a_read_is_answered_when_its_quorum_shrinks() {
    for (servers, crashes, change) in [
        (2, "crash S2", "remove S2"),
        (2, "crash S2", "demote S2"),
        (4, "crash S3; crash S4", "remove S4"),
    ] {
        assert_passes(&format!(
            "servers: {servers}\n\
             {SLOW}\n\
             at 0 ms: time out S1\n\
             when S1 leads: write x=7 by c1 to S1\n\
             when c1 was told x=7: {crashes}; read x by c2 to S1\n\
             +100 ms: expect c2 waits; {change}\n\
             then: expect c2 was told x=7 within 20 ms\n"
        ));
    }
}

/// The new configuration is in force before it is durable anywhere.
#[test]
fn a_write_is_committed_when_its_quorum_shrinks() {
    assert_passes(&format!(
        "servers: 4\n\
         {SLOW}\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: crash S3; crash S4; write x=7 by c1 to S1\n\
         +100 ms: expect c1 waits; disk 1 s; remove S4\n\
         then: expect c1 was told x=7 within 20 ms\n"
    ));
}
