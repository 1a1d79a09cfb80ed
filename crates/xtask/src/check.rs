//! `cargo xtask check`: checks what can be checked without running tests. Run it before each commit.
//!
//! After a failure the other checks still run, so that one run shows everything that is wrong. The
//! modules below contain the checks for which there is no tool; each returns a list of problems.

mod architecture;
mod layers;
mod licences;
mod tidy;
mod workflows;

use std::time::Instant;

use crate::bench::{PEER, TURN};
use crate::flags::Flags;
use crate::fuzz::{FuzzTarget, TARGETS};
use crate::metadata::{Metadata, npm_libraries};
use crate::page::profile::Profile;
use crate::process::{self, TaskResult};
use crate::say;
use crate::toolchains::GO_FOR_LABS;
use crate::tools;

struct Check {
    name: &'static str,
    run: fn() -> TaskResult,
}

const CHECKS: &[Check] = &[
    Check {
        name: "format",
        run: format,
    },
    Check {
        name: "JavaScript and CSS format",
        run: || process::run(process::npm(".", "run --silent format:check")),
    },
    Check {
        name: "tidy",
        run: || fail_if_any(&tidy::problems()?),
    },
    Check {
        name: "workflows",
        run: || fail_if_any(&workflows::problems()?),
    },
    Check {
        name: "spelling",
        run: spelling,
    },
    Check {
        name: "architecture",
        run: || fail_if_any(&architecture::problems(&Metadata::read()?)),
    },
    Check {
        name: "layers",
        run: || fail_if_any(&layers::problems()?),
    },
    Check {
        name: "licences",
        run: || {
            let mut metadata = Metadata::read()?;
            metadata.packages.extend(npm_libraries()?);
            fail_if_any(&licences::problems(&metadata))
        },
    },
    Check {
        name: "lints",
        run: lints,
    },
    Check {
        name: "page lints",
        run: web_lints,
    },
    Check {
        name: "JavaScript lints",
        run: || process::run(process::npm(".", "run --silent lint")),
    },
    Check {
        name: "style sheet scopes",
        run: || process::run(process::npm(".", "run --silent styles")),
    },
    Check {
        name: "custom element types",
        run: || process::run(process::npm(".", "run --silent types")),
    },
    Check {
        name: "Python lints and types",
        run: || process::run(process::npm(".", "run --silent python")),
    },
    Check {
        name: "Go format and lints",
        run: go_lints,
    },
    Check {
        name: "docs",
        run: docs,
    },
];

/// Only with `--all`, because they compile many crates that nothing else needs. The compiler already finds a library's
/// unused dependencies; cargo-shear also finds those of tests and programs.
const SLOW_CHECKS: &[Check] = &[
    Check {
        name: "unused dependencies",
        run: unused_dependencies,
    },
    Check {
        name: "lints in the other workspaces",
        run: other_workspaces,
    },
];

pub(crate) fn run(flags: &Flags) -> TaskResult {
    if flags.get_flag("all") {
        tools::require(&[&tools::PROTOC, &tools::CARGO_SHEAR])?;
    }
    tools::require(
        &[
            tools::FOR_PAGE,
            &[&tools::RUSTFMT, &tools::CLIPPY, &tools::JAVASCRIPT_CHECKS],
        ]
        .concat(),
    )?;
    // Last, because it takes minutes to install.
    tools::require(&[&tools::TYPOS])?;
    let mut failed = Vec::new();
    let slow_checks = if flags.get_flag("all") { SLOW_CHECKS } else { &[] };
    for check in CHECKS.iter().chain(slow_checks) {
        say::step(check.name);
        let started = Instant::now();
        match (check.run)() {
            Ok(()) => say::line(&format!("passed ({})", say::duration(started.elapsed()))),
            Err(reason) => {
                say::line(&reason);
                failed.push(check.name);
            }
        }
    }
    match failed.as_slice() {
        [] => Ok(()),
        failed => Err(format!("failed checks: {}", failed.join(", "))),
    }
}

fn fail_if_any(problems: &[String]) -> TaskResult {
    if problems.is_empty() {
        Ok(())
    } else {
        Err(problems.join("\n"))
    }
}

fn format() -> TaskResult {
    process::run(process::cargo("fmt --all --check"))?;
    // The fuzz targets and the comparison with the crate `raft` have their own workspaces.
    let fuzz = TARGETS.iter().map(FuzzTarget::manifest);
    for manifest in fuzz.chain([PEER.to_owned()]) {
        process::run(process::cargo(&format!("fmt --check --manifest-path {manifest}")))?;
    }
    process::run(process::cargo(&format!(
        "fmt --check --manifest-path {PEER} --package raft-libraries"
    )))
}

fn spelling() -> TaskResult {
    let mut typos = process::program("typos");
    typos
        .args(["--config", "crates/xtask/typos.toml"])
        .env("PATH", tools::path());
    process::run(&mut typos)
}

fn unused_dependencies() -> TaskResult {
    let mut shear = process::program("cargo-shear");
    process::run(shear.args(["--locked", "--deny-warnings"]).env("PATH", tools::path()))
}

fn lints() -> TaskResult {
    process::run(process::cargo(
        "clippy -q --locked --workspace --exclude web --all-targets -- --deny warnings",
    ))?;
    process::run(process::cargo(
        "clippy -q --locked -p raft-core --all-features --all-targets -- --deny warnings",
    ))
}

/// The page is only built for WebAssembly. This profile shares the compiled macros with `serve`.
fn web_lints() -> TaskResult {
    let options = Profile::Quick.cargo_options();
    let lint = |target| {
        process::run(process::cargo(&format!(
            "clippy -q {options} {target} -- --deny warnings"
        )))
    };
    ["--package web", TURN].into_iter().try_for_each(lint)
}

/// Go is optional. The adapter for TinyKV compiles only next to a solution, so a test vets it.
fn go_lints() -> TaskResult {
    if let Some(reason) = GO_FOR_LABS.absence() {
        say::line(&format!("skipped: {reason}"));
        return Ok(());
    }
    let in_module = |program: &str, words: &str| {
        let mut command = process::program(program);
        command.current_dir(process::root().join("crates/raft-trace-run/src/lab/go"));
        command.args(words.split(' '));
        command
    };
    let unformatted = process::read(&mut in_module("gofmt", "-l . ../../../../raft-trace/tests/labs"))?;
    let problem = |file| format!("crates/raft-trace-run/src/lab/go/{file} is not formatted: run `gofmt -w` on it");
    fail_if_any(&unformatted.lines().map(problem).collect::<Vec<_>>())?;
    process::run(&mut in_module("go", "vet ./builder ./host ./mit ./sim ./standins/..."))
}

/// Compiles what `bench`, `libraries`, `fuzz core` and `fuzz code` run.
fn other_workspaces() -> TaskResult {
    let fuzz = TARGETS.iter().map(FuzzTarget::manifest);
    for manifest in fuzz.chain([PEER.to_owned()]) {
        let mut clippy = process::cargo(&format!(
            "clippy -q --locked --workspace --manifest-path {manifest} --target-dir target/peer -- --deny warnings"
        ));
        // Nothing is linked, so libFuzzer's C++ need not be compiled.
        process::run(clippy.env("CUSTOM_LIBFUZZER_PATH", "unused/libfuzzer.a"))?;
    }
    Ok(())
}

fn docs() -> TaskResult {
    let mut doc = process::cargo("doc -q --locked --workspace --exclude web --no-deps --document-private-items");
    process::run(doc.env("RUSTDOCFLAGS", "-D warnings"))
}
