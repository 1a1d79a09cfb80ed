//! Reads the object in a line's `send`, `receive` or `lose` field. All its fields are optional.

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
    let mut message = Message::default();
    let mut id = None;
    let mut entries_text = None;
    let fields = json::fields(text, |key, value| {
        let is_null = value == JsonValue::Null;
        // Each arm stores the value if it has the right type, and says whether it did.
        let is_read = match &*lower_case(key) {
            "type" => value.as_name().map(|name| message.kind = message_kind(name)).is_some(),
            "to" => value
                .as_name()
                .map(|name| message.to = statements.server(name))
                .is_some(),
            "from" => value
                .as_name()
                .map(|name| message.from = statements.server(name))
                .is_some(),
            "id" => value.as_name().map(|name| id = Some(name.to_string())).is_some(),
            "term" => value.as_u64().map(|term| message.term = Some(term)).is_some(),
            "index" => value.as_u64().map(|index| message.index = Some(index)).is_some(),
            "index_term" => value.as_u64().map(|term| message.index_term = Some(term)).is_some(),
            "commit" => value.as_u64().map(|commit| message.commit = Some(commit)).is_some(),
            "ok" => value.as_bool().map(|ok| message.accepts = Some(ok)).is_some(),
            "entries" => match value {
                JsonValue::List(text) => {
                    entries_text = Some(text);
                    true
                }
                other => other.as_u64().map(|count| message.entries = count as u32).is_some(),
            },
            _ => {
                problems.push(Problem::UnknownField(shortened(key)));
                return;
            }
        };
        if !is_read && !is_null {
            problems.push(wrong_value(&lower_case(key)));
        }
    });
    if fields.is_err() {
        problems.push(wrong_value("message"));
    }

    // A lost message can be reported by its sender or by its intended receiver.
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
