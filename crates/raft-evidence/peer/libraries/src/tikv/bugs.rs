//! Plants bugs in the crate `raft` from outside: its host changes what the library sees, so that it breaks one rule.

use raft::GetEntriesContext;
use raft::prelude::*;
use raft::storage::MemStorage;
use raft_core::Rule;

use super::Node;

pub(crate) const ALL: [Rule; 7] = [
    Rule::OneVotePerTerm,
    Rule::PersistVote,
    Rule::LogUpToDate,
    Rule::CompareTermFirst,
    Rule::CheckPreviousEntry,
    Rule::BoundCommitByMatch,
    Rule::PersistBeforeAcknowledge,
];

/// Alters an incoming message or its receiver, so that the library's check of the rule `bug` is ineffective.
pub(super) fn on_receive(bug: Option<Rule>, node: &mut Node, mut message: Message) -> Message {
    let Some(bug) = bug else { return message };
    let log = &node.raft.raft_log;
    match (bug, message.msg_type) {
        // The node believes that its earlier vote was for this candidate.
        (Rule::OneVotePerTerm, MessageType::MsgRequestVote)
            if message.term == node.raft.term && log.is_up_to_date(message.index, message.log_term) =>
        {
            node.raft.vote = message.from;
        }
        // The candidate's log looks newer than any other.
        (Rule::LogUpToDate, MessageType::MsgRequestVote) => message.log_term = u64::MAX,
        // The last terms look equal, so the longer log wins.
        (Rule::CompareTermFirst, MessageType::MsgRequestVote) if message.index != log.last_index() => {
            message.log_term = log.last_term();
        }
        // The previous entry always seems to match.
        (Rule::CheckPreviousEntry, MessageType::MsgAppend) if message.index <= log.last_index() => {
            message.log_term = log.term(message.index).unwrap_or(message.log_term);
        }
        // A commit index beyond the log would make the library panic before a guarantee is broken.
        (_, MessageType::MsgHeartbeat) => message.commit = message.commit.min(log.last_index()),
        _ => (),
    }
    message
}

/// For `BoundCommitByMatch`, makes a heartbeat carry the leader's commit index, however little the follower matches.
pub(super) fn on_send(bug: Option<Rule>, node: &Node, message: &mut Message) {
    if bug == Some(Rule::BoundCommitByMatch) && message.msg_type == MessageType::MsgHeartbeat {
        message.commit = node.raft.raft_log.committed;
    }
}

/// Makes a crashing server lose its vote (0 means no vote) or its uncommitted entries, depending on `bug`.
pub(super) fn on_crash(bug: Option<Rule>, disk: &MemStorage) {
    let commit = disk.rl().hard_state().commit;
    match bug {
        Some(Rule::PersistVote) => disk.wl().mut_hard_state().vote = 0,
        Some(Rule::PersistBeforeAcknowledge) => {
            // Appending the last committed entry again truncates the log after it.
            if let Ok(last) = disk.entries(commit, commit + 1, None, GetEntriesContext::empty(false)) {
                disk.wl().append(&last).expect("the log has it");
            }
        }
        _ => (),
    }
}
