//! Writes a run of the crate `raft` as a trace, one JSON object per line.
//!
//! A `Detail` chooses which fields are written. It never omits a line, so two traces of a run can be compared line by
//! line.

use std::fmt;

use raft::prelude::*;
use serde::Serialize;
use serde_json::{Value, json};

use super::Node;

/// One event of a server. Each value is null, or an object with some of the line's fields.
#[derive(Default)]
pub(crate) struct Line {
    server: u64,
    /// The role, term, vote, commit index and members, and whether the server starts or crashes.
    state: Value,
    /// The log for [`Logs::Entries`]: each entry's term, as in `{"snapshot":0,"after":0,"log":[1,1,2]}`.
    log_entries: Value,
    /// The same log for [`Logs::Lengths`]: only the last index, as in `{"log":3}`.
    log_length: Value,
    /// The message that the server sends or receives.
    message: Value,
}

/// The parts of a line that a trace has.
#[derive(Serialize)]
struct WrittenLine<'a> {
    ms: usize,
    server: u64,
    #[serde(flatten)]
    state: &'a Value,
    #[serde(flatten)]
    log: &'a Value,
    #[serde(flatten)]
    message: &'a Value,
}

/// What a trace has besides roles, terms, votes and commit indexes.
#[derive(Clone, Copy)]
pub(crate) struct Detail {
    pub(crate) logs: Logs,
    pub(crate) has_messages: bool,
}

/// How much a trace reveals of each log.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Logs {
    Entries,
    Lengths,
    None,
}

impl Detail {
    pub(crate) const FULL: Detail = Detail {
        logs: Logs::Entries,
        has_messages: true,
    };
    pub(crate) const STATE: Detail = Detail {
        logs: Logs::Entries,
        has_messages: false,
    };
    pub(crate) const LIKE_ETCD: Detail = Detail {
        logs: Logs::Lengths,
        has_messages: true,
    };
    pub(crate) const ALL: [Detail; 5] = [
        Detail::FULL,
        Detail::STATE,
        Detail::LIKE_ETCD,
        Detail {
            logs: Logs::Lengths,
            has_messages: false,
        },
        Detail {
            logs: Logs::None,
            has_messages: true,
        },
    ];

    /// Returns the trace's text at this level of detail.
    pub(crate) fn write(self, lines: &[Line]) -> String {
        let mut text = json!({ "run": "raft" }).to_string() + "\n";
        // The run has no clock, so a line's position serves as its time.
        for (ms, line) in lines.iter().enumerate() {
            let written = WrittenLine {
                ms,
                server: line.server,
                state: &line.state,
                log: match self.logs {
                    Logs::Entries => &line.log_entries,
                    Logs::Lengths => &line.log_length,
                    Logs::None => &Value::Null,
                },
                message: if self.has_messages { &line.message } else { &Value::Null },
            };
            text += &serde_json::to_string(&written).expect("each part is an object or null");
            text.push('\n');
        }
        text
    }
}

impl fmt::Display for Detail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}{}", self.logs, if self.has_messages { "-messages" } else { "" })
    }
}

impl Line {
    /// The node's current state, with the message that it has just received, if any.
    pub(super) fn state(node: &Node, received: Option<&Message>) -> Line {
        let raft = &node.raft;
        let log = &node.raft.raft_log;
        let role = format!("{:?}", raft.state);
        let term = raft.term;
        let vote = raft.vote;
        let commit = log.committed;
        let members = raft.prs().conf().to_conf_state().voters;

        // The entries up to `after` have been compacted.
        let after = log.first_index() - 1;
        let last = log.last_index();
        let terms: Vec<u64> = (after + 1..=last)
            .map(|index| log.term(index).expect("the log has it"))
            .collect();
        Line {
            server: raft.id,
            state: json!({ "role": role, "term": term, "vote": vote, "commit": commit, "members": members }),
            log_entries: json!({ "snapshot": after, "after": after, "log": terms }),
            log_length: json!({ "log": last }),
            message: received.map_or(Value::Null, |received| json!({ "receive": describe(received) })),
        }
    }

    pub(super) fn start(node: &Node) -> Line {
        let mut line = Line::state(node, None);
        line.state["event"] = json!("start");
        line
    }

    pub(super) fn crash(server: u64) -> Line {
        Line {
            server,
            state: json!({ "event": "crash" }),
            ..Line::default()
        }
    }

    pub(super) fn send(sent: &Message) -> Line {
        Line {
            server: sent.from,
            message: json!({ "send": describe(sent) }),
            ..Line::default()
        }
    }
}

fn describe(message: &Message) -> Value {
    let Message { index, log_term, .. } = *message;
    let ok = !message.reject;
    let snapshot = message.get_snapshot().get_metadata();
    let mut fields = match message.msg_type {
        MessageType::MsgAppend => json!({ "index": index, "index_term": log_term, "entries": message.entries.len() }),
        MessageType::MsgRequestVote => json!({ "index": index, "index_term": log_term }),
        MessageType::MsgSnapshot => json!({ "index": snapshot.index, "index_term": snapshot.term }),
        MessageType::MsgAppendResponse => json!({ "ok": ok, "index": index }),
        MessageType::MsgRequestVoteResponse | MessageType::MsgHeartbeatResponse => json!({ "ok": ok }),
        _ => json!({}),
    };
    fields["type"] = json!(format!("{:?}", message.msg_type).replace("Msg", ""));
    fields["from"] = json!(message.from);
    fields["to"] = json!(message.to);
    fields["term"] = json!(message.term);
    fields
}
