//! Puzzles: what counts as solved, and whether the included puzzles work as described.
//!
//! A puzzle is a scenario that pauses at its first caption, `play.stops[0]`, and gives the reader a task: to reach the
//! `goal:` lines with the kinds of moves that `may:` allows. The script continues with the author's `solution:`, which
//! takes `moves:` moves. `idea:` is a condition that every solution should meet if the puzzle teaches what it is meant
//! to. A [`Judge`] replays the recording of an attempt and gives a [`Verdict`].
//!
//! The puzzles that these tests name are in `scenarios/puzzles/`.

use std::cmp::Ordering;

use raft_scenario::included::{all, named};
use raft_scenario::{Judge, Limit, Objection, Play, Scenario, Tool, Verdict};
use raft_sim::{Command, Instant, Moment, NodeId, Recording};

/// How many attempts the search makes at each puzzle. `PUZZLE_ATTEMPTS` asks for more.
const ATTEMPTS: u64 = 600;

fn judge_for(play: &Play) -> Judge {
    let task_stop = &play.stops[0];
    Judge::new(&task_stop.task, &play.recording, task_stop.moment)
}

/// Plays an included puzzle with these steps in place of its solution, followed by five more seconds. Returns the
/// puzzle's judge, the recording of the attempt, and the moment at which the attempt ends.
fn play_attempt(name: &str, steps: &str) -> (Judge, Recording, Moment) {
    let included = named(name).unwrap_or_else(|| panic!("there is no puzzle {name}"));
    let (start, _) = included.source.split_once("solution:").unwrap();
    let play = Scenario::parse(&format!("{start}solution:\n{steps}\n+5 s"))
        .unwrap()
        .play();
    let judge = judge_for(&play);
    (judge, play.recording, play.end)
}

fn judge_attempt(name: &str, steps: &str) -> Verdict {
    let (mut judge, recording, end) = play_attempt(name, steps);
    judge.verdict(&recording, end)
}

fn puzzles() -> impl Iterator<Item = (&'static str, Scenario)> {
    let chapter = all().filter(|included| included.chapter == "puzzles");
    chapter.map(|included| (included.name, included.scenario()))
}

#[test]
fn each_solution_reaches_the_goal_at_its_last_caption() {
    assert_eq!(puzzles().count(), 16);
    for (name, scenario) in puzzles() {
        let play = scenario.play();
        let Verdict::Solved { at, moves } = judge_for(&play).verdict(&play.recording, play.end) else {
            panic!("{name} is not solved");
        };
        assert_eq!(Some(moves), scenario.puzzle.as_ref().unwrap().moves, "{name}");
        // A tie can only be seen once the votes have reached the candidates.
        let expected = if name == "a-tie" {
            Ordering::Less
        } else {
            Ordering::Equal
        };
        assert_eq!(at.cmp(&play.stops.last().unwrap().moment), expected, "{name}");
    }
}

#[test]
fn no_puzzle_is_solved_by_waiting() {
    for (name, _) in puzzles() {
        assert_eq!(judge_attempt(name, "+20 s"), Verdict::Open { moves: 0 }, "{name}");
    }
}

#[test]
fn each_puzzle_has_both_languages() {
    for (name, scenario) in puzzles() {
        let play = scenario.play();
        let goals = play.stops[0].task.goals.iter().map(|goal| &goal.words);
        let hint = &scenario.puzzle.as_ref().unwrap().hint;
        let captions = play.stops.iter().map(|stop| &stop.text);
        for text in goals.chain([hint]).chain(captions) {
            // A text that is given in one language is used for both.
            assert_ne!(text.en, text.zh, "{name} lacks a language");
        }
    }
}

#[test]
fn each_puzzle_names_its_idea() {
    for (name, scenario) in puzzles() {
        let puzzle = scenario.puzzle.as_ref().unwrap();
        assert!(!puzzle.idea.goals.is_empty(), "{name} names no idea");
    }
}

