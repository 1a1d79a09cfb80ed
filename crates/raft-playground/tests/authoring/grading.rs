//! Grading the links that students hand in. A link names a puzzle and carries a code: the encoded recording of the
//! student's moves.
//!
//! The tests use the puzzle "Next in line", which crashing S1 solves. `attempt` does that, and returns the codes from
//! before and after the election.

use playground_text::Lang;
use raft_playground::lesson::{GradeVerdict, Grader, Lesson, LinkTarget, Moment};
use raft_playground::session::Action;
use raft_playground::view::library;
use raft_sim::example_name;

use super::{attempt, next_in_line, open, played};

#[test]
fn each_link_gets_its_verdict() {
    use GradeVerdict::{Invalid, Solved, Unconfirmed, Ungraded, Unsolved};
    let [unfinished, code] = attempt(&mut open(&played(next_in_line())));
    let easier = example_name(&next_in_line().replace("goal: S3 leads", "goal: S1 is down"));
    let truncated = &code[..code.len() - 3];
    let mut grader = Grader::new(library(Lang::En), Lang::En);

    // Each case has a link, whether it is intact, its verdict, the start of the puzzle's title and part of the reason.
    for (link, is_whole, verdict, puzzle, reason) in [
        (format!("puzzle=next-in-line&{code}"), true, Solved, "Next in line", ""),
        (
            format!("puzzle=next-in-line&{unfinished}"),
            true,
            Unsolved,
            "Next in line",
            "",
        ),
        (
            format!("puzzle=next-in-line&{truncated}"),
            false,
            Invalid,
            "Next in line",
            "",
        ),
        (
            format!("puzzle=next-in-line&{code}&by=b1.x"),
            false,
            Solved,
            "Next in line",
            "name and answer",
        ),
        (
            format!("puzzle=a-tie&{code}"),
            true,
            Invalid,
            "A tie",
            "starting state does not match",
        ),
        (
            format!("puzzle={easier}&{unfinished}"),
            true,
            Unconfirmed,
            "Next in line (custom, ",
            "",
        ),
        (format!("puzzle={}", &easier[..99]), false, Invalid, "", "truncated"),
        (format!("puzzle=none&{code}"), false, Invalid, "", "no such puzzle"),
        (
            "puzzle=a-tie".to_owned(),
            true,
            Invalid,
            "A tie",
            "contains no solution",
        ),
        (code.clone(), true, Ungraded, "", ""),
    ] {
        let grade = grader.grade(&link);
        assert_eq!(grader.is_whole(&link), is_whole, "{link}");
        assert_eq!(grade.verdict, verdict, "{link}");
        assert!(
            grade.puzzle.starts_with(puzzle) && grade.reason.contains(reason),
            "{grade:?}"
        );
    }
}

/// A run is obvious if two students could well produce it independently. Moves on a running clock make that unlikely.
#[test]
fn a_run_is_obvious_unless_a_move_was_made_on_a_running_clock() {
    let puzzle = played(&next_in_line().replace("moves: 1\n", ""));

    // Before each of two moves, the student steps through some events and then lets the clock run for some frames.
    for (waits, is_obvious) in [
        ([(0, 0), (0, 0)], true),
        ([(1, 0), (0, 0)], true),
        ([(2, 0), (3, 0)], true),
        ([(0, 30), (0, 0)], false),
        ([(0, 0), (0, 30)], false),
        ([(0, 30), (1, 0)], false),
    ] {
        let mut session = open(&puzzle);
        let task = Lesson {
            moments: vec![Moment::at(LinkTarget::Recording(session.code().into()))],
            ..Lesson::default()
        };
        for ((steps, frames), server) in waits.into_iter().zip([4, 5]) {
            (0..steps).for_each(|_| session.update(Action::StepForward));
            session.update(Action::Play);
            (0..frames).for_each(|_| session.tick(16_667));
            session.update(Action::Pause);
            session.update(Action::Crash { server });
        }
        let code = session.proof().unwrap();
        let mut grader = Grader::new(library(Lang::En), Lang::En);
        let solution = grader.grade(&format!("puzzle={}&{code}", puzzle.example.id));
        assert_eq!(solution.moves, Some(2), "{waits:?}");
        assert_eq!(solution.is_obvious, is_obvious, "{waits:?}");

        let open_ended = grader.grade(&format!("{code}&lesson={}", task.encode()));
        assert_eq!(open_ended.is_obvious, is_obvious, "{waits:?}");
    }
}

#[test]
fn links_are_judged_against_the_homework() {
    let [unfinished, code] = attempt(&mut open(&played(next_in_line())));
    let easier = example_name(&next_in_line().replace("goal: S3 leads", "goal: S1 is down"));
    let mut grader = Grader::new(library(Lang::En), Lang::En);
    assert_eq!(grader.set_homework("example=split-vote&step=1"), None);
    assert_eq!(grader.set_homework("puzzle=next-in-line").unwrap(), "Next in line");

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
