//! Reads a line of the *native* format: this project's own JSON lines, described in `docs/traces.md`.
//!
//! A line is read in two passes. The first collects its fields in [`NativeFields`], in whatever order they come. The
//! second turns them into [`Claim`]s in a fixed order: what the server received, its new state, and then what it sent.
//! An unknown or unreadable field is reported as a [`Problem`]. The rest of the line still counts if it has a server
//! and a time.

mod messages;

use std::borrow::Cow;

use playground_text::shortened;

use crate::field_aliases::letters;
use crate::history::{Members, Role, ServerId};
use crate::json::{self, JsonValue, Malformed};
use crate::log::EntryId;
use crate::problem::Problem;
use crate::statement::{Claim, Format, StatedEntries, Statements};
use crate::time;
use messages::{Direction, read_message};

const NS_PER_US: i64 = 1_000;
const NS_PER_MS: i64 = 1_000_000;

/// What a line of well-formed JSON turns out to be. A *run* is one execution of a cluster; a file can hold several.
#[derive(Debug, PartialEq)]
pub(crate) enum ParsedLine {
    /// Describes a server, optionally in a named run.
    Statement(Option<String>),
    /// Begins a run.
    Run(String),
    /// Ends a run.
    End(String),
    /// Names no server, so it may be in another format. Holds the line's time, if it has one.
    Foreign(Option<i64>),
    /// Has a `server` field, but must be skipped for this reason.
    Unread(Problem),
}

/// The outcome of reading one field.
enum FieldStatus {
    Read,
    WrongValue,
    Unknown,
}

/// One line's fields, mostly under their JSON names. Lists and messages stay unparsed until the second pass.
#[derive(Default)]
struct NativeFields<'a> {
    /// The time in the field `t`, `ms`, `us` or `ns`.
    at_ns: Option<i64>,
    /// The unit in which `t` was read, if it is too large to be in seconds.
    other_unit: Option<&'static str>,
    /// The time that a logger has added.
    logged_ns: Option<i64>,
    server: Option<JsonValue<'a>>,
    run: Option<String>,
    end: Option<String>,
    event: Option<String>,
    source: Option<String>,
    role: Option<Role>,
    term: Option<u64>,
    vote: Option<JsonValue<'a>>,
    commit: Option<u64>,
    log: Option<JsonValue<'a>>,
    /// The index before the first entry in `log`.
    after: Option<u64>,
    snapshot: Option<u64>,
    members: Option<JsonValue<'a>>,
    old_members: Option<JsonValue<'a>>,
    /// The servers that this server's messages cannot reach.
    cut: Option<JsonValue<'a>>,
    send: Option<&'a [u8]>,
    receive: Option<&'a [u8]>,
    lose: Option<&'a [u8]>,
}

/// Reads the JSON object at the start of `text` and adds its claims to `statements`. Returns the kind of line and the
/// object's length in bytes. Unknown and unreadable fields go into `problems`.
///
/// `logged_ns` is a timestamp that a logger has put outside the object. It is used if the object has no time.
pub(crate) fn read(
    text: &[u8],
    logged_ns: Option<i64>,
    line: u32,
    statements: &mut Statements,
    problems: &mut Vec<Problem>,
) -> Result<(ParsedLine, usize), Malformed> {
    let mut fields = NativeFields {
        logged_ns,
        ..NativeFields::default()
    };
    let len = json::fields(text, |key, value| {
        let is_null = value == JsonValue::Null;
        match fields.set(key, value) {
            FieldStatus::Read => (),
            // Where `null` has no meaning of its own, the field counts as absent.
            FieldStatus::WrongValue if is_null => (),
            FieldStatus::WrongValue => problems.push(wrong_value(&lower_case(key))),
            FieldStatus::Unknown => problems.push(Problem::UnknownField(shortened(key))),
        }
    })?;
    let at_ns = fields.at_ns.or(fields.logged_ns);
    let run = fields.run.take();

    let Some(server) = &fields.server else {
        let parsed = match (fields.end, run) {
            (Some(name), _) => ParsedLine::End(name),
            (None, Some(name)) => ParsedLine::Run(name),
            (None, None) => ParsedLine::Foreign(at_ns),
        };
        return Ok((parsed, len));
    };
    let Some(name) = server.as_name() else {
        return Ok((ParsedLine::Unread(wrong_value("server")), len));
    };
    let Some(at_ns) = at_ns else {
        return Ok((ParsedLine::Unread(why_no_time(problems)), len));
    };
    let Some(server) = statements.server(name) else {
        return Ok((ParsedLine::Unread(Problem::TooManyServers), len));
    };

    problems.extend(fields.other_unit.map(Problem::OtherUnit));
    fields.add_claims(server, statements, problems);
    statements.end_record(at_ns, line, server, Format::Native);
    Ok((ParsedLine::Statement(run), len))
}

