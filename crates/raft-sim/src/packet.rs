//! What the network carries.

use raft_core::{Instant, Message};

use crate::client::{Reply, Request};
use crate::ids::{EventId, MessageId};
use crate::kv;

/// A message's content, including its sender and receiver.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// A message between servers.
    Raft(Message<kv::Command>),
    /// A request from a client to a server.
    Request(Request),
    /// A reply from a server to a client.
    Reply(Reply),
}

/// A message that has been sent and has not arrived yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InFlight {
    /// The message's ID.
    pub id: MessageId,
    /// The ID of the original message if this is a duplicate (or a duplicate of a duplicate), and otherwise the same as
    /// `id`.
    pub origin: MessageId,
    /// The message's content.
    pub packet: Packet,
    /// When the message was sent.
    pub sent_at: Instant,
    /// When the message arrives, or would arrive if it were not lost.
    pub arrives_at: Instant,
    /// Whether the network drops the message halfway.
    pub lost: bool,
    /// Whether the link was cut when the message was sent.
    pub was_link_cut: bool,
    pub(crate) sent_by: EventId,
}

impl InFlight {
    /// The event in which the message was sent.
    #[must_use]
    pub fn sent_by(&self) -> EventId {
        self.sent_by
    }

    /// When the message leaves the network: on arrival, or halfway if it is lost.
    #[must_use]
    pub fn ends_at(&self) -> Instant {
        if self.lost {
            self.sent_at.after_us(self.arrives_at.since_us(self.sent_at) / 2)
        } else {
            self.arrives_at
        }
    }
}
