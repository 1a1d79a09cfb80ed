//! The kinds of messages that a script can name. Kinds overlap: a heartbeat is also an AppendEntries and a message.

use playground_text::hints;
use raft_core::Body;
use raft_sim::Packet;

use crate::error::{NameKind, ParseError};
use crate::line::Line;

/// Declares the enum together with `ALL`, which pairs each kind with its name in scripts.
macro_rules! kinds {
    ($($(#[$doc:meta])* $name:ident = $word:literal,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum MessageKind {
            $($(#[$doc])* $name,)*
        }

        impl MessageKind {
            pub(super) const ALL: &[(MessageKind, &str)] = &[$((MessageKind::$name, $word),)*];
        }
    };
}

kinds! {
    /// Any message.
    Message = "message",
    RequestVote = "RequestVote",
    /// A granted vote.
    Vote = "vote",
    /// A denied vote.
    Denial = "denial",
    RequestPreVote = "RequestPreVote",
    /// The reply to RequestPreVote.
    PreVote = "PreVote",
    /// AppendEntries, with or without entries.
    AppendEntries = "AppendEntries",
    /// AppendEntries with entries.
    Entries = "entries",
    /// AppendEntries without entries.
    Heartbeat = "heartbeat",
    /// The reply to AppendEntries if the follower has the entries.
    Acknowledgement = "acknowledgement",
    /// The reply to AppendEntries if the entries do not fit the follower's log or its term.
    Rejection = "rejection",
    /// The reply to a chunk of a snapshot.
    SnapshotAcknowledgement = "snapshot acknowledgement",
    /// A chunk of a snapshot.
    Snapshot = "snapshot",
    TimeoutNow = "TimeoutNow",
    /// A client's request.
    Request = "request",
    /// A server's reply to a client.
    Answer = "answer",
}

impl MessageKind {
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<MessageKind, ParseError> {
        let found = MessageKind::ALL.iter().find(|(_, word)| line.accept(word));
        if let Some((kind, _)) = found {
            return Ok(*kind);
        }
        let mut error = line.unknown(NameKind::MessageKind);
        error.hint.get_or_insert_with(hints::name_message_kind);
        Err(error)
    }

    /// Whether this can be what a leader or a candidate sends to win a majority.
    pub(crate) fn is_proposal(self) -> bool {
        use MessageKind::*;
        matches!(
            self,
            Message | RequestVote | RequestPreVote | AppendEntries | Entries | Heartbeat | Snapshot
        )
    }

    /// Whether this can be a reply that agrees to a proposal.
    pub(crate) fn is_consent(self) -> bool {
        use MessageKind::*;
        matches!(
            self,
            Message | Vote | PreVote | Acknowledgement | SnapshotAcknowledgement
        )
    }

    pub(super) fn fits(self, packet: &Packet) -> bool {
        let body = match packet {
            Packet::Raft(message) => &message.body,
            Packet::Request(_) => return matches!(self, MessageKind::Request | MessageKind::Message),
            Packet::Reply(_) => return matches!(self, MessageKind::Answer | MessageKind::Message),
        };
        match self {
            MessageKind::Message => true,
            MessageKind::RequestVote => matches!(body, Body::RequestVote { .. }),
            MessageKind::Vote => matches!(body, Body::RequestVoteReply { granted: true }),
            MessageKind::Denial => matches!(body, Body::RequestVoteReply { granted: false }),
            MessageKind::RequestPreVote => matches!(body, Body::RequestPreVote { .. }),
            MessageKind::PreVote => matches!(body, Body::RequestPreVoteReply { .. }),
            MessageKind::AppendEntries => matches!(body, Body::AppendEntries(_)),
            MessageKind::Entries => matches!(body, Body::AppendEntries(request) if !request.entries.is_empty()),
            MessageKind::Heartbeat => matches!(body, Body::AppendEntries(request) if request.entries.is_empty()),
            MessageKind::Acknowledgement => matches!(body, Body::AppendEntriesReply { .. }),
            MessageKind::Rejection => matches!(body, Body::AppendEntriesRejected { .. }),
            MessageKind::SnapshotAcknowledgement => matches!(body, Body::InstallSnapshotReply { .. }),
            MessageKind::Snapshot => matches!(body, Body::InstallSnapshot(_)),
            MessageKind::TimeoutNow => matches!(body, Body::TimeoutNow),
            MessageKind::Request | MessageKind::Answer => false,
        }
    }
}
