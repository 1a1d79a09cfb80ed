//! Planted bugs in replication and commits.
//!
//! Each test takes a correct Go solution from `tests/labs`, such as `Polling`, and plants a bug by replacing text in
//! its files. `raft-trace lab` must then fail with a report that has the `mentions`, ends with the `cause` and marks a
//! line that contains `marked_line`. A test's name begins with the name of the detector that should find the bug.
//!
//! In the Go code, `rf.base` is the snapshot's last index, `rf.last()` is the log's last index, and `previous` is a
//! request's prevLogIndex. `rf.sees(term)` adopts a higher term and returns whether `term` is the current one.

use crate::run::lab::reports::planted;

planted! {
    /// A follower acknowledges entries without saving them.
    unsaved_entries_in_a_lab: Conditions {
        "raft.go": "rf.persist() // the entries" => "",
    } proven {
        mentions: ["in AppendEntries"],
        cause: "(rule persist-before-acknowledge)",
        marked_line: "rf.log = append(",
    }

    /// A follower accepts entries from the leader of an earlier term.
    request_from_earlier_term_in_a_lab: Polling {
        "raft.go": "reply.Term = rf.term; !isCurrent {" => "reply.Term = args.Term; !isCurrent && rf.isLeader {",
    } proven {
        mentions: ["in AppendEntries"],
        cause: "(rule refuse-lower-term)",
        marked_line: "rf.log = append(",
    }

    /// A follower truncates its log even if nothing conflicts, so a delayed request removes newer entries.
    needless_removal_in_a_lab: Conditions {
        "raft.go": "index > rf.base && rf.termAt(index) != added.Term" => "index > rf.base && added.Term > 0",
    } proven {
        cause: "(rule truncate-only-on-conflict)",
        marked_line: "rf.log = append(",
    }

    /// A follower keeps the entries after a leader's snapshot without comparing the term of the snapshot's last entry.
    kept_conflicting_log_in_a_lab: Polling {
        "raft.go": " && rf.termAt(index) == args.LastIncludedTerm" => "",
    } proven {
        mentions: ["but it kept its entries"],
        cause: "keeps a log that conflicts",
        marked_line: "rf.log = rf.log[index-rf.base:]",
    }

    /// A new leader initializes matchIndex to its own last index instead of 0.
    unearned_match_in_a_lab: Polling {
        "raft.go": "rf.next = append(rf.next, rf.last()+1)"
            => "rf.next = append(rf.next, rf.last()+1)\nrf.match[len(rf.next)-1] = rf.last()",
    } proven {
        mentions: ["in lead"],
        cause: "matchIndex higher",
        marked_line: "rf.match[len(rf.next)-1] = rf.last()",
    }

    /// A server sets matchIndex to its last index at startup, and does not reset it when elected.
    unearned_match_from_before_the_election_in_a_lab: Polling {
        "raft.go": "rf.next, rf.match = true, nil, make([]int, len(rf.peers))" => "rf.next = true, nil",
        "raft.go": "rf.run()" => "for range peers {\nrf.match = append(rf.match, rf.last())\n}\nrf.run()",
    } proven {
        mentions: ["became the leader"],
        cause: "does not reset matchIndex",
        marked_line: "rf.lead()",
    }

    /// A leader accepts a successful reply from an earlier term. The second edit replicates each command at once. The
    /// seeds before 390 do not delay a reply for long enough.
    unearned_match_from_a_stale_reply_in_a_lab: Polling {
        "raft.go": "!rf.sees(reply.Term) || rf.term != term:" => "!rf.sees(reply.Term) && !reply.Success || term == 0:",
        "raft.go": "entry{rf.term, command})" => "entry{rf.term, command})\nrf.eachPeer(rf.replicate)",
    } proven {
        flags: "--from 390",
        mentions: ["had acknowledged only"],
        cause: "reply from an earlier term",
        marked_line: "rf.match[peer], rf.next[peer] = last",
    }

    /// The last edit is the bug: a new leader initializes matchIndex to its applied index. The first three add a
    /// heartbeat that tells a follower to commit up to its matchIndex. The fourth keeps the leader from ignoring
    /// rejections below that wrong matchIndex.
    unearned_match_behind_a_heartbeat_in_a_lab: TinyKv {
        "../proto/pkg/eraftpb/eraftpb.go": "MessageType_MsgSnapshot"
            => "MessageType_MsgSnapshot\nMessageType_MsgHeartbeat",
        "raft.go": "for peer, next := range r.next {"
            => "for peer, next := range r.next {\nif r.match[peer] <= r.Commit {\n\
                r.send(peer, pb.Message{MsgType: pb.MessageType_MsgHeartbeat, Commit: r.match[peer]})\n}",
        "raft.go": "case m.MsgType == pb.MessageType_MsgSnapshot:"
            => "case m.MsgType == pb.MessageType_MsgHeartbeat:\n\
                if r.Commit < m.Commit && m.Commit <= r.last().Index {\nr.Commit = m.Commit\n}\n\
                case m.MsgType == pb.MessageType_MsgSnapshot:",
        "raft.go": " || m.Index < r.match[m.From]" => " || !m.Reject && m.Index < r.match[m.From]",
        "raft.go": "r.next[peer] = r.last().Index + 1"
            => "r.next[peer] = r.last().Index + 1\nr.match[peer] = r.Applied",
    } proven {
        cause: "matchIndex higher",
        marked_line: "r.match[peer] = r.Applied",
    }

    /// A leader commits an entry from an earlier term by counting replicas, as in the paper's Figure 8.
    commit_of_earlier_term_with_channels_in_a_lab: Channels {
        "raft.go": " && rf.termAt(index) == rf.term" => "",
    } proven {
        mentions: ["Two different commands are applied at index", "in commit"],
        cause: "(rule commit-own-term-only)",
        marked_line: "rf.commitIndex = index",
    }

    /// The Figure 8 bug in a solution that uses condition variables.
    commit_of_earlier_term_with_conditions_in_a_lab: Conditions {
        "raft.go": " && rf.termAt(index) == rf.term" => "",
    } proven {
        mentions: ["Two different commands are applied at index", "in commit"],
        cause: "(rule commit-own-term-only)",
        marked_line: "rf.commitIndex = index",
    }

    /// The first edit is the Figure 8 bug. With the others, `GetState` reports a leader only once it has applied an
    /// entry during its term.
    commit_of_earlier_term_with_a_late_get_state_in_a_lab: Polling {
        "raft.go": " && rf.termAt(index) == rf.term" => "",
        "raft.go": "next, match " => "confirmedIn int\nnext, match ",
        "raft.go": "= rf.term, rf.isLeader })" => "= rf.term, rf.isLeader && rf.confirmedIn == rf.term })",
        "raft.go": "rf.lastApplied++" => "rf.lastApplied++\nif rf.isLeader {\nrf.confirmedIn = rf.term\n}",
    } proven {
        cause: "(rule commit-own-term-only)",
        marked_line: "rf.commitIndex = index",
    }

    /// The Figure 8 bug in TinyKV. The second edit removes a new leader's no-op entry, which would hide the bug because
    /// every acknowledgement would include it.
    commit_of_earlier_term_in_tinykv_in_a_lab: TinyKv {
        "raft.go": " && r.from(m.Index)[0].Term == r.Term" => "",
        "raft.go": "return rn.Propose(nil)" => "r.replicate()",
    } proven {
        cause: "(rule commit-own-term-only)",
        marked_line: "r.Commit =",
    }

    /// The edits add a heartbeat message. The bug is `Commit: r.Commit`, which is not capped at the follower's
    /// matchIndex.
    heartbeat_beyond_match_in_a_lab: TinyKv {
        "raft.go": "r.next[peer] = r.last().Index + 1" => "r.next[peer], r.match[peer] = r.last().Index+1, 0",
        "../proto/pkg/eraftpb/eraftpb.go": "MessageType_MsgSnapshot"
            => "MessageType_MsgSnapshot\nMessageType_MsgHeartbeat",
        "raft.go": "for peer, next := range r.next {"
            => "for peer, next := range r.next {\nif r.match[peer] <= r.Commit {\n\
                r.send(peer, pb.Message{MsgType: pb.MessageType_MsgHeartbeat, Commit: r.Commit})\n}",
        "raft.go": "case m.MsgType == pb.MessageType_MsgSnapshot:"
            => "case m.MsgType == pb.MessageType_MsgHeartbeat:\n\
                if r.Commit < m.Commit && m.Commit <= r.last().Index {\nr.Commit = m.Commit\n}\n\
                case m.MsgType == pb.MessageType_MsgSnapshot:",
    } proven {
        mentions: ["although its Match was"],
        cause: "a heartbeat carries",
        marked_line: "MessageType_MsgHeartbeat",
    }

    /// The last edit is the bug: a follower commits up to the end of its own log instead of the end of the request.
    /// That shows only if a request can end before the leader's log does, so the other edits limit it to one entry.
    commit_beyond_request_in_a_lab: Polling {
        "raft.go": "rf.log[previous+1-rf.base:]...)"
            => "rf.log[previous+1-rf.base:min(previous+2, rf.last()+1)-rf.base]...)",
        "raft.go": "entries}, rf.last()" => "entries}, previous+len(entries)",
        "raft.go": "rf.commitIndex < previous+len(args.Entries)" => "rf.commitIndex < rf.last()",
    } proven {
        mentions: ["in AppendEntries"],
        cause: "(rule bound-commit-by-match)",
        marked_line: "rf.commitIndex++",
    }

    /// A leader adopts a higher term without stepping down.
    traced_mistake_in_a_lab: Channels {
        "raft.go": "rf.isLeader = term, -1, false" => "rf.isLeader = term, -1, rf.isLeader",
    } proven {
        mentions: ["in sees"],
        cause: "does not become a follower",
        marked_line: "rf.isLeader = term",
    }

    /// A follower reports success although its log ends before prevLogIndex.
    traced_mistake_in_a_reply_in_a_lab: Polling {
        "raft.go": "rf.termAt(previous) != args.PrevLogTerm {"
            => "rf.termAt(previous) != args.PrevLogTerm {\nreply.Success = previous > rf.last()",
    } proven {
        mentions: ["Success=true"],
        cause: "(rule check-previous-entry)",
        marked_line: "reply.Success = previous",
    }

    /// A follower appends only the first new entry but acknowledges them all. The second edit keeps its commit index
    /// within its log.
    false_acknowledgement_in_a_lab: Polling {
        "raft.go": "args.Entries[i:]...)" => "args.Entries[i:i+1]...)",
        "raft.go": "rf.commitIndex < previous+len(args.Entries)"
            => "rf.commitIndex < min(rf.last(), previous+len(args.Entries))",
    } proven {
        mentions: ["its log then ended at"],
        cause: "acknowledges an entry that it does not have",
        marked_line: "reply.Success = true",
    }

    /// The second edit is the bug: a follower acknowledges a request from a higher term without storing its entries.
    /// That reply has no term, so the first edit makes the leader accept it anyway.
    false_acknowledgement_behind_a_commit_in_a_lab: Polling {
        "raft.go": "case !rf.sees(reply.Term) ||" => "case !rf.sees(reply.Term) && !reply.Success ||",
        "raft.go": "isCurrent := rf.sees(args.Term)"
            => "if args.Term > rf.term {\nreply.Success = true // unchecked\nrf.sees(args.Term)\nreturn\n}\n\
                isCurrent := rf.sees(args.Term)",
    } proven {
        flags: "--from 39",
        mentions: ["Two different commands"],
        cause: "acknowledges an entry that it does not have",
        marked_line: "// unchecked",
    }

    /// A leader sends its current term as prevLogTerm, except for index 0.
    wrong_previous_term_in_a_lab: Polling {
        "raft.go": "rf.termAt(previous), rf.commitIndex" => "min(previous, 1) * rf.term, rf.commitIndex",
    } proven {
        flags: "--part B",
        mentions: ["claims term"],
        cause: "prevLogTerm is not the term",
        marked_line: "Call(method",
    }

    /// A follower adopts a request's commit index even if it is lower than its own. With the second edit, `Ready` is
    /// then called, and panics because the applied index is above the commit index.
    lowered_commit_in_a_lab: TinyKv {
        "raft.go": "for r.Commit < m.Commit && r.Commit < last {"
            => "r.Commit = min(m.Commit, last)\nfor r.Commit < m.Commit && r.Commit < last {",
        "raft.go": "|| r.Applied < r.Commit" => "|| r.Applied != r.Commit",
    } proven {
        mentions: ["panics"],
        cause: "lowers its commit index",
        marked_line: "r.Commit = min(",
    }

    /// `stabled` is the last saved index. After a conflict it is one too high, so the replacing entry is not saved.
    stabled_not_lowered_in_a_lab: TinyKv {
        "raft.go": "r.stabled = entry.Index - 1" => "r.stabled = entry.Index",
    } proven {
        cause: "`stabled` is not lowered",
        marked_line: "r.log = append(",
    }
}
