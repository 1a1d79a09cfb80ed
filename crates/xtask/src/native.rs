//! Builds and runs native code under cargo. Tests print a dot each, and the failed ones are named at the end.

use std::io::{self, Read, Write};
use std::path::PathBuf;
use std::process::Command;

use crate::artifacts::Artifacts;
use crate::process::{self, TaskResult};
use crate::say;

/// The crates that the page is made of, except `web`, which is built only for WebAssembly.
/// Its unit tests run in `crates/playground-session/tests/web_units.rs`.
pub(crate) const PAGE_CRATES: [&str; 11] = [
    "playground-assets",
    "playground-encoding",
    "playground-model",
    "playground-picture",
    "playground-session",
    "playground-text",
    "playground-view",
    "raft-core",
    "raft-experiments",
    "raft-scenario",
    "raft-sim",
];

/// The options of cargo that select them. Commands that use this selection share one build.
pub(crate) fn page_crates() -> String {
    PAGE_CRATES.map(|name| format!("-p {name}")).join(" ")
}

/// A cargo command that shares its libraries with the page's build.
///
/// Cargo chooses the features of dependencies from the selected packages, and compiles them again if the features
/// differ. So the selection is always the same, and includes `xtask`, whose dependencies are already compiled.
pub(crate) fn tool_cargo(subcommand: &str, words: &str) -> Command {
    let packages = page_crates();
    process::cargo(&format!(
        "{subcommand} --locked --profile tool {packages} -p playground-bindings -p xtask {words}"
    ))
}

/// Builds an example of the page's crates in the same way as the slow tests, so that it reuses their build.
pub(crate) fn build_example(name: &str) -> Result<PathBuf, String> {
    let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);
    if !process::root().join("target/suite/examples").join(&file).is_file() {
        say::note("building the player: a few minutes the first time");
    }
    let packages = page_crates();
    let build = format!("build --quiet --locked --profile suite {packages} --example {name}");
    Artifacts::build(process::cargo(&build))?.file(&file)
}

/// `cargo test` in the optimized profile that the long stages share.
pub(crate) fn cargo_test(words: &str) -> Command {
    process::cargo(&format!("test --locked --no-fail-fast --profile suite {words}"))
}

/// Runs a `cargo test` command. The failure message names the tests, because the end of a run is what people see first.
pub(crate) fn run(mut command: Command) -> TaskResult {
    let mut output = Vec::new();
    let result = process::run_reading(&mut command, |stdout| show_and_keep(stdout, &mut output));
    result.map_err(|reason| {
        let failures = failures_in(&String::from_utf8_lossy(&output));
        failures.iter().fold(reason, |reason, failure| reason + "\n" + failure)
    })
}

/// Copies `from` to standard output and to `kept`, until it ends or fails.
fn show_and_keep(from: &mut dyn Read, kept: &mut Vec<u8>) {
    let mut buffer = [0; 4096];
    while let Ok(length @ 1..) = from.read(&mut buffer) {
        kept.extend(&buffer[..length]);
        // Flush at once, because a line of dots can take a minute to fill.
        let _ = io::stdout()
            .write_all(&buffer[..length])
            .and_then(|()| io::stdout().flush());
    }
}

/// One line for each failed test: its name, and the place and first line of its panic.
fn failures_in(output: &str) -> Vec<String> {
    let failure = |section: &str| {
        let (name, rest) = section.split_once(" stdout ----")?;
        let Some((_, panic)) = rest.split_once("panicked at ") else {
            return Some(name.to_owned());
        };
        let lines: Vec<&str> = panic.lines().take(2).collect();
        Some(format!("{name}: {:.200}", lines.join(" ")))
    };
    output.split("\n---- ").skip(1).filter_map(failure).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_failed_test_is_named_with_its_place_and_message() {
        let output = "running 3 tests\n.FF\nfailures:\n\n\
            ---- log::appends stdout ----\nsome output\n\n\
            thread 'log::appends' (7) panicked at src/log.rs:9:5:\nthe log is empty\nnote: run with a backtrace\n\n\
            ---- log::reads stdout ----\nError: NotFound\n\n\
            failures:\n    log::appends\n    log::reads\n";
        assert_eq!(
            failures_in(output),
            ["log::appends: src/log.rs:9:5: the log is empty", "log::reads"]
        );
        assert_eq!(failures_in("running 1 test\n.\ntest result: ok."), [""; 0]);
    }
}
