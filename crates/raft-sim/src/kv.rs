//! The replicated state machine: a map from keys to values.
//!
//! A client that gets no answer retries, so the same write can be in the log twice. The [`Store`] therefore keeps a
//! *session* for each client, with the serial number and the answer of its latest write, and applies each write once.

use std::ops::Deref;
use std::sync::Arc;

use raft_core::Rules;
use raft_core::session::{ClientId, Outcome, Serial, Sessions};

use crate::sorted_map::SortedMap;

/// The content of a log entry: a client's write and its serial number. All logs share the same copy.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Command(Arc<Numbered>);

/// A write, tagged with its client and serial number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Numbered {
    /// The client that made the call.
    pub client: ClientId,
    /// The call's serial number, which stays the same across retries.
    pub serial: Serial,
    /// The change to make.
    pub write: Write,
}

impl Command {
    /// Creates the command for a client's write.
    #[must_use]
    pub fn new(client: ClientId, serial: Serial, write: Write) -> Command {
        Command(Arc::new(Numbered { client, serial, write }))
    }
}

impl Deref for Command {
    type Target = Numbered;

    fn deref(&self) -> &Numbered {
        &self.0
    }
}

/// A change to the map.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Write {
    /// Sets the value of a key.
    Put {
        /// The key to write.
        key: Arc<str>,
        /// The new value.
        value: Arc<str>,
    },
    /// Sets the value of a key if it has the expected value.
    CompareAndSet {
        /// The key to write.
        key: Arc<str>,
        /// The expected value; `None` if the key must not exist.
        expected: Option<Arc<str>>,
        /// The new value.
        value: Arc<str>,
    },
}

/// The answer to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The value has been written.
    Written,
    /// The key did not have the expected value, so nothing was written.
    NotAsExpected,
    /// The value that was read, or `None` if the key does not exist.
    Value(Option<Arc<str>>),
}

impl Write {
    /// The key that is written.
    #[must_use]
    pub fn key(&self) -> &Arc<str> {
        match self {
            Write::Put { key, .. } | Write::CompareAndSet { key, .. } => key,
        }
    }

    /// The value that is written if the write succeeds.
    #[must_use]
    pub fn value(&self) -> &Arc<str> {
        match self {
            Write::Put { value, .. } | Write::CompareAndSet { value, .. } => value,
        }
    }

    /// The write's effect on a key whose current value is `current`: the new value, if it changes, and the answer.
    #[must_use]
    pub fn on(&self, current: Option<&Arc<str>>) -> (Option<&Arc<str>>, Answer) {
        match self {
            Write::Put { value, .. } => (Some(value), Answer::Written),
            Write::CompareAndSet { expected, value, .. } if expected.as_ref() == current => {
                (Some(value), Answer::Written)
            }
            Write::CompareAndSet { .. } => (None, Answer::NotAsExpected),
        }
    }
}

impl raft_core::Command for Command {
    fn size_bytes(&self) -> u64 {
        let len = match &self.write {
            Write::Put { key, value } => key.len() + value.len(),
            Write::CompareAndSet { key, expected, value } => {
                key.len() + expected.as_ref().map_or(0, |expected| expected.len()) + value.len()
            }
        };
        len as u64
    }
}

/// A server's state machine: the map, and the latest answer to each client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    map: SortedMap<Arc<str>, Arc<str>>,
    sessions: Sessions<Answer>,
}

impl Store {
    /// Applies a command, unless it has been applied before.
    pub fn apply(&mut self, rules: Rules, command: &Command) -> Outcome<Answer> {
        let map = &mut self.map;
        self.sessions.once(rules, command.client, command.serial, || {
            let key = command.write.key();
            let current = map.get_mut(key);
            let (value, answer) = command.write.on(current.as_deref());
            match (current, value) {
                (Some(current), Some(value)) => *current = value.clone(),
                (None, Some(value)) => map.insert(key.clone(), value.clone()),
                (_, None) => {}
            }
            answer
        })
    }

