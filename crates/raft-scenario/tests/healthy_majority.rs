//! A healthy majority makes progress, whatever the other servers do. Each script is played with many seeds.
//!
//! A *deaf* server can send messages but not receive them. A `when` is an assertion too: the script fails if its
//! condition does not come true in time.

use crate::support::{ELECTIONS, assert_passes, assert_passes_with};

#[test]
fn deaf_candidate_does_not_block_elections() {
    for servers in 3..=9 {
        assert_passes(&format!(
            "servers: {servers}\n\
             at 0 ms:\n\
                 cut everybody -> S1\n\
                 time out S1\n\
             when the leader leads: write x=1 by c1\n\
             when c1 was told x=1: write x=2 by c1\n\
             when c1 was told x=2\n"
        ));
    }
}

#[test]
fn deaf_followers_do_not_stop_the_cluster() {
    for election in ["standard", "two-stage"] {
        assert_passes(&format!(
            "servers: 9\n\
             election: {election}\n\
             patience: 10 s\n\
             at 0 ms: time out S9\n\
             when S9 leads: cut S5, S6, S7, S8, S9 -> S1, S2, S3, S4\n\
             +3 s: write x=1 by c1\n\
             when c1 was told x=1\n\
             +1 s: write x=2 by c1\n\
             when c1 was told x=2\n"
        ));
    }
}

#[test]
fn deaf_follower_deposes_nobody_with_both_options() {
    assert_passes(
        "servers: 5\n\
         options: pre-vote, check-quorum\n\
         at 0 ms: time out S2\n\
         when S2 leads: cut everybody -> S1\n\
         +5 s: expect S2 leads term 1\n",
    );
}

#[test]
fn removed_servers_learn_of_their_removal() {
    for workload in ["", "workload: 4 clients every 10 ms, 4 keys\n"] {
        for change in ["remove S9", "replace members by S1, S2, S3"] {
            assert_passes(&format!(
                "servers: 9\n{workload}\
                 at 0 ms: time out S1\n\
                 when everybody has committed 1: {change}\n\
                 +3 s:\n    expect S1 leads term 1\n    expect everybody has committed 2\n"
            ));
        }
    }
}

#[test]
fn server_removed_while_away_deposes_nobody() {
    for (away, back) in [
        ("isolate S5", "rejoin S5"),
        ("crash S5", "restart S5"),
        ("pause S5", "resume S5"),
    ] {
        assert_passes(&format!(
            "servers: 5\n\
             at 0 ms: time out S1\n\
             when everybody has committed 1: {away}\n\
             +1 s: remove S5\n\
             +3 s: {back}\n\
             +3 s:\n\
                 expect S1 leads term 1\n\
                 expect S5 has committed 2\n"
        ));
    }
}

#[test]
fn restarted_member_does_not_help_a_removed_server() {
    for options in ["", "options: check-quorum\n"] {
        assert_passes(&format!(
            "servers: 5\n{options}\
             at 0 ms: time out S1\n\
             when S1 leads and everybody has committed 1: replace members by S1, S2, S3\n\
             +10 ms: crash S4, S5\n\
             when S5 is no member\n\
             +300 ms: restart S4, S5\n\
             +250 ms: crash S3\n\
             +100 ms: restart S3\n\
             +4 s: expect S1 leads term 1\n"
        ));
    }
}

#[test]
fn a_transfer_during_a_change_of_members_succeeds() {
    // A removed leader steps down soon, so it can transfer leadership only before that.
    let at_once = &[0, 15][..];
    let later = &[0, 15, 30, 45, 60][..];
    for (change, waits_ms) in [
        ("add voter S4", later),
        ("add learner S4", later),
        ("remove S3", later),
        ("remove S1", at_once),
        ("replace members by S1, S2, S4", later),
        ("replace members by S2, S4", later),
    ] {
        for wait_ms in waits_ms {
            assert_passes(&format!(
                "servers: 3\n\
                 at 0 ms: time out S1\n\
                 when everybody has committed 1: {change}\n\
                 +{wait_ms} ms: transfer leadership to S2\n\
                 +250 ms: expect S2 leads term 2\n\
                 +2 s: expect S2 leads term 2\n"
            ));
        }
    }
}

#[test]
fn slow_writes_depose_no_leader() {
    for workload in ["", "workload: 4 clients every 10 ms, 4 keys\n"] {
        assert_passes(&format!(
            "servers: 3\noptions: check-quorum\n{workload}\
             at 0 ms: time out S1\n\
             when everybody has committed 1: write x=1 by c9\n\
             when everybody has x=1\n\
             +200 ms:\n    the disk of S2 takes 600 ms\n    the disk of S3 takes 600 ms\n    \
             take a snapshot on S2\n    take a snapshot on S3\n\
             +3 s: expect S1 leads term 1\n"
        ));
    }
}

/// S1 always starts an election first, and its own vote only reaches the disk after that election is over.
#[test]
#[ignore = "slow"]
fn a_slow_disk_does_not_block_elections() {
    for election in ELECTIONS {
        for write_ms in [100, 150, 180, 200, 250, 290, 310, 600] {
            assert_passes_with(
                &format!("servers: 5\n{election}\nelection timeout of S1: 150 to 155 ms"),
                &format!(
                    "at 50 ms: time out S5\n\
                     when S5 leads\n\
                     when S5 has all matched: the disk of S1 takes {write_ms} ms\n\
                         crash S5\n\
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
             when S5 has all matched: stall the disk of S1\n\
                 crash S5\n\
             when S2 or S3 or S4 leads\n",
        );
    }
}
