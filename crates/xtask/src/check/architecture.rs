//! Checks the dependencies between our packages, and what is compiled into the core.

use std::collections::BTreeSet;

use crate::metadata::Metadata;

/// A package, another that must never be compiled into it, even indirectly, and why. Cargo itself rejects cycles.
const NEVER_IN: &[(&str, &str, &str)] = &[
    ("web", "raft-trace-text", "visitors would download the command's texts"),
    ("web", "raft-experiments", "the experiments are a separate download"),
    (
        "playground-picture",
        "playground-view",
        "the picture draws only the model",
    ),
    ("raft-trace-check", "raft-sim", "a trace is judged without a simulator"),
];

/// Packages that are independent of any platform.
const LIBRARIES: &[&str] = &[
    "raft-core",
    "raft-sim",
    "raft-scenario",
    "playground-session",
    "raft-trace-check",
    "raft-trace-report",
    "raft-trace-run",
    "raft-trace",
    "raft-experiments",
];

/// Dependencies that may be compiled into raft-core. They must build without the standard library.
const CORE_MAY_USE: &[&str] = &[];

/// The crate for the operating system's random numbers. Only the page may use it; everything else takes a seed.
const RANDOMNESS: &str = "getrandom";

pub(super) fn problems(metadata: &Metadata) -> Vec<String> {
    let mut problems = forbidden_dependencies(metadata);
    problems.extend(unlisted_core_dependencies(metadata));
    problems.extend(uses_of_randomness(metadata));
    problems
}

fn forbidden_dependencies(metadata: &Metadata) -> Vec<String> {
    let broken = NEVER_IN
        .iter()
        .filter(|(package, other, _)| compiled_into(package, metadata).contains(*other));
    broken
        .map(|(package, other, why)| format!("`{other}` must not be compiled into `{package}`: {why}"))
        .collect()
}

fn unlisted_core_dependencies(metadata: &Metadata) -> Vec<String> {
    let compiled = compiled_into("raft-core", metadata);
    let wrong = compiled
        .into_iter()
        .filter(|name| !CORE_MAY_USE.contains(&name.as_str()));
    wrong
        .map(|wrong| format!("`{wrong}` is compiled into `raft-core`, but CORE_MAY_USE does not list it"))
        .collect()
}

fn uses_of_randomness(metadata: &Metadata) -> Vec<String> {
    let mut problems = Vec::new();
    for package in metadata.ours().filter(|package| package.name != "web") {
        if package.dependencies.iter().any(|name| name == RANDOMNESS) {
            problems.push(format!("`{}` depends on `{RANDOMNESS}`; only `web` may", package.name));
        }
    }
    for library in LIBRARIES {
        if compiled_into(library, metadata).contains(RANDOMNESS) {
            problems.push(format!(
                "`{RANDOMNESS}` is compiled into `{library}`, which must take seeds as arguments"
            ));
        }
    }
    problems
}

fn compiled_into(name: &str, metadata: &Metadata) -> BTreeSet<String> {
    let packages = metadata.compiled_into(name);
    packages.map(|package| package.name.clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metadata::{DependencyEdge, Package};

    /// Each line is a package and its dependencies, as in `raft-sim: raft-core, proptest*`. `*` marks a dev-dependency.
    fn workspace(lines: &[&str]) -> Metadata {
        let mut metadata = Metadata {
            packages: Vec::new(),
            uses: Vec::new(),
        };
        for line in lines {
            let (user, used) = line.split_once(':').expect("a colon");
            let used = used.split(',').map(str::trim).filter(|name| !name.is_empty());
            let used: Vec<&str> = used.collect();
            let dependencies = used.iter().map(|name| name.trim_end_matches('*').to_owned());
            metadata.packages.push(Package {
                id: user.to_owned(),
                name: user.to_owned(),
                is_ours: user.starts_with("raft-")
                    || user.starts_with("playground-")
                    || ["web", "xtask"].contains(&user),
                dependencies: dependencies.collect(),
                ..Package::default()
            });
            metadata.uses.extend(used.iter().map(|name| DependencyEdge {
                dependent: user.to_owned(),
                dependency: name.trim_end_matches('*').to_owned(),
                is_normal: !name.ends_with('*'),
            }));
        }
        metadata
    }

    fn check(lines: &[&str], expected: &[&str]) {
        let problems = problems(&workspace(lines));
        assert_eq!(problems.len(), expected.len(), "{problems:#?}");
        for (problem, expected) in problems.iter().zip(expected) {
            assert!(problem.contains(expected), "expected {expected}, got {problem}");
        }
    }

    #[test]
    fn this_workspace_has_no_problems() {
        let metadata = Metadata::read().expect("cargo runs this test");
        assert_eq!(problems(&metadata), Vec::<String>::new());
        for name in NEVER_IN.iter().flat_map(|(package, other, _)| [package, other]) {
            assert!(
                metadata.ours().any(|package| package.name == *name),
                "{name} does not exist"
            );
        }
    }

    #[test]
    fn allowed_dependencies_are_accepted() {
        check(
            &[
                "web: playground-session, getrandom",
                "playground-session: raft-sim, raft-core",
                "raft-evidence: raft-sim, raft-core, rand",
                "raft-sim: raft-core, proptest*",
                "raft-core:",
                "xtask: serde_json",
                "rand: getrandom",
                "proptest: getrandom",
                "getrandom:",
                "serde_json:",
            ],
            &[],
        );
    }

    #[test]
    fn forbidden_dependencies_are_reported() {
        check(
            &[
                "web: playground-session",
                "playground-session: raft-trace-text",
                "raft-trace-text:",
            ],
            &["`raft-trace-text` must not be compiled into `web`"],
        );
        check(&["web: raft-trace-text*", "raft-trace-text:"], &[]);
    }

    #[test]
    fn indirect_dependencies_of_the_core_are_found() {
        check(
            &["raft-core: bytes", "bytes: memchr", "memchr:"],
            &["`bytes` is compiled", "`memchr` is compiled"],
        );
        check(&["raft-core: proptest*", "proptest:"], &[]);
    }

    #[test]
    fn only_the_page_may_use_random_numbers_of_the_platform() {
        check(
            &["raft-sim: rand", "rand: getrandom", "getrandom:"],
            &["compiled into `raft-sim`"],
        );
        check(&["raft-evidence: getrandom", "getrandom:"], &["only `web` may"]);
    }
}
