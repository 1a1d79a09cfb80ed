//! Bugs for which a run cannot show the line at fault. The report must show what happened, and accuse nothing.
//!
//! Each test in `planted!` takes a correct Go solution from `tests/labs`, such as `Polling`, and plants a bug by
//! replacing text in its files. The report must contain the `mentions` and end with "Cause unknown".
//!
//! In the solutions, `rf.base` is the snapshot's last index, and `rf.log[0]` is a placeholder with that entry's term.
//! `rf.deliver` sends a batch of messages on applyCh.

use super::projects::{Project, Style};
use super::reports::{planted, unknown};

/// The leader sends entries to a follower that needs a snapshot, so the rejected index moves whenever the leader
/// compacts its log. The report's explanation must be about the same request that the report prints.
#[test]
#[ignore = "needs Go 1.21"]
fn a_stall_is_described_by_the_exchange_that_is_shown_in_a_lab() {
    let project = Project::new("next-at-snapshot", Style::Polling);
    let never_installs = "if rf.match[peer] == 0 {\nrf.next[peer] = max(rf.next[peer], rf.base+1)\n}\nif previous :=";
    project.edit("raft.go", "if previous :=", never_installs);
    let text = unknown(&project, "", &["keeps sending"]);

    // Read the printed request, which looks like "1.5 s  S1 → S2 … prevLogIndex=10 …".
    let request = text.lines().find(|line| line.contains("prevLogIndex=")).unwrap();
    let words: Vec<&str> = request.split_whitespace().collect();
    let [time, "s", leader, "→", follower, ..] = words[..] else {
        panic!("{request}")
    };
    let index = words
        .iter()
        .find_map(|word| word.strip_prefix("prevLogIndex="))
        .unwrap();
    let expected = format!("{time} s  {leader} keeps sending the entries after {index}, though {follower} rejects");
    assert!(text.contains(&expected), "{expected}\n{text}");
}