/// The automatic search must solve each puzzle, but neither in fewer moves than the author nor without the idea.
#[test]
#[ignore = "slow"]
fn search_finds_no_shortcut() {
    let attempts = std::env::var("PUZZLE_ATTEMPTS").map_or(ATTEMPTS, |number| number.parse().expect("a number"));
    let mut shortcuts = Vec::new();
    for (name, scenario) in puzzles() {
        let findings = scenario
            .search(attempts)
            .unwrap_or_else(|| panic!("{name} has failures"));
        assert!(findings.solutions > 0, "{name}: no solution found");
        let found = [("shorter", findings.shorter), ("around the idea", findings.around)];
        for (what, solution) in found {
            if let Some(solution) = solution {
                let commands = &solution.recording.commands;
                shortcuts.push(format!("{what}: #puzzle={name}&{} {commands:?}", solution.code()));
            }
        }
    }
    assert!(shortcuts.is_empty(), "{}", shortcuts.join("\n"));
}

/// Crashing S1 takes one move instead of two, and bypasses the idea that S1 learns of a higher term.
#[test]
fn the_search_finds_the_flaws_of_a_careless_puzzle() {
    let careless = "title: t\n\
        goal: not S1 leads\n\
        may: crash, cut links\n\
        moves: 2\n\
        idea: S1 met a higher term\n\
        at 0 ms: time out S1\n\
        when S1 has all matched: say: Depose S1.\n\
        solution: cut S1 <-> S2; cut S1 <-> S3";
    let findings = Scenario::parse(careless).unwrap().search(100).unwrap();
    assert_eq!(findings.shorter.map(|found| found.moves), Some(1));
    let crash = Command::Crash { server: NodeId(1) };
    let without_idea = findings.around.unwrap().recording;
    assert!(without_idea.commands.iter().any(|(_, command)| *command == crash));
}

/// The judge accepts any allowed moves that reach the goal, even if they differ from the author's.
#[test]
fn unusual_solutions_are_accepted() {
    for (name, steps, move_count) in [
        (
            "next-in-line",
            "when S1 leads: crash S1; crash S2; crash S4\n+500 ms: crash S5; restart S2; restart S4",
            6,
        ),
        (
            "a-tie",
            "then: time out S1\nwhen S1 has all matched: time out S2; time out S3; time out S4; time out S5",
            5,
        ),
        ("two-links", "then: heal S4 <-> S5; heal S2 <-> S4", 2),
        ("two-leaders", "then: pause S1", 1),
        ("two-leaders", "then: partition S1, S2 | the rest", 1),
        (
            "gone-without-a-trace",
            "then: write a=7 by c5\n\
             when c5 was told a=7: partition S1, S2 | the rest; write b=8 by c6 to S1\n\
             when the leader is past term 1\n\
             +50 ms: heal everything",
            4,
        ),
        (
            "yesterdays-value",
            "then: write z=9 by c7 to S1\nwhen c7 was told z=9: read z locally by c8 to S2",
            2,
        ),
        (
            "faster-than-its-disk",
            "then: the disk of S1 takes 50 ms; write y=5 by c3 to S1",
            2,
        ),
        (
            "going-it-alone",
            "then: add learner S3\n\
             when S1 has committed 2: crash S2; add learner S2\n\
             +200 ms: write x=1 by c1 to S1",
            4,
        ),
        ("majority-yet-gone", "then: cut S1 <-> S2; heal S2 <-> S3", 2),
    ] {
        let verdict = judge_attempt(name, steps);
        assert!(
            matches!(verdict, Verdict::Solved { moves, .. } if moves == move_count),
            "{name}: {verdict:?}"
        );
    }
}

