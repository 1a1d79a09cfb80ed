//! The command's reports, links, errors and languages. Each test runs the real program in a folder of its own.

mod early_end;
#[cfg(unix)]
mod signals;
mod verdicts;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::exit;

/// The real page, with a stand-in for its program.
fn page() -> String {
    let page = include_str!("../../../web/one-file/raft-playground.html");
    page.replace("<script src=\"main.js\">", "<script>/* raft-playground */")
}

/// A new folder that has only `page.html`.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("command").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("page.html"), page()).unwrap();
    folder
}

fn command(folder: &Path, arguments: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-trace"));
    command
        .args(arguments.split(' '))
        .current_dir(folder)
        .env("LC_ALL", "C");
    command
}

/// Runs the command with space-separated arguments, and expects an exit code and some text in its output. Returns its
/// standard output.
fn expect(folder: &Path, arguments: &str, code: i32, expected: &str) -> String {
    let output = command(folder, arguments).output().unwrap();
    let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert_eq!(output.status.code(), Some(code), "{stdout}{stderr}");
    assert!(
        stdout.contains(expected) || stderr.contains(expected),
        "{stdout}{stderr}"
    );
    stdout
}

/// A trace in which both S1 and the named server lead term 1.
fn two_leaders(name: &str) -> String {
    let leads = |server| format!("{{\"t\":1,\"server\":\"{server}\",\"role\":\"leader\",\"term\":1}}\n");
    leads("S1") + &leads(name)
}

#[test]
fn every_command_refuses_a_small_file_that_unpacks_to_an_endless_line() {
    let folder = folder("endless-line");
    // Concatenated gzip files unpack to one text.
    let megabyte = crate::limits::gzip(&vec![b'x'; 1_000_000]);
    let packed = [
        crate::limits::gzip(two_leaders("S2").as_bytes()),
        megabyte.repeat(1_200),
    ]
    .concat();
    fs::write(folder.join("trace"), packed).unwrap();

    let why = "trace cannot be opened. Line 3, or the JSON that starts there, is over the limit of 128 MB.";
    for arguments in ["trace", "link trace", "trace --html out.html --page-file page.html"] {
        assert_eq!(expect(&folder, arguments, exit::ERROR, why), "");
    }
    assert!(!folder.join("out.html").exists());
    expect(&folder, "--lang zh trace", exit::ERROR, "超过了 128 MB 的上限");
}

#[test]
fn a_report_holds_a_trace_that_is_too_long_for_a_link() {
    let folder = folder("long");
    // Random notes do not compress.
    let mut random = raft_core::Random::new(1);
    let note = |_| format!("{{\"t\":0,\"server\":\"S1\",\"event\":\"{}\"}}\n", random.next_u64());
    let trace = (0..2_000).map(note).collect::<String>() + &two_leaders("S2");
    fs::write(folder.join("trace"), &trace).unwrap();

    expect(&folder, "link trace", exit::ERROR, "--html");
    expect(
        &folder,
        "trace --html out.html --page-file page.html",
        exit::FINDING,
        "The report is in out.html",
    );

    let report = fs::read_to_string(folder.join("out.html")).unwrap();
    assert!(report.contains(&format!("\"#trace={}\"", raft_trace::link::encode(trace.as_bytes()))));
    assert!(report.contains("Two leaders in term 1") && report.contains("/* raft-playground */"));
}

#[test]
fn links_and_reports_leave_out_what_was_not_read() {
    let folder = folder("secrets");
    let other_output = "postgres://user:SECRET@db\n{\"SECRET\":{\"node\":1}}\n";
    let own_field = r#"{"t":2,"server":"S1","SECRET":"SECRET"}"#;
    fs::write(
        folder.join("trace"),
        format!("{other_output}{}{own_field}", two_leaders("S2")),
    )
    .unwrap();

    let link = expect(&folder, "link trace", exit::SUCCESS, "#trace=");
    // The terminal still names the unknown field.
    expect(
        &folder,
        "trace --html out.html --page-file page.html",
        exit::FINDING,
        "SECRET",
    );
    let report = fs::read_to_string(folder.join("out.html")).unwrap();

    assert!(
        report.contains("Two leaders in term 1") && !report.contains("SECRET"),
        "{report}"
    );
    for text in [link, report] {
        let (_, rest) = text.split_once("#trace=").unwrap();
        let trace = crate::links::unpack(rest.split(['"', '\n']).next().unwrap());
        assert!(trace.contains("S2") && !trace.contains("SECRET"), "{trace}");
    }
}

