//! Tells the scripts in `e2e/` where a browser is, and finds out whether they can drive it.

use std::process::Command;

use super::apt::Package;
use crate::process::{self, TaskResult};

/// Sets the environment variables that `script` needs to launch the browser.
pub(super) fn locate(browser: &Package, script: &mut Command) -> TaskResult {
    // Pass the program's path, if the browser is installed and has a variable for it.
    script.envs(browser.variable.zip(browser.program()));
    // A browser installed as a snap cannot see `/tmp`, where Playwright would put its profile.
    if browser.is_snap() {
        let folder = process::root().join("target/browsers");
        std::fs::create_dir_all(&folder).map_err(|error| format!("cannot create {}: {error}", folder.display()))?;
        script.env("TMPDIR", folder);
    }
    Ok(())
}

/// Checks that Playwright can drive the browser by opening an empty page. Checking the version would not be enough,
/// because Playwright does not document which versions it can drive.
pub(super) fn try_out(browser: &Package, name: &str) -> TaskResult {
    let mut probe = process::program("node");
    locate(browser, probe.args(["e2e/support/probe.mjs", name]))?;
    // The probe prints nothing if the browser works.
    match process::try_read(probe).ok_or("Playwright does not run")?.trim() {
        "" => Ok(()),
        problem => Err(problem.to_owned()),
    }
}
