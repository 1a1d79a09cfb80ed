//! Builds the panel that opens when the user selects a message in flight: why the message was sent, its fields under
//! the Raft paper's names, and any duplicates that the network has made.

use std::rc::Rc;

use playground_model::details::{MessageDetails, MessageField};
use playground_model::{MessageView, label};
use playground_text::{Text, details as words};
use raft_core::{Body, Entries, Position};
use raft_sim::{InFlight, Packet, Timeline, kv};

use crate::explain::flight::between_servers;
use crate::explain::reason;
use crate::explain::story::Narrator;
use crate::in_flight;

/// Returns `None` if the message is not in flight. `dragged` is the ID of the message that the user is dragging,
/// and the delay that this adds in microseconds.
pub(super) fn message_details(
    timeline: &Timeline,
    narrator: &Narrator,
    id: u64,
    dragged: Option<(u64, u64)>,
) -> Option<MessageDetails> {
    let (mut all_messages, client_messages) = in_flight(timeline, dragged, None);
    all_messages.extend(client_messages);

    // `flight` is the simulator's record of the message, and `message` is how the page draws it.
    let flight = timeline.world().in_flight().find(|flight| flight.id.0 == id)?;
    let message = all_messages.iter().find(|message| message.id == id)?.clone();

    // The panel numbers the messages in flight by ID, starting at 1.
    let nth = all_messages.iter().filter(|other| other.id <= id).count() as u64;
    let total = all_messages.len() as u64;

    let mut fields = MessageFields::default();
    fields.add_packet(&flight.packet);

    // Only messages between servers get an explanation.
    let send_event = flight.sent_by().0;
    let sender = between_servers(flight).map(|(_, message)| message.from.0);
    Some(MessageDetails {
        message,
        sent: send_event,
        why: sender.and_then(|server| reason::why(timeline, narrator, send_event, server)),
        title: title(&flight.packet),
        fields: fields.0.into(),
        copies: duplicates_of(timeline, flight, all_messages).into(),
        nth: (nth, total),
    })
}

/// The panel's title, such as "RequestVote request".
fn title(packet: &Packet) -> Text {
    match packet {
        Packet::Raft(message) if message.body.is_request() => words::request(rpc_name(&message.body)),
        Packet::Raft(message) => words::reply(rpc_name(&message.body)),
        Packet::Request(_) => words::client_request(),
        Packet::Reply(_) => words::client_answer(),
    }
}

fn rpc_name(body: &Body<kv::Command>) -> &'static str {
    match body {
        Body::RequestPreVote { .. } | Body::RequestPreVoteReply { .. } => "PreVote",
        Body::RequestVote { .. } | Body::RequestVoteReply { .. } => "RequestVote",
        Body::AppendEntries(_) | Body::AppendEntriesReply { .. } | Body::AppendEntriesRejected { .. } => {
            "AppendEntries"
        }
        Body::InstallSnapshot(_) | Body::InstallSnapshotReply { .. } => "InstallSnapshot",
        Body::TimeoutNow => "TimeoutNow",
    }
}

/// Those of `messages` that are other copies of `flight`, sorted by id.
fn duplicates_of(timeline: &Timeline, flight: &InFlight, mut messages: Vec<MessageView>) -> Vec<MessageView> {
    let is_copy = |other: &&InFlight| other.origin == flight.origin && other.id != flight.id;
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

    fn add_number(&mut self, name: &'static str, value: u64) {
        self.add(name, value.to_string());
    }

    fn add_flag(&mut self, name: &'static str, value: bool) {
        self.add(name, if value { "true" } else { "false" });
    }

    fn add_position(&mut self, [index_name, term_name]: [&'static str; 2], position: Position) {
        self.add_number(index_name, position.index.0);
        self.add_number(term_name, position.term.0);
    }

    fn add_packet(&mut self, packet: &Packet) {
        match packet {
            Packet::Raft(message) => {
                self.add_number("term", message.term.0);
                self.add_body(message.from.0, &message.body);
            }
            Packet::Request(request) => self.add_number("serial", request.serial.0),
            Packet::Reply(reply) => {
                self.add_number("serial", reply.serial.0);
                self.add_number("applied", reply.applied.0);
            }
        }
    }

    /// Adds the fields of an RPC that server `from` has sent (the paper's figures 2 and 13; dissertation, §9.6).
    fn add_body(&mut self, from: u64, body: &Body<kv::Command>) {
        const LAST_LOG: [&str; 2] = ["lastLogIndex", "lastLogTerm"];
        match body {
            Body::RequestPreVote { next_term, last } => {
                self.add_number("nextTerm", next_term.0);
                self.add_number("candidateId", from);
                self.add_position(LAST_LOG, *last);
            }
            Body::RequestPreVoteReply { next_term, granted } => {
                self.add_number("nextTerm", next_term.0);
                self.add_flag("voteGranted", *granted);
            }
            Body::RequestVote { last, transfer } => {
                self.add_number("candidateId", from);
                self.add_position(LAST_LOG, *last);
                if *transfer {
                    self.add_flag("leadershipTransfer", true);
                }
            }
            Body::RequestVoteReply { granted } => {
                self.add_flag("voteGranted", *granted);
            }
            Body::AppendEntries(request) => {
                self.add_number("leaderId", from);
                self.add_position(["prevLogIndex", "prevLogTerm"], request.previous);
                self.add("entries[]", list_entries(&request.entries));
                self.add_number("leaderCommit", request.commit.0);
                self.add_number("round", request.round.0);
            }
            Body::AppendEntriesReply { match_index, round } => {
                self.add_flag("success", true);
                self.add_number("matchIndex", match_index.0);
                self.add_number("round", round.0);
            }
            Body::AppendEntriesRejected {
                previous_index,
                hint,
                round,
            } => {
                self.add_flag("success", false);
                self.add_number("prevLogIndex", previous_index.0);
                self.add_position(["hintIndex", "hintTerm"], *hint);
                self.add_number("round", round.0);
            }
            Body::InstallSnapshot(chunk) => {
                // Any server can use this RPC to tell another of its removal, so that sender need not be the leader.
                if !chunk.is_configuration_report() {
                    self.add_number("leaderId", from);
                }
                self.add_position(["lastIncludedIndex", "lastIncludedTerm"], chunk.last);
                self.add_number("offset", chunk.offset);
                self.add_number("data[]", chunk.data.len() as u64);
                self.add_flag("done", chunk.done);
            }
            Body::InstallSnapshotReply {
                last_index,
                next_offset,
                ..
            } => {
                self.add_number("lastIncludedIndex", last_index.0);
                self.add_number("nextOffset", *next_offset);
            }
            Body::TimeoutNow => {}
        }
    }
}

/// Lists the first few entries, each with its term, as in `[x=1 (2), y=5 (3)]`.
fn list_entries(entries: &Entries<kv::Command>) -> String {
    const LISTED_MAX: usize = 6;
    let mut names = Vec::new();
    for entry in entries.iter().take(LISTED_MAX) {
        names.push(format!("{} ({})", label::entry(entry), entry.term.0));
    }
    if entries.len() > LISTED_MAX {
        names.push("…".to_owned());
    }
    format!("[{}]", names.join(", "))
}
