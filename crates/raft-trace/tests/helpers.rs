//! Each helper writes a run that can be read. `cargo xtask libraries` runs the one for openraft.
//!
//! A helper is a short file in `helpers/` that users copy into their own Raft to write traces. `tests/programs` has
//! programs that use them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use raft_trace::Role;

use crate::toolchains;

#[path = "../helpers/trace.rs"]
#[allow(unreachable_pub, reason = "it is written for other programs")]
mod helper;

/// The source files in a folder, without what Python or Finder leave there.
fn files(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let paths = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path());
    let files: Vec<PathBuf> = paths.filter(|path| path.extension().is_some()).collect();
    assert!(!files.is_empty(), "{} is empty", folder.display());
    files
}

/// A folder with the helpers and the programs that use them.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("helpers").join(name);
    fs::create_dir_all(&folder).unwrap();
    for file in [files("helpers"), files("tests/programs")].concat() {
        let text = fs::read_to_string(&file).unwrap();
        toolchains::write_source(&folder.join(file.file_name().unwrap()), &text);
    }
    folder
}

/// Runs a program that writes the given number of events. In the second one, server 7 leads term 3.
fn check(folder: &Path, words: &[&str], events: usize) {
    let file = folder.join("trace.jsonl");
    fs::write(&file, "").unwrap();
    let mut command = Command::new(words[0]);
    command.args(&words[1..]).current_dir(folder).env("RAFT_TRACE", &file);
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");

    let text = fs::read_to_string(file).unwrap();
    assert!(text.lines().last().unwrap().starts_with(r#"{"end":"#), "{text}");
    let trace = raft_trace::read(text.as_bytes()).unwrap();
    assert_eq!(trace.skipped, [], "{text}");
    let [run] = &trace.runs[..] else { panic!("{text}") };
    assert_eq!(run.name.as_deref(), Some("my test"));
    assert_eq!(run.history.events().len(), events);
    assert_eq!(run.history.servers(), ["7"]);

    let state = run.history.state(2);
    let server = &state.servers()[0];
    assert_eq!(server.role, Role::Leader);
    assert_eq!(server.term, Some(3));
    assert_eq!(server.log.last_index(), 3);
}

#[test]
fn helpers_are_short_and_in_the_manual() {
    for file in files("helpers") {
        let link = format!("helpers/{})", file.file_name().unwrap().display());
        assert!(include_str!("../../../docs/traces.md").contains(&link), "{link}");
        assert!(fs::read_to_string(&file).unwrap().lines().count() < 60, "{link}");
    }
}

#[test]
fn helper_in_rust() {
    // The test starts itself as a child with this variable: setting it here would race with other threads.
    if std::env::var_os("RAFT_TRACE").is_some_and(|file| Path::new(&file).starts_with(env!("CARGO_TARGET_TMPDIR"))) {
        let _run = helper::Run::begin("my test");
        helper::trace(7, r#""event":"start""#);
        helper::trace(7, r#""role":"leader","term":3,"log":[1,1,3]"#);
        return;
    }
    let program = std::env::current_exe().unwrap();
    check(
        &folder("rust"),
        &[program.to_str().unwrap(), "--exact", "helpers::helper_in_rust"],
        2,
    );
}

#[test]
#[ignore = "needs Go"]
fn helpers_in_go() {
    let folder = folder("go");
    let files = ["trace.go", "etcd.go", "helpers_test.go"];
    toolchains::lint_go(&folder, &files);
    for (test, events) in [("-run=Mutex", 3), ("-run=Tracer", 2)] {
        check(
            &folder,
            &[&["go", "test", "-count=1", test], &files[..]].concat(),
            events,
        );
    }
}

#[test]
#[ignore = "needs Python"]
fn helper_in_python() {
    check(&folder("python"), &[&toolchains::INTERPRETER, "-Werror", "main.py"], 2);
}

#[test]
#[ignore = "needs Java"]
fn helper_in_java() {
    let folder = folder("java");
    toolchains::run(
        &folder,
        &[
            "javac",
            "--release=11",
            "-Xlint:all",
            "-Werror",
            "RaftTrace.java",
            "Main.java",
        ],
    );
    check(&folder, &["java", "-cp", ".", "Main"], 2);
}
