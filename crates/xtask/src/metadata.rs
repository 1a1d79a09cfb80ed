//! Lists the project's dependencies. Cargo's packages and the page's npm packages share one type, so that their
//! licenses are checked and collected in the same way.

use std::collections::BTreeSet;
use std::path::PathBuf;

use cargo_metadata::{DependencyKind, MetadataCommand, Node, NodeDep};
use serde_json::Value;

use crate::process;

pub(crate) struct Metadata {
    pub(crate) packages: Vec<Package>,
    /// The resolved dependencies.
    pub(crate) uses: Vec<DependencyEdge>,
}

#[derive(Clone, Default)]
pub(crate) struct Package {
    /// Unique, unlike the name.
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) version: String,
    /// An SPDX expression.
    pub(crate) license: Option<String>,
    pub(crate) authors: Vec<String>,
    /// Where its sources are.
    pub(crate) folder: PathBuf,
    /// Whether it is a member of the workspace.
    pub(crate) is_ours: bool,
    /// The dependencies in its manifest, dev-dependencies included.
    pub(crate) dependencies: Vec<String>,
}

/// An edge in the dependency graph, between two package IDs.
pub(crate) struct DependencyEdge {
    pub(crate) dependent: String,
    pub(crate) dependency: String,
    /// Whether it is used for more than tests and the build script.
    pub(crate) is_normal: bool,
}

impl Metadata {
    /// With the dependencies for all platforms.
    pub(crate) fn read() -> Result<Metadata, String> {
        Metadata::read_with("")
    }

    /// With the dependencies for WebAssembly only.
    pub(crate) fn read_for_page() -> Result<Metadata, String> {
        Metadata::read_with("--filter-platform wasm32-unknown-unknown")
    }

    fn read_with(options: &str) -> Result<Metadata, String> {
        let text = process::read(process::cargo(&format!(
            "metadata --format-version 1 --locked --quiet {options}"
        )))?;
        let metadata = MetadataCommand::parse(text)
            .map_err(|error| format!("cannot read the output of `cargo metadata`: {error}"))?;

        let members = metadata.workspace_members;
        let packages = metadata.packages.into_iter().map(|package| Package {
            is_ours: members.contains(&package.id),
            id: package.id.repr,
            name: package.name.to_string(),
            version: package.version.to_string(),
            license: package.license,
            authors: package.authors,
            folder: package.manifest_path.parent().map(PathBuf::from).unwrap_or_default(),
            dependencies: package
                .dependencies
                .into_iter()
                .map(|dependency| dependency.name)
                .collect(),
        });
        let nodes = metadata.resolve.iter().flat_map(|resolve| &resolve.nodes);
        Ok(Metadata {
            packages: packages.collect(),
            uses: nodes.flat_map(uses).collect(),
        })
    }

    pub(crate) fn ours(&self) -> impl Iterator<Item = &Package> {
        self.packages.iter().filter(|package| package.is_ours)
    }

    /// All direct and indirect dependencies of one of our packages, without those of tests and build scripts.
    pub(crate) fn compiled_into(&self, name: &str) -> impl Iterator<Item = &Package> {
        let start = self.ours().filter(|package| package.name == name);
        let mut to_visit: Vec<&str> = start.map(|package| package.id.as_str()).collect();
        let mut seen = BTreeSet::new();
        while let Some(id) = to_visit.pop() {
            let next = self.uses.iter().filter(|edge| edge.is_normal && edge.dependent == id);
            for edge in next {
                let dependency = edge.dependency.as_str();
                let is_new = seen.insert(dependency);
                if is_new {
                    to_visit.push(dependency);
                }
            }
        }
        let is_seen = move |package: &&Package| seen.contains(package.id.as_str());
        self.packages.iter().filter(is_seen)
    }
}

/// The npm packages that are bundled into the page's scripts.
pub(crate) fn npm_libraries() -> Result<Vec<Package>, String> {
    let web = process::root().join("web");
    let lock =
        std::fs::read(web.join("package-lock.json")).map_err(|error| format!("web/package-lock.json: {error}"))?;
    let lock: Value = serde_json::from_slice(&lock).map_err(|error| format!("web/package-lock.json: {error}"))?;

    let all = lock["packages"].as_object().into_iter().flatten();
    // The entry with an empty path is our own package.
    let libraries = all.filter(|(path, details)| !path.is_empty() && details["dev"] != true);
    let library = |(path, details): (&String, &Value)| Package {
        name: path.replace("node_modules/", ""),
        version: details["version"].as_str().unwrap_or_default().to_owned(),
        license: details["license"].as_str().map(str::to_owned),
        folder: web.join(path),
        ..Package::default()
    };
    Ok(libraries.map(library).collect())
}

fn uses(node: &Node) -> impl Iterator<Item = DependencyEdge> {
    node.deps.iter().map(|NodeDep { pkg, dep_kinds, .. }| DependencyEdge {
        dependent: node.id.repr.clone(),
        dependency: pkg.repr.clone(),
        is_normal: dep_kinds.iter().any(|info| info.kind == DependencyKind::Normal),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_package_is_left_out_of_the_native_tests_by_accident() {
        let metadata = MetadataCommand::new()
            .current_dir(process::root())
            .no_deps()
            .exec()
            .expect("cargo runs this test");
        let packages = metadata.packages.iter();
        let left_out = packages.filter(|package| !metadata.workspace_default_members.contains(&package.id));
        let names: BTreeSet<&str> = left_out.map(|package| package.name.as_str()).collect();
        assert_eq!(names, ["playground-bindings", "web"].into());
    }

    #[test]
    fn metadata_of_this_workspace_is_read() {
        let metadata = Metadata::read().expect("cargo runs this test");
        let xtask = metadata
            .ours()
            .find(|package| package.name == "xtask")
            .expect("a workspace package");
        assert_eq!(xtask.license.as_deref(), Some("MIT OR Apache-2.0"));
        assert!(xtask.dependencies.iter().any(|name| name == "serde_json"));
        let json = metadata.packages.iter().find(|package| package.name == "serde_json");
        let json = json.expect("a dependency");
        assert!(!json.is_ours);
        let edge = |edge: &&DependencyEdge| edge.dependent == xtask.id && edge.dependency == json.id;
        assert!(metadata.uses.iter().find(edge).expect("a resolved edge").is_normal);
    }
}
