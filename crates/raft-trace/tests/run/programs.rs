//! `raft-trace run` with the example servers in `servers/`, as they are and with planted bugs, and with programs that
//! cannot be tested. Each test writes its program to a folder of its own and runs the real command there.

mod first_node;
mod maelstrom;
mod shims;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::seeds;
use crate::exit;
use crate::toolchains::{self, INTERPRETER};

const PYTHON: &str = include_str!("../../servers/raft.py");

/// A folder with one file.
fn folder(name: &str, file: &str, text: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("run").join(name);
    fs::create_dir_all(&folder).unwrap();
    toolchains::write_source(&folder.join(file), text);
    folder
}

/// Runs the command with space-separated arguments, and expects an exit code and some text in its output. Returns all
/// of its output.
fn expect(folder: &Path, arguments: &str, code: i32, expected: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-trace"));
    command.env("LC_ALL", "C");
    let arguments: Vec<&str> = arguments
        .split(' ')
        .map(|word| if word == "python3" { &INTERPRETER } else { word })
        .collect();
    let output = command.args(&arguments).current_dir(folder).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(
        output.status.code() == Some(code) && text.contains(expected),
        "{arguments:?}: {}\n{text}",
        output.status
    );
    text
}

/// Plants a bug by replacing text, which must exist.
fn changed(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "{from}");
    text.replace(from, to)
}

/// The Python server with a bug: half of the servers count as a majority.
fn python_with_wrong_majority() -> String {
    changed(PYTHON, "len(servers) // 2 + 1", "len(servers) // 2")
}

/// Expects `program` to pass, with none of the checks left out.
fn check_correct(folder: &Path, program: &str) {
    let seeds = seeds(1);
    let arguments = format!(
        "run --jobs 2 --from {} --seeds {} -- {program}",
        seeds.start,
        seeds.end - seeds.start
    );
    let text = expect(folder, &arguments, exit::SUCCESS, "Nothing found");
    assert!(!text.contains("not checked"), "{text}");
    println!("{program}: {text}");
}

#[test]
fn the_python_server_is_short() {
    assert!(PYTHON.lines().count() < 100);
}

#[test]
#[ignore = "needs Python"]
fn correct_server_in_python() {
    check_correct(&folder("python", "raft.py", PYTHON), "python3 raft.py");
}

#[test]
#[ignore = "needs Go"]
fn correct_server_in_go() {
    let folder = folder("go", "raft.go", include_str!("../../servers/raft.go"));
    toolchains::lint_go(&folder, &["raft.go"]);
    toolchains::run(&folder, &["go", "build", "raft.go"]);
    check_correct(&folder, "./raft");
}

#[test]
#[ignore = "needs Go"]
fn a_stuck_cluster_gets_its_cause_in_go() {
    let check_bug = |correct: &str, buggy: &str, cause: &str| {
        let server = changed(&include_str!("../../servers/raft.go").replace('\r', ""), correct, buggy);
        let folder = folder("stuck", "raft.go", &server);
        toolchains::run(&folder, &["go", "build", "raft.go"]);
        expect(&folder, "run --seeds 100 -- ./raft", exit::FINDING, cause);
    };

    // The leader waits for all servers instead of a majority.
    check_bug(
        "stored[len(stored)-r.majority()]",
        "stored[0]",
        "The cause: a leader does not commit an entry from its own term",
    );
    // The follower ignores the leader's commit index.
    check_bug(
        "r.Commit = max(r.Commit, min(m.Commit, last))",
        "",
        "The cause: a follower does not adopt",
    );
    // The leader sends its last entry's term as prevLogTerm.
    check_bug(
        "IndexTerm: r.termAt(i)",
        "IndexTerm: r.termAt(len(r.Log))",
        "prevLogTerm is not the term of its entry",
    );
    // A candidate retries in the same term.
    check_bug(
        "r.Role, r.Term, r.Vote, r.votes = \"candidate\", r.Term+1,",
        "if r.Role != \"candidate\" {\nr.Term++\n}\nr.Role, r.Vote, r.votes = \"candidate\",",
        "The cause: a candidate that tries again does not increase",
    );
    // A candidate times out again after 1 ms.
    check_bug(
        "\t}\n\tr.resetTimer()\n}\n\nfunc (r *Raft) receive",
        "\t}\n\tr.Wake = r.now + 1000\n}\n\nfunc (r *Raft) receive",
        "The cause: a candidate does not wait",
    );
}

