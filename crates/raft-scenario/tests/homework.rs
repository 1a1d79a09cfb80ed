//! *Homework* is a puzzle without its solution, hints and comments. It must reveal none of them, and must judge every
//! attempt like the original puzzle.

use playground_text::Names;
use raft_core::Rule;
use raft_scenario::{FailureKind, Judge, LocalizedText, Play, Scenario, Verdict, included, unsolved, without_solution};
use raft_sim::{Command, Moment, NodeId};

const MY_PUZZLE: &str = include_str!("data/my-puzzle.raft");

fn puzzles() -> impl Iterator<Item = &'static str> {
    let included = included::all().filter(|included| included.chapter == "puzzles");
    included.map(|included| included.source).chain([MY_PUZZLE])
}

fn judge_for(play: &Play) -> Judge {
    Judge::new(&play.stops[0].task, &play.recording, play.stops[0].moment)
}

#[test]
fn homework_is_judged_like_the_original() {
    for text in puzzles() {
        let homework = Scenario::parse(&without_solution(text).unwrap()).unwrap();
        let original = Scenario::parse(text).unwrap();
        let [moves, original_moves] = [&homework, &original].map(|scenario| scenario.puzzle.as_ref().unwrap().moves);
        assert_eq!(moves, original_moves);
        assert_eq!(homework.title, original.title);
        assert_eq!(homework.text, original.text);
        let play = homework.play();
        let solved = original.play();
        assert_eq!(play.failures, [], "{text}");
        assert_eq!(play.stops[0], solved.stops[0], "{text}");
        assert_eq!(&play.recording, judge_for(&solved).start(), "{text}");

        // Three attempts: the author's solution, no moves at all, and a forbidden move.
        let begin = play.stops[0].moment;
        let mut cheat = play.recording.clone();
        let forbidden = Command::SetRule {
            rule: Rule::NoOpPerTerm,
            on: false,
        };
        cheat.commands.push((begin, forbidden));
        let until = Moment {
            step: u64::MAX, // Only the time limits the replay.
            ..solved.end
        };
        let attempts = [&solved.recording, &play.recording, &cheat];
        let verdicts = attempts.map(|attempt| judge_for(&play).verdict(attempt, until));
        assert_eq!(
            verdicts,
            attempts.map(|attempt| judge_for(&solved).verdict(attempt, until))
        );
        assert!(
            matches!(
                verdicts,
                [Verdict::Solved { .. }, Verdict::Open { .. }, Verdict::NotAllowed(_)]
            ),
            "{text}"
        );
    }
}

const SECRET_HEADINGS: &[&str] = &[
    "hint",
    "提示",
    "learned",
    "收获",
    "idea",
    "question",
    "问题",
    "answer",
    "回答",
    "keywords",
    "关键词",
];

/// A naive model of `without_solution`: the puzzle without its comments, secret headings and solution.
fn public_lines(text: &str) -> String {
    // These files have a plain layout, so the beginning of a line tells whether it is secret.
    let mut is_secret = false;
    let mut is_solution = false;
    let mut public = String::new();
    for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
        if !line.starts_with(' ') {
            is_secret = SECRET_HEADINGS.iter().any(|heading| line.starts_with(heading));
        }
        is_solution |= line.starts_with("solution:");
        if !is_secret && !is_solution {
            public.extend([line, "\n"]);
        }
    }
    public
}

#[test]
fn no_word_of_a_secret_remains() {
    for text in puzzles() {
        let public = public_lines(text);

        let homework = without_solution(text).unwrap();
        assert!(homework.split_whitespace().eq(public.split_whitespace()), "{homework}");
        let puzzle = Scenario::parse(&homework).unwrap().puzzle.unwrap();
        assert_eq!(puzzle.hint, LocalizedText::default());
        assert_eq!(puzzle.learned, LocalizedText::default());
        assert_eq!(puzzle.line, None);
        assert_eq!(puzzle.idea.goals.len(), 0);
        assert_eq!(without_solution(&homework).as_ref(), Some(&homework));
    }
}

