//! `cargo xtask trace FILE`: runs the program `raft-trace`, which checks a trace of any Raft implementation.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::say;

/// The exit code of `raft-trace` if the trace breaks a guarantee or records a failed test.
const FAILURE: i32 = 1;
/// The exit code of `raft-trace` if not every event could be read.
const UNREADABLE: i32 = 2;

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let program = format!("target/release/raft-trace{}", std::env::consts::EXE_SUFFIX);
    if !process::root().join(program).is_file() {
        say::note("building the trace reader");
    }
    let file = flags.get_one::<PathBuf>("file").expect("clap requires it");
    let status = command(file).status();
    let status = status.map_err(|error| format!("cargo could not be started: {error}"))?;
    let file = file.display();
    match status.code() {
        Some(0) => Ok(()),
        Some(FAILURE) => Err(format!("{file} shows a failure: see above")),
        Some(UNREADABLE) => {
            say::error(&format!("{file} cannot be read in full: see above"));
            // Pass the code on, so that scripts can tell an unreadable trace from a violation.
            std::process::exit(UNREADABLE);
        }
        _ => Err(format!("the trace reader failed ({status})")),
    }
}

fn command(file: &Path) -> Command {
    let manifest = process::root().join("Cargo.toml");
    // Large traces take several times as long without optimisation.
    let mut command = process::cargo("run --quiet --locked --release --package raft-trace --manifest-path");
    command.arg(manifest).arg("--").arg(file);
    // The path of the file is relative to the current folder of the user.
    if let Ok(here) = std::env::current_dir() {
        command.current_dir(here);
    }
    command
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args;

    #[test]
    fn the_file_is_passed_on() {
        let flags = args::tests::flags("trace my.jsonl");
        let command = command(flags.get_one::<PathBuf>("file").expect("a file is named"));
        let words: Vec<_> = command.get_args().map(|word| word.to_string_lossy()).collect();
        assert_eq!(words[words.len() - 2..], ["--", "my.jsonl"]);
    }
}
