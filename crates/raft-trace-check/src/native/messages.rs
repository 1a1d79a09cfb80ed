//! Reads the object in a line's `send`, `receive` or `lose` field. All its fields are optional. For example:
//!
//! ```text
//! "send":{"type":"AppendEntries","to":"S2","term":3,"index":7,"index_term":2,"entries":[3,3],"commit":6}
//! ```
//!
//! `entries` is a list or just a count. An unknown field or a value of the wrong type is reported as a problem, and the
//! rest of the message is still read.

use playground_text::shortened;

use super::{letters, lower_case, read_entries, wrong_value};
use crate::history::{Message, MessageKind, ServerId};
use crate::json::{self, JsonValue};
use crate::problem::Problem;
use crate::statement::Statements;

/// Whether a message is in the `send` field, or in `receive` or `lose`.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Direction {
    Outgoing,
    Incoming,
}

/// Reads a message in a line of `server`, adds it to `statements` and returns its index there.
pub(super) fn read_message(
    text: &[u8],
    server: ServerId,
    direction: Direction,
    statements: &mut Statements,
    problems: &mut Vec<Problem>,
) -> u32 {
    let mut fields = MessageFields::default();
    let parsed = json::fields(text, |key, value| {
        match fields.set(&lower_case(key), &value, statements) {
            Ok(()) => (),
            Err(FieldError::UnknownKey) => problems.push(Problem::UnknownField(shortened(key))),
            Err(FieldError::WrongType) => {
                // A null stands for an absent field.
                if value != JsonValue::Null {
                    problems.push(wrong_value(&lower_case(key)));
                }
            }
        }
    });
    if parsed.is_err() {
        problems.push(wrong_value("message"));
    }
    let MessageFields {
        mut message,
        id,
        entries_text,
    } = fields;

    // The line's server is one end of the message. Either end can report a loss, so a message that names only its
    // receiver is taken to come from this server.
    let names_only_receiver = message.from.is_none() && message.to.is_some();
    if direction == Direction::Outgoing || names_only_receiver {
        message.from = Some(server);
    } else {
        message.to = Some(server);
    }

    let entries = entries_text.map(|text| read_entries(text, message.index.unwrap_or(0), statements, problems));
    if let Some(entries) = &entries {
        message.entries = entries.len;
    }
    // Without an index, nothing says where the entries belong.
    let entries = if message.index.is_some() { entries } else { None };
    statements.message(message, id.as_deref(), entries)
}

/// The fields that have been read so far.
#[derive(Default)]
struct MessageFields<'a> {
    message: Message,
    /// The trace's own ID for the message, which pairs a send with its arrival.
    id: Option<String>,
    /// The JSON list of entries. It is parsed last, because the entries' positions depend on `index`.
    entries_text: Option<&'a [u8]>,
}

enum FieldError {
    UnknownKey,
    WrongType,
}

impl<'a> MessageFields<'a> {
    /// Stores one field, whose key must be lowercase. Adds a server to `statements` if its name is new.
    fn set(&mut self, key: &str, value: &JsonValue<'a>, statements: &mut Statements) -> Result<(), FieldError> {
        let name = || value.as_name().ok_or(FieldError::WrongType);
        let number = || value.as_u64().ok_or(FieldError::WrongType);
        let message = &mut self.message;
        match key {
            "type" => message.kind = message_kind(name()?),
            "to" => message.to = statements.server(name()?),
            "from" => message.from = statements.server(name()?),
            "id" => self.id = Some(name()?.to_string()),
            "term" => message.term = Some(number()?),
            "index" => message.index = Some(number()?),
            "index_term" => message.index_term = Some(number()?),
            "commit" => message.commit = Some(number()?),
            "ok" => message.accepts = Some(value.as_bool().ok_or(FieldError::WrongType)?),
            "entries" => match *value {
                JsonValue::List(text) => self.entries_text = Some(text),
                _ => message.entries = number()? as u32,
            },
            _ => return Err(FieldError::UnknownKey),
        }
        Ok(())
    }
}

/// Accepts the paper's RPC names in any spelling, and any of the usual suffixes for replies.
fn message_kind(name: &str) -> MessageKind {
    let name = letters(name);
    let name = name.strip_suffix("rpc").unwrap_or(&name);
    let reply_suffixes = ["reply", "response", "resp", "res", "result"];
    let replies_to = reply_suffixes.iter().find_map(|suffix| name.strip_suffix(suffix));
    let name = replies_to
        .or_else(|| name.strip_suffix("args"))
        .or_else(|| name.strip_suffix("request"))
        .unwrap_or(name);

    let (request, reply) = match name {
        "prevote" | "requestprevote" => (MessageKind::PreVote, MessageKind::PreVoteReply),
        "vote" | "requestvote" => (MessageKind::RequestVote, MessageKind::RequestVoteReply),
        "append" | "appendentries" | "heartbeat" => (MessageKind::AppendEntries, MessageKind::AppendEntriesReply),
        "snapshot" | "installsnapshot" => (MessageKind::InstallSnapshot, MessageKind::InstallSnapshotReply),
        "timeoutnow" => (MessageKind::TimeoutNow, MessageKind::Other),
        _ => (MessageKind::Other, MessageKind::Other),
    };
    if replies_to.is_some() { reply } else { request }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrong_value_is_not_an_unknown_field() {
        let line = br#"{"t":1,"server":0,"send":{"Term":"high","color":"red","commit":null}}"#;
        let mut problems = Vec::new();
        crate::native::read(line, None, 1, &mut Statements::default(), &mut problems).unwrap();
        assert_eq!(
            problems,
            [wrong_value("term"), Problem::UnknownField("color".to_string())]
        );
    }

    #[test]
    fn message_kinds_have_aliases() {
        for (names, expected) in [
            (
                "RequestVote requestVoteArgs request_vote vote",
                MessageKind::RequestVote,
            ),
            (
                "RequestVoteReply RequestVoteResponse voteResp request_vote_res",
                MessageKind::RequestVoteReply,
            ),
            (
                "AppendEntries heartbeat append_entries AppendEntriesRPC",
                MessageKind::AppendEntries,
            ),
            ("AppendEntriesReply HeartbeatResponse", MessageKind::AppendEntriesReply),
            ("InstallSnapshot InstallSnapshotArgs", MessageKind::InstallSnapshot),
            ("PreVote RequestPreVote", MessageKind::PreVote),
            ("gossip", MessageKind::Other),
        ] {
            for name in names.split(' ') {
                assert_eq!(message_kind(name), expected, "{name}");
            }
        }
    }
}
