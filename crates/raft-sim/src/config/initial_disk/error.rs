//! Why a cluster cannot start from its *initial disks*: the logs, terms and votes that its configuration gives the
//! servers.

use std::fmt;

use raft_core::{Index, NodeId, Position, Term};

use super::InitialDisk;

/// An initial disk that is invalid, or that Raft could not have written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InitialDiskError {
    /// The server whose disk is at fault. If two logs contradict each other, it is the one that is listed later.
    pub server: NodeId,
    /// What is wrong with the disk.
    pub problem: InitialDiskProblem,
}

/// What is wrong with an initial disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields are explained with their variants")]
pub enum InitialDiskProblem {
    /// The server is not one of the cluster's `servers`.
    UnknownServer { servers: u64 },
    /// The server has two disks.
    RepeatedServer,
    /// The log has more than [`InitialDisk::ENTRIES_MAX`] entries.
    LogTooLong { entries: usize },
    /// An entry is from term 0, which has no leader.
    EntryInTermZero { index: Index },
    /// An entry is from an earlier term than the `previous` entry.
    TermsDecrease { entry: Position, previous: Term },
    /// The current term is lower than the `last` entry's.
    TermBehindLog { term: Term, last: Position },
    /// The current term is higher than [`InitialDisk::TERM_MAX`].
    TermTooHigh { term: Term },
    /// The vote is for a server that is not one of the cluster's `servers`.
    UnknownCandidate { candidate: NodeId, servers: u64 },
    /// There is a vote in term 0, which has no election.
    VoteInTermZero,
    /// The `other` server has the same entry, but their logs differ before it.
    LogsDoNotMatch { other: NodeId, entry: Position },
    /// The `other` server names a different command for the same entry.
    CommandsDiffer { other: NodeId, entry: Position },
    /// The entries from a term start at different indexes in this log and the `other` server's.
    TermStartsTwice {
        term: Term,
        index: Index,
        other: NodeId,
        other_index: Index,
    },
    /// The log has entries from a term that too few servers have `reached` to elect a leader.
    TermNotReached { term: Term, reached: usize, needed: usize },
    /// The log has entries from a term whose leader was too far behind to win. `voter` is one of the servers that would
    /// have refused their vote, because it has `entry`.
    LeaderBehind { term: Term, voter: NodeId, entry: Position },
    /// This vote, together with others, means that no server could have been elected in a term that has entries.
    VotesContradict { term: Term, candidate: NodeId },
}

impl fmt::Display for InitialDiskError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use InitialDiskProblem as Problem;
        let server = self.server;
        match self.problem {
            Problem::UnknownServer { servers } => {
                write!(f, "there is no S{server}: the last server is S{servers}")
            }
            Problem::RepeatedServer => write!(f, "S{server} has more than one initial disk"),
            Problem::LogTooLong { entries } => write!(
                f,
                "S{server}'s log has {entries} entries, but the limit is {}",
                InitialDisk::ENTRIES_MAX
            ),
            Problem::EntryInTermZero { index } => {
                write!(f, "S{server}'s entry {index} is from term 0, but terms start at 1")
            }
            Problem::TermsDecrease { entry, previous } => write!(
                f,
                "S{server}'s entry {} is from term {} and follows an entry from term {previous}, but terms in a log \
                 never decrease",
                entry.index, entry.term
            ),
            Problem::TermBehindLog { term, last } => write!(
                f,
                "S{server} is in term {term}, so it cannot have entry {} from term {}",
                last.index, last.term
            ),
            Problem::TermTooHigh { term } => write!(
                f,
                "S{server} is in term {term}, but the limit is {}",
                InitialDisk::TERM_MAX
            ),
            Problem::UnknownCandidate { candidate, servers } => write!(
                f,
                "S{server} cannot have voted for S{candidate}: the last server is S{servers}"
            ),
            Problem::VoteInTermZero => write!(f, "S{server} cannot have voted in term 0, which has no election"),
            Problem::LogsDoNotMatch { other, entry } => write!(
                f,
                "S{server} and S{other} both have entry {} from term {}, so their logs must be identical up to that \
                 entry (Log Matching)",
                entry.index, entry.term
            ),
            Problem::CommandsDiffer { other, entry } => write!(
                f,
                "S{server} and S{other} both have entry {} from term {}, so it must hold the same command",
                entry.index, entry.term
            ),
            Problem::TermStartsTwice {
                term,
                index,
                other,
                other_index,
            } => write!(
                f,
                "term {term} starts at index {index} on S{server} and at index {other_index} on S{other}, but a term \
                 has only one leader"
            ),
            Problem::TermNotReached { term, reached, needed } => write!(
                f,
                "S{server} has an entry from term {term}, so at least {needed} servers must be in that term or a later \
                 one to have elected its leader, not just {reached}"
            ),
            Problem::LeaderBehind { term, voter, entry } => write!(
                f,
                "S{server} has an entry from term {term}, but that term's leader could not have won a majority: it \
                 lacked entry {} from term {}, so S{voter} would have refused to vote for it",
                entry.index, entry.term
            ),
            Problem::VotesContradict { term, candidate } => write!(
                f,
                "S{server} voted for S{candidate} in term {term}, which leaves too few votes for any server that could \
                 have created that term's entries"
            ),
        }
    }
}

impl std::error::Error for InitialDiskError {}