    /// Returns a key's value.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&Arc<str>> {
        self.map.get(key)
    }

    /// Iterates over the keys and values, in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, &Arc<str>)> {
        self.map.iter()
    }

    /// The latest answer to each client.
    #[must_use]
    pub fn sessions(&self) -> &Sessions<Answer> {
        &self.sessions
    }

    /// Serializes the state machine. The number of keys comes first, then each key and its value. Each client follows
    /// with its ID, the serial number of its latest write, and whether that write took effect. Numbers take eight
    /// bytes, little-endian, and strings are preceded by their length.
    #[must_use]
    pub fn snapshot(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        put_number(&mut bytes, self.map.len() as u64);
        for text in self.map.iter().flat_map(|(key, value)| [key, value]) {
            put_number(&mut bytes, text.len() as u64);
            bytes.extend(text.as_bytes());
        }
        for (client, serial, answer) in self.sessions.iter() {
            put_number(&mut bytes, client.0);
            put_number(&mut bytes, serial.0);
            put_number(&mut bytes, u64::from(*answer == Answer::Written));
        }
        bytes
    }

    /// Restores a state machine from a snapshot. If the bytes are damaged, the rest of them are ignored.
    #[must_use]
    pub fn restore(mut bytes: &[u8]) -> Store {
        let mut state = Store::default();
        for _ in 0..take_number(&mut bytes).unwrap_or(0) {
            let (Some(key), Some(value)) = (take_text(&mut bytes), take_text(&mut bytes)) else {
                return state;
            };
            state.map.insert(key, value);
        }

        // The remaining bytes are the sessions. `once` records each client's latest answer without touching the map.
        let mut next_number = || take_number(&mut bytes);
        while let (Some(client), Some(serial), Some(was_written)) = (next_number(), next_number(), next_number()) {
            let answer = if was_written == 1 {
                Answer::Written
            } else {
                Answer::NotAsExpected
            };
            let _ = state
                .sessions
                .once(Rules::ALL, ClientId(client), Serial(serial), || answer);
        }
        state
    }
}

fn put_number(bytes: &mut Vec<u8>, number: u64) {
    bytes.extend(number.to_le_bytes());
}

fn take_number(bytes: &mut &[u8]) -> Option<u64> {
    let (number, rest) = bytes.split_first_chunk()?;
    *bytes = rest;
    Some(u64::from_le_bytes(*number))
}

fn take_text(bytes: &mut &[u8]) -> Option<Arc<str>> {
    let len = usize::try_from(take_number(bytes)?).ok()?;
    let (text, rest) = bytes.split_at_checked(len)?;
    *bytes = rest;
    std::str::from_utf8(text).ok().map(Arc::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A store after three writes by two clients. Client 1's write fails, so the sessions hold both kinds of answer.
    fn sample_store() -> Store {
        let writes = [
            (ClientId(0), Serial(0), "x", None, "1"),
            (ClientId(1), Serial(1), "", Some("something"), "empty key"),
            (ClientId(0), Serial(2), "键", None, "值"),
        ];
        let mut store = Store::default();
        for (client, serial, key, expected, value) in writes {
            let write = Write::CompareAndSet {
                key: key.into(),
                expected: expected.map(Arc::from),
                value: value.into(),
            };
            let _ = store.apply(Rules::ALL, &Command::new(client, serial, write));
        }
        store
    }

    #[test]
    fn a_snapshot_restores_an_empty_store() {
        let store = Store::default();
        assert_eq!(Store::restore(&store.snapshot()), store);
    }

    #[test]
    fn a_snapshot_restores_the_map_and_the_sessions() {
        let store = sample_store();
        assert_eq!(store.iter().count(), 2);
        assert_eq!(store.sessions().iter().count(), 2);
        assert_eq!(Store::restore(&store.snapshot()), store);
    }

    #[test]
    fn a_truncated_snapshot_causes_no_panic() {
        let bytes = sample_store().snapshot();
        for end in 0..bytes.len() {
            let _ = Store::restore(&bytes[..end]);
        }
    }
}
