//! Tells an event that could not be read from a line that is not an event.
//!
//! A trace is mixed with the program's other output, which can be JSON too. Skipping that output is harmless, but an
//! unread event may hide a violation. An unreadable line is judged by whatever looks like a field in it.

use crate::problem::{Problem, Skipped};
use crate::statement::Claim;
use crate::{field_aliases, native};

/// The fields that name an event's server, in our format and in etcd's.
const SERVER: [&str; 2] = ["server", "nid"];
const TIME: [&str; 4] = ["t", "ms", "us", "ns"];
const LOGGED_TIME: [&str; 3] = ["time", "ts", "timestamp"];
/// These are suggested as [aliases](field_aliases), but can just as well be a program's own fields.
const COMMON_WORDS: [&str; 3] = ["entries", "committed", "view"];
const QUOTES: [char; 5] = ['"', '\'', '“', '”', '\\'];

/// Whether a text that was skipped for this problem is an event, or the beginning of one.
pub(crate) fn is_event(text: &[u8], problem: &Problem) -> bool {
    if *problem == Problem::NotJson && !text.contains(&b'{') {
        return false;
    }
    // Appended UTF-16 has a zero after each ASCII character.
    let text = String::from_utf8_lossy(text).replace('\0', "").to_ascii_lowercase();
    let fields = fields_of(&text);
    let has_quoted = |names: &[&str]| {
        fields
            .iter()
            .any(|field| field.is_quoted && names.contains(&field.name))
    };
    let has_server = has_quoted(&SERVER);
    let has_time = has_quoted(&TIME);
    let facts: Vec<&str> = fields.iter().filter_map(Field::fact).collect();

    // `console.log` prints an event without quoting its names.
    let has_server_and_t = ["server", "t"].map(|name| fields.iter().any(|field| field.name == name)) == [true; 2];
    let is_recognizable = has_server_and_t
        || facts.contains(&"failure")
        || ((has_server || has_quoted(&["t"])) && !facts.is_empty())
        || (has_time && facts.iter().any(|&fact| fact != "event"))
        || (facts.contains(&"role") && (facts.len() > 1 || has_quoted(&LOGGED_TIME)));
    match problem {
        Problem::CutOff => is_recognizable || has_server || has_time || fields.is_empty(),
        Problem::Malformed => is_recognizable || has_server || has_time,
        _ => is_recognizable,
    }
}

/// Whether a line is the end of an object whose beginning is missing, as in `erm":1,"send":{"to":"S2"}}`.
pub(crate) fn is_tail(line: &[u8]) -> bool {
    let count = |brace| line.iter().copied().filter(|&byte| byte == brace).count();
    let looks_like_json = || line.contains(&b'"') || line.iter().all(|byte| b"0123456789.,:[]}".contains(byte));
    line.len() > 1 && line.ends_with(b"}") && count(b'}') > count(b'{') && looks_like_json()
}

/// Whether the text around a line's objects shows that lines are lost. A power failure leaves zeros in a file, and an
/// appended gzip file is not unpacked.
pub(crate) fn is_debris(text: &[u8]) -> bool {
    text.windows(4)
        .any(|bytes| matches!(bytes, [0, 0, 0, 0] | [0x1f, 0x8b, 8, _]))
}

/// Whether a problem with one of an event's fields keeps something from the checker.
pub(crate) fn hides_fact(event: &[u8], problem: &Problem) -> bool {
    match problem {
        Problem::WrongValue(field) => field != "source" && !LOGGED_TIME.contains(&field.as_str()),
        // Other aliases can be a program's own fields; see `first_misnamed_line`.
        Problem::UnknownField(name) if matches!(meant_field(name), Some("role" | "term" | "vote")) => {
            let text = String::from_utf8_lossy(event).to_ascii_lowercase();
            let fields = fields_of(&text);
            let misnamed = fields.iter().filter(|field| field.name.eq_ignore_ascii_case(name));
            let mut facts = misnamed.filter_map(Field::fact);
            facts.any(|fact| fields.iter().all(|field| field.name != fact))
        }
        _ => false,
    }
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
        !["server", "t"].contains(&field) && !claims.iter().any(states_field)
    };
    let is_misnamed = |lines: &&Skipped| match &lines.problem {
        Problem::UnknownField(name) => meant_field(name).is_some_and(is_never_stated),
        _ => false,
    };
    let misnamed = skipped.iter().filter(is_misnamed);
    misnamed.filter_map(|lines| lines.lines.first().copied()).min()
}

/// The field that a name stands for, if it is an alias with no other likely meaning.
fn meant_field(name: &str) -> Option<&'static str> {
    field_aliases::resolve(name).filter(|_| !COMMON_WORDS.contains(&name.to_ascii_lowercase().as_str()))
}

/// A word before a colon, in a lowercase text that need not be valid JSON.
struct Field<'a> {
    name: &'a str,
    is_quoted: bool,
    /// The rest of the text.
    value: &'a str,
}

fn fields_of(text: &str) -> Vec<Field<'_>> {
    let field_at = |(colon, _)| {
        let before = text[..colon].trim_end();
        let unquoted = before.trim_end_matches(QUOTES);
        Field {
            name: unquoted.rsplit(|char| !is_in_word(char)).next().unwrap_or_default(),
            is_quoted: unquoted.len() < before.len(),
            value: text[colon + 1..].trim_start(),
        }
    };
    text.match_indices(':').map(field_at).collect()
}

fn is_in_word(char: char) -> bool {
    char.is_alphanumeric() || char == '_'
}

impl<'a> Field<'a> {
    /// What the field says about Raft, if both its name and its value fit. A recorded test failure is a "failure".
    fn fact(&self) -> Option<&'a str> {
        let name = meant_field(self.name).unwrap_or(self.name);
        let text = self.value.trim_start_matches(QUOTES);
        let word = text
            .split(|char| !is_in_word(char) && char != '.' && char != '-')
            .next()?;
        let is_number = self.value.starts_with(|char: char| char.is_ascii_digit());
        let fits = match name {
            "event" if text.starts_with("test failed: ") => return Some("failure"),
            "event" => ["start", "crash"].contains(&word),
            "role" => native::role(word).is_some(),
            "term" | "commit" | "snapshot" => is_number,
            "vote" => true,
            "log" | "members" => is_number || self.value.starts_with('['),
            "send" | "receive" | "lose" => self.value.starts_with('{'),
            _ => false,
        };
        (self.is_quoted && fits).then_some(name)
    }
}
