//! Randomly damaged copies of the built-in scenarios cause no panic. Those that still parse also replay.

use playground_text::Names;
use raft_scenario::Scenario;
use raft_scenario::included::{Included, all};

use crate::support::replay_problems;

/// A hand-written random number generator, because WebAssembly tests cannot use the usual crates.
struct Random(u64);

impl Random {
    /// A number in `0..end`, or 0 if `end` is 0.
    fn below(&mut self, end: usize) -> usize {
        // Knuth's linear congruential generator from MMIX. Its high bits are the most random.
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % end.max(1)
    }
}

/// Damages a text with one to four random edits.
fn edit(text: &str, random: &mut Random) -> String {
    const INSERTED: [char; 12] = ['9', ':', ' ', '\n', '-', '>', ',', '%', '.', '票', '\t', '\u{301}'];
    const ABOVE_U64_MAX: &str = "18446744073709551616";

    let mut chars: Vec<char> = text.chars().collect();
    for _ in 0..=random.below(4) {
        let at = random.below(chars.len());
        match random.below(6) {
            // Delete up to eight characters.
            0 => drop(chars.drain(at..(at + 1 + random.below(8)).min(chars.len()))),
            // Insert a character that is part of the syntax or takes several bytes.
            1 => chars.insert(at, INSERTED[random.below(INSERTED.len())]),
            // Copy a piece to another place.
            2 => {
                let piece: Vec<char> = chars[at..(at + random.below(30)).min(chars.len())].to_vec();
                let to = random.below(chars.len());
                chars.splice(to..to, piece);
            }
            // Insert a number that overflows.
            3 => {
                chars.splice(at..at, ABOVE_U64_MAX.chars());
            }
            // Swap two lines.
            4 => {
                let mut lines: Vec<String> = chars.iter().collect::<String>().lines().map(String::from).collect();
                let one = random.below(lines.len());
                let other = random.below(lines.len());
                if !lines.is_empty() {
                    lines.swap(one, other);
                }
                chars = lines.join("\n").chars().collect();
            }
            _ => chars.truncate(at),
        }
    }
    chars.into_iter().collect()
}

/// Swaps two lines and, half of the time, deletes one. This leaves more valid scenarios than editing characters does.
fn edit_lines(text: &str, random: &mut Random) -> String {
    let mut lines: Vec<&str> = text.lines().collect();
    let one = random.below(lines.len());
    let other = random.below(lines.len());
    lines.swap(one, other);
    if random.below(2) == 0 {
        lines.remove(random.below(lines.len()));
    }
    lines.join("\n")
}

/// The built-in scenarios without the course, which repeats scenarios from other chapters.
fn distinct_scenarios() -> impl Iterator<Item = &'static Included> {
    all().filter(|included| included.chapter != "course")
}

/// A text that is still a scenario can be played, even if it makes no sense.
#[test]
#[ignore = "slow"]
fn edited_scenarios_play_and_replay() {
    let mut random = Random(7);
    let mut played = 0;
    for included in distinct_scenarios() {
        for _ in 0..10 {
            let text = edit_lines(included.source, &mut random);
            let Ok(mut scenario) = Scenario::parse_without_suggestions(&text, Names::default()) else {
                continue;
            };
            // An edited script may wait for something that never happens, so give up early.
            scenario.wait_us_max = 500_000;
            assert_eq!(replay_problems(&scenario.play()), [""; 0], "{text}");
            played += 1;
        }
    }
    assert!(played > 100, "only {played} edited scenarios still parsed");
}

#[test]
#[ignore = "slow"]
fn random_edits_never_panic_and_errors_point_into_the_text() {
    let mut random = Random(42);
    for _ in 0..20 {
        for included in distinct_scenarios() {
            let text = edit(included.source, &mut random);
            if let Err(error) = Scenario::parse_without_suggestions(&text, Names::default()) {
                let line = text.lines().nth(error.line - 1).unwrap_or_default();
                assert!(error.column <= line.chars().count() + 1, "{error}\n{line}");
            }
        }
    }
}
