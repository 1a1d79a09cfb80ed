//! What students add to the course's packages is kept, or refused by name.

use super::projects::{Project, Style};
use crate::exit;

const PERSISTER: &str = "../tester1/persister.go";
const SAVE: &str = "rf.persister.Save(saved.Bytes(), rf.snapshot)";

/// A solution that runs the statement whenever it campaigns.
fn campaigning_with(name: &str, statement: &str) -> Project {
    let project = Project::new(name, Style::Channels);
    project.add_course_packages();
    let imports = "\"course/labrpc\"\n\"course/tester1\"";
    project.edit("raft.go", "\"course/labrpc\"", imports);
    project.edit("raft.go", "debugf(\"campaigns in term %d\", rf.term)", statement);
    project
}

#[test]
#[ignore = "needs Go 1.21"]
fn added_helpers_are_kept_in_a_lab() {
    let project = campaigning_with("added-helpers", "tester.Note(tester.COLOR_VOTE)");
    project.edit("raft.go", SAVE, "rf.persister.SaveBoth(saved.Bytes(), rf.snapshot)");
    project.edit("raft.go", ".Call(", ".CallWithin(time.Second, ");
    project.edit("raft.go", "encoder.Encode(", "encoder.MustEncode(");
    let text = project.expect("--seeds 10", exit::SUCCESS, "parts A to D");
    assert!(!text.contains("Warning"), "{text}");

    project.edit("raft.go", "rf.persist() // the vote", "");
    project.expect("--seeds 1000", exit::FINDING, "(rule persist-vote)");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_field_of_a_replaced_type_is_refused_by_name_in_a_lab() {
    let project = campaigning_with("added-field", "tester.Note(rf.persister.Saves)");
    let line = project.position("persister.Saves");
    project.expect(
        "",
        exit::ERROR,
        &format!("uses the field tester.Persister.Saves ({line})"),
    );

    project.edit("raft.go", "rf.persister.Saves", "rf.peers[0].Name()");
    project.expect(
        "",
        exit::ERROR,
        "uses the field labrpc.ClientEnd.endname (labrpc/labrpc.go:",
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_changed_signature_is_refused_by_name_in_a_lab() {
    let project = campaigning_with("changed-save", "tester.Note(1)");
    project.edit(PERSISTER, ") Save(", ") Save(me int, ");
    project.edit("raft.go", ".Save(", ".Save(rf.me, ");
    project.expect("", exit::ERROR, "its own version of tester.Persister.Save (raft.go:");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_helper_that_needs_the_tester_is_no_finding_in_a_lab() {
    let project = campaigning_with("needs-tester", "tester.CountElection()");
    project.expect("--seeds 1", exit::ERROR, "uses a nil value (tester1/notes.go:");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_misspelled_helper_does_not_build_in_a_lab() {
    let project = campaigning_with("misspelled", "tester.Note(1); tester.Remark(2)");
    let text = project.expect("", exit::ERROR, "does not build");
    assert!(
        text.contains("tester.Remark") && !text.contains("tester.Note"),
        "{text}"
    );
}
