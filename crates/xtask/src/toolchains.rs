//! The toolchains that the tests of `raft-trace` need for its helpers and servers in other languages. No command
//! installs them.
//!
//! Those tests are marked `#[ignore]`, so they never pass without running. The end of a test's name says which
//! toolchain it needs.

use crate::process;

pub(crate) struct Toolchain {
    pub(crate) name: &'static str,
    /// The toolchain is installed if one of these commands succeeds.
    probes: &'static [&'static str],
    /// How the names of its tests end.
    pub(crate) suffix: &'static str,
}

pub(crate) const PYTHON: Toolchain = Toolchain {
    name: "Python",
    probes: &["python3 --version", "python --version"],
    suffix: "_in_python",
};

pub(crate) const GO: Toolchain = Toolchain {
    name: "Go",
    probes: &["go version"],
    suffix: "_in_go",
};

/// For `raft-trace lab`, which builds solutions to the Raft labs of university courses.
pub(crate) const GO_FOR_LABS: Toolchain = Toolchain {
    name: "Go 1.21 or later",
    // The `slices` package was added in Go 1.21.
    probes: &["go list slices"],
    suffix: "_in_a_lab",
};

pub(crate) const JAVA: Toolchain = Toolchain {
    name: "Java",
    probes: &["javac -version"],
    suffix: "_in_java",
};

#[cfg(test)]
pub(crate) const ABSENT: Toolchain = Toolchain {
    name: "Cobol",
    probes: &["no-such-program --version"],
    suffix: "_in_cobol",
};

const ALL: [Toolchain; 4] = [PYTHON, GO, GO_FOR_LABS, JAVA];

impl Toolchain {
    /// The reason to skip this toolchain's tests, or `None` if it is installed.
    pub(crate) fn absence(&self) -> Option<String> {
        if self.probes.iter().copied().any(succeeds) {
            return None;
        }
        Some(format!("{} is not installed", self.name))
    }

    /// Selects this toolchain's tests from the list of ignored tests, whose lines look like `helper_in_go: test`.
    /// Fails if there are none, or if some test belongs to no toolchain and would therefore never run.
    pub(crate) fn tests_in<'a>(&self, list: &'a str) -> Result<Vec<&'a str>, String> {
        let mut own = Vec::new();
        for name in list.lines().filter_map(|line| line.strip_suffix(": test")) {
            if !ALL.iter().any(|toolchain| name.ends_with(toolchain.suffix)) {
                return Err(format!(
                    "`{name}` is ignored, but its name does not end in a toolchain's name"
                ));
            }
            if name.ends_with(self.suffix) {
                own.push(name);
            }
        }
        if own.is_empty() {
            return Err(format!("no ignored test has a name ending in `{}`", self.suffix));
        }
        Ok(own)
    }
}

/// Runs a command line such as `go version`, and returns whether it succeeded.
fn succeeds(command: &str) -> bool {
    let (program, arguments) = command.split_once(' ').unwrap_or((command, ""));
    process::try_read(process::program(program).args(arguments.split(' '))).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIST: &str = "helper_in_go: test\nprograms::server_in_python: test\n";

    #[test]
    fn a_toolchain_selects_its_tests_by_suffix() {
        assert_eq!(GO.tests_in(LIST), Ok(vec!["helper_in_go"]));
    }

    #[test]
    fn a_toolchain_without_tests_is_an_error() {
        assert_eq!(
            JAVA.tests_in(LIST),
            Err("no ignored test has a name ending in `_in_java`".to_owned())
        );
    }

    #[test]
    fn an_ignored_test_without_a_toolchain_is_an_error() {
        let reason = GO.tests_in("helper_in_go: test\nslow: test\n").unwrap_err();
        assert!(reason.starts_with("`slow` is ignored"), "{reason}");
    }
}
