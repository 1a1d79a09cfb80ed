//! Adapts a node for Maelstrom's `lin-kv` workload to the server interface.
//!
//! A shim in the node's language (`shims/`) gives it a virtual clock and seeded random numbers, and runs its threads
//! one at a time. Such a node does not report its state, so its role, term and commit index are taken from the messages
//! that it sends, and the trace reader infers its log. Its variables are of no use, because they have no standard
//! names. The shims don't interpret the messages; this module does that for both languages.
//!
//! | the shim reads | and answers |
//! | --- | --- |
//! | its own sources, once | `{}` |
//! | `{"us":…,"seed":…,"line":"…"}`, with a `seed` only at the start | `{"lines":["…"],"wake":…}` when the node waits |
//! | | or `{"refused":"starts a process","at":"raft.py:7: …"}` |
//! | `{"restart":true}`, if it can restart | `{}` |

mod names;
mod shims;

use std::ffi::OsString;
use std::time::Duration;

use names::Names;
use raft_trace_check::Role;
use raft_trace_check::internal::letters;
use raft_trace_text::servers as texts;
use serde_json::{Map, Value, json};
use shims::Shim;

use crate::process::Process;
use crate::protocol::{read_entry, short};
use crate::server::{Answer, Failure, Input, Reply, Server};
use crate::swarm::Fault;

/// Maelstrom's error for a key that has no value.
const KEY_DOES_NOT_EXIST: u64 = 20;

/// Each field of a trace's message and the names that nodes use for it, in lowercase and without underscores.
const FIELDS: [(&str, &[&str]); 5] = [
    ("term", &["term"]),
    ("index", &["prevlogindex", "previndex", "lastlogindex"]),
    ("index_term", &["prevlogterm", "prevterm", "lastlogterm"]),
    ("commit", &["leadercommit", "commitindex", "leadercommitindex"]),
    ("ok", &["success", "votegranted", "granted"]),
];

/// A Maelstrom node in Python or JavaScript. Each start is a new process.
pub struct Maelstrom {
    command: Vec<OsString>,
    wait: Duration,
    names: Names,
    process: Option<Process>,
    /// The node's name in Maelstrom, such as `n1`.
    node: String,
    /// The highest term in the node's messages.
    term: u64,
    /// How many lines the node has received since it started.
    received: u64,
}

impl Maelstrom {
    /// The faults that nodes need not survive: they have no disk, and Maelstrom repeats no message.
    pub const WITHOUT: [Fault; 3] = [Fault::Crashes, Fault::SlowDisks, Fault::Repeats];

    /// The command that runs a node in its shim, for words such as `python3 raft.py` or `./raft.js`.
    ///
    /// # Errors
    ///
    /// If there is no shim for its language.
    pub fn command(words: &[OsString]) -> Result<Vec<OsString>, String> {
        shims::command(words).ok_or_else(|| texts::no_shim().to_owned())
    }

    /// `command` comes from [`Maelstrom::command`]; `wait` is how long an answer may take.
    #[must_use]
    pub fn new(command: Vec<OsString>, wait: Duration) -> Maelstrom {
        Maelstrom {
            command,
            wait,
            names: Names::FromOne,
            process: None,
            node: String::new(),
            term: 0,
            received: 0,
        }
    }

    /// Names the nodes from `n0`, as Maelstrom does, so that S1 is `n0`. By default, S1 is `n1`.
    #[must_use]
    pub fn named_from_zero(self) -> Maelstrom {
        Maelstrom {
            names: Names::FromZero,
            ..self
        }
    }

    /// Prepares a fresh node, reusing the running shim if it can restart.
    fn restart(&mut self) -> Result<(), Failure> {
        let shim = Shim::of(&self.command);
        if !shim.is_some_and(|shim| shim.can_restart) {
            self.process = None;
        }
        let process = if let Some(mut running) = self.process.take() {
            running.call(&json!({ "restart": true }).to_string())?;
            running
        } else {
            let mut started = Process::start(&self.command, self.wait)?;
            if let Some(shim) = shim {
                started.call(&shim.sources())?;
            }
            started
        };
        self.process = Some(process);
        self.term = 0;
        self.received = 0;
        Ok(())
    }

    /// The Maelstrom message for an input, or null if only time has passed. Each request has its own client.
    fn message_for(&self, input: &Input) -> Value {
        let (client, body) = match input {
            Input::Time => return Value::Null,
            Input::Receive(message) => return message["line"].clone(),
            Input::Start { servers, .. } => {
                let nodes: Vec<String> = servers.iter().map(|server| self.names.node(server)).collect();
                // Maelstrom counts from 1, and some nodes take 0 for a missing id.
                let body = json!({ "type": "init", "msg_id": 1, "node_id": self.node, "node_ids": nodes });
                (0, body)
            }
            Input::Write(id) => (*id, json!({ "type": "write", "msg_id": id, "key": 0, "value": id })),
            Input::Read(id) => (*id, json!({ "type": "read", "msg_id": id, "key": 0 })),
        };
        json!({ "src": format!("c{client}"), "dest": self.node, "body": body })
    }

