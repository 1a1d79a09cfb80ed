//! How clients' requests and answers enter the trace hash, the fingerprint of a history.
//!
//! A variant is hashed as a number that identifies it, followed by its fields. Links contain the hash, so these numbers
//! and the order of the fields never change.

use raft_core::ReadMode;

use super::TraceHash;
use super::table::{Hashed, variants};
use crate::kv::{Answer, Write};
use crate::{Operation, RetryReason};

/// A [`Write`] adds its own number, 1 or 2, so a read is number 3.
impl Hashed for Operation {
    fn add_to(&self, hash: &mut TraceHash) {
        match self {
            Operation::Write(write) => write.add_to(hash),
            Operation::Read { key, mode } => {
                hash.word(3);
                mode.add_to(hash);
                key.add_to(hash);
            }
        }
    }
}

impl Hashed for Write {
    fn add_to(&self, hash: &mut TraceHash) {
        match self {
            Write::Put { key, value } => {
                hash.word(1);
                key.add_to(hash);
                value.add_to(hash);
            }
            Write::CompareAndSet { key, expected, value } => {
                hash.word(2);
                expected.is_some().add_to(hash);
                key.add_to(hash);
                expected.as_deref().unwrap_or_default().add_to(hash);
                value.add_to(hash);
            }
        }
    }
}

variants!(ReadMode {
    0 = ReadIndex,
    1 = Lease,
    2 = Local,
});

/// A refusal adds its own number, from 1 to 9 (see `reasons.rs`), so an unknown outcome is number 10.
impl Hashed for RetryReason {
    fn add_to(&self, hash: &mut TraceHash) {
        match self {
            RetryReason::Refused(why) => why.add_to(hash),
            RetryReason::OutcomeUnknown { leader } => {
                hash.word(10);
                leader.add_to(hash);
            }
        }
    }
}

impl Hashed for Result<Answer, RetryReason> {
    fn add_to(&self, hash: &mut TraceHash) {
        match self {
            Ok(answer) => answer.add_to(hash),
            Err(why) => why.add_to(hash),
        }
    }
}

variants!(Answer {
    1 = Written,
    2 = NotAsExpected,
    3 = Value(value),
});
