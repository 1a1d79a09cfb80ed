//! How messages between servers and their entries enter the trace hash, the fingerprint of a history.
//!
//! A variant is hashed as a number that identifies it, followed by its fields. Links contain the hash, so the numbers
//! and the order never change. Types whose order the macros cannot express implement `Hashed` by hand.

use raft_core::{AppendEntries, Body, Configuration, Entry, InstallSnapshot, Payload, Position};

use super::TraceHash;
use super::table::{Hashed, fields, variants};
use crate::kv;

type Message = raft_core::Message<kv::Command>;

fields!(Message { from, to, term, body });

variants!(Body<kv::Command> {
    1 = RequestVote { transfer, last },
    2 = RequestVoteReply { granted },
    3 = AppendEntries(request),
    4 = AppendEntriesReply { match_index, round },
    5 = AppendEntriesRejected { previous_index, round, hint },
    6 = RequestPreVote { next_term, last },
    7 = RequestPreVoteReply { next_term, granted },
    8 = InstallSnapshot(request),
    9 = InstallSnapshotReply { last_index, next_offset, round },
    10 = TimeoutNow,
});

impl Hashed for AppendEntries<kv::Command> {
    fn add_to(&self, hash: &mut TraceHash) {
        let AppendEntries {
            previous,
            entries,
            commit,
            round,
        } = self;
        commit.add_to(hash);
        round.add_to(hash);
        entries.len().add_to(hash);
        previous.add_to(hash);
        for entry in entries {
            entry.add_to(hash);
        }
    }
}

fields!(InstallSnapshot {
    offset,
    done,
    round,
    last,
    configuration,
    data
});

/// The bytes of a snapshot.
impl Hashed for Vec<u8> {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.bytes(self);
    }
}

/// The payload's variant number is hashed before the term.
impl Hashed for Entry<kv::Command> {
    fn add_to(&self, hash: &mut TraceHash) {
        let Entry { term, payload } = self;
        match payload {
            Payload::NoOp => {
                hash.word(1);
                term.add_to(hash);
            }
            Payload::Command(command) => {
                hash.word(2);
                term.add_to(hash);
                command.add_to(hash);
            }
            Payload::Configuration(configuration) => {
                hash.word(3);
                term.add_to(hash);
                configuration.add_to(hash);
            }
        }
    }
}

impl Hashed for kv::Command {
    fn add_to(&self, hash: &mut TraceHash) {
        self.client.add_to(hash);
        self.serial.add_to(hash);
        self.write.add_to(hash);
    }
}

impl Hashed for Configuration {
    fn add_to(&self, hash: &mut TraceHash) {
        self.voters().add_to(hash);
        self.outgoing().add_to(hash);
        self.learners().add_to(hash);
    }
}

fields!(Position { index, term });
