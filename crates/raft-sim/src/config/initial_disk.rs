//! Initial disks: the logs, terms and votes with which a cluster starts, as in the paper's figures 6 to 8.
//!
//! This file says what such a disk contains. `history` checks that Raft could have written the disks, `error` says
//! why not, and `terms` chooses the terms that are not given.

mod error;
mod history;
mod terms;

use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{Entry, HardState, Index, NodeId, Payload, Position, Term};

use crate::{Config, kv};

pub use error::{InitialDiskError, InitialDiskProblem};
pub(crate) use history::complete;

/// What is on a server's disk when the cluster starts.
///
/// Each entry is a put that depends only on its index and term, so it is the same on every server. Unless a disk
/// names the put, the keys are `x`, `y` and `z` in turn, and the value is 100 times the term plus the index: entry 4
/// from term 2 is `x=204`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InitialDisk {
    /// The server that owns the disk.
    pub server: NodeId,
    /// The terms of the log's entries, starting at index 1.
    pub log: Vec<Term>,
    /// The server's current term.
    pub term: Term,
    /// The server's vote in its current term.
    ///
    /// If this is `None` but some log has entries from that term, the server starts with a vote for that term's leader,
    /// provided that it could have granted one. An unused vote could give the term a second leader.
    pub vote: Option<NodeId>,
    /// The commands that this disk names for its entries, starting at index 1. The list can be shorter than the log.
    pub commands: Vec<Option<InitialPut>>,
}

/// The command of an entry on an initial disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct InitialPut {
    /// The key that is written.
    pub key: Arc<str>,
    /// The key's new value.
    pub value: Arc<str>,
}

impl InitialDisk {
    /// The maximum number of entries in an initial log.
    pub const ENTRIES_MAX: usize = 32;

    /// The highest term allowed on an initial disk.
    pub const TERM_MAX: Term = Term(99);

    /// The client that the initial entries are attributed to. It does not exist: real clients are numbered from 1.
    pub const CLIENT: ClientId = ClientId(0);

    /// A disk with entries from these terms. Its current term is the last entry's, and no vote is given.
    #[must_use]
    pub fn new(server: NodeId, log: Vec<Term>) -> InitialDisk {
        InitialDisk {
            server,
            term: log.last().copied().unwrap_or_default(),
            log,
            vote: None,
            commands: Vec::new(),
        }
    }

    pub(crate) fn hard_state(&self) -> HardState {
        HardState {
            current_term: self.term,
            voted_for: self.vote,
        }
    }

    pub(crate) fn entries(&self, config: &Config) -> impl Iterator<Item = Entry<kv::Command>> {
        self.positions().map(|position| Entry {
            term: position.term,
            payload: Payload::Command(kv::Command::new(
                InitialDisk::CLIENT,
                Serial(position.index.0),
                config.initial_write(position),
            )),
        })
    }

    /// The command that this disk names for an entry, if it has the entry.
    fn command(&self, entry: Position) -> Option<&InitialPut> {
        let mut commands = self.positions().zip(&self.commands);
        let (_, command) = commands.find(|(position, _)| *position == entry)?;
        command.as_ref()
    }

    fn positions(&self) -> impl Iterator<Item = Position> {
        (1..=self.log.len()).map(|index| self.position(index))
    }

    /// The position of the entry at `index`. Index 0 gives the position of an empty log.
    fn position(&self, index: usize) -> Position {
        Position {
            term: self.log[..index].last().copied().unwrap_or_default(),
            index: Index(index as u64),
        }
    }

    fn last(&self) -> Position {
        self.position(self.log.len())
    }

    /// The last entry from a term before this one.
    fn last_before(&self, term: Term) -> Position {
        self.position(self.log.iter().take_while(|&&earlier| earlier < term).count())
    }

    fn has(&self, entry: Position) -> bool {
        usize::try_from(entry.index.0).is_ok_and(|index| index <= self.log.len() && self.position(index) == entry)
    }
}

fn default_write(Position { term, index }: Position) -> kv::Write {
    const KEYS: [&str; 3] = ["x", "y", "z"];
    kv::Write::Put {
        key: KEYS[((index.0 - 1) % 3) as usize].into(),
        value: (100 * term.0 + index.0).to_string().into(),
    }
}

impl Config {
    /// A server's initial disk; `None` if it starts with an empty disk.
    #[must_use]
    pub fn initial_disk(&self, server: NodeId) -> Option<&InitialDisk> {
        self.initial_disks.iter().find(|disk| disk.server == server)
    }

    /// Whether any initial disk names the command of an entry.
    #[must_use]
    pub fn has_initial_commands(&self) -> bool {
        self.initial_disks
            .iter()
            .flat_map(|disk| &disk.commands)
            .any(Option::is_some)
    }

    /// The writes in the entries of all initial disks.
    pub(crate) fn initial_writes(&self) -> impl Iterator<Item = kv::Write> {
        let entries = self.initial_disks.iter().flat_map(InitialDisk::positions);
        entries.map(|entry| self.initial_write(entry))
    }

    fn initial_write(&self, entry: Position) -> kv::Write {
        match self.initial_disks.iter().find_map(|disk| disk.command(entry)).cloned() {
            Some(InitialPut { key, value }) => kv::Write::Put { key, value },
            None => default_write(entry),
        }
    }

    /// Whether an entry of the initial disks is committed from the start, although no server knows it yet: every future
    /// leader will have it.
    #[must_use]
    pub fn is_committed_at_start(&self, entry: Position) -> bool {
        let last = self.last_committed_at_start();
        let has_both = |disk: &InitialDisk| disk.has(last) && disk.has(entry);
        entry.index <= last.index && self.initial_disks.iter().any(has_both)
    }

    /// The last entry that every future leader must have, or index 0 if there is none.
    ///
    /// A majority must have the entry, and every server without it must have a less up-to-date log, so that it cannot
    /// be elected (§5.4.1). A majority alone is not enough, as the paper's figure 8 (c) shows. Positions compare by
    /// term first and then by index.
    pub(crate) fn last_committed_at_start(&self) -> Position {
        let disks = || self.initial_disks.iter();
        let is_committed = |&entry: &Position| {
            disks().filter(|disk| disk.has(entry)).count() >= self.majority()
                && disks().all(|disk| disk.has(entry) || disk.last() < entry)
        };
        let entries = disks().flat_map(InitialDisk::positions);
        entries.filter(is_committed).max().unwrap_or_default()
    }

    /// The size of a majority of the initial servers.
    fn majority(&self) -> usize {
        self.servers as usize / 2 + 1
    }
}
