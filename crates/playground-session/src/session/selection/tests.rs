//! Tests of the selection, and of the trail of earlier selections that Back follows.
//!
//! The *selection* is whatever the details panel shows. The *marked* server is separate: keyboard shortcuts act on it.

use raft_core::Rule;
use raft_sim::Command;

use super::*;
use crate::session::{Action, Session};

fn with_leader() -> Session {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 1_000_000 });
    assert!(session.scene().leader.is_some());
    session
}

#[test]
fn back_retraces_earlier_selections() {
    let mut session = with_leader();
    session.update(Action::Select(Selection::Server(1)));
    assert!(!session.scene().can_go_back);
    session.update(Action::Select(Selection::Event(3)));
    session.update(Action::Select(Selection::Event(3)));
    session.update(Action::Select(Selection::Link(1, 2)));
    assert!(session.scene().can_go_back);

    // The event was selected twice, but is in the trail once. At the trail's end, Back clears the selection.
    for before in [
        Selection::Event(3),
        Selection::Server(1),
        Selection::Nothing,
        Selection::Nothing,
    ] {
        session.update(Action::Back);
        assert_eq!(session.scene().selection, before);
    }

    session.update(Action::Select(Selection::Server(1)));
    session.update(Action::Select(Selection::Nothing));
    session.update(Action::Select(Selection::Server(2)));
    assert!(!session.scene().can_go_back, "closing clears the trail");

    // The trail keeps `TRAIL_MAX` (20) selections. From the last of these 25, Back gets only as far as the fifth.
    for a in 1..=5 {
        for b in 1..=5 {
            session.update(Action::Select(Selection::Link(a, b)));
        }
    }
    (0..TRAIL_MAX).for_each(|_| session.update(Action::Back));
    assert_eq!(session.scene().selection, Selection::Link(1, 5));
    assert!(!session.scene().can_go_back);
}

/// Runs the actions `before`, follows a write (which pauses playback and opens the write's details), runs the actions
/// `meanwhile`, and closes the details. Returns whether the session is then playing.
fn resumes(before: &[Action], meanwhile: &[Action]) -> bool {
    let mut session = with_leader();
    for action in before {
        session.update(action.clone());
    }
    session.update(Action::WriteAndFollow);
    assert!(!session.is_playing());
    assert_eq!(session.scene().selection, Selection::LatestWrite);

    for action in meanwhile {
        session.update(action.clone());
    }
    session.update(Action::Select(Selection::Nothing));
    session.is_playing()
}

#[test]
fn closing_a_followed_write_resumes_playback() {
    let playing = &[Action::Play];
    let paused = &[];
    assert!(resumes(playing, &[]));
    assert!(resumes(playing, &[Action::NextStage, Action::Crash { server: 1 }]));
    assert!(resumes(playing, &[Action::WriteAndFollow]));
    assert!(!resumes(paused, &[]), "it was already paused");

    // Playback stays paused once the user has taken control of time.
    assert!(!resumes(playing, &[Action::Play, Action::Pause]));
    assert!(!resumes(playing, &[Action::SeekTo { us: 500_000 }]));
    assert!(!resumes(playing, &[Action::StepForward]));
}

#[test]
fn message_selection_does_not_cross_branches() {
    let mut session = with_leader();
    let past = session.now_us();
    session.update(Action::SeekTo { us: past + 200_000 });
    session.update(Action::NextMessage { back: false });
    let Selection::Message(id) = session.scene().selection else {
        panic!("no message is selected");
    };

    // A crash in the past starts a new branch of the history, in which another message gets the same id.
    session.update(Action::SeekTo { us: past });
    session.update(Action::Crash { server: 1 });
    assert_eq!(session.scene().selection, Selection::Nothing);
    session.update(Action::SeekTo { us: past + 1_000_000 });
    assert!(session.world().messages() >= id, "the id has been reused");
    assert_eq!(session.scene().selection, Selection::Nothing);
}

#[test]
fn selection_stays_when_the_cluster_is_changed() {
    let mut session = with_leader();
    session.update(Action::Select(Selection::Client(1)));
    session.update(Action::Mark { server: 2 });
    // There is no S9, so S2 stays marked.
    session.update(Action::Mark { server: 9 });
    let sides = [true, false, false, true, true];
    for action in [
        Action::Toggle { server: 3 },
        Action::Toggle { server: 3 },
        Action::PartitionAlongLine { sides: sides.into() },
    ] {
        session.update(action);
        let scene = session.scene();
        assert_eq!(scene.selection, Selection::Client(1));
        assert_eq!(scene.marked, Some(2));
        assert_eq!(scene.menu.as_ref().map(|menu| menu.server), Some(2));
    }

    // Selecting a server also marks it.
    session.update(Action::Select(Selection::Server(4)));
    assert_eq!(session.scene().marked, Some(4));
}

fn switch_on(session: &mut Session, rule: Rule) {
    session.update(Action::Do(Command::SetRule { rule, on: true }));
}

fn switch_off(session: &mut Session, rule: Rule) {
    session.update(Action::Do(Command::SetRule { rule, on: false }));
}

/// Plays with S1 selected and two rules off: one by the configuration, and one by a command. A third rule is switched
/// off and straight back on. Returns the session if playback has paused at a violation.
fn play_to_violation(seed: u64) -> Option<Session> {
    let mut config = raft_sim::Config::default();
    config.raft.rules = config.raft.rules.without(Rule::OneVotePerTerm);
    let mut session = Session::with_config(config, seed);
    switch_off(&mut session, Rule::RandomizedTimeouts);
    switch_off(&mut session, Rule::PersistVote);
    switch_on(&mut session, Rule::PersistVote);
    session.update(Action::Select(Selection::Server(1)));

    session.update(Action::SetSlowdown { milli: 100 });
    session.update(Action::Play);
    (0..100).for_each(|_| session.tick(100_000));
    if session.is_playing() { None } else { Some(session) }
}

#[test]
fn violation_names_the_rules_that_were_off() {
    let mut session = (0..50)
        .find_map(play_to_violation)
        .expect("no seed violates a property");
    assert_eq!(session.scene().selection, Selection::Guarantees);

    // Switching rules afterward must not change what the violation names.
    switch_on(&mut session, Rule::RandomizedTimeouts);
    switch_on(&mut session, Rule::OneVotePerTerm);
    switch_off(&mut session, Rule::LogUpToDate);
    let scene = session.scene();
    let violation = scene.properties.iter().find_map(|property| property.violation.as_ref());
    let rules_off = &violation.unwrap().without;
    assert_eq!(**rules_off, [Rule::OneVotePerTerm, Rule::RandomizedTimeouts]);

    // Back returns to the selection that the violation replaced.
    session.update(Action::Back);
    assert_eq!(session.scene().selection, Selection::Server(1));
}
