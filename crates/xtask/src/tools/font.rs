//! Finds out whether browsers can draw Chinese.

use super::apt::Package;
use crate::process;

/// Asks fontconfig or, if its commands are not installed, looks for `package`.
pub(super) fn has_chinese(package: &Package) -> bool {
    // macOS and Windows come with such fonts.
    if !cfg!(target_os = "linux") {
        return true;
    }
    match process::try_read(process::program("fc-list").arg(":lang=zh-cn")) {
        Some(fonts) => !fonts.trim().is_empty(),
        None => package.is_installed(),
    }
}
