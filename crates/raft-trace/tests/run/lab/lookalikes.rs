//! Bugs whose failures look like another bug's. The report must not fall for that.
//!
//! Each test takes a correct Go solution from `tests/labs`, such as `Polling`, and plants a bug by replacing text in
//! its files. The report must contain the `mentions`, and call the cause either `unknown` or `proven`.
//!
//! The edits are made in order, and each replaces every occurrence. Causes are proven from the *journal*, which records
//! each write to the solution's fields and recognizes those fields by their names.

use super::reports::planted;

planted! {
    /// `RequestVote` checks the vote correctly, but the journal cannot tell that the flag is the vote.
    a_cleared_flag_is_no_missing_check_in_a_lab: Polling {
        // Harmless: replace `votedFor` with a flag, `isSpent`.
        "raft.go": "term, votedFor int" => "term int\nisSpent bool",
        "raft.go": "votedFor: -1, " => "",
        "raft.go": "= term, -1, false" => "= term, false, false",
        "raft.go": "rf.term+1, rf.me" => "rf.term+1, true",
        "raft.go": "(rf.votedFor == -1 || rf.votedFor == args.Candidate)" => "!rf.isSpent",
        "raft.go": "= args.Candidate, true" => "= true, true",
        "raft.go": "rf.votedFor" => "rf.isSpent",
        // The bug: a heartbeat clears the flag, so the server can vote again in the same term.
        "raft.go": "rf.postpone() // a heartbeat" => "rf.postpone()\nrf.isSpent = false",
    } unknown {
        mentions: ["voted twice", "no field was recognized as votedFor"],
    }

    /// An entry disappears, as if `AppendEntries` had truncated the log.
    a_faulty_compaction_is_not_blamed_on_a_request_in_a_lab: Polling {
        // The bug: if one entry follows the snapshot, `Snapshot` drops it. `log[0]` stands for the snapshot.
        "raft.go": "index, snapshot\n" => "index, snapshot\nif len(rf.log) == 2 {\nrf.log = rf.log[:1:1]\n}\n",
    } unknown {
        mentions: ["The most suspicious step", "in Snapshot", "rf.log[:1:1]"],
    }

    /// This applier wakes at once, so the server compacts its log in the same step in which it answers the request.
    a_faulty_compaction_is_not_blamed_on_a_reply_in_a_lab: Conditions {
        // The bug: a follower's `Snapshot` drops its uncommitted entries.
        "raft.go": "index, snapshot\n"
            => "index, snapshot\nif len(rf.log) > 1 && rf.commitIndex == index && !rf.isLeader {\n\
                rf.log = rf.log[:1:1]\n}\n",
    } unknown {
        mentions: ["The most suspicious step", "in Snapshot", "rf.log[:1:1]"],
    }

    /// Only the reply's own fields show that it is a refusal.
    a_status_code_is_printed_in_a_lab: Polling {
        // Harmless: `AppendEntries` replies with a `Code` instead of `Success`, and 7 means success.
        "raft.go": "Success bool" => "Success bool\n}\n\ntype Outcome struct {\nTerm, Code int",
        "raft.go": "var reply Reply\n\tif args == nil" => "var reply Outcome\n\tif args == nil",
        "raft.go": "AppendArgs, reply *Reply" => "AppendArgs, reply *Outcome",
        "raft.go": "reply.Success = true\n" => "reply.Code = 7\n",
        "raft.go": "case !reply.Success:" => "case reply.Code != 7:",
        // The bug: a refusal does not lower nextIndex.
        "raft.go": "rf.next[peer] = rf.match[peer] + 1" => "",
    } unknown {
        flags: "--part B",
        mentions: ["replies Term=", " Code=0"],
    }

    /// The line that panics indexes the log with a local variable, which the journal does not record.
    a_panic_in_the_applier_is_traced_to_the_truncation_in_a_lab: Polling {
        // After a refusal, the leader resends its whole log, so requests overlap committed entries.
        "raft.go": "rf.next[peer] = rf.match[peer] + 1" => "rf.next[peer], rf.match[peer] = 1, 0",
        // The bug: a follower truncates its log even without a conflict.
        "raft.go": "index > rf.last() || index > rf.base && rf.termAt(index) != added.Term" => "added.Term > 0",
        // The symptom: the applier reads up to commitIndex, past the end of the truncated log.
        "raft.go": "for rf.lastApplied < rf.commitIndex {"
            => "for at := 1; at <= rf.commitIndex; at++ {\n\
                if seen := rf.log[at]; seen.Term > 0 && at <= rf.lastApplied {\ncontinue\n}",
    } proven {
        flags: "--part B",
        mentions: ["panics", "in takeCommitted"],
        cause: "(rule truncate-only-on-conflict)",
        marked_line: "rf.log = append(",
    }

    a_short_timeout_is_not_blamed_on_the_heartbeats_in_a_lab: Polling {
        // The bug: the election timeout can be shorter than the 100 ms between heartbeats.
        "raft.go": "300+rand.Intn(300)" => "30+rand.Intn(200)",
        // Harmless: a new leader sends its first heartbeats at once.
        "raft.go": "rf.next = append(rf.next, rf.last()+1)\n\t}"
            => "rf.next = append(rf.next, rf.last()+1)\n}\nrf.eachPeer(rf.replicate)",
    } unknown {
        flags: "--part A",
        mentions: ["ms after the last message from leader", "heartbeats were up to 100 ms apart"],
    }

    /// `HasReady` never turns false, as if `Advance` had failed to mark the entries as saved.
    an_endless_ready_is_not_blamed_on_advance_in_a_lab: TinyKv {
        // The bug: a follower appends an entry that its snapshot already covers.
        "raft.go": "if m.Index < r.Commit ||"
            => "if first, _ := r.Storage.FirstIndex(); len(m.Entries) > 0 && m.Entries[0].Index < first {\n\
                r.log = append(r.log, *m.Entries[0])\nreturn\n}\nif m.Index < r.Commit ||",
        // The symptom: `HasReady` takes that entry for an unsaved one.
        "raft.go": "r.stabled < r.last().Index ||" => "len(r.from(r.stabled+1)) > 0 ||",
    } unknown {
        mentions: ["HasReady stays true forever", "in handleAppend"],
    }
}
