//! `cargo xtask fuzz --seeds N`: runs `raft-evidence`, which simulates clusters with random faults.

use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::say;

/// The profile `campaign` is fast, but keeps the debug assertions.
pub(crate) const EVIDENCE: &str = "run --profile campaign --locked --package raft-evidence --";

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let seeds = *flags.get_one::<u64>("seeds").unwrap_or(&1_000);
    say::step(&format!("simulating {seeds} clusters with random faults"));
    process::run(process::cargo(&words(flags)))
}

fn words(flags: &Flags) -> String {
    let mut words = format!("{EVIDENCE} fuzz");
    for name in ["seeds", "from", "jobs"] {
        if let Some(number) = flags.get_one::<u64>(name) {
            words += &format!(" --{name} {number}");
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args;

    #[test]
    fn given_options_are_passed_on() {
        let words = |line: &str| words(&args::tests::flags(line));
        assert_eq!(words("fuzz"), format!("{EVIDENCE} fuzz"));
        assert_eq!(
            words("fuzz --jobs 2 --seeds=9"),
            format!("{EVIDENCE} fuzz --seeds 9 --jobs 2")
        );
    }
}