/// Distinguishes an unreadable time from a missing one, by the line's problems so far.
fn why_no_time(problems: &[Problem]) -> Problem {
    let time_fields = ["t", "ms", "us", "ns"];
    if time_fields.iter().any(|field| problems.contains(&wrong_value(field))) {
        Problem::WrongTime
    } else {
        Problem::Lacks("t")
    }
}

fn wrong_value(field: &str) -> Problem {
    Problem::WrongValue(field.to_string())
}

impl<'a> NativeFields<'a> {
    /// Stores one field. A value of the wrong type leaves an earlier value in place.
    fn set(&mut self, key: &str, value: JsonValue<'a>) -> FieldStatus {
        fn put<T>(field: &mut Option<T>, value: Option<T>) -> FieldStatus {
            if value.is_some() {
                *field = value;
                return FieldStatus::Read;
            }
            FieldStatus::WrongValue
        }

        let object = |value: &JsonValue<'a>| match value {
            JsonValue::Object(text) => Some(*text),
            _ => None,
        };
        let name = |value: &JsonValue<'a>| value.as_name().map(str::to_string);
        let is_list = matches!(value, JsonValue::List(_));
        match &*lower_case(key) {
            "t" => {
                let (at_ns, unit) = time::in_any_unit(&value).unzip();
                self.other_unit = unit.filter(|&unit| unit != "s");
                put(&mut self.at_ns, at_ns)
            }
            "time" | "ts" | "timestamp" => put(&mut self.logged_ns, time::in_any_unit(&value).map(|(at_ns, _)| at_ns)),
            "ms" => put(&mut self.at_ns, time::read(&value, NS_PER_MS)),
            "us" => put(&mut self.at_ns, time::read(&value, NS_PER_US)),
            "ns" => put(&mut self.at_ns, time::read(&value, 1)),
            "server" => put(&mut self.server, Some(value)),
            "run" => put(&mut self.run, name(&value)),
            "end" => put(&mut self.end, name(&value)),
            "event" => put(&mut self.event, name(&value)),
            "source" => put(&mut self.source, name(&value)),
            "role" => put(&mut self.role, value.as_name().and_then(role)),
            "term" => put(&mut self.term, value.as_u64()),
            "vote" => put(&mut self.vote, Some(value)),
            "commit" => put(&mut self.commit, value.as_u64()),
            "log" => put(&mut self.log, (is_list || value.as_u64().is_some()).then_some(value)),
            "after" => put(&mut self.after, value.as_u64()),
            "snapshot" => put(&mut self.snapshot, value.as_u64()),
            "members" => put(&mut self.members, Some(value)),
            "old_members" => put(&mut self.old_members, Some(value)),
            "cut" => put(&mut self.cut, is_list.then_some(value)),
            "send" => put(&mut self.send, object(&value)),
            "receive" => put(&mut self.receive, object(&value)),
            "lose" => put(&mut self.lose, object(&value)),
            _ => FieldStatus::Unknown,
        }
    }

    /// Adds the line's claims in the order in which they happened.
    fn add_claims(&self, server: ServerId, statements: &mut Statements, problems: &mut Vec<Problem>) {
        if let Some(event) = &self.event {
            let claim = match event.to_ascii_lowercase().as_str() {
                "start" | "restart" => Claim::Started,
                "crash" | "stop" => Claim::Stopped,
                _ => Claim::Noted(statements.intern_note(event)),
            };
            statements.facts.push(claim);
        }
        if let Some(source) = &self.source {
            let note = statements.intern_note(source);
            statements.facts.push(Claim::Source(note));
        }

        if let Some(text) = self.receive {
            let message = read_message(text, server, Direction::Incoming, statements, problems);
            statements.facts.push(Claim::Received(message));
        }
        if let Some(text) = self.lose {
            let message = read_message(text, server, Direction::Incoming, statements, problems);
            statements.facts.push(Claim::Lost(message));
        }

        self.add_role_term_and_vote(statements, problems);
        self.add_log_and_commit(statements, problems);
        self.add_members_and_cut(statements);

        if let Some(text) = self.send {
            let message = read_message(text, server, Direction::Outgoing, statements, problems);
            statements.facts.push(Claim::Sent(message));
        }
    }

    fn add_role_term_and_vote(&self, statements: &mut Statements, problems: &mut Vec<Problem>) {
        statements.facts.extend(self.role.map(Claim::Role));
        statements.facts.extend(self.term.map(Claim::Term));
        let Some(vote) = &self.vote else { return };
        if is_nobody(vote) {
            statements.facts.push(Claim::Vote(None));
        } else if let Some(candidate) = vote.as_name().and_then(|name| statements.server(without_some(name))) {
            statements.facts.push(Claim::Vote(Some(candidate)));
        } else {
            problems.push(wrong_value("vote"));
        }
    }

    fn add_log_and_commit(&self, statements: &mut Statements, problems: &mut Vec<Problem>) {
        statements.facts.extend(self.snapshot.map(Claim::Snapshot));
        if let Some(JsonValue::List(text)) = self.log {
            let mut log = read_entries(text, self.after.unwrap_or(0), statements, problems);
            // Without an `after` field, the first entry's own index says where the list begins.
            if let (None, Some(first)) = (self.after, log.first_index) {
                log.after = first.saturating_sub(1);
            }
            let slot = statements.logs.len() as u32;
            statements.logs.push(log);
            statements.facts.push(Claim::Log(slot));
        }

        // A number instead of a list is the log's length.
        if let Some(len) = self.log.as_ref().and_then(JsonValue::as_u64) {
            statements.facts.push(Claim::LastIndex(self.after.unwrap_or(0) + len));
        }
        statements.facts.extend(self.commit.map(Claim::Commit));
    }

    fn add_members_and_cut(&self, statements: &mut Statements) {
        if let Some(members) = &self.members {
            let members = Members {
                voters: read_servers(members, statements),
                old_voters: self
                    .old_members
                    .as_ref()
                    .map_or_else(Vec::new, |old| read_servers(old, statements)),
            };
            let members = statements.intern_members(members);
            statements.facts.push(Claim::Members(members));
        }
        if let Some(cut) = &self.cut {
            let servers = read_servers(cut, statements);
            let cut = statements.add_cut(servers);
            statements.facts.push(Claim::Cut(cut));
        }
    }
}

