//! Turning a puzzle into homework removes its solution, and a student's name stays with the puzzle.
//!
//! `next_in_line` is the script of a puzzle, including its solution. `attempt` solves the puzzle and returns the
//! encoded recordings from before and after the goal is met. Such a recording in a link is called a *proof*.
//!
//! A link's `id` is either a built-in example's name or, from `example_name`, a teacher's whole script. Step 1 of a
//! puzzle sets the task, and the later steps show the solution.

use playground_session::lesson::{
    GradeVerdict, Grader, HandIn, Lesson, LinkTarget, Moment, homework_suffix, without_scripted_solutions,
};
use playground_session::session::Action;
use playground_session::view::{library, without_solution};
use playground_text::{Lang, Names};
use raft_sim::{example_name, example_text};

use super::{attempt, next_in_line, open, played};

/// A lesson whose only moment is `target`. `homework(0, …)` turns that moment into homework.
fn lesson_of(target: LinkTarget) -> Lesson {
    Lesson {
        moments: vec![Moment::at(target)],
        ..Lesson::default()
    }
}

/// A lesson that opens an example at step 2, which in a puzzle is part of the solution.
fn lesson_at_second_step(id: &str) -> Lesson {
    lesson_of(LinkTarget::Example {
        id: id.into(),
        stop_number: 2,
        us: None,
    })
}

#[test]
fn homework_has_nothing_to_show_but_can_be_solved() {
    // The homework's link contains the teacher's script without the solution.
    let lesson = lesson_at_second_step(&example_name(next_in_line()));
    let LinkTarget::Puzzle { id, proof: None } = &lesson.homework(0, None).unwrap().moments[0].target else {
        panic!("homework opens at the task");
    };
    let text = example_text(id).unwrap();
    assert_eq!(Some(&text), without_solution(next_in_line()).as_ref());

    // A student who tries to step into the solution stays at the task.
    let mut session = open(&played(&text));
    for action in [Action::NextStop, Action::GoToStop(1)] {
        session.update(action);
        assert!(session.scene().example.as_ref().unwrap().is_attempt());
    }

    // The student's proof is accepted, although the grader is given the teacher's link, which still has the solution.
    let [_, code] = attempt(&mut session);
    let mut grader = Grader::new(library(Lang::En), Lang::En);
    grader.set_homework(&lesson.link().unwrap()).unwrap();
    let grade = grader.grade(&format!("puzzle={id}&{code}"));
    assert!(grade.reason.is_empty());
    assert!(grade.is_obvious);
    assert_eq!(grade.verdict, GradeVerdict::Solved);
    assert_eq!(grade.moves, Some(1));
}

#[test]
fn a_lesson_knows_of_its_solutions_and_homework_has_none() {
    let [_, code] = attempt(&mut open(&played(next_in_line())));
    let knows = |lesson: &Lesson| [lesson.has_scripted_solution(), lesson.shows_solution(None)];
    for (id, proof, expected) in [
        // The teacher's script includes its solution.
        (example_name(next_in_line()), None, [true, false]),
        // A proof gives a solution away.
        ("next-in-line".to_owned(), Some(code.into()), [false, true]),
        // A built-in puzzle's name reveals nothing.
        ("next-in-line".to_owned(), None, [false, false]),
    ] {
        let lesson = lesson_of(LinkTarget::Puzzle { id: id.into(), proof });
        assert_eq!(knows(&lesson), expected);
        assert_eq!(knows(&lesson.homework(0, None).unwrap()), [false, false]);
    }
}

#[test]
fn homework_leaves_out_a_step_of_a_built_in_solution() {
    let library = library(Lang::En);
    // This example is not a puzzle, so its steps give nothing away.
    assert!(!lesson_at_second_step("figure-8").shows_solution(Some(&library)));

    let lesson = lesson_at_second_step("next-in-line");
    assert!(lesson.shows_solution(Some(&library)));
    let homework = lesson.homework(0, Some(&library)).unwrap();
    assert_eq!(homework.moments[0].target.to_string(), "puzzle=next-in-line");
}

