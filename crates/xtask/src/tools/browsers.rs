//! Tells the scripts in `e2e/` where a browser is, and finds out whether they can drive it.

use std::process::Command;

use super::apt::Package;
use crate::process::{self, TaskResult};

pub(super) fn locate(browser: &Package, script: &mut Command) -> TaskResult {
    script.envs(browser.variable.zip(browser.program()));
    if browser.is_snap() {
        let folder = process::root().join("target/browsers");
        std::fs::create_dir_all(&folder).map_err(|error| format!("cannot create {}: {error}", folder.display()))?;
        script.env("TMPDIR", folder);
    }
    Ok(())
}

/// Opens an empty page. A version number would say less: Playwright does not document which versions it can drive.
pub(super) fn try_out(browser: &Package, name: &str) -> TaskResult {
    let mut probe = process::program("node");
    locate(browser, probe.args(["e2e/probe.mjs", name]))?;
    match process::try_read(probe).ok_or("Playwright does not run")?.trim() {
        "" => Ok(()),
        problem => Err(problem.to_owned()),
    }
}
