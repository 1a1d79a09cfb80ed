//! Shortens server names, because a trace (another Raft implementation's event log) can use names of any length.
//!
//! First, a prefix and a suffix that all names share are trimmed at a separator, so that `raft-node-0.raft.default.svc`
//! becomes `node-0`. Names that are still too long get an ellipsis, placed so that they stay distinct. If that is
//! impossible, they are numbered.

use std::rc::Rc;

use playground_picture::layout::{ems, shortened};

/// The maximum width of a name, in ems. A wider name does not fit beside a server.
const EMS_MAX: f64 = 7.5;

/// The names to show, in server order. Numbers become names like `S1`, and any part that all long names share is
/// omitted.
pub(super) fn short(names: &[String]) -> Vec<Rc<str>> {
    if names.iter().all(|name| name.bytes().all(|byte| byte.is_ascii_digit())) {
        return names.iter().map(|name| format!("S{name}").into()).collect();
    }
    let trim = choose_trim(names);
    let trimmed: Vec<&str> = names.iter().map(|name| trim.apply(name).unwrap_or(name)).collect();

    // Keep whichever part tells the names apart: the start, the end, or what follows their shared prefix.
    let prefix_len = shared_prefix_len(&trimmed);
    let keep_middle = |name: &str| keep_start(&format!("…{}", &name[prefix_len..]));
    shorten_distinctly(&trimmed, keep_start)
        .or_else(|| shorten_distinctly(&trimmed, keep_end))
        .or_else(|| shorten_distinctly(&trimmed, keep_middle))
        .unwrap_or_else(|| shorten_and_number(&trimmed))
}

/// The last resort: keeps each name's start and appends its position, as in `a-very-l…~2`.
fn shorten_and_number(names: &[&str]) -> Vec<Rc<str>> {
    let mut numbered = Vec::new();
    for (index, name) in names.iter().enumerate() {
        numbered.push(format!("{}~{}", keep_start(name), index + 1).into());
    }
    numbered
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

/// An ellipsis followed by the longest suffix that fits.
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

/// Chooses how much of the names' shared prefix and suffix to remove. Nothing is removed if all names fit.
///
/// The suffix is often a domain, which is the least informative part. So this removes as much of the suffix as it can,
/// and only as much of the prefix as it must.
fn choose_trim(names: &[String]) -> Trim {
    if Trim::default().suits_all(names) {
        return Trim::default();
    }

    let suffix_lengths = trimmable_lengths(names, Side::End);
    let prefix_lengths = trimmable_lengths(names, Side::Start);
    let shortest = names.iter().map(String::len).min().unwrap_or(0);
    let mut largest = Trim::default();
    for &suffix in suffix_lengths.iter().rev() {
        for &prefix in &prefix_lengths {
            let trim = Trim { prefix, suffix };
            if trim.total() >= shortest {
                // Nothing would be left of the shortest name.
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

#[derive(Clone, Copy)]
enum Side {
    Start,
    End,
}

impl Side {
    /// The byte at this distance from the name's start or end.
    fn byte_at(self, name: &str, offset: usize) -> Option<u8> {
        match self {
            Side::Start => name.as_bytes().get(offset).copied(),
            Side::End => name.bytes().nth_back(offset),
        }
    }
}

/// The lengths that can be trimmed from one side of all names, in ascending order: 0, and each shared part up to and
/// including a separator such as `-` or `.`. For the start of `raft-node-0` and `raft-node-1`, they are 0, 5 and 10.
fn trimmable_lengths(names: &[String], side: Side) -> Vec<usize> {
    let mut lengths = vec![0];
    if names.len() < 2 {
        return lengths;
    }
    let mut offset = 0;
    while let Some(byte) = side.byte_at(&names[0], offset)
        && names.iter().all(|name| side.byte_at(name, offset) == Some(byte))
    {
        offset += 1;
        if byte.is_ascii_punctuation() {
            lengths.push(offset);
        }
    }
    lengths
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
    fn short_names_are_kept_and_numbers_get_a_prefix() {
        check(&["S1", "S2"], &["S1", "S2"]);
        check(&["0", "10"], &["S0", "S10"]);
        check(&["alice", "bob"], &["alice", "bob"]);
    }

    #[test]
    fn shared_prefixes_and_suffixes_are_trimmed() {
        check(
            &["raft-node-0.raft.default.svc", "raft-node-1.raft.default.svc"],
            &["node-0", "node-1"],
        );
        check(&["10.0.0.1:8080", "10.0.0.12:8080"], &["10.0.0.1", "10.0.0.12"]);
    }

    #[test]
    fn long_names_keep_the_part_that_tells_them_apart() {
        check(&["a-very-long-name"], &["a-very-l…"]);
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
