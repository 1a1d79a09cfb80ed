//! The toolchains that the tests of `raft-trace` need for its helpers and servers in other languages. No command
//! installs them.
//!
//! Those tests are marked `#[ignore]`, so they never pass without running. The end of a test's name says which
//! toolchain it needs.

use crate::process::{self, TaskResult};
use crate::{native, say};

pub(crate) struct Toolchain {
    name: &'static str,
    /// It is installed if one of these commands succeeds.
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

/// The arguments of `cargo test` that select the ignored tests. They name no package, so that cargo reuses the build
/// of the native tests.
const IGNORED_TESTS: &str = "--quiet --test integration -- --ignored";

impl Toolchain {
    /// Why its tests cannot run, if they cannot.
    pub(crate) fn absence(&self) -> Option<String> {
        let succeeds = |probe: &&str| {
            let (program, words) = probe.split_once(' ').unwrap_or((probe, ""));
            process::try_read(process::program(program).args(words.split(' '))).is_some()
        };
        if self.probes.iter().any(succeeds) {
            return None;
        }
        Some(format!("{} is not installed", self.name))
    }

    pub(crate) fn test(&self) -> TaskResult {
        say::step(&format!("running the tests that need {}", self.name));
        let list = process::read(native::cargo_test(IGNORED_TESTS).args(["--list", "--format=terse"]))?;
        let mut tests = native::cargo_test(IGNORED_TESTS);
        tests.arg("--exact").args(self.tests_in(&list)?);
        native::run(tests)
    }

    /// Selects its tests from a list of the ignored tests. No test may be left without a toolchain.
    fn tests_in<'a>(&self, list: &'a str) -> Result<Vec<&'a str>, String> {
        let names = list.lines().filter_map(|line| line.strip_suffix(": test"));
        let has_toolchain = |name: &&str| {
            [PYTHON, GO, GO_FOR_LABS, JAVA]
                .iter()
                .any(|toolchain| name.ends_with(toolchain.suffix))
        };
        if let Some(name) = names.clone().find(|name| !has_toolchain(name)) {
            return Err(format!(
                "`{name}` is ignored, but its name does not end in a toolchain's name"
            ));
        }
        let own: Vec<&str> = names.filter(|name| name.ends_with(self.suffix)).collect();
        if own.is_empty() {
            return Err(format!("no ignored test has a name ending in `{}`", self.suffix));
        }
        Ok(own)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_toolchain_has_tests_and_each_ignored_test_has_a_toolchain() {
        let list = "helper_in_go: test\nprograms::server_in_python: test\n";
        assert_eq!(GO.tests_in(list), Ok(vec!["helper_in_go"]));
        assert_eq!(
            JAVA.tests_in(list),
            Err("no ignored test has a name ending in `_in_java`".to_owned())
        );
        let reason = GO.tests_in("helper_in_go: test\nslow: test\n").unwrap_err();
        assert!(reason.starts_with("`slow` is ignored"), "{reason}");
    }
}
