//! Bugs that students write, each with what the report must say about it.

use super::projects::{Project, Style};

/// A terminal of a laptop's height.
const SCREEN_LINES: usize = 50;

/// Replaces a text in a file, and expects a failure with all of these words. The last of them is part of the line of
/// code that the report must mark.
fn check(project: &Project, (file, from, to): (&str, &str, &str), words: &[&str]) -> String {
    project.edit(file, from, to);
    let text = project.expect("--seeds 1000", 1, words[0]);
    assert!(words.iter().all(|word| text.contains(word)), "{words:?}\n{text}");
    let marked = text.lines().find(|line| line.starts_with("    > "));
    assert!(
        marked.is_some_and(|line| line.contains(words[words.len() - 1])),
        "{words:?}\n{text}"
    );
    let report = text.lines().filter(|line| !line.starts_with("After "));
    assert!(report.count() <= SCREEN_LINES && !text.contains("trace line"), "{text}");
    println!("{text}");
    text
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
        ["Two different commands are applied at index", "(rule commit-own-term-only)", "in commit", "rf.commitIndex = index"];
    figure_8_with_conditions_in_a_lab: Conditions, "raft.go", " && rf.termAt(index) == rf.term" => "",
        ["Two different commands are applied at index", "(rule commit-own-term-only)", "in commit", "rf.commitIndex = index"];
    an_unsaved_vote_in_a_lab: Polling, "raft.go", "rf.persist() // the vote" => "",
        ["voted twice", "(rule persist-vote)", "did not save", "in RequestVote", "rf.votedFor, reply.Success ="];
    unsaved_entries_in_a_lab: Conditions, "raft.go", "rf.persist() // the entries" => "",
        ["(rule persist-before-acknowledge)", "in AppendEntries", "rf.log = append("];
    a_vote_for_an_outdated_log_in_a_lab: Channels, "raft.go", " && isUpToDate {" => " && (isUpToDate || true) {",
        ["(rule log-up-to-date)", "in RequestVote", "reply.Success = args.Candidate, true"];
    votes_from_an_earlier_term_in_a_lab: Polling, "raft.go", "rf.sees(reply.Term) && rf.term == args.Term && reply" => "reply",
        ["Two leaders in term", "(rule match-vote-term)", "in campaignIfDue", "rf.lead()"];
    a_leader_that_stays_in_a_lab: Channels, "raft.go", "rf.isLeader = term, -1, false" => "rf.isLeader = term, -1, rf.isLeader",
        ["The cause: a server does not become a follower when it sees a higher term", "in sees", "rf.isLeader = term"];
    a_late_request_that_cuts_the_log_in_a_lab: Conditions, "raft.go", "index > rf.base && rf.termAt(index) != added.Term" => "index > rf.base && added.Term > 0",
        ["(rule truncate-only-on-conflict)", "sent the AppendEntries at", "rf.log = append("];
    a_next_index_that_never_falls_in_a_lab: Polling, "raft.go", "rf.next[peer] = rf.match[peer] + 1" => "",
        ["applies no new write", "does not lower nextIndex", "This exchange has happened", "refuses", "Call(method"];
    a_lowercase_field_in_a_lab: Polling, "raft.go", "LeaderCommit" => "leaderCommit",
        ["gob neither sends nor saves the field AppendArgs.leaderCommit", "Call(method"];
    a_lock_that_is_not_released_in_a_lab: Polling, "style.go", "go every(100," => "time.AfterFunc(time.Second, func() { rf.mu.Lock() })\ngo every(100,",
        ["Deadlock on S", "waits for a lock at style.go:20", "taken at style.go:27 in run by a goroutine that has ended", "without releasing the lock", "rf.mu.Lock()"];
    a_lock_that_is_taken_twice_in_a_lab: Conditions, "raft.go", "rf.commit(last)" => "rf.GetState()",
        ["Deadlock on S", "a goroutine takes a lock that it already holds", "in replicate", "rf.GetState()"];
    applying_under_the_lock_in_a_lab: Polling, "style.go", "messages = rf.takeCommitted() })" => "rf.deliver(rf.takeCommitted()) })",
        ["Snapshot() waits for a lock", "waits to send on a channel at raft.go:", "Unlock before sending", "rf.deliver("];
    two_goroutines_that_apply_in_a_lab: Conditions, "style.go", "rf.deliver(messages)" => "go rf.deliver(messages)",
        ["skips an entry on applyCh", "two goroutines send on applyCh", "go rf.deliver(messages)"];
    an_entry_that_is_applied_twice_in_a_lab: Channels, "style.go", "batch = nil" => "batch = batch[len(batch)-1:]; if batch[0].CommandIndex != 3 { batch = nil }",
        ["repeats an entry on applyCh", "it hands over entry 3 when 4 is next", "rf.deliver(batch)"];
    a_snapshot_that_is_not_restored_in_a_lab: Polling, "raft.go", "rf.snapshot = persister.ReadSnapshot()" => "",
        ["started without a snapshot", "does not read its snapshot back", "in persist", "func Make("];
    a_snapshot_that_is_not_always_saved_in_a_lab: Polling, "raft.go", "rf.persister.Save(saved.Bytes(), rf.snapshot)" => "if len(rf.log) > 2 {\nrf.persister.Save(saved.Bytes(), nil)\nreturn\n}\nrf.persister.Save(saved.Bytes(), rf.snapshot)",
        ["the disk has no snapshot", "in persist", "rf.persister.Save(saved.Bytes(), nil)"];
    a_snapshot_that_is_not_applied_in_a_lab: Channels, "raft.go", "rf.snapshot = index, index, args.Data" => "rf.snapshot, rf.lastApplied = index, index, args.Data, index",
        ["skips an entry on applyCh", "installs a snapshot without handing it over", "in InstallSnapshot", "rf.lastApplied = index"];
    a_snapshot_whose_data_is_dropped_in_a_lab: Polling, "raft.go", ", rf.snapshot = index, index, args.Data" => " = index, index",
        ["hands over a snapshot with index", "Possible causes", "in InstallSnapshot", "rf.base, rf.commitIndex = index, index"];
    a_trim_that_is_off_by_one_in_a_lab: Polling, "raft.go", "rf.log[index-rf.base:], index" => "rf.log[index-rf.base-1:], index",
        ["but shortened its log by", "Possible causes", "in Snapshot", "rf.log[index-rf.base-1:]"];
    an_outdated_snapshot_in_a_lab: Conditions, "raft.go", " || index <= rf.commitIndex" => "",
        ["panics: runtime error: index out of range", "at raft.go:", "in InstallSnapshot", "rf.termAt(index)"];
    a_vote_that_is_not_recorded_in_a_lab: Polling, "raft.go", "rf.votedFor, reply.Success = args.Candidate, true" => "if reply.Success = true; rf.term%2 == 1 {\nrf.votedFor = args.Candidate\n}",
        ["voted twice", "The cause: a server grants its vote without recording it", "if reply.Success = true"];
    an_own_vote_that_is_not_recorded_in_a_lab: Polling, "raft.go", "rf.term+1, rf.me" => "rf.term+1, -1",
        ["(rule record-own-vote)", "sent the RequestVote at", "in campaignIfDue", "rf.term+1, -1"];
    a_vote_that_is_not_checked_in_a_lab: Polling, "raft.go", " && (rf.votedFor == -1 || rf.votedFor == args.Candidate)" => " && rf.votedFor != rf.me",
        ["voted twice", "(rule one-vote-per-term)", "reply.Success = args.Candidate, true"];
    a_vote_that_is_not_restored_in_a_lab: Polling, "raft.go", "rf.snapshot = persister.ReadSnapshot()" => "rf.snapshot, rf.votedFor = persister.ReadSnapshot(), -1",
        ["voted twice", "is not read back", "func Make("];
    a_timeout_that_needs_a_free_vote_in_a_lab: Polling, "raft.go", "if rf.isLeader || time" => "if rf.isLeader || rf.votedFor != -1 || time",
        ["no server starts another election", "in campaignIfDue", "rf.votedFor = rf.term+1"];
    an_applier_that_blocks_in_a_lab: Polling, "style.go", "rf.deliver(messages)" => "if rf.deliver(messages); len(messages) > 1 {\nselect {}\n}",
        ["applies no new write", "lastApplied stays at", "are not sent to applyCh", "select {}"];
    an_applier_that_is_not_started_in_a_lab: Conditions, "style.go", "go rf.applier()" => "",
        ["lastApplied stays at 0", "is not started", "in Make", "in takeCommitted", "CommandValid: true"];
    a_former_leader_that_replicates_in_a_lab: Polling, "raft.go", "if !rf.isLeader {" => "if rf.next == nil || rf.next[peer] > rf.last()+1 {",
        ["which it had not won", "no longer the leader", "Call(method"];
    a_new_term_for_the_winner_in_a_lab: Polling, "raft.go", "func (rf *Raft) lead() {" => "func (rf *Raft) lead() {\nrf.term++\nrf.persist()",
        ["changes its term when it wins", "rf.term++"];
    a_match_index_that_starts_too_high_in_a_lab: Polling, "raft.go", "rf.next = append(rf.next, rf.last()+1)" => "rf.next = append(rf.next, rf.last()+1)\nrf.match[len(rf.next)-1] = rf.last()",
        ["The cause: a leader", "in lead", "rf.match[len(rf.next)-1] = rf.last()"];
}

