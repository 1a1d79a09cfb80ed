//! Writes a run of the crate `raft` as a trace, one JSON object per line.
//!
//! A `Detail` chooses which fields are written. It never omits a line, so two traces of a run can be compared line by
//! line.

use std::fmt::{self, Write as _};

use raft::prelude::*;

use super::Node;

/// One event of a server. Each string holds JSON fields to concatenate, so it is empty or begins with a comma.
#[derive(Default)]
pub(crate) struct Line {
    server: u64,
    /// The role, term, vote, commit index and members, and whether the server starts or crashes.
    state: String,
    /// The log for [`Logs::Entries`]: each entry's term, as in `,"snapshot":0,"after":0,"log":[1,1,2]`.
    log_entries: String,
    /// The same log for [`Logs::Lengths`]: only the last index, as in `,"log":3`.
    log_length: String,
    /// The message that the server sends or receives.
    message: String,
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
        let mut text = String::from("{\"run\":\"raft\"}\n");
        // The run has no clock, so a line's position serves as its time.
        for (ms, line) in lines.iter().enumerate() {
            let Line { server, state, .. } = line;
            let log = match self.logs {
                Logs::Entries => &line.log_entries,
                Logs::Lengths => &line.log_length,
                Logs::None => "",
            };
            let message = if self.has_messages { &line.message } else { "" };
            let _ = writeln!(text, r#"{{"ms":{ms},"server":{server}{state}{log}{message}}}"#);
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
        let role = raft.state;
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
            state: format!(r#","role":"{role:?}","term":{term},"vote":{vote},"commit":{commit},"members":{members:?}"#),
            log_entries: format!(r#","snapshot":{after},"after":{after},"log":{terms:?}"#),
            log_length: format!(r#","log":{last}"#),
            message: received
                .map(|received| message_field("receive", received))
                .unwrap_or_default(),
        }
    }

    pub(super) fn start(node: &Node) -> Line {
        let mut line = Line::state(node, None);
        line.state += r#","event":"start""#;
        line
    }

    pub(super) fn crash(server: u64) -> Line {
        Line {
            server,
            state: r#","event":"crash""#.to_string(),
            ..Line::default()
        }
    }

    pub(super) fn send(sent: &Message) -> Line {
        Line {
            server: sent.from,
            message: message_field("send", sent),
            ..Line::default()
        }
    }
}

/// Formats a message as the JSON field `send` or `receive`, with a leading comma.
fn message_field(field: &str, message: &Message) -> String {
    let Message {
        from, to, term, index, ..
    } = *message;
    let log_position = |index: u64, term: u64| format!(r#","index":{index},"index_term":{term}"#);
    let ok = format!(r#","ok":{}"#, !message.reject);
    let snapshot = message.get_snapshot().get_metadata();
    let body = match message.msg_type {
        MessageType::MsgAppend => format!(
            r#"{},"entries":{}"#,
            log_position(index, message.log_term),
            message.entries.len()
        ),
        MessageType::MsgRequestVote => log_position(index, message.log_term),
        MessageType::MsgSnapshot => log_position(snapshot.index, snapshot.term),
        MessageType::MsgAppendResponse => format!(r#"{ok},"index":{index}"#),
        MessageType::MsgRequestVoteResponse | MessageType::MsgHeartbeatResponse => ok,
        _ => String::new(),
    };
    let kind = format!("{:?}", message.msg_type).replace("Msg", "");
    format!(r#","{field}":{{"type":"{kind}","from":{from},"to":{to},"term":{term}{body}}}"#)
}
