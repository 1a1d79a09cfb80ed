//! Liveness tests: a client, follower or leader must not be kept waiting when the cluster could make progress.
//!
//! Each test is a scenario script, which `assert_passes` plays with many seeds. A `when` fails if its condition does
//! not come true in time, so it is an assertion too. "time out S1" makes S1 the first leader, and "S1 has all matched"
//! means that every follower has acknowledged S1's whole log. A workload's clients are numbered from c1, so a script
//! with a workload uses c16 for its own write.

use crate::support::assert_passes;

/// The leader must resend entries that the follower had already acknowledged, without a new election.
#[test]
fn an_erased_follower_catches_up_under_the_same_leader() {
    for settings in [
        "servers: 2",
        "servers: 3\nduplication: 30 %",
        "servers: 5\n\
         options: pre-vote, check-quorum\n\
         workload: 4 clients every 20 ms",
        "servers: 3\n\
         workload: 4 clients every 20 ms\n\
         snapshot every: 5 entries\n\
         compaction keeps: 0 entries",
        "servers: 3\nelection: two-stage",
    ] {
        assert_passes(&format!(
            "{settings}\n\
             at 0 ms: time out S1\n\
             at 1 s: erase the disk of S2; restart S2\n\
             at 2 s: erase the disk of S2; restart S2; write x=1 by c16 to S1\n\
             +1 s: expect S2 has x=1 and S1 leads term 1\n"
        ));
    }
}

/// So many followers are slow that every majority includes one. Check-quorum must still count them as reachable.
#[test]
fn slow_disks_and_lost_entries_do_not_depose_the_leader() {
    for (servers, followers) in [(2, &[2][..]), (3, &[2, 3]), (5, &[2, 3, 4])] {
        let fault = |id| format!("    the disk of S{id} takes 400 ms\n    drop the next entries from S1 to S{id}\n");
        let faults: String = followers.iter().map(fault).collect();
        assert_passes(&format!(
            "servers: {servers}\noptions: pre-vote, check-quorum\nlatency: 10 ms\nworkload: 16 clients every 800 ms\n\
             at 0 ms: time out S1\n\
             at 2 s:\n{faults}\
             +3 s: expect S1 leads term 1\n"
        ));
    }
}

/// A leader that steps down refuses its pending write at once, instead of leaving the client to its 4 s timeout.
#[test]
fn a_former_leader_answers_its_writers() {
    let write = "write x=1 by c1 to S1";
    for (options, script) in [
        // S1 notices that it has lost its majority.
        (
            "pre-vote, check-quorum",
            format!("isolate S1; {write}\nwhen S1 lost its quorum"),
        ),
        // S1 learns of a higher term.
        (
            "none",
            format!(
                "isolate S1; {write}\n\
                 when S2 leads or S3 leads: rejoin S1\n\
                 when S1 is a follower"
            ),
        ),
        // S1 is removed from the cluster.
        ("none", format!("remove S1; {write}\nwhen S1 is a follower")),
    ] {
        assert_passes(&format!(
            "servers: 3\n\
             options: {options}\n\
             client timeout: 4 s\n\
             latency: 10 ms\n\
             at 0 ms: time out S1\n\
             when S1 has all matched: {script}\n\
             +20 ms: expect c1 was refused by S1\n"
        ));
    }
}

/// The next leader commits the entry, and the retry is not applied again.
#[test]
fn a_write_with_an_unknown_outcome_can_still_commit() {
    assert_passes(
        "servers: 3\n\
         options: pre-vote, check-quorum\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: cut S2, S3 -> S1; write x=1 if no x by c1 to S1\n\
         when c1 was refused by S1\n\
         when c1 was told x=1\n",
    );
}

/// The leader limits its uncommitted bytes, and a stream of small writes keeps using up that allowance.
#[test]
fn small_writes_do_not_starve_a_large_one() {
    // The shorter value is accepted only if almost nothing is uncommitted, and the longer one only if nothing is.
    for letters in [52, 200] {
        let value = "z".repeat(letters);
        assert_passes(&format!(
            "servers: 3\n\
             uncommitted: 60 bytes\n\
             workload: 12 clients every 60 ms\n\
             at 0 ms: time out S1\n\
             when S1 has committed 50: write x={value} by c16 to S1\n\
             when c16 was told x={value}\n"
        ));
    }
}

/// S3 lags behind only because it is slow. Despite frequent snapshots, the new leader must catch it up from the log.
#[test]
#[ignore = "slow"]
fn a_new_leader_sends_no_snapshot_to_a_distant_follower() {
    for change in ["transfer leadership to S2", "crash S1; time out S2"] {
        for (servers, slow_down_s3) in [
            (3, "latency S3 <-> everybody 60 ms"),
            (5, "latency S3 <-> everybody 160 ms"),
            (3, "latency S3 <-> S1 60 ms"),
            (3, "the disk of S3 takes 100 ms"),
        ] {
            assert_passes(&format!(
                "servers: {servers}\n\
                 snapshot every: 10 entries\n\
                 client timeout: 40 ms\n\
                 latency: 1 ms\n\
                 options: pre-vote\n\
                 workload: 8 clients every 10 ms\n\
                 at 0 ms: time out S1\n\
                 at 300 ms: {slow_down_s3}\n\
                 at 800 ms: {change}\n\
                 +600 ms: expect S3 installed a snapshot at most 0 times\n"
            ));
        }
    }
}

#[test]
fn a_learner_asks_for_no_votes() {
    for options in ["none", "pre-vote, check-quorum"] {
        assert_passes(&format!(
            "servers: 3\n\
             options: {options}\n\
             at 0 ms: time out S1\n\
             when S1 has all matched: add learner S4\n\
             when S4 believes S4 is a learner\n\
             +200 ms: cut S1 <-> S4\n\
             +2 s: expect S4 sent RequestPreVote at most 0 times and S4 sent RequestVote at most 0 times\n"
        ));
    }
}

/// Entry 1 is the leader's no-op, entry 2 adds S4, and entry 3 removes it.
#[test]
fn a_learner_that_was_away_learns_of_its_removal() {
    assert_passes(
        "servers: 3\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: add learner S4\n\
         when S4 has committed 2: crash S4; remove S4\n\
         +2 s: restart S4\n\
         when S4 has committed 3\n",
    );
}

/// Check-quorum does not depose a leader with a stalled disk, as `Settings::check_quorum` documents. Crashing it helps.
#[test]
fn a_leader_with_a_stalled_disk_stays_until_it_is_stopped() {
    assert_passes(
        "servers: 3\n\
         options: pre-vote, check-quorum\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: stall the disk of S1; cut S1 <-> S3; write x=1 by c1 to S1\n\
         +3 s: expect S1 leads term 1 and not c1 was told x=1\n\
             crash S1\n\
         when c1 was told x=1\n",
    );
}