    /// Passes a call to the shim. After a failure, the process is not used again.
    fn call_shim(&mut self, call: &Value) -> Result<Value, Failure> {
        let process = self.process.take();
        let mut process = process.ok_or_else(|| Failure::Unusable(texts::not_started().to_owned()))?;
        let output = process.call(&call.to_string())?;
        if let Some(action) = output["refused"].as_str() {
            let line = output["at"].as_str().map(|line| format!("\n  | {}", short(line)));
            return Err(Failure::Unusable(texts::refused_call(action, line.unwrap_or_default())));
        }
        self.process = Some(process);
        Ok(output)
    }

    /// Adds a line that the node has written to the answer. A line to another node becomes a message, which carries the
    /// original in its field `line`. A line to a client (`c1`, `c2` and so on) becomes a reply, unless it is a failure.
    fn add_line(&mut self, line: Value, answer: &mut Answer) -> Result<(), Failure> {
        let dest = line["dest"].as_str().unwrap_or_default();
        let body = &line["body"];
        if let Some(server) = self.names.server(dest) {
            let mut message = to_trace_message(body);
            self.infer_state(&message, answer);
            message["to"] = server.into();
            message["line"] = line;
            answer.send.push(message);
        } else if dest.starts_with('c') {
            let is_done = body["type"] == "write_ok" || body["type"] == "read_ok" || body["code"] == KEY_DOES_NOT_EXIST;
            if is_done && let Some(id) = body["in_reply_to"].as_u64() {
                let value = body["value"].as_u64();
                answer.replies.push(Reply { id, value });
            }
        } else {
            let line = short(&line.to_string());
            return Err(Failure::Unusable(texts::unknown_destination(&line)));
        }
        Ok(())
    }

    /// Infers the sender's role, term and commit index from a message.
    fn infer_state(&mut self, message: &Value, answer: &mut Answer) {
        let role = match message["type"].as_str() {
            Some("RequestVote") => Some(Role::Candidate),
            Some("AppendEntries") => Some(Role::Leader),
            Some("AppendEntriesReply") if message["ok"] == true => Some(Role::Follower),
            // A server in any role can send these replies.
            Some("RequestVoteReply" | "AppendEntriesReply") => None,
            _ => return,
        };
        let Some(term) = message["term"].as_u64().filter(|&term| term >= self.term) else {
            return;
        };
        if role.is_some() {
            answer.role = role;
        } else if term > self.term {
            answer.role = Some(Role::Follower);
        }
        self.term = term;
        answer.term = Some(term);
        if role == Some(Role::Leader) {
            answer.commit = message["commit"].as_u64().or(answer.commit);
        }
    }
}

impl Server for Maelstrom {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        let mut call = json!({ "us": now_us });
        if let Input::Start { server, seed, .. } = input {
            self.restart()?;
            self.node = self.names.node(server);
            call["seed"] = json!(seed);
        }
        if let Value::Object(mut line) = self.message_for(input) {
            // Maelstrom numbers every message that it delivers, and some nodes require the field.
            line.insert("id".to_string(), self.received.into());
            self.received += 1;
            call["line"] = Value::Object(line).to_string().into();
        }

        let output = self.call_shim(&call)?;
        let mut answer = Answer {
            wake_us: output["wake"].as_u64(),
            ..Answer::default()
        };
        let lines = output["lines"].as_array().into_iter().flatten();
        for line in lines.filter_map(Value::as_str) {
            let not_json = |_| Failure::Unusable(texts::line_not_json(short(line)));
            self.add_line(serde_json::from_str(line).map_err(not_json)?, &mut answer)?;
        }
        Ok(answer)
    }
}

/// Converts a message's body to a trace's fields. Returns an empty object unless the message is one of Raft's two RPCs.
fn to_trace_message(body: &Value) -> Value {
    let type_name = letters(body["type"].as_str().unwrap_or_default());
    let mut message = to_trace_fields(body);

    let is_vote = type_name.contains("vote") && !type_name.contains("prevote");
    let is_append = type_name.contains("append");
    let is_reply = message.contains_key("ok");
    let kind = if is_vote && is_reply {
        "RequestVoteReply"
    } else if type_name == "requestvote" {
        "RequestVote"
    } else if is_append && is_reply {
        "AppendEntriesReply"
    } else if is_append && message.contains_key("entries") {
        "AppendEntries"
    } else {
        return json!({});
    };
    // Nodes disagree about what an index in a reply means.
    if kind.ends_with("Reply") {
        message.retain(|key, _| key == "term" || key == "ok");
    }
    message.insert("type".to_string(), kind.into());
    message.into()
}

/// The body's fields that a trace knows, under the trace's names. Entries become a list of their terms, or just a count
/// if a term cannot be read.
fn to_trace_fields(body: &Value) -> Map<String, Value> {
    let mut fields = Map::new();
    for (key, value) in body.as_object().into_iter().flatten() {
        let key = letters(key);
        if let Some((field, _)) = FIELDS.iter().find(|(_, names)| names.contains(&key.as_str())) {
            fields.insert((*field).to_string(), value.clone());
        } else if key == "entries"
            && let Some(entries) = value.as_array()
        {
            let terms: Option<Vec<u64>> = entries.iter().map(|entry| Some(read_entry(entry)?.term)).collect();
            fields.insert(key, terms.map_or(json!(entries.len()), Value::from));
        }
    }
    fields
}
