//! Builds the page's WebAssembly program with cargo, wasm-bindgen and wasm-opt. The page can also be built with Trunk,
//! which reads the same settings from `index.html`; a test keeps the two in step.

use std::path::{Path, PathBuf};

use super::helpers::Helpers;
use super::profile::Profile;
use super::stamp;
use crate::artifacts::Artifacts;
use crate::files::{self, Files};
use crate::process::{self, TaskResult};
use crate::tools;

const WASM_OPT_LEVEL: u8 = 2;
const WASM_OPT_PARAMS: &str =
    "--low-memory-unused --dealign --one-caller-inline-max-function-size=0 --reorder-functions-by-name";

pub(super) fn compile(profile: Profile) -> Result<PathBuf, String> {
    let mut cargo = process::cargo(&format!("build {} --package web", profile.cargo_options()));
    Artifacts::build(cargo.envs(profile.environment()))?.file("web.wasm")
}

/// Runs wasm-bindgen and, for the optimized page, wasm-opt, unless their inputs are unchanged. Returns `web_bg.wasm`
/// and the script that starts it, `web.js`.
pub(super) fn bind(profile: Profile, compiled: &Path, helpers: &Helpers) -> Result<Files, String> {
    let folder = profile.folder().join("program");
    let bindgen = helpers.path("playground-bindings")?;
    // The lock file is an input because it pins the version of wasm-opt.
    let inputs = [
        compiled.to_owned(),
        bindgen.clone(),
        process::root().join("web/package-lock.json"),
    ];
    stamp::refresh(&folder, &inputs, || {
        process::run(process::program(bindgen).arg(compiled).arg(&folder))?;
        match profile {
            Profile::Quick => Ok(()),
            Profile::Optimized => optimize(&folder.join("web_bg.wasm")),
        }
    })?;
    files::read(&folder)
}

fn optimize(program: &Path) -> TaskResult {
    let mut wasm_opt = process::script("wasm-opt");
    wasm_opt.env("PATH", tools::path()).arg(format!("-O{WASM_OPT_LEVEL}"));
    process::run(
        wasm_opt
            .args(WASM_OPT_PARAMS.split(' '))
            .arg(program)
            .arg("-o")
            .arg(program),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trunk_gets_the_same_settings() {
        let html = std::fs::read_to_string(process::root().join("index.html")).expect("the repository");
        assert_eq!(
            html.matches("data-trunk").count(),
            1,
            "add other files in web/build.mjs"
        );
        for setting in [
            format!(r#"data-cargo-profile-dev="{}""#, Profile::Quick.name()),
            format!(r#"data-cargo-profile-release="{}""#, Profile::Optimized.name()),
            format!(r#"data-wasm-opt="{WASM_OPT_LEVEL}""#),
            format!(r#"data-wasm-opt-params="{WASM_OPT_PARAMS}""#),
        ] {
            assert!(html.contains(&setting), "index.html lacks {setting}");
        }
    }
}
