//! The hooks that `Trunk.toml` calls, and CI's test of the page that Trunk builds.
//!
//! Trunk downloads `wasm-bindgen` and `wasm-opt` unless they are on the `PATH`.

use std::env;
use std::path::Path;

use crate::flags::Flags;
use crate::page::helpers::Helpers;
use crate::page::profile::Profile;
use crate::page::{assets, bundle};
use crate::process::{self, TaskResult};
use crate::{browser, say, tools};

/// `cargo xtask prepare` runs before Trunk compiles the program.
pub(crate) fn prepare(_: &Flags) -> TaskResult {
    tools::require(tools::FOR_PAGE)
}

/// `cargo xtask assets` runs while Trunk compiles the program.
pub(crate) fn write_assets(_: &Flags) -> TaskResult {
    let profile = profile()?;
    let _lock = profile.lock()?;
    assets::write(profile, &Helpers::build_for_assets()?)
}

/// `cargo xtask finish` runs afterwards. It inherits the environment in which Trunk has compiled the program.
pub(crate) fn finish(_: &Flags) -> TaskResult {
    let profile = profile()?;
    let _lock = profile.lock()?;
    let small_programs = bundle::compile_small_programs(profile, &[])?;
    bundle::finish(
        profile,
        &small_programs,
        Path::new(&trunk_variable("TRUNK_STAGING_DIR")?),
    )
}

/// `cargo xtask test-trunk` builds the page with Trunk and runs the `first-visit` browser test on it.
pub(crate) fn test(_: &Flags) -> TaskResult {
    tools::require(&[tools::FOR_PAGE, tools::FOR_CHROMIUM].concat())?;
    tools::require(&[&tools::TRUNK, &tools::WASM_BINDGEN])?;
    say::step("building the page with Trunk");
    // Trunk passes `--offline` on to cargo.
    process::run(process::cargo("fetch --locked --quiet"))?;
    let page = process::root().join("target/trunk");
    let mut trunk = process::program("trunk");
    trunk
        .args([
            "build",
            "--release",
            "--locked",
            "--offline",
            "--skip-version-check",
            "--dist",
        ])
        .arg(&page);
    // Trunk rejects NO_COLOR=1.
    trunk.env("PATH", tools::path()).env_remove("NO_COLOR");
    process::run(trunk.envs(Profile::Optimized.environment()))?;
    let mut journey = browser::command("test")?;
    process::run(
        journey
            .env("PLAYGROUND_DIST", page)
            .args(["--", "--project=chromium", "journeys/first-visit"]),
    )
}

fn profile() -> Result<Profile, String> {
    Ok(match trunk_variable("TRUNK_PROFILE")?.as_str() {
        "release" => Profile::Optimized,
        _ => Profile::Quick,
    })
}

fn trunk_variable(name: &str) -> Result<String, String> {
    env::var(name)
        .map_err(|_| "Trunk calls this command while building the page; run `cargo xtask build` instead".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `trunk serve` refuses to start if a watched path does not exist.
    #[test]
    fn a_fresh_clone_has_every_watched_path() {
        let settings = std::fs::read_to_string(process::root().join("Trunk.toml")).expect("the repository");
        let (_, rest) = settings.split_once("[watch]").expect("a section");
        let (section, _) = rest.split_once("\n[").expect("another section");
        // Every second piece is the inside of a quoted string.
        for path in section.split('"').skip(1).step_by(2) {
            assert!(
                process::root().join(path).exists() && !path.contains("node_modules"),
                "{path}"
            );
        }
    }
}
