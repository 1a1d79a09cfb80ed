//! `raft-trace lab`, with the solutions in `tests/labs` in the layouts of the course's years.
//!
//! A `Project` is a student's folder with a correct solution. A test changes it with `edit`, which replaces text in a
//! file, and runs the command with `expect`, which takes the flags, the exit code and some text that the output must
//! have. Edits accumulate within a test.

mod additions;
mod courses;
mod detectors;
mod earlier;
mod go;
mod lookalikes;
mod projects;
mod reports;
mod unproven;

use self::projects::{Project, Style};
use super::seeds;
use crate::exit;

fn check_correct(project: &Project, introduction: &str) {
    let before = project.files();
    let seeds = seeds(30);
    let flags = format!("--from {} --seeds {}", seeds.start, seeds.end - seeds.start);
    let text = project.expect(&flags, exit::SUCCESS, "Nothing found");
    assert!(text.contains(introduction) && !text.contains("Warning"), "{text}");
    assert!(!text.contains("commits: 0.") && !text.contains("crashes: 0,"), "{text}");
    assert!(project.files() == before, "the solution's files have changed");
    println!("{text}");
}

#[test]
#[ignore = "needs Go 1.21"]
fn correct_solutions_pass_in_a_lab() {
    for style in [Style::Polling, Style::Conditions, Style::Channels] {
        check_correct(
            &Project::new(&format!("correct-{style:?}"), style),
            "parts A to D (elections, the log, persistence and snapshots).\n\
             These fields agree with Start, applyCh and the messages: log=log,commit=commitIndex,offset=base\n",
        );
    }
    check_correct(&Project::tinykv("correct-tinykv"), "TinyKV's projects 2A and 2C.");
}

