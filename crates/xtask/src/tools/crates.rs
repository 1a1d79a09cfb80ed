//! Programs that cargo builds from published crates.
//!
//! Each version has its own folder in the user's cache. All clones on a machine share it, and programs of the same name
//! elsewhere stay untouched.

use std::ffi::OsStr;
use std::path::PathBuf;

use super::names_version;
use crate::process::{self, TaskResult};

/// A crate at a pinned version, which installs one or more executables.
pub(super) struct Program {
    /// The name of the crate.
    pub(super) package: &'static str,
    pub(super) version: &'static str,
    /// The programs that it installs, the main one first.
    pub(super) programs: &'static [&'static str],
    /// Further options of `cargo install`, each after a space: they select only what this project needs.
    pub(super) options: &'static str,
    /// Whether the programs support `--version`. If not, only programs in the folder of this version are accepted.
    pub(super) has_version_flag: bool,
}

impl Program {
    /// Whether all executables are installed in the pinned version. `path` is a search path, like `PATH`.
    pub(super) fn is_ready(&self, path: &OsStr) -> bool {
        self.programs.iter().all(|name| self.is_installed(name, path))
    }

    fn is_installed(&self, name: &str, path: &OsStr) -> bool {
        if !self.has_version_flag {
            return process::find(name, self.folder().as_os_str()).is_some();
        }
        let Some(executable) = process::find(name, path) else {
            return false;
        };
        let output = process::try_read(process::program(executable).arg("--version"));
        output.is_some_and(|output| names_version(&output, self.version))
    }

    /// Builds the crate and installs its executables into [`Self::folder`].
    pub(super) fn install(&self) -> TaskResult {
        let cache = cache();
        std::fs::create_dir_all(&cache)
            .map_err(|error| format!("cannot create the folder {}: {error}", cache.display()))?;
        // The same command that the user would type, but installing into the cache.
        let mut command = process::cargo(&self.install_arguments());
        command.args(["--force", "--root"]).arg(self.root());
        // Outside the repository, so that its cargo settings do not apply.
        command.current_dir(cache).env_remove("CARGO_TARGET_DIR");
        // Tools run only for seconds, so a fast build matters more than a fast program.
        command.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0");
        command.env("CARGO_PROFILE_RELEASE_LTO", "off");
        command.env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16");
        command.env("CARGO_PROFILE_RELEASE_DEBUG", "0");
        process::run(&mut command)
    }

    /// The command with which the user can install the crate.
    pub(super) fn by_hand(&self) -> String {
        format!("cargo {}", self.install_arguments())
    }

    fn install_arguments(&self) -> String {
        format!(
            "install {} --version {} --locked{}",
            self.package, self.version, self.options
        )
    }

    /// The folder into which its programs are installed.
    pub(super) fn folder(&self) -> PathBuf {
        self.root().join("bin")
    }

    /// This version's folder in the cache, which `cargo install` gets as `--root`.
    fn root(&self) -> PathBuf {
        let name = format!("{}-{}", self.programs[0], self.version);
        cache().join(name)
    }
}

/// The folder of this project's tools.
fn cache() -> PathBuf {
    cache_of(
        std::env::var_os("XDG_CACHE_HOME").map(PathBuf::from),
        std::env::home_dir(),
    )
}

/// Places the tools under `cache`, else under `home/.cache`, else in the repository. Relative paths are ignored.
fn cache_of(cache: Option<PathBuf>, home: Option<PathBuf>) -> PathBuf {
    let is_usable = |path: &PathBuf| path.is_absolute();
    let home = home.filter(is_usable).map(|home| home.join(".cache"));
    match cache.filter(is_usable).or(home) {
        Some(cache) => cache.join("raft-playground").join("tools"),
        None => process::root().join("target/tools"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_in_another_version_does_not_count() {
        let cargo = |version| Program {
            package: "cargo",
            version,
            programs: &["cargo"],
            options: "",
            has_version_flag: true,
        };
        let text = process::try_read(process::program("cargo").arg("--version"));
        let text = text.expect("cargo runs this test");
        let version = text.split_whitespace().nth(1).expect("a version").to_owned();
        assert!(cargo(version.leak()).is_ready(&process::path()));
        assert!(!cargo("0.0.1").is_ready(&process::path()));
        assert!(!cargo("0.0.1").is_ready(OsStr::new("")));
    }

    #[test]
    fn the_tool_cache_falls_back_to_home_and_then_target() {
        let root = process::root();
        let cache = Some(root.join("cache"));
        let home = Some(root.join("home"));
        let tools_dir = |folder: &str| root.join(folder).join("raft-playground/tools");
        assert_eq!(cache_of(cache, home.clone()), tools_dir("cache"));
        assert_eq!(cache_of(None, home.clone()), tools_dir("home/.cache"));
        assert_eq!(cache_of(Some("relative".into()), home), tools_dir("home/.cache"));
        assert_eq!(cache_of(None, None), root.join("target/tools"));
        assert_eq!(cache_of(None, Some(PathBuf::new())), root.join("target/tools"));
    }
}
