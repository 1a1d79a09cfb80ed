//! The names that an author gives to servers: "names: infra1, infra2" names S1 and S2.
//!
//! Instructions can use these names, so a name must not contain the script's punctuation or stand for another server.

use playground_text::{ServerNames, Text, mistakes};
use raft_sim::Config;

use super::width::{check_width, cut_to_width};
use crate::line::{Line, SourceLine};
use crate::server_selector::ServerSelector;
use crate::spelling::{in_ascii, len_of_name};

/// The longest name that fits on a server's card.
const NAME_COLUMNS_MAX: u64 = 16;
const COMMAS: [char; 3] = [',', '，', '、'];
/// These separate or quote things in a script.
const SIGNS: [&str; 9] = ["|", ";", "=", "\"", "`", "#", "<", ">", "//"];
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
/// If a name is too long, or is that of a client or of another server.
pub fn parse_names(text: &str) -> Result<ServerNames, Text> {
    let names = text.trim().split_terminator(COMMAS);
    let names: Vec<String> = names
        .map(|name| name.split_whitespace().collect::<Vec<_>>().join(" "))
        .collect();
    if names.len() as u64 > Config::SERVERS_MAX {
        return Err(mistakes::too_many_names(Config::SERVERS_MAX));
    }
    for (nth, name) in names.iter().enumerate() {
        let plain = in_ascii(name).to_ascii_lowercase();
        check_width(name, NAME_COLUMNS_MAX)?;
        if name.is_empty() {
            return Err(mistakes::empty_name());
        }
        if let Some(sign) = SIGNS.into_iter().find(|sign| plain.contains(sign)) {
            return Err(mistakes::sign_in_name(name, sign));
        }
        if names[..nth]
            .iter()
            .any(|other| len_of_name(other, name) == Some(other.len()))
        {
            return Err(mistakes::repeated_name(name));
        }
        // Only the second server can be named "S2".
        if plain != format!("s{}", nth + 1) && is_server_or_client(&plain) {
            return Err(mistakes::ambiguous_name(name));
        }
    }
    Ok(ServerNames::new(&names))
}

/// Repairs an invalid list of names for a hint. Each name is shortened, numbered or replaced, as far as necessary.
pub(super) fn corrected_names(list: &str) -> String {
    let given = list.split(COMMAS).filter(|name| !name.trim().is_empty());
    let mut names: Vec<String> = Vec::new();
    for (number, name) in (1..=Config::SERVERS_MAX).zip(given) {
        let name = SIGNS.iter().fold(name.to_owned(), |name, sign| name.replace(sign, "-"));
        let name = cut_to_width(&name, NAME_COLUMNS_MAX);
        let fits = |name: &String| parse_names(&[&names[..], std::slice::from_ref(name)].concat().join(",")).is_ok();
        let corrected = [name.to_owned(), format!("{name}-{number}")].into_iter().find(fits);
        names.push(corrected.unwrap_or_else(|| format!("S{number}")));
    }
    names.join(", ")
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
    let is_whole = |accept: fn(&mut Line<'_>) -> bool| {
        let mut line = source.line();
        accept(&mut line) && line.is_at_end()
    };
    name.parse::<u64>().is_ok()
        || is_whole(|line| line.accept_any(&RESERVED))
        || is_whole(|line| {
            !matches!(
                line.optional(ServerSelector::parse),
                None | Some(ServerSelector::Server(_))
            )
        })
}

/// Spells the names in a list as they were declared: "ALICE" becomes "Alice" after "names: Alice".
pub(super) fn with_declared_spelling(list: &str, names: ServerNames) -> String {
    let respell = |item: &str| {
        let written = item.trim_end_matches(COMMAS).trim();
        let is_meant = |name: &&String| len_of_name(written, name) == Some(written.len());
        let declared = names.given().iter().find(is_meant);
        declared.map_or_else(|| item.to_owned(), |name| item.replace(written, name))
    };
    list.split_inclusive(COMMAS).map(respell).collect()
}
