//! A server that is behind gets a usable snapshot, without needless repeats. Each script is played with many seeds.
//!
//! A `when` is an assertion too: the script fails if its condition does not come true in time. "S1 has all matched"
//! means that S1 leads and all its followers have caught up. Entry 1 is the first leader's no-op.

use crate::support::assert_passes_with;

/// Settings under which the leader soon compacts the entries that an absent follower needs.
const BUSY: &str = "servers: 3\n\
    snapshot every: 20 entries\n\
    workload: 4 clients every 50 ms";

#[test]
fn a_follower_that_was_down_gets_one_snapshot() {
    assert_passes_with(
        BUSY,
        "at 0 ms: crash S3; time out S1\n\
         +4 s: expect not S1 sent snapshot to S3\n\
         then: restart S3\n\
         +2 s: stop the workload\n\
         when S3 has the log of S1: expect S3 installed a snapshot once\n",
    );
}

#[test]
fn an_interrupted_transfer_needs_no_second_snapshot() {
    for (leave, come_back) in [("crash S3", "restart S3"), ("isolate S3", "rejoin S3")] {
        assert_passes_with(
            &format!("{BUSY}\nsnapshot chunk: 16 bytes\noptions: pre-vote, check-quorum"),
            &format!(
                "at 0 ms: crash S3; time out S1\n\
                 +2 s: restart S3\n\
                 when S3 got snapshot from S1\n\
                 +100 ms: {leave}\n\
                 +2 s: {come_back}\n\
                 +3 s: stop the workload\n\
                 when S3 has the log of S1: expect S3 installed a snapshot once\n"
            ),
        );
    }
}

#[test]
fn a_slow_transfer_finishes_despite_lost_messages() {
    assert_passes_with(
        &format!(
            "{BUSY}\n\
             snapshot chunk: 8 bytes\n\
             options: pre-vote, check-quorum\n\
             loss: 15%"
        ),
        "at 0 ms: crash S3\n\
         when the leader has committed 60 within 60 s: restart S3\n\
         when S3 installed a snapshot within 20 s\n",
    );
}

/// S4 compacts before it knows that the entry that adds it is committed, and sends that snapshot to S3.
#[test]
fn a_newcomers_snapshot_names_the_members() {
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nlatency: 10 ms",
        "at 0 ms: time out S1\n\
         when S1 has all matched: crash S3; write x=1 by c1 to S1\n\
         when S2 has x=1: cut S1 -> S2; add voter S4\n\
         when S4 has entry 3 on disk: take a snapshot on S4\n\
         +8 ms: crash S1, S4; restart S3, S4; time out S4\n\
         when S4 leads: cut S4 -> S2\n\
         when S3 installed a snapshot: crash S4; expect S3 believes S3 is a voter\n\
         when S2 or S3 leads\n",
    );
}

/// The leader waits for a follower whose disk is slow or stalled. The new server S4 is the hardest case: it must also
/// write its term, so it answers nothing until its disk works again.
#[test]
fn a_snapshot_that_is_being_stored_is_not_sent_again() {
    for (comes_online, server) in [
        ("restart S3; stall the disk of S3 for 4 s", "S3"),
        ("restart S3; the disk of S3 takes 2 s", "S3"),
        ("add learner S4; stall the disk of S4 for 4 s", "S4"),
    ] {
        assert_passes_with(
            "servers: 3\n\
             options: pre-vote, check-quorum\n\
             snapshot every: 10 entries\n\
             workload: 3 clients every 30 ms",
            &format!(
                "at 0 ms: time out S1\n\
                 when S1 has all matched: crash S3\n\
                 +2 s: {comes_online}\n\
                 +7 s: expect {server} got snapshot from S1 once\n\
                 then: expect {server} has committed 100\n"
            ),
        );
    }
}

#[test]
fn a_follower_that_loses_an_unwritten_snapshot_gets_another() {
    assert_passes_with(
        "servers: 3\n\
         options: pre-vote, check-quorum\n\
         snapshot every: 10 entries\n\
         workload: 3 clients every 30 ms",
        "at 0 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
         +2 s: restart S3; the disk of S3 takes 3 s\n\
         +1 s: crash S3; the disk of S3 takes 2 ms; restart S3\n\
         +500 ms: expect S3 installed a snapshot twice\n",
    );
}

#[test]
fn a_long_transfer_survives_heavy_loss_under_load() {
    assert_passes_with(
        "servers: 3\n\
         options: pre-vote, check-quorum\n\
         snapshot every: 10 entries\n\
         snapshot chunk: 5 bytes\n\
         workload: 3 clients every 60 ms, 6 keys\n\
         patience: 100 s",
        "at 0 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
         +2 s: restart S3; loss S1 <-> S3 45 %\n\
         when S3 installed a snapshot: loss S1 <-> S3 0 %\n\
         +3 s: stop the workload\n\
         +1 s: expect S3 has the log of S1 and S3 installed a snapshot once\n",
    );
}

#[test]
fn a_snapshot_is_not_sent_again_after_a_removal_or_a_long_delay() {
    for fault in [
        "stall the disk of S3 for 5 s\n+400 ms: remove S3",
        "latency S1 <-> S3 450 ms",
    ] {
        assert_passes_with(
            "servers: 3\n\
             options: pre-vote, check-quorum\n\
             snapshot every: 10 entries\n\
             workload: 3 clients every 30 ms",
            &format!(
                "at 0 ms: time out S1\n\
                 when S1 has all matched: crash S3\n\
                 +2 s: restart S3; {fault}\n\
                 +3 s: expect S3 got snapshot from S1 once\n"
            ),
        );
    }
}

#[test]
fn snapshot_is_sent_once_despite_duplication() {
    // The snapshot has about 60 bytes, and each one-byte chunk counts as a "sent snapshot". A limit of 180 therefore
    // allows about three sends per chunk.
    assert_passes_with(
        "servers: 3\n\
         compaction keeps: 0 entries\n\
         snapshot chunk: 1 byte\n\
         duplication: 50 %\n\
         reordering: 30 %\n\
         election timeout: 1 to 2 s",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
             write x=1 by c1 to S1\n\
         +3 s: take a snapshot on S1\n\
             restart S3\n\
         when S3 installed a snapshot: expect S1 sent snapshot to S3 at most 180 times\n",
    );
}

/// A round trip can take longer than three heartbeat intervals, which must not restart the transfer. The limit of 150
/// counts one-byte chunks, of which the snapshot has about 60.
#[test]
fn a_snapshot_is_sent_once_on_a_slow_network() {
    assert_passes_with(
        "servers: 3\n\
         compaction keeps: 0 entries\n\
         snapshot chunk: 1 byte\n\
         duplication: 50 %\n\
         latency: 100 to 150 ms\n\
         election timeout: 1 to 2 s\n\
         patience: 120 s",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
             write x=1 by c1 to S1\n\
         +3 s: take a snapshot on S1\n\
             restart S3\n\
         when S3 installed a snapshot: expect S1 sent snapshot to S3 at most 150 times\n",
    );
}

#[test]
fn a_slow_follower_needs_one_snapshot_under_load() {
    assert_passes_with(
        "servers: 3\n\
         compaction keeps: 0 entries\n\
         snapshot every: 5 entries\n\
         snapshot chunk: 10 bytes\n\
         batch: 100 bytes\n\
         in flight: 1 message\n\
         workload: 3 clients every 20 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
         +2 s: restart S3\n\
         +10 s:\n\
             expect S3 installed a snapshot\n\
             expect S3 installed a snapshot at most twice\n",
    );
}
