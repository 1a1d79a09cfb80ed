//! A report without a cause still shows a guarantee that was broken before the failure, if that is certain.

use super::projects::{Project, Style};
use super::reports::unknown;
use crate::exit;

const HEADING: &str = "Seen earlier";
/// Where a follower of the 6.5840 solution writes an entry at `index`.
const APPEND: &str = "rf.log = append(rf.log[:index";

#[test]
#[ignore = "needs Go 1.21"]
fn a_stale_match_index_is_shown_before_a_panic_or_a_bad_snapshot_in_a_lab() {
    let project = Project::new("earlier-match", Style::Polling);
    // Harmless: the leader backs up below matchIndex, and believes every acknowledgement.
    project.edit("raft.go", "rf.next[peer] = rf.match[peer] + 1", "rf.next[peer] = 1");
    project.edit("raft.go", "case last > rf.match[peer]:", "default:");
    // The bug: matchIndex is set at startup, and a new leader keeps it.
    let resets = "rf.next, rf.match = true, nil, make([]int, len(rf.peers))";
    let sets_once = "for range peers {\nrf.match = append(rf.match, rf.last()+1)\n}\nrf.run()";
    project.edit("raft.go", resets, "rf.next = true, nil");
    project.edit("raft.go", "rf.run()", sets_once);
    // The symptom: a follower is asked to overwrite a committed entry.
    let panics = "panic(\"conflict with a committed entry\")";
    let asserts = format!("if index <= rf.commitIndex {{\n{panics}\n}}\n{APPEND}");
    project.edit("raft.go", APPEND, &asserts);

    let bug = format!("does not reset matchIndex ({}", project.position("rf.lead()"));
    let mentions = ["panics", HEADING, "had acknowledged only", "of 5 servers had", &bug];
    unknown(&project, "--servers 5", &mentions);

    let bad_snapshot = "rf.applyCh <- ApplyMsg{SnapshotValid: true, SnapshotIndex: 99}";
    project.edit("raft.go", panics, bad_snapshot);
    let text = project.expect("--replay", exit::FINDING, &bug);
    assert!(text.contains("Cause unknown") && text.contains("index 99"), "{text}");

    let text = project.expect("--replay --no-hints", exit::FINDING, "");
    assert!(!text.contains(HEADING) && !text.contains("matchIndex"), "{text}");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_wrong_guess_shows_no_earlier_mistake_in_a_lab() {
    let project = Project::new("earlier-guess", Style::Polling);
    // Harmless: the only field with "commit" in its name holds the log's last index.
    project.edit("raft.go", "commitIndex", "settled");
    project.edit("raft.go", "term, votedFor int", "term, votedFor, toCommit int");
    project.edit("raft.go", "var saved bytes", "rf.toCommit = rf.last()\nvar saved bytes");
    // The bug: a follower panics at any conflict.
    let panics = format!("if index <= rf.last() {{\npanic(\"conflict\")\n}}\n{APPEND}");
    project.edit("raft.go", APPEND, &panics);

    let text = unknown(&project, "--part B", &["panics"]);
    assert!(!text.contains(HEADING), "{text}");
    let trace = raft_trace::read(project.read("raft-failure.jsonl").as_bytes()).unwrap();
    assert!(raft_trace::report(&trace).violations > 0, "the guess misleads nobody");
}