#[test]
#[ignore = "needs Go 1.21"]
fn unwritten_parts_are_left_out_in_a_lab() {
    let project = Project::new("parts", Style::Polling);
    project.expect("--part 3a --seeds 5", exit::SUCCESS, "commits: 0.");

    // Without saves, part C is missing.
    project.edit("raft.go", "rf.persister.Save(saved.Bytes(), rf.snapshot)", "");
    let text = project.expect("--seeds 5", exit::SUCCESS, "because the solution saves nothing yet");
    assert!(text.contains("crashes: 0,"), "{text}");
    project.expect(
        "--part C",
        exit::ERROR,
        "This part cannot be tested: the solution saves nothing yet",
    );

    // If Start accepts nothing, part B is missing too.
    project.edit(
        "raft.go",
        "isLeader = rf.last(), rf.term, rf.isLeader",
        "isLeader = -1, -1, true",
    );
    project.expect(
        "--seeds 5 --lang zh",
        exit::SUCCESS,
        "测试 A 部分（选举），因为你的 Start() 还不接受命令",
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn missing_snapshots_name_what_was_looked_for_in_a_lab() {
    let project = Project::new("snapshot-name", Style::Polling);
    project.edit("raft.go", ") Snapshot(", ") Compact(");
    project.expect("--seeds 1", exit::SUCCESS, "the method `Snapshot` is missing or empty");
    project.edit("raft.go", ") Compact(", ") Snapshot(term, ");
    project.expect("--part D", exit::ERROR, "`Snapshot(index int, snapshot []byte)`");

    let tinykv = Project::tinykv("snapshot-name-tinykv");
    tinykv.edit("raft.go", "handleSnapshot", "restore");
    tinykv.expect(
        "--seeds 1",
        exit::SUCCESS,
        "the method `handleSnapshot` is missing or empty",
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_wrong_guess_accuses_nobody_in_a_lab() {
    let project = Project::new("guesses", Style::Polling);
    // A field with an unusual name is only found if the user names it.
    project.edit("raft.go", "commitIndex", "settled");
    project.expect("--seeds 5", exit::SUCCESS, "log=log,offset=base\nUnsure about: commit.");
    project.expect(
        "--seeds 5 --fields commit=settled",
        exit::SUCCESS,
        "log=log,commit=settled,offset=base\n",
    );

    // Fields that contradict the run are ignored.
    let text = project.expect(
        "--seeds 30 --fields offset=base+1,commit=term",
        exit::SUCCESS,
        "offset=base+1 is ignored, because with it, the first run's entries were not at",
    );
    assert!(
        text.contains("commit=term is ignored") && !text.contains("Warning"),
        "{text}"
    );

    // So are fields that have the wrong type or do not exist.
    let text = project.expect(
        "--seeds 1 --fields log=next,commit=absent",
        exit::SUCCESS,
        "not a slice of structs",
    );
    assert!(
        text.contains("commit=absent is ignored, because your Raft struct has no such"),
        "{text}"
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn another_labs_folder_is_not_tested_in_a_lab() {
    let project = Project::new("kvraft", Style::Conditions);
    project.write("../kvraft/server.go", "package kvraft\n");
    project.expect(
        "../kvraft --seeds 1",
        exit::SUCCESS,
        "This tests only Raft. None of the code in kvraft is run.",
    );
    assert!(
        !project
            .expect(".. --seeds 1", exit::SUCCESS, "Nothing found")
            .contains("only Raft")
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn no_hints_withholds_causes_and_lines_in_a_lab() {
    let project = Project::new("no-hints", Style::Polling);
    project.edit("raft.go", "rf.persist() // the vote", "");

    // The saved script remembers the flag, so even a plain replay gives no hints.
    for flags in ["--no-hints --seeds 1000", "--no-hints --replay", "--replay"] {
        let text = project.expect(flags, exit::FINDING, "voted twice");
        assert!(!text.contains("cause") && !text.contains(".go:"), "{text}");
        let trace = project.read("raft-failure.jsonl");
        let report = raft_trace::report(&raft_trace::read(trace.as_bytes()).unwrap()).text;
        assert!(report.contains("voted twice") && !report.contains("cause"), "{report}");
        assert!(!trace.contains(".go:") && !report.contains("restarted"), "{report}");
    }

    // A new search without the flag brings the hints back.
    project.expect("--seeds 1000", exit::FINDING, "The cause:");
    project.expect("--replay", exit::FINDING, "The cause:");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_failure_repeats_and_replays_in_a_lab() {
    let rule = " && rf.termAt(index) == rf.term";
    let project = Project::new("replay", Style::Polling);
    project.expect("--replay", exit::ERROR, "There is no script to replay");
    project.edit("raft.go", rule, " /* figure 8 */");

    let search = |jobs: u32| {
        project.expect(
            &format!("--seeds 1000 --jobs {jobs}"),
            exit::FINDING,
            "(rule commit-own-term-only)",
        );
        ["raft-failure.script", "raft-failure.jsonl"].map(|name| project.read(name))
    };
    let saved = search(1);
    assert!(saved == search(3), "the outcome depends on the number of jobs");

    // The saved trace says which line has sent each message.
    let [script, trace] = saved;
    check_source_of_first_message(&project, &trace);

    // The solution's own output is shown in order.
    let text = project.expect("--debug --seeds 1000", exit::FINDING, "(rule commit-own-term-only)");
    let times = campaign_times(&text);
    assert!(times.len() > 2 && times.is_sorted(), "{text}");

    // The replay passes once the bug is fixed.
    project.edit("raft.go", " /* figure 8 */", rule);
    project.expect("--replay", exit::SUCCESS, "passes now");

    // A damaged script is refused. The inserted digit turns 3 servers into 93, for example.
    project.write("raft-failure.script", &script.replace("\"servers\":", "\"servers\":9"));
    project.expect("--replay", exit::ERROR, "The saved script is damaged");
}

fn check_source_of_first_message(project: &Project, trace: &str) {
    let trace = raft_trace::read(trace.as_bytes()).unwrap();
    let history = &trace.runs[0].history;
    let call = project.position("Call(\"Raft.RequestVote\"");
    assert!(trace.skipped.is_empty(), "{:?}", trace.skipped);
    let source = history.source(history.messages()[0].sent.unwrap());
    assert_eq!(source.unwrap().split(" ← ").next(), Some(&*call));
}

/// When the solution printed that it campaigns. `--debug` puts the virtual time in the first ten columns.
fn campaign_times(output: &str) -> Vec<f64> {
    output
        .lines()
        .filter(|line| line.contains(" s  S") && line.contains("  campaigns in term "))
        .map(|line| line[..10].trim().parse::<f64>().unwrap())
        .collect()
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_withdrawn_candidacy_is_only_a_warning_in_a_lab() {
    let project = Project::new("warning", Style::Polling);
    let gives_up =
        "if rf.votedFor == rf.me && !rf.isLeader && args.Candidate < rf.me {\nrf.votedFor = -1\n}\nlastTerm :=";
    project.edit("raft.go", "lastTerm :=", gives_up);
    project.edit(
        "raft.go",
        "&& reply.Success {",
        "&& reply.Success && rf.votedFor == rf.me {",
    );

    let text = project.expect(
        "--seeds 60 --trace warning.jsonl",
        exit::SUCCESS,
        "gave up its candidacy",
    );
    assert!(text.contains(&project.position("rf.votedFor = -1")), "{text}");
    let trace = raft_trace::read(project.read("warning.jsonl").as_bytes()).unwrap();
    assert!(raft_trace::report(&trace).text.contains("voted twice"));
    project.expect("--trace warning.jsonl --replay", exit::SUCCESS, "gave up its candidacy");

    // The advice can be added to a command line that already has these flags.
    let text = project.expect("--seeds 60", exit::SUCCESS, "gave up its candidacy");
    let advice = text
        .lines()
        .find_map(|line| line.split_once("picture, add "))
        .unwrap()
        .1;
    project.expect(
        &format!("--seeds 60 {advice}"),
        exit::SUCCESS,
        "The script is in warning.script",
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn unusual_but_correct_habits_pass_in_a_lab() {
    let project = Project::new("habits", Style::Polling);
    // Commands have a named type.
    project.edit("raft.go", "Start(command interface{})", "Start(command Command)");

    // The leader takes the place of the vote, so a late request from it is granted too.
    project.edit(
        "raft.go",
        "rf.postpone() // a heartbeat",
        "rf.postpone()\nrf.votedFor = args.Leader",
    );
    project.edit("raft.go", "Term, PrevLogIndex,", "Leader, Term, PrevLogIndex,");
    project.edit("raft.go", "&AppendArgs{rf.term,", "&AppendArgs{rf.me, rf.term,");

    // The snapshot on the disk has a header.
    project.edit(
        "raft.go",
        "saved.Bytes(), rf.snapshot)",
        "saved.Bytes(), append([]byte{7}, rf.snapshot...))",
    );
    project.edit("raft.go", "persister.ReadSnapshot()", "persister.ReadSnapshot()[1:]");

    // A function that nothing calls depends on the course's tester.
    project.write(
        "util.go",
        "package raft\n\ntype Command interface{}\n\nfunc onlyForTests(*config) {}\n",
    );

    // Overwriting the vote with the leader does no harm, but gets a warning.
    project.expect("--seeds 100", exit::SUCCESS, "No seed failed");

    // Without its goroutines, the solution never sends anything.
    project.edit("raft.go", "rf.run()", "");
    project.expect("", exit::ERROR, "There is nothing to test yet");
}

#[test]
#[ignore = "needs Go 1.21"]
fn errors_name_the_students_line_in_a_lab() {
    let project = Project::new("errors", Style::Channels);
    project.edit("raft.go", "replicas := 1", "replicas := one");
    project.expect(
        "",
        exit::ERROR,
        &format!("does not build:\n  {}:", project.position("replicas := one")),
    );

    // A second copy of the package makes the parent folder ambiguous.
    project.write("../raft/raft.go", &project.read("raft.go"));
    project.expect("..", exit::ERROR, "There are several Raft packages. Choose one:");
}

#[test]
#[ignore = "needs Go 1.21"]
fn our_sources_pass_the_linters_in_a_lab() {
    projects::lint();
}