#[test]
fn near_misses_are_not_solutions() {
    for (name, steps) in [
        // Nobody leads for a while, but the votes are not split.
        (
            "a-tie",
            "then: time out S1\n\
             +20 ms: time out S2\n\
             +20 ms: time out S3\n\
             +20 ms: time out S4",
        ),
        ("two-links", "then: heal S1 <-> S2; heal S3 <-> S4"),
        // A crashed leader does not count as a leader.
        ("two-leaders", "then: crash S1"),
        // The write is late, but its client hears of it.
        ("nobody-was-told", "then: crash S1; write x=1 by c1 to S1\n+25 s"),
        ("not-yet", "then: time out S4"),
        // The answer is on its way when S2 crashes.
        (
            "going-it-alone",
            "then: write x=1 by c1 to S1\nwhen S1 has committed 2: crash S2",
        ),
        (
            "going-it-alone",
            "then: crash S2; try to remove S3; try to remove S2; write x=1 by c1 to S1",
        ),
        // S1 still reaches a majority.
        ("the-hub", "then: cut S1 <-> S2; cut S2 <-> S3; write x=1 by c1 to S1"),
        ("majority-yet-gone", "+200 ms: crash S1; heal S2 <-> S3"),
    ] {
        let verdict = judge_attempt(name, steps);
        assert!(matches!(verdict, Verdict::Open { .. }), "{name}: {verdict:?}");
    }
}

/// An objection gives the move's number, counted from 1, and its kind (`tool`). If the puzzle allows that kind of move
/// only with a restriction, `limit` is the restriction that was broken.
#[test]
fn moves_that_are_not_allowed_are_named() {
    for (name, steps, expected) in [
        (
            "next-in-line",
            "then: crash S2; time out S3",
            Objection {
                nth: 2,
                tool: Tool::TimeOut,
                limit: None,
            },
        ),
        (
            "two-links",
            "then: heal everything",
            Objection {
                nth: 1,
                tool: Tool::Partition,
                limit: None,
            },
        ),
        (
            "one-cable",
            "then: isolate S1",
            Objection {
                nth: 2,
                tool: Tool::CutLinks,
                limit: Some(Limit::Times(1)),
            },
        ),
        (
            "the-hub",
            "then: cut S4 -> S1",
            Objection {
                nth: 1,
                tool: Tool::CutLinks,
                limit: Some(Limit::Server(NodeId(4))),
            },
        ),
        (
            "two-leaders",
            "then: switch off majority",
            Objection {
                nth: 1,
                tool: Tool::Rules,
                limit: None,
            },
        ),
    ] {
        let Verdict::NotAllowed(objection) = judge_attempt(name, steps) else {
            panic!("{name} allows: {steps}");
        };
        assert_eq!(objection, expected, "{name}");
    }
}

#[test]
fn any_move_is_allowed_after_the_goal_is_met() {
    let after = judge_attempt("next-in-line", "then: crash S1\nwhen S3 leads: time out S2");
    assert!(matches!(after, Verdict::Solved { moves: 1, .. }), "{after:?}");
}

#[test]
fn tampered_recording_is_rejected() {
    type Tamper = fn(&mut Recording);
    let cheats: [(Tamper, Verdict); 5] = [
        (|recording| recording.seed += 1, Verdict::OtherStart),
        (|recording| recording.config.servers = 3, Verdict::OtherStart),
        (|recording| drop(recording.commands.remove(0)), Verdict::OtherStart),
        // Command 1 is the reader's move. Here it comes before the task.
        (|recording| recording.commands[1].0.at = Instant(0), Verdict::OtherStart),
        // The cluster would stand still for a second, and then all timers would be due.
        (|recording| recording.commands[1].0.at.0 += 1_000_000, Verdict::Forged),
    ];
    for (tamper, expected) in cheats {
        let (mut judge, mut recording, end) = play_attempt("two-leaders", "then: pause S1");
        assert!(matches!(judge.verdict(&recording, end), Verdict::Solved { .. }));
        tamper(&mut recording);
        assert_eq!(judge.verdict(&recording, end), expected);
    }
}

