//! The crate `raft` as a server for `raft_trace::run`: an adapter to copy.
//!
//! The test runner calls the adapter with one input at a time: a start, a timer, a message or a client's request. The
//! answer says what to save, send and reply, and reports the server's state. The state machine is one register that
//! holds the ID of the last write. Reads go through the log too.

use raft::prelude::*;
use raft::storage::MemStorage;
use raft::{GetEntriesContext, StateRole};
use raft_trace::Role;
use raft_trace::run::{self, Answer, Failure, Input, Log, Reply, Server, Value, json};

const TICK_US: u64 = 25_000;
const ELECTION_TICKS: usize = 8;

pub(crate) struct Adapter {
    node: Option<RawNode<MemStorage>>,
    register: Option<u64>,
    /// Plants a bug that the test runner must find: all messages are sent before the state is saved.
    sends_before_saving: bool,
}

impl Adapter {
    pub(crate) fn new(sends_before_saving: bool) -> Adapter {
        Adapter {
            node: None,
            register: None,
            sends_before_saving,
        }
    }
}

impl Server for Adapter {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        let mut answer = Answer::default();
        if let Input::Start {
            server,
            servers,
            seed,
            saved,
        } = input
        {
            self.node = Some(start(id(server), servers, saved));
            self.register = None;
            // The library's random timeouts have no seed, so ticks of different lengths take their place.
            answer.wake_us = Some(now_us + 1 + seed % TICK_US);
        }

        let node = self.node.as_mut().expect("the first input is a start");
        match input {
            Input::Start { .. } => (),
            Input::Time => {
                node.tick();
                // The tick length depends on the term and the server.
                let mut random = fastrand::Rng::with_seed(node.raft.term << 8 | node.raft.id);
                answer.wake_us = Some(now_us + random.u64(TICK_US..2 * TICK_US));
            }
            // The library may refuse a message or a proposal.
            Input::Receive(message) => _ = node.step(decode(&message["bytes"])),
            // Only a leader takes client requests. A follower would forward the request, and if the network duplicated
            // that message, the request would be applied twice.
            _ if node.raft.state != StateRole::Leader => (),
            Input::Write(id) => _ = node.propose(vec![], format!("write {id}").into_bytes()),
            Input::Read(id) => _ = node.propose(vec![], format!("read {id}").into_bytes()),
        }

        let committed = handle_ready(node, &mut answer);
        if matches!(input, Input::Start { .. }) {
            save_and_report_log(node, &mut answer);
        }
        for entry in committed {
            answer.replies.extend(apply(&entry, &mut self.register));
        }
        if self.sends_before_saving {
            answer.send_early.append(&mut answer.send);
        }

        let raft = &node.raft;
        Ok(Answer {
            role: Some(match raft.state {
                StateRole::Follower => Role::Follower,
                StateRole::PreCandidate => Role::PreCandidate,
                StateRole::Candidate => Role::Candidate,
                StateRole::Leader => Role::Leader,
            }),
            term: Some(raft.term),
            vote: Some((raft.vote != 0).then(|| format!("S{}", raft.vote))),
            commit: Some(raft.raft_log.committed),
            ..answer
        })
    }
}

/// Adds what the node wants to save and send to the answer. Returns the newly committed entries.
fn handle_ready(node: &mut RawNode<MemStorage>, answer: &mut Answer) -> Vec<Entry> {
    let mut committed = Vec::new();
    while node.has_ready() {
        let mut ready = node.ready();
        node.store()
            .wl()
            .append(ready.entries())
            .expect("the entries follow on the log");
        // A leader may replicate while it writes (dissertation, §10.2.1).
        answer.send_early.extend(ready.take_messages().iter().map(describe));
        answer.send.extend(ready.take_persisted_messages().iter().map(describe));
        committed.extend(ready.take_committed_entries());

        let mut rest = node.advance(ready);
        answer.send.extend(rest.take_messages().iter().map(describe));
        committed.extend(rest.take_committed_entries());
        node.advance_apply();
        save_and_report_log(node, answer);
    }
    committed
}

/// Applies a committed entry to the register. A new leader's empty entry needs no reply.
fn apply(entry: &Entry, register: &mut Option<u64>) -> Option<Reply> {
    let command = String::from_utf8_lossy(&entry.data);
    let (kind, id) = command.split_once(' ')?;
    let id = id.parse().ok()?;
    if kind == "write" {
        *register = Some(id);
    }
    Some(Reply { id, value: *register })
}

fn start(own_id: u64, servers: &[String], saved: &Value) -> RawNode<MemStorage> {
    let disk = MemStorage::new_with_conf_state((servers.iter().map(|name| id(name)), []));
    if !saved.is_null() {
        let entries: Vec<Entry> = saved["entries"].as_array().into_iter().flatten().map(decode).collect();
        disk.wl().append(&entries).expect("the log begins with entry 1");
        disk.wl().set_hardstate(decode(&saved["state"]));
    }
    let config = Config {
        election_tick: ELECTION_TICKS,
        min_election_tick: ELECTION_TICKS,
        max_election_tick: ELECTION_TICKS + 1,
        max_size_per_msg: 40,
        ..Config::new(own_id)
    };
    RawNode::new(&config, disk, &slog::Logger::root(slog::Discard, slog::o!())).expect("a valid configuration")
}

/// Puts the whole log into the answer twice: encoded for the disk, with the hard state, and readable for the checker.
fn save_and_report_log(node: &RawNode<MemStorage>, answer: &mut Answer) {
    let entries = node.raft.raft_log.entries(1, None, GetEntriesContext::empty(false));
    let entries = entries.expect("no entry is compacted");
    let saved: Vec<Value> = entries.iter().map(encode).collect();
    answer.save = Some(json!({ "state": encode(&node.raft.hard_state()), "entries": saved }));
    let reported = |entry: &Entry| run::Entry {
        term: entry.term,
        value: String::from_utf8_lossy(&entry.data).into(),
    };
    answer.log = Some(Log {
        after: 0,
        entries: entries.iter().map(reported).collect(),
    });
}

/// A message as JSON: its encoded bytes for the receiver, and readable fields for diagnosing a failure.
fn describe(message: &Message) -> Value {
    let mut fields = json!({
        "to": format!("S{}", message.to),
        "type": format!("{:?}", message.msg_type).replace("Msg", ""),
        "term": message.term,
        "bytes": encode(message),
    });
    match message.msg_type {
        MessageType::MsgAppend | MessageType::MsgRequestVote => {
            fields["index"] = message.index.into();
            fields["index_term"] = message.log_term.into();
            fields["entries"] = message.entries.len().into();
        }
        MessageType::MsgAppendResponse => {
            fields["ok"] = (!message.reject).into();
            fields["index"] = message.index.into();
        }
        MessageType::MsgRequestVoteResponse => fields["ok"] = (!message.reject).into(),
        _ => (),
    }
    fields
}

fn id(server: &str) -> u64 {
    server[1..].parse().expect("servers are called S1, S2, and so on")
}

/// Encodes a protobuf message as a JSON string, with one character for each byte.
fn encode(item: &impl protobuf::Message) -> Value {
    let bytes = item.write_to_bytes().expect("it has all its fields");
    bytes.into_iter().map(char::from).collect::<String>().into()
}

fn decode<T: protobuf::Message>(text: &Value) -> T {
    let bytes: Vec<u8> = text
        .as_str()
        .unwrap_or_default()
        .chars()
        .map(|letter| letter as u8)
        .collect();
    T::parse_from_bytes(&bytes).expect("it was encoded here")
}
