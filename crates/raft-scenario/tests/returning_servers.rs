//! A server that comes back learns what it has missed, without wasting messages. Each script is played with many
//! seeds and options.
//!
//! A `when` is an assertion too: the script fails if its condition does not come true in time. "S1 has all matched"
//! means that S1 leads and all its followers have caught up. Entry 1 is the first leader's no-op.

use crate::support::assert_passes;

/// Plays a script with these settings, once for each seed.
#[track_caller]
fn assert_passes_with(settings: &str, script: &str) {
    assert_passes(&format!("{settings}\n{script}"));
}

const ELECTIONS: [&str; 3] = [
    "options: none",
    "options: pre-vote, check-quorum",
    "election: two-stage",
];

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

#[test]
fn a_removed_server_learns_of_its_removal_from_a_snapshot() {
    for election in ELECTIONS {
        assert_passes_with(
            &format!("servers: 3\n{election}\ncompaction keeps: 0 entries\nsnapshot chunk: 5 bytes\nduplication: 30 %"),
            "at 50 ms: time out S1\n\
             when S1 leads\n\
             when S1 has all matched: isolate S3\n    write x=1 by c1 to S1\n\
             when c1 was told x=1\n\
             +1 s: remove S3\n\
             +500 ms: take a snapshot on S1\n    take a snapshot on S2\n\
             +100 ms: rejoin S3\n\
             when S3 has committed 3\n",
        );
    }
}

/// S4 was cut off together with the leader that added it. No entry removes S4: the one that added it is overwritten.
#[test]
fn a_server_stops_campaigning_when_its_addition_is_overwritten() {
    for before in ["add learner S5", "write x=1 by c1"] {
        assert_passes_with(
            "servers: 3",
            &format!(
                "at 50 ms: time out S1\n\
                 when S1 has all matched: {before}\n\
                 +300 ms: partition S1, S4 | S2, S3, S5\n    add voter S4\n\
                 when S4 has entry 3: isolate S4\n\
                 when S2 or S3 leads: heal S1 <-> S2, S3\n\
                 +2 s: rejoin S4\n\
                 +3 s: expect S4 follows the leader or S4 believes S4 is no member\n    expect not S4 is a candidate\n"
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
         when S1 has all matched: isolate S1\n    write x=1 by c1 to S1\n    write x=2 by c2 to S1\n\
         +50 ms: remove S3 at S1\n\
         +50 ms: crash S1\n\
         when S2 or S3 leads\n\
         when the leader has committed an entry of its term: remove S1\n\
         +1 s: restart S1\n\
         +2 s: rejoin S1\n\
         +3 s: expect S1 believes S1 is no member\n    expect not S1 is a candidate\n",
    );
}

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

/// S5 has the higher term of the two, and S4 learns of it while it receives the snapshot.
#[test]
fn removed_server_gets_snapshot_despite_rising_term() {
    assert_passes_with(
        "servers: 5\ncompaction keeps: 0 entries\nsnapshot chunk: 1 byte",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S4\n    isolate S5\n    write x=1 by c1 to S1\n\
         when c1 was told x=1: replace members by S1, S2, S3\n\
         when the members are S1, S2, S3\n\
         +2 s: take a snapshot on S1\n    rejoin S4\n\
         when S4 got snapshot from S1 at least 10 times\n\
         +1 s: rejoin S5\n\
         +10 s:\n    expect S4 believes S4 is no member\n    expect S5 believes S5 is no member\n    \
         expect S1 sent message to S4 at most 300 times\n",
    );
}

#[test]
fn removal_finishes_despite_compaction() {
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nsnapshot chunk: 5 bytes",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S3\n    write x=1 by c1 to S1\n\
         when c1 was told x=1: remove S3\n\
         +1 s: take a snapshot on S1\n    rejoin S3\n    write x=2 by c1\n\
         when S3 got snapshot from S1 at least 4 times: take a snapshot on S1\n\
         +10 s:\n    expect S3 believes S3 is no member\n    expect S1 sent AppendEntries to S3 at most 60 times\n",
    );
}

#[test]
fn removal_reaches_a_server_that_just_joined() {
    for change in ["remove S4", "replace members by S1, S2, S3"] {
        assert_passes_with(
            "servers: 3",
            &format!(
                "at 50 ms: time out S1\n\
                 when S1 has committed an entry of its term: add voter S4\n\
                 when S4 has entry 2\n\
                 +500 ms: isolate S4\n    {change}\n\
                 when the members are S1, S2, S3\n\
                 +2 s: rejoin S4\n\
                 +5 s:\n    expect S4 believes S4 is no member\n    expect S1 sent message to S4 at most 100 times\n"
            ),
        );
    }
}

#[test]
fn lost_chunk_is_resent_to_a_removed_server() {
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nsnapshot chunk: 5 bytes",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S3\n    write x=1 by c1 to S1\n\
         when c1 was told x=1: remove S3\n\
         +2 s: take a snapshot on S1\n    write x=2 by c1 to S1\n\
         when c1 was told x=2\n\
         +100 ms: rejoin S3\n\
         when S3 got snapshot from S1 at least 4 times: write x=3 by c1 to S1\n\
         when c1 was told x=3: take a snapshot on S1\n\
         when S3 installed a snapshot: drop the next snapshot from S1 to S3\n\
         +10 s:\n    expect S3 believes S3 is no member\n    expect S1 sent message to S3 at most 100 times\n",
    );
}

