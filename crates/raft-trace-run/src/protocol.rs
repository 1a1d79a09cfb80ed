//! The line protocol between the test runner and a server program.
//!
//! The runner writes one JSON object with the virtual time and an input. The program answers with one object that has
//! its state and what it wants done, and every field is optional:
//!
//! ```text
//! runner:  {"us":150000,"write":7}
//! program: {"role":"leader","term":2,"log":[1,2],"wake":220000}
//! ```
//!
//! People write these programs in many languages, so common variations are accepted. Errors are messages for the
//! program's author.

pub(crate) use raft_trace_check::describe::short;
use raft_trace_check::{Role, internal};
use raft_trace_text::protocol as texts;
use serde::Serialize;
use serde_json::{Value, json};

use crate::server::{Answer, Entry, Input, Log, Reply};

/// An answer's fields, for the error about an unknown one. The error's text adds the last field, `wake`.
const FIELDS: &str = "role, term, vote, log, after, snapshot, commit, save, send, send_early, replies";

/// What the runner writes. If only time has passed, it has no input.
#[derive(Serialize)]
struct Call<'a> {
    us: u64,
    #[serde(flatten)]
    input: Option<CallInput<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum CallInput<'a> {
    Start(Value),
    Receive(&'a Value),
    Write(u64),
    Read(u64),
}

pub(crate) fn write_input(now_us: u64, input: &Input) -> String {
    let input = match input {
        Input::Time => None,
        Input::Receive(message) => Some(CallInput::Receive(message)),
        Input::Write(id) => Some(CallInput::Write(*id)),
        Input::Read(id) => Some(CallInput::Read(*id)),
        Input::Start {
            server,
            servers,
            seed,
            saved,
        } => {
            let start = json!({ "server": server, "servers": servers, "seed": seed, "saved": saved });
            Some(CallInput::Start(start))
        }
    };
    serde_json::to_string(&Call { us: now_us, input }).expect("all keys are strings")
}

pub(crate) fn read_answer(line: Value) -> Result<Answer, String> {
    let Value::Object(fields) = line else {
        return Err(texts::not_an_object().to_owned());
    };
    let mut answer = Answer::default();
    let mut after = None;
    let mut log = None;
    for (key, value) in fields {
        match key.as_str() {
            // A null vote means that the server has not voted. Any other null field counts as absent.
            "vote" => answer.vote = Some(read_vote(&value)?),
            _ if value.is_null() => (),
            "role" => answer.role = Some(read_role(&value)?),
            "term" => answer.term = Some(read_number(&key, &value)?),
            "snapshot" => answer.snapshot = Some(read_number(&key, &value)?),
            "commit" => answer.commit = Some(read_number(&key, &value)?),
            "after" => after = Some(read_number(&key, &value)?),
            "wake" => answer.wake_us = Some(read_time_us(&key, &value)?),
            "log" => log = Some(read_list(&key, value)?),
            "save" => answer.save = Some(value),
            "send" => answer.send = read_list(&key, value)?,
            "send_early" => answer.send_early = read_list(&key, value)?,
            "replies" => answer.replies = read_replies(value)?,
            _ => return Err(texts::unknown_field(short(&key), FIELDS)),
        }
    }
    answer.log = log.map(|entries| read_log(after, &entries)).transpose()?;
    Ok(answer)
}

fn wrong_value(field: &str, expected: &str, value: &Value) -> String {
    texts::wrong_value(field, expected, short(&value.to_string()))
}

fn read_number(field: &str, value: &Value) -> Result<u64, String> {
    value
        .as_u64()
        .ok_or_else(|| wrong_value(field, texts::an_integer(), value))
}

/// Rounds a fraction of a microsecond up.
fn read_time_us(field: &str, value: &Value) -> Result<u64, String> {
    match value.as_f64() {
        Some(us) if us >= 0.0 => Ok(us.ceil() as u64),
        _ => Err(wrong_value(field, texts::a_time(), value)),
    }
}

fn read_role(value: &Value) -> Result<Role, String> {
    let role = value.as_str().and_then(internal::parse_role);
    role.ok_or_else(|| wrong_value("role", texts::a_role(), value))
}

fn read_list(field: &str, value: Value) -> Result<Vec<Value>, String> {
    match value {
        Value::Array(items) => Ok(items),
        other => Err(wrong_value(field, texts::a_list(), &other)),
    }
}

