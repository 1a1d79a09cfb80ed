//! A student's Raft that passes or fails in the course's own tests does the same under `raft-trace lab`.
//!
//! Each test edits a correct Go solution, and expects an exit code and some text from the command. The solution's
//! `Style` also decides which year of the course it is from.

use super::projects::{Project, Style};
use crate::exit;

#[test]
#[ignore = "needs Go 1.21"]
fn a_repeated_entry_fails_only_where_the_tester_rejects_it_in_a_lab() {
    let repeating = |style| {
        let project = Project::new(&format!("repeats-{style:?}"), style);
        let applies = "for rf.lastApplied < rf.commitIndex {";
        let steps_back = "if rf.base < rf.lastApplied && rf.lastApplied < rf.commitIndex { rf.lastApplied-- }";
        project.edit("raft.go", applies, &format!("{steps_back}\n{applies}"));
        project
    };

    // The tester of 2020 accepts repeated entries.
    let text = repeating(Style::Polling).expect("--seeds 5", exit::SUCCESS, "Nothing found");
    assert!(!text.contains("Warning"), "{text}");

    // Later testers reject them, but only in part D.
    let recent = repeating(Style::Conditions);
    recent.expect(
        "--seeds 5 --part C",
        exit::SUCCESS,
        "allow that in parts A to C, but not in part D",
    );
    recent.expect("--seeds 5", exit::FINDING, "repeats an entry on applyCh");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_saved_applied_index_fails_with_a_remark_in_a_lab() {
    let project = Project::new("saved-applied", Style::Polling);
    project.edit("raft.go", "&rf.base, &rf.log}", "&rf.base, &rf.log, &rf.lastApplied}");
    project.edit("raft.go", "rf.base, rf.log}", "rf.base, rf.log, rf.lastApplied}");
    project.edit("raft.go", "rf.lastApplied = rf.base, rf.base", "_ = rf.lastApplied, 0");
    let text = project.expect("--part C --seeds 100", exit::FINDING, "skips an entry on applyCh");
    assert!(text.contains("Stricter than the course: here a restarted"), "{text}");
}

#[test]
#[ignore = "needs Go 1.21"]
fn the_tester_of_2020_reads_apply_ch_during_make_in_a_lab() {
    let project = Project::new("early", Style::Polling);
    project.edit("raft.go", "rf.run()", "applyCh <- ApplyMsg{}\nrf.run()");
    project.expect("--seeds 2", exit::SUCCESS, "Nothing found");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_call_that_labrpc_rejects_fails_in_a_lab() {
    let project = Project::new("service", Style::Channels);
    let line = project.position("\"Raft.RequestVote\"");
    let check = |expected: &str| {
        let text = project.expect("--seeds 2", exit::FINDING, expected);
        assert!(text.contains(&line), "{text}");
    };
    project.edit("raft.go", "\"Raft.RequestVote\"", "\"raft.RequestVote\"");
    check("calls \"raft.RequestVote\", but labrpc knows that handler only as \"Raft.RequestVote\"");
    project.edit("raft.go", "\"raft.RequestVote\", &", "\"Raft.RequestVote\", ");
    check("passes raft.VoteArgs to the RPC RequestVote, but its handler takes *raft.VoteArgs");

    // This file marks the layout of 2026, whose labrpc converts the arguments.
    project.write("proxy.go", "package raft\n\ntype Rfproxy struct{}\n");
    project.expect("--seeds 2", exit::SUCCESS, "Nothing found");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_reused_reply_is_a_warning_in_a_lab() {
    let project = Project::new("reused", Style::Polling);
    let call = "if !rf.peers[peer].Call(\"Raft.RequestVote\"";
    project.edit("raft.go", call, &format!("reply.Term = 1; {call}"));
    let line = project.position(call);
    let text = project.expect(
        "--seeds 2",
        exit::SUCCESS,
        "Reply.Term is already set when labgob decodes into it",
    );
    assert!(text.contains(&format!("{line} in campaignIfDue")), "{text}");
    assert!(text.contains("but see the warning above"), "{text}");
    assert!(!text.contains("Nothing found"), "{text}");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_tinykv_must_read_the_conf_state_after_2a_in_a_lab() {
    let project = Project::tinykv("members");
    project.edit("raft.go", "members.Nodes...", "members.Nodes[:0]...");
    let line = project.position("config.peers");
    for (flags, code) in [("--seeds 5", exit::FINDING), ("--seeds 5 --part 2A", exit::SUCCESS)] {
        let text = project.expect(flags, code, "takes its peers only from Config.peers");
        assert!(text.contains(&line), "{text}");
    }
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_changed_constructor_is_refused_by_name_in_a_lab() {
    let project = Project::new("constructor", Style::Polling);
    let line = project.position("func Make(");
    project.edit("raft.go", "func Make(", "func NewNode(");
    project.expect("", exit::ERROR, &format!("has named that function `NewNode` ({line})"));

    // An alias with the expected name is enough.
    project.write(
        "make.go",
        "package raft\n\nvar Make = NewNode // with an ApplyMsg channel\n",
    );
    project.expect("--seeds 2", exit::SUCCESS, "Nothing found");

    // A different signature is refused.
    project.edit("raft.go", "func NewNode(", "func NewNode(name string, ");
    project.expect("", exit::ERROR, "cannot call this Make (make.go:3)");

    let tinykv = Project::tinykv("constructor-tinykv");
    tinykv.edit("raft.go", "func NewRawNode(", "func Open(");
    tinykv.expect("", exit::ERROR, "Rename it to `NewRawNode`");
}