/// "Next in line" as a custom puzzle's ID, with a secret in a comment and another in its solution.
fn id_with_secrets() -> String {
    example_name(&format!("# SECRET\n{}\n+1 ms: say: SECRET\n", next_in_line()))
}

fn shared(fragment: &str) -> String {
    without_scripted_solutions(fragment, Names::default())
}

#[test]
fn a_link_leaves_out_the_solution_wherever_it_names_the_puzzle() {
    let id = id_with_secrets();
    let start = shared(&format!("puzzle={id}"));
    let script = example_text(start.strip_prefix("puzzle=").unwrap()).unwrap();
    assert!(script.contains("hint:") && !script.contains("SECRET") && !script.contains("solution:"));

    // An attempt keeps its place, and a step of the solution becomes the start.
    for place in ["&v1.AAAA", "&at=5", "&v1.AAAA&by=b1.AAAA"] {
        assert_eq!(shared(&format!("puzzle={id}{place}")), format!("{start}{place}"));
    }
    assert_eq!(shared(&format!("example={id}&step=2&at=5")), start);

    // The lesson's first moment is still the one that the link opens.
    let lesson = lesson_at_second_step(&id);
    let link = shared(&lesson.link().unwrap());
    let received = Lesson::in_link(&link).unwrap().unwrap();
    assert_eq!(received.moments[0].target.to_string(), start);
    assert_eq!(received.link(), Some(link));
    assert_eq!(
        Some(shared(&homework_suffix(&lesson).unwrap())),
        homework_suffix(&received)
    );
}

#[test]
fn a_link_without_a_scripted_solution_is_unchanged() {
    let homework = example_name(&without_solution(next_in_line()).unwrap());
    let example = example_name("title: t # A comment.\nthen: say: No puzzle.");
    for fragment in [
        String::new(),
        "v1.AAAA&lesson=l1.damaged".to_owned(),
        format!("puzzle={homework}"),
        lesson_at_second_step("next-in-line").link().unwrap(),
        lesson_at_second_step(&example).link().unwrap(),
    ] {
        assert_eq!(shared(&fragment), fragment);
    }
}

#[test]
fn a_puzzle_is_graded_alike_with_and_without_its_solution() {
    let id = id_with_secrets();
    let [_, code] = attempt(&mut open(&played(&example_text(&id).unwrap())));
    let old_link = format!("puzzle={id}&{code}");
    let mut grader = Grader::new(library(Lang::En), Lang::En);
    for (homework, verdict) in [("", GradeVerdict::Unconfirmed), (&old_link, GradeVerdict::Solved)] {
        grader.set_homework(homework);
        let grade = grader.grade(&shared(&old_link));
        assert_eq!(grade.verdict, verdict);
        assert_eq!(grade, grader.grade(&old_link));
    }
}

#[test]
fn a_name_stays_with_its_puzzle() {
    // An extra newline is enough to make a different puzzle.
    let scripts = [next_in_line().to_owned(), format!("{}\n", next_in_line())];
    let [mine, other] = scripts.map(|text| open(&played(&text)).scene().example.clone().unwrap());

    // A `HandIn` holds the student's name, ID and written answer. While it is empty, it adds nothing to the link.
    let mut hand_in = HandIn::for_task(&HandIn::default(), None, Some(&mine)).unwrap();
    assert_eq!(hand_in.suffix(), None);
    hand_in.name = "李芳".into();
    hand_in.id = "2023\t001".into();
    hand_in.answer = "a\tb\nc & d".into();

    // All of them survive in a link, even at the end of a sentence.
    let link = format!("#puzzle={}{}.", mine.example.id, hand_in.suffix().unwrap());
    let received = HandIn::in_link(&link).unwrap().unwrap();
    assert_eq!(HandIn::for_task(&received, None, Some(&mine)), Some(hand_in));

    // They do not carry over to another puzzle, or to a page without one.
    assert!(HandIn::for_task(&received, None, Some(&other)).unwrap().is_empty());
    assert_eq!(HandIn::for_task(&received, None, None), None);
}
