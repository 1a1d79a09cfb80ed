//! Targets and components of the Rust toolchain, installed by rustup.
//!
//! Listing them in `rust-toolchain.toml` is not enough, because some environments disable rustup's automatic
//! installation. If installing fails, `by_hand` gives the command for the user to run.

use std::path::Path;

use crate::process::{self, TaskResult};

pub(super) struct RustTarget(pub(super) &'static str);

impl RustTarget {
    pub(super) fn is_ready(&self) -> bool {
        // Asks rustc, because the toolchain may have been installed without rustup.
        let sysroot = process::try_read(process::program("rustc").args(["--print", "sysroot"]));
        let has_libraries = |sysroot: String| {
            Path::new(sysroot.trim())
                .join("lib/rustlib")
                .join(self.0)
                .join("lib")
                .is_dir()
        };
        sysroot.is_some_and(has_libraries)
    }

    pub(super) fn install(&self) -> TaskResult {
        process::run(process::program("rustup").args(["target", "add", self.0]))
    }

    pub(super) fn by_hand(&self) -> String {
        format!("rustup target add {}", self.0)
    }
}

/// A program that belongs to the toolchain.
pub(super) struct Component(pub(super) &'static str);

impl Component {
    pub(super) fn is_ready(&self) -> bool {
        // The component `rustfmt` provides `cargo fmt`, and `clippy` provides `cargo clippy`.
        let command = self.0.trim_start_matches("rust");
        process::try_read(process::cargo(&format!("{command} --version"))).is_some()
    }

    pub(super) fn install(&self) -> TaskResult {
        process::run(process::program("rustup").args(["component", "add", self.0]))
    }

    pub(super) fn by_hand(&self) -> String {
        format!("rustup component add {}", self.0)
    }
}
