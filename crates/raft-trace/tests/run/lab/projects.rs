//! Creates temporary Go projects that look like a student's course repository, and runs `raft-trace lab` in them.
//!
//! `tests/labs` has one correct Raft for MIT's 6.5840 (`common/raft.go`), three styles of running it (`style.go`), and
//! a Raft for TinyKV. All file names in a `Project` are relative to its Raft package.
//!
//! A *stand-in* is a simulated package that the command substitutes for one of the course's, such as `labrpc`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::toolchains;

const CRATE: &str = env!("CARGO_MANIFEST_DIR");
/// A fake of the course's tester. It imports a package that does not exist, so the command has to remove it.
const TESTER: &str = "package raft\n\nimport \"course/missing\"\n\ntype config struct{ net *missing.Network }\n";
/// In the newest layout, these types come from other packages.
const ALIASES: &str = "package raft\n\nimport (\n\t\"course/raftapi\"\n\t\"course/tester1\"\n)\n\n\
                       type ApplyMsg = raftapi.ApplyMsg\ntype Persister = tester.Persister\n";

/// How the solution's goroutines wait for work. Each style also uses the course's folder layout from different years.
#[derive(Clone, Copy, Debug)]
pub(super) enum Style {
    /// 2020: no module, and relative imports.
    Polling,
    /// 2022 to 2024, with a package of its own that has a dependency and writes a log file.
    Conditions,
    /// 2025 and 2026.
    Channels,
}

pub(super) struct Project {
    root: PathBuf,
    package: PathBuf,
}

impl Project {
    pub(super) fn new(name: &str, style: Style) -> Project {
        let is_recent = matches!(style, Style::Channels);
        let project = Project::empty(name, if is_recent { "src/raft1" } else { "src/raft" });
        project.write("raft.go", &fixture("common/raft.go"));
        project.write("style.go", &fixture(&format!("{style:?}/style.go").to_lowercase()));
        // Neither of these two files compiles, so a test fails if the command tries to build them as they are.
        project.write("raft_test.go", "not even Go");
        project.write(if is_recent { "server.go" } else { "config.go" }, TESTER);
        project.write("types.go", &fixture("common/types.go"));

        match style {
            Style::Polling => project.edit("raft.go", "\"course/", "\"../"),
            Style::Conditions => project.add_module_with_logger(),
            Style::Channels => project.add_module_with_raftapi(),
        }
        project
    }

    /// Makes the project a module with a `logger` package, which depends on a second, local module.
    fn add_module_with_logger(&self) {
        let requires = "require example.com/prefix v1.0.0\n\nreplace example.com/prefix => ../prefix\n";
        self.write("../go.mod", &format!("module course\n\ngo 1.15\n\n{requires}"));
        self.write("config.go", &format!("{TESTER}\nfunc (*config) ingestSnap() {{}}\n"));
        self.write("../logger/logger.go", &fixture("common/logger.go"));
        self.write("../../prefix/go.mod", "module example.com/prefix\n");
        self.write("../../prefix/prefix.go", "package prefix\n\nconst Text = \"raft: \"\n");
    }

    /// Makes the project a module in the 2025 layout, where the shared types are in the package `raftapi`.
    fn add_module_with_raftapi(&self) {
        self.write(
            "../go.mod",
            "module course\n\ngo 1.21\n\nrequire example.com/checker v1.0.3\n",
        );
        let types = fixture("common/types.go").replace("package raft", "package raftapi");
        self.write("../raftapi/raftapi.go", &types);
        self.write("types.go", ALIASES);
        self.write("proxy.go", &TESTER.replace("config", "proxy"));
    }

    pub(super) fn tinykv(name: &str) -> Project {
        let project = Project::empty(name, "raft");
        project.write("../go.mod", "module github.com/pingcap-incubator/tinykv\n\ngo 1.13\n");
        for file in ["raft/raft.go", "proto/pkg/eraftpb/eraftpb.go"] {
            project.write(&format!("../{file}"), &fixture(&format!("tinykv/{file}")));
        }
        project
    }

    /// Adds a student's edited copies of the packages that the stand-ins replace.
    pub(super) fn add_course_packages(&self) {
        for file in [
            "tester1/persister.go",
            "tester1/notes.go",
            "labrpc/labrpc.go",
            "labgob/labgob.go",
        ] {
            self.write(&format!("../{file}"), &fixture(&format!("course/{file}")));
        }
    }