#[test]
fn a_forgotten_maelstrom_flag_is_pointed_out() {
    let folder = folder("forgotten", "node.cjs", "throw new Error('init_ok');");
    expect(&folder, "run -- node node.cjs", exit::ERROR, "add --maelstrom");
}

#[test]
#[ignore = "needs Python"]
fn a_finding_is_explained_in_chinese_in_python() {
    let server = python_with_wrong_majority();
    let arguments = "run --lang zh --servers 4 --seeds 1000 --jobs 1 --page https://example.org/ -- python3 raft.py";
    let text = expect(
        &folder("chinese", "raft.py", &server),
        arguments,
        exit::FINDING,
        "（规则 majority）",
    );

    let mut english = [" the ", " to ", " of ", " for ", " line ", "Seed"].into_iter();
    assert_eq!(english.find(|word| text.contains(word)), None, "{text}");
}

#[test]
#[ignore = "needs Python"]
fn a_finding_has_its_seed_its_trace_and_a_link_in_python() {
    let folder = folder("finding", "raft.py", &python_with_wrong_majority());
    let text = expect(
        &folder,
        "run --servers 4 --seeds 1000 --jobs 1 --page https://example.org/raft/ -- python3 raft.py",
        exit::FINDING,
        "(rule majority)",
    );
    assert!(text.starts_with("Seed ") && text.contains("--seeds 1"), "{text}");

    // The link holds the same trace as the saved file.
    let (_, code) = text.split_once("https://example.org/raft/#trace=").unwrap();
    // On a slow machine, lines of progress follow.
    let code = code.lines().next().unwrap();
    let linked = raft_trace::read(&URL_SAFE_NO_PAD.decode(code).unwrap()[..]).unwrap();
    expect(
        &folder,
        "raft-failure.jsonl",
        exit::FINDING,
        &raft_trace::report(&linked).text,
    );
    expect(&folder, "link raft-failure.jsonl", exit::SUCCESS, code);
}

#[test]
fn a_long_trace_needs_its_file() {
    // Random events cannot be compressed enough to fit in a link.
    let mut random = raft_core::Random::new(1);
    let line = |us| format!("{{\"us\":{us},\"server\":1,\"event\":\"{}\"}}\n", random.next_u64());
    let folder = folder("long", "run", &(0..2_000).map(line).collect::<String>());

    expect(&folder, "link run", exit::ERROR, "too long for a link. Share the file");
    expect(&folder, "link missing", exit::ERROR, "cannot read missing");
    // A file called `run` is still a trace.
    expect(&folder, "run", exit::SUCCESS, "2,000 events");
}

#[test]
fn a_program_that_cannot_be_started_is_explained() {
    let nowhere = folder("nowhere", "empty", "");
    expect(&nowhere, "run -- ./no-such-program", exit::ERROR, "cannot be started");
    expect(&nowhere, "run --maelstrom -- ./node", exit::ERROR, ".py or .js");
    expect(&nowhere, "run --servers 0 -- ./node", exit::ERROR, "--servers");
}

// The next tests use a minimal Python server. It reads one JSON object per line, and prints one as its answer.

/// A field of an answer, which sends a message to S2 on each timer input. Such an input has only one key: the time.
const SEND: &str = r#""send": [{"to": "S2"}] * (len(line) == 1)"#;
/// A field of an answer, which sets a timer for 9 ms from now.
const WAKE: &str = r#""wake": line["us"] + 9000"#;

