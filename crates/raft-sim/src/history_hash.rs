//! The trace hash: a fingerprint of all events in a history, which reveals whether a replay matches the original. The
//! same recording has the same hash on every machine and in every later version.
//!
//! The tables in the submodules say which 64-bit words an event adds. A derived `Hash` would not be stable: it writes
//! lengths in the platform's size, and what it writes may change with the compiler.
//!
//! Links contain hashes, so existing table rows never change. The tables can grow in two ways:
//!
//! - To add *a variant*, give it a number that no other variant of its enum has. Its position in the enum does not
//!   matter.
//! - To add *a field*, put it last, as `field unless VALUE`. `VALUE` must be the value that preserves the old behavior,
//!   and the field is hashed only if it has a different one.
//!
//! An old link then keeps its hash, unless something new happens in its history. Even a new event that only explains an
//! old decision changes the hash.

mod clients;
mod commands;
mod events;
mod facts;
#[cfg(test)]
mod growth;
mod messages;
mod reasons;
mod settings;
mod table;

use raft_core::Message;

use crate::{Event, InitialDisk, kv};
use table::Hashed;

/// A hash of all events so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct TraceHash(pub u64);

impl std::fmt::Display for TraceHash {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

impl TraceHash {
    pub(crate) fn event(&mut self, event: &Event) {
        event.id.add_to(self);
        event.at.add_to(self);
        event.cause.add_to(self);
        event.server.add_to(self);
        event.kind.add_to(self);
    }

    /// Adds the whole content of a message, including its entries.
    pub(crate) fn message(&mut self, message: &Message<kv::Command>) {
        message.add_to(self);
    }

    /// Adds an initial disk, because its log and vote do not appear in any event.
    pub(crate) fn initial_disk(&mut self, disk: &InitialDisk) {
        disk.add_to(self);
    }

    fn word(&mut self, word: u64) {
        // The multiplication (by 2^64 divided by the golden ratio) spreads each bit upward, and the shift folds the
        // high half back down. The hash tells histories apart; it does not need to withstand an attacker.
        let mixed = (self.0 ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = mixed ^ (mixed >> 32);
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.word(bytes.len() as u64);
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.word(u64::from_le_bytes(word));
        }
    }
}
