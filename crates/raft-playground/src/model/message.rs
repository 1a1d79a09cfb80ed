//! Messages in flight.

use std::rc::Rc;

use playground_text::Text;

use super::{Actor, AnswerView, EntryView};

/// A message in flight, between servers or between a client and a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    pub id: u64,
    /// The number of a client for [`MessageKind::Request`], else of a server. See [`MessageView::ends`].
    pub from: u64,
    /// The number of a client for answers and rejections of requests, else of a server.
    pub to: u64,
    /// The sender's term; 0 for messages from and to clients.
    pub term: u64,
    pub kind: MessageKind,
    pub cargo: Cargo,
    /// Cluster time, as all times of a scene.
    pub sent_us: u64,
    pub arrives_us: u64,
    /// Whether the network will lose it; it is drawn until halfway.
    pub lost: bool,
    /// For tooltips and screen readers.
    pub text: Text,
}

/// What the ring shows of a message's content.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Cargo {
    #[default]
    Nothing,
    /// The first entry of an AppendEntries request.
    Entry {
        entry: EntryView,
        index: u64,
        /// Whether the receiver is expected to append it.
        lands: bool,
    },
    /// An acknowledgment that is news to the leader: the index and the label of the last entry that it confirms.
    Confirms(u64, Rc<str>),
    /// A client's write, as in `x=3`.
    Write(Rc<str>),
    /// The key that a client reads.
    Read(Rc<str>),
    Answer(AnswerView),
}

impl MessageView {
    /// The sender and the receiver.
    pub fn ends(&self) -> (Actor, Actor) {
        let (from, to) = (self.from, self.to);
        match self.kind {
            MessageKind::Request => (Actor::Client(from), Actor::Server(to)),
            MessageKind::Answer | MessageKind::RequestRejected => (Actor::Server(from), Actor::Client(to)),
            _ => (Actor::Server(from), Actor::Server(to)),
        }
    }

    /// When it arrives, or is halfway if it will be lost.
    pub fn ends_us(&self) -> u64 {
        if self.lost {
            self.sent_us + (self.arrives_us - self.sent_us) / 2
        } else {
            self.arrives_us
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MessageKind {
    VoteRequest,
    VoteGranted,
    VoteDenied,
    /// AppendEntries without entries.
    Heartbeat,
    /// AppendEntries with this many entries.
    Entries(u64),
    /// AppendEntries reply: success.
    Accepted,
    /// AppendEntries reply: the previous entry does not match.
    Rejected,
    PreVoteRequest,
    PreVoteGranted,
    PreVoteDenied,
    /// InstallSnapshot, with one piece of a snapshot.
    Snapshot,
    /// InstallSnapshot reply.
    SnapshotReceived,
    TimeoutNow,
    /// From a client.
    Request,
    /// To a client.
    Answer,
    /// To a client: the server does not lead, or cannot accept the request now.
    RequestRejected,
}
