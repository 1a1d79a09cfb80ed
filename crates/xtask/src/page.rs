//! `cargo xtask build`: builds the optimised page into `dist/`.
//!
//! This module knows how to call Trunk. `Trunk.toml` and `index.html` define what Trunk builds.

use std::path::PathBuf;
use std::process::Command;

use crate::args::Flags;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

pub(crate) fn run(flags: &Flags) -> TaskResult {
    tools::require(tools::FOR_PAGE)?;
    process::run(trunk("build", !flags.get_flag("quick"))?)?;
    say::line(&format!("\nThe page is in {}.", dist_folder().display()));
    Ok(())
}

/// Builds what visitors get. The tools must be installed.
pub(crate) fn build() -> TaskResult {
    process::run(trunk("build", true)?)
}

pub(crate) fn dist_folder() -> PathBuf {
    process::root().join("dist")
}

/// Keeps the path of cargo's crate folder out of the program, whose panic messages name source files.
fn without_home() -> Option<String> {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(std::env::home_dir()?.join(".cargo")))?;
    let sources = home.join("registry").join("src").into_os_string().into_string().ok()?;
    // Cargo would take a path with spaces for several flags.
    (!sources.contains(' ')).then(|| format!("--remap-path-prefix={sources}=crates"))
}

/// A Trunk command that does not download anything.
///
/// Trunk passes `--offline` on to cargo, so this fetches the crates first.
pub(crate) fn trunk(command: &str, is_release: bool) -> Result<Command, String> {
    process::run(process::cargo("fetch --locked --quiet --target wasm32-unknown-unknown"))?;
    let mut trunk = process::program("trunk");
    trunk.args([command, "--locked", "--offline", "--skip-version-check"]);
    if is_release {
        say::step("building the optimized page: about 4 minutes the first time, 3 minutes after that");
        trunk.arg("--release");
    } else {
        say::step("building the unoptimized page: about 3 minutes the first time, 20 seconds after that");
    }
    // Trunk and the tools that it calls are found on this path.
    trunk.env("PATH", tools::path());
    if let Some(flag) = without_home() {
        trunk.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flag);
    }
    // Otherwise Trunk prints its own backtrace after each compiler error. It also rejects NO_COLOR=1.
    trunk.env("RUST_BACKTRACE", "0");
    if std::env::var_os("NO_COLOR").is_some() {
        trunk.env_remove("NO_COLOR").args(["--color", "never"]);
    }
    Ok(trunk)
}
