//! A scene shares its unchanged parts with the previous one, and its timeline covers the whole history.
//!
//! A lane shows one server's roles along the timeline.

use std::rc::Rc;

use playground_session::model::{MarkKind, Role, Scene, Selection};
use playground_session::session::{Action, Session};
use playground_session::view::{ScenarioRun, in_flight};
use playground_text::Lang;

use super::{SECOND_US, crash, play_until, play_until_leader, playing_session, write_next};
use crate::controls::Controls;

#[test]
fn a_scene_is_the_same_until_something_changes() {
    let mut session = Session::new(7);
    session.update(Action::ToggleConstantSpeed);
    session.update(Action::Play);
    let scene = session.scene();
    assert!(Rc::ptr_eq(&scene, &session.scene()));
    let before = session.now_us();

    // At the default constant speed, the cluster's time runs 25 times slower than real time.
    session.tick(1_000);
    assert_eq!(session.now_us(), before + 40, "time has passed");
    assert!(Rc::ptr_eq(&scene, &session.scene()), "nothing has happened");

    for action in [
        Action::Play,
        Action::Crash { server: 9 },
        Action::Select(Selection::Nothing),
    ] {
        session.update(action);
        assert!(Rc::ptr_eq(&scene, &session.scene()));
    }
}

#[test]
fn scenes_share_unchanged_parts() {
    let mut session = playing_session(7);
    play_until_leader(&mut session);
    session.update(Action::WriteNext);
    let is_answered = |scene: &Scene| scene.clients[0].call.is_none();
    let is_committed_everywhere = |scene: &Scene| scene.logs.iter().all(|row| row.commit_index == 2);
    let before = play_until(&mut session, |scene| {
        is_answered(scene) && is_committed_everywhere(scene)
    });
    session.update(Action::Select(Selection::Server(2)));
    let selected = session.scene();
    assert!(!Rc::ptr_eq(&before, &selected));
    assert!(Rc::ptr_eq(&before.servers, &selected.servers));
    assert!(Rc::ptr_eq(&before.logs, &selected.logs));
    assert!(Rc::ptr_eq(&before.story, &selected.story));
    assert!(Rc::ptr_eq(&before.lanes, &selected.lanes));
    assert!(Rc::ptr_eq(&before.properties, &selected.properties));

    // Heartbeats change timers and messages, not the logs.
    session.advance_us(80_000);
    let later = session.scene();
    assert_ne!(before.servers, later.servers);
    assert!(Rc::ptr_eq(&before.logs, &later.logs));
    assert!(Rc::ptr_eq(&before.story, &later.story));

    // One more entry in one log leaves the other rows alone.
    let written = write_next(&mut session);
    let leader = written.leader.unwrap() as usize - 1;
    for index in 0..5 {
        let same = later.logs[index].entries == written.logs[index].entries;
        assert_eq!(same, index != leader);
        assert!(Rc::ptr_eq(&later.logs[index].state, &written.logs[index].state));
    }
}

#[test]
fn reused_messages_equal_new_ones() {
    let script = "title: Traffic\nservers: 3\nleader: S1
at 0 ms: write x=1 to S2; add S4
at 100 ms: read x; remove S3
at 200 ms: crash S1; write x=2
at 900 ms: say: Done.";
    let played = ScenarioRun::new(script).and_then(|run| run.finish(Lang::En));
    let example = Rc::new(played.unwrap_or_else(|why| panic!("{}", why.text(Lang::En))).example);
    let mut session = Session::new(0);
    session.update(Action::OpenExample { example, stop: 0 });

    let mut compared = 0;
    for ms in 0..900 {
        let previous = session.scene();
        session.seek_to_us(ms * 1_000);
        let fresh = in_flight(session.timeline(), None, None);
        assert_eq!(
            in_flight(session.timeline(), None, Some(&previous)),
            fresh,
            "at {ms} ms"
        );
        compared += fresh.0.len() + fresh.1.len();
    }
    assert!(compared > 100);
}

#[test]
fn the_slider_grows_in_round_steps() {
    let mut session = Session::new(7);
    let mut spans = vec![session.scene().span_us];
    for seconds in 1..130 {
        session.seek_to_us(seconds * SECOND_US);
        assert!(session.scene().span_us > session.end_us());
        spans.push(session.scene().span_us);
    }
    spans.dedup();
    let seconds: Vec<u64> = spans.iter().map(|span| span / SECOND_US).collect();
    assert_eq!(seconds, [1, 2, 5, 10, 20, 50, 100, 200]);

    session.seek_to_us(0);
    assert_eq!(
        session.scene().span_us,
        200 * SECOND_US,
        "the slider does not shrink after a rewind"
    );
}

#[test]
fn lanes_show_each_servers_past() {
    let mut session = playing_session(7);
    let first = play_until_leader(&mut session);
    crash(&mut session, first);
    play_until_leader(&mut session);
    session.update(Action::Restart { server: first });
    session.advance_us(SECOND_US);
    let scene = session.scene();
    let roles = |server: u64| -> Vec<(Role, u64)> {
        let stretches = scene.lanes[server as usize - 1].stretches.iter();
        stretches.map(|stretch| (stretch.role, stretch.term)).collect()
    };
    let expected = [
        (Role::Follower, 0),
        (Role::Candidate, 1),
        (Role::Leader, 1),
        (Role::Crashed, 1),
        (Role::Follower, 1),
        (Role::Follower, 2),
    ];
    assert_eq!(roles(first), expected);
    assert_eq!(roles(scene.leader.unwrap()).last(), Some(&(Role::Leader, 2)));

    for lane in scene.lanes.iter() {
        assert!(lane.stretches.is_sorted_by_key(|stretch| stretch.from_us));
        let last = lane.stretches.last().unwrap();
        let server = &scene.servers[lane.server as usize - 1];
        assert_eq!(last.role, server.role);
        assert_eq!(last.term, server.term);
    }
    let kinds: Vec<MarkKind> = scene.marks.iter().map(|mark| mark.kind).collect();
    assert_eq!(
        kinds,
        [
            MarkKind::Elected,
            MarkKind::Crashed,
            MarkKind::Elected,
            MarkKind::Restarted
        ]
    );
}
