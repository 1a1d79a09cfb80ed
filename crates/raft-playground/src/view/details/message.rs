//! The details of a message in flight, with the paper's names for its fields.

use std::rc::Rc;

use playground_text::{Text, details as words};
use raft_core::{Body, Position};
use raft_sim::{InFlight, Packet, Timeline, kv};

use crate::explain::flight::between_servers;
use crate::explain::reason;
use crate::explain::story::Narrator;
use crate::model::details::{MessageDetails, MessageField};
use crate::model::{MessageView, label};
use crate::view::in_flight;

impl MessageDetails {
    /// Returns `None` if the message is not in flight. `dragged` is the ID of the message that the user is dragging,
    /// and the delay that this adds in microseconds.
    pub(super) fn of(
        timeline: &Timeline,
        narrator: &Narrator,
        id: u64,
        dragged: Option<(u64, u64)>,
    ) -> Option<MessageDetails> {
        let (mut all_messages, requests) = in_flight(timeline, dragged, None);
        all_messages.extend(requests);
        let packet = timeline.world().in_flight().find(|in_flight| in_flight.id.0 == id)?;
        let message = all_messages.iter().find(|message| message.id == id)?.clone();
        let nth = all_messages.iter().filter(|other| other.id <= id).count() as u64;
        let total = all_messages.len() as u64;

        let mut fields = MessageFields::default();
        let title = fields.packet(&packet.packet);

        let sent = packet.sent_by().0;
        let from = between_servers(packet).map(|(_, message)| message.from.0);
        Some(MessageDetails {
            message,
            sent,
            why: from.and_then(|server| reason::why(timeline, narrator, sent, server)),
            title,
            fields: fields.0.into(),
            copies: duplicates_of(timeline, packet, all_messages).into(),
            nth: (nth, total),
        })
    }
}

/// Those of `messages` that are other copies of the packet, sorted by id.
fn duplicates_of(timeline: &Timeline, packet: &InFlight, mut messages: Vec<MessageView>) -> Vec<MessageView> {
    let is_copy = |other: &&InFlight| other.origin == packet.origin && other.id != packet.id;
    let copies = timeline.world().in_flight().filter(is_copy);
    let copy_ids: Vec<u64> = copies.map(|copy| copy.id.0).collect();
    messages.retain(|message| copy_ids.contains(&message.id));
    messages.sort_unstable_by_key(|message| message.id);
    messages
}

/// Collects a message's fields in the order in which they are shown.
#[derive(Default)]
struct MessageFields(Vec<MessageField>);

impl MessageFields {
    fn add(&mut self, name: &'static str, value: impl Into<Rc<str>>) {
        let value = value.into();
        self.0.push(MessageField { name, value });
    }

    fn number(&mut self, name: &'static str, value: u64) {
        self.add(name, value.to_string());
    }

    fn flag(&mut self, name: &'static str, value: bool) {
        self.add(name, if value { "true" } else { "false" });
    }

    fn position(&mut self, [index_name, term_name]: [&'static str; 2], position: Position) {
        self.number(index_name, position.index.0);
        self.number(term_name, position.term.0);
    }

    /// Adds a packet's fields and returns its title.
    fn packet(&mut self, packet: &Packet) -> Text {
        match packet {
            Packet::Raft(message) => {
                self.number("term", message.term.0);
                let rpc = self.body(message.from.0, &message.body);
                if message.body.is_request() {
                    words::request(rpc)
                } else {
                    words::reply(rpc)
                }
            }
            Packet::Request(request) => {
                self.number("serial", request.serial.0);
                words::client_request()
            }
            Packet::Reply(reply) => {
                self.number("serial", reply.serial.0);
                self.number("applied", reply.applied.0);
                words::client_answer()
            }
        }
    }

    /// Adds a message's fields and returns the name of its RPC (the paper's figures 2 and 13; dissertation, §3.10 and
    /// §9.6).
    fn body(&mut self, from: u64, body: &Body<kv::Command>) -> &'static str {
        const LAST_LOG: [&str; 2] = ["lastLogIndex", "lastLogTerm"];
        match body {
            Body::RequestPreVote { next_term, last } => {
                self.number("nextTerm", next_term.0);
                self.number("candidateId", from);
                self.position(LAST_LOG, *last);
                "PreVote"
            }
            Body::RequestPreVoteReply { next_term, granted } => {
                self.number("nextTerm", next_term.0);
                self.flag("voteGranted", *granted);
                "PreVote"
            }
            Body::RequestVote { last, transfer } => {
                self.number("candidateId", from);
                self.position(LAST_LOG, *last);
                if *transfer {
                    self.flag("leadershipTransfer", true);
                }
                "RequestVote"
            }
            Body::RequestVoteReply { granted } => {
                self.flag("voteGranted", *granted);
                "RequestVote"
            }
            Body::AppendEntries(request) => {
                self.number("leaderId", from);
                self.position(["prevLogIndex", "prevLogTerm"], request.previous);
                let named = request.entries.iter().take(ENTRIES_NAMED_MAX);
                let mut entries: Vec<String> = named
                    .map(|entry| format!("{} ({})", label::entry(entry), entry.term.0))
                    .collect();
                entries.extend((request.entries.len() > ENTRIES_NAMED_MAX).then(|| "…".to_owned()));
                self.add("entries[]", format!("[{}]", entries.join(", ")));
                self.number("leaderCommit", request.commit.0);
                self.number("round", request.round.0);
                "AppendEntries"
            }
            Body::AppendEntriesReply { match_index, round } => {
                self.flag("success", true);
                self.number("matchIndex", match_index.0);
                self.number("round", round.0);
                "AppendEntries"
            }
            Body::AppendEntriesRejected {
                previous_index,
                hint,
                round,
            } => {
                self.flag("success", false);
                self.number("prevLogIndex", previous_index.0);
                self.position(["hintIndex", "hintTerm"], *hint);
                self.number("round", round.0);
                "AppendEntries"
            }
            Body::InstallSnapshot(piece) => {
                if !piece.reports_removal() {
                    self.number("leaderId", from);
                }
                self.position(["lastIncludedIndex", "lastIncludedTerm"], piece.last);
                self.number("offset", piece.offset);
                self.number("data[]", piece.data.len() as u64);
                self.flag("done", piece.done);
                "InstallSnapshot"
            }
            Body::InstallSnapshotReply {
                last_index,
                next_offset,
                ..
            } => {
                self.number("lastIncludedIndex", last_index.0);
                self.number("nextOffset", *next_offset);
                "InstallSnapshot"
            }
            Body::TimeoutNow => "TimeoutNow",
        }
    }
}

/// The maximum number of entries that are listed.
const ENTRIES_NAMED_MAX: usize = 6;
