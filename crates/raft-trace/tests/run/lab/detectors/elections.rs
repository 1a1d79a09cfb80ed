//! Planted bugs in terms, votes and elections.
//!
//! Each test takes a correct Go solution from `tests/labs`, such as `Polling`, and plants a bug by replacing text in
//! its files. `raft-trace lab` must then fail with a report that has the `mentions`, ends with the `cause` and marks a
//! line that contains `marked_line`. A test's name begins with the name of the detector that should find the bug.

use crate::run::lab::reports::planted;

planted! {
    lowered_term_in_a_lab: Polling {
        "raft.go": "lastTerm :="
            => "if args.Term < rf.term && !rf.isLeader {\nrf.term, rf.votedFor = args.Term, -1\nrf.persist()\n}\n\
                lastTerm :=",
    } proven {
        mentions: ["voted twice"],
        cause: "goes back to an earlier term",
        marked_line: "rf.term, rf.votedFor = args.Term, -1",
    }

    unsaved_vote_in_a_lab: Polling {
        "raft.go": "rf.persist() // the vote" => "",
    } proven {
        mentions: ["voted twice", "did not save", "in RequestVote"],
        cause: "(rule persist-vote)",
        marked_line: "rf.votedFor, reply.Success =",
    }

    /// The vote is unsaved too, but saving it would not help: the restart forgets the saved term as well.
    unsaved_vote_is_not_blamed_for_a_forgotten_term_in_a_lab: Polling {
        "raft.go": "rf.persist() // the vote" => "",
        "raft.go": "rf.snapshot = persister.ReadSnapshot()"
            => "if rf.last() == 0 {\nrf.term, rf.votedFor = 0, -1\n}\nrf.snapshot = persister.ReadSnapshot()",
    } unknown {
        mentions: ["voted twice"],
    }

    vote_not_restored_in_a_lab: TinyKv {
        "raft.go": "return &RawNode{r}, err" => "r.Vote = 0\nreturn &RawNode{r}, err",
    } proven {
        mentions: ["although the storage had"],
        cause: "without the vote",
        marked_line: "r := &Raft{",
    }

    unrecorded_vote_in_a_lab: Polling {
        "raft.go": "rf.votedFor, reply.Success = args.Candidate, true"
            => "if reply.Success = true; rf.term%2 == 1 {\nrf.votedFor = args.Candidate\n}",
    } proven {
        mentions: ["voted twice"],
        cause: "without recording it",
        marked_line: "if reply.Success = true",
    }

    unrecorded_vote_of_a_candidate_in_a_lab: Polling {
        "raft.go": "rf.term+1, rf.me" => "rf.term+1, -1",
    } proven {
        mentions: ["in campaignIfDue"],
        cause: "(rule record-own-vote)",
        marked_line: "rf.term+1, -1",
    }

    replaced_vote_without_a_check_in_a_lab: Polling {
        "raft.go": " && (rf.votedFor == -1 || rf.votedFor == args.Candidate)" => " && rf.votedFor != rf.me",
    } proven {
        mentions: ["voted twice"],
        cause: "(rule one-vote-per-term)",
        marked_line: "reply.Success = args.Candidate, true",
    }

    replaced_vote_after_a_heartbeat_in_a_lab: Polling {
        "raft.go": "rf.postpone() // a heartbeat" => "rf.postpone()\nrf.votedFor = -1",
    } proven {
        mentions: ["in AppendEntries"],
        cause: "clears its vote",
        marked_line: "rf.votedFor = -1",
    }

    replaced_vote_by_another_server_in_a_lab: Polling {
        "raft.go": "rf.votedFor == args.Candidate)" => "rf.votedFor == len(rf.peers))",
        "raft.go": "rf.postpone() // a heartbeat" => "rf.postpone()\nrf.votedFor = len(rf.peers)",
    } proven {
        mentions: ["in AppendEntries"],
        cause: "overwrites its vote",
        marked_line: "rf.votedFor = len(rf.peers)",
    }

    new_term_on_winning_in_a_lab: Polling {
        "raft.go": "func (rf *Raft) lead() {" => "func (rf *Raft) lead() {\nrf.term++\nrf.persist()",
    } proven {
        cause: "changes its term when it wins",
        marked_line: "rf.term++",
    }

    too_few_votes_in_a_lab: Polling {
        "raft.go": "rf.sees(reply.Term) && rf.term == args.Term && reply" => "reply",
    } proven {
        mentions: ["Two leaders in term", "in campaignIfDue"],
        cause: "(rule match-vote-term)",
        marked_line: "rf.lead()",
    }

    too_few_votes_with_an_unusual_field_name_in_a_lab: Polling {
        "raft.go": "rf.sees(reply.Term) && rf.term == args.Term && reply" => "reply",
        "raft.go": "Success" => "WasGranted",
    } proven {
        mentions: ["Two leaders in term"],
        cause: "(rule match-vote-term)",
        marked_line: "rf.lead()",
    }

    too_few_votes_for_a_wrong_majority_in_a_lab: Polling {
        "raft.go": "votes == len(rf.peers)/2+1" => "votes == max(2, len(rf.peers)/2)",
    } proven {
        flags: "--servers 5",
        mentions: ["with 2 of 5 votes"],
        cause: "no majority has voted",
        marked_line: "rf.lead()",
    }

    request_of_non_leader_in_a_lab: Polling {
        "raft.go": "if !rf.isLeader {" => "if rf.next == nil || rf.next[peer] > rf.last()+1 {",
    } proven {
        mentions: ["which it had not won"],
        cause: "Check the role",
        marked_line: "Call(method",
    }

    vote_for_outdated_log_in_a_lab: Channels {
        "raft.go": " && isUpToDate {" => " && (isUpToDate || true) {",
    } proven {
        mentions: ["in RequestVote", "Success=true"],
        cause: "(rule log-up-to-date)",
        marked_line: "reply.Success = args.Candidate, true",
    }

    /// A follower that refuses to replace committed entries stalls the cluster before any command differs.
    vote_for_outdated_log_behind_a_stall_in_a_lab: TinyKv {
        "raft.go": " && isUpToDate" => " && (isUpToDate || true)",
        "raft.go": "m.Index < r.Commit || m.Index > r.last().Index" => "m.Index > r.last().Index",
        "raft.go": "Reject: m.Index >= r.Commit, Index: r.Commit" => "Reject: true, Index: r.log[0].Index",
        "raft.go": "for _, entry := range m.Entries {"
            => "for _, entry := range m.Entries {\nif entry.Index <= r.Commit {\ncontinue\n}",
    } proven {
        mentions: ["applies no new write"],
        cause: "(rule log-up-to-date)",
        marked_line: "Reject: !grants",
    }
}
