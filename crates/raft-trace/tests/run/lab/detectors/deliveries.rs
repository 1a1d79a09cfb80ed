//! Planted bugs in what a server hands to its state machine.
//!
//! Each test takes a correct Go solution from `tests/labs`, such as `Polling`, and plants a bug by replacing text in
//! its files. `raft-trace lab` must then fail with a report that has the `mentions`, ends with the `cause` and marks a
//! line that contains `marked_line`. A test's name begins with the name of the detector that should find the bug.
//!
//! In the MIT solutions, `rf.takeCommitted` collects the next batch of messages and advances lastApplied, `rf.deliver`
//! sends a batch on applyCh, and `rf.base` is the snapshot's last index.

use crate::run::lab::reports::planted;

planted! {
    /// Once the log has grown, `persist` saves the state with a nil snapshot.
    erased_snapshot_in_a_lab: Polling {
        "raft.go": "rf.persister.Save(saved.Bytes(), rf.snapshot)"
            => "if len(rf.log) > 2 {\nrf.persister.Save(saved.Bytes(), nil)\nreturn\n}\n\
                rf.persister.Save(saved.Bytes(), rf.snapshot)",
    } proven {
        mentions: ["in persist"],
        cause: "erases the snapshot",
        marked_line: "rf.persister.Save(saved.Bytes(), nil)",
    }

    /// After a restart, the applied index falls back to the snapshot's index.
    applied_not_restored_in_a_lab: TinyKv {
        "raft.go": "return &RawNode{r}, err" => "r.Applied = first - 1\nreturn &RawNode{r}, err",
    } proven {
        mentions: ["repeats an entry", "constructor left"],
        cause: "begins below",
        marked_line: "r := &Raft{",
    }

    /// Each batch is sent by its own goroutine, so a later batch can overtake an earlier one.
    overtaken_delivery_in_a_lab: Conditions {
        "style.go": "rf.deliver(messages)" => "go rf.deliver(messages)",
    } proven {
        mentions: ["skips an entry on applyCh"],
        cause: "two goroutines send on applyCh",
        marked_line: "go rf.deliver(messages)",
    }

    /// Entries are prepended to the batch, so they are sent in reverse order.
    overtaken_delivery_by_one_goroutine_in_a_lab: Polling {
        "raft.go": "messages = append(messages, ApplyMsg{CommandValid: true, Command: command, \
                CommandIndex: rf.lastApplied})"
            => "messages = append([]ApplyMsg{{CommandValid: true, Command: command, CommandIndex: rf.lastApplied}}, \
                messages...)",
    } proven {
        mentions: ["skips an entry on applyCh"],
        cause: "that precede them",
        marked_line: "rf.",
    }

    /// A follower installs a snapshot from before its commit index. The first two edits remove the checks against that.
    /// The other two preserve the log and the commit and applied indexes, so that only the state machine goes back.
    outdated_snapshot_in_tinykv_in_a_lab: TinyKv {
        "raft.go": "case snapshot.Index <= r.Commit:" => "case false:",
        "raft.go": "case snapshot.Index <= r.last().Index &&" => "case false &&",
        "raft.go": "r.Commit, r.Applied, r.stabled = snapshot.Index, snapshot.Index, snapshot.Index"
            => "r.log = append(r.log, kept...)\n\
                r.Commit, r.Applied, r.stabled = max(r.Commit, snapshot.Index), max(r.Applied, snapshot.Index), \
                snapshot.Index",
        "raft.go": "r.log, r.pending ="
            => "var kept []pb.Entry\nif r.log[0].Index <= snapshot.Index && snapshot.Index < r.Commit {\n\
                kept = r.from(snapshot.Index + 1)\n} else if snapshot.Index <= r.Commit {\nbreak\n}\n\
                r.log, r.pending =",
    } proven {
        mentions: ["in handleSnapshot"],
        cause: "later entries have already been applied",
        marked_line: "r.log, r.pending =",
    }

    /// A follower delivers a snapshot that is older than what it has applied.
    outdated_snapshot_in_a_lab: Conditions {
        "raft.go": "if !reply.Success ||"
            => "if index < rf.lastApplied {\n\
                go rf.deliver([]ApplyMsg{{SnapshotValid: true, Snapshot: args.Data, SnapshotIndex: index}})\n}\n\
                if !reply.Success ||",
    } proven {
        mentions: ["in InstallSnapshot"],
        cause: "later entries have already been applied",
        marked_line: "go rf.deliver(",
    }

    /// Installing a snapshot advances lastApplied, so the applier never delivers the snapshot.
    applied_skips_in_a_lab: Channels {
        "raft.go": "rf.snapshot = index, index, args.Data"
            => "rf.snapshot, rf.lastApplied = index, index, args.Data, index",
    } proven {
        mentions: ["skips an entry on applyCh", "in InstallSnapshot"],
        cause: "moves past entries",
        marked_line: "rf.lastApplied = index",
    }

    /// The commit index rises while the applier hands over a batch without the lock. The applier then sets
    /// lastApplied to the new commit index instead of the batch's end.
    applied_skips_after_a_batch_in_a_lab: Conditions {
        "style.go": "messages = rf.takeCommitted(); return"
            => "from := rf.lastApplied; messages = rf.takeCommitted(); rf.lastApplied = from; return",
        "style.go": "rf.deliver(messages)"
            => "rf.deliver(messages)\ntime.Sleep(time.Millisecond)\nrf.mu.Lock()\nrf.lastApplied = rf.commitIndex\n\
                rf.mu.Unlock()",
    } proven {
        mentions: ["skips an entry on applyCh"],
        cause: "moves past entries",
        marked_line: "rf.lastApplied = rf.commitIndex",
    }

    /// `Ready` leaves out the installed snapshot, although the applied index has moved to it.
    applied_skips_in_tinykv_in_a_lab: TinyKv {
        "raft.go": "r.pending, r.msgs}" => "pb.Snapshot{}, r.msgs}",
    } proven {
        mentions: ["in handleSnapshot"],
        cause: "moves past entries",
        marked_line: "r.Applied",
    }

    /// Each batch starts one entry too early.
    applied_moves_back_in_a_lab: Conditions {
        "raft.go": "for rf.lastApplied < rf.commitIndex {"
            => "if rf.base < rf.lastApplied && rf.lastApplied < rf.commitIndex {\nrf.lastApplied--\n}\n\
                for rf.lastApplied < rf.commitIndex {",
    } proven {
        mentions: ["repeats an entry on applyCh"],
        cause: "moves back",
        marked_line: "rf.lastApplied--",
    }

    /// A follower that has a snapshot's entries delivers the snapshot, but leaves lastApplied behind it.
    entry_after_its_snapshot_in_a_lab: Conditions {
        "raft.go": "rf.log = rf.log[index-rf.base:]\n"
            => "go rf.deliver([]ApplyMsg{{SnapshotValid: true, Snapshot: args.Data, SnapshotIndex: index}})\nreturn\n",
    } proven {
        mentions: ["repeats an entry on applyCh", "in InstallSnapshot"],
        cause: "without moving the last applied",
        marked_line: "go rf.deliver(",
    }

    /// The RPC handler delivers a snapshot while the applier still holds a batch of older entries.
    entry_after_its_snapshot_from_a_slow_applier_in_a_lab: Conditions {
        "style.go": "rf.deliver(messages)" => "time.Sleep(time.Second)\nrf.deliver(messages)",
        "raft.go": "rf.snapshot = index, index, args.Data"
            => "rf.snapshot, rf.lastApplied = index, index, args.Data, index\n\
                go rf.deliver([]ApplyMsg{{SnapshotValid: true, Snapshot: args.Data, SnapshotIndex: index}})",
    } proven {
        mentions: ["repeats an entry on applyCh", "in InstallSnapshot"],
        cause: "that the snapshot covers",
        marked_line: "go rf.deliver(",
    }
}