    fn empty(name: &str, package: &str) -> Project {
        let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("lab").join(name);
        let _ = fs::remove_dir_all(&root);
        let package = root.join(package);
        fs::create_dir_all(&package).unwrap();
        Project { root, package }
    }

    pub(super) fn write(&self, name: &str, text: &str) {
        let file = self.package.join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        toolchains::write_source(&file, text);
    }

    pub(super) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.package.join(name)).unwrap()
    }

    /// Replaces every occurrence of `from` in a file. Panics if there is none.
    pub(super) fn edit(&self, name: &str, from: &str, to: &str) {
        let text = self.read(name);
        assert!(text.contains(from), "{name} lacks {from}");
        self.write(name, &text.replace(from, to));
    }

    /// The position, such as `raft.go:12`, of the first line of `raft.go` that has this text.
    pub(super) fn position(&self, text: &str) -> String {
        let index = self.read("raft.go").lines().position(|line| line.contains(text));
        format!("raft.go:{}", index.unwrap() + 1)
    }

    pub(super) fn files(&self) -> BTreeMap<PathBuf, String> {
        files(&self.root)
    }

    /// Runs the command without a network, and expects an exit code and some text. Returns all of its output.
    pub(super) fn expect(&self, flags: &str, code: i32, expected: &str) -> String {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raft-trace"));
        command
            .env("LC_ALL", "C")
            .env("GOPROXY", "off")
            .current_dir(&self.package);
        let output = command.arg("lab").args(flags.split_whitespace()).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(
            output.status.code() == Some(code) && text.contains(expected),
            "lab {flags} in {:?} should say {expected:?}: {}\n{text}",
            self.root,
            output.status
        );
        text
    }
}

/// Runs `go vet` where `cargo xtask check` cannot: the adapter for TinyKV compiles only next to a solution, and the
/// solutions only next to our stand-ins.
pub(super) fn lint() {
    let project = Project::tinykv("lint");
    let lab = Path::new(CRATE).join("../raft-trace-run/src/lab/go");

    // Merge the TinyKV solution and our own Go code into one module. Our `go.mod` overwrites the solution's.
    for (folder, sources) in [(&project.root, project.files()), (&lab, files(&lab))] {
        for (file, text) in sources {
            add_to_lint_module(&project, file.strip_prefix(folder).unwrap(), &text);
        }
    }

    // Add one package for each style of the 6.5840 solution.
    for style in ["polling", "conditions", "channels"] {
        for (folder, file) in [("common", "raft.go"), ("common", "types.go"), (style, "style.go")] {
            let text = fixture(&format!("{folder}/{file}"));
            add_to_lint_module(&project, &Path::new(style).join(file), &text);
        }
    }

    // Add the logger and its dependency where the rewritten imports expect them.
    let logger = fixture("common/logger.go");
    let prefix = "package prefix\n\nconst Text = \"\"\n";
    add_to_lint_module(&project, Path::new("standins/logger/logger.go"), &logger);
    add_to_lint_module(&project, Path::new("standins/prefix/prefix.go"), prefix);

    toolchains::run(&project.root, &["go", "vet", "./..."]);
}

/// Writes a file relative to the project's root, with its imports redirected into the module `rafttrace/lab`.
fn add_to_lint_module(project: &Project, path: &Path, text: &str) {
    let text = text
        .replace("github.com/pingcap-incubator/tinykv", "rafttrace/lab")
        .replace("github.com/golang/protobuf/proto", "rafttrace/lab/standins/proto")
        .replace("example.com/prefix", "rafttrace/lab/standins/prefix")
        .replace("course/", "rafttrace/lab/standins/");
    project.write(&format!("../{}", path.display()), &text);
}

fn fixture(name: &str) -> String {
    fs::read_to_string(Path::new(CRATE).join("tests/labs").join(name)).unwrap()
}

/// Reads all files in a folder and its subfolders.
fn files(folder: &Path) -> BTreeMap<PathBuf, String> {
    let mut texts = BTreeMap::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            texts.extend(files(&path));
        } else {
            let text = fs::read_to_string(&path).unwrap();
            texts.insert(path, text);
        }
    }
    texts
}