#[test]
fn secrets_are_found_in_any_layout() {
    let text = "\u{feff}```\n\
        # SECRET\n\
        title: Homework #3\n\
        text: One\n\
        \x20 # SECRET\n\
        \n\
        \x20 latency: # two\n\
        Hints： SECRET\n\
        \x20 SECRET\n\
        \n\
        # SECRET\n\
        \tSECRET\n\
        收穫: SECRET\n\
        question: SECRET\n\
        answer: SECRET\n\
        keywords: SECRET\n\
        idea: S1 has SECRET=1\n\
        goal: S1 is down ＃ SECRET\n\
        goal: S2 is up | Server #2 runs\n\
        may: crash // SECRET\n\
        at 0 ms: write x=\"#1\" # SECRET\n\
        then # SECRET\n\
        \x20 ask: Task #1\n\
        \x20   hint: read on\n\
        \x20 choice: S1 is down | SECRET\n\
        \x20 choice: S1 is up\n\
        \x20 look at S1 # SECRET\n\
        \x20 crash S1\n\
        \x20 expect S1 has no SECRET\n\
        solution: # SECRET\n\
        \x20 say: SECRET\n\
        ```";
    let expected = "title: Homework #3\n\
        text: One\n\
        \n\
        \x20 latency: # two\n\
        \n\
        goal: S1 is down\n\
        goal: S2 is up | Server #2 runs\n\
        may: crash\n\
        at 0 ms: write x=\"#1\"\n\
        then\n\
        \x20 ask: Task #1\n\
        \x20   hint: read on\n\
        \x20 look at S1\n";
    for ending in ["\n", "\r\n", "\r", "\u{2028}"] {
        assert_eq!(
            without_solution(&text.replace('\n', ending)),
            Some(expected.replace('\n', ending))
        );
    }
    assert!(Scenario::parse(expected).is_ok());
}

#[test]
fn only_a_valid_puzzle_becomes_homework() {
    assert_eq!(without_solution("title: t\nthen: say: No puzzle."), None);
    assert_eq!(without_solution(&MY_PUZZLE.replace("crash S1", "crsh S1")), None);
}

const STOP_S1: &str = "title: t\ngoal: S1 is down\nmay: crash\n";

#[test]
fn a_puzzle_needs_neither_moves_nor_a_solution() {
    let bare = Scenario::parse(&format!("{STOP_S1}then: say: Stop S1.")).unwrap();
    let findings = bare.search(30).unwrap();
    let shortest = findings.shortest.unwrap();
    assert!(
        shortest
            .recording
            .commands
            .iter()
            .any(|(_, command)| *command == Command::Crash { server: NodeId(1) })
    );
    assert!(findings.shorter.is_none());
    assert!(findings.around.is_none());
}

#[test]
fn without_moves_the_search_tries_to_beat_the_solution() {
    let wasteful = Scenario::parse(&format!("{STOP_S1}then: say: Stop S1.\nsolution: crash S2; crash S1")).unwrap();
    assert_eq!(wasteful.search(50).unwrap().shorter.map(|found| found.moves), Some(1));
}

#[test]
fn a_puzzle_must_not_solve_itself() {
    let trivial = Scenario::parse(&format!("{STOP_S1}then: crash S1; say: Stop S1.")).unwrap();
    assert_eq!(trivial.play().failures[0].kind, FailureKind::SolvesItself);
}

#[test]
fn a_puzzle_without_a_solution_must_end_with_its_task() {
    for (script, line, message) in [
        ("then", 4, "the task is missing"),
        ("then: say: Go.\ncrash S1", 5, "the solution is missing"),
    ] {
        let error = Scenario::parse(&format!("{STOP_S1}{script}")).unwrap_err();
        assert_eq!(error.line, line, "{error}");
        assert!(error.to_string().contains(message), "{error}");
    }
}

#[test]
fn an_unsolved_puzzle_keeps_its_help_and_makes_the_same_homework() {
    let names = Names::default();
    for text in puzzles() {
        let shared = unsolved(text, names).unwrap();
        let [scenario, original] = [&*shared, text].map(|text| Scenario::parse(text).unwrap());
        let [play, solved] = [&scenario, &original].map(Scenario::play);
        assert_eq!(play.failures, [], "{shared}");
        assert_eq!(play.stops[0], solved.stops[0], "{shared}");
        assert_eq!(&play.recording, judge_for(&solved).start(), "{shared}");

        let [puzzle, original] = [scenario, original].map(|scenario| scenario.puzzle.unwrap());
        assert_eq!((puzzle.line, puzzle.idea.goals.len()), (None, 0));
        assert_eq!((puzzle.hint, puzzle.learned), (original.hint, original.learned));
        assert_eq!(without_solution(&shared), without_solution(text));
        assert_eq!(unsolved(&shared, names), None);
    }
}

#[test]
fn a_puzzle_can_name_its_servers_without_its_solution() {
    let task = "标题: 停机\n目标: 东京 is down\n提示: 点一下\nmay: crash\nthen: say: 让它停下。\n";
    let solution = "solution: # SECRET\n+1 ms: crash 东京\n";
    // The names come from the page, or from the script.
    let names = Names::new(&["东京", "大阪"]);
    assert_eq!(unsolved(&format!("{task}{solution}"), names).as_deref(), Some(task));
    let homework = without_solution(&format!("names: 东京, 大阪\n{task}{solution}")).unwrap();
    assert!(Scenario::parse(&homework).is_ok(), "{homework}");
}

#[test]
fn a_puzzle_that_needs_other_names_still_loses_its_solution() {
    let task = "title: t\ngoal: east is down\nmay: crash\nthen: say: Stop it.\n";
    let text = format!("{task}solution:\n+1 ms: crash east\n");
    assert_eq!(unsolved(&text, Names::default()).as_deref(), Some(task));
}
