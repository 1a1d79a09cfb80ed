//! The reader moves through a film by lines.

use playground_session::model::example::OpenExample;
use playground_session::session::{Action, Session, Wait};
use playground_session::view::library;
use playground_text::{Lang, Text};

use super::viewer::watch;
use super::{at_stop, quiet_cluster, unnarrated_at_stop, watch_after};
use crate::controls::Controls;

/// The step's number, and the index of the line on screen unless the caption is.
fn place(session: &mut Session) -> (usize, Option<usize>) {
    let scene = session.scene();
    let step = scene.example.as_ref().map_or(0, OpenExample::shown_number);
    (step, scene.lines.as_ref().and_then(|lines| lines.current))
}

fn subtitle(session: &mut Session) -> Option<Text> {
    Some(session.scene().subtitle.as_ref()?.text.clone())
}

/// Plays in long frames until playback pauses.
fn press(session: &mut Session, action: Action) -> (usize, Option<usize>) {
    session.update(action);
    for _ in 0..1_000 {
        if !session.is_playing() {
            return place(session);
        }
        session.tick(100_000);
    }
    panic!("playback never pauses");
}

#[test]
#[ignore = "slow"]
fn next_and_back_visit_every_line_of_every_example_at_the_same_moments() {
    for example in library(Lang::En)
        .chapters
        .into_iter()
        .flat_map(|chapter| chapter.examples)
    {
        let (id, steps) = (&example.id, example.stops.len());
        let mut session = at_stop(id, steps - 1);
        // In the tour and in puzzles, the reader advances by acting.
        if session
            .scene()
            .example
            .as_ref()
            .is_some_and(|open| open.is_tour() || open.example.puzzle().is_some())
        {
            continue;
        }
        let mut expected = Vec::new();
        for step in 1..=steps {
            session.update(Action::GoToStop(step - 1));
            let count = session.scene().lines.as_ref().map_or(0, |lines| lines.texts.len());
            expected.extend((0..count).map(Some).chain([None]).map(|line| (step, line)));
        }

        let mut hashes = Vec::new();
        for &wanted in expected.iter().rev().skip(1) {
            hashes.push(session.trace_hash());
            assert_eq!(press(&mut session, Action::PreviousLine), wanted, "{id}, back");
        }
        for &wanted in &expected[1..] {
            assert_eq!(press(&mut session, Action::NextLine), wanted, "{id}, forward");
            assert_eq!(Some(session.trace_hash()), hashes.pop(), "{id} {wanted:?}");
        }
    }
}

#[test]
fn a_film_plays_by_itself_until_the_reader_pauses_and_again_after_play() {
    let mut session = unnarrated_at_stop("persist-before-acknowledge", 0);
    session.update(Action::NextLine);
    watch(&mut session, |_, seconds| seconds > 0.2);
    session.update(Action::NextLine);
    assert_eq!((place(&mut session), session.is_playing()), ((2, Some(1)), true));

    watch(&mut session, |scene, _| scene.situation.down == [1]);
    session.update(Action::Pause);
    assert_eq!(press(&mut session, Action::NextLine), (2, Some(1)));
    assert_eq!(press(&mut session, Action::NextLine), (2, Some(2)));
    assert_eq!(press(&mut session, Action::GoToLine(0)), (2, Some(0)));
    assert_eq!(session.scene().situation.down, [1, 2]);
    assert_eq!(press(&mut session, Action::Play), (2, None));
}

#[test]
fn in_a_figure_next_and_back_move_by_the_steps_that_it_counts() {
    let mut session = at_stop("partition", 0);
    session.set_figure(true);
    assert!(!session.can_read_back());
    for step in 2..=4 {
        assert_eq!(press(&mut session, Action::NextLine), (step, None));
    }
    for step in (1..=3).rev() {
        assert_eq!(press(&mut session, Action::PreviousLine), (step, None));
    }
    assert!(!session.can_read_back());

    // Neither going back nor a pause makes the film wait after each line.
    session.update(Action::Forward);
    watch(&mut session, |_, seconds| seconds > 0.2);
    session.update(Action::TogglePlay);
    assert_eq!(place(&mut session), (2, Some(0)));
    assert_eq!(press(&mut session, Action::Forward), (2, None));

    session.update(Action::NextLine);
    watch(&mut session, |_, seconds| seconds > 0.2);
    assert_eq!(press(&mut session, Action::Backward), (2, None));
}