/// A Python statement that answers with these fields.
fn answer(fields: &str) -> String {
    format!("print(json.dumps({{{fields}}}))")
}

/// Tests a Python server that runs `statement` for each `line` of its input. Tests run in parallel, so each needs its
/// own `folder_name`.
fn check_statement(folder_name: &str, statement: &str, code: i32, expected: &str) {
    let program = format!(
        "import json, random, sys, time\nbegan = time.perf_counter()\n\
         for line in map(json.loads, sys.stdin):\n    {statement}\n"
    );
    let arguments = "run --servers 2 --jobs 1 --without crashes,pauses,partitions -- python3 -S server.py";
    expect(&folder(folder_name, "server.py", &program), arguments, code, expected);
}

fn check_refused_answer(folder_name: &str, fields: &str, expected: &str) {
    check_statement(folder_name, &answer(fields), exit::ERROR, expected);
}

#[test]
#[ignore = "needs Python"]
fn a_program_that_hangs_is_explained_in_python() {
    let mute = folder("unusable", "mute.py", "input(); input()");
    expect(&mute, "run --wait 1 -- python3 mute.py", exit::ERROR, "hangs");
}

#[test]
#[ignore = "needs Python"]
fn real_time_and_unseeded_randomness_are_refused_in_python() {
    check_refused_answer(
        "unseeded",
        r#""wake": time.time() * 1e6"#,
        "seems to read the real clock",
    );
    check_refused_answer(
        "unseeded",
        &format!("{SEND}, {WAKE} + (time.perf_counter() - began) * 1e6"),
        "reads the real clock",
    );
    check_refused_answer(
        "unseeded",
        &format!("{SEND}, {WAKE} + random.randrange(9000)"),
        "is not deterministic",
    );
}

#[test]
#[ignore = "needs Python"]
fn endless_messages_and_timers_are_reported_in_python() {
    let flood = answer(&format!(r#"{WAKE}, "send": [{{"to": "S2"}}] * 6000"#));
    check_statement("endless", &flood, exit::FINDING, "never stops sending");
    check_refused_answer(
        "endless",
        &format!(r#"{SEND}, "wake": 9000"#),
        "keeps asking to be woken immediately",
    );
}

#[test]
#[ignore = "needs Python"]
fn wrong_or_missing_fields_are_refused_in_python() {
    check_refused_answer(
        "bad-fields",
        &format!(r#"{WAKE}, "send": [{{"to": 2}}]"#),
        "`to` is not listed in `servers`",
    );
    check_refused_answer(
        "bad-fields",
        &format!(r#"{SEND}, {WAKE}, "replies": [{{"id": 0}}]"#),
        "which no client has sent",
    );
    check_refused_answer(
        "bad-fields",
        r#""term": -1"#,
        "`term` must be a non-negative integer, not -1",
    );
    check_refused_answer("bad-fields", r#""Term": 1"#, "unknown field `Term`");
    check_refused_answer("bad-fields", r#""log": [0]"#, "omit that entry if it is a placeholder");
    check_refused_answer("bad-fields", "", "has no `wake`");
}

#[test]
#[ignore = "needs Python"]
fn output_that_is_not_an_answer_is_refused_in_python() {
    for (statement, expected) in [
        ("print({'term': 1})", "not JSON"),
        ("while True: print('thinking')", "keeps writing output"),
        ("while True: print('x' * 99_999, end='')", "over the limit of 20 MB"),
        ("1 / 0", "| ZeroDivisionError"),
    ] {
        check_statement("bad-output", statement, exit::ERROR, expected);
    }
}

#[test]
#[ignore = "needs Python"]
fn a_follower_that_cuts_its_log_is_blamed_in_python() {
    let server = changed(PYTHON, r#"self.log[m["index"] : last] != m["entries"]"#, "True");
    let arguments = "run --from 4 --seeds 1 -- python3 raft.py";
    expect(
        &folder("cut", "raft.py", &server),
        arguments,
        exit::FINDING,
        "rule truncate-only-on-conflict",
    );
}
