//! The keys that a script uses. They tell "has no color", which is about a key, from "has no snapshot" and from a
//! wording that the language lacks, such as "has no quorum".

use std::collections::HashSet;

use crate::line::{Line, SourceLine};
use crate::parse::lines;

/// The default is for a condition without a script, which can be about any key.
#[derive(Debug, Default)]
pub(crate) struct Keys {
    used: HashSet<String>,
    /// Whether there are no others. A reader who works toward a goal can write any key.
    is_complete: bool,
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
            while let Some(verb) = line.token() {
                keys.used.extend(key_after(verb, line).map(str::to_owned));
            }
        }
        keys
    }

    pub(crate) fn is_used(&self, word: &str) -> bool {
        self.used.contains(word)
    }

    /// A word like "y" or "k2" can only be a key. Workloads and initial logs use such keys.
    pub(crate) fn is_plausible(&self, word: &str) -> bool {
        !self.is_complete || self.is_used(word) || word.chars().skip(1).all(char::is_numeric)
    }
}

fn key_after<'a>(verb: &str, mut line: Line<'a>) -> Option<&'a str> {
    let is = |verbs: [&str; 2]| verbs.iter().any(|other| other.eq_ignore_ascii_case(verb));
    let is_read = is(["read", "get"]);
    if !is_read && !is(["write", "put"]) {
        return None;
    }
    line.accept_sign("\"");
    let key = line.token()?;
    line.accept_sign("\"");
    // These verbs also appear in captions.
    let is_call = if is_read {
        line.is_at_end()
            || line.accept_sign(";")
            || line.accept_sign(",")
            || line.accept_any(&["by", "to", "on", "from", "locally", "with", "and"])
    } else {
        line.accept_sign("=")
    };
    is_call.then_some(key)
}