planted! {
    /// The leader ignores rejections.
    a_next_index_that_never_falls_in_a_lab: Polling {
        "raft.go": "rf.next[peer] = rf.match[peer] + 1" => "",
    } unknown {
        mentions: ["applies no new write", "This exchange has happened", "refuses Term=", "keeps sending"],
    }

    /// Go does not serialize unexported fields, so followers never learn the commit index.
    a_lowercase_field_in_a_lab: Polling {
        "raft.go": "LeaderCommit" => "leaderCommit",
    } unknown {
        mentions: ["gob neither sends nor saves the field AppendArgs.leaderCommit", "(raft.go:40)"],
    }

    /// If a batch ends with entry 3, that entry stays for the next batch.
    an_entry_that_is_applied_twice_in_a_lab: Channels {
        "style.go": "batch = nil" => "batch = batch[len(batch)-1:]; if batch[0].CommandIndex != 3 { batch = nil }",
    } unknown {
        mentions: ["it hands over entry 3 when 4 is next", "rf.deliver(batch)"],
    }

    a_snapshot_that_is_not_restored_in_a_lab: Polling {
        "raft.go": "rf.snapshot = persister.ReadSnapshot()" => "",
    } unknown {
        mentions: ["started without a snapshot", "saved its state without its snapshot", "read back"],
    }

    /// A follower adopts the index of the leader's snapshot, but keeps its own old data.
    a_snapshot_whose_data_is_dropped_in_a_lab: Polling {
        "raft.go": ", rf.snapshot = index, index, args.Data" => " = index, index",
    } unknown {
        mentions: ["hands over a snapshot with index", "a snapshot's data"],
    }

    /// The leader backs up to nextIndex 0, which makes it send an empty snapshot. The follower delivers that snapshot.
    a_snapshot_that_was_never_taken_in_a_lab: Polling {
        "raft.go": "if !reply.Success ||"
            => "if index == 0 {\ngo rf.deliver([]ApplyMsg{{SnapshotValid: true}})\nreturn\n}\nif !reply.Success ||",
        "raft.go": "rf.next[peer] = rf.match[peer] + 1" => "rf.next[peer] = rf.match[peer]",
    } unknown {
        mentions: ["a snapshot with index 0", "sent the InstallSnapshot"],
    }

    /// An installed snapshot gets term -1, so the follower rejects the entries after it. The other two edits make the
    /// leader answer that rejection with the same snapshot again.
    a_snapshot_that_leaves_the_wrong_term_in_a_lab: Polling {
        "raft.go": "[]entry{{Term: args.LastIncludedTerm}}" => "[]entry{{Term: -1}}",
        "raft.go": "rf.next[peer] = rf.match[peer] + 1" => "rf.next[peer] = max(1, rf.match[peer])",
        "raft.go": "case last > rf.match[peer]:" => "case last >= rf.match[peer]:",
    } unknown {
        mentions: ["snapshot up to"],
    }

    /// Compaction loses the placeholder's term. The leader then sends a wrong prevLogTerm from a line that is correct.
    a_placeholder_without_a_term_in_a_lab: Polling {
        "raft.go": "rf.log[index-rf.base:], index, snapshot"
            => "append([]entry{{}}, rf.log[index-rf.base+1:]...), index, snapshot",
    } unknown {
        mentions: ["prevLogTerm=0", "refuses Term="],
    }

    /// The loop stops one entry before the commit index. The line that moves lastApplied is correct.
    a_batch_that_is_too_short_in_a_lab: Conditions {
        "raft.go": "for rf.lastApplied < rf.commitIndex {\n\t\trf.lastApplied++"
            => "for i := rf.lastApplied + 1; i < rf.commitIndex; i++ {",
        "raft.go": "rf.log[rf.lastApplied-rf.base]" => "rf.log[i-rf.base]",
        "raft.go": "CommandIndex: rf.lastApplied" => "CommandIndex: i",
        "style.go": "takeCommitted(); return" => "takeCommitted(); rf.lastApplied = rf.commitIndex; return",
    } unknown {
        mentions: ["skips an entry", "changed lastApplied"],
    }

    /// The index is right in term 1 and too high in later terms.
    a_start_that_returns_the_wrong_index_in_a_lab: Polling {
        "raft.go": "isLeader = rf.last(), rf.term" => "isLeader = rf.last()+rf.term-1, rf.term",
    } unknown {
        mentions: ["\nStart returned index", "in Start"],
    }

    a_snapshot_without_its_flag_in_a_lab: Polling {
        "raft.go": "SnapshotValid: true, " => "",
    } unknown {
        mentions: ["skips an entry"],
    }

    /// Compaction keeps one entry too many, which shifts every later entry to the next index.
    a_trim_that_is_off_by_one_in_a_lab: Polling {
        "raft.go": "rf.log[index-rf.base:], index" => "rf.log[index-rf.base-1:], index",
    } unknown {
        mentions: ["Two different commands"],
    }

    a_vote_that_is_not_restored_in_a_lab: Polling {
        "raft.go": "rf.snapshot = persister.ReadSnapshot()"
            => "rf.snapshot, rf.votedFor = persister.ReadSnapshot(), -1",
    } unknown {
        mentions: ["voted twice", "restarted in term", "read back"],
    }

    /// A server that has voted in its current term never starts an election.
    a_timeout_that_needs_a_free_vote_in_a_lab: Polling {
        "raft.go": "if rf.isLeader || time" => "if rf.isLeader || rf.votedFor != -1 || time",
    } unknown {
        mentions: ["the last message of the run", "in campaignIfDue"],
    }

    /// Every election timeout is exactly 300 ms.
    candidates_in_lockstep_in_a_lab: Polling {
        "raft.go": "300+rand.Intn(300)" => "300+rand.Intn(1)",
    } unknown {
        mentions: ["campaigned at the same moment", "start at the same instant", "RequestVote term="],
    }

    /// The applier hangs after its first batch of more than one message.
    an_applier_that_blocks_in_a_lab: Polling {
        "style.go": "rf.deliver(messages)" => "if rf.deliver(messages); len(messages) > 1 {\nselect {}\n}",
    } unknown {
        mentions: ["lastApplied stays at", "has long been waiting", "select {}"],
    }

    an_applier_that_is_not_started_in_a_lab: Conditions {
        "style.go": "go rf.applier()" => "",
    } unknown {
        mentions: ["lastApplied stays at 0"],
    }
}