/// `null`, an empty string and -1 mean no vote. Zero does not, because server IDs can start at 0.
fn is_nobody(vote: &JsonValue<'_>) -> bool {
    *vote == JsonValue::Null || matches!(vote.as_name(), Some("" | "-1"))
}

/// Turns `Some(2)`, as Rust prints an `Option`, into `2`.
fn without_some(name: &str) -> &str {
    let inner = name.strip_prefix("Some(").and_then(|rest| rest.strip_suffix(')'));
    inner.map_or(name, |inner| inner.trim_matches('"'))
}

/// Lowercases a field's name, because Go capitalizes a struct's exported fields.
fn lower_case(key: &str) -> Cow<'_, str> {
    if key.bytes().any(|letter| letter.is_ascii_uppercase()) {
        Cow::Owned(key.to_ascii_lowercase())
    } else {
        Cow::Borrowed(key)
    }
}

/// Recognizes a role however a program spells it, such as `StateLeader`.
pub fn role(name: &str) -> Option<Role> {
    // Python prints an enum as `Role.LEADER`.
    let name = name.rsplit(['.', ':']).find(|part| !part.is_empty())?;
    match letters(name).trim_start_matches("state") {
        "follower" | "learner" => Some(Role::Follower),
        "precandidate" => Some(Role::PreCandidate),
        "candidate" => Some(Role::Candidate),
        "leader" => Some(Role::Leader),
        _ => None,
    }
}

/// Reads a list of server names as sorted, distinct IDs. Anything that is not a name is ignored.
pub(crate) fn read_servers(value: &JsonValue<'_>, statements: &mut Statements) -> Vec<ServerId> {
    let mut servers = Vec::new();
    if let JsonValue::List(text) = value {
        // If the list is malformed, the names before the error still count.
        let _ = json::items(text, |item| {
            servers.extend(item.as_name().and_then(|name| statements.server(name)));
        });
    }
    servers.sort_unstable();
    servers.dedup();
    servers.shrink_to_fit();
    servers
}

