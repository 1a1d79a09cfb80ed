//! A removed server learns of its removal, and then causes no more messages. Each script is played with many seeds.
//!
//! A `when` is an assertion too: the script fails if its condition does not come true in time. "S1 has all matched"
//! means that S1 leads and all its followers have caught up. Entry 1 is the first leader's no-op.
//!
//! Most scripts isolate a server, remove it while it cannot hear of that, and then reconnect it. Two idioms recur:
//!
//! * "sent message to S3 at most 100 times" shows that the leader has stopped sending. The bound is loose: it allows
//!   for the messages up to the removal, but not for continuing until the script ends.
//! * "compaction keeps: 0 entries" forces a server that is behind to catch up from a snapshot. A tiny "snapshot chunk"
//!   spreads that snapshot over many messages, so that the script can interfere halfway.

use crate::support::{ELECTIONS, assert_passes_with};

/// S4 joins and takes over while S3 is isolated, so S3 has never heard of the leader. S3 must still commit past its
/// removal in entry 2, without deposing S4.
#[test]
fn removal_is_reported_without_a_known_leader() {
    for election in ELECTIONS {
        assert_passes_with(
            &format!("servers: 3\n{election}\nbatch: 1 byte\nin flight: 1 message"),
            "at 50 ms: time out S1\n\
             when S1 leads\n\
             when S1 has all matched: isolate S3\n\
             +1 s: remove S3\n\
             +500 ms: add voter S4\n\
             when S4 is a voter and S4 has committed 3: transfer leadership to S4\n\
             when S4 leads: rejoin S3\n\
             when S3 has committed 3\n\
             +1 s: expect S4 leads\n",
        );
    }
}

/// S1 and S2 are not members either, but they know the new configuration.
#[test]
fn a_removed_server_learns_of_its_removal_from_former_members() {
    assert_passes_with(
        "servers: 3",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S3\n\
         +400 ms: replace members by S4, S5, S6\n\
         when S4 leads or S5 leads or S6 leads\n\
         +500 ms: rejoin S3\n\
         when S3 has committed 3\n",
    );
}

/// Entry 3 removes S3. Both remaining servers compact it away before S3 returns.
#[test]
fn a_removed_server_learns_of_its_removal_from_a_snapshot() {
    for election in ELECTIONS {
        assert_passes_with(
            &format!(
                "servers: 3\n\
                 {election}\n\
                 compaction keeps: 0 entries\n\
                 snapshot chunk: 5 bytes\n\
                 duplication: 30 %"
            ),
            "at 50 ms: time out S1\n\
             when S1 leads\n\
             when S1 has all matched: isolate S3\n\
                 write x=1 by c1 to S1\n\
             when c1 was told x=1\n\
             +1 s: remove S3\n\
             +500 ms: take a snapshot on S1\n\
                 take a snapshot on S2\n\
             +100 ms: rejoin S3\n\
             when S3 has committed 3\n",
        );
    }
}

/// S4 was cut off together with the leader that added it. No entry removes S4: the one that added it is overwritten.
#[test]
fn a_server_stops_campaigning_when_its_addition_is_overwritten() {
    // Entry 2 is either a configuration or a write. Entry 3 then adds S4.
    for second_entry in ["add learner S5", "write x=1 by c1"] {
        assert_passes_with(
            "servers: 3",
            &format!(
                "at 50 ms: time out S1\n\
                 when S1 has all matched: {second_entry}\n\
                 +300 ms: partition S1, S4 | S2, S3, S5\n\
                     add voter S4\n\
                 when S4 has entry 3: isolate S4\n\
                 when S2 or S3 leads: heal S1 <-> S2, S3\n\
                 +2 s: rejoin S4\n\
                 +3 s: expect S4 follows the leader or S4 believes S4 is no member\n\
                     expect not S4 is a candidate\n"
            ),
        );
    }
}

/// The old leader's log has a configuration entry that was never committed.
#[test]
fn a_leader_with_an_uncommitted_change_learns_of_its_removal() {
    assert_passes_with(
        "servers: 3",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S1\n\
             write x=1 by c1 to S1\n\
             write x=2 by c2 to S1\n\
         +50 ms: remove S3 at S1\n\
         +50 ms: crash S1\n\
         when S2 or S3 leads\n\
         when the leader has committed an entry of its term: remove S1\n\
         +1 s: restart S1\n\
         +2 s: rejoin S1\n\
         +3 s: expect S1 believes S1 is no member\n\
             expect not S1 is a candidate\n",
    );
}

/// S3 can never acknowledge its removal, so the leader has to give up on it.
#[test]
fn removed_dead_server_gets_no_messages() {
    assert_passes_with(
        "servers: 3\nworkload: 3 clients every 50 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
         +2 s: remove S3\n\
         +10 s: expect S1 sent message to S3 at most 100 times\n",
    );
}

