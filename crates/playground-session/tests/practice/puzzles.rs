//! A puzzle sets a goal and allows only certain moves. These tests cover its limits and its hints.
//!
//! Most tests use one of these built-in puzzles:
//!
//! - `one-cable`: make the leader, S1, step down by cutting a single link.
//! - `next-in-line`: make S3 the leader, using only crashes and restarts.
//!
//! A puzzle's stop 0 sets the task, and the later stops show the author's solution. `Action::Toggle` is a click on a
//! server, which normally crashes or restarts it.

use std::rc::Rc;

use playground_session::model::Role;
use playground_session::model::exercise::Hint;
use playground_session::model::network::Preset;
use playground_session::model::practice::{AttemptResult, RowButton};
use playground_session::session::{Action, Change, Command, NodeId, Session};
use playground_session::view::ScenarioRun;
use playground_text::Lang;

use super::{FRAME_US, attempt, example, open, play_until_paused, run_until_paused};
use crate::controls::Controls;

/// The reason why the puzzle refused the last move, if it did.
fn refusal(session: &mut Session) -> Option<String> {
    attempt(session).refusal.map(|reason| reason.text(Lang::En))
}

fn hint(session: &mut Session) -> Option<Hint> {
    session.scene().example.as_ref().unwrap().hint
}

/// Follows one attempt from start to finish, and checks what the puzzle refuses at each stage.
#[test]
fn forbidden_actions_are_disabled_and_ignored() {
    let mut session = open(example("one-cable"));
    let before = session.recorded();

    // Anything but cutting one link is refused and leaves the history unchanged.
    let change = Change::Remove(NodeId(1));
    for action in [
        Action::Toggle { server: 1 },
        Action::WriteNext,
        Action::Isolate { server: 1 },
        Action::Partition(Preset::LeaderDeaf),
        Action::Do(Command::ChangeMembers { change }),
        Action::Do(Command::TimeOut { server: NodeId(2) }),
    ] {
        session.update(action.clone());
        assert!(refusal(&mut session).is_some(), "{action:?}");
        assert_eq!(session.recorded(), before, "{action:?}");
    }

    // The write button is disabled, and a server's menu is empty.
    session.update(Action::Mark { server: 2 });
    let scene = session.scene();
    let practice = scene.practice.as_ref().unwrap();
    assert!(practice.why_not_button(RowButton::Write).is_some());
    assert_eq!(scene.menu.as_ref().unwrap().rows, []);

    // One cut is allowed, but a second one is not.
    session.update(Action::ToggleLink { a: 2, b: 3 });
    assert_eq!(refusal(&mut session), None);

    session.update(Action::ToggleLink { a: 1, b: 3 });
    assert_eq!(
        refusal(&mut session).unwrap(),
        "This puzzle only lets you cut a link once."
    );

    // Undo reverts the user's one move, but never the commands that set the puzzle up.
    (0..3).for_each(|_| session.update(Action::Undo));
    assert_eq!(session.recorded().0, before.0, "undoing ends at the start");

    // No move is allowed before the puzzle starts.
    session.seek_to_us(50_000);
    session.update(Action::ToggleLink { a: 1, b: 3 });
    assert!(refusal(&mut session).unwrap().contains("has not started yet"));

    // At the puzzle's start, the same cut solves it.
    session.update(Action::GoToStop(0));
    session.update(Action::ToggleLink { a: 1, b: 3 });
    play_until_paused(&mut session);

    // Once the puzzle is solved, a crash is no longer refused.
    session.update(Action::Toggle { server: 1 });
    assert_eq!(refusal(&mut session), None);
    assert_eq!(attempt(&mut session).outcome, AttemptResult::Solved { moves: 1 });
}

