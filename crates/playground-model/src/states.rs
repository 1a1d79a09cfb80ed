//! The state of the servers and clients at one moment. A sequence diagram shows it above and below its events.

use std::rc::Rc;

use playground_text::Text;

use super::{LogTail, Role, Tally};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct States {
    /// The first is S1.
    pub servers: Vec<ServerState>,
    /// The clients that have no answer yet. Empty above the events.
    pub waiting_clients: Vec<u64>,
    /// The votes and copies that are being counted. Empty above the events.
    pub counts: Vec<Count>,
}

/// What a candidate or a leader is counting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Count {
    pub server: u64,
    /// The entry whose copies a leader counts, or `None` for votes.
    pub entry: Option<Text>,
    pub tally: Tally,
}

/// One server's state or, if the server has crashed, what its disk holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerState {
    pub standing: Standing,
    /// The word that describes the server: its role, unless it is paused or is not a voter.
    pub title: Text,
    pub is_paused: bool,
    pub voted_for: Option<u64>,
    /// The voters according to its own log. Joint consensus has two groups.
    pub voters: Vec<Vec<u64>>,
    pub log: LogTail,
    /// The indexes in `log` that repeat an earlier write.
    pub retries: Vec<u64>,
    /// The indexes in `log` whose entries some server has committed, whether or not this one knows it.
    pub committed: Vec<u64>,
    /// The time left on its election timer.
    pub timer_us: Option<u64>,
    /// The first pairs of its state machine, such as `x=1`.
    pub values: Vec<Rc<str>>,
    /// The time left of its lease, by its own clock.
    pub lease_us: Option<u64>,
}

/// A server's role and term, which decide how its lifeline looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    pub role: Role,
    /// 0 if it is unknown.
    pub term: u64,
}
