//! Tells an event that could not be read from a line that is no event.
//!
//! A trace is mixed with the program's other output, which can be JSON too. Skipping that output is harmless, but an
//! unread event may hide a violation. An unreadable line is judged by the names of its fields.

use crate::field_aliases;
use crate::problem::{Problem, Skipped};
use crate::statement::Claim;

/// The fields that name an event's server, in our format and in etcd's.
const SERVER: [&str; 2] = ["server", "nid"];
const TIME: [&str; 4] = ["t", "ms", "us", "ns"];
const LOGGED_TIME: [&str; 3] = ["time", "ts", "timestamp"];
/// The fields that the checker judges. `event` is not among them, because loggers use that name too.
const FACTS: [&str; 10] = [
    "role", "term", "vote", "log", "commit", "snapshot", "members", "send", "receive", "lose",
];
/// The values of `event` that matter to a verdict, as they begin in a line.
const EVENTS: [&str; 3] = ["\"start\"", "\"crash\"", "\"test failed: "];
const QUOTES: [char; 5] = ['"', '\'', '“', '”', '\\'];

/// Whether a text that was skipped for this problem is an event, or a part of one.
pub(crate) fn is_event(text: &[u8], problem: &Problem) -> bool {
    if *problem == Problem::NotJson && !text.contains(&b'}') {
        return false;
    }
    // Appended UTF-16 has a zero after each ASCII character.
    let text = String::from_utf8_lossy(text).replace('\0', "").to_ascii_lowercase();
    let fields = Fields::of(&text);
    match problem {
        // This can be the end of a line whose beginning was cut off.
        Problem::NotJson => {
            let is_tail = text.ends_with('}') && !text.contains('{') && fields.has_any(&FACTS);
            is_tail || (text.contains('{') && fields.has_server_and_time())
        }
        Problem::CutOff => fields.quoted.is_empty() || fields.has_server_or_time() || fields.has_any(&FACTS),
        Problem::Malformed => fields.has_server_or_time() || fields.has_server_and_time() || fields.are_of_event(),
        _ => fields.has_server_and_time() || fields.are_of_event(),
    }
}

/// Whether a problem with one of an event's fields keeps something from the checker.
pub(crate) fn hides_fact(problem: &Problem) -> bool {
    matches!(problem, Problem::WrongValue(field) if field != "source" && !LOGGED_TIME.contains(&field.as_str()))
}

/// The first line with a field under another name, such as `state` for `role`, if no line has the field itself.
pub(crate) fn first_misnamed_line(skipped: &[Skipped], claims: &[Claim]) -> Option<u32> {
    let is_never_stated = |field| {
        let states_field = |claim: &Claim| match claim {
            Claim::Role(_) => field == "role",
            Claim::Term(_) => field == "term",
            Claim::Vote(_) => field == "vote",
            Claim::Commit(_) => field == "commit",
            Claim::Log(_) | Claim::LastIndex(_) => field == "log",
            _ => false,
        };
        FACTS.contains(&field) && !claims.iter().any(states_field)
    };
    let is_misnamed = |lines: &&Skipped| match &lines.problem {
        Problem::UnknownField(name) => field_aliases::resolve(name).is_some_and(is_never_stated),
        _ => false,
    };
    let misnamed = skipped.iter().filter(is_misnamed);
    misnamed.filter_map(|lines| lines.lines.first().copied()).min()
}

/// The words before the colons of a lowercase text, which need not be valid JSON.
struct Fields<'a> {
    quoted: Vec<&'a str>,
    /// As a debugger or `console.log` prints them.
    bare: Vec<&'a str>,
    has_known_event: bool,
}

impl<'a> Fields<'a> {
    fn of(text: &'a str) -> Fields<'a> {
        let mut fields = Fields {
            quoted: Vec::new(),
            bare: Vec::new(),
            has_known_event: text.contains("\"event\"") && EVENTS.iter().any(|event| text.contains(event)),
        };
        for piece in text.split_inclusive(':').filter_map(|piece| piece.strip_suffix(':')) {
            let piece = piece.trim_end();
            let unquoted = piece.trim_end_matches(QUOTES);
            let name = unquoted
                .rsplit(|char: char| !char.is_alphanumeric() && char != '_')
                .next();
            if unquoted.len() < piece.len() {
                fields.quoted.extend(name);
            } else {
                fields.bare.extend(name);
            }
        }
        fields
    }

    fn has_any(&self, names: &[&str]) -> bool {
        self.quoted.iter().any(|name| names.contains(name))
    }

    fn has_server_or_time(&self) -> bool {
        self.has_any(&SERVER) || self.has_any(&TIME)
    }

    fn has_server_and_time(&self) -> bool {
        let has = |names: &[&str]| self.has_any(names) || self.bare.iter().any(|name| names.contains(name));
        has(&SERVER) && has(&TIME)
    }

    /// Whether these fields state a fact about Raft, although their server or their time may be missing or misnamed.
    fn are_of_event(&self) -> bool {
        let is_fact = |name: &&&str| FACTS.contains(&field_aliases::resolve(name).unwrap_or(name));
        let facts_by_any_name = self.quoted.iter().filter(is_fact).count();
        if self.has_server_or_time() {
            self.has_known_event || self.has_any(&FACTS) || (self.has_any(&["t"]) && facts_by_any_name > 0)
        } else {
            self.has_any(&LOGGED_TIME) && facts_by_any_name > 1
        }
    }
}
