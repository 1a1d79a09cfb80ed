//! The command, with the servers to copy, with Maelstrom nodes, and with programs that cannot be tested. A language whose
//! toolchain is not on the machine is left out.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::seeds;

const PYTHON: &str = include_str!("../../servers/raft.py");

/// `python3` can be a script of pyenv, which takes ten times as long to start as Python itself.
static INTERPRETER: LazyLock<String> = LazyLock::new(|| {
    let output = Command::new("python3")
        .args(["-c", "import sys; print(sys.executable)"])
        .output();
    String::from_utf8(output.unwrap().stdout).unwrap().trim().to_string()
});

/// Whether a toolchain answers. If not, says so past the capture of the test's output.
fn has(program: &str, version: &str) -> bool {
    let has = Command::new(program)
        .arg(version)
        .output()
        .is_ok_and(|output| output.status.success());
    if !has {
        let _ = writeln!(
            std::io::stderr(),
            "{program} is not installed: its server is not tested"
        );
    }
    has
}

/// A folder with one file.
fn folder(name: &str, file: &str, text: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("run").join(name);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(file), text).unwrap();
    folder
}

/// Runs the command, and expects an exit code and some words. Returns all of its output.
fn expect(folder: &Path, words: &str, code: i32, expected: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-trace"));
    let words: Vec<&str> = words
        .split(' ')
        .map(|word| if word == "python3" { &INTERPRETER } else { word })
        .collect();
    let output = command.args(&words).current_dir(folder).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(
        output.status.code() == Some(code) && text.contains(expected),
        "{words:?}: {}\n{text}",
        output.status
    );
    text
}

fn changed(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "{from}");
    text.replace(from, to)
}

fn check_correct(folder: &Path, program: &str) {
    let seeds = seeds(1);
    let words = format!(
        "run --jobs 2 --from {} --seeds {} -- {program}",
        seeds.start,
        seeds.end - seeds.start
    );
    let text = expect(folder, &words, 0, "Nothing found");
    assert!(!text.contains("not checked"), "{text}");
    println!("{program}: {text}");
}

#[test]
fn the_server_in_python_is_short_and_correct() {
    assert!(PYTHON.lines().count() < 100);
    if has("python3", "--version") {
        check_correct(&folder("python", "raft.py", PYTHON), "python3 raft.py");
    }
}

#[test]
fn the_server_in_go_is_correct() {
    if has("go", "version") {
        let folder = folder("go", "raft.go", include_str!("../../servers/raft.go"));
        for words in [["vet", "raft.go"], ["build", "raft.go"]] {
            assert!(
                Command::new("go")
                    .args(words)
                    .current_dir(&folder)
                    .status()
                    .unwrap()
                    .success()
            );
        }
        let unformatted = Command::new("gofmt")
            .args(["-l", "raft.go"])
            .current_dir(&folder)
            .output()
            .unwrap();
        assert_eq!(unformatted.stdout, b"");
        check_correct(&folder, "./raft");
    }
}

#[test]
fn a_finding_has_its_seed_its_trace_and_a_link() {
    if !has("python3", "--version") {
        return;
    }
    let folder = folder(
        "finding",
        "raft.py",
        &changed(PYTHON, "len(servers) // 2 + 1", "len(servers) // 2"),
    );
    let text = expect(
        &folder,
        "run --servers 4 --jobs 1 --page https://example.org/raft/ -- python3 raft.py",
        1,
        "(rule majority)",
    );
    assert!(text.starts_with("Seed ") && text.contains("--seeds 1"), "{text}");
    let (_, code) = text.trim_end().split_once("https://example.org/raft/#trace=").unwrap();
    let linked = raft_trace::read(&URL_SAFE_NO_PAD.decode(code).unwrap()[..]).unwrap();
    expect(&folder, "raft-failure.jsonl", 1, &raft_trace::report(&linked).text);
    expect(&folder, "link raft-failure.jsonl", 0, code);
}

#[test]
fn a_long_trace_needs_its_file() {
    let mut random = raft_core::Random::new(1);
    let line = |us| format!("{{\"us\":{us},\"server\":1,\"event\":\"{}\"}}\n", random.next_u64());
    let folder = folder("long", "run", &(0..2_000).map(line).collect::<String>());
    expect(&folder, "link run", 2, "too long for a link: send the file");
    expect(&folder, "link missing", 2, "cannot read missing");
    // A file called `run` is still a trace.
    expect(&folder, "run", 0, "2,000 events");
}