#[test]
fn seeking_shows_the_line_of_the_moment() {
    let mut session = at_stop("partition", 0);
    session.update(Action::NextLine);
    let mut last_lines = std::collections::BTreeMap::new();
    while session.is_playing() {
        let before_us = session.now_us();
        session.tick(50_000);
        last_lines.insert(session.now_us(), subtitle(&mut session));
        // Where the picture stands still, one line ends and another may begin.
        if session.now_us() == before_us || !session.is_playing() {
            last_lines.remove(&session.now_us());
        }
    }
    assert!(last_lines.len() > 50);
    for (us, line) in last_lines.into_iter().rev() {
        session.seek_to_us(us);
        assert!(line.is_some());
        assert_eq!(subtitle(&mut session), line, "{us} µs");
    }
}

#[test]
fn seeking_picks_the_last_of_the_lines_that_share_a_time() {
    let mut session = unnarrated_at_stop("persist-before-acknowledge", 1);
    session.update(Action::GoToLine(0));
    let us = session.now_us();
    session.seek_to_us(us);
    assert_eq!(place(&mut session), (2, Some(2)));
}

#[test]
fn going_back_leaves_a_goal_pending_and_it_is_reached_once() {
    let mut session = quiet_cluster(1);
    session.perform("crash the leader").unwrap();
    session.stop_when("somebody leads").unwrap();
    watch(&mut session, |scene, _| {
        scene.lines.as_ref().is_some_and(|lines| lines.current == Some(1))
    });
    assert_eq!(press(&mut session, Action::PreviousLine), (0, Some(0)));
    assert_eq!(press(&mut session, Action::NextLine), (0, Some(1)));
    assert_eq!(session.take_wait(), None);
    watch_after(&mut session, Action::Play);
    assert_eq!(session.take_wait(), Some(Wait::Reached));

    let goal = session.timeline().moment();
    session.update(Action::GoToLine(0));
    watch_after(&mut session, Action::Play);
    assert_eq!((session.timeline().moment(), session.take_wait()), (goal, None));
}

#[test]
fn reduced_motion_and_a_constant_speed_move_by_steps() {
    let mut calm = at_stop("partition", 2);
    calm.set_reduced_motion(true);
    let mut constant = at_stop("partition", 2);
    constant.update(Action::SetSlowdown { milli: 1_000 });
    for mut session in [calm, constant] {
        assert_eq!(press(&mut session, Action::PreviousLine), (2, None));
        assert_eq!(press(&mut session, Action::NextLine), (3, None));
    }
}

#[test]
fn back_leads_from_a_goal_to_the_captions_before_it() {
    let mut session = at_stop("partition", 1);
    let caption = session.timeline().moment();
    session.stop_when("somebody leads for 5 ms").unwrap();
    press(&mut session, Action::Play);
    for _ in 0..4 {
        press(&mut session, Action::PreviousLine);
    }
    assert!(session.timeline().moment() < caption);
}

#[test]
fn playback_goes_on_after_a_seek_past_the_goal() {
    let mut session = Session::new(1);
    session.stop_when("somebody leads").unwrap();
    session.seek_to_us(1_000_000);
    press(&mut session, Action::Play);
    assert_eq!(session.take_wait(), Some(Wait::Reached));
    session.update(Action::Play);
    assert!(watch(&mut session, |_, seconds| seconds > 5.0).seconds > 5.0);
}

#[test]
fn a_goal_within_an_example_keeps_its_own_lines() {
    let mut session = at_stop("partition", 0);
    session.stop_when("two servers lead").unwrap();
    press(&mut session, Action::Play);
    let goal = session.timeline().moment();
    assert_eq!(subtitle(&mut session), None);
    press(&mut session, Action::GoToLine(0));
    press(&mut session, Action::Play);
    assert_eq!((session.timeline().moment(), subtitle(&mut session)), (goal, None));
    assert_eq!(press(&mut session, Action::Play), (2, None));
}

/// A figure on the first line of `--do=crash S3 --until=…`.
fn figure_with_goal() -> Session {
    let mut session = at_stop("partition", 2);
    session.perform("crash S3").unwrap();
    session.stop_when("S3 is down and somebody leads").unwrap();
    session.update(Action::Resume);
    session.tick(100_000);
    session
}

#[test]
fn another_history_interrupts_a_goal_and_takes_its_lines_away() {
    let mut session = figure_with_goal();
    session.update(Action::GoToStop(2));
    assert_eq!(session.take_wait(), Some(Wait::Interrupted));
    let undisturbed = watch_after(&mut at_stop("partition", 2), Action::NextLine);
    assert_eq!(watch_after(&mut session, Action::NextLine).texts(), undisturbed.texts());

    let mut session = figure_with_goal();
    session.open_code(&session.code()).unwrap();
    assert_eq!(session.take_wait(), Some(Wait::Interrupted));
}

#[test]
fn a_goal_in_the_tour_is_reached() {
    let mut session = at_stop("tour", 2);
    session.stop_when("somebody leads for 5 ms").unwrap();
    press(&mut session, Action::Resume);
    assert_eq!(session.take_wait(), Some(Wait::Reached));
}

