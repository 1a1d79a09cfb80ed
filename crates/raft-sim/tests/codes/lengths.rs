//! The codes of typical sessions must be short enough to share.

use raft_core::Random;
use raft_sim::{ClientId, Code, Command, Config, Instant, Moment, NodeId, Recording, TraceHash};

/// How a simulated user's commands are spread over time.
#[derive(Clone, Copy)]
struct Pace {
    /// The average time between two commands.
    gap_us: u64,
    /// How busy the cluster is.
    steps_per_s: u64,
    /// Whether a command waits for the next tenth of a millisecond, as on the page, unless a step is due before.
    rounds_times: bool,
}

const QUICK: Pace = Pace {
    gap_us: 400_000,
    steps_per_s: 300,
    rounds_times: true,
};
const QUICK_IN_IDLE_CLUSTER: Pace = Pace {
    steps_per_s: 150,
    ..QUICK
};
const QUICK_IN_BUSY_CLUSTER: Pace = Pace {
    steps_per_s: 600,
    ..QUICK
};
const STEADY: Pace = Pace {
    gap_us: 1_000_000,
    ..QUICK
};
const SLOW: Pace = Pace {
    gap_us: 2_000_000,
    ..QUICK
};
const LECTURE: Pace = Pace {
    gap_us: 6_000_000,
    ..QUICK
};

impl Pace {
    /// Draws the moment of the command after the one at `last`.
    fn next_moment(self, last: Moment, random: &mut Random) -> Moment {
        // Users sometimes pause for longer: half a gap is added up to four times, each with a chance of one in three.
        let tail = (0..4).take_while(|_| random.between(0, 2) == 0).count() as u64;
        let gap_us = self.gap_us * tail / 2 + random.between(20_000, self.gap_us * 7 / 5);

        // The number of steps in the gap varies by about 10%.
        let steps = gap_us * self.steps_per_s / 1_000_000;
        let step = last.step + 1 + random.between(steps * 9 / 10, steps * 11 / 10 + 20);

        let mut at = last.at.after_us(gap_us);
        // One command in twenty comes so shortly before a step that its time cannot be rounded up.
        let next_step_is_near = random.between(0, 19) == 0;
        if self.rounds_times && !next_step_is_near {
            at = Instant(at.0.next_multiple_of(100));
        }
        Moment { step, at }
    }
}

/// A fixed, valid code with thirty commands.
pub(super) fn typical_code() -> Code {
    random_session(&mut Random::new(1), QUICK)
}

/// Thirty random crashes, restarts, link faults and writes.
fn random_session(random: &mut Random, pace: Pace) -> Code {
    let mut commands = Vec::new();
    let mut now = Moment::default();
    let mut value = 0;
    let mut down = Vec::new();
    while commands.len() < 30 {
        now = pace.next_moment(now, random);
        let from = NodeId(random.between(1, 5));
        let to = NodeId(random.between(1, 5));
        let command = match random.between(0, 9) {
            0..=2 if down.len() < 2 && !down.contains(&from) => {
                down.push(from);
                Command::Crash { server: from }
            }
            3..=5 if !down.is_empty() => Command::Restart { server: down.remove(0) },
            6 => Command::Cut { from, to },
            7 => Command::Heal { from, to },
            _ => {
                value += 1;
                Command::put(ClientId(1), "x", value.to_string())
            }
        };
        commands.push((now, command));
    }

    // The link shows a moment a little after the last command.
    now.step += 150;
    now.at.0 += pace.gap_us;
    let recording = Recording {
        planned_stops: Vec::new(),
        config: Config::default(),
        seed: random.between(0, u64::MAX - 1),
        commands,
    };
    Code::new(recording, now, TraceHash(random.between(0, u64::MAX - 1)))
}

/// The lengths of a hundred codes, in characters.
struct Lengths {
    median: usize,
    longest: usize,
}

fn lengths(pace: Pace) -> Lengths {
    let mut random = Random::new(1);
    let mut lengths: Vec<usize> = (0..100)
        .map(|_| random_session(&mut random, pace).encode().len())
        .collect();
    lengths.sort_unstable();
    Lengths {
        median: lengths[50],
        longest: lengths[99],
    }
}

#[test]
fn thirty_commands_take_two_hundred_characters() {
    for pace in [QUICK_IN_IDLE_CLUSTER, QUICK_IN_BUSY_CLUSTER, STEADY, SLOW] {
        let Lengths { median, longest } = lengths(pace);
        assert!(longest <= 200, "{longest} characters, {} µs apart", pace.gap_us);
        assert!(median <= 190, "{median} characters, {} µs apart", pace.gap_us);
    }
}

#[test]
fn unrounded_times_take_ten_characters_more() {
    for mut pace in [QUICK_IN_IDLE_CLUSTER, QUICK_IN_BUSY_CLUSTER, STEADY] {
        pace.rounds_times = false;
        let Lengths { median, longest } = lengths(pace);
        assert!(median <= 200, "{median} characters, {} µs apart", pace.gap_us);
        assert!(longest <= 210, "{longest} characters, {} µs apart", pace.gap_us);
    }
}

#[test]
fn a_lecture_of_commands_takes_four_kilobytes() {
    let mut random = Random::new(1);
    let mut code = random_session(&mut random, SLOW);
    while code.recording.commands.len() < 600 {
        let last = code.recording.commands.last().expect("thirty commands").0;
        for (moment, command) in random_session(&mut random, LECTURE).recording.commands {
            let at = Instant(last.at.0 + moment.at.0);
            let step = last.step + moment.step;
            code.recording.commands.push((Moment { step, at }, command));
        }
    }

    let text = code.encode();

    assert!(text.len() < 4_000, "{}", text.len());
    assert_eq!(Code::decode(&text), Ok(code));
}

#[test]
fn repetitive_recordings_are_deflated() {
    let command = |nth: u64| {
        let moment = Moment {
            step: nth * 40,
            at: Instant(nth * 100_000),
        };
        (
            moment,
            Command::TimeOut {
                server: NodeId(1 + nth % 5),
            },
        )
    };
    let recording = Recording {
        planned_stops: Vec::new(),
        config: Config::default(),
        seed: 1,
        commands: (1..=1_000).map(command).collect(),
    };
    let code = Code::new(recording, Moment::default(), TraceHash(0));

    let text = code.encode();

    // Deflated content starts with the byte 1, whose first base64url letter is `A`.
    assert!(text.starts_with("v1.A"), "{text}");
    assert!(text.len() < 500, "{} characters", text.len());
    assert_eq!(Code::decode(&text), Ok(code));
}
