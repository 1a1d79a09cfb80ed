//! The native tests of the workspace's crates, divided into what `--quick` runs and the rest.
//!
//! Cargo chooses the features of dependencies from the selected packages, and compiles them again if the features
//! differ. So there are only three selections: the page's crates, `xtask`, and all others.

use std::process::Command;

use crate::native::{PAGE_CRATES, page_crates};
use crate::process::{self, TaskResult};
use crate::toolchains::Toolchain;
use crate::{native, say};

/// The end of a test's name if it calls cargo, which can take a minute.
const CALLS_CARGO: &str = "_with_cargo";

/// These variables shorten the longest searches. Every test still runs.
const FEWER_SEEDS: [(&str, &str); 3] = [("QUICK_TESTS", "1"), ("CLAIM_SEEDS", "12"), ("PROPTEST_CASES", "100")];

/// Runs the unit and integration tests of the page's crates, except those that call cargo.
pub(super) fn test_page_crates(is_brief: bool) -> TaskResult {
    say::step("testing the page's crates: about 6 minutes from a cold build");
    // No other stage would run an ignored test of these crates.
    let options = format!("--format=terse --include-ignored --skip {CALLS_CARGO}");
    let words = format!("{} --tests -- {options}", page_crates());
    run(native::cargo_test(&words), is_brief)
}

/// Runs the doc tests of the page's crates.
pub(super) fn test_docs() -> TaskResult {
    say::step("running the doc tests of the page's crates: about 10 seconds");
    native::run(native::cargo_test(&format!("--quiet {} --doc", page_crates())))
}

/// Builds the example programs of the page's crates, and runs their tests that call cargo.
pub(super) fn test_other_builds() -> TaskResult {
    say::step("building the example programs, and running the tests that call cargo: about 1 minute");
    // Without an option that chooses targets, `cargo test` also builds the examples.
    native::run(native::cargo_test(&format!(
        "--quiet {} -- {CALLS_CARGO}",
        page_crates()
    )))
}

pub(super) fn test_other_crates(is_brief: bool) -> TaskResult {
    say::step("testing the other crates: about 4 minutes from a cold build");
    let others = test_of_other_crates("-- --format=terse");
    // In its own profile, `xtask` has already compiled its dependencies.
    let xtask = process::cargo("test --locked --profile tool -p xtask -- --format=terse");
    let outcomes = [others, xtask].map(|tests| run(tests, is_brief));
    outcomes.into_iter().collect()
}

/// Runs the tests that need a toolchain, or only those named in `sample`.
pub(super) fn test_with(toolchain: &Toolchain, sample: Option<&[&str]>) -> TaskResult {
    say::step(&format!("running the tests that need {}", toolchain.name));
    let ignored_tests = || test_of_other_crates("--quiet --test integration -- --ignored");
    // Cargo cannot filter by suffix, so the tests are listed first and then named exactly.
    let list = process::read(ignored_tests().args(["--list", "--format=terse"]))?;
    let all = toolchain.tests_in(&list)?;
    let chosen = sample.unwrap_or(&all);
    if let Some(unknown) = chosen.iter().find(|name| !all.contains(name)) {
        return Err(format!("the sample names `{unknown}`, but there is no such test"));
    }
    let mut tests = ignored_tests();
    tests.arg("--exact").args(chosen);
    native::run(tests)
}

/// `cargo test` for every crate that no other selection has, so that a new crate's tests cannot be forgotten.
fn test_of_other_crates(words: &str) -> Command {
    let excluded = PAGE_CRATES.iter().chain(&["xtask", "web", "page-bindings"]);
    let options: String = excluded.map(|name| format!(" --exclude {name}")).collect();
    native::cargo_test(&format!("--workspace{options} {words}"))
}

fn run(mut tests: Command, is_brief: bool) -> TaskResult {
    if is_brief {
        tests.envs(FEWER_SEEDS);
    }
    native::run(tests)
}
