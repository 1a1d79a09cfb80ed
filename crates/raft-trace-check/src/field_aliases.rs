//! Other programs' names for a trace's fields. They are only suggested, never read, because their meaning may differ.

use std::collections::HashMap;

use playground_text::shortened;

use crate::json::{self, JsonValue};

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

/// Normalizes a name to lowercase letters and digits, so that `prev_log_index` matches `PrevLogIndex`.
pub fn letters(name: &str) -> String {
    // ASCII lowercasing is enough for the known names, and faster: almost every line has one.
    let mut letters = name.to_ascii_lowercase();
    letters.retain(char::is_alphanumeric);
    letters
}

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
    let mut paths = HashMap::new();
    collect_aliases(object, "", DEPTH_MAX, &mut paths);
    if !paths.contains_key("server") {
        return None;
    }

    let mut renames = Vec::new();
    for (field, _) in ALIASES {
        if let Some(path) = paths.get(field) {
            renames.push(format!("{path} → {field}"));
        }
    }
    Some(renames.join(", "))
}

/// Records the path of each field's first alias. `prefix` is the path to `object`, and `depth` is how many more levels
/// are searched.
fn collect_aliases(object: &[u8], prefix: &str, depth: u8, paths: &mut HashMap<&'static str, String>) {
    // The fields before a syntax error are still worth a suggestion.
    let _ = json::fields(object, |key, value| {
        if let JsonValue::Object(inner) = value
            && depth > 0
        {
            collect_aliases(inner, &format!("{prefix}{}.", shortened(key)), depth - 1, paths);
        } else if let Some(field) = resolve(key) {
            paths
                .entry(field)
                .or_insert_with(|| format!("{prefix}{}", shortened(key)));
        }
    });
}
