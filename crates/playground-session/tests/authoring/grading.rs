//! Grading the links that students hand in. A link names a puzzle and carries a code: the encoded recording of the
//! student's moves.
//!
//! The tests use the puzzle "Next in line", which crashing S1 solves. `attempt` does that, and returns the codes from
//! before and after the election.

use playground_session::lesson::{GradeVerdict, Grader, HandIn, Lesson, LessonProgress, LinkTarget, Moment};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;
use raft_sim::{Code, example_name, example_text};

use super::{attempt, next_in_line, open, played};

/// The ID of a copy of the puzzle whose goal a student has edited, so that the crash solves it without an election.
/// A custom puzzle's ID contains its whole script.
fn easier_puzzle_id() -> String {
    example_name(&next_in_line().replace("goal: S3 leads", "goal: S1 is down"))
}

fn new_grader() -> Grader {
    Grader::new(library(Lang::En), Lang::En)
}

/// Grades a link and checks its verdict, the start of its puzzle's title and a part of the reason.
#[track_caller]
fn assert_grade(grader: &mut Grader, link: &str, verdict: GradeVerdict, title: &str, reason: &str) {
    let grade = grader.grade(link);
    assert_eq!(grade.verdict, verdict, "{link}");
    assert!(grade.puzzle.starts_with(title), "{grade:?}");
    assert!(grade.reason.contains(reason), "{grade:?}");
}

#[test]
fn each_link_gets_its_verdict() {
    use GradeVerdict::{Invalid, Solved, Unconfirmed, Ungraded, Unsolved};
    let [unfinished, code] = attempt(&mut open(&played(next_in_line())));
    let easier = easier_puzzle_id();
    let mut grader = new_grader();

    let solved = format!("puzzle=next-in-line&{code}");
    assert_grade(&mut grader, &solved, Solved, "Next in line", "");

    let unsolved = format!("puzzle=next-in-line&{unfinished}");
    assert_grade(&mut grader, &unsolved, Unsolved, "Next in line", "");

    let truncated_code = format!("puzzle=next-in-line&{}", &code[..code.len() - 3]);
    assert_grade(&mut grader, &truncated_code, Invalid, "Next in line", "");

    let damaged_name = format!("puzzle=next-in-line&{code}&by=b1.x");
    assert_grade(&mut grader, &damaged_name, Solved, "Next in line", "name and answer");

    let wrong_puzzle = format!("puzzle=a-tie&{code}");
    assert_grade(
        &mut grader,
        &wrong_puzzle,
        Invalid,
        "A tie",
        "starting state does not match",
    );

    let edited_puzzle = format!("puzzle={easier}&{unfinished}");
    assert_grade(&mut grader, &edited_puzzle, Unconfirmed, "Next in line (custom, ", "");

    let truncated_puzzle = format!("puzzle={}", &easier[..99]);
    assert_grade(&mut grader, &truncated_puzzle, Invalid, "", "truncated");

    let unknown_puzzle = format!("puzzle=none&{code}");
    assert_grade(&mut grader, &unknown_puzzle, Invalid, "", "no such puzzle");

    let no_code = "puzzle=a-tie".to_owned();
    assert_grade(&mut grader, &no_code, Invalid, "A tie", "contains no solution");

    let no_puzzle = code;
    assert_grade(&mut grader, &no_puzzle, Ungraded, "", "");

    // A link is whole if all its parts can be decoded, whatever its verdict.
    for link in [solved, unsolved, wrong_puzzle, edited_puzzle, no_code, no_puzzle] {
        assert!(grader.is_whole(&link), "{link}");
    }
    for link in [truncated_code, damaged_name, truncated_puzzle, unknown_puzzle] {
        assert!(!grader.is_whole(&link), "{link}");
    }
}

/// How a student lets time pass before a move.
#[derive(Clone, Copy, Debug)]
enum Wait {
    /// Steps through this many events.
    Steps(u32),
    /// Lets the clock run for this many frames.
    Frames(u32),
}

