//! A scenario's `hide:` option, which removes servers, links, pointers, no-ops or retries from its pictures.

use playground_text::{ServerNames, Text, problems};
use raft_sim::Config;
use serde::{Deserialize, Serialize};

use super::PointerKind;
use crate::model::sequence_options::SequenceOptions;
use crate::model::{Actor, LogRow};

/// What an author leaves out of the table and the sequence diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Omissions {
    /// One bit for each server, by its number.
    rows: u16,
    /// One bit for each pair of servers whose messages are left out; see [`link_bit`].
    links: u128,
    pub(super) match_index: bool,
    pub(super) next_index: bool,
    pub no_ops: bool,
    /// A client's further attempts at a request, and the refusals that lead to them.
    pub retries: bool,
}

impl Omissions {
    /// Parses a list such as `S4, no-ops, retries, S1 <-> S2`.
    pub fn parse(text: &str, names: ServerNames, servers_max: u64) -> Result<Omissions, Text> {
        let mut omissions = Omissions::default();
        let server = |word: &str| match SequenceOptions::parse_lifelines(word, names.given(), servers_max).as_deref() {
            Ok(&[Actor::Server(server)]) => Some(server),
            _ => None,
        };
        for word in text.split_terminator([',', '，', '、']).map(str::trim) {
            let servers: Vec<Option<u64>> = word.replace('↔', "<->").split("<->").map(server).collect();
            match (&*word.to_lowercase(), &servers[..]) {
                ("no-op" | "no-ops", _) => omissions.no_ops = true,
                ("matchindex", _) => omissions.match_index = true,
                ("nextindex", _) => omissions.next_index = true,
                ("retry" | "retries", _) => omissions.retries = true,
                (_, [Some(server)]) => omissions.rows |= 1 << server,
                (_, &[Some(one), Some(other)]) if one != other => omissions.links |= link_bit(one, other),
                _ => {
                    return Err(problems::bad_hidden(
                        word,
                        "S4, no-ops, nextIndex, matchIndex, retries, S1 <-> S2",
                    ));
                }
            }
        }
        Ok(omissions)
    }

    pub fn hides_pointer(self, kind: PointerKind) -> bool {
        match kind {
            PointerKind::Commit => false,
            PointerKind::Match => self.match_index,
            PointerKind::Next | PointerKind::LowestNext => self.next_index,
        }
    }

    pub fn hides_link(self, one: u64, other: u64) -> bool {
        one.max(other) <= Config::SERVERS_MAX && self.links & link_bit(one, other) != 0
    }

    pub fn hides_row(self, server: u64) -> bool {
        server < u64::from(u16::BITS) && self.rows & (1 << server) != 0
    }

    /// The number of rows that remain in a cluster of this size.
    pub fn rows_left(self, servers: usize) -> usize {
        (1..=servers as u64).filter(|&server| !self.hides_row(server)).count()
    }

    /// Whether the column at `index` is left out: it holds only hidden no-ops, and no follower's nextIndex points at
    /// it.
    pub fn hides_column(self, logs: &[LogRow], index: u64) -> bool {
        let rows = || logs.iter().filter(|row| !self.hides_row(row.server));
        let needs_column = |row: &LogRow| {
            let is_pointed_at = row.lag().is_some_and(|lag| lag.next_index == index);
            is_pointed_at || (index <= row.last_index() && !row.is_no_op(index))
        };
        self.no_ops && rows().any(|row| row.is_no_op(index)) && !rows().any(needs_column)
    }

    /// Whether an entry in a visible column is left out. Only trailing no-ops are, so that no log seems to have a hole.
    pub fn hides_entry(self, row: &LogRow, index: u64) -> bool {
        self.no_ops && (index..=row.last_index()).all(|index| row.is_no_op(index))
    }
}

/// The bit for a pair of servers, the same in either order.
fn link_bit(one: u64, other: u64) -> u128 {
    1 << (one.min(other) * Config::SERVERS_MAX + one.max(other))
}
