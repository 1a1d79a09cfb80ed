//! Checks that the answers to clients are linearizable (Herlihy and Wing, 1990; dissertation, §6.3): each call appears
//! to take effect at one instant between its start and its return.
//!
//! The checker receives calls and answers as they happen. It knows neither servers nor logs, so it gives an independent
//! check of the cluster from outside. Local reads may be stale and are ignored.
//!
//! **Method.** Linearizability is local: each key is checked on its own, as one register. For each key the checker
//! keeps all *explanations* of the answers so far (just-in-time linearization: Wing and Gong, 1993; Lowe, 2017): the
//! current value, and for each open call whether it has taken effect. When a call returns, each explanation is extended
//! until the call has taken effect with the answer that it returned. If no explanation is left, the history is not
//! linearizable. Extensions are kept as short as possible, which loses nothing: any other open call can still take
//! effect later.
//!
//! **Why few explanations suffice.** Any of sixteen open puts may have been overwritten before another client read the
//! value. Keeping every combination would take 2¹⁶ explanations. But a call that is open when a put takes effect may
//! have taken effect just before it, unobserved. So an explanation only notes for each open call that there was such a
//! *gap*, and decides in hindsight, when an answer requires it. Only successful compare-and-sets must be guessed in
//! advance, because they need the value that they replace. Sixteen clients that wait on one key while there is no
//! leader leave a few hundred explanations. Sixteen that never pause, or that compare and set two values back and
//! forth, could leave thousands; the search is therefore bounded by [`Linearizability::EXPLANATIONS_MAX`],
//! [`Linearizability::VALUES_MAX`] and [`Linearizability::STEPS_MAX`].
//!
//! **After giving up.** A key with a violation, or with too many explanations, is not checked again until a call on it
//! has run with no other call open. That call's answer reveals the value, and a new history starts there. The answers
//! in between are counted in [`Linearizability::unjudged`].

use call::OpenCall;

mod answers;
mod call;
mod explanation;
mod register;
mod search;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use raft_core::session::{ClientId, Serial};

use crate::Config;
use crate::client::Operation;
use crate::kv::Answer;
use register::{CheckResult, Register};

/// Identifies a client's call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId {
    /// The client that made the call.
    pub client: ClientId,
    /// The call's serial number, which stays the same across retries.
    pub serial: Serial,
}

/// Evidence that a history is not linearizable: no order of the calls explains the answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NotLinearizable {
    /// The call whose answer cannot be explained. All earlier answers could be.
    pub call: CallId,
    /// What that call's answer contradicts.
    pub against: Against,
}

/// What an answer contradicts. This is the fact that is easiest for a person to understand; a full proof may involve
/// more calls.
///
/// A put never contradicts anything, because it can take effect at the moment when it returns. All other answers say
/// something about the value of the key at some moment while the call was open: it was this value (a read, or a
/// compare-and-set that succeeded), or it was not the expected value (a compare-and-set that failed).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Against {
    /// The latest contradicting answer that was given before the call started. The answer to a write reveals the value
    /// after that write.
    ///
    /// Example: "Client 2 read y=1, although client 1 had already been told that y=2 was written."
    Told(CallId),
    /// A compare-and-set that replaced the same value while this one was open. Only one of them can have seen that
    /// value. The other call can still be open, if another client's answer shows that it succeeded.
    ///
    /// Example: "Clients 1 and 2 both replaced *free* with their own name."
    Rival(CallId),
    /// An answer that was given while this compare-and-set was open and shows the value that it writes. The
    /// compare-and-set therefore succeeded, although its client was told that it failed.
    ///
    /// Example: "Client 1 was told that the value was not *free*, although client 2 read 1's name, which only client 1
    /// could have written."
    Seen(CallId),
    /// No single answer is contradicted. Either no write explains the value (a key starts without one), or the answer
    /// does not fit the kind of call.
    ///
    /// Example: "Client 1 read y=7, which no client has written."
    Start,
}

impl Against {
    /// The other call, if there is one.
    #[must_use]
    pub fn call(self) -> Option<CallId> {
        match self {
            Against::Told(call) | Against::Rival(call) | Against::Seen(call) => Some(call),
            Against::Start => None,
        }
    }
}

/// Checks a history for linearizability as it happens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Linearizability {
    /// One register per key, sorted by key.
    registers: Vec<Register>,
    unjudged: u64,
}

impl Linearizability {
    /// The maximum number of explanations per key, which bounds memory use. A key that exceeds it is not checked.
    pub const EXPLANATIONS_MAX: usize = 512;

    /// The maximum number of distinct values that a key can have while a read is open. A key that exceeds it is not
    /// checked.
    pub const VALUES_MAX: usize = 1_024;

    /// The maximum number of explanations examined for one answer, which bounds the running time. A key that exceeds it
    /// is not checked. The limit is lower if open reads have seen many values.
    pub const STEPS_MAX: usize = 2_048;

    /// A checker for this cluster. A key can start without a value or with any value on the initial disks: clients
    /// cannot know which of those writes have taken effect.
    #[must_use]
    pub fn new(config: &Config) -> Linearizability {
        let mut checker = Linearizability::default();
        for write in config.initial_writes() {
            checker.register(write.key()).allow_initial_value(write.value());
        }
        checker
    }

    /// Records that a client has started a call. Local reads are ignored.
    pub fn called(&mut self, client: ClientId, serial: Serial, operation: &Operation) {
        if !operation.is_linearizable() {
            return;
        }
        self.register(operation.key())
            .called(CallId { client, serial }, operation);
    }

    /// Records that a call will never return. A write stays open, because it may take effect at any later time or
    /// never. A read has no effect, so it is forgotten.
    pub fn abandoned(&mut self, client: ClientId, serial: Serial) {
        for register in &mut self.registers {
            register.forget_read(CallId { client, serial });
        }
    }

    /// The register for a key, which is created if the key is new.
    fn register(&mut self, key: &Arc<str>) -> &mut Register {
        let pos = match self.registers.binary_search_by(|register| register.key.cmp(key)) {
            Ok(pos) => pos,
            Err(pos) => {
                self.registers.insert(pos, Register::new(key.clone()));
                pos
            }
        };
        &mut self.registers[pos]
    }

    /// Records that a call has returned. Answers to unknown calls are ignored, because they belong to local reads.
    ///
    /// # Errors
    ///
    /// Fails if no order of the calls explains the answers on this key. The error is returned once; the module's
    /// documentation says how the check continues.
    pub fn returned(&mut self, client: ClientId, serial: Serial, answer: &Answer) -> Result<(), NotLinearizable> {
        let id = CallId { client, serial };
        let is_this_call = |call: &OpenCall| call.id == id;
        let mut registers = self.registers.iter_mut();
        let found = registers.find_map(|register| Some((register.open.iter().position(is_this_call)?, register)));
        let Some((pos, register)) = found else { return Ok(()) };
        match register.returned(pos, answer) {
            CheckResult::Explained => Ok(()),
            CheckResult::Contradiction(against) => Err(NotLinearizable { call: id, against }),
            CheckResult::Unknown => {
                self.unjudged += 1;
                Ok(())
            }
        }
    }

    /// How many answers could not be checked, because there were too many explanations, or because of an earlier
    /// violation on the same key. If there are none and no violation, the history is linearizable; otherwise it is
    /// undecided.
    #[must_use]
    pub fn unjudged(&self) -> u64 {
        self.unjudged
    }

    /// The total number of explanations over all keys, as a measure of memory use.
    #[must_use]
    pub fn explanations(&self) -> usize {
        self.registers.iter().map(|register| register.explanations.len()).sum()
    }
}
