//! `cargo xtask rules`: runs `raft-evidence`, which switches off each rule and searches for what breaks.
//!
//! It writes the results into a table, which a test of that crate compares with the code.

use crate::campaign::EVIDENCE;
use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::say;

const TABLE: &str = "crates/raft-evidence/rules.md";

pub(crate) fn run(_: &Flags) -> TaskResult {
    say::step("searching for what breaks without each of the 32 rules");
    process::run(process::cargo(&format!("{EVIDENCE} rules {TABLE}")))
}
