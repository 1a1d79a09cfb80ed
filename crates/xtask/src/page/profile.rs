//! The two ways to build the page. Each has its own folder, so that `serve` can run beside `build`.

use std::fs::{self, File};
use std::path::PathBuf;

use crate::{process, say};

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Profile {
    /// For working on the page.
    Quick,
    /// For visitors.
    Optimized,
}

/// An environment variable's name and value.
pub(crate) type Variable = (&'static str, String);

impl Profile {
    /// Its name in `Cargo.toml`.
    pub(super) fn name(self) -> &'static str {
        match self {
            Profile::Quick => "page-quick",
            Profile::Optimized => "page",
        }
    }

    pub(crate) fn cargo_options(self) -> String {
        format!("--locked --profile {} --target wasm32-unknown-unknown", self.name())
    }

    /// The variable that removes the user's home folder from the source paths in a published program's panic messages.
    /// Every cargo command for this profile must set it, or cargo recompiles everything.
    pub(crate) fn environment(self) -> Option<Variable> {
        let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
        let home = home.or_else(|| Some(std::env::home_dir()?.join(".cargo")))?;
        let sources = home.join("registry").join("src").into_os_string().into_string().ok()?;
        let flag = format!("--remap-path-prefix={sources}=crates");
        // Cargo would take a path with spaces for several flags.
        let applies = self == Profile::Optimized && !sources.contains(' ');
        applies.then_some(("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flag))
    }

    /// Holds the output of each step.
    pub(super) fn folder(self) -> PathBuf {
        process::root().join(match self {
            Profile::Quick => "target/web/quick",
            Profile::Optimized => "target/web/optimized",
        })
    }

    pub(crate) fn page_folder(self) -> PathBuf {
        self.folder().join("page")
    }

    /// Keeps other commands from writing to its folder until the returned file is dropped.
    pub(crate) fn lock(self) -> Result<File, String> {
        let path = self.folder().join("lock");
        let lock = || {
            fs::create_dir_all(self.folder())?;
            let file = File::create(&path)?;
            if file.try_lock().is_err() {
                say::line("waiting for another command to finish building the page");
                file.lock()?;
            }
            Ok(file)
        };
        lock().map_err(|error: std::io::Error| format!("cannot lock {}: {error}", path.display()))
    }
}