#[test]
fn a_program_that_cannot_be_tested_is_told_why() {
    let answer = |fields: &str| format!("print(json.dumps({{{fields}}}))");
    let send = r#""send": [{"to": "S2"}] * (len(line) == 1)"#;
    let wake = r#""wake": line["us"] + 9000"#;
    let cases = [
        (
            answer(r#""wake": time.time() * 1e6"#),
            2,
            "seems to read the real clock",
        ),
        (
            answer(&format!("{send}, {wake} + (time.time() - began) * 1e6")),
            2,
            "reads the real clock",
        ),
        (
            answer(&format!("{send}, {wake} + random.randrange(9000)")),
            2,
            "is not deterministic",
        ),
        (
            answer(&format!(r#"{wake}, "send": [{{"to": "S2"}}] * 6000"#)),
            1,
            "sends without end",
        ),
        (
            answer(&format!(r#"{send}, "wake": 9000"#)),
            2,
            "asks to be woken at once",
        ),
        (
            answer(&format!(r#"{wake}, "send": [{{"to": 2}}]"#)),
            2,
            "`to` is none of the `servers`",
        ),
        (
            answer(&format!(r#"{send}, {wake}, "replies": [{{"id": 0}}]"#)),
            2,
            "which no client has made",
        ),
        (
            answer(r#""term": -1"#),
            2,
            "`term` must be a whole number from 0, not -1",
        ),
        (answer(r#""Term": 1"#), 2, "it has the field `Term`"),
        (answer(r#""log": [0]"#), 2, "leave a placeholder out"),
        (answer(""), 2, "has no `wake`"),
        ("print({'term': 1})".to_string(), 2, "not JSON"),
        ("while True: print('thinking')".to_string(), 2, "writes without end"),
        ("1 / 0".to_string(), 2, "| ZeroDivisionError"),
    ];
    let nowhere = folder("unusable", "mute.py", "input(); input()");
    expect(&nowhere, "run -- ./no-such-program", 2, "cannot be started");
    expect(&nowhere, "run --maelstrom -- ./node", 2, ".py or .js");
    expect(&nowhere, "run --servers 0 -- ./node", 2, "--servers");
    if !has("python3", "--version") {
        return;
    }
    expect(&nowhere, "run --wait 1 -- python3 mute.py", 2, "hangs");
    for (body, code, expected) in cases {
        let program = format!(
            "import json, random, sys, time\nbegan = time.time()\nfor line in map(json.loads, sys.stdin):\n    {body}\n"
        );
        let folder = folder("unusable", "server.py", &program);
        expect(
            &folder,
            "run --servers 2 --jobs 1 --without crashes,pauses,partitions -- python3 -S server.py",
            code,
            expected,
        );
    }
}

/// The node is correct, and it is not if it lacks the check of a candidate's log.
fn check_maelstrom(program: &str, file: &str, text: &str, check: [&str; 2]) {
    if !has(program, "--version") {
        return;
    }
    let (seeds, folder) = (seeds(1), folder(file, file, text));
    let words = format!(
        "run --maelstrom --servers 3 --timeout-ms 300 --jobs 1 --from {}",
        seeds.start
    );
    let count = (seeds.end - seeds.start).min(300);
    let output = expect(
        &folder,
        &format!("{words} --seeds {count} -- {program} {file}"),
        0,
        "Nothing found",
    );
    assert!(!output.contains("not checked"), "{output}");
    println!("{file}: {output}");
    // Each play starts new processes, so shrinking takes too long for each commit.
    if count > 1 {
        fs::write(folder.join(file), changed(text, check[0], check[1])).unwrap();
        expect(&folder, &format!("{words} -- {program} {file}"), 1, "is broken");
    }
}

#[test]
fn maelstrom_node_in_javascript() {
    check_maelstrom(
        "node",
        "node.cjs",
        include_str!("../programs/maelstrom.cjs"),
        ["isUpToDate &&", ""],
    );
}

#[test]
fn maelstrom_node_in_python() {
    check_maelstrom(
        "python3",
        "node.py",
        include_str!("../programs/maelstrom.py"),
        ["and is_up_to_date", ""],
    );
}

#[test]
fn a_follower_that_cuts_its_log_is_blamed_and_not_its_leader() {
    if has("python3", "--version") {
        let server = changed(PYTHON, r#"self.log[m["index"] : last] != m["entries"]"#, "True");
        let words = "run --from 4 --seeds 1 -- python3 raft.py";
        expect(
            &folder("cut", "raft.py", &server),
            words,
            1,
            "rule truncate-only-on-conflict",
        );
    }
}
