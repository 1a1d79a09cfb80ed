//! npm packages, in the versions of their lock file.

use std::path::PathBuf;

use crate::process::{self, TaskResult};

/// A folder of the repository with a `package-lock.json`.
pub(super) struct Folder(pub(super) &'static str);

impl Folder {
    /// Whether the packages of the current lock file are completely installed.
    ///
    /// `install` copies the lock file into `node_modules` at the end. `npm ci` deletes that folder first, so the copy
    /// is missing after an interrupted installation.
    pub(super) fn is_ready(&self) -> bool {
        let lock = std::fs::read(self.path().join("package-lock.json"));
        let installed = std::fs::read(self.installed_lock());
        matches!((lock, installed), (Ok(lock), Ok(installed)) if lock == installed)
    }

    pub(super) fn install(&self) -> TaskResult {
        let lock = self.path().join("package-lock.json");
        if !lock.is_file() {
            return Err(format!("{} does not exist", lock.display()));
        }
        process::run(process::npm(self.0, "ci"))?;
        std::fs::copy(&lock, self.installed_lock())
            .map_err(|error| format!("cannot copy {}: {error}", lock.display()))?;
        Ok(())
    }

    /// The command with which the user can install the packages.
    pub(super) fn by_hand(&self) -> String {
        format!("cd {} && npm ci", self.0)
    }

    /// The folder that holds the packages' executables.
    pub(super) fn programs(&self) -> PathBuf {
        self.path().join("node_modules/.bin")
    }

    fn installed_lock(&self) -> PathBuf {
        self.path().join("node_modules/.installed-package-lock.json")
    }

    fn path(&self) -> PathBuf {
        process::root().join(self.0)
    }
}
