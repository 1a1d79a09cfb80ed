//! The command's catalog has no unused texts, and its translations have no mistakes.

#[test]
fn every_text_is_used() {
    let sources = ["src", "../raft-trace-report/src", "../raft-trace-run/src"];
    let unused = playground_text::unused(raft_trace_text::names(), &sources);
    assert_eq!(unused, [], "remove these texts from crates/raft-trace-text");
}

#[test]
fn added_languages_are_valid() {
    raft_trace_text::assert_translations_are_valid();
}
