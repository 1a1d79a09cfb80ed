//! `cargo xtask`: all commands for developers, each in the module of its name.
//!
//! The exit code is 0 after success, 1 if the command failed, and 2 if the command line was
//! wrong. This program depends on no other crate of the workspace, so it builds even when they do not.

mod args;
mod artifacts;
mod bench;
mod browser;
mod campaign;
mod check;
mod figure16;
mod files;
mod flags;
mod fuzz;
mod libraries;
mod lines;
mod metadata;
mod native;
mod notices;
mod one_file;
mod package;
mod page;
mod play;
mod process;
mod rules;
mod say;
mod screenshots;
mod serve;
mod servers;
mod site;
mod size;
mod systems;
mod test;
mod toolchains;
mod tools;
mod trace;
mod trunk;
mod verify;

use std::process::ExitCode;

fn main() -> ExitCode {
    let (run, flags) = match args::parse(std::env::args_os().skip(1).collect()) {
        Ok(parsed) => parsed,
        Err(help_or_error) => {
            // Printing fails if the pipe is closed, as in `cargo xtask | head -1`.
            let _ = help_or_error.print();
            return if help_or_error.use_stderr() {
                ExitCode::from(2)
            } else {
                ExitCode::SUCCESS
            };
        }
    };
    match run(&flags) {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            say::error(&reason);
            ExitCode::FAILURE
        }
    }
}
