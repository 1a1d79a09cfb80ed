//! Every built-in puzzle can be solved by clicking. A solution yields a proof: the encoded recording, which anyone can
//! replay and check.

use playground_session::model::Selection;
use playground_session::model::exercise::Hint;
use playground_session::model::network::Preset;
use playground_session::model::practice::AttemptResult;
use playground_session::session::{Action, Command, NodeId, ReadMode, Session, check_solution};
use playground_session::view::library;
use playground_text::Lang;
use raft_sim::{Code, Instant};

use super::{attempt, example, open, play_until_paused, run_until};

/// What a reader does.
enum UserStep {
    Click(Action),
    /// Chooses the item with this name in the menu of a server.
    Menu(u64, &'static str),
    /// Plays, and pauses at the first frame in which the condition holds.
    Until(fn(&mut Session) -> bool),
    /// Plays for this many milliseconds of cluster time.
    Wait(u64),
}

/// Performs a step, and asserts that the puzzle allows it.
fn perform(session: &mut Session, step: UserStep) {
    match step {
        UserStep::Click(action) => session.update(action),
        UserStep::Menu(server, name) => {
            // Marking a server puts its menu into the scene.
            session.update(Action::Mark { server });
            let menu = session.scene().menu.clone().unwrap();
            let mut items = menu.rows.iter().flat_map(|row| &row.items);
            let item = items
                .find(|item| item.name.text(Lang::En).starts_with(name))
                .expect(name);
            assert_eq!(item.why_not, None, "{name}");
            session.update(item.action.clone());
        }
        UserStep::Until(is_due) => {
            session.update(Action::Play);
            run_until(session, is_due);
            session.update(Action::Pause);
        }
        UserStep::Wait(ms) => {
            let until = session.now_us() + ms * 1_000;
            session.update(Action::Play);
            run_until(session, |session| session.now_us() >= until);
            session.update(Action::Pause);
        }
    }
    assert_eq!(attempt(session).refusal, None);
}

/// Each built-in puzzle's id and the steps that solve it, in the library's order.
fn solutions() -> [(&'static str, Vec<UserStep>); 16] {
    use UserStep::{Click, Menu, Until, Wait};
    let crash_or_restart = |server| Click(Action::Toggle { server });
    let toggle_link = |a, b| Click(Action::ToggleLink { a, b });
    let write = || Click(Action::WriteNext);
    let heal = Click(Action::Do(Command::HealAll));
    // S1 is the initial leader in the puzzles that use this condition.
    let has_new_leader = |session: &mut Session| session.scene().leader.is_some_and(|leader| leader != 1);
    let is_answered = |session: &mut Session| session.world().clients().iter().all(|client| client.call().is_none());
    let read = |server, mode| Click(Action::ReadFrom { server, mode });
    // A line through the ring that separates S2 and S3 from the others.
    let sides = [true, false, false, true, true].into();
    [
        ("next-in-line", vec![crash_or_restart(1)]),
        (
            "a-tie",
            vec![Menu(1, "Time out"), Menu(2, "Time out"), Menu(3, "Time out")],
        ),
        ("two-links", vec![toggle_link(1, 2), toggle_link(2, 3)]),
        ("two-leaders", vec![Click(Action::Partition(Preset::LeaderAlone))]),
        (
            "gone-without-a-trace",
            vec![
                Click(Action::Isolate { server: 1 }),
                write(),
                Until(has_new_leader),
                heal,
            ],
        ),
        ("nobody-was-told", vec![write(), Wait(25), crash_or_restart(1)]),
        ("not-yet", vec![Wait(600), Menu(4, "Time out")]),
        (
            "yesterdays-value",
            vec![write(), Until(is_answered), read(2, ReadMode::Local)],
        ),
        ("faster-than-its-disk", vec![Menu(1, "stalled"), write()]),
        (
            "too-late-for-entries",
            vec![
                crash_or_restart(3),
                write(),
                Wait(1_000),
                Menu(1, "Take a snapshot"),
                crash_or_restart(3),
            ],
        ),
        (
            "going-it-alone",
            vec![
                Menu(3, "Remove"),
                Wait(100),
                Menu(2, "Remove"),
                crash_or_restart(2),
                Wait(100),
                write(),
            ],
        ),
        ("one-cable", vec![toggle_link(1, 5)]),
        ("the-hub", vec![toggle_link(1, 2), toggle_link(1, 3), write()]),
        (
            "a-slow-clock",
            vec![
                Menu(1, "half speed"),
                Click(Action::Isolate { server: 1 }),
                Until(has_new_leader),
                write(),
                Until(is_answered),
                read(1, ReadMode::Lease),
            ],
        ),
        ("majority-yet-gone", vec![crash_or_restart(1), toggle_link(2, 3)]),
        (
            "bug-of-2015",
            vec![
                Menu(2, "Time out"),
                Menu(1, "Add a server"),
                Until(has_new_leader),
                Click(Action::PartitionAlongLine { sides }),
                Menu(1, "Remove"),
            ],
        ),
    ]
}

#[test]
fn puzzles_are_solvable_by_clicks_with_a_proof() {
    let library = library(Lang::En);
    for ((id, steps), puzzle) in solutions().into_iter().zip(library.puzzles()) {
        assert_eq!(id, &*puzzle.id);

        let mut session = open(puzzle.clone());
        assert!(!session.is_playing());
        assert_eq!(attempt(&mut session).outcome, AttemptResult::Open { moves: 0 });

        // After the last move, the page suggests Play. Playing solves the puzzle in its stated number of moves.
        for step in steps {
            perform(&mut session, step);
        }
        assert_eq!(session.scene().example.as_ref().unwrap().hint, Some(Hint::Play), "{id}");
        play_until_paused(&mut session);
        let solved = AttemptResult::Solved {
            moves: puzzle.puzzle().unwrap().moves.unwrap(),
        };
        assert_eq!(attempt(&mut session).outcome, solved, "{id}");
        assert_eq!(
            session.scene().selection,
            Selection::Nothing,
            "{id}: no details cover the result"
        );

        // The session yields a proof, which passes an independent check.
        let solution = session.take_solution().unwrap();
        assert_eq!(session.take_solution(), None, "{id}: reported only once");
        assert_eq!(check_solution(puzzle, &solution.code), solved, "{id}");

        // Somebody else who opens the proof sees the same history, but is not credited with solving the puzzle.
        let mut reader = open(puzzle.clone());
        reader.update(Action::OpenProof(solution.code.into()));
        let shown = attempt(&mut reader);
        assert_eq!(shown.outcome, solved, "{id}");
        assert!(shown.is_from_link, "{id}");
        assert_eq!(reader.trace_hash(), session.trace_hash(), "{id}");
        assert_eq!(reader.now_us(), session.now_us(), "{id}");
        assert_eq!(reader.take_solution(), None, "{id}: somebody else has solved it");
    }
}

#[test]
fn a_tampered_proof_is_rejected_with_a_reason() {
    let puzzle = example("next-in-line");
    let mut session = open(puzzle.clone());
    session.update(Action::Toggle { server: 1 });
    play_until_paused(&mut session);
    let honest = Code::decode(&session.proof().unwrap()).unwrap();

    // Each cheat alters the proof, and comes with words that the verdict must contain. A recorded command is a pair
    // of its moment and the command itself.
    type Cheat = fn(&mut Code);
    let cheats: [(Cheat, &str); 5] = [
        // Replace the move with one that the puzzle forbids.
        (
            |code| code.recording.commands[0].1 = Command::TimeOut { server: NodeId(3) },
            "Move 1: This puzzle does not let you",
        ),
        // Start from another cluster.
        (|code| code.recording.seed = 1, "starting state does not match"),
        // Change the move's time but not its step.
        (
            |code| code.recording.commands[0].0.at = code.moment.at,
            "an impossible timestamp",
        ),
        // Run for longer than a link can.
        (|code| code.moment.at = Instant(3_700_000_000), "too long"),
        // Stop one step short of the goal, which leaves the attempt open.
        (|code| code.moment.step -= 1, "Open"),
    ];
    for (cheat, expected) in cheats {
        let mut code = honest.clone();
        cheat(&mut code);
        let outcome = format!("{:?}", check_solution(&puzzle, &code.encode()));
        assert!(outcome.contains(expected), "{outcome}");
        let mut reader = open(puzzle.clone());
        reader.update(Action::OpenProof(code.encode().into()));
        let shown = format!("{:?}", attempt(&mut reader));
        assert!(shown.contains(expected) && !shown.contains("Solved"), "{shown}");
    }

    // A malformed proof is void, and so is a proof for a different example.
    assert!(matches!(check_solution(&puzzle, "v1.AAAA"), AttemptResult::Void(_)));
    assert!(matches!(
        check_solution(&example("split-vote"), &honest.encode()),
        AttemptResult::Void(_)
    ));
}

#[test]
fn waiting_without_a_move_hints_to_make_one() {
    let hint = |session: &mut Session| session.scene().example.as_ref().unwrap().hint;
    for puzzle in library(Lang::En).puzzles() {
        assert_eq!(hint(&mut open(puzzle.clone())), None, "{}", puzzle.id);
    }
    let mut session = open(example("next-in-line"));
    session.update(Action::SeekTo { us: 350_000 });
    assert_eq!(hint(&mut session), Some(Hint::TryMore));
}
