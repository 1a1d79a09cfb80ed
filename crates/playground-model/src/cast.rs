//! An example's *cast*: every server, client and symbol that appears in it at some time. The picture makes room for all
//! of them from the start, so that nothing moves while the example plays.

use serde::{Deserialize, Serialize};

use super::{Cargo, MessageKind, MessageView};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cast {
    /// Includes the servers that join later.
    pub servers: usize,
    pub clients: usize,
    /// Each client that sends requests, with the server that it sends most of them to.
    pub client_servers: Vec<(u64, u64)>,
    pub members_change: bool,
    /// Whether no majority is left at some stop.
    pub loses_majority: bool,
    /// Whether some state machine has a value at some stop.
    pub has_values: bool,
    /// The labels of the script's first writes.
    pub writes: Vec<String>,
    /// The label of the write that the example is about, which keeps its column in the trays.
    pub subject: Option<String>,
    /// The indexes that a caption, a line or a note names.
    pub named_indexes: Vec<u64>,
    /// Whether indexes would help to tell entries apart, because a caption highlights one.
    pub wants_indexes: bool,
    /// Whether some stop has too many messages in flight to label them all.
    pub is_busy: bool,
    /// The symbols at and between the stops.
    pub symbols: Vec<Symbol>,
    /// The symbols at each stop and on the way there. Empty if the reader decides what happens.
    pub symbols_by_step: Vec<Vec<Symbol>>,
    /// The symbols at each stop. Empty if the reader decides what happens.
    pub symbols_by_stop: Vec<Vec<Symbol>>,
}

/// A mark without words of its own, which the picture's key can explain. It lists them in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Symbol {
    Committed,
    Uncommitted,
    NotDurable,
    /// An entry that conflicts with the leader's.
    Differs,
    /// An entry on a crashed server's disk.
    Kept,
    /// The dots with which a leader counts the copies of an entry.
    Copies,
    Timer,
    Heartbeat,
    VoteRequest,
    Vote,
    PreVote,
    /// A follower's acknowledgment.
    Stored,
    Lost,
    SlowLink,
    /// A link whose own settings make it faster, or less reliable.
    AlteredLink,
}

impl Symbol {
    /// The symbols of a cluster whose future is not known.
    pub const USUAL: [Symbol; 8] = [
        Symbol::Committed,
        Symbol::Uncommitted,
        Symbol::Copies,
        Symbol::Timer,
        Symbol::Heartbeat,
        Symbol::VoteRequest,
        Symbol::Vote,
        Symbol::Stored,
    ];

    /// All symbols, in the order in which a crowded key keeps them. The last are rarely what a story is about.
    pub const BY_NEED: [Symbol; 15] = [
        Symbol::Committed,
        Symbol::Uncommitted,
        Symbol::Copies,
        Symbol::Differs,
        Symbol::SlowLink,
        Symbol::AlteredLink,
        Symbol::VoteRequest,
        Symbol::Vote,
        Symbol::PreVote,
        Symbol::Stored,
        Symbol::Heartbeat,
        Symbol::Timer,
        Symbol::NotDurable,
        Symbol::Kept,
        Symbol::Lost,
    ];

    /// The symbol for a message that can be drawn without words. A refusal has them whenever the reader has time for
    /// it.
    pub fn of_message(message: &MessageView) -> Option<Symbol> {
        use MessageKind as M;
        Some(match message.kind {
            _ if message.cargo == Cargo::NoNews => Symbol::Heartbeat,
            M::Heartbeat => Symbol::Heartbeat,
            M::VoteRequest => Symbol::VoteRequest,
            M::VoteGranted => Symbol::Vote,
            M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied => Symbol::PreVote,
            M::Accepted | M::SnapshotReceived => Symbol::Stored,
            M::VoteDenied | M::Rejected | M::TimeoutNow | M::Snapshot => return None,
            M::Entries(_) | M::Request | M::Answer | M::RequestRejected => return None,
        })
    }
}