/// Null, an empty string and -1 all mean that the server has not voted.
fn read_vote(value: &Value) -> Result<Option<String>, String> {
    match value {
        Value::String(name) if !name.is_empty() => Ok(Some(name.clone())),
        _ if value.is_null() || *value == "" || *value == -1 => Ok(None),
        _ => Err(wrong_value("vote", texts::a_vote(), value)),
    }
}

fn read_replies(value: Value) -> Result<Vec<Reply>, String> {
    read_list("replies", value)?.iter().map(read_reply).collect()
}

fn read_reply(reply: &Value) -> Result<Reply, String> {
    let id = reply["id"]
        .as_u64()
        .ok_or_else(|| wrong_value("replies", &texts::replies(r#"{"id":…,"value":…}"#), reply))?;
    let value = match &reply["value"] {
        Value::Null => None,
        value => Some(read_number("value", value)?),
    };
    Ok(Reply { id, value })
}

/// Parses an answer's `log`. The entries follow the index `after`. If that is not given, they start at the first
/// entry's `index` field, or else at 1.
fn read_log(after: Option<u64>, values: &[Value]) -> Result<Log, String> {
    let first_index = values
        .first()
        .and_then(|entry| field(entry, ["index", "Index"]).as_u64());
    let after = after.unwrap_or(first_index.unwrap_or(1).saturating_sub(1));

    // Many implementations keep a placeholder at index 0, which is not part of the log.
    let values = if first_index == Some(0) { &values[1..] } else { values };
    let mut entries = Vec::new();
    for value in values {
        entries.push(read_entry(value).ok_or_else(|| wrong_value("log", texts::a_log(), value))?);
    }

    // Without an index, a first entry from term 0 may or may not be that placeholder. A wrong guess would shift the
    // whole log.
    let starts_in_term_zero = entries.first().is_some_and(|entry| entry.term == 0);
    if first_index.is_none() && after == 0 && starts_in_term_zero {
        return Err(texts::term_zero().to_owned());
    }
    Ok(Log { after, entries })
}

/// Parses an entry: either a bare term, or an object such as `{"term":2,"value":7}`.
pub(crate) fn read_entry(entry: &Value) -> Option<Entry> {
    Some(Entry {
        term: entry.as_u64().or_else(|| field(entry, ["term", "Term"]).as_u64())?,
        value: field(entry, ["value", "command", "Value", "Command"]).clone(),
    })
}

/// The first of these fields that an object has, or null.
pub(crate) fn field<'a, const N: usize>(object: &'a Value, names: [&str; N]) -> &'a Value {
    names.iter().find_map(|name| object.get(name)).unwrap_or(&Value::Null)
}

pub(crate) fn role_name(role: Role) -> &'static str {
    match role {
        Role::Leader => "leader",
        Role::Candidate => "candidate",
        Role::PreCandidate => "pre-candidate",
        Role::Follower | Role::Unknown | Role::Down => "follower",
    }
}

/// Encodes entries in the forms that [`read_entry`] accepts. An entry without a value becomes a bare term.
pub(crate) fn write_entries(entries: &[Entry]) -> Value {
    let write = |Entry { term, value }: &Entry| match value {
        Value::Null => json!(term),
        _ => json!({ "term": term, "value": value }),
    };
    entries.iter().map(write).collect()
}

/// The first field in which two answers differ, with both values.
pub(crate) fn difference(answers: [&Answer; 2]) -> Option<(&'static str, [String; 2])> {
    let [first, second] = answers.map(answer_fields);
    for ((name, first), (_, second)) in first.into_iter().zip(second) {
        if first != second {
            return Some((name, [short(&first.to_string()), short(&second.to_string())]));
        }
    }
    None
}

/// Converts an answer back to the protocol's field names and values.
fn answer_fields(answer: &Answer) -> [(&'static str, Value); 12] {
    let replies = answer
        .replies
        .iter()
        .map(|reply| json!({ "id": reply.id, "value": reply.value }));
    [
        ("role", json!(answer.role.map(role_name))),
        ("term", json!(answer.term)),
        ("vote", json!(answer.vote)),
        ("after", json!(answer.log.as_ref().map(|log| log.after))),
        ("log", json!(answer.log.as_ref().map(|log| write_entries(&log.entries)))),
        ("snapshot", json!(answer.snapshot)),
        ("commit", json!(answer.commit)),
        ("save", json!(answer.save)),
        ("send", json!(answer.send)),
        ("send_early", json!(answer.send_early)),
        ("replies", replies.collect()),
        ("wake", json!(answer.wake_us)),
    ]
}
