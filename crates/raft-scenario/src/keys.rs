//! Collects the keys that a script reads or writes in the cluster's key-value store, like the "x" of "write x=1".
//!
//! The parser needs them to understand "S1 has no WORD". If the script writes `color=red`, "has no color" asks about
//! that key. "has no quorum" names no key of the script, so it is reported instead of being trivially true.

use std::collections::HashSet;

use playground_text::grammar;

use crate::instruction::Route;
use crate::line::{Line, SourceLine};
use crate::parse::lines;
use crate::spelling::is_keyword;

/// A script's keys. The default value is empty and incomplete, for a condition that is parsed without a script.
#[derive(Debug, Default)]
pub(crate) struct Keys {
    used: HashSet<String>,
    /// Whether `used` has every key that can be named. False if the script sets a goal, since the reader can then write
    /// any key.
    pub(crate) is_complete: bool,
}

impl Keys {
    /// Collects the keys in advance, because a condition can come before the first write.
    pub(crate) fn of(text: &str) -> Keys {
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

    pub(crate) fn is_used(&self, word: &str) -> bool {
        self.used.contains(word)
    }

    /// Whether a word is a used key or looks like a key. Workloads and initial logs make up keys like "y" and "k2": one
    /// letter and optional digits. "S2" and "c1" have that form too, but name a server and a client.
    pub(crate) fn is_plausible(&self, word: &str) -> bool {
        let is_letter_and_digits = word.starts_with(char::is_alphabetic) && word.chars().skip(1).all(char::is_numeric);
        let is_server_or_client = word.len() > 1 && word.starts_with(['S', 's', 'C', 'c']);
        self.is_used(word) || (is_letter_and_digits && !is_server_or_client)
    }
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
    let key = line.optional(|line| line.word(grammar::key()))?;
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
