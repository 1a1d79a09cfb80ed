//! Other programs' names for a trace's fields. They are only suggested, never read, because their meaning may differ.

use playground_text::shortened;

use crate::json::{self, JsonValue};
use crate::native::letters;

/// Each field with its aliases, in lower case and without punctuation.
const ALIASES: [(&str, &str); 7] = [
    ("server", "node nodeid mynodeid serverid peer me id replica"),
    ("t", "hts at clock elapsed"),
    ("role", "state leadership leadershipstate status"),
    ("term", "currentterm currentview view"),
    ("vote", "votedfor votefor"),
    ("commit", "commitindex commitidx committed"),
    ("log", "logs entries lastidx lastindex lastlogindex"),
];

/// How deeply nested a field may be.
const DEPTH_MAX: u8 = 3;

/// The field that a name probably means.
pub(crate) fn resolve(name: &str) -> Option<&'static str> {
    let name = letters(name);
    let found = ALIASES
        .iter()
        .find(|(_, others)| others.split(' ').any(|other| other == name));
    found.map(|&(field, _)| field)
}

/// Suggests renames for an object's fields, as in `msg.node → server, msg.view → term`. Returns `None` if no field
/// names a server.
pub(crate) fn find(object: &[u8]) -> Option<String> {
    let mut found = Vec::new();
    collect(object, "", DEPTH_MAX, &mut found);
    let first = |field: &str| {
        Some(format!(
            "{} → {field}",
            found.iter().find(|(name, _)| *name == field)?.1
        ))
    };
    first("server")?;
    let renames: Vec<String> = ALIASES.iter().filter_map(|(field, _)| first(field)).collect();
    Some(renames.join(", "))
}

fn collect(object: &[u8], path: &str, depth: u8, found: &mut Vec<(&'static str, String)>) {
    // The fields before a syntax error are still worth a suggestion.
    let _ = json::fields(object, |key, value| match value {
        JsonValue::Object(inner) if depth > 0 => {
            collect(inner, &format!("{path}{}.", shortened(key)), depth - 1, found);
        }
        _ => {
            let new = resolve(key).filter(|field| found.iter().all(|(known, _)| known != field));
            found.extend(new.map(|field| (field, format!("{path}{}", shortened(key)))));
        }
    });
}
