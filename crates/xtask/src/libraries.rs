//! `cargo xtask libraries`: tests the trace reader on random runs of the `raft` and `openraft` crates.

use crate::bench::PEER;
use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::{say, tools};

pub(crate) fn run(flags: &Flags) -> TaskResult {
    tools::require(&[&tools::PROTOC, &tools::CLIPPY])?;
    let number = |name: &str, default: u64| flags.get_one(name).copied().unwrap_or(default);
    let from = number("from", 0);
    let seeds = number("seeds", 50);
    let package = format!("--quiet --locked --manifest-path {PEER} --package raft-libraries --target-dir target/peer");

    // `check` would have to compile both libraries for this.
    say::step("linting the test harness for `raft` and `openraft`");
    process::run(process::cargo(&format!("clippy {package} -- --deny warnings")))?;

    say::step("running both libraries");
    let mut command = process::cargo(&format!("run {package} -- {from} {seeds}"));
    process::run(command.env("RAFT_TRACE", process::root().join("target/peer/openraft.jsonl")))
}