/// Reads a list of entries that follow the index `after`. Each is a bare term, or an object with `term` and `value`.
/// The entries are appended to `statements.items`, and the result holds their range there.
fn read_entries(text: &[u8], after: u64, statements: &mut Statements, problems: &mut Vec<Problem>) -> StatedEntries {
    let start = statements.items.len();
    let mut first_index = None;
    let mut has_unreadable_entry = false;
    let list_result = json::items(text, |item| {
        let ListedEntry { entry, index } = read_entry(&item, statements);
        let is_first = statements.items.len() == start;
        if is_first {
            first_index = index;
        }
        // Programs that index their log from 1 can have `null` as a placeholder before entry 1.
        if is_first && after == 0 && item == JsonValue::Null {
            return;
        }
        // An unreadable entry still takes up an index, so that the later entries keep theirs.
        has_unreadable_entry |= entry.is_none();
        let entry = entry.unwrap_or_else(|| statements.unknown_entry());
        statements.items.push(entry);
    });
    if has_unreadable_entry || list_result.is_err() {
        problems.push(wrong_value("log"));
    }
    StatedEntries {
        after,
        start: start as u32,
        len: (statements.items.len() - start) as u32,
        first_index,
    }
}

/// Reads an entry's term. Some programs give the placeholder before entry 1 the term -1, which is read as 0.
fn entry_term(value: &JsonValue<'_>) -> Option<u64> {
    value.as_u64().or((*value == JsonValue::Number("-1")).then_some(0))
}

/// One item in a list of entries.
struct ListedEntry {
    /// `None` if the item is malformed or has no term.
    entry: Option<EntryId>,
    /// The index, if the item states one.
    index: Option<u64>,
}

/// Reads an item such as `2` or `{"term":2,"index":5,"value":"x=1"}`.
fn read_entry(item: &JsonValue<'_>, statements: &mut Statements) -> ListedEntry {
    let JsonValue::Object(text) = item else {
        let entry = entry_term(item).map(|term| statements.intern_entry(term, ""));
        return ListedEntry { entry, index: None };
    };

    let mut term = None;
    let mut index = None;
    let mut content = String::new();
    let result = json::fields(text, |key, value| match &*lower_case(key) {
        "term" => term = entry_term(&value),
        "index" => index = value.as_u64(),
        "value" | "command" => content = entry_content(value),
        _ => (),
    });
    let entry = match term {
        Some(term) if result.is_ok() => Some(statements.intern_entry(term, &content)),
        _ => None,
    };
    ListedEntry { entry, index }
}

/// The text by which an entry's value is shown and compared.
fn entry_content(value: JsonValue<'_>) -> String {
    match value {
        JsonValue::Null => String::new(),
        JsonValue::Bool(flag) => flag.to_string(),
        JsonValue::Number(digits) => digits.to_string(),
        JsonValue::Text(text) => text.into_owned(),
        JsonValue::List(_) | JsonValue::Object(_) => json::canonical(&value, 0),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn line_needs_only_time_and_server() {
        let line = |text: &str| {
            let mut statements = Statements::default();
            let mut problems = Vec::new();
            let (line, _) = read(text.as_bytes(), None, 1, &mut statements, &mut problems).unwrap();
            (line, statements.facts, problems)
        };
        let (parsed, facts, problems) = line(r#"{"t":1,"server":0}"#);
        assert_eq!(parsed, ParsedLine::Statement(None));
        assert_eq!(facts, vec![]);
        assert_eq!(problems, vec![]);

        // Without a server or a readable time, the line is not an event.
        assert_eq!(line(r#"{"t":1}"#).0, ParsedLine::Foreign(Some(1_000_000_000)));
        assert_eq!(
            line(r#"{"server":"a","t":"soon"}"#).0,
            ParsedLine::Unread(Problem::WrongTime)
        );

        // Any other bad field is reported, and the rest of the line still counts.
        let (_, facts, problems) =
            line(r#"{"t":1,"server":0,"vote":-1,"role":"boss","Term":3,"color":"red","commit":null}"#);
        assert_eq!(facts, [Claim::Term(3), Claim::Vote(None)]);
        assert_eq!(
            problems,
            [wrong_value("role"), Problem::UnknownField("color".to_string())]
        );
    }
}
