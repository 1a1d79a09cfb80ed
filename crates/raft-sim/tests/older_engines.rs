//! Converting a *code* (a recording as text in a link) from an older *engine* (a version of the simulator). Its
//! commands must run at the same times, even if the history now has a different number of steps.

use raft_sim::{Code, Command, ENGINE, Instant, Moment, Timeline};

use crate::drawn;

/// The moment at which a conversion stops: one hour, far beyond these histories.
const END: Moment = Moment {
    step: 2_000_000,
    at: Instant(3_600_000_000),
};

/// The commands and their times.
fn timed_commands(code: &Code) -> Vec<(Instant, &Command)> {
    let commands = code.recording.commands.iter();
    commands.map(|(moment, command)| (moment.at, command)).collect()
}

#[test]
fn conversion_preserves_an_unchanged_history() {
    for seed in 1..=200 {
        let (recording, moment) = drawn::history(seed);
        let mut timeline = Timeline::replay(recording.clone());
        timeline.seek(moment);
        let current = Code::new(recording, moment, timeline.world().trace_hash());
        let older = Code {
            engine: ENGINE - 1,
            ..current.clone()
        };
        assert_eq!(older.for_this_engine(END), current, "seed {seed}");
    }
}

/// Links made with engine 5. Half of them now have different histories.
#[test]
fn conversion_keeps_command_times() {
    for line in include_str!("older_engines.txt").lines() {
        let older = Code::decode(line).expect("old codes must always decode");
        let code = older.clone().for_this_engine(END);

        // Converting a few steps at a time gives the same code as converting all at once.
        let mut conversion = raft_sim::Conversion::new(older.clone(), END);
        let in_pieces = std::iter::repeat_with(|| conversion.advance(7)).flatten().next();
        assert_eq!(in_pieces.as_ref(), Some(&code));

        // The commands and the moment to show keep their times.
        assert_eq!(timed_commands(&code), timed_commands(&older), "{line}");
        let mut timeline = Timeline::replay(code.recording.clone());
        timeline.seek(code.moment);
        assert_eq!(timeline.moment(), code.moment, "{line}");
        assert_eq!(timeline.world().now(), older.moment.at, "{line}");
    }
}

#[test]
fn conversion_drops_commands_after_the_end() {
    let older = include_str!("older_engines.txt").lines().map(Code::decode);
    let older = older.map(Result::unwrap).find(|code| code.recording.commands.len() > 4);
    let older = older.expect("a code with more than four commands");
    let end = Moment {
        at: older.recording.commands[2].0.at,
        ..END
    };
    let code = older.for_this_engine(end);
    assert!(code.recording.commands.len() >= 3);
    assert!(code.recording.commands.iter().all(|(moment, _)| moment.at <= end.at));
}
