//! Planted bugs in servers that panic or deadlock.
//!
//! Each test takes a correct Go solution from `tests/labs`, such as `Polling`, and plants a bug by replacing text in
//! its files. `raft-trace lab` must then fail with a report that has the `mentions`, ends with the `cause` and marks a
//! line that contains `marked_line`. A test's name begins with the name of the detector that should find the bug.
//!
//! In the Go code, `rf.base` is the snapshot's last index, and `rf.termAt(index)` panics for an index outside the log.
//! `rf.GetState()` takes the server's lock, and `rf.commit(last)` is called with that lock held.

use crate::run::lab::reports::planted;

planted! {
    /// A follower does not ignore an outdated snapshot, and looks up its last entry, which is already compacted.
    read_of_compacted_entry_in_a_lab: Conditions {
        "raft.go": " || index <= rf.commitIndex" => "",
    } proven {
        mentions: ["panics: runtime error: index out of range", "in InstallSnapshot"],
        cause: "of its compacted log",
        marked_line: "rf.termAt(index)",
    }

    /// The second edit causes the panic: the consistency check reads a compacted entry. The first adds a needless
    /// truncation, which must not get the blame.
    read_of_compacted_entry_beside_another_mistake_in_a_lab: Polling {
        "raft.go": "for i, added :="
            => "if len(args.Entries) > 0 && previous+len(args.Entries) >= rf.lastApplied {\n\
                rf.log = rf.log[:previous+1-rf.base]\n}\nfor i, added :=",
        "raft.go": "previous >= rf.base && " => "",
    } proven {
        mentions: ["panics"],
        cause: "of its compacted log",
        marked_line: "rf.termAt(previous)",
    }

    /// A leader subtracts the snapshot's index, although `termAt` does that too.
    read_of_compacted_entry_with_a_double_offset_in_a_lab: Polling {
        "raft.go": "rf.termAt(previous), rf.commitIndex" => "rf.termAt(previous-rf.base), rf.commitIndex",
    } proven {
        mentions: ["panics"],
        cause: "converts the index wrongly",
        marked_line: "rf.termAt(previous-rf.base)",
    }

    /// A server reads the entry before nextIndex without checking that it still leads. Its log may be shorter by then.
    read_of_former_leader_in_a_lab: Polling {
        "raft.go": "if !rf.isLeader {"
            => "if rf.next != nil && rf.next[peer] > rf.base {\nterm = rf.termAt(rf.next[peer] - 1)\n}\n\
                if !rf.isLeader {",
    } proven {
        mentions: ["panics", "was a follower"],
        cause: "no longer the leader",
        marked_line: "rf.termAt(rf.next[peer] - 1)",
    }

    /// An RPC names a service that does not exist.
    rejected_call_in_a_lab: Channels {
        "raft.go": "\"Raft.RequestVote\"" => "\"Node.RequestVote\"",
    } proven {
        mentions: ["labrpc knows that handler only as"],
        cause: "does not match",
        marked_line: "Node.RequestVote",
    }

    /// After a second, a goroutine takes the lock and ends.
    leaked_lock_in_a_lab: Polling {
        "style.go": "go every(100," => "time.AfterFunc(time.Second, func() { rf.mu.Lock() })\ngo every(100,",
    } proven {
        mentions: [
            "Deadlock on S",
            "waits for a lock at style.go:20",
            "taken at style.go:27 in run by a goroutine that has ended",
        ],
        cause: "without releasing the lock",
        marked_line: "rf.mu.Lock()",
    }

    /// `Start` locks through a logging wrapper and returns early. The report must mark the call, not the wrapper.
    leaked_lock_behind_a_wrapper_in_a_lab: Polling {
        "style.go": "func every("
            => "func (rf *Raft) lock(who string) {\ndebugf(\"%s waits\", who)\nrf.mu.Lock()\n\
                debugf(\"%s has the lock\", who)\ndebugf(\"\")\n}\n\nfunc every(",
        "raft.go": "(index, term int, isLeader bool) {"
            => "(index, term int, isLeader bool) {\nrf.lock(\"Start\")\nif !rf.isLeader {\nreturn\n}\nrf.mu.Unlock()",
    } proven {
        mentions: ["Deadlock on S"],
        cause: "without releasing the lock",
        marked_line: "rf.lock(\"Start\")",
    }

    /// `leadsWithLock` never unlocks. Despite its name it is not a wrapper, so the report must mark the line inside it.
    leaked_lock_in_a_function_named_after_it_in_a_lab: Polling {
        "style.go": "func every("
            => "func (rf *Raft) leadsWithLock() bool {\nrf.mu.Lock()\nleads := rf.isLeader\ndebugf(\"%v\", leads)\n\
                return leads\n}\n\nfunc every(",
        "raft.go": "var reply Reply\n\tif args == nil ||"
            => "var reply Reply\nif args == nil || !rf.leadsWithLock() ||",
    } proven {
        mentions: ["Deadlock on S"],
        cause: "without releasing the lock",
        marked_line: "rf.mu.Lock()",
    }

    /// `Start` locks through a wrapper and then again in `GetState`, so it never returns. The initial check of what the
    /// solution implements must not take this for a `Start` that has not been written yet.
    wait_under_lock_behind_a_wrapper_in_a_lab: Polling {
        "style.go": "func every("
            => "func (rf *Raft) lock(who string) {\ndebugf(\"%s waits\", who)\nrf.mu.Lock()\n\
                debugf(\"%s has the lock\", who)\ndebugf(\"\")\n}\n\nfunc every(",
        "raft.go": "(index, term int, isLeader bool) {"
            => "(index, term int, isLeader bool) {\nrf.lock(\"Start\")\nrf.GetState()\nrf.mu.Unlock()",
    } proven {
        mentions: ["Deadlock on S"],
        cause: "takes a lock that it already holds",
        marked_line: "rf.GetState()",
    }

    /// Two goroutines take `mu` and `other` in opposite orders. The report may mark a line of either.
    wait_under_lock_for_another_lock_in_a_lab: Polling {
        "style.go": "struct{ mu sync.Mutex }" => "struct{ mu, other sync.Mutex }",
        "style.go": "rf.deliver(messages)"
            => "rf.other.Lock()\nrf.deliver(messages)\ntime.Sleep(time.Millisecond)\nrf.GetState()\nrf.other.Unlock()",
        "raft.go": "rf.commit(last)" => "rf.other.Lock()\nrf.commit(last)\nrf.other.Unlock()",
    } proven {
        mentions: ["Deadlock on S"],
        cause: "each other's locks",
        marked_line: "rf.",
    }

    /// A leader holds the lock while it receives from a channel that has no sender.
    wait_under_lock_for_a_channel_in_a_lab: Polling {
        "raft.go": "rf.commit(last)" => "<-make(chan bool)",
    } proven {
        mentions: ["Deadlock on S"],
        cause: "waits while it holds the lock",
        marked_line: "<-make(chan bool)",
    }

    /// A leader takes the lock a second time while it handles a reply.
    wait_under_lock_for_the_same_lock_in_a_lab: Conditions {
        "raft.go": "rf.commit(last)" => "rf.GetState()",
    } proven {
        mentions: ["Deadlock on S", "in replicate"],
        cause: "takes a lock that it already holds",
        marked_line: "rf.GetState()",
    }

    /// A server holds the lock while it sends on `applyCh`, whose reader needs the lock to call `Snapshot`.
    wait_under_lock_for_apply_ch_in_a_lab: Polling {
        "style.go": "messages = rf.takeCommitted() })" => "rf.deliver(rf.takeCommitted()) })",
    } proven {
        mentions: ["Snapshot() waits for a lock", "waits to send on a channel at raft.go:"],
        cause: "Unlock before sending",
        marked_line: "rf.deliver(",
    }
}
