//! Decides which messages a caption's picture leaves out.
//!
//! A caption stops time at a moment when the servers have more to say to each other than the story needs. *Chatter* is
//! a message that changes nothing in that story, such as a heartbeat, a vote for a server that has already won, or a
//! rejection for a leader that has already stepped down. It stays only if the caption is about it.
//!
//! This depends only on the caption and the cluster, so an image shows the same messages as its live figure.

use super::example::{Awaited, Stop};
use super::{Cargo, Layers, MessageKind, MessageView, Role, Scene, Selection};

// The beginnings of the words by which a caption speaks of messages, in lower case.
const HEARTBEATS: &[&str] = &["heartbeat", "hears", "心跳"];
const APPENDS: &[&str] = &["appendentries", "message", "rpc", "消息"];
const NO_OPS: &[&str] = &["no-op", "空条目"];
const ACKS: &[&str] = &["ack ", "acks", "acknowledg", "replies", "确认", "回复"];
const VOTES: &[&str] = &["vote", "voting", "票"];
const REFUSALS: &[&str] = &["reject", "refus", "deni", "deny", "redirect", "拒绝", "重定向"];
const LOSSES: &[&str] = &["lost", "lose", "drop", "丢"];

impl Scene {
    /// The caption at whose very moment a watched example has stopped.
    pub fn caption_at_rest(&self) -> Option<&Stop> {
        let is_at_stop = self.example.as_ref()?.is_at_stop;
        self.caption_on_screen().filter(|_| is_at_stop && self.is_narrated())
    }

    /// Whether the picture leaves out a message. An author who has asked for heartbeats or replies gets them all.
    pub(super) fn leaves_out(&self, message: &MessageView, layers: Layers) -> bool {
        let Some(stop) = self.caption_at_rest() else {
            return false;
        };
        let is_wanted = self.selection == Selection::Message(message.id)
            || (message.is_routine() && layers.has_chosen_messages())
            || is_about(stop, message);
        !is_wanted && self.is_chatter(message, stop)
    }

    /// Whether the picture leaves out the cross of a message that was lost between two servers.
    pub fn leaves_out_loss(&self, ends: [u64; 2]) -> bool {
        self.caption_at_rest()
            .is_some_and(|stop| !looks_at(stop, ends) && !mentions(stop, LOSSES))
    }

    fn is_chatter(&self, message: &MessageView, stop: &Stop) -> bool {
        use MessageKind as M;
        let server = |id: u64| &self.servers[id as usize - 1];
        let is_campaigning = |id| match server(id).role {
            Role::Candidate => server(id).term <= message.term,
            role => role == Role::PreCandidate,
        };
        let is_leader = |id| server(id).role == Role::Leader;
        let deposes_leader = message.is_between_servers()
            && !message.lost
            && is_leader(message.to)
            && server(message.to).term < message.term;
        match (message.kind, &message.cargo) {
            _ if deposes_leader => false,
            (_, Cargo::LeadershipCheck | Cargo::Removal) => false,
            (_, Cargo::Entry(_, entry)) => entry.is_no_op(),
            (_, Cargo::Confirms(index, entry)) => {
                entry.is_no_op() || !is_leader(message.to) || *index <= server(message.to).commit_index
            }
            (M::Heartbeat | M::Accepted, _) => true,
            (M::VoteRequest | M::PreVoteRequest, _) => !is_campaigning(message.from),
            (M::VoteGranted | M::VoteDenied | M::PreVoteGranted | M::PreVoteDenied, _) => !is_campaigning(message.to),
            (M::Rejected, _) => !is_leader(message.to) || !looks_at(stop, [message.from, message.to]),
            (M::RequestRejected, _) => !stop.servers.contains(&message.from) && !stop.clients.contains(&message.to),
            (M::Entries(_) | M::Snapshot | M::SnapshotReceived | M::TimeoutNow | M::Request | M::Answer, _) => false,
        }
    }
}

/// Whether the script has stopped for this message to be sent, or the caption speaks of its kind.
fn is_about(stop: &Stop, message: &MessageView) -> bool {
    use MessageKind as M;
    let words: &[&[&str]] = match message.kind {
        M::Heartbeat => &[HEARTBEATS, APPENDS],
        M::Entries(_) => &[NO_OPS, APPENDS],
        M::Accepted => &[ACKS],
        M::VoteRequest | M::VoteGranted | M::PreVoteRequest | M::PreVoteGranted => &[VOTES],
        M::VoteDenied | M::PreVoteDenied | M::Rejected | M::RequestRejected => &[REFUSALS],
        M::Snapshot | M::SnapshotReceived | M::TimeoutNow | M::Request | M::Answer => &[],
    };
    let is_awaited = stop.outline.is_at_awaited && stop.outline.awaited == Awaited::Sending;
    (is_awaited && (message.sent_us == stop.us || !message.is_routine()))
        || words.iter().any(|words| mentions(stop, words))
}

fn looks_at(stop: &Stop, servers: [u64; 2]) -> bool {
    servers.iter().any(|server| stop.servers.contains(server))
}

fn mentions(stop: &Stop, beginnings: &[&str]) -> bool {
    let text = stop.text.to_lowercase();
    let begins_word = |at: usize| !text[..at].ends_with(|letter: char| letter.is_ascii_alphabetic());
    let is_in_text = |word: &&str| {
        text.match_indices(word)
            .any(|(at, _)| !word.is_ascii() || begins_word(at))
    };
    beginnings.iter().any(is_in_text)
}
