//! `cargo xtask fuzz core` and `cargo xtask fuzz code`: run `cargo-fuzz`, which searches for bytes that cause a panic.
//! `cargo xtask fuzz` without a target simulates clusters instead.
//!
//! The fuzzer needs a nightly toolchain, which the user has to install. The same checks run with random
//! bytes as tests, on the stable toolchain.

use std::process::Command;

use crate::campaign;
use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

const DEFAULT_SECONDS: u64 = 60;

/// A fuzz target. It is in its own workspace because it needs a nightly toolchain.
pub(crate) struct FuzzTarget {
    /// Its name on the command line.
    pub(crate) word: &'static str,
    /// What is fuzzed, for the progress message.
    what: &'static str,
    folder: &'static str,
    /// The binary's name in the target's `Cargo.toml`.
    name: &'static str,
    /// The arguments of `cargo test` for the test that needs no fuzzer.
    test: &'static str,
    /// Additional flags of the fuzzer.
    flags: &'static [&'static str],
}

/// The first is the default.
pub(crate) const TARGETS: &[FuzzTarget] = &[
    FuzzTarget {
        word: "core",
        what: "the core",
        folder: "crates/raft-core/fuzz",
        name: "any_messages",
        test: "-p raft-core --test any_bytes",
        flags: &[],
    },
    FuzzTarget {
        word: "code",
        what: "the recording code",
        folder: "crates/raft-sim/fuzz",
        name: "any_code",
        test: "-p raft-sim --test any_code",
        // The length of the longest codes. The memory limit includes what the fuzzer itself needs.
        flags: &["-max_len=70000", "-rss_limit_mb=256"],
    },
];

impl FuzzTarget {
    pub(crate) fn manifest(&self) -> String {
        format!("{}/Cargo.toml", self.folder)
    }

    /// The folder for inputs that reached new code.
    fn corpus(&self) -> String {
        format!("target/fuzz/corpus-{}", self.word)
    }
}

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let word = flags.get_one::<String>("target");
    let seconds = flags.get_one::<u64>("seconds");
    if word.is_none() && seconds.is_none() {
        return campaign::run(flags);
    }
    let named = TARGETS
        .iter()
        .find(|target| word.is_some_and(|word| word == target.word));
    let target = named.unwrap_or(&TARGETS[0]);
    if process::try_read(process::program("rustup").args(["run", "nightly", "rustc", "--version"])).is_none() {
        return Err(missing_nightly(target));
    }
    tools::require(&[&tools::CARGO_FUZZ])?;
    let seconds = seconds.copied().unwrap_or(DEFAULT_SECONDS);
    say::step(&format!(
        "fuzzing {}: about 1 minute to build, {seconds} seconds to run",
        target.what
    ));
    let corpus = process::root().join(target.corpus());
    std::fs::create_dir_all(&corpus)
        .map_err(|error| format!("cannot create the folder {}: {error}", corpus.display()))?;
    process::run(command(target, seconds))
}

fn missing_nightly(target: &FuzzTarget) -> String {
    format!(
        "the fuzzer needs the nightly toolchain, which is not installed. Install it with: rustup toolchain install \
         nightly --profile minimal\n       \
         To run the same test on random bytes without nightly: cargo test {}",
        target.test
    )
}

/// Runs without sanitizers, because our crates have no unsafe code.
fn command(target: &FuzzTarget, seconds: u64) -> Command {
    let mut command = process::program("rustup");
    command.args(["run", "nightly", "cargo", "fuzz", "run", "--fuzz-dir", target.folder]);
    command.args(["--sanitizer", "none", "--target-dir", "target/fuzz"]);
    command.args([target.name, &target.corpus(), "--"]);
    command.args(target.flags);
    command.arg(format!("-max_total_time={seconds}"));
    command.env("PATH", tools::path());
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fuzz_targets_exist() {
        for target in TARGETS {
            let manifest = process::root().join(target.manifest());
            let manifest = std::fs::read_to_string(manifest).expect("a file of the repository");
            assert!(manifest.contains(&format!("name = \"{}\"", target.name)), "{manifest}");
            assert!(manifest.contains("cargo-fuzz = true"), "{manifest}");
        }
    }

    #[test]
    fn fuzzer_gets_its_time_limit() {
        for target in TARGETS {
            let command = command(target, 7);
            let words: Vec<_> = command.get_args().map(|word| word.to_string_lossy()).collect();
            assert_eq!(words.last().map(AsRef::as_ref), Some("-max_total_time=7"));
            assert!(words.iter().any(|word| word == target.folder), "{words:?}");
        }
    }

    #[test]
    fn missing_nightly_toolchain_is_explained() {
        for target in TARGETS {
            let text = missing_nightly(target);
            assert!(text.contains("rustup toolchain install nightly"), "{text}");
            assert!(text.contains(&format!("cargo test {}", target.test)), "{text}");
        }
    }
}
