//! `cargo xtask verify`: runs `raft-evidence`, whose model checker explores the core, with all rules and
//! without each one.

use crate::args::Flags;
use crate::process::{self, TaskResult};
use crate::say;

pub(crate) fn run(_: &Flags) -> TaskResult {
    say::step("model checking the core: about 2 minutes to build, and possibly hours to run on two cores");
    process::run(process::cargo(
        "run --release --locked --package raft-evidence -- verify",
    ))
}