/// The follower's commit index is lower than the leader's.
#[test]
fn a_leader_stops_when_only_a_follower_has_reported_the_removal() {
    assert_passes_with(
        "servers: 3\nbatch: 30 bytes\nlatency S1 <-> S2: 40 ms\n\
         workload: 3 clients every 20 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
        "at 50 ms: time out S1\n\
         when S1 has all matched: isolate S3\n    remove S3\n\
         +2 s: rejoin S3\n    drop every snapshot from S1 to S3\n\
         +1 s: leave messages alone\n\
         +10 s:\n    expect S3 believes S3 is no member\n    expect S1 sent message to S3 at most 250 times\n",
    );
}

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

#[test]
fn erased_server_catches_up_when_added_again() {
    for joins in ["voter", "learner"] {
        assert_passes_with(
            "servers: 3\nbatch: 10 bytes\nworkload: 2 clients every 50 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
            &format!(
                "at 50 ms: time out S1\n\
                 when S1 has all matched\n\
                 +300 ms: erase the disk of S3\n    remove S3\n\
                 +300 ms: add {joins} S3\n    restart S3\n\
                 when S3 has committed 30\n"
            ),
        );
    }
}

#[test]
fn snapshot_is_sent_once_despite_duplication() {
    // The snapshot has about 60 bytes.
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nsnapshot chunk: 1 byte\nduplication: 50 %\nreordering: 30 %\n\
         election timeout: 1 to 2 s",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n    write x=1 by c1 to S1\n\
         +3 s: take a snapshot on S1\n    restart S3\n\
         when S3 installed a snapshot: expect S1 sent snapshot to S3 at most 180 times\n",
    );
}

/// A round trip takes longer than three heartbeat intervals.
#[test]
fn a_snapshot_is_sent_once_on_a_slow_network() {
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nsnapshot chunk: 1 byte\nduplication: 50 %\nlatency: 100 to 150 ms\n\
         election timeout: 1 to 2 s\npatience: 120 s",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n    write x=1 by c1 to S1\n\
         +3 s: take a snapshot on S1\n    restart S3\n\
         when S3 installed a snapshot: expect S1 sent snapshot to S3 at most 150 times\n",
    );
}

#[test]
fn a_slow_follower_needs_one_snapshot_under_load() {
    assert_passes_with(
        "servers: 3\ncompaction keeps: 0 entries\nsnapshot every: 5 entries\nsnapshot chunk: 10 bytes\n\
         batch: 100 bytes\nin flight: 1 message\n\
         workload: 3 clients every 20 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
         +2 s: restart S3\n\
         +10 s:\n    expect S3 installed a snapshot\n    expect S3 installed a snapshot at most twice\n",
    );
}

/// Messages overtake each other. A follower rejects those that arrive too early, but most entries are sent once.
#[test]
fn lagging_follower_gets_few_copies_of_each_entry() {
    assert_passes_with(
        "servers: 3\nbatch: 1 byte\nworkload: 4 clients every 50 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
        "at 50 ms: time out S1\n\
         when S1 has all matched: crash S3\n\
         +3 s: restart S3\n\
         +2 s: expect S1 sent entries to S3 at most 600 times\n",
    );
}

