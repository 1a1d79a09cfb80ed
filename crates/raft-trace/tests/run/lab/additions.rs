//! What students add to the course's packages is kept, or refused with advice.
//!
//! `raft-trace lab` replaces those packages, such as `labrpc` and the tester, with its own stand-ins. Each test makes a
//! correct Go solution use a student's addition, and expects an exit code and some text from the command.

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

    // A real bug is still found through the helpers.
    project.edit("raft.go", "rf.persist() // the vote", "");
    project.expect("--seeds 1000", exit::FINDING, "(rule persist-vote)");
}

#[test]
#[ignore = "needs Go 1.21"]
fn types_registered_in_labgob_are_kept_in_a_lab() {
    let statement = "if err := labgob.NewEncoder(new(bytes.Buffer)).Encode([]any{map[int]int{}}); err != nil {
        panic(err)
    }
    tester.MakePersister()";
    let project = campaigning_with("registered", statement);
    project.expect("--seeds 1", exit::FINDING, "not registered");

    project.write(
        "../labgob/types.go",
        "package labgob\nfunc init() { Register(map[int]int{}) }",
    );
    project.expect("--seeds 1", exit::SUCCESS, "Nothing found");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_failure_names_the_variables_that_no_tester_has_set_in_a_lab() {
    let project = campaigning_with("unset", "if tester.Elections == nil { return }");
    let advice = "in Make instead: tester.Elections";
    project.expect("--seeds 1", exit::ERROR, advice);

    // Now the servers campaign, but never count enough votes.
    project.edit("raft.go", "if tester.Elections == nil { return }", "");
    project.edit(
        "raft.go",
        "votes == len(rf.peers)/2+1",
        "votes == len(tester.Elections)/2+1",
    );
    project.expect("--seeds 1", exit::FINDING, advice);
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_failure_says_that_our_save_was_used_in_a_lab() {
    let project = campaigning_with("changed-body", "tester.Note(1)");
    project.edit("raft.go", SAVE, "rf.persister.Save(saved.Bytes(), nil)");
    for flags in ["--seeds 100", "--replay"] {
        project.expect(flags, exit::FINDING, "Persister.Save, your version did not run");
    }
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_method_behind_a_type_assertion_is_kept_in_a_lab() {
    let statement = "any(tester.MakePersister()).(interface{ SaveBoth(a, b []byte) }).SaveBoth(nil, nil)";
    campaigning_with("asserted", statement).expect("--seeds 1", exit::SUCCESS, "Nothing found");
}

#[test]
#[ignore = "needs Go 1.21"]
fn what_a_stand_in_lacks_is_refused_with_advice_in_a_lab() {
    for (statement, problem) in [
        ("tester.Note(rf.persister.Saves)", "no field or method Saves"),
        ("tester.Note(rf.peers[0].Name())", "labrpc/labrpc.go:"),
        ("var _ func(a, b, c string) = tester.Annotate", "tester.Annotate"),
    ] {
        let text = campaigning_with("lacking", statement).expect("", exit::ERROR, problem);
        assert!(text.contains("If `go build` accepts your code"), "{text}");
    }
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_changed_signature_is_refused_with_advice_in_a_lab() {
    let project = campaigning_with("changed-save", "tester.Note(1)");
    project.edit(PERSISTER, ") Save(", ") Save(me int, ");
    project.edit("raft.go", ".Save(", ".Save(rf.me, ");
    project.expect("", exit::ERROR, "put your change in a new function that calls it");
}

#[test]
#[ignore = "needs Go 1.21"]
fn an_addition_that_needs_the_tester_is_no_finding_in_a_lab() {
    for (statement, expected) in [
        ("tester.CountElection(rf.me)", "panics at tester1/notes.go:"),
        ("tester.Elections[rf.me]++", "panics at raft.go:"),
    ] {
        campaigning_with("needs-tester", statement).expect("--seeds 1", exit::ERROR, expected);
    }
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_panic_in_a_helpers_argument_is_a_finding_in_a_lab() {
    let project = campaigning_with("own-panic", "tester.Note(rf.peers[99])");
    project.expect("--seeds 1", exit::FINDING, "index out of range [99]");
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
