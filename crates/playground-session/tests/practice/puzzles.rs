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
use raft_sim::Code;

use super::{FRAME_US, attempt, example, open, play_until_paused, run_until, run_until_paused};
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

#[test]
fn the_hint_asks_for_the_second_link_before_it_says_to_play() {
    let mut session = open(example("two-links"));
    session.update(Action::ToggleLink { a: 1, b: 2 });
    assert_eq!(hint(&mut session), Some(Hint::TryMore));
    session.update(Action::ToggleLink { a: 1, b: 3 });
    assert_eq!(hint(&mut session), Some(Hint::Play));
}

/// Asserts that the candidates have counted all five votes, and that the election is still theirs.
fn assert_shows_tie(session: &Session) {
    let tally = |node: &raft_core::Node<_>| match node.role() {
        raft_core::Role::Candidate(candidate) => candidate.votes.iter().filter(|(_, granted)| **granted).count(),
        _ => 0,
    };
    let world = session.timeline().world();
    assert_eq!(world.running_nodes().map(tally).sum::<usize>(), 5);
    assert!(world.running_nodes().all(|node| node.current_term().0 == 1));
}

#[test]
fn a_tie_is_played_until_the_candidates_have_counted_the_votes() {
    let puzzle = example("a-tie");
    for servers in [[1, 2, 3], [5, 3, 1], [2, 4, 5]] {
        let mut session = open(puzzle.clone());
        for server in servers {
            session.update(Action::Toggle { server });
        }
        session.update(Action::Play);
        run_until(&mut session, |session| session.scene().leader.is_some());
        if session.is_playing() {
            // One candidate has got both free votes.
            assert_ne!(servers, [1, 2, 3]);
            continue;
        }
        assert_shows_tie(&session);

        // A proof ends at the last vote, as it always has, but it opens at the tie too.
        let proof = session.take_solution().unwrap().code;
        assert!(Code::decode(&proof).unwrap().moment.at.0 < session.now_us());
        let mut reader = open(puzzle.clone());
        reader.update(Action::OpenProof(proof.into()));
        assert_eq!(attempt(&mut reader).outcome, AttemptResult::Solved { moves: 3 });
        assert_shows_tie(&reader);

        // Playback pauses for the tie only once.
        session.update(Action::Play);
        (0..10).for_each(|_| session.tick(FRAME_US));
        assert!(session.is_playing());
    }

    let mut session = open(puzzle.clone());
    session.update(Action::GoToStop(puzzle.stops.len() - 1));
    assert_shows_tie(&session);
}

/// Heals every pair of links. If the two links share a server, at most 15 seconds of playback solve the puzzle.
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
            assert_eq!(hint(&mut session), Some(Hint::TryMore), "one move is left");
            session.update(Action::ToggleLink { a: c, b: d });
            let share_a_server = [c, d].contains(&a) || [c, d].contains(&b);
            assert_eq!(hint(&mut session) != Some(Hint::DeadEnd), share_a_server);
            if share_a_server {
                session.update(Action::Play);
                (0..15_000_000 / FRAME_US).for_each(|_| session.tick(FRAME_US));
                assert_eq!(attempt(&mut session).outcome, AttemptResult::Solved { moves: 2 });
            } else {
                session.update(Action::Undo);
                assert_eq!(hint(&mut session), Some(Hint::TryMore));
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
