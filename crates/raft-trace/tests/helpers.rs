//! Checks that each language's helper writes a valid trace. `cargo xtask libraries` tests the helper for openraft.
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

/// Lists a folder of this crate. Names without an extension, such as `__pycache__` and `.DS_Store`, are left out.
fn source_files(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let paths = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path());
    let files: Vec<PathBuf> = paths.filter(|path| path.extension().is_some()).collect();
    assert!(!files.is_empty(), "{} is empty", folder.display());
    files
}

/// Copies all helpers and test programs into a temporary folder with this name, and returns its path.
fn copy_sources(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("helpers").join(name);
    fs::create_dir_all(&folder).unwrap();
    for file in [source_files("helpers"), source_files("tests/programs")].concat() {
        let text = fs::read_to_string(&file).unwrap();
        toolchains::write_source(&folder.join(file.file_name().unwrap()), &text);
    }
    folder
}

/// Runs a test program in `folder` and checks the trace that it writes to `$RAFT_TRACE`.
///
/// Every program must write one complete run named "my test", with `event_count` events on server 7. After the second
/// event, that server leads term 3 and has three entries.
fn check_trace_of(folder: &Path, command_line: &[&str], event_count: usize) {
    let file = folder.join("trace.jsonl");
    fs::write(&file, "").unwrap();
    let mut command = Command::new(command_line[0]);
    command
        .args(&command_line[1..])
        .current_dir(folder)
        .env("RAFT_TRACE", &file);
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");

    let text = fs::read_to_string(file).unwrap();
    assert!(text.lines().last().unwrap().starts_with(r#"{"end":"#), "{text}");
    let trace = raft_trace::read(text.as_bytes()).unwrap();
    assert_eq!(trace.skipped, [], "{text}");
    let [run] = &trace.runs[..] else { panic!("{text}") };
    assert_eq!(run.name.as_deref(), Some("my test"));
    assert_eq!(run.history.events().len(), event_count);
    assert_eq!(run.history.servers(), ["7"]);

    let state = run.history.state(2);
    let server = &state.servers()[0];
    assert_eq!(server.role, Role::Leader);
    assert_eq!(server.term, Some(3));
    assert_eq!(server.log.last_index(), 3);
}

#[test]
fn helpers_are_short_and_in_the_manual() {
    for file in source_files("helpers") {
        let link = format!("helpers/{})", file.file_name().unwrap().display());
        assert!(include_str!("../../../docs/traces.md").contains(&link), "{link}");
        assert!(fs::read_to_string(&file).unwrap().lines().count() < 60, "{link}");
    }
}

/// The helper reads `$RAFT_TRACE`, and setting that here would race with other tests. So this test runs itself as a
/// child process, which writes the trace that the parent checks.
#[test]
fn helper_in_rust() {
    let trace_file = std::env::var_os("RAFT_TRACE");
    let is_child = trace_file.is_some_and(|file| Path::new(&file).starts_with(env!("CARGO_TARGET_TMPDIR")));
    if is_child {
        let _run = helper::Run::begin("my test");
        helper::trace(7, r#""event":"start""#);
        helper::trace(7, r#""role":"leader","term":3,"log":[1,1,3]"#);
        return;
    }
    let program = std::env::current_exe().unwrap();
    check_trace_of(
        &copy_sources("rust"),
        &[program.to_str().unwrap(), "--exact", "helpers::helper_in_rust"],
        2,
    );
}

#[test]
#[ignore = "needs Go"]
fn helpers_in_go() {
    let folder = copy_sources("go");
    let files = ["trace.go", "etcd.go", "helpers_test.go"];
    toolchains::lint_go(&folder, &files);
    for (test, event_count) in [("-run=Mutex", 3), ("-run=Tracer", 2)] {
        let mut go_test = vec!["go", "test", "-count=1", test];
        go_test.extend(files);
        check_trace_of(&folder, &go_test, event_count);
    }
}

#[test]
#[ignore = "needs Python"]
fn helper_in_python() {
    check_trace_of(
        &copy_sources("python"),
        &[&toolchains::INTERPRETER, "-Werror", "main.py"],
        2,
    );
}

#[test]
#[ignore = "needs Java"]
fn helper_in_java() {
    let folder = copy_sources("java");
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
    check_trace_of(&folder, &["java", "-cp", ".", "Main"], 2);
}