#[test]
#[ignore = "needs Go 1.21"]
fn figure_8_with_a_late_get_state_in_a_lab() {
    let project = Project::new("late-get-state", Style::Polling);
    project.edit("raft.go", "next, match ", "confirmedIn int\nnext, match ");
    project.edit(
        "raft.go",
        "= rf.term, rf.isLeader })",
        "= rf.term, rf.isLeader && rf.confirmedIn == rf.term })",
    );
    project.edit(
        "raft.go",
        "rf.lastApplied++",
        "rf.lastApplied++\nif rf.isLeader {\nrf.confirmedIn = rf.term\n}",
    );
    let bug = ("raft.go", " && rf.termAt(index) == rf.term", "");
    check(
        &project,
        bug,
        &["(rule commit-own-term-only)", "rf.commitIndex = index"],
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_panic_is_not_blamed_on_another_mistake_in_a_lab() {
    let project = Project::new("unrelated", Style::Polling);
    let cuts = "if len(args.Entries) > 0 && previous+len(args.Entries) >= rf.lastApplied {\n\
                rf.log = rf.log[:previous+1-rf.base]\n}\nfor i, added :=";
    project.edit("raft.go", "for i, added :=", cuts);
    let bug = ("raft.go", "previous >= rf.base && ", "");
    let text = check(&project, bug, &["panics", "base last went from", "rf.termAt(previous)"]);
    assert!(!text.contains("cause"), "{text}");
}

#[test]
#[ignore = "needs Go 1.21"]
fn candidates_in_lockstep_in_a_lab() {
    let project = Project::new("lockstep", Style::Polling);
    let bug = ("raft.go", "300+rand.Intn(300)", "300+rand.Intn(1)");
    let words = [
        "not randomized",
        "start at the same instant",
        "RequestVote term=",
        "in campaignIfDue",
        "rf.votedFor = rf.term+1",
    ];
    check(&project, bug, &words);
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_snapshot_that_was_never_taken_in_a_lab() {
    let project = Project::new("never-taken", Style::Polling);
    let handed = "if index == 0 {\ngo rf.deliver([]ApplyMsg{{SnapshotValid: true}})\nreturn\n}\nif !reply.Success ||";
    project.edit("raft.go", "if !reply.Success ||", handed);
    let bug = (
        "raft.go",
        "rf.next[peer] = rf.match[peer] + 1",
        "rf.next[peer] = rf.match[peer]",
    );
    let words = [
        "although none has been taken",
        "in replicate",
        "rf.next[peer] = rf.match[peer]",
    ];
    check(&project, bug, &words);
}

#[test]
#[ignore = "needs Go 1.21"]
fn late_votes_with_an_unusual_field_name_in_a_lab() {
    let project = Project::new("voted-granted", Style::Polling);
    project.edit(
        "raft.go",
        "rf.sees(reply.Term) && rf.term == args.Term && reply",
        "reply",
    );
    let words = ["Two leaders in term", "(rule match-vote-term)", "rf.lead()"];
    check(&project, ("raft.go", "Success", "WasGranted"), &words);
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_vote_with_the_old_term_in_tinykv_in_a_lab() {
    let project = Project::tinykv("tinykv-old-term");
    project.edit(
        "raft.go",
        "if m.Term > r.Term {",
        "before := r.Term\nif m.Term > r.Term {",
    );
    let reply = "Reject: !grants})";
    let stale = format!("{reply}\nif before > 0 {{\nr.msgs[len(r.msgs)-1].Term = before\n}}");
    let words = ["but its reply says term", "before it adopts the request's", "r."];
    check(&project, ("raft.go", reply, &stale), &words);
}

#[test]
#[ignore = "needs Go 1.21"]
fn figure_8_in_tinykv_in_a_lab() {
    let bug = ("raft.go", " && r.from(m.Index)[0].Term == r.Term", "");
    let project = Project::tinykv("tinykv-figure-8");
    // Otherwise every acknowledgement includes the leader's own entry.
    project.edit("raft.go", "return rn.Propose(nil)", "r.replicate()");
    check(&project, bug, &["(rule commit-own-term-only)", "r.Commit ="]);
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
    check(
        &Project::tinykv("tinykv-stabled"),
        bug,
        &["`stabled` is not lowered", "r.log = append("],
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_snapshot_that_is_not_handed_out_in_tinykv_in_a_lab() {
    let bug = ("raft.go", "r.pending, r.msgs}", "pb.Snapshot{}, r.msgs}");
    check(
        &Project::tinykv("tinykv-snapshot"),
        bug,
        &["installs a snapshot without handing it over", "r.Applied"],
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_snapshot_that_leaves_the_wrong_term_in_a_lab() {
    let bug = (
        "raft.go",
        "[]entry{{Term: args.LastIncludedTerm}}",
        "[]entry{{Term: -1}}",
    );
    let project = Project::new("snapshot-term", Style::Polling);
    // After a refusal, the leader sends the same snapshot again.
    project.edit(
        "raft.go",
        "rf.next[peer] = rf.match[peer] + 1",
        "rf.next[peer] = max(1, rf.match[peer])",
    );
    project.edit("raft.go", "case last > rf.match[peer]:", "case last >= rf.match[peer]:");
    let words = ["snapshot up to", "in InstallSnapshot", "rf.log = []entry{{Term: -1}}"];
    let text = check(&project, bug, &words);
    assert!(!text.contains("matchIndex is higher"), "{text}");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_late_request_that_lowers_the_term_in_a_lab() {
    let lowers =
        "if args.Term < rf.term && !rf.isLeader {\nrf.term, rf.votedFor = args.Term, -1\nrf.persist()\n}\nlastTerm :=";
    let words = [
        "voted twice",
        "goes back to an earlier term",
        "rf.term, rf.votedFor = args.Term, -1",
    ];
    check(
        &Project::new("lowered-term", Style::Polling),
        ("raft.go", "lastTerm :=", lowers),
        &words,
    );
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_heartbeat_that_trusts_a_wrong_match_in_tinykv_in_a_lab() {
    let project = Project::tinykv("tinykv-match");
    project.edit(
        "../proto/pkg/eraftpb/eraftpb.go",
        "MessageType_MsgSnapshot",
        "MessageType_MsgSnapshot\nMessageType_MsgHeartbeat",
    );
    let sends = "for peer, next := range r.next {\nif r.match[peer] <= r.Commit {\n\
                 r.send(peer, pb.Message{MsgType: pb.MessageType_MsgHeartbeat, Commit: r.match[peer]})\n}";
    project.edit("raft.go", "for peer, next := range r.next {", sends);
    let handles = "case m.MsgType == pb.MessageType_MsgHeartbeat:\n\
                   if r.Commit < m.Commit && m.Commit <= r.last().Index {\nr.Commit = m.Commit\n}\ncase m.MsgType == pb.MessageType_MsgSnapshot:";
    project.edit("raft.go", "case m.MsgType == pb.MessageType_MsgSnapshot:", handles);
    project.edit(
        "raft.go",
        " || m.Index < r.match[m.From]",
        " || !m.Reject && m.Index < r.match[m.From]",
    );
    let bug = (
        "raft.go",
        "r.next[peer] = r.last().Index + 1",
        "r.next[peer] = r.last().Index + 1\nr.match[peer] = r.Applied",
    );
    check(&project, bug, &["matchIndex higher", "r.match[peer] = r.Applied"]);
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_stall_after_a_lost_commit_in_tinykv_in_a_lab() {
    let bug = ("raft.go", " && isUpToDate", " && (isUpToDate || true)");
    let project = Project::tinykv("tinykv-lost-commit");
    // A follower that refuses to replace committed entries stalls the cluster before any command differs.
    project.edit(
        "raft.go",
        "m.Index < r.Commit || m.Index > r.last().Index",
        "m.Index > r.last().Index",
    );
    project.edit(
        "raft.go",
        "Reject: m.Index >= r.Commit, Index: r.Commit",
        "Reject: true, Index: r.log[0].Index",
    );
    project.edit(
        "raft.go",
        "for _, entry := range m.Entries {",
        "for _, entry := range m.Entries {\nif entry.Index <= r.Commit {\ncontinue\n}",
    );
    check(
        &project,
        bug,
        &["applies no new write", "(rule compare-term-first)", "Reject: !grants"],
    );
}
