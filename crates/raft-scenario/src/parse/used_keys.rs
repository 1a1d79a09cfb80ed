//! Finds the [`Keys`] in a script's text.

use std::collections::HashSet;

use playground_text::grammar;

use super::layout::lines;
use crate::instruction::Route;
use crate::keys::Keys;
use crate::line::{Line, SourceLine};
use crate::spelling::is_keyword;

/// Collects the keys in advance, because a condition can come before the first write.
pub(super) fn used_keys(text: &str) -> Keys {
    let mut keys = Keys {
        used: HashSet::new(),
        is_complete: true,
    };
    for written in lines(text) {
        let source = SourceLine::new(1, written);
        let mut line = source.line();
        let is_goal = line.accept_any(&["goal", "目标"]) && line.accept_sign(":");
        if is_goal {
            keys.is_complete = false;
        }
        if line.accept("log of") {
            keys.used.extend(keys_of_entries(line));
        }

        // Try each remaining token as the verb of a read or a write.
        let mut begins_clause = true;
        while let Some(verb) = line.token() {
            keys.used
                .extend(key_after(verb, line, begins_clause).map(str::to_owned));
            begins_clause = [":", ";", ","].contains(&verb) || is_keyword(verb, "and");
        }
    }
    keys
}

/// The keys in the entries of an initial log, like "1:color=red 2:size=7".
fn keys_of_entries(mut line: Line<'_>) -> Vec<String> {
    let mut keys = Vec::new();
    while let Some(token) = line.token() {
        if token == ":"
            && let Some((key, _)) = line.optional(Line::key_value)
        {
            keys.push(key.to_string());
        }
    }
    keys
}

/// The key at the cursor, if `verb` and the words after it are a read or a write.
fn key_after<'a>(verb: &str, mut line: Line<'a>, begins_clause: bool) -> Option<&'a str> {
    let is_one_of = |verbs: [&str; 2]| verbs.iter().any(|other| is_keyword(verb, other));
    let is_read = is_one_of(["read", "get"]);
    if !is_read && !is_one_of(["write", "put"]) {
        return None;
    }
    Route::parse_before_key(&mut line);
    let key = line.optional(|line| line.key(grammar::key()))?;
    // These verbs also appear in prose ("they get votes quickly"), so check that the rest looks like an instruction.
    let is_instruction = if is_read {
        begins_clause
            && (line.is_at_end()
                || line.accept_sign(".")
                || line.accept_sign(";")
                || line.accept_sign(",")
                || line.accept_any(&["by", "to", "on", "from", "locally", "with", "and"]))
    } else {
        line.accept_sign("=")
    };
    is_instruction.then_some(key)
}
