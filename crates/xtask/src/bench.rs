//! `cargo xtask bench`: runs all benchmarks, which compare their results with budgets.
//!
//! They are in `raft-evidence` and its folder `peer`, in the example `seek` of `playground-session`, and in
//! `e2e` for the browser.

use std::path::PathBuf;

use crate::artifacts::Artifacts;
use crate::browser;
use crate::flags::Flags;
use crate::page;
use crate::page::profile::Profile;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

/// The comparison with the crate `raft`, in its own workspace because that crate needs `protoc`.
pub(crate) const PEER: &str = "crates/raft-evidence/peer/Cargo.toml";

/// Cargo's arguments for the example `turn`, the simulation that is benchmarked as WebAssembly.
pub(crate) const TURN: &str = "--package raft-experiments --example turn";

pub(crate) fn run(flags: &Flags) -> TaskResult {
    if flags.get_flag("browser") {
        return in_browser();
    }
    tools::require(&[tools::FOR_PAGE, &[&tools::PROTOC]].concat())?;
    // Run both benchmarks even if the first one fails.
    let simulation = simulation();
    let peer = peer();
    simulation.and(peer)
}

fn simulation() -> TaskResult {
    say::step("benchmarking the simulation");
    let wasm = simulation_as_wasm()?;
    let bench = "run --release --locked --package raft-evidence -- bench --wasm";
    let figures = process::run(process::cargo(bench).arg(wasm));
    let seek = "run --release --locked --package playground-session --example seek";
    figures.and(process::run(process::cargo(seek)))
}

/// Builds the simulation as WebAssembly with the profile and the optimisations of the page.
fn simulation_as_wasm() -> Result<PathBuf, String> {
    let mut cargo = process::cargo(&format!("build {} {TURN}", Profile::Optimized.cargo_options()));
    let built = Artifacts::build(cargo.envs(Profile::Optimized.environment()))?.file("turn.wasm")?;
    let optimized = built.with_extension("opt.wasm");
    let mut wasm_opt = process::script("wasm-opt");
    wasm_opt
        .env("PATH", tools::path())
        .args(["-O2", "--low-memory-unused"])
        .arg(&built);
    process::run(wasm_opt.arg("-o").arg(&optimized))?;
    Ok(optimized)
}

fn peer() -> TaskResult {
    say::step("comparing the core with the `raft` crate");
    process::run(process::cargo(&format!(
        "run --release --locked --manifest-path {PEER} --target-dir target/peer"
    )))
}

fn in_browser() -> TaskResult {
    tools::require(&[tools::FOR_PAGE, tools::FOR_CHROMIUM].concat())?;
    page::build()?;
    browser::script("bench")
}
