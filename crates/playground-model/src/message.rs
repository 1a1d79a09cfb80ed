//! Messages in flight.

use std::rc::Rc;

use playground_text::Text;
use raft_core::ReadMode;

use super::Layer;
use super::label::Conditional;
use super::{Actor, AnswerView, EntryView};

/// A message in flight, between servers or between a client and a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    pub id: u64,
    /// A client's number for [`MessageKind::Request`], and a server's number otherwise. See [`MessageView::ends`].
    pub from: u64,
    /// A client's number for answers and rejected requests, and a server's number otherwise.
    pub to: u64,
    /// The sender's term; 0 for messages to and from clients.
    pub term: u64,
    pub kind: MessageKind,
    pub cargo: Cargo,
    /// In cluster time, like all times in a scene.
    pub sent_us: u64,
    pub arrives_us: u64,
    /// Whether the network will lose the message. A lost message disappears halfway.
    pub lost: bool,
    /// For tooltips and screen readers.
    pub text: Text,
}

/// What the ring shows of a message's content.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Cargo {
    #[default]
    Nothing,
    /// The entry that stands for an AppendEntries request, with its index.
    Entry(u64, EntryView),
    /// An acknowledgment that tells the leader something new, with the last entry that it confirms and that entry's
    /// index.
    Confirms(u64, EntryView),
    /// An acknowledgment that tells the leader nothing new, such as the reply to a heartbeat.
    NoNews,
    /// An empty snapshot that only tells a server that it has been removed.
    Removal,
    /// Why the sender refuses, in two or three words.
    Refusal(Text),
    /// A client's write, as in `x=3`.
    Write(Rc<str>, Option<Conditional>),
    /// The key that a client reads, and how.
    Read(Rc<str>, ReadMode),
    /// A heartbeat by which a leader confirms its leadership for a read, or the reply to one.
    LeadershipCheck,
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

    pub fn is_between_servers(&self) -> bool {
        matches!(self.ends(), (Actor::Server(_), Actor::Server(_)))
    }

    /// Whether the message is an ordinary heartbeat, or a reply that tells the leader nothing new.
    pub fn is_routine(&self) -> bool {
        (self.kind == MessageKind::Heartbeat && self.cargo != Cargo::LeadershipCheck) || self.cargo == Cargo::NoNews
    }

    /// When the message arrives or, if it will be lost, when it gets halfway.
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
    /// A successful AppendEntries reply.
    Accepted,
    /// An AppendEntries reply saying that the previous entry does not match.
    Rejected,
    PreVoteRequest,
    PreVoteGranted,
    PreVoteDenied,
    /// InstallSnapshot, with one piece of a snapshot.
    Snapshot,
    /// An InstallSnapshot reply.
    SnapshotReceived,
    TimeoutNow,
    /// A client's request.
    Request,
    /// A server's answer to a client.
    Answer,
    /// Tells a client that the server is not the leader or cannot accept the request right now.
    RequestRejected,
}

impl MessageKind {
    pub fn layer(self) -> Layer {
        use MessageKind as M;
        match self {
            M::Heartbeat => Layer::Heartbeats,
            M::Entries(_) | M::Snapshot => Layer::Entries,
            M::Accepted | M::Rejected | M::SnapshotReceived => Layer::Replies,
            M::VoteRequest | M::VoteGranted | M::VoteDenied | M::TimeoutNow => Layer::Elections,
            M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied => Layer::Elections,
            M::Request | M::Answer | M::RequestRejected => Layer::Requests,
        }
    }

    pub fn is_reply(self) -> bool {
        use MessageKind as M;
        match self {
            M::VoteRequest
            | M::PreVoteRequest
            | M::Heartbeat
            | M::Entries(_)
            | M::Snapshot
            | M::TimeoutNow
            | M::Request => false,
            M::VoteGranted | M::VoteDenied | M::PreVoteGranted | M::PreVoteDenied => true,
            M::Accepted | M::Rejected | M::SnapshotReceived | M::Answer | M::RequestRejected => true,
        }
    }

    pub fn is_refusal(self) -> bool {
        use MessageKind as M;
        matches!(
            self,
            M::VoteDenied | M::PreVoteDenied | M::Rejected | M::RequestRejected
        )
    }
}
