//! What a teacher does: edits a script, sets a puzzle as homework, and grades the links that come back.

use std::rc::Rc;

use playground_text::Lang;
use raft_playground::lesson::{GradeVerdict, Grader, HandIn, Lesson, LinkTarget, Moment};
use raft_playground::model::Role;
use raft_playground::model::zones::ZoneFault;
use raft_playground::picture::{Picture, Shape};
use raft_playground::session::{Action, Session};
use raft_playground::view::{Layers, PlayedExample, ScenarioRun, library, without_solution};
use raft_sim::{example_name, example_text};

const EXAMPLE: &str = "title: t
servers: 3
at 100 ms: time out S1
when S1 has all matched:
    say: Elected.
    # The crash.
+10 ms: crash S1
when S2 or S3 leads:
    say: Replaced.
";

pub(crate) fn played(text: &str) -> PlayedExample {
    let mut played = ScenarioRun::of_draft(text, Lang::En)
        .unwrap()
        .finish(Lang::En)
        .ok()
        .unwrap();
    played.example.id = example_name(text).into();
    played
}

fn open(played: &PlayedExample) -> Session {
    let mut session = Session::new(1);
    let example = Rc::new(played.example.clone());
    session.update(Action::OpenExample { example, stop: 0 });
    session
}

fn next_in_line() -> &'static str {
    raft_scenario::included::named("next-in-line").unwrap().source
}

/// The codes of an attempt at "Next in line", before and after time has run.
fn attempt(session: &mut Session) -> [String; 2] {
    session.update(Action::Toggle { server: 1 });
    let unfinished = session.proof().unwrap();
    session.update(Action::Play);
    (0..3_600).for_each(|_| session.tick(16_667));
    [unfinished, session.proof().unwrap()]
}

#[test]
fn a_line_leads_to_its_moment_and_back() {
    let played = played(EXAMPLE);
    let mut session = open(&played);
    for (line, marked, role, captions) in [
        (7, 7, Role::Crashed, 1),
        (6, 5, Role::Leader, 1),
        (9, 9, Role::Crashed, 2),
        (1, 5, Role::Leader, 1),
        (3, 3, Role::Follower, 0),
    ] {
        session.update(played.lines.action_for(line));
        let scene = session.scene();
        assert_eq!(played.lines.line_at(session.timeline()), Some(marked), "line {line}");
        assert_eq!(
            (scene.servers[0].role, scene.example.as_ref().unwrap().reached),
            (role, captions),
            "line {line}"
        );
        session.update(Action::Crash { server: 2 });
        assert_eq!(
            played.lines.line_at(session.timeline()),
            None,
            "the user has left the script"
        );
    }
}

#[test]
fn remarks_name_their_line_in_the_readers_language() {
    let mistake = ScenarioRun::of_draft(&EXAMPLE.replace("crash S1", "crsh S1"), Lang::Zh)
        .err()
        .unwrap();
    assert_eq!((mistake.line, mistake.column), (7, 9));
    assert!(
        mistake.message.contains("“crash”") && !mistake.message.contains("expected"),
        "{mistake:?}"
    );

    let failing = format!("{EXAMPLE}    expect S1 leads");
    let remarks = ScenarioRun::of_draft(&failing, Lang::Zh)
        .unwrap()
        .finish(Lang::Zh)
        .ok()
        .unwrap()
        .remarks;
    assert!(
        matches!(&*remarks, [only] if only.line == 10 && only.message.contains("不成立")),
        "{remarks:?}"
    );
}

#[test]
fn the_head_of_a_puzzle_opens_an_attempt_and_its_last_line_the_solution() {
    let played = played(next_in_line());
    let mut session = open(&played);
    for (line, is_attempt) in [(next_in_line().lines().count(), false), (1, true)] {
        session.update(played.lines.action_for(line));
        assert_eq!(session.scene().example.as_ref().unwrap().is_attempt(), is_attempt);
    }
}

#[test]
fn homework_has_nothing_to_show_but_can_be_solved() {
    let target = LinkTarget::Example {
        id: example_name(next_in_line()).into(),
        step: 2,
        us: None,
    };
    let lesson = Lesson {
        moments: vec![Moment::at(target)],
        ..Lesson::default()
    };
    let LinkTarget::Puzzle { id, proof: None } = &lesson.homework(0, None).unwrap().moments[0].target else {
        panic!("homework opens at the task");
    };
    let text = example_text(id).unwrap();
    assert_eq!(Some(&text), without_solution(next_in_line()).as_ref());

    let mut session = open(&played(&text));
    for action in [Action::NextStop, Action::GoToStop(1)] {
        session.update(action);
        assert!(session.scene().example.as_ref().unwrap().is_attempt());
    }
    let [_, code] = attempt(&mut session);
    let mut grader = Grader::new(library(Lang::En), Lang::En);
    // The teacher's own link still has the solution.
    grader.set_homework(&lesson.link().unwrap()).unwrap();
    let grade = grader.grade(&format!("puzzle={id}&{code}"));
    assert!(grade.reason.is_empty() && grade.is_obvious);
    assert_eq!((grade.verdict, grade.moves), (GradeVerdict::Solved, Some(1)));
}

