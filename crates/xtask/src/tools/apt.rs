//! Packages of Debian and Ubuntu. They are installed only if the user is root.
//!
//! Other users can install the program themselves and name it in an environment variable.
//!
//! On Ubuntu, a browser's package only installs a script that starts a snap. If the snap is missing, that script is a
//! *stub*: it is on the PATH but does not count as installed.

use std::ffi::OsString;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::Once;

use crate::process::{self, TaskResult};

pub(super) struct Package {
    /// Its names in different releases of Debian and Ubuntu. The first one that apt offers is installed.
    pub(super) names: &'static [&'static str],
    /// Alternative names of its program, or absolute paths; empty for a package without programs.
    pub(super) programs: &'static [&'static str],
    /// The environment variable that names the program if it is not on the PATH.
    pub(super) variable: Option<&'static str>,
}

impl Package {
    /// The program from the environment variable, or else the first one on the PATH.
    pub(super) fn program(&self) -> Option<OsString> {
        let named = self.variable.and_then(std::env::var_os).filter(|name| !name.is_empty());
        let path = process::path();
        let mut found = self.programs.iter().filter_map(|program| process::find(program, &path));
        named.or_else(|| found.find(|program| !is_stub(program)).map(Into::into))
    }

    /// Whether the program is a snap, as on Ubuntu. Snaps see no files in `/tmp`.
    pub(super) fn is_snap(&self) -> bool {
        self.program().is_some_and(|program| is_snap(Path::new(&program)))
    }

    pub(super) fn install(&self) -> TaskResult {
        update();
        process::run(apt_get().args(["install", "--yes", "--no-install-recommends", self.offered_name()]))?;
        if self.has_stub() && self.program().is_none() {
            Err("the package is only a wrapper for a snap that is not installed".to_owned())
        } else {
            Ok(())
        }
    }

    /// Tells the user how to install the package.
    pub(super) fn by_hand(&self) -> String {
        let install = if self.has_stub() {
            // For example, the snap for `firefox-esr` is `firefox`.
            let snap = self.names[0].split('-').next().unwrap_or_default();
            format!("sudo snap install {snap}")
        } else if process::find("apt-get", &process::path()).is_some() {
            format!("sudo apt-get update && sudo apt-get install {}", self.offered_name())
        } else {
            "install the current version".to_owned()
        };
        self.or_variable(&install)
    }

    /// Extends advice with the option of setting the environment variable, if there is one.
    pub(super) fn or_variable(&self, advice: &str) -> String {
        match self.variable {
            Some(variable) => format!("{advice}, or set {variable} to the program's path"),
            None => advice.to_owned(),
        }
    }

    fn has_stub(&self) -> bool {
        let mut found = self
            .programs
            .iter()
            .filter_map(|program| process::find(program, &process::path()));
        found.any(|program| is_stub(&program))
    }

    /// The first of `names` that apt can install. Defaults to the first name.
    fn offered_name(&self) -> &'static str {
        let is_offered = |name: &&str| {
            let mut policy = process::program("apt-cache");
            process::try_read(policy.args(["policy", name]).env("LC_ALL", "C")).is_some_and(|text| has_candidate(&text))
        };
        self.names.iter().copied().find(is_offered).unwrap_or(self.names[0])
    }

    pub(super) fn is_installed(&self) -> bool {
        let mut query = process::program("dpkg-query");
        query.args(["--show", "--showformat=${db:Status-Status}", self.offered_name()]);
        process::try_read(&mut query).is_some_and(|status| status == "installed")
    }
}

/// Whether the output of `apt-cache policy` names a version to install.
fn has_candidate(policy: &str) -> bool {
    let mut candidates = policy
        .lines()
        .filter_map(|line| line.trim().strip_prefix("Candidate: "));
    candidates.any(|version| version != "(none)")
}

/// A link to the program `snap`, or Ubuntu's script that starts one.
fn is_snap(program: &Path) -> bool {
    let is_link = std::fs::canonicalize(program).is_ok_and(|target| target.ends_with("bin/snap"));
    is_link || snap_started_by(program).is_some()
}

/// Whether it is Ubuntu's script that starts a snap, and that snap is not installed, as in containers.
fn is_stub(program: &Path) -> bool {
    snap_started_by(program).is_some_and(|snap| !snap.exists())
}

/// The path under `/snap/bin/` that the first 4 KiB of a script mention, if any.
fn snap_started_by(script: &Path) -> Option<PathBuf> {
    let mut beginning = Vec::new();
    std::fs::File::open(script)
        .ok()?
        .take(4_096)
        .read_to_end(&mut beginning)
        .ok()?;
    let text = String::from_utf8_lossy(&beginning);
    let mut words = text.split(|letter: char| letter.is_whitespace() || "\"';)".contains(letter));
    words.find(|word| word.contains("/snap/bin/")).map(PathBuf::from)
}

pub(super) fn can_install() -> bool {
    process::find("apt-get", &process::path()).is_some() && is_root()
}

fn is_root() -> bool {
    process::try_read(process::program("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}

/// Fetches the package lists, once. Ignores failures, because the installation may work with old lists.
fn update() {
    static UPDATED: Once = Once::new();
    UPDATED.call_once(|| {
        let _ = process::run(apt_get().arg("update"));
    });
}

fn apt_get() -> std::process::Command {
    let mut command = process::program("apt-get");
    command.arg("--quiet").env("DEBIAN_FRONTEND", "noninteractive");
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_and_replaced_packages_are_not_offered() {
        assert!(has_candidate("xvfb:\n  Installed: (none)\n  Candidate: 2:21.1.7-3\n"));
        assert!(!has_candidate(
            "webkit2gtk-driver:\n  Installed: (none)\n  Candidate: (none)\n"
        ));
        assert!(!has_candidate(""));
    }

    #[cfg(unix)]
    #[test]
    fn a_script_without_its_snap_is_not_installed() {
        let folder = process::root().join("target/test-stub");
        let script = folder.join("chromium");
        let snap = folder.join("snap/bin/chromium");
        let text = format!(
            "#!/bin/sh\nif ! [ -x {0} ]; then exit 1; fi\nexec {0} \"$@\"\n",
            snap.display()
        );
        let mut files = crate::files::Files::from([("chromium".to_owned(), text.into_bytes())]);
        crate::files::write(&folder, &files).expect("a writable folder");
        assert!(is_stub(&script));
        files.insert("snap/bin/chromium".to_owned(), Vec::new());
        crate::files::write(&folder, &files).expect("a writable folder");
        assert!(!is_stub(&script));
    }

    #[test]
    fn scripts_that_start_a_snap_are_recognised() {
        let script = process::root().join("target/test-snap");
        let check = |text: &str, expected: bool| {
            std::fs::write(&script, text).expect("a writable folder");
            assert_eq!(is_snap(&script), expected, "{text}");
        };
        check("#!/bin/sh\nexec /snap/bin/firefox \"$@\"\n", true);
        check("#!/bin/sh\nexec /usr/lib/firefox/firefox \"$@\"\n", false);
        std::fs::remove_file(&script).expect("the script exists");
        assert!(!is_snap(&script));
    }
}
