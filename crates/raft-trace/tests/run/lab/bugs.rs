//! Bugs that students write, each with what the report must say about it.

use super::projects::{Project, Style};

/// Replaces a text in a file, and expects a failure with all of these words.
fn check(project: &Project, (file, from, to): (&str, &str, &str), words: &[&str]) {
    project.edit(file, from, to);
    let text = project.expect("--seeds 1000", 1, words[0]);
    assert!(words.iter().all(|word| text.contains(word)), "{words:?}\n{text}");
    println!("{}", text.lines().find(|line| line.starts_with("Seed ")).unwrap());
}

macro_rules! bugs {
    ($($name:ident: $style:ident, $file:literal, $from:literal => $to:literal, $words:expr;)*) => {$(
        #[test]
        #[ignore = "needs Go 1.21"]
        fn $name() {
            check(&Project::new(stringify!($name), Style::$style), ($file, $from, $to), &$words);
        }
    )*};
}

bugs! {
    figure_8_with_channels_in_a_lab: Channels, "raft.go", " && rf.termAt(index) == rf.term" => "",
        ["Two different commands are applied at index", "(rule commit-own-term-only)"];
    figure_8_with_conditions_in_a_lab: Conditions, "raft.go", " && rf.termAt(index) == rf.term" => "",
        ["Two different commands are applied at index", "(rule commit-own-term-only)"];
    an_unsaved_vote_in_a_lab: Polling, "raft.go", "rf.persist() // the vote" => "",
        ["voted twice", "(rule persist-vote)"];
    unsaved_entries_in_a_lab: Conditions, "raft.go", "rf.persist() // the entries" => "",
        ["(rule persist-before-acknowledge)"];
    a_vote_for_an_outdated_log_in_a_lab: Channels, "raft.go", " && isUpToDate {" => " && (isUpToDate || true) {",
        ["(rule log-up-to-date)"];
    votes_from_an_earlier_term_in_a_lab: Polling, "raft.go", "rf.sees(reply.Term) && rf.term == args.Term && reply" => "reply",
        ["Two leaders in term", "(rule match-vote-term)"];
    a_leader_that_stays_in_a_lab: Channels, "raft.go", "rf.isLeader = term, -1, false" => "rf.isLeader = term, -1, rf.isLeader",
        ["The cause: a server does not become a follower when it sees a higher term"];
    a_late_request_that_cuts_the_log_in_a_lab: Conditions, "raft.go", "index > rf.base && rf.termAt(index) != added.Term" => "index > rf.base && added.Term > 0",
        ["(rule truncate-only-on-conflict)"];
    a_next_index_that_never_falls_in_a_lab: Polling, "raft.go", "rf.next[peer] = rf.match[peer] + 1" => "",
        ["applies no new write", "does not lower nextIndex"];
    a_lowercase_field_in_a_lab: Polling, "raft.go", "LeaderCommit" => "leaderCommit",
        ["gob neither sends nor saves the field AppendArgs.leaderCommit"];
    a_lock_that_is_not_released_in_a_lab: Polling, "style.go", "go every(100," => "time.AfterFunc(time.Second, func() { rf.mu.Lock() })\ngo every(100,",
        ["Deadlock on S", "waits for a lock at style.go:20", "taken at style.go:27 by a goroutine that has ended", "without releasing the lock"];
    a_lock_that_is_taken_twice_in_a_lab: Conditions, "raft.go", "rf.commit(last)" => "rf.GetState()",
        ["Deadlock on S", "a goroutine takes a lock that it already holds"];
    applying_under_the_lock_in_a_lab: Polling, "style.go", "messages = rf.takeCommitted() })" => "rf.deliver(rf.takeCommitted()) })",
        ["Snapshot() waits for a lock", "waits to send on a channel at raft.go:", "Unlock before sending"];
    two_goroutines_that_apply_in_a_lab: Conditions, "style.go", "rf.deliver(messages)" => "go rf.deliver(messages)",
        ["skips an entry on applyCh", "two goroutines send on applyCh"];
    an_entry_that_is_applied_twice_in_a_lab: Channels, "style.go", "batch = nil" => "batch = batch[len(batch)-1:]; if batch[0].CommandIndex != 3 { batch = nil }",
        ["repeats an entry on applyCh", "it hands over entry 3 when 4 is next"];
    a_snapshot_that_is_not_restored_in_a_lab: Polling, "raft.go", "rf.snapshot = persister.ReadSnapshot()" => "",
        ["started without a snapshot", "the disk has no snapshot"];
    a_snapshot_that_is_not_applied_in_a_lab: Channels, "raft.go", "rf.snapshot = index, index, args.Data" => "rf.snapshot, rf.lastApplied = index, index, args.Data, index",
        ["skips an entry on applyCh", "installs a snapshot without handing it over"];
    an_outdated_snapshot_in_a_lab: Conditions, "raft.go", " || index <= rf.commitIndex" => "",
        ["panics: runtime error: index out of range", "at raft.go:"];
}

#[test]
#[ignore = "needs Go 1.21"]
fn figure_8_in_tinykv_in_a_lab() {
    let bug = ("raft.go", " && r.from(m.Index)[0].Term == r.Term", "");
    let project = Project::tinykv("tinykv-figure-8");
    // Otherwise every acknowledgement includes the leader's own entry.
    project.edit("raft.go", "return rn.Propose(nil)", "r.replicate()");
    check(&project, bug, &["(rule commit-own-term-only)"]);
    assert!(
        project
            .read("raft-failure.jsonl")
            .contains(&project.position("append(r.msgs, m)"))
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn an_overwritten_entry_that_is_not_saved_in_tinykv_in_a_lab() {
    let bug = ("raft.go", "r.stabled = entry.Index - 1", "r.stabled = entry.Index");
    check(&Project::tinykv("tinykv-stabled"), bug, &["`stabled` is not lowered"]);
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_snapshot_that_is_not_handed_out_in_tinykv_in_a_lab() {
    let bug = ("raft.go", "r.pending, r.msgs}", "pb.Snapshot{}, r.msgs}");
    check(
        &Project::tinykv("tinykv-snapshot"),
        bug,
        &["installs a snapshot without handing it over"],
    );
}