/// On resuming, the server answers all the heartbeats from the pause at once.
#[test]
fn a_server_that_was_paused_gets_a_lost_entry_once() {
    assert_passes_with(
        "servers: 3\nheartbeat: 20 ms",
        "at 50 ms: time out S1\n\
         when S1 has all matched: pause S3\n\
         +1 s:\n    drop the next entries from S1 to S3\n    write x=1 by c1 to S1\n\
         +1 s: resume S3\n\
         +200 ms: expect S1 sent entries to S3 at most 8 times\n",
    );
}

/// S1 always starts an election first, and its own vote only reaches the disk after that election is over.
#[test]
fn a_slow_disk_does_not_block_elections() {
    for election in ELECTIONS {
        for write_ms in [100, 150, 180, 200, 250, 290, 310, 600] {
            assert_passes_with(
                &format!("servers: 5\n{election}\nelection timeout of S1: 150 to 155 ms"),
                &format!(
                    "at 50 ms: time out S5\n\
                     when S5 leads\n\
                     when S5 has all matched: the disk of S1 takes {write_ms} ms\n    crash S5\n\
                     when somebody leads\n"
                ),
            );
        }
    }
}

#[test]
fn a_stalled_disk_does_not_block_elections() {
    for election in ELECTIONS {
        assert_passes_with(
            &format!("servers: 5\n{election}\nelection timeout of S1: 150 to 155 ms"),
            "at 50 ms: time out S5\n\
             when S5 leads\n\
             when S5 has all matched: stall the disk of S1\n    crash S5\n\
             when S2 or S3 or S4 leads\n",
        );
    }
}

const BUSY: &str = "servers: 3\nsnapshot every: 20 entries\nworkload: 4 clients every 50 ms";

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
        &format!("{BUSY}\nsnapshot chunk: 8 bytes\noptions: pre-vote, check-quorum\nloss: 15%"),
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

#[test]
fn a_distant_learner_hears_of_its_removal_from_the_next_leader() {
    assert_passes_with(
        "zones: near: 3 + far: 1L @ 1000 ms\noptions: pre-vote, check-quorum\n\
         snapshot every: 5 entries\nworkload: 4 clients every 50 ms",
        "at 0 ms: time out S1\n\
         +3 s: cut S1 -> S4; remove S4\n\
         +300 ms: transfer leadership to S2\n\
         when S4 believes S4 is no member within 10 s\n",
    );
}

/// A new server must also write its term, so it answers nothing until its disk works again.
#[test]
fn a_snapshot_that_is_being_stored_is_not_sent_again() {
    for (returns, server) in [
        ("restart S3; stall the disk of S3 for 4 s", "S3"),
        ("restart S3; the disk of S3 takes 2 s", "S3"),
        ("add learner S4; stall the disk of S4 for 4 s", "S4"),
    ] {
        assert_passes_with(
            "servers: 3\noptions: pre-vote, check-quorum\nsnapshot every: 10 entries\nworkload: 3 clients every 30 ms",
            &format!(
                "at 0 ms: time out S1\n\
                 when S1 has all matched: crash S3\n\
                 +2 s: {returns}\n\
                 +7 s: expect {server} got snapshot from S1 once\n\
                 then: expect {server} has committed 100\n"
            ),
        );
    }
}

#[test]
fn a_follower_that_loses_an_unwritten_snapshot_gets_another() {
    assert_passes_with(
        "servers: 3\noptions: pre-vote, check-quorum\nsnapshot every: 10 entries\nworkload: 3 clients every 30 ms",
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
        "servers: 3\noptions: pre-vote, check-quorum\nsnapshot every: 10 entries\nsnapshot chunk: 5 bytes\n\
         workload: 3 clients every 60 ms, 6 keys\npatience: 100 s",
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
            "servers: 3\noptions: pre-vote, check-quorum\nsnapshot every: 10 entries\nworkload: 3 clients every 30 ms",
            &format!(
                "at 0 ms: time out S1\n\
                 when S1 has all matched: crash S3\n\
                 +2 s: restart S3; {fault}\n\
                 +3 s: expect S3 got snapshot from S1 once\n"
            ),
        );
    }
}