/// S4 and S5 are both removed. S5 reaches a higher term, which S4 learns of while it receives the snapshot.
#[test]
fn removed_server_gets_snapshot_despite_rising_term() {
    assert_passes_with(
        "servers: 5\ncompaction keeps: 0 entries\nsnapshot chunk: 1 byte",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S4\n\
             isolate S5\n\
             write x=1 by c1 to S1\n\
         when c1 was told x=1: replace members by S1, S2, S3\n\
         when the members are S1, S2, S3\n\
         +2 s: take a snapshot on S1\n\
             rejoin S4\n\
         when S4 got snapshot from S1 at least 10 times\n\
         +1 s: rejoin S5\n\
         +10 s:\n\
             expect S4 believes S4 is no member\n\
             expect S5 believes S5 is no member\n\
             expect S1 sent message to S4 at most 300 times\n",
    );
}

/// The leader takes another snapshot while S3 is receiving the first one.
#[test]
fn removal_finishes_despite_compaction() {
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nsnapshot chunk: 5 bytes",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S3\n\
             write x=1 by c1 to S1\n\
         when c1 was told x=1: remove S3\n\
         +1 s: take a snapshot on S1\n\
             rejoin S3\n\
             write x=2 by c1\n\
         when S3 got snapshot from S1 at least 4 times: take a snapshot on S1\n\
         +10 s:\n\
             expect S3 believes S3 is no member\n\
             expect S1 sent AppendEntries to S3 at most 60 times\n",
    );
}

/// Entry 2 adds S4, and the very next change removes it again.
#[test]
fn removal_reaches_a_server_that_just_joined() {
    for change in ["remove S4", "replace members by S1, S2, S3"] {
        assert_passes_with(
            "servers: 3",
            &format!(
                "at 50 ms: time out S1\n\
                 when S1 has committed an entry of its term: add voter S4\n\
                 when S4 has entry 2\n\
                 +500 ms: isolate S4\n\
                     {change}\n\
                 when the members are S1, S2, S3\n\
                 +2 s: rejoin S4\n\
                 +5 s:\n\
                     expect S4 believes S4 is no member\n\
                     expect S1 sent message to S4 at most 100 times\n"
            ),
        );
    }
}

/// The leader takes a newer snapshot while S3 is receiving one. Once S3 has installed a snapshot, the next chunk to it
/// is lost.
#[test]
fn lost_chunk_is_resent_to_a_removed_server() {
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nsnapshot chunk: 5 bytes",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S3\n\
             write x=1 by c1 to S1\n\
         when c1 was told x=1: remove S3\n\
         +2 s: take a snapshot on S1\n\
             write x=2 by c1 to S1\n\
         when c1 was told x=2\n\
         +100 ms: rejoin S3\n\
         when S3 got snapshot from S1 at least 4 times: write x=3 by c1 to S1\n\
         when c1 was told x=3: take a snapshot on S1\n\
         when S3 installed a snapshot: drop the next snapshot from S1 to S3\n\
         +10 s:\n\
             expect S3 believes S3 is no member\n\
             expect S1 sent message to S3 at most 100 times\n",
    );
}

/// The leader's reports of the removal travel as snapshots and are dropped, so S3 hears from S2 instead. S2's link to
/// the leader is slow, which keeps its commit index lower than the leader's. The leader must still stop sending.
#[test]
fn a_leader_stops_when_only_a_follower_has_reported_the_removal() {
    assert_passes_with(
        "servers: 3\n\
         batch: 30 bytes\n\
         latency S1 <-> S2: 40 ms\n\
         workload: 3 clients every 20 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S3\n\
             remove S3\n\
         +2 s: rejoin S3\n\
             drop every snapshot from S1 to S3\n\
         +1 s: leave messages alone\n\
         +10 s:\n\
             expect S3 believes S3 is no member\n\
             expect S1 sent message to S3 at most 250 times\n",
    );
}

/// Entry 2 adds the learner S4, and entry 3 removes it. The leader changes before S4 returns.
#[test]
fn a_removed_learner_is_told() {
    assert_passes_with(
        "servers: 3",
        "at 50 ms: time out S1\n\
         when S1 has all matched: add learner S4\n\
         when S4 has committed 2\n\
         +100 ms: isolate S4\n\
         +100 ms: remove S4\n\
         +200 ms: transfer leadership to S2\n\
         when S2 leads\n\
         +200 ms: rejoin S4\n\
         when S4 has committed 3\n",
    );
}

/// `1L @ 1000 ms` is one learner, S4, in a distant zone. S1 removes S4 but cannot reach it, and then hands over to S2.
#[test]
fn a_distant_learner_hears_of_its_removal_from_the_next_leader() {
    assert_passes_with(
        "zones: near: 3 + far: 1L @ 1000 ms\n\
         options: pre-vote, check-quorum\n\
         snapshot every: 5 entries\n\
         workload: 4 clients every 50 ms",
        "at 0 ms: time out S1\n\
         +3 s: cut S1 -> S4; remove S4\n\
         +300 ms: transfer leadership to S2\n\
         when S4 believes S4 is no member within 10 s\n",
    );
}
