//! Checks the dependencies between our packages, and what is compiled into the core.

use std::collections::BTreeSet;

use crate::metadata::{Metadata, Package};

/// For each of our packages, the others on which it may depend, dev-dependencies included. Nothing may depend on `web`,
/// `page-assets`, `page-bindings`, `raft-evidence` or `xtask`.
const MAY_USE: &[(&str, &[&str])] = &[
    ("raft-core", &[]),
    ("raft-sim", &["raft-core"]),
    (
        "raft-scenario",
        &["guess-encoding", "playground-text", "raft-core", "raft-sim"],
    ),
    ("guess-encoding", &[]),
    ("playground-text", &[]),
    ("command-text", &["playground-text"]),
    (
        "playground-model",
        &["playground-text", "raft-core", "raft-scenario", "raft-sim"],
    ),
    (
        "playground-view",
        &[
            "playground-model",
            "playground-text",
            "raft-core",
            "raft-scenario",
            "raft-sim",
        ],
    ),
    (
        "playground-picture",
        &["playground-model", "playground-text", "raft-core"],
    ),
    (
        "raft-playground",
        &[
            "guess-encoding",
            "playground-model",
            "playground-picture",
            "playground-text",
            "playground-view",
            "raft-core",
            "raft-scenario",
            "raft-sim",
            "raft-trace-check",
        ],
    ),
    (
        "raft-evidence",
        &[
            "playground-model",
            "playground-text",
            "playground-view",
            "raft-core",
            "raft-experiments",
            "raft-scenario",
            "raft-sim",
        ],
    ),
    ("raft-experiments", &["raft-core", "raft-sim"]),
    ("raft-trace-check", &["playground-text", "raft-core"]),
    (
        "raft-trace-report",
        &["command-text", "playground-text", "raft-trace-check"],
    ),
    (
        "raft-trace-run",
        &[
            "command-text",
            "playground-text",
            "raft-core",
            "raft-sim",
            "raft-trace-check",
            "raft-trace-report",
        ],
    ),
    (
        "raft-trace",
        &[
            "command-text",
            "playground-text",
            "raft-core",
            "raft-scenario",
            "raft-sim",
            "raft-trace-check",
            "raft-trace-report",
            "raft-trace-run",
        ],
    ),
    ("page-assets", &["playground-text", "raft-playground", "raft-scenario"]),
    ("page-bindings", &[]),
    ("web", &["playground-text", "raft-playground"]),
    ("xtask", &[]),
];

/// Packages that are independent of any platform.
const LIBRARIES: &[&str] = &[
    "raft-core",
    "raft-sim",
    "raft-scenario",
    "raft-playground",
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
    let mut problems: Vec<String> = metadata
        .ours()
        .flat_map(|package| forbidden_dependencies(package, metadata))
        .collect();
    problems.extend(unlisted_core_dependencies(metadata));
    problems.extend(uses_of_randomness(metadata));
    problems
}

/// Forbidden dependencies between our packages.
fn forbidden_dependencies(package: &Package, metadata: &Metadata) -> Vec<String> {
    let name = &package.name;
    let Some((_, allowed)) = MAY_USE.iter().find(|(member, _)| member == name) else {
        return vec![format!("`{name}` is missing from MAY_USE")];
    };
    let is_ours = |name: &str| metadata.ours().any(|package| package.name == name);
    let dependencies = package.dependencies.iter().map(String::as_str);
    let wrong = dependencies.filter(|name| is_ours(name) && !allowed.contains(name));
    wrong
        .map(|wrong| format!("`{name}` must not depend on `{wrong}`"))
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
    use crate::metadata::DependencyEdge;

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
                is_ours: MAY_USE.iter().any(|(name, _)| *name == user) || user == "unlisted",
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
        for (name, _) in MAY_USE {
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
                "web: raft-playground, getrandom",
                "raft-playground: raft-sim, raft-core",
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
            &["raft-core: raft-sim*", "raft-sim:"],
            &["`raft-core` must not depend on `raft-sim`"],
        );
        check(
            &["raft-sim: raft-evidence", "raft-evidence:"],
            &["must not depend on `raft-evidence`"],
        );
        check(
            &["xtask: raft-core", "raft-core:"],
            &["`xtask` must not depend on `raft-core`"],
        );
        check(
            &["web: raft-core", "raft-core:"],
            &["`web` must not depend on `raft-core`"],
        );
        check(&["unlisted:"], &["missing from MAY_USE"]);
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
