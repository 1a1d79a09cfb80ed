//! A scenario's `hide:` option, which removes servers, links, pointers, no-ops or retries from its pictures.
//!
//! The log table has a *row* for each server and a *column* for each index. A *pointer* marks an index below a row,
//! such as the leader's nextIndex for that server.

use playground_text::{Names, Text, problems};
use raft_sim::Config;
use serde::{Deserialize, Serialize};

use super::PointerKind;
use crate::LogRow;
use crate::lifeline_names::parse_lifeline;
use crate::sequence_options::PictureKind;

/// The list that an error message suggests.
const VALID_EXAMPLE: &str = "S4, no-ops, nextIndex, matchIndex, retries, S1 <-> S2";

/// What an author leaves out of the pictures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Omissions {
    /// Bit n is set if server n is hidden.
    rows: u16,
    /// One bit for each pair of servers whose messages are left out; see [`link_bit`].
    links: u128,
    pub(super) match_index: bool,
    pub(super) next_index: bool,
    pub no_ops: bool,
    /// A client's further attempts at a request, and the refusals that lead to them. The ring leaves out their entries.
    pub retries: bool,
}

impl Omissions {
    /// Parses a list such as `S4, no-ops, retries, S1 <-> S2`.
    pub fn parse(text: &str, names: Names, servers_max: u64) -> Result<Omissions, Text> {
        let mut omissions = Omissions::default();
        let parse_server = |word: &str| parse_lifeline(word.trim(), names.given(), servers_max)?.server();
        for item in text.split_terminator([',', '，', '、']).map(str::trim) {
            match item.to_lowercase().as_str() {
                "no-op" | "no-ops" => omissions.no_ops = true,
                "matchindex" => omissions.match_index = true,
                "nextindex" => omissions.next_index = true,
                "retry" | "retries" => omissions.retries = true,
                // Anything else must be a server, or a link between two different servers.
                _ => {
                    let servers: Vec<Option<u64>> = item.replace('↔', "<->").split("<->").map(parse_server).collect();
                    match servers[..] {
                        [Some(server)] => omissions.rows |= 1 << server,
                        [Some(one), Some(other)] if one != other => omissions.links |= link_bit(one, other),
                        _ => return Err(problems::bad_hidden(item, VALID_EXAMPLE)),
                    }
                }
            }
        }
        Ok(omissions)
    }

    pub fn is_empty(self) -> bool {
        self == Omissions::default()
    }

    /// Whether anything is left out of this kind of picture.
    pub fn affect(self, picture: PictureKind) -> bool {
        self.no_ops
            || match picture {
                PictureKind::Ring => self.retries,
                PictureKind::Logs => self.rows != 0 || self.match_index || self.next_index,
                PictureKind::Sequence => self.rows != 0 || self.links != 0 || self.retries,
            }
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
        if !self.no_ops {
            return false;
        }
        let visible_rows = || logs.iter().filter(|row| !self.hides_row(row.server));
        if !visible_rows().any(|row| row.is_no_op(index)) {
            return false;
        }
        visible_rows().all(|row| {
            let is_next_index = row.lag().is_some_and(|lag| lag.next_index == index);
            let is_past_end = index > row.last_index();
            !is_next_index && (is_past_end || row.is_no_op(index))
        })
    }

    /// Whether an entry in a visible column is left out. Only trailing no-ops are, so that no log seems to have a hole.
    pub fn hides_entry(self, row: &LogRow, index: u64) -> bool {
        self.no_ops && (index..=row.last_index()).all(|index| row.is_no_op(index))
    }
}

/// The bit for a pair of servers, the same in either order. The bits form a matrix, with the lower ID as the row and
/// the higher one as the column. Neither ID may exceed [`Config::SERVERS_MAX`].
fn link_bit(one: u64, other: u64) -> u128 {
    1 << (one.min(other) * Config::SERVERS_MAX + one.max(other))
}
