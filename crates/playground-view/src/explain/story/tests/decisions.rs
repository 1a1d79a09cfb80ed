//! The lines for a server's own decisions.
//!
//! `assert_line` narrates a made-up event on S1 and expects "what happened / why / section", or an empty string if the
//! event gets no line. `OTHER` is S2, and `INDEX` is 19.

use super::*;

#[test]
fn a_transfer_is_in_the_story() {
    assert_line(
        Reason::TransferBegan { to: OTHER },
        "S1 started transferring leadership to S2 / First, S2 receives any entries it is missing. Meanwhile, the \
         leader rejects writes. / dissertation §3.10",
    );
    assert_line(
        Reason::TimeoutNowSent { to: OTHER },
        "S1 told S2 to start an election now / S2 has acknowledged the whole log, so the leader considers \
         it up to date. / \
         dissertation §3.10",
    );
    assert_line(
        Reason::TransferAbandoned { to: OTHER },
        "S1 aborted the leadership transfer to S2 / S2 did not take over within an election timeout, so the leader \
         stops waiting. / dissertation §3.10",
    );
    let from = OTHER;
    let term = Term(4);
    assert_line(
        Reason::TimeoutNowReceived { from, term },
        "S1 became a candidate in term 4 and voted for itself / S2 is transferring leadership to it, so it does not \
         have to wait for a timeout. / dissertation §3.10",
    );
}

#[test]
fn membership_changes_are_in_the_story() {
    let in_force = |joint| Reason::ConfigurationInForce {
        index: INDEX,
        voters: 4,
        learners: 0,
        joint,
    };
    assert_line(
        in_force(false),
        "S1 switched to a configuration of 4 voters / A server uses the latest configuration in its log (here, as of \
         entry 19), whether or not it is committed. / §6",
    );
    assert_line(
        in_force(true),
        "S1 entered joint consensus, moving to 4 voters / While the joint configuration in entry 19 is in force, \
         every decision needs a majority of the old voters and a majority of the new ones. / §6",
    );

    // If later entries were deleted in the same step, the server has reverted to an earlier configuration.
    let truncation = Reason::EntriesAccepted {
        from: OTHER,
        matched: Index(21),
        appended: 1,
        truncated: 1,
    };
    assert_last_line(
        &[EventKind::Because(truncation), EventKind::Because(in_force(false))],
        "S1 switched to a configuration of 4 voters / The entry that changed the configuration was deleted, so the \
         previous configuration applies again. / §6",
    );

    // A newcomer has no earlier configuration.
    let no_members = Reason::ConfigurationInForce {
        index: Index(0),
        voters: 0,
        learners: 0,
        joint: false,
    };
    assert_last_line(
        &[EventKind::Because(truncation), EventKind::Because(no_members)],
        "S1 no longer knows the cluster’s members / It has no configuration to use, so it waits for one from a \
         leader. / §6",
    );

    // A leader steps down once its own removal is committed.
    assert_line(
        Reason::Removed {
            index: INDEX,
            term: Term(3),
        },
        "S1 stepped down as leader / The configuration in entry 19 is committed, and this server is not a \
         voter in it. / §6",
    );
}

#[test]
fn snapshots_are_in_the_story_but_not_their_pieces() {
    let last = Position {
        term: Term(3),
        index: INDEX,
    };
    assert_line(
        Reason::SnapshotNeeded { to: OTHER, last },
        "S1 started sending S2 its snapshot up to entry 19 / The entries that S2 is missing have been compacted into \
         the leader’s snapshot. / §7",
    );
    assert_line(
        Reason::SnapshotChunkReceived {
            from: OTHER,
            bytes: 100,
            done: false,
        },
        "",
    );
    assert_line(
        Reason::SnapshotInstalled { last, kept: 2 },
        "S1 installed a snapshot up to entry 19 / The snapshot replaces its state and its log up to that point; the 2 \
         entries after the snapshot match and are kept. / §7",
    );
    assert_line(
        Reason::Compacted {
            last,
            first_index: Index(4),
        },
        "S1 took a snapshot up to entry 19 / The snapshot holds the state these entries produced, so the log can \
         start at entry 4. / §7",
    );
    assert_line(
        Reason::Compacted {
            last,
            first_index: Index(1),
        },
        "S1 took a snapshot up to entry 19 / The snapshot holds the state these entries produced. The entries stay in \
         the log in case another server needs them. / §7",
    );
}

#[test]
fn reads_that_have_to_wait_are_in_the_story() {
    let round = Round(4);
    assert_line(
        Reason::ReadWaitsForCommit { id: READ },
        "S1 queued a read / It has not committed an entry from its own term yet, so it does not know which entries \
         are committed. / §8",
    );
    assert_line(
        Reason::ReadIndexStarted { id: READ, round },
        "S1 began to confirm its leadership before answering a read / The others may have elected a new \
         leader without its knowledge, so it first checks that it is still the leader. / §8",
    );
}

#[test]
fn last_heartbeats_explain_who_times_out_first() {
    // Crash the leader right after it has sent its heartbeats.
    let mut timeline = Timeline::new(Config::default(), 1);
    timeline.advance_to(Instant(1_000_000));
    while !timeline
        .events()
        .last()
        .is_some_and(|event| timeline.reason(event.id) == Some(Reason::HeartbeatDue))
    {
        assert!(timeline.moment().at < Instant(2_000_000), "no heartbeat is due");
        timeline.step_forward();
    }
    let server = timeline.world().leader().unwrap();
    timeline.record(Command::Crash { server });

    // Collect five lines: each of the four followers resets its timer, and then one of them starts an election.
    let mut narrator = Narrator::new(&timeline);
    while narrator.lines.len() < 5 {
        assert!(timeline.moment().at < Instant(3_000_000), "too few story lines");
        timeline.step_forward();
        narrator.update(&timeline);
    }

    // The candidate is the follower with the earliest deadline. The lines round timeouts down to whole milliseconds.
    let deadline_us = |line: &&StoryLine| {
        let what = line.story.what.text(Lang::En);
        let (_, ms) = what.split_once("reset its election timer to ").expect(&what);
        line.story.at_us + 1_000 * ms.trim_end_matches(" ms").parse::<u64>().unwrap()
    };
    let first = narrator.lines[..4].iter().min_by_key(deadline_us).unwrap();
    let election = &narrator.lines[4];
    assert!(starts_election(&election.event));
    assert_eq!(election.story.who, first.story.who);
    assert!(election.story.at_us - deadline_us(&first) < 1_000);
}
