//! Every code ever written must stay readable, with the same meaning.
//!
//! `codes.txt` contains codes and their meaning. Codes in it never change and are never removed, because people have
//! them in links. Their description can change when a type gets a new field: `UPDATE_GOLDENFILES=1 cargo test -p
//! raft-sim --test integration codes::` writes it again, and the difference must be reviewed. New codes are added by
//! hand, with a sentence above them.

mod errors;
mod lengths;
mod strategies;

use std::fmt::Write as _;

use proptest::prelude::*;
use raft_core::{Rule, Rules};
use raft_sim::{Code, Command, ENGINE, Moment, Recording, TraceHash};

use self::lengths::typical_code;
use self::strategies::code;

const GOLDEN: &str = include_str!("codes.txt");

/// Describes the meaning of a code, line by line.
fn describe(code: &Code) -> String {
    let Code {
        recording: Recording {
            config, seed, commands, ..
        },
        moment,
        engine,
        trace,
    } = code;
    let mut text = format!(
        "  engine {engine}, trace {trace:04x}, {}\n  seed {seed}\n",
        describe_moment(*moment)
    );

    // Rules are listed by name, because the representation of the set can change.
    let mut config = config.clone();
    let off = Rule::ALL.iter().filter(|&&rule| !config.raft.rules.has(rule));
    let off: String = off.map(|rule| format!("  without {}\n", rule.id())).collect();
    config.raft.rules = Rules::ALL;

    // These fields were added after most of the codes, and are left out while they are empty.
    let config = format!("{config:?}").replace(&format!(", zones: {:?}", raft_sim::Zones::default()), "");
    let config = config
        .replace(", manual_timeouts: []", "")
        .replace(", commands: []", "")
        .replace(", newcomers: []", "");
    let _ = write!(text, "  {config}\n{off}");
    for (moment, command) in commands {
        let _ = writeln!(text, "  {}: {command:?}", describe_moment(*moment));
    }
    text
}

fn describe_moment(moment: Moment) -> String {
    format!("{} steps, {} µs", moment.step, moment.at.0)
}

/// The codes in `codes.txt`.
fn golden() -> impl Iterator<Item = &'static str> {
    GOLDEN.lines().filter(|line| line.starts_with('v'))
}

#[test]
fn golden_codes_keep_their_meaning() {
    // The indented lines are the descriptions. Write them anew, and keep everything else.
    let mut regenerated = String::new();
    for line in GOLDEN.lines().filter(|line| !line.starts_with("  ")) {
        let _ = writeln!(regenerated, "{line}");
        if line.starts_with('v') {
            regenerated += &describe(&Code::decode(line).expect("a golden code"));
        }
    }

    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/codes.txt");
        return std::fs::write(path, regenerated).expect("the file can be written");
    }
    assert_eq!(
        regenerated,
        GOLDEN.replace("\r\n", "\n"),
        "the meaning of existing links has changed"
    );
}

#[test]
fn golden_codes_survive_being_encoded_again() {
    for text in golden() {
        let code = Code::decode(text).expect("a golden code");
        assert_eq!(Code::decode(&code.encode()), Ok(code), "{text}");
    }
}

#[test]
fn golden_codes_hold_every_command() {
    let mut seen = [false; KINDS];
    for code in golden() {
        let code = Code::decode(code).expect("a golden code");
        for (_, command) in &code.recording.commands {
            seen[kind(command)] = true;
        }
    }
    let missing: Vec<_> = (0..KINDS).filter(|&kind| !seen[kind]).collect();
    assert!(
        missing.is_empty(),
        "no golden code holds a command of these kinds: {missing:?}"
    );
}

/// The number of variants of `Command`.
const KINDS: usize = 35;

/// Numbers the variants of `Command`. A new variant breaks this match on purpose, as a reminder to add a code to
/// `codes.txt` and a line to `strategies`.
fn kind(command: &Command) -> usize {
    match command {
        Command::Crash { .. } => 0,
        Command::Restart { .. } => 1,
        Command::Ask { .. } => 2,
        Command::Cut { .. } => 3,
        Command::Heal { .. } => 4,
        Command::Partition { .. } => 5,
        Command::HealAll => 6,
        Command::Pause { .. } => 7,
        Command::Resume { .. } => 8,
        Command::TimeOut { .. } => 9,
        Command::SetRule { .. } => 10,
        Command::SetLoss { .. } => 11,
        Command::SetLatency { .. } => 12,
        Command::TransferLeadership { .. } => 13,
        Command::ChangeMembers { .. } => 14,
        Command::StallDisk { .. } => 15,
        Command::UnstallDisk { .. } => 16,
        Command::SetDisk { .. } => 17,
        Command::SetDrift { .. } => 18,
        Command::Drop { .. } => 19,
        Command::Delay { .. } => 20,
        Command::Duplicate { .. } => 21,
        Command::SetDuplication { .. } => 22,
        Command::SetReordering { .. } => 23,
        Command::TakeSnapshot { .. } => 24,
        Command::SetSettings(_) => 25,
        Command::SetServerSettings { .. } => 26,
        Command::EraseDisk { .. } => 27,
        Command::SetClock { .. } => 28,
        Command::FailWrite { .. } => 29,
        Command::CrashWhileWriting { .. } => 30,
        Command::ChangeMembersAt { .. } => 31,
        Command::TransferLeadershipAt { .. } => 32,
        Command::StopWorkload => 33,
        Command::GiveUp { .. } => 34,
    }
}

proptest! {
    #[test]
    fn codes_round_trip(code in code()) {
        prop_assert_eq!(Code::decode(&code.encode()), Ok(code));
    }

    #[test]
    fn decoding_arbitrary_text_never_panics(text: String, letters in "v1\\.[A-Za-z0-9_-]{0,200}") {
        let _ = Code::decode(&text);
        let _ = Code::decode(&letters);
    }

    #[test]
    fn corrupted_codes_fail_or_round_trip(code in code(), nth: prop::sample::Index, letter in "[A-Za-z0-9_-]") {
        let mut text = code.encode();
        let offset = "v1.".len() + nth.index(text.len() - "v1.".len());
        text.replace_range(offset..=offset, &letter);
        if let Ok(other) = Code::decode(&text) {
            prop_assert_eq!(Code::decode(&other.encode()), Ok(other));
        }
    }
}

#[test]
fn a_code_detects_a_different_history() {
    let hash = TraceHash(0x1234_5678_9abc_def0);
    let code = Code::new(typical_code().recording, Moment::default(), hash);
    assert_eq!(code.engine, ENGINE);
    assert_eq!(code.trace, 0x1234, "a code keeps the hash's top 16 bits");
    assert!(code.matches(hash));
    assert!(!code.matches(TraceHash(0x1235_5678_9abc_def0)));
}