fn wait_and_crash(session: &mut Session, wait: Wait, server: u64) {
    const FRAME_US: u64 = 16_667;
    if let Wait::Steps(steps) = wait {
        (0..steps).for_each(|_| session.update(Action::StepForward));
    }
    session.update(Action::Play);
    if let Wait::Frames(frames) = wait {
        (0..frames).for_each(|_| session.tick(FRAME_US));
    }
    session.update(Action::Pause);
    session.update(Action::Crash { server });
}

/// A run is obvious if two students could well produce it independently. Moves on a running clock make that unlikely.
#[test]
fn a_run_is_obvious_unless_a_move_was_made_on_a_running_clock() {
    use Wait::{Frames, Steps};
    // Remove the puzzle's limit, so that the student can make two moves.
    let puzzle = played(&next_in_line().replace("moves: 1\n", ""));

    for (waits, is_obvious) in [
        ([Steps(0), Steps(0)], true),
        ([Steps(1), Steps(0)], true),
        ([Steps(2), Steps(3)], true),
        ([Frames(30), Steps(0)], false),
        ([Steps(0), Frames(30)], false),
        ([Frames(30), Steps(1)], false),
    ] {
        let mut session = open(&puzzle);
        let task = Lesson {
            moments: vec![Moment::at(LinkTarget::Recording(session.code().into()))],
            ..Lesson::default()
        };
        wait_and_crash(&mut session, waits[0], 4);
        wait_and_crash(&mut session, waits[1], 5);

        let code = session.proof().unwrap();
        let mut grader = new_grader();
        let solution = grader.grade(&format!("puzzle={}&{code}", puzzle.example.id));
        assert_eq!(solution.moves, Some(2), "{waits:?}");
        assert_eq!(solution.is_obvious, is_obvious, "{waits:?}");

        // The same moves, handed in for a task that has a starting point but no puzzle.
        let open_ended = grader.grade(&format!("{code}&lesson={}", task.encode()));
        assert_eq!(open_ended.is_obvious, is_obvious, "{waits:?}");
    }
}

#[test]
fn links_are_judged_against_the_homework() {
    let [unfinished, code] = attempt(&mut open(&played(next_in_line())));
    let easier = easier_puzzle_id();
    let mut grader = new_grader();
    // A plain example is no homework.
    assert_eq!(grader.set_homework("example=split-vote&step=1"), None);
    assert_eq!(grader.set_homework("puzzle=next-in-line").unwrap(), "Next in line");

    // A link to an edited puzzle is flagged as differing, but still counts if its moves solve the real homework.
    for (id, code, verdict, differs) in [
        ("next-in-line", &code, GradeVerdict::Solved, false),
        ("next-in-line", &unfinished, GradeVerdict::Unsolved, false),
        (&easier, &unfinished, GradeVerdict::Different, true),
        (&easier, &code, GradeVerdict::Solved, true),
    ] {
        let grade = grader.grade(&format!("puzzle={id}&{code}"));
        assert_eq!(grade.verdict, verdict);
        assert_eq!(grade.reason.contains("differ"), differs);
    }
}

#[test]
fn a_solution_counts_however_long_the_student_has_waited() {
    let mut session = open(&played(next_in_line()));
    while session.now_us() < 700_000_000 {
        let us = session.now_us() + 50_000_000;
        session.update(Action::SeekTo { us });
    }
    let [_, code] = attempt(&mut session);
    assert!(Code::decode(&code).unwrap().moment.at.0 > 700_000_000);

    let grade = new_grader().grade(&format!("puzzle=next-in-line&{code}"));

    assert_eq!(
        (grade.verdict, grade.moves),
        (GradeVerdict::Solved, Some(1)),
        "{grade:?}"
    );
}

