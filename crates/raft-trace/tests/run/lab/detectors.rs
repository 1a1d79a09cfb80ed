//! A planted bug for each of the lab's detectors, in their order. A test's name begins with its detector's name.

mod deliveries;
mod elections;
mod logs;
mod stops;

use super::projects::Project;
use crate::exit;

/// The vote is still cast only once, so this is a warning.
#[test]
#[ignore = "needs Go 1.21"]
fn vote_with_old_term_in_a_lab() {
    let project = Project::tinykv("vote_with_old_term");
    project.edit(
        "raft.go",
        "if m.Term > r.Term {",
        "before := r.Term\nif m.Term > r.Term {",
    );
    project.edit(
        "raft.go",
        "Reject: !grants})",
        "Reject: !grants})\nif before > 0 {\nr.msgs[len(r.msgs)-1].Term = before\n}",
    );
    project.edit(
        "raft.go",
        "case m.Term < r.Term:",
        "case m.Term < r.Term && m.MsgType != pb.MessageType_MsgRequestVoteResponse:",
    );
    let text = project.expect(
        "--seeds 1 --trace warning.jsonl",
        exit::SUCCESS,
        "but its reply says term",
    );
    assert!(
        text.contains(&project.position("Reject: !grants")) && !text.contains("voted twice"),
        "{text}"
    );
}
