//! What clients, servers and disks say to each other.

use std::io;
use std::sync::mpsc::Sender;

use raft_core::session::{ClientId, Serial};
use raft_core::{Change, Command, Message, Refusal, Seq};

/// The command that increments a client's counter. Retries have the same `serial` and are applied only once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Add {
    pub(crate) client: ClientId,
    pub(crate) serial: Serial,
}

impl Command for Add {
    fn size_bytes(&self) -> u64 {
        // Two 8-byte fields.
        16
    }
}

#[derive(Clone)]
pub(crate) enum Request {
    Add(Add),
    Read(ClientId),
    ChangeMembers(Change),
}

pub(crate) enum Answer {
    Counter(u64),
    MembersChanged,
    /// The learner that is to become a voter lacks too many entries.
    NotCaughtUp,
    Refused(Refusal),
    /// The server has stopped leading. The request may still take effect.
    OutcomeUnknown,
}

/// An input of a server.
pub(crate) enum Event {
    Message(Message<Add>),
    Request(Request, Sender<Answer>),
    /// This write and all writes before it are durable.
    Persisted(Seq),
    DiskFailed(io::Error),
    PowerCut,
}
