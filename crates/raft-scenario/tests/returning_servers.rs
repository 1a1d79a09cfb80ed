//! A server that comes back learns what it has missed, without wasting messages. Each script is played with many
//! seeds.
//!
//! A `when` is an assertion too: the script fails if its condition does not come true in time. "S1 has all matched"
//! means that S1 leads and all its followers have caught up. Entry 1 is the first leader's no-op.

use crate::support::assert_passes_with;

#[test]
fn erased_server_catches_up_when_added_again() {
    for joins in ["voter", "learner"] {
        assert_passes_with(
            "servers: 3\n\
             batch: 10 bytes\n\
             workload: 2 clients every 50 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
            &format!(
                "at 50 ms: time out S1\n\
                 when S1 has all matched\n\
                 +300 ms: erase the disk of S3\n\
                     remove S3\n\
                 +300 ms: add {joins} S3\n\
                     restart S3\n\
                 when S3 has committed 30\n"
            ),
        );
    }
}

/// Messages overtake each other. A follower rejects those that arrive too early, but most entries are sent once.
#[test]
fn lagging_follower_gets_few_copies_of_each_entry() {
    assert_passes_with(
        "servers: 3\n\
         batch: 1 byte\n\
         workload: 4 clients every 50 ms, 4 keys, 0 % reads, 0 % compare-and-sets",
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
         +1 s:\n\
             drop the next entries from S1 to S3\n\
             write x=1 by c1 to S1\n\
         +1 s: resume S3\n\
         +200 ms: expect S1 sent entries to S3 at most 8 times\n",
    );
}