#[test]
fn a_report_shows_markup_as_text() {
    let folder = folder("markup");
    fs::write(folder.join("a&b"), two_leaders("</pre><i>{code}")).unwrap();

    expect(
        &folder,
        "--html=out.html --page-file page.html a&b",
        exit::FINDING,
        "</pre><i>",
    );

    let report = fs::read_to_string(folder.join("out.html")).unwrap();
    assert!(
        report.contains("&lt;/pre&gt;&lt;i&gt;{code}") && report.contains("a&amp;b"),
        "{report}"
    );
    assert!(!report.contains("<i>"), "{report}");
}

#[test]
fn a_report_that_cannot_be_written_is_explained() {
    let folder = folder("refused");
    fs::write(folder.join("trace"), two_leaders("S2")).unwrap();

    expect(
        &folder,
        "trace --html old.html --page-file page.html",
        exit::FINDING,
        "The report is in",
    );
    for (arguments, expected) in [
        ("trace --html ./trace --page-file page.html", "would overwrite trace"),
        (
            "trace --html page.html --page-file page.html",
            "would overwrite page.html",
        ),
        ("trace --html out.html --page-file missing", "cannot read missing"),
        ("trace --html out.html --page-file trace", "not the single-file page"),
        ("trace --html out.html --page-file old.html", "not the single-file page"),
        (
            "trace --html missing/out.html --page-file page.html",
            "could not be written",
        ),
        ("run --html raft-failure.jsonl -- ./missing", "would overwrite"),
    ] {
        expect(&folder, arguments, exit::ERROR, expected);
    }
    if option_env!("RAFT_TRACE_PAGE_FILE").is_none() {
        expect(
            &folder,
            "run --html out.html -- ./missing",
            exit::ERROR,
            "add --page-file",
        );
    }
    assert!(!folder.join("out.html").exists());
}

#[test]
fn the_locale_chooses_the_language_unless_a_flag_does() {
    let folder = folder("language");
    fs::write(folder.join("two.jsonl"), two_leaders("S9")).unwrap();

    for (locale, arguments, expected) in [
        ("zh_CN.UTF-8", "two.jsonl", "违反了 1 条保证。"),
        ("zh_CN.UTF-8", "two.jsonl --lang en", "1 guarantee is broken."),
        ("zh_TW.UTF-8", "two.jsonl", "1 guarantee is broken."),
        ("C", "--lang=zh two.jsonl", "违反了 1 条保证。"),
        ("C", "--lang zh --help", "用法："),
        ("C", "run --lang zh --help", "第一个种子"),
        ("C", "--lang zh run -- ./missing", "无法用 `./missing` 启动"),
        ("C", "run ./missing --lang zh", "cannot be started"),
    ] {
        let output = command(&folder, arguments).env("LC_ALL", locale).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(text.contains(expected), "{locale}, {arguments}: {text}");
    }
}

#[test]
fn a_link_is_the_only_output_of_link() {
    let folder = folder("link");
    fs::write(folder.join("trace"), two_leaders("S2")).unwrap();

    let expected = option_env!("RAFT_TRACE_PAGE_URL").unwrap_or("cargo xtask serve");
    let link = expect(&folder, "link trace", exit::SUCCESS, expected);
    assert!(link.starts_with("http") && link.lines().count() == 1, "{link}");
}

#[test]
fn a_failed_test_is_shown_even_without_hints() {
    let folder = folder("failed-test");
    let note = |event| format!("\n{{\"t\":9,\"server\":\"S1\",\"event\":\"{event}\"}}\n");
    fs::write(folder.join("panic"), note("test failed: S1 panics")).unwrap();

    expect(&folder, "panic", exit::FINDING, "S1 panics");
    expect(&folder, "panic", exit::FINDING, "The test failed, although");

    // With the note "no hints", the violation is counted but not described.
    let trace = two_leaders("S2") + &note("no hints") + &note("test failed: S1 panics");
    let report = raft_trace::report(&raft_trace::read(trace.as_bytes()).unwrap());
    assert!(
        report.text.contains("S1 panics") && !report.text.contains("leaders"),
        "{report:?}"
    );
    assert_eq!(report.violations, 1);
}