#[test]
fn watching_the_solution_or_resetting_does_not_solve_a_puzzle() {
    let puzzle = example("next-in-line");
    let mut session = open(puzzle.clone());

    // The user makes a move, then watches the solution elect S3.
    session.update(Action::Toggle { server: 5 });
    for _ in 1..puzzle.stops.len() {
        session.update(Action::NextStop);
        run_until_paused(&mut session);
    }
    assert_eq!(session.scene().leader, Some(3));
    assert_eq!(session.take_solution(), None);

    session.update(Action::GoToStop(0));
    assert_eq!(attempt(&mut session).outcome, AttemptResult::Open { moves: 0 });

    // Electing S3 in a different cluster does not count either.
    session.update(Action::Reset { seed: 5 });
    session.issue(Command::TimeOut { server: NodeId(3) });
    session.seek_to_us(1_000_000);
    assert_eq!(session.scene().leader, Some(3));
    assert!(matches!(attempt(&mut session).outcome, AttemptResult::Void(_)));
    assert_eq!(session.take_solution(), None);
}

#[test]
fn a_custom_puzzle_pauses_as_soon_as_it_is_solved() {
    let text = "title: Mine\ngoal: nobody leads for 100 ms\nmay: pause, crash\nmoves: 1\nservers: 3\n\
        at 0 ms: time out S1\nwhen S1 has all matched: say: Go.\nsolution: crash S1";
    let played = ScenarioRun::new(text).unwrap().finish(Lang::En).unwrap();
    assert_eq!(played.failure, None);

    let mut session = open(Rc::new(played.example));
    session.update(Action::Toggle { server: 1 });
    let crashed_us = session.now_us();
    play_until_paused(&mut session);
    assert_eq!(session.now_us() - crashed_us, 100_000);
    assert_eq!(attempt(&mut session).outcome, AttemptResult::Solved { moves: 1 });
}

#[test]
fn waiting_after_a_useless_move_hints_to_try_more() {
    let mut session = open(example("next-in-line"));
    session.update(Action::Crash { server: 3 });
    session.seek_to_us(2_000_000);
    assert_eq!(hint(&mut session), Some(Hint::TryMore));
}

/// Cuts every pair of links. If the two links share a server, at most 15 seconds of playback solve the puzzle.
/// Otherwise the page reports a dead end at once.
#[test]
#[ignore = "slow"]
fn spent_moves_end_in_a_quick_solution_or_in_a_dead_end() {
    let puzzle = example("two-links");
    let links: Vec<(u64, u64)> = (1..=5).flat_map(|a| (a + 1..=5).map(move |b| (a, b))).collect();
    for (index, &(a, b)) in links.iter().enumerate() {
        for &(c, d) in &links[..index] {
            let mut session = open(puzzle.clone());
            session.update(Action::ToggleLink { a, b });
            assert_eq!(hint(&mut session), Some(Hint::Play), "one move is left");
            session.update(Action::ToggleLink { a: c, b: d });
            let share_a_server = [c, d].contains(&a) || [c, d].contains(&b);
            assert_eq!(hint(&mut session) != Some(Hint::DeadEnd), share_a_server);
            if share_a_server {
                session.update(Action::Play);
                (0..15_000_000 / FRAME_US).for_each(|_| session.tick(FRAME_US));
                assert_eq!(attempt(&mut session).outcome, AttemptResult::Solved { moves: 2 });
            } else {
                session.update(Action::Undo);
                assert_eq!(hint(&mut session), Some(Hint::Play));
            }
        }
    }
}

#[test]
fn a_menu_lists_only_what_the_puzzle_allows() {
    let mut session = open(example("next-in-line"));
    session.update(Action::Mark { server: 1 });
    let menu = session.scene().menu.clone().unwrap();
    let items = menu.rows.iter().flat_map(|row| &row.items);
    assert_eq!(
        items.map(|item| item.name.text(Lang::En)).collect::<Vec<_>>(),
        ["Crash"]
    );
}

#[test]
fn a_click_on_a_server_makes_the_only_move_that_a_puzzle_allows() {
    let text = "title: One move\nservers: 3\ngoal: S3 leads\nmay: time out\nat 10 ms:\n say: Elect S3.\n";
    let played = ScenarioRun::new(text).and_then(|run| run.finish(Lang::En));
    let mut session = open(Rc::new(played.unwrap().example));
    session.update(Action::Toggle { server: 3 });
    assert_eq!(session.scene().servers[2].role, Role::Candidate);
}
