//! Runs the Playwright tests, or a sample of them.

use std::fs;
use std::process::Command;

use crate::page::bundle;
use crate::process::{self, TaskResult};
use crate::{say, tools};

/// A sample has one test in this many.
const STRIDE: usize = 3;

/// Runs the tests in one browser. The error lists the failed tests, so that they appear in the summary.
pub(super) fn run(browser: &str, mut script: Command, arguments: &[&str]) -> TaskResult {
    // The run lists its failed tests in this file. Remove the previous run's list.
    let failures_file = process::root().join("e2e/results/failed.txt");
    let _ = fs::remove_file(&failures_file);

    script.args(["--", &format!("--project={browser}")]).args(arguments);
    let Err(mut reason) = process::run(&mut script) else {
        return Ok(());
    };
    for test in fs::read_to_string(failures_file).unwrap_or_default().lines() {
        reason.push('\n');
        reason.push_str(test);
    }
    Err(reason)
}

/// The argument that selects a sample of the Chromium tests that match `filter`. The commit is its seed, so a failure
/// repeats, and other commits run the other tests.
pub(super) fn sample(filter: &str) -> Result<String, String> {
    let mut script = tools::e2e_script("test")?;
    let listing = process::read(script.args(["--", "--project=chromium", "--list", filter]))?;
    let commit = bundle::commit();
    let tests = choose(&listing, &commit);
    say::note(&format!("commit {commit} has a sample of {} tests", tests.len()));

    let file = process::root().join("target/sampled-tests.txt");
    fs::write(&file, tests.join("\n")).map_err(|error| format!("cannot write {}: {error}", file.display()))?;
    Ok(format!("--test-list={}", file.display()))
}

fn choose<'a>(listing: &'a str, commit: &str) -> Vec<&'a str> {
    // The length of a short hash differs between clones.
    let seed = commit
        .get(..4)
        .and_then(|digits| usize::from_str_radix(digits, 16).ok());
    let tests = listing
        .lines()
        .map(str::trim)
        .filter(|line| line.starts_with("[chromium]"));
    tests.skip(seed.unwrap_or(0) % STRIDE).step_by(STRIDE).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_samples_have_each_test_once() {
        let tests: Vec<String> = (1..=7)
            .map(|line| format!("[chromium] › a.spec.mjs:{line}:1 › b"))
            .collect();
        let listing = format!("Listing tests:\n  {}\nTotal: 7 tests in 1 file", tests.join("\n  "));
        let mut sampled = ["", "000a123", "000b1234"]
            .map(|commit| choose(&listing, commit))
            .concat();
        sampled.sort_unstable();
        assert_eq!(sampled, tests);
    }
}