#[test]
fn an_open_ended_task_can_be_the_homework() {
    use GradeVerdict::{Different, Invalid, Ungraded};
    let task_at = |session: &Session| Lesson {
        moments: vec![Moment {
            title: "Lose a write".into(),
            ..Moment::at(LinkTarget::Recording(session.code().into()))
        }],
        ..Lesson::default()
    };
    let mut session = Session::new(1);
    let task = task_at(&session);
    let untouched = task.link().unwrap();
    session.update(Action::Crash { server: 1 });
    let worked_on = format!("{}&lesson={}", session.code(), task.encode());
    let signed = |answer: &str| {
        let mut hand_in = HandIn::default();
        hand_in.name = "Ann".into();
        hand_in.answer = answer.into();
        untouched.clone() + &hand_in.suffix().unwrap()
    };

    let mut grader = new_grader();
    for homework in ["", &untouched] {
        assert_eq!(grader.set_homework(homework).is_some(), !homework.is_empty());
        assert_grade(&mut grader, &untouched, Invalid, "", "as it was set");
        assert_grade(&mut grader, &signed(""), Invalid, "", "as it was set");
        assert_grade(&mut grader, &signed("It cannot be done."), Ungraded, "", "");
        assert_grade(&mut grader, &worked_on, Ungraded, "", "");
    }

    assert_eq!(grader.set_homework(&untouched).unwrap(), "Lose a write");
    let other_task = task_at(&Session::new(2)).link().unwrap();
    let [_, code] = attempt(&mut open(&played(next_in_line())));
    for link in [other_task, format!("puzzle=next-in-line&{code}")] {
        assert_grade(&mut grader, &link, Different, "", "not for this homework");
    }
    grader.set_homework("puzzle=next-in-line");
    assert_grade(&mut grader, &worked_on, Different, "", "not for this homework");
}

/// Two links to open-ended homework, at a recording and at a custom example, as an earlier release compressed them.
/// People keep their links, so never change these.
const STORED_HOMEWORK: &str = include_str!("stored_homework.txt");

#[test]
fn homework_is_the_same_task_however_it_was_compressed() {
    use GradeVerdict::{Different, Invalid, Ungraded};
    let set_again = |stored: &str| {
        let mut lesson = Lesson::in_link(stored).unwrap().unwrap();
        match &mut lesson.moments[0].target {
            LinkTarget::Recording(code) => *code = Code::decode(code).unwrap().encode().into(),
            LinkTarget::Example { id, .. } | LinkTarget::Puzzle { id, .. } => {
                *id = example_name(&example_text(id).unwrap()).into();
            }
        }
        lesson.link().unwrap()
    };
    let mut session = Session::new(1);
    session.update(Action::Crash { server: 1 });
    let worked_on = |link: &str| session.code() + &link[link.find("&lesson=").unwrap()..];

    let mut grader = new_grader();
    for (stored, other_task) in STORED_HOMEWORK.lines().zip(STORED_HOMEWORK.lines().rev()) {
        let fresh = set_again(stored);
        assert_ne!(fresh.split('&').next(), stored.split('&').next());
        for (homework, handed_in) in [(stored, stored), (stored, &fresh), (&fresh, stored)] {
            assert_eq!(grader.set_homework(homework).unwrap(), "Lose a write");
            assert_grade(&mut grader, &worked_on(handed_in), Ungraded, "", "");
            assert_grade(&mut grader, handed_in, Invalid, "", "as it was set");
            assert_grade(&mut grader, other_task, Different, "", "not for this homework");
        }
    }
}

#[test]
fn progress_survives_another_compression_of_its_lesson() {
    for link in STORED_HOMEWORK.lines() {
        let (target, lesson) = link.split_once("&lesson=").unwrap();
        let progress = LessonProgress::read(&format!("{lesson}\t0\t1\t{target}\t0\n")).unwrap();
        assert!(progress.is_over());
        assert_eq!(progress.moment().target.to_string(), target);
        assert_eq!(LessonProgress::read(&progress.write()), Some(progress));
    }
}
