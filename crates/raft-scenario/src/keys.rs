//! The keys that a script reads or writes in the cluster's key-value store, like the "x" of "write x=1".
//!
//! The parser needs them to understand "S1 has no WORD". If the script writes `color=red`, "has no color" asks about
//! that key. "has no quorum" names no key of the script, so it is reported instead of being trivially true.

use std::collections::HashSet;

/// A script's keys. The default value is empty and incomplete, for a condition that is parsed without a script.
#[derive(Debug, Default)]
pub(crate) struct Keys {
    pub(crate) used: HashSet<String>,
    /// Whether `used` has every key that can be named. False if the script sets a goal, since the reader can then write
    /// any key.
    pub(crate) is_complete: bool,
}

impl Keys {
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
