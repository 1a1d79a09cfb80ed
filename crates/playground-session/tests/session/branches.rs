//! Acting in the past keeps the old future as a branch, to which the user can return.
//!
//! `scene.branches` counts the branches besides the current one. Two histories are equal if their trace hashes are. A
//! scene's `story` is its list of events, and its `lanes` and `marks` draw the timeline.

use std::collections::BTreeSet;

use playground_session::session::{Action, Session};
use playground_text::story;

use super::{SECOND_US, crash, newest_leader, play_until, playing_session, write};
use crate::controls::Controls;

#[test]
fn a_command_in_the_past_starts_a_branch() {
    let mut session = playing_session(9);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    let elected_at = session.now_us();
    let first_leader = scene.leader.unwrap();
    session.seek_to_us(elected_at + SECOND_US);
    let old_end = session.timeline().end();
    let old_hash = session.trace_hash();
    let old_mark_count = session.scene().marks.len();

    // Rewind to the election, and crash the leader there.
    session.seek_to_us(elected_at);
    crash(&mut session, first_leader);

    // The history now ends at the crash, whose time is rounded up to a multiple of 100 µs.
    assert_eq!(session.end_us(), elected_at.next_multiple_of(100));

    // The new branch goes on to elect another leader.
    let scene = play_until(&mut session, |scene| newest_leader(scene).is_some());
    assert_ne!(newest_leader(&scene), Some(first_leader));
    assert!(scene.marks.len() > old_mark_count);
    let crashes = scene
        .story
        .iter()
        .filter(|story| story.what == story::crashed(first_leader));
    assert_eq!(crashes.count(), 1);

    // The old future is kept as a branch, and replays to the same history.
    let branches = session.timeline().branches();
    assert_eq!(branches.len(), 1);
    assert_eq!(branches[0].end, old_end);
    assert_eq!(branches[0].recording.commands.len(), 0);
    let mut replayed = raft_sim::Timeline::replay(branches[0].recording.clone());
    replayed.seek(branches[0].end);
    assert_eq!(replayed.world().trace_hash().0, old_hash);
}

#[test]
fn branches_can_be_switched_back_and_forth() {
    let mut session = playing_session(9);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    let elected_at = session.now_us();
    let first_leader = scene.leader.unwrap();
    assert_eq!(scene.branches, 0);
    let undisturbed_until_us = elected_at + SECOND_US;
    session.seek_to_us(undisturbed_until_us);
    let old = (session.now_us(), session.trace_hash(), session.scene());

    // Start a second branch in which the leader crashes.
    session.seek_to_us(elected_at);
    crash(&mut session, first_leader);
    play_until(&mut session, |scene| newest_leader(scene).is_some());
    let new = (session.now_us(), session.trace_hash(), session.scene());
    let (_, _, new_scene) = &new;
    assert_eq!(new_scene.branches, 1);

    // Each switch restores the other branch exactly. Drain the pending notices first, to see that it adds none.
    session.notices();
    for (us, hash, scene) in [&old, &new, &old] {
        session.update(Action::CycleBranches);
        assert_eq!(session.now_us(), *us);
        assert_eq!(session.trace_hash(), *hash);
        let shown = session.scene();
        assert_eq!(shown.branches, 1, "switching keeps the number of branches");
        assert_eq!(shown.story, scene.story);
        assert_eq!(shown.lanes, scene.lanes);
        assert_eq!(shown.marks, scene.marks);
        assert!(session.notices().is_empty(), "switching emits no notices");
    }

    // Acting after a single step back does not create another branch.
    session.update(Action::StepBack);
    write(&mut session, "x", "1");
    assert_eq!(session.scene().branches, 1, "a step back leaves nothing behind");

    // A reset discards all branches, so there is none to switch to.
    session.update(Action::Reset { seed: 9 });
    session.update(Action::CycleBranches);
    assert_eq!(session.trace_hash(), Session::new(9).trace_hash(), "nothing is kept");
}

#[test]
fn cycling_visits_every_branch() {
    let mut session = playing_session(9);
    let mut hashes = Vec::new();
    // Write a different value at the same moment four times, which gives four histories.
    for value in ["1", "2", "3", "4"] {
        session.seek_to_us(SECOND_US / 2);
        write(&mut session, "x", value);
        session.seek_to_us(SECOND_US);
        hashes.push(session.trace_hash());
    }
    let kept = session.scene().branches;
    let all: BTreeSet<_> = hashes.iter().copied().collect();
    assert_eq!(kept, 3);
    assert_eq!(all.len(), 4);

    // Cycle through them twice, oldest first.
    for hash in hashes.iter().chain(&hashes) {
        session.update(Action::CycleBranches);
        assert_eq!(session.trace_hash(), *hash);
        assert_eq!(session.scene().branches, kept, "switching keeps the number of branches");
    }
}

#[test]
fn the_slider_keeps_its_length_when_a_branch_begins() {
    let mut session = Session::new(7);
    session.seek_to_us(8 * SECOND_US);
    session.seek_to_us(SECOND_US);
    crash(&mut session, 1);
    let scene = session.scene();
    assert_eq!(scene.branches, 1);
    // The slider still has room for the old branch's eight seconds, although the new branch ends after one.
    assert_eq!(scene.span_us, 10 * SECOND_US);
}
