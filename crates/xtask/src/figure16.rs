//! `cargo xtask figure16`: runs `raft-evidence`, which measures how long elections take after a crash.
//!
//! It fails if a median is too far from figure 16 of the paper.

use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::say;

pub(crate) fn run(_: &Flags) -> TaskResult {
    say::step("simulating 5,100 leader crashes for Figure 16");
    process::run(process::cargo(
        "run --release --locked --package raft-evidence -- figure16",
    ))
}