#[test]
fn a_remote_goes_back_no_further_than_the_first_line_of_a_goal() {
    let mut session = figure_with_goal();
    press(&mut session, Action::Backward);
    assert_eq!(session.take_wait(), Some(Wait::Reached));
    assert_eq!(session.scene().situation.down, [3]);
}

#[test]
fn coming_back_returns_to_the_line_that_the_reader_left() {
    for id in ["partition", "split-vote", "persist-before-acknowledge"] {
        let mut session = at_stop(id, 0);
        session.update(Action::ReplayToStop);
        let ways_out = [
            Action::Toggle { server: 2 },
            Action::LeaveExample,
            Action::ToggleRandomFaults,
        ];
        for way_out in ways_out.into_iter().cycle().take(24) {
            (0..17).for_each(|_| session.tick(100_000));
            let left = (place(&mut session), subtitle(&mut session), session.code());
            session.update(way_out);
            (0..20).for_each(|_| session.tick(100_000));
            assert_eq!(session.scene().example.as_ref().unwrap().return_number, left.0.0);
            session.update(Action::ReturnToExample);
            assert_eq!(
                (place(&mut session), subtitle(&mut session), session.code()),
                left,
                "{id}"
            );
            session.update(Action::NextStop);
        }
    }
}

#[test]
fn the_way_back_survives_a_reload() {
    let mut session = at_stop("partition", 0);
    session.update(Action::ReplayToStop);
    watch(&mut session, |_, seconds| seconds > 2.0);
    let left = place(&mut session);
    session.update(Action::Crash { server: 2 });

    let mut reloaded = at_stop("partition", 0);
    reloaded.leave_example_for(&session.code());
    assert_eq!(press(&mut reloaded, Action::ReturnToExample), left);
}

#[test]
fn a_remote_runs_out_of_lines_and_steps_in_both_directions() {
    for has_reduced_motion in [false, true] {
        let session = &mut at_stop("partition", 0);
        session.set_reduced_motion(has_reduced_motion);
        let steps = session.scene().example.as_ref().unwrap().stop_count();
        for (action, can_read, last_step) in [
            (Action::Forward, Session::can_read_on as fn(&Session) -> bool, steps),
            (Action::Backward, Session::can_read_back, 1),
        ] {
            let mut visited = vec![place(session)];
            while can_read(session) {
                let reached = press(session, action.clone());
                assert!(!visited.contains(&reached));
                visited.push(reached);
            }
            assert_eq!(place(session).0, last_step);
        }
    }
}

#[test]
fn a_changed_example_has_nothing_for_a_remote() {
    let session = &mut at_stop("partition", 1);
    session.update(Action::Toggle { server: 4 });
    session.scene();
    assert!(!session.can_read_on() && !session.can_read_back());
}

#[test]
fn next_goes_on_after_the_way_back_to_the_example() {
    let mut session = Session::new(1);
    let example = library(Lang::En).find("partition").unwrap();
    press(&mut session, Action::OpenExample { example, stop: 0 });
    for action in [
        Action::NextLine,
        Action::NextLine,
        Action::NextLine,
        Action::PreviousLine,
    ] {
        press(&mut session, action);
    }
    for way_back in [Action::ReturnToExample, Action::Undo] {
        assert_eq!(place(&mut session), (4, Some(1)));
        session.update(Action::Toggle { server: 3 });
        assert_eq!(press(&mut session, way_back.clone()), (4, Some(1)));
        assert_eq!(press(&mut session, Action::NextLine), (4, None), "{way_back:?}");
        press(&mut session, Action::PreviousLine);
    }
}

#[test]
fn undo_pauses_if_playback_was_paused_before_the_change() {
    let mut paused_cluster = quiet_cluster(1);
    paused_cluster.update(Action::Pause);
    let mut playing_example = at_stop("partition", 0);
    playing_example.update(Action::Play);
    watch(&mut playing_example, |_, seconds| seconds > 2.0);
    for mut session in [
        at_stop("partition", 1),
        playing_example,
        paused_cluster,
        quiet_cluster(1),
    ] {
        let before = (session.timeline().moment(), session.is_playing());
        // The page plays the result of a click.
        session.update(Action::Toggle { server: 3 });
        session.update(Action::Play);
        session.tick(100_000);
        session.update(Action::Undo);
        assert_eq!((session.timeline().moment(), session.is_playing()), before);
    }
}

#[test]
fn playback_that_comes_back_to_the_examples_branch_pauses_at_the_next_caption() {
    let mut session = at_stop("partition", 0);
    session.update(Action::Toggle { server: 3 });
    session.update(Action::Play);
    press(&mut session, Action::SwitchBranch(0));
    assert!(session.scene().example.as_ref().unwrap().is_at_stop);
}
