//! `cargo xtask verify`: runs `raft-evidence`, whose model checker explores the core, with all rules and
//! without each one.

use crate::campaign::EVIDENCE;
use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::say;

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let (flag, duration) = if flags.get_flag("large") {
        (" --large", "hours")
    } else {
        ("", "minutes")
    };
    say::step(&format!("model checking the core, which takes {duration}"));
    process::run(process::cargo(&format!("{EVIDENCE} verify{flag}")))
}
