//! Each helper writes a run that can be read, if its toolchain is on the machine. `cargo xtask libraries` runs the one
//! for openraft.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use raft_trace::Role;

#[path = "../helpers/trace.rs"]
#[allow(unreachable_pub, reason = "it is written for other programs")]
mod helper;

fn files(folder: &str) -> impl Iterator<Item = PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path())
}

/// Whether a toolchain answers. If not, says so past the capture of the test's output.
fn has(program: &str, version: &str) -> bool {
    let has = Command::new(program)
        .arg(version)
        .output()
        .is_ok_and(|output| output.status.success());
    if !has {
        let _ = writeln!(
            std::io::stderr(),
            "{program} is not installed: its helper is not tested"
        );
    }
    has
}

/// Runs commands beside the helpers. They write so many events, and in the second one server 7 leads term 3.
fn check(name: &str, commands: &[&[&str]], events: usize) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("helpers").join(name);
    fs::create_dir_all(&folder).unwrap();
    for file in files("helpers").chain(files("tests/programs")) {
        fs::copy(&file, folder.join(file.file_name().unwrap())).unwrap();
    }
    let file = folder.join("trace.jsonl");
    fs::write(&file, "").unwrap();
    for words in commands {
        let mut command = Command::new(words[0]);
        let output = command
            .args(&words[1..])
            .current_dir(&folder)
            .env("RAFT_TRACE", &file)
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
    }
    let text = fs::read_to_string(file).unwrap();
    assert!(text.lines().last().unwrap().starts_with(r#"{"end":"#), "{text}");
    let trace = raft_trace::read(text.as_bytes()).unwrap();
    assert_eq!(trace.skipped, [], "{text}");
    let [run] = &trace.runs[..] else { panic!("{text}") };
    assert_eq!(
        (run.name.as_deref(), run.history.events().len()),
        (Some("my test"), events)
    );
    assert_eq!(run.history.servers(), ["7"]);
    let state = run.history.state(2);
    let server = &state.servers()[0];
    assert_eq!(
        (server.role, server.term, server.log.last_index()),
        (Role::Leader, Some(3), 3)
    );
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
fn rust() {
    // Set for a child, because this process has other threads.
    if std::env::var_os("RAFT_TRACE").is_some() {
        let _run = helper::Run::begin("my test");
        helper::trace(7, r#""event":"start""#);
        return helper::trace(7, r#""role":"leader","term":3,"log":[1,1,3]"#);
    }
    let program = std::env::current_exe().unwrap();
    check("rust", &[&[program.to_str().unwrap(), "--exact", "rust"]], 2);
}

#[test]
fn go() {
    if has("go", "version") {
        for (test, events) in [("Mutex", 3), ("Tracer", 2)] {
            let command = format!("go test -count=1 -run={test} trace.go etcd.go helpers_test.go");
            check("go", &[&command.split(' ').collect::<Vec<_>>()], events);
        }
    }
}

#[test]
fn python() {
    if has("python3", "--version") {
        check("python", &[&["python3", "-Werror", "main.py"]], 2);
    }
}

#[test]
fn java() {
    if has("javac", "-version") {
        let compile = ["javac", "-Xlint:all", "-Werror", "RaftTrace.java", "Main.java"];
        check("java", &[&compile, &["java", "-cp", ".", "Main"]], 2);
    }
}
