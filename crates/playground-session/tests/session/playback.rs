//! Playing, stepping and seeking move the cursor without changing the history.
//!
//! `tick` takes a frame's real time in microseconds. A slowdown is given in thousandths, so 1,000 is real time.

use std::rc::Rc;

use playground_session::model::{Scene, Selection};
use playground_session::session::{Action, Replay, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, Session};
use raft_sim::Code;

use super::{SECOND_US, command_count, crash, playing_session};
use crate::authoring::played;
use crate::controls::Controls;

/// The scene without the future beyond the cursor and without the user's actions.
fn state_at_cursor(scene: &Scene) -> Scene {
    Scene {
        lanes: Rc::default(),
        marks: Rc::default(),
        span_us: 0,
        future_us: None,
        undo: None,
        first_steps: Default::default(),
        ..scene.clone()
    }
}

#[test]
fn rewinding_restores_the_scene() {
    let mut session = playing_session(11);
    let mut seen = Vec::new();
    for frame in 0..400 {
        session.tick(1_000);
        match frame {
            100 | 250 => session.update(Action::WriteNext),
            200 => {
                let leader = session.scene().leader.unwrap();
                crash(&mut session, leader);
            }
            _ => {}
        }
        seen.push((session.now_us(), session.trace_hash(), session.scene()));
    }
    session.update(Action::Pause);
    let paused = |scene: &Scene| Scene {
        playing: false,
        subtitle: None,
        ..state_at_cursor(scene)
    };

    // Jump back and forth. 149 and 400 are coprime, so every frame is visited once.
    for index in (0..seen.len()).map(|i| i * 149 % seen.len()) {
        let (us, hash, scene) = &seen[index];
        session.seek_to_us(*us);
        assert_eq!(session.now_us(), *us);
        assert_eq!(session.trace_hash(), *hash, "at {us}");
        assert_eq!(state_at_cursor(&session.scene()), paused(scene), "at {us}");
    }
    assert_eq!(command_count(&session), 3, "seeking is not recorded");
    assert!(session.timeline().branches().is_empty());
}

#[test]
fn stepping_goes_from_event_to_event_and_back() {
    let mut session = Session::new(3);
    session.update(Action::Play);
    session.update(Action::StepForward);
    assert!(!session.is_playing(), "stepping pauses playback");
    let mut seen = Vec::new();
    for _ in 0..200 {
        seen.push((session.trace_hash(), state_at_cursor(&session.scene())));
        session.update(Action::StepForward);
    }
    for (hash, scene) in seen.into_iter().rev() {
        session.update(Action::StepBack);
        assert_eq!(session.trace_hash(), hash);
        assert_eq!(state_at_cursor(&session.scene()), scene);
    }
}

#[test]
fn stepping_back_stops_at_time_zero() {
    let mut session = Session::new(3);
    session.seek_to_us(0);
    (0..3).for_each(|_| session.update(Action::StepBack));
    assert_eq!(session.now_us(), 0);
    assert!(session.scene().story.is_empty());
}

#[test]
fn a_late_frame_advances_time_by_a_bounded_amount() {
    let mut session = playing_session(5);
    let before = session.now_us();
    session.tick(3_600 * SECOND_US);
    assert_eq!(
        session.now_us() - before,
        2_500_000,
        "capped at a quarter of a second, at ten times real time"
    );
}

#[test]
fn fractions_of_a_microsecond_add_up_at_the_slowest_speed() {
    let mut session = Session::new(5);
    session.update(Action::SetSlowdown { milli: u64::MAX });
    session.update(Action::Play);
    let before = session.now_us();

    // At a thousandth of real time, each frame advances the cluster by 1.5 µs.
    (0..1_000).for_each(|_| session.tick(1_500));
    assert_eq!(session.now_us() - before, 1_500);
}

#[test]
fn the_speed_has_its_stops_and_its_limits() {
    let mut session = Session::new(5);
    session.update(Action::ToggleConstantSpeed);
    let mut speeds = vec![session.scene().slowdown_milli];
    for _ in 0..20 {
        session.update(Action::Slower);
        speeds.push(session.scene().slowdown_milli);
    }
    speeds.dedup();
    assert_eq!(speeds, [25_000, 50_000, 100_000, 250_000, 500_000, SLOWDOWN_MILLI_MAX]);

    session.update(Action::SetSlowdown { milli: 0 });
    assert_eq!(session.scene().slowdown_milli, SLOWDOWN_MILLI_MIN);

    session.update(Action::Faster);
    assert_eq!(session.scene().slowdown_milli, SLOWDOWN_MILLI_MIN);

    session.update(Action::SetSlowdown { milli: 30_000 });
    session.update(Action::Faster);
    assert_eq!(session.scene().slowdown_milli, 25_000);
}

#[test]
fn a_code_with_too_many_steps_stops_at_its_time() {
    let mut session = Session::new(7);
    session.seek_to_us(3 * SECOND_US);

    // This code claims far more steps than fit in its three seconds.
    let mut code = Code::decode(&session.code()).unwrap();
    code.moment.step = u64::MAX >> 1;
    let (other, replay) = Session::with_code(&code.encode()).unwrap();
    assert_eq!(replay, Replay::Exact);
    assert_eq!(other.now_us(), 3 * SECOND_US);
}

/// Plays the first step of a tour in which two leaders are about to be elected. Returns the step that is then shown,
/// and the details that are open.
fn play_toward(goal: &str, frame_us: u64) -> (usize, Selection) {
    let script = format!(
        "title: Two leaders
at 0 ms:
    switch off majority
    partition S1, S2 | S3, S4, S5
    time out S1, S4
    say: Press Play.
    goal: {goal} | Two leaders
+200 ms:
    say: Done."
    );
    let example = Rc::new(played(&script).example);
    let mut session = Session::new(1);
    session.update(Action::OpenExample { example, stop: 0 });
    for action in [Action::GoToStop(0), Action::SetSlowdown { milli: 1_000 }, Action::Play] {
        session.update(action);
    }
    while session.is_playing() {
        assert!(session.now_us() < SECOND_US, "playback never pauses");
        session.tick(frame_us);
    }
    let scene = session.scene();
    (scene.example.as_ref().unwrap().reached, scene.selection)
}

#[test]
fn a_violation_pauses_before_a_later_stop_but_not_instead_of_its_own() {
    for frame_us in [1_000, 250_000] {
        let later = play_toward("violated election-safety for 50 ms", frame_us);
        assert_eq!(later, (1, Selection::Guarantees), "{frame_us}");
        let at_once = play_toward("violated election-safety", frame_us);
        assert_eq!(at_once, (2, Selection::Nothing), "{frame_us}");
    }
}
