//! The keys that a script uses. They tell "has no color", which is about a key, from "has no snapshot" and from a
//! wording that the language lacks, such as "has no quorum".

use std::collections::HashSet;

use playground_text::grammar;

use crate::line::{Line, SourceLine};
use crate::parse::lines;
use crate::spelling::is_keyword;

/// The default is for a condition without a script, which can be about any key.
#[derive(Debug, Default)]
pub(crate) struct Keys {
    used: HashSet<String>,
    /// Whether there are no others. A reader who works toward a goal can write any key.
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
            keys.is_complete &= !(line.accept_any(&["goal", "目标"]) && line.accept_sign(":"));
            if line.accept("log of") {
                keys.used.extend(keys_of_entries(line));
            }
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

    /// A word like "y" or "k2" can only be a key, unlike "S2" or "2". Workloads and initial logs use such keys.
    pub(crate) fn is_plausible(&self, word: &str) -> bool {
        let is_short = word.chars().skip(1).all(char::is_numeric);
        let is_name = word.len() > 1 && word.starts_with(['S', 's', 'C', 'c']);
        self.is_used(word) || is_short && !is_name && word.starts_with(char::is_alphabetic)
    }
}

/// The keys in a given log, like "1:color=red 2:size=7".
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
    let key = line.optional(|line| line.word(grammar::key()))?;
    // These verbs also appear in captions.
    let is_call = if is_read {
        begins_clause
            && (line.is_at_end()
                || line.accept_sign(".")
                || line.accept_sign(";")
                || line.accept_sign(",")
                || line.accept_any(&["by", "to", "on", "from", "locally", "with", "and"]))
    } else {
        line.accept_sign("=")
    };
    is_call.then_some(key)
}
