//! `raft-trace run` keeps its finding and leaves no process behind, even after a signal.
//!
//! The server is a shell script that hangs once the file in its argument exists. A test chooses that moment by naming
//! `server.sh` (at once), `raft-failure.jsonl` (after the finding is saved) or `missing` (never).

use std::fs::{self, File};
use std::io::{self, BufRead as _, BufReader};
use std::os::unix::process::ExitStatusExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use rustix::process::{Pid, Signal, kill_process};

use super::{command, expect, folder};
use crate::exit;

/// Every server leads term 1. Once the file in `$1` exists, it waits for a child that stands in for an endless
/// loop. The child keeps the named pipe `alive` open for as long as it lives.
const SERVER: &str = r#"
    while read -r line; do
        if [ -e "$1" ]; then
            (echo hanging; sleep 60; echo survived) > alive &
            wait
            exit
        fi
        echo '{"role":"leader","term":1}'
    done
"#;

const RUN: &str = "run --jobs 1 --timeout-ms 150 --wait 600";

fn folder_with_server(name: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("server.sh"), SERVER.replace('\r', "")).unwrap();
    folder
}

/// Sends a signal to the command as soon as a server hangs, and returns the command's output.
fn interrupt(folder: &Path, arguments: &str, signal: Signal) -> String {
    let created = Command::new("mkfifo").arg(folder.join("alive")).status();
    assert!(created.unwrap().success());

    let child = command(folder, arguments).stdout(Stdio::piped()).spawn().unwrap();
    let mut alive = BufReader::new(File::open(folder.join("alive")).unwrap());
    // This returns once the server hangs.
    alive.read_line(&mut String::new()).unwrap();
    kill_process(Pid::from_child(&child), signal).unwrap();
    let output = child.wait_with_output().unwrap();

    assert_eq!(
        io::read_to_string(alive).unwrap(),
        "",
        "a server's child was left behind"
    );
    assert_eq!(output.status.signal(), Some(signal.as_raw()));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn sigterm_ends_the_servers_and_says_how_far_it_got() {
    let folder = folder_with_server("sigterm");

    let text = interrupt(&folder, &format!("{RUN} -- sh server.sh server.sh"), Signal::TERM);

    assert!(
        text.starts_with("Interrupted") && text.contains("0 of 1,000 seeds passed"),
        "{text}"
    );
    assert!(!folder.join("raft-failure.jsonl").exists());
}

/// The servers only hang if the trace is written while there is still shrinking to do.
#[test]
fn ctrl_c_during_shrinking_keeps_the_finding() {
    let folder = folder_with_server("sigint");
    let arguments = format!("{RUN} --html out.html --page-file page.html -- sh server.sh raft-failure.jsonl");

    let text = interrupt(&folder, &arguments, Signal::INT);

    assert!(text.starts_with("Seed 1 fails. Saved its trace"), "{text}");
    assert!(
        text.contains("Interrupted") && text.contains("Two leaders in term 1"),
        "{text}"
    );
    expect(&folder, "raft-failure.jsonl", exit::FINDING, "Two leaders in term 1");
    assert!(folder.join("out.html").exists());
}

#[test]
fn a_report_ends_with_its_finding_and_names_a_picture() {
    let folder = folder_with_server("view");
    let text = expect(
        &folder,
        &format!("{RUN} -- sh server.sh missing"),
        exit::FINDING,
        "raft-failure.html",
    );

    let finding = text.rsplit("\n\n").next().unwrap();
    assert!(finding.starts_with("Election Safety is broken"), "{text}");
    assert!(finding.contains("trace line") && !text.contains("#trace="), "{text}");
    assert_eq!(text.matches("Seed 1 fails").count(), 1, "{text}");

    let trace = fs::read(folder.join("raft-failure.jsonl")).unwrap();
    let picture = fs::read_to_string(folder.join("raft-failure.html")).unwrap();
    assert!(picture.contains(&format!("#trace={}\"", raft_trace::link::encode(&trace))));
}

#[test]
fn a_link_is_printed_on_request() {
    let arguments = format!("{RUN} --page https://example.org/ -- sh server.sh missing");
    let folder = folder_with_server("link");
    expect(
        &folder,
        &arguments,
        exit::FINDING,
        "View it: https://example.org/#trace=",
    );
    assert!(!folder.join("raft-failure.html").exists());
}

/// The HTML file beside this trace would overwrite it.
#[test]
fn a_finding_without_a_picture_says_where_to_drop_the_trace() {
    let arguments = format!("{RUN} --trace trace.html -- sh server.sh missing");
    let page = option_env!("RAFT_TRACE_PAGE_URL").unwrap_or("cargo xtask serve");

    let text = expect(
        &folder_with_server("no-picture"),
        &arguments,
        exit::FINDING,
        "drop the trace",
    );

    assert!(text.contains(page), "{text}");
}
