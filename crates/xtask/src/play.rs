//! `cargo xtask play FILE`: runs the example `play` of `playground-session`, which plays a scenario from a file.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::flags::Flags;
use crate::native;
use crate::process::{self, TaskResult};
use crate::serve::DEFAULT_PORT;

// The player's exit codes.
const HAS_FAILURES: i32 = 1;
const UNPLAYABLE: i32 = 2;

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let player = native::build_example("play")?;
    let file = flags.get_one::<PathBuf>("file").expect("clap requires it");
    let status = command(&player, file, flags).status();
    let status = status.map_err(|error| format!("the scenario player could not be started: {error}"))?;
    let file = file.display();
    match status.code() {
        Some(0) => Ok(()),
        Some(HAS_FAILURES) => Err(format!("{file} has failures: see above")),
        Some(UNPLAYABLE) => Err(format!("{file} cannot be played: see above")),
        _ => Err(format!("the scenario player failed ({status})")),
    }
}

fn command(player: &Path, file: &Path, flags: &Flags) -> Command {
    let mut command = process::program(player);
    command.arg(file);
    for name in ["all-rules", "events", "code"] {
        if flags.get_flag(name) {
            command.arg(format!("--{name}"));
        }
    }
    for name in ["seed", "search"] {
        if let Some(number) = flags.get_one::<u64>(name) {
            command.arg(format!("--{name}={number}"));
        }
    }
    if let Some(trace) = flags.get_one::<PathBuf>("trace") {
        command.arg(format!("--trace={}", trace.display()));
    }
    let port = flags.get_one("port").unwrap_or(&DEFAULT_PORT);
    command.arg(format!("--page=http://127.0.0.1:{port}/"));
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

    /// The arguments that the player receives for this `xtask` command line.
    fn words(line: &str) -> Vec<String> {
        let flags = args::tests::flags(line);
        let file = flags.get_one::<PathBuf>("file").expect("a file is named");
        let command = command(Path::new("play"), file, &flags);
        let words = command.get_args().map(|word| word.to_string_lossy().into_owned());
        words.collect()
    }

    #[test]
    fn file_and_options_are_passed_on() {
        assert_eq!(words("play my.raft"), ["my.raft", "--page=http://127.0.0.1:8080/"]);
        assert_eq!(
            words("play --code my.raft --seed 7 --port 9000"),
            ["my.raft", "--code", "--seed=7", "--page=http://127.0.0.1:9000/"]
        );
        assert_eq!(words("play my.raft --trace my.jsonl")[1], "--trace=my.jsonl");
        assert_eq!(words("play my.raft --search 500")[1], "--search=500");
    }
}
