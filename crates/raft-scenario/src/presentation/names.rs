//! The names that an author gives to servers: "names: infra1, infra2" names S1 and S2.
//!
//! Instructions can use these names, so a name must not contain the script's punctuation or stand for another server.

use playground_text::{Names, Text, mistakes};
use raft_sim::Config;

use super::width::check_width;
use crate::line::{Line, SourceLine};
use crate::server_selector::ServerSelector;
use crate::spelling::{in_ascii, len_of_name};

/// The longest name that fits on a server's card.
const NAME_COLUMNS_MAX: u64 = 16;
const COMMAS: [char; 3] = [',', '，', '、'];
/// These separate or quote things in a script.
const PUNCTUATION: [&str; 9] = ["|", ";", "=", "\"", "`", "#", "<", ">", "//"];
/// Keywords that can appear in the same position as a server's name. Roles like "the leader" are checked separately.
const RESERVED: [&str; 16] = [
    "nobody",
    "no one",
    "everything",
    "the rest",
    "rest",
    "the",
    "and",
    "or",
    "not",
    "to",
    "from",
    "learner",
    "voter",
    "entry",
    "zone",
    "member",
];

/// Parses the servers' names, separated by commas.
///
/// # Errors
///
/// If there are too many names, or if a name is empty, too long or repeated, contains the script's punctuation, or
/// could be mistaken for a client or another server.
pub fn parse_names(text: &str) -> Result<Names, Text> {
    let names: Vec<String> = text.trim().split_terminator(COMMAS).map(collapse_whitespace).collect();
    if names.len() as u64 > Config::SERVERS_MAX {
        return Err(mistakes::too_many_names(Config::SERVERS_MAX));
    }
    for (index, name) in names.iter().enumerate() {
        check_name(name, &names[..index])?;
    }
    Ok(Names::new(&names))
}

fn collapse_whitespace(name: &str) -> String {
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Checks one server's name, given the names of all servers before it.
fn check_name(name: &str, earlier_names: &[String]) -> Result<(), Text> {
    let normalized = in_ascii(name).to_ascii_lowercase();
    check_width(name, NAME_COLUMNS_MAX)?;
    if name.is_empty() {
        return Err(mistakes::empty_name());
    }
    if let Some(sign) = PUNCTUATION.into_iter().find(|sign| normalized.contains(sign)) {
        return Err(mistakes::sign_in_name(name, sign));
    }
    if earlier_names.iter().any(|earlier| is_same_name(earlier, name)) {
        return Err(mistakes::repeated_name(name));
    }
    // Only the second server can be named "S2".
    let default_name = format!("s{}", earlier_names.len() + 1);
    if normalized != default_name && is_server_or_client(&normalized) {
        return Err(mistakes::ambiguous_name(name));
    }
    Ok(())
}

/// Whether all of `text` matches `name`, ignoring ASCII case and typographic variants.
fn is_same_name(text: &str, name: &str) -> bool {
    len_of_name(text, name) == Some(text.len())
}

/// Whether a name in lower case is like `s2` or `c1`.
fn is_server_or_client(name: &str) -> bool {
    name.strip_prefix(['s', 'c'])
        .is_some_and(|number| number.parse::<u64>().is_ok())
}

/// Whether a name is a number, a role or a reserved word. Such a name is only displayed, and instructions cannot use
/// it.
pub(crate) fn is_reserved_name(name: &str) -> bool {
    let source = SourceLine::new(1, name);
    name.parse::<u64>().is_ok() || is_reserved_word(source.line()) || is_role(source.line())
}

fn is_reserved_word(mut name: Line<'_>) -> bool {
    name.accept_any(&RESERVED) && name.is_at_end()
}

/// Whether the whole name is a selector like "the leader" or "everybody", as opposed to a single server like "S2".
fn is_role(mut name: Line<'_>) -> bool {
    match name.optional(ServerSelector::parse) {
        None | Some(ServerSelector::Server(_)) => false,
        Some(_) => name.is_at_end(),
    }
}

fn client_named(name: &str, names: Names) -> Option<u64> {
    let source = SourceLine::new(1, name).with_names(names);
    let (client, len) = source.line().given_client_name()?;
    (len == in_ascii(name).len()).then_some(client.0)
}

/// Spells the names in a list as they were declared: "ALICE" becomes "Alice" after "names: Alice". A client's name
/// becomes its number, as in "c1".
pub(super) fn with_declared_spelling(list: &str, names: Names) -> String {
    let mut respelled = String::new();
    for item in list.split_inclusive(COMMAS) {
        let written = item.trim_end_matches(COMMAS).trim();
        match names.given().iter().find(|name| is_same_name(written, name)) {
            Some(declared) => respelled.push_str(&item.replace(written, declared)),
            None if let Some(client) = client_named(written, names) => {
                respelled.push_str(&item.replace(written, &format!("c{client}")));
            }
            None => respelled.push_str(item),
        }
    }
    respelled
}
