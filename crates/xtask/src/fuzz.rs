//! `cargo xtask fuzz TARGET` runs `cargo-fuzz`, which searches for bytes that cause a panic. The target `core` turns
//! the bytes into messages for a Raft server, and `code` decodes them as a recording, as found in a shared link.
//!
//! With neither a target nor `--seconds`, the command simulates clusters under random faults instead (see `campaign`).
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
    description: &'static str,
    folder: &'static str,
    /// The binary's name in the target's `Cargo.toml`.
    binary: &'static str,
    /// The arguments of `cargo test` for the test that needs no fuzzer.
    stable_test_args: &'static str,
    /// Passed on to libFuzzer.
    fuzzer_flags: &'static [&'static str],
}

/// The first is the default.
pub(crate) const TARGETS: &[FuzzTarget] = &[
    FuzzTarget {
        word: "core",
        description: "the core",
        folder: "crates/raft-core/fuzz",
        binary: "any_messages",
        stable_test_args: "-p raft-core --test any_bytes",
        fuzzer_flags: &[],
    },
    FuzzTarget {
        word: "code",
        description: "the recording code",
        folder: "crates/raft-sim/fuzz",
        binary: "any_code",
        stable_test_args: "-p raft-sim --test any_code -- --include-ignored",
        // Inputs can be as long as the longest recordings. The memory limit includes the fuzzer's own needs.
        fuzzer_flags: &["-max_len=70000", "-rss_limit_mb=256"],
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
    fuzz(target, seconds.copied().unwrap_or(DEFAULT_SECONDS))
}

/// Checks for the tools, then builds the target and fuzzes it for `seconds`.
fn fuzz(target: &FuzzTarget, seconds: u64) -> TaskResult {
    let nightly_version = process::try_read(process::program("rustup").args(["run", "nightly", "rustc", "--version"]));
    if nightly_version.is_none() {
        return Err(missing_nightly_message(target));
    }
    tools::require(&[&tools::CARGO_FUZZ])?;

    say::step(&format!("fuzzing {} for {seconds} seconds", target.description));
    let corpus = process::root().join(target.corpus());
    std::fs::create_dir_all(&corpus)
        .map_err(|error| format!("cannot create the folder {}: {error}", corpus.display()))?;
    process::run(command(target, seconds))
}

fn missing_nightly_message(target: &FuzzTarget) -> String {
    format!(
        "the fuzzer needs the nightly toolchain, which is not installed. Install it with: rustup toolchain install \
         nightly --profile minimal\n       \
         To run the same test on random bytes without nightly: cargo test {}",
        target.stable_test_args
    )
}

/// The `cargo fuzz` command. It needs no sanitizers, because our crates have no unsafe code.
fn command(target: &FuzzTarget, seconds: u64) -> Command {
    let mut command = process::program("rustup");
    command.args(["run", "nightly", "cargo", "fuzz", "run", "--fuzz-dir", target.folder]);
    command.args(["--sanitizer", "none", "--target-dir", "target/fuzz"]);
    command.args([target.binary, &target.corpus(), "--"]);
    command.args(target.fuzzer_flags);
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
            assert!(
                manifest.contains(&format!("name = \"{}\"", target.binary)),
                "{manifest}"
            );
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
            let text = missing_nightly_message(target);
            assert!(text.contains("rustup toolchain install nightly"), "{text}");
            assert!(
                text.contains(&format!("cargo test {}", target.stable_test_args)),
                "{text}"
            );
        }
    }
}
