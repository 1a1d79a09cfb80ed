//! The native tests of the workspace's crates, divided into what `--quick` runs and the rest.
//!
//! In the page's crates, a slow test is marked `#[ignore = "slow"]`. The others run unoptimized, with the libraries
//! that the page's build has compiled. The slow ones and the other crates' tests are optimized.
//!
//! A slow test is usually a sweep over all examples, many seeds or a huge input, or a test that calls cargo. A search
//! that is too long for CI can take a fixed sample when `SAMPLED_TESTS` is set, as it is by `test --ci`.

use std::process::Command;

use crate::native::{PAGE_CRATES, page_crates, tool_cargo};
use crate::process::{self, TaskResult};
use crate::toolchains::Toolchain;
use crate::{native, say};

/// These variables limit the longest searches to a fixed sample. Every test still runs.
const SAMPLE: [(&str, &str); 2] = [("SAMPLED_TESTS", "1"), ("CLAIM_SEEDS", "12")];

/// Runs the unit and integration tests of the page's crates and of `xtask`, except the slow ones.
pub(super) fn test_page_crates() -> TaskResult {
    say::step("testing the page's crates; the ignored tests are the slow ones");
    native::run(tool_cargo("test", "--no-fail-fast --tests -- --format=terse"))
}

pub(super) fn test_slow(is_brief: bool) -> TaskResult {
    say::step("running the slow tests of the page's crates, optimized");
    let words = format!("{} --tests -- --format=terse --ignored", page_crates());
    run(native::cargo_test(&words), is_brief)
}

pub(super) fn test_docs() -> TaskResult {
    say::step("running the doc tests of the page's crates");
    native::run(tool_cargo("test", "--quiet --no-fail-fast --doc"))
}

pub(super) fn build_examples() -> TaskResult {
    say::step("building the example programs of the page's crates");
    process::run(tool_cargo("build", "--quiet --examples"))
}

pub(super) fn test_other_crates(is_brief: bool) -> TaskResult {
    say::step("testing the other crates");
    run(test_of_other_crates("-- --format=terse"), is_brief)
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
    let excluded = PAGE_CRATES.iter().chain(&["xtask", "web", "playground-bindings"]);
    let options: String = excluded.map(|name| format!(" --exclude {name}")).collect();
    native::cargo_test(&format!("--workspace{options} {words}"))
}

fn run(mut tests: Command, is_brief: bool) -> TaskResult {
    if is_brief {
        tests.envs(SAMPLE);
    }
    native::run(tests)
}
