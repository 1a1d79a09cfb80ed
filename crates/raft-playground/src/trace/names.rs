//! Shortens server names, because a trace can use names of any length.
//!
//! First, a prefix and a suffix that all names share are trimmed at a separator, so that `raft-node-0.raft.default.svc`
//! becomes `node-0`. Names that are still too long get an ellipsis, placed so that they stay distinct. If that is
//! impossible, they are numbered.

use std::rc::Rc;

use crate::layout::{ems, shortened};

/// A longer name does not fit beside a server.
const EMS_MAX: f64 = 7.5;

/// The names to show, in server order. Numbers become names like `S1`, and any part that all long names share is
/// omitted.
pub(super) fn short(names: &[String]) -> Vec<Rc<str>> {
    if names.iter().all(|name| name.bytes().all(|byte| byte.is_ascii_digit())) {
        return names.iter().map(|name| format!("S{name}").into()).collect();
    }
    let trim = shared_affixes(names);
    let trimmed: Vec<&str> = names.iter().map(|name| trim.apply(name).unwrap_or(name)).collect();

    // Shorten a long name at its end, or else at its start, or else at both.
    let shared = shared_prefix_len(&trimmed);
    let keep_middle = |name: &str| keep_start(&format!("…{}", &name[shared..]));
    let numbered = |(number, name): (u32, &&str)| format!("{}~{number}", keep_start(name)).into();
    shorten_distinctly(&trimmed, keep_start)
        .or_else(|| shorten_distinctly(&trimmed, keep_end))
        .or_else(|| shorten_distinctly(&trimmed, keep_middle))
        .unwrap_or_else(|| (1..).zip(&trimmed).map(numbered).collect())
}

/// Shortens the names that are too long. Returns `None` if two names would then be equal.
fn shorten_distinctly(names: &[&str], shorten: impl Fn(&str) -> String) -> Option<Vec<Rc<str>>> {
    let mut short_names = Vec::new();
    for &name in names {
        let short = if ems(name) > EMS_MAX {
            shorten(name).into()
        } else {
            name.into()
        };
        if short_names.contains(&short) {
            return None;
        }
        short_names.push(short);
    }
    Some(short_names)
}

fn keep_start(name: &str) -> String {
    shortened(name, EMS_MAX).into_owned()
}

fn keep_end(name: &str) -> String {
    let mut ends = name.char_indices().map(|(at, _)| format!("…{}", &name[at..]));
    ends.find(|end| ems(end) <= EMS_MAX).unwrap_or_default()
}

/// The length in bytes of the prefix shared by all names that are too long.
fn shared_prefix_len(names: &[&str]) -> usize {
    let long: Vec<&str> = names.iter().copied().filter(|name| ems(name) > EMS_MAX).collect();
    let Some(first) = long.first() else { return 0 };
    for (at, letter) in first.char_indices() {
        let prefix = &first[..at + letter.len_utf8()];
        if !long.iter().all(|name| name.starts_with(prefix)) {
            return at;
        }
    }
    first.len()
}

/// How many bytes to remove from the start and from the end of each name.
#[derive(Clone, Copy, Default)]
struct Trim {
    prefix: usize,
    suffix: usize,
}

impl Trim {
    fn total(self) -> usize {
        self.prefix + self.suffix
    }

    /// `None` if a cut would fall inside a character.
    fn apply(self, name: &str) -> Option<&str> {
        name.get(self.prefix..name.len() - self.suffix)
    }

    /// Whether every trimmed name is short enough, but not empty.
    fn suits_all(self, names: &[String]) -> bool {
        let is_suitable = |trimmed: &str| !trimmed.is_empty() && ems(trimmed) <= EMS_MAX;
        names.iter().all(|name| self.apply(name).is_some_and(is_suitable))
    }
}

/// Trims only where all names agree, and only at a separator such as `-` or `.`. Nothing is trimmed if all names fit.
fn shared_affixes(names: &[String]) -> Trim {
    if Trim::default().suits_all(names) {
        return Trim::default();
    }

    let ends = separator_offsets(names, |name, at| name.iter().rev().nth(at).copied());
    let starts = separator_offsets(names, |name, at| name.get(at).copied());
    let shortest = names.iter().map(String::len).min().unwrap_or(0);
    // Trim the suffix first: it is often a domain, which is the least informative part.
    let mut largest = Trim::default();
    for &suffix in ends.iter().rev() {
        for &prefix in &starts {
            let trim = Trim { prefix, suffix };
            if trim.total() >= shortest {
                continue;
            }
            if trim.suits_all(names) {
                return trim;
            }
            if trim.total() >= largest.total() {
                largest = trim;
            }
        }
    }
    // No trim makes the names fit, so remove as much as possible.
    largest
}

/// The lengths that can be trimmed from one end of all names: 0, and each shared part up to and including a separator.
/// `byte` reads a name from that end. From the start of `raft-node-0` and `raft-node-1`, they are 0, 5 and 10.
fn separator_offsets(names: &[String], byte: impl Fn(&[u8], usize) -> Option<u8>) -> Vec<usize> {
    let mut cuts = vec![0];
    if names.len() < 2 {
        return cuts;
    }
    let shared_byte = |at| {
        let mut bytes = names.iter().map(|name| byte(name.as_bytes(), at));
        let first = bytes.next()??;
        bytes.all(|other| other == Some(first)).then_some(first)
    };
    for (at, byte) in (0..).map_while(shared_byte).enumerate() {
        if byte.is_ascii_punctuation() {
            cuts.push(at + 1);
        }
    }
    cuts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(names: &[&str], expected: &[&str]) {
        let names: Vec<String> = names.iter().map(ToString::to_string).collect();
        let short = short(&names);
        assert_eq!(short.iter().map(|name| &**name).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn shortened_names_stay_distinct() {
        check(&["S1", "S2"], &["S1", "S2"]);
        check(&["0", "10"], &["S0", "S10"]);
        check(&["alice", "bob"], &["alice", "bob"]);
        check(
            &["raft-node-0.raft.default.svc", "raft-node-1.raft.default.svc"],
            &["node-0", "node-1"],
        );
        check(&["10.0.0.1:8080", "10.0.0.12:8080"], &["10.0.0.1", "10.0.0.12"]);
        check(&["a-very-long-name"], &["a-very-l…"]);
        // Long names lose the part that they have in common.
        check(&["3f2504e04f8911d3", "a3bb189e8bf93888"], &["3f2504e04…", "a3bb189e8…"]);
        check(&["3f2504e04f8911d3", "3f2504e04f8911d4"], &["…04f8911d3", "…04f8911d4"]);
        check(
            &["raftserverateastofhouse", "raftserveratwestofhouse", "x"],
            &["…eastofh…", "…westof…", "x"],
        );
        check(
            &["节点一号服务器甲", "节点一号服务器乙"],
            &["…号服务器甲", "…号服务器乙"],
        );
    }
}
