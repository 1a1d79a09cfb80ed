//! The last step of the page's build. It adds the lazily loaded WebAssembly programs, the scripts and the licenses.

use std::path::{Path, PathBuf};

use super::assets;
use super::profile::{Profile, Variable};
use crate::artifacts::Artifacts;
use crate::process::{self, TaskResult};
use crate::{files, notices};

/// The packages that the page loads on first use, as programs of their own.
const SMALL_PROGRAMS: [&str; 2] = ["raft-experiments", "playground-encoding"];

/// `environment` is what the main program was compiled with, so that the small ones can reuse its core and simulator.
pub(crate) fn compile_small_programs(profile: Profile, environment: &[Variable]) -> Result<Vec<PathBuf>, String> {
    let compile = |package: &str| {
        let options = profile.cargo_options();
        let mut cargo = process::cargo(&format!(
            "rustc --quiet {options} --package {package} --crate-type cdylib"
        ));
        let built = Artifacts::build_with(cargo.envs(environment.iter().cloned()), &["--", "-Cstrip=symbols"])?;
        built.file(&format!("{}.wasm", package.replace('-', "_")))
    };
    SMALL_PROGRAMS.into_iter().map(compile).collect()
}

/// Completes a folder that has `index.html` and the main program. The assets must have been written.
pub(crate) fn finish(profile: Profile, small_programs: &[PathBuf], page: &Path) -> TaskResult {
    for program in small_programs {
        files::copy(program, page)?;
    }
    let mut build = process::program("node");
    build.arg("web/build.mjs").arg(page).arg(assets::folder(profile));
    process::run(build.args([env!("CARGO_PKG_VERSION"), &commit()]))?;
    notices::write(page)
}

/// The current commit's short hash, or an empty string outside a repository.
pub(crate) fn commit() -> String {
    let mut git = process::program("git");
    // In a container the repository often belongs to another user.
    git.args(["-c", "safe.directory=*", "rev-parse", "--short", "HEAD"]);
    process::try_read(git).unwrap_or_default().trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// If the features of any dependency differ, cargo compiles the simulator once for each program.
    #[test]
    fn the_experiments_reuse_the_simulator_of_the_page() {
        let dependencies = |package| {
            let tree = "tree --locked --target wasm32-unknown-unknown --edges normal --prefix none --format {p}[{f}]";
            process::read(process::cargo(tree).args(["--package", package])).expect("cargo runs this test")
        };
        let page = dependencies("web");
        // The first line is the package itself.
        for dependency in dependencies("raft-experiments").lines().skip(1) {
            assert!(page.contains(dependency), "the page does not use {dependency}");
        }
    }
}