#[test]
fn verdict_is_independent_of_seek_order() {
    let steps = "then: write x=1 by c1 to S1\nwhen S1 sent entries with 2 to S5: crash S1";
    let (mut judge, recording, _) = play_attempt("nobody-was-told", steps);
    let unused_judge = judge.clone();
    let mut seen = Vec::new();
    // One judge moves forward and then jumps around. At each time, it must agree with a new judge.
    for ms in (200..1_200).step_by(37).chain([700, 250, 1_100]) {
        let step = u64::MAX; // Only the time limits the replay.
        let at = Instant(ms * 1_000);
        let until = Moment { step, at };
        let mut fresh = unused_judge.clone();
        assert_eq!(
            judge.verdict(&recording, until),
            fresh.verdict(&recording, until),
            "at {ms} ms"
        );
        assert_eq!(judge.percents(until), fresh.percents(until), "at {ms} ms");
        seen.push(judge.percents(until));
    }

    // The times cover both goals unmet, both met, and the second one partly met.
    assert!(seen.contains(&vec![0, 0]), "{seen:?}");
    assert!(seen.contains(&vec![100, 100]), "{seen:?}");
    assert!(seen.iter().any(|percents| (1..100).contains(&percents[1])), "{seen:?}");
}

#[test]
fn goals_must_last_and_follow_in_order() {
    // S1 is down from 10 to 60 ms, and again from 70 ms on.
    let solved_ms = |goals: &str| {
        let script = "at 10 ms: say: Go.\n\
            solution: crash S1\n\
            at 60 ms: restart S1\n\
            at 70 ms: crash S1\n\
            at 900 ms";
        let text = format!("title: t\n{goals}\nmay: everything\nmoves: 3\n{script}");
        let play = Scenario::parse(&text).unwrap().play();
        let mut judge = judge_for(&play);
        match judge.verdict(&play.recording, play.end) {
            Verdict::Solved { at, .. } => Some(at.at.0 / 1_000),
            _ => None,
        }
    };

    // The first outage lasts 50 ms, so a longer goal is only met during the second one.
    assert_eq!(solved_ms("goal: S1 is down for 40 ms"), Some(50));
    assert_eq!(solved_ms("goal: S1 is down for 51 ms"), Some(121));

    // Goals can be met in any order, but after "then" only later events count.
    assert_eq!(solved_ms("goal: S1 restarted\ngoal: S1 crashed"), Some(60));
    assert_eq!(solved_ms("goal: S1 restarted\ngoal: then S1 crashed"), Some(70));
    assert_eq!(solved_ms("goal: S1 crashed twice\ngoal: then S1 restarted"), None);
}

/// Each case breaks a valid puzzle with one replacement. Some mistakes only show when the puzzle is played.
#[test]
fn puzzle_errors_name_the_mistake() {
    let valid = named("next-in-line").unwrap().source;
    for (written, replacement, expected) in [
        (
            "moves: 1",
            "moves: 2",
            "a different number of moves; write \"moves: 1\"",
        ),
        (
            "may: crash, restart",
            "may: restart",
            "does not allow move 1 of the solution: crash",
        ),
        ("goal: S3 leads", "goal: S5 leads", "does not reach the goal"),
        (
            "goal: S3 leads",
            "goal: somebody leads",
            "reached without making a move",
        ),
        (
            "goal: S3 leads",
            "goal: then S3 leads",
            "a goal before \"then\" is missing",
        ),
        (
            "goal: S3 leads",
            "goal: S3 leads soon",
            "expected \"|\" or the end of the line, found \"soon\"",
        ),
        (
            "may: crash, restart",
            "may: crash, restrat",
            "did you mean \"restart\"?",
        ),
        (
            "may: crash, restart",
            "",
            "a puzzle needs a line like \"may: crash, restart\"",
        ),
        ("solution:", "", "the solution is missing"),
        (
            "solution:",
            "then: say: More.\nsolution:",
            "exactly one caption, the task, must come before the solution",
        ),
    ] {
        let message = match Scenario::parse(&valid.replace(written, replacement)) {
            Ok(scenario) => scenario.play().failures[0].to_string(),
            Err(error) => error.to_string(),
        };
        assert!(message.starts_with("line ") && message.contains(expected), "{message}");
    }
}
