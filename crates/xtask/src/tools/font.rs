//! Finds out whether browsers have a font.

use super::apt::Package;
use crate::process;

/// Asks fontconfig for a font that matches `pattern` or, if its commands are not installed, looks for `package`.
pub(super) fn is_installed(pattern: &str, package: &Package) -> bool {
    // macOS and Windows come with Arial and a Chinese font.
    if !cfg!(target_os = "linux") {
        return true;
    }
    match process::try_read(process::program("fc-list").arg(pattern)) {
        Some(fonts) => !fonts.trim().is_empty(),
        None => package.is_installed(),
    }
}
