//! `cargo xtask build`: builds the page into `dist/`.
//!
//! The WebAssembly program compiles on one thread. Another builds the helpers (our native build tools) and writes the
//! assets, such as texts and examples. `web/build.mjs` then makes the page from both.
//!
//! The steps write to `target/web/`:
//!
//! - `program` compiles `web`, then runs `playground-bindings` (wasm-bindgen as a library) and, for visitors, wasm-opt.
//! - `assets` writes the texts, and runs `playground-assets` for the examples, colors, sizes and stills.
//! - `bundle` compiles the two small programs, for encodings and experiments, and runs `web/build.mjs`. That script
//!   bundles the scripts and styles, and adds hashes to their names and to `index.html`.
//!
//! The page can also be built with Trunk, which replaces only the step in `program`. Its hooks call the other steps.
//! For `cargo xtask serve`, `web/serve.mjs` serves the result, watches the sources and reloads open tabs.

pub(crate) mod assets;
pub(crate) mod bundle;
pub(crate) mod helpers;
pub(crate) mod profile;
mod program;
mod stamp;

use std::path::PathBuf;
use std::thread;

use crate::files::{self, Files};
use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;
use helpers::Helpers;
use profile::Profile;

pub(crate) fn run(flags: &Flags) -> TaskResult {
    tools::require(tools::FOR_PAGE)?;
    let profile = if flags.get_flag("quick") {
        Profile::Quick
    } else {
        Profile::Optimized
    };
    files::write(&dist_folder(), &build_with(profile)?)?;
    say::line(&format!("\nThe page is in {}.", dist_folder().display()));
    Ok(())
}

/// Builds what visitors get into `dist/`. The tools must be installed.
pub(crate) fn build() -> TaskResult {
    files::write(&dist_folder(), &build_with(Profile::Optimized)?)
}

pub(crate) fn dist_folder() -> PathBuf {
    process::root().join("dist")
}

/// Builds the page into [`Profile::page_folder`] and returns its files. A failed build leaves that folder as it was.
pub(crate) fn build_with(profile: Profile) -> Result<Files, String> {
    say::step(match profile {
        Profile::Quick if profile.page_folder().is_dir() => "rebuilding the page",
        Profile::Quick => "building the page, which takes several minutes the first time",
        Profile::Optimized => "building the optimized page, which takes several minutes",
    });
    let _lock = profile.lock()?;
    let environment = profile.environment();

    let write_assets = || {
        let helpers = Helpers::build()?;
        assets::write(profile, &helpers).map(|()| helpers)
    };
    let (compiled, helpers) = side_by_side(|| program::compile(profile), write_assets)?;
    let (bound, small_programs) = side_by_side(
        || program::bind(profile, &compiled, &helpers),
        || bundle::compile_small_programs(profile, environment.as_slice()),
    )?;

    let staging = profile.folder().join("staging");
    files::write(&staging, &bound)?;
    files::copy(&process::root().join("index.html"), &staging)?;
    bundle::finish(profile, &small_programs, &staging)?;
    let page = files::read(&staging)?;
    files::update(&profile.page_folder(), &page)?;
    Ok(page)
}

fn side_by_side<A, B: Send>(
    first: impl FnOnce() -> Result<A, String>,
    second: impl FnOnce() -> Result<B, String> + Send,
) -> Result<(A, B), String> {
    thread::scope(|scope| {
        let second = scope.spawn(second);
        Ok((first()?, second.join().expect("a step of the build does not panic")?))
    })
}