#[test]
fn each_link_gets_its_verdict() {
    use GradeVerdict::{Invalid, Solved, Unconfirmed, Ungraded, Unsolved};
    let [unfinished, code] = attempt(&mut open(&played(next_in_line())));
    let easier = example_name(&next_in_line().replace("goal: S3 leads", "goal: S1 is down"));
    let cut = &code[..code.len() - 3];
    let mut grader = Grader::new(library(Lang::En), Lang::En);
    for (link, is_whole, verdict, puzzle, reason) in [
        (format!("puzzle=next-in-line&{code}"), true, Solved, "Next in line", ""),
        (
            format!("puzzle=next-in-line&{unfinished}"),
            true,
            Unsolved,
            "Next in line",
            "",
        ),
        (format!("puzzle=next-in-line&{cut}"), false, Invalid, "Next in line", ""),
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
        assert_eq!((grader.is_whole(&link), grade.verdict), (is_whole, verdict), "{link}");
        assert!(
            grade.puzzle.starts_with(puzzle) && grade.reason.contains(reason),
            "{grade:?}"
        );
    }
}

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
        assert_eq!(
            (solution.moves, solution.is_obvious),
            (Some(2), is_obvious),
            "{waits:?}"
        );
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
        assert_eq!((grade.verdict, grade.reason.contains("differ")), (verdict, differs));
    }
}

#[test]
fn a_lesson_knows_of_its_solutions_and_homework_has_none() {
    let [_, code] = attempt(&mut open(&played(next_in_line())));
    for (id, proof, has_solution) in [
        (example_name(next_in_line()), None, true),
        ("next-in-line".to_owned(), Some(code.into()), true),
        ("next-in-line".to_owned(), None, false),
    ] {
        let lesson = Lesson {
            moments: vec![Moment::at(LinkTarget::Puzzle { id: id.into(), proof })],
            ..Lesson::default()
        };
        assert_eq!(lesson.has_solution(None), has_solution);
        assert!(!lesson.homework(0, None).unwrap().has_solution(None));
    }
}

#[test]
fn homework_leaves_out_a_step_of_a_built_in_solution() {
    let library = library(Lang::En);
    let lesson_at = |id: &str| Lesson {
        moments: vec![Moment::at(LinkTarget::Example {
            id: id.into(),
            step: 2,
            us: None,
        })],
        ..Lesson::default()
    };
    assert!(!lesson_at("figure-8").has_solution(Some(&library)));
    let lesson = lesson_at("next-in-line");
    assert!(lesson.has_solution(Some(&library)));
    let homework = lesson.homework(0, Some(&library)).unwrap();
    assert_eq!(homework.moments[0].target.to_string(), "puzzle=next-in-line");
}

#[test]
fn given_logs_open_without_any_step() {
    let played = played("title: t\nservers: 3\nlog of S1: 1 1 2\nlog of S2: 1 1");
    assert_eq!((played.example.stops.len(), played.failure.is_some()), (1, false));
}

#[test]
fn captions_say_what_did_not_happen_and_which_terms_were_chosen() {
    let captions = |text: &str| played(text).example.stops.into_iter().map(|stop| stop.text);
    let missed: Vec<_> = captions(&EXAMPLE.replace("S1 has all matched", "S2 leads")).collect();
    assert!(
        missed[0].starts_with("What line 4 waits for did not happen"),
        "{missed:?}"
    );
    assert_eq!(&*missed[1], "Replaced.");

    let exam = played("title: t\nservers: 3\nlog of S1: 3\nlog of S2: 3 3 4\nlog of S3: 3 3 5\n+1 s");
    let first = &exam.example.stops[0];
    assert!(
        first.us == 0 && first.text.contains("S1 in term 5, S2 in term 4"),
        "{first:?}"
    );
}

#[test]
fn a_name_stays_with_its_puzzle() {
    let [mine, other] = [next_in_line().to_owned(), format!("{}\n", next_in_line())];
    let [mine, other] = [mine, other].map(|text| open(&played(&text)).scene().example.clone().unwrap());
    let mut hand_in = HandIn::for_task(&HandIn::default(), None, Some(&mine)).unwrap();
    assert_eq!(hand_in.suffix(), None);
    (hand_in.name, hand_in.answer) = ("李芳".into(), "a\tb\nc & d".into());

    let link = format!("#puzzle={}{}.", mine.example.id, hand_in.suffix().unwrap());
    let received = HandIn::in_link(&link).unwrap().unwrap();
    assert_eq!(HandIn::for_task(&received, None, Some(&mine)), Some(hand_in));
    assert!(HandIn::for_task(&received, None, Some(&other)).unwrap().is_empty());
    assert_eq!(HandIn::for_task(&received, None, None), None);
}

#[test]
fn a_figure_begins_after_the_election_of_its_given_leader() {
    let played = played("title: t\nleader: S2\nat 0 ms: say: Look.");
    assert_eq!(open(&played).scene().servers[1].role, Role::Leader);
    assert_eq!(played.example.sequence.from_us, played.example.stops[0].us);
}

#[test]
fn a_note_is_drawn_on_an_empty_seat() {
    let played = played("title: t\nservers: 2\nnames: a, b, c\nthen: say: Look.\n  note on c: on order");
    let picture = Picture::new(&open(&played).scene(), (800.0, 600.0), Layers::DEFAULT, Lang::En);
    let is_note = |shape: &Shape| matches!(shape, Shape::Label(label) if &*label.text == "on order");
    assert!(picture.empty_seats().iter().any(is_note));
}

#[test]
fn a_newcomer_goes_down_with_its_zone() {
    let played = played("title: t\nzones: 1 + 2\nleader: S2\nthen: add voter S4 in zone A\n+1 s: say: Look.");
    let mut session = open(&played);
    session.update(Action::ToggleZone {
        zone: 0,
        fault: ZoneFault::Down,
    });
    let scene = session.scene();
    assert_eq!(scene.zones[0].newcomers, [4]);
    assert_eq!(scene.servers[3].role, Role::Crashed);
}
