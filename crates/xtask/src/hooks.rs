//! The hooks of `Trunk.toml`. They add files to what Trunk builds, and change none.

use std::path::PathBuf;
use std::{env, fs};

use crate::args::Flags;
use crate::files::{self, Files};
use crate::notices;
use crate::process::{self, TaskResult};
use crate::tools;

/// The packages that are loaded on first use as programs of their own, each with its file.
const SMALL_PROGRAMS: [(&str, &str); 2] = [
    ("raft-experiments", "experiments.wasm"),
    ("guess-encoding", "encoding.wasm"),
];

/// `cargo xtask assets` runs while Trunk compiles the program. It writes the texts, the examples and the pictures.
pub(crate) fn assets(_: &Flags) -> TaskResult {
    let folder = assets_folder()?;
    files::write(&folder, &Files::new())?;
    for program in ["playground-text --example text-tables", "page-assets"] {
        process::run(process::cargo(&format!("run --quiet --locked --package {program} --")).arg(&folder))?;
    }
    Ok(())
}

/// `cargo xtask finish` runs afterwards. It adds the small programs, the scripts and the licences.
pub(crate) fn finish(_: &Flags) -> TaskResult {
    tools::require(&[&tools::WASM_OPT])?;
    let (page, assets) = (PathBuf::from(trunk_variable("TRUNK_STAGING_DIR")?), assets_folder()?);
    for (package, file) in SMALL_PROGRAMS {
        let program = build_small_program(package, file)?;
        fs::copy(&program, assets.join(file)).map_err(|error| format!("{}: {error}", program.display()))?;
    }
    let mut build = process::program("node");
    build.arg(process::root().join("web/build.mjs")).args([&page, &assets]);
    process::run(build.args([env!("CARGO_PKG_VERSION"), &commit()]))?;
    notices::write(&page)
}

/// Reuses the core and the simulator as compiled for the page.
fn build_small_program(package: &str, file: &str) -> Result<PathBuf, String> {
    let is_release = trunk_variable("TRUNK_PROFILE")? == "release";
    let profile = if is_release { "page" } else { "page-quick" };
    let build = format!(
        "rustc --quiet --locked --profile {profile} --target wasm32-unknown-unknown --package {package} --crate-type cdylib"
    );
    process::artifact(&build, &["--", "-Cstrip=symbols"], file)
}

/// Empty outside a repository.
fn commit() -> String {
    let mut git = process::program("git");
    // In a container the repository often belongs to another user.
    git.args(["-c", "safe.directory=*", "rev-parse", "--short", "HEAD"]);
    process::try_read(git).unwrap_or_default().trim().to_owned()
}

/// One for each profile, so that `serve` can run beside `build`.
fn assets_folder() -> Result<PathBuf, String> {
    Ok(process::root()
        .join("target/page-assets")
        .join(trunk_variable("TRUNK_PROFILE")?))
}

fn trunk_variable(name: &str) -> Result<String, String> {
    env::var(name)
        .map_err(|_| "Trunk calls this command while building the page; run `cargo xtask build` instead".to_owned())
}
