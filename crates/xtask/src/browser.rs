//! Runs the scripts of `e2e/`, which test the page in browsers. Environment variables tell them the browsers and the
//! port.

use std::net::{Ipv4Addr, TcpListener};
use std::process::Command;

use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

/// Runs a script of `e2e/package.json`. The page must be built and the tools installed.
pub(crate) fn script(name: &str) -> TaskResult {
    process::run(command(name)?)
}

/// Announces such a script, and returns the command that runs it.
pub(crate) fn command(name: &str) -> Result<Command, String> {
    say::step(&format!("running the e2e script `{name}` in browsers"));
    let mut command = tools::e2e_script(name)?;
    command.env("PLAYGROUND_PORT", free_port()?.to_string());
    Ok(command)
}

/// A free port, so that several clones can run their tests at the same time.
fn free_port() -> Result<u16, String> {
    TcpListener::bind((Ipv4Addr::LOCALHOST, 0))
        .and_then(|listener| listener.local_addr())
        .map(|address| address.port())
        .map_err(|error| format!("cannot find a free port: {error}"))
}
