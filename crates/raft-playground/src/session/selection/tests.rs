//! Tests of the selection, and of the trail of earlier selections that Back follows.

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

    // Of these 25 selections, Back can return to only the last `TRAIL_MAX` before the current one.
    for link in (1..=5).flat_map(|a| (1..=5).map(move |b| Selection::Link(a, b))) {
        session.update(Action::Select(link));
    }
    (0..TRAIL_MAX).for_each(|_| session.update(Action::Back));
    assert_eq!(session.scene().selection, Selection::Link(1, 5));
    assert!(!session.scene().can_go_back);
}

#[test]
fn closing_a_followed_write_resumes_playback() {
    let resumes = |before: &[Action], meanwhile: &[Action]| {
        let mut session = with_leader();
        before.iter().for_each(|action| session.update(action.clone()));
        session.update(Action::WriteAndFollow);
        assert!(!session.is_playing());
        assert_eq!(session.scene().selection, Selection::LatestWrite);
        meanwhile.iter().for_each(|action| session.update(action.clone()));
        session.update(Action::Select(Selection::Nothing));
        session.is_playing()
    };

    let playing = &[Action::Play];
    let paused = &[];
    assert!(resumes(playing, &[]));
    assert!(resumes(playing, &[Action::NextStage, Action::Crash { server: 1 }]));
    assert!(resumes(playing, &[Action::WriteAndFollow]));
    assert!(!resumes(paused, &[]), "it was already paused");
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
    session.update(Action::Select(Selection::Server(4)));
    assert_eq!(session.scene().marked, Some(4));
}

#[test]
fn violation_names_the_rules_that_were_off() {
    for seed in 0..50 {
        let mut config = raft_sim::Config::default();
        config.raft.rules = config.raft.rules.without(Rule::OneVotePerTerm);
        let mut session = Session::with_config(config, seed);
        let rule = |rule, on| Action::Do(Command::SetRule { rule, on });
        session.update(rule(Rule::RandomizedTimeouts, false));
        session.update(rule(Rule::PersistVote, false));
        session.update(rule(Rule::PersistVote, true));
        session.update(Action::Select(Selection::Server(1)));

        // Playback pauses at a violation. If this seed has none, try the next.
        session.update(Action::SetSlowdown { milli: 100 });
        session.update(Action::Play);
        (0..100).for_each(|_| session.tick(100_000));
        if session.is_playing() {
            continue;
        }
        assert_eq!(session.scene().selection, Selection::Guarantees);

        // Switching rules afterward must not change what the violation names.
        session.update(rule(Rule::RandomizedTimeouts, true));
        session.update(rule(Rule::OneVotePerTerm, true));
        session.update(rule(Rule::LogUpToDate, false));
        let scene = session.scene();
        let violation = scene.properties.iter().find_map(|property| property.violation.as_ref());
        let without = &violation.unwrap().without;
        assert_eq!(**without, [Rule::OneVotePerTerm, Rule::RandomizedTimeouts]);
        session.update(Action::Back);
        assert_eq!(session.scene().selection, Selection::Server(1));
        return;
    }
    panic!("no seed violates a property");
}
