//! `raft-trace FILE`: checks Raft's guarantees on a trace, for example in CI.
//!
//! The exit code is 0 if they hold, 1 if one is broken, and 2 if nothing could be read.

mod command;

use std::io::{self, Write as _};
use std::process::ExitCode;

fn main() -> ExitCode {
    command::execute().unwrap_or_else(|problem| {
        let _ = writeln!(io::stderr(), "{problem}");
        ExitCode::from(2)
    })
}
