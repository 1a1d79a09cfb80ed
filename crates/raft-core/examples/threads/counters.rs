//! The state machine: a counter for each client.

use raft_core::session::{ClientId, Outcome, Serial, Sessions};
use raft_core::{Entry, Index, Payload, Rules, Snapshot};

use crate::codec::{from_bytes, to_bytes};
use crate::protocol::{Add, Answer};

pub(crate) struct Counters {
    /// The index of the last applied entry.
    pub(crate) applied: Index,
    /// The latest write of each client, and the value of its counter after it.
    sessions: Sessions<u64>,
}

impl Counters {
    /// A client's counter, which is zero before its first write.
    pub(crate) fn of(&self, client: ClientId) -> u64 {
        self.sessions.latest(client).map_or(0, |(_, counter)| *counter)
    }

    /// Applies a committed entry and returns the answer for its client. Returns `None` for a no-op, and for a retry
    /// that the client's next write has overtaken.
    pub(crate) fn apply(&mut self, index: Index, entry: &Entry<Add>) -> Option<Answer> {
        self.applied = index;
        match &entry.payload {
            Payload::NoOp => None,
            Payload::Configuration(_) => Some(Answer::MembersChanged),
            Payload::Command(Add { client, serial }) => {
                let next = self.of(*client) + 1;
                match self.sessions.once(Rules::ALL, *client, *serial, || next) {
                    Outcome::Done(counter) | Outcome::Repeated(counter) => Some(Answer::Counter(counter)),
                    Outcome::Stale => None,
                }
            }
        }
    }

    /// Encodes the state machine as three words per client: its ID, its latest serial number and its counter.
    pub(crate) fn to_snapshot(&self) -> Vec<u8> {
        let clients = self.sessions.iter();
        to_bytes(clients.flat_map(|(client, serial, counter)| [client.0, serial.0, *counter]))
    }

    pub(crate) fn restore(snapshot: &Snapshot) -> Counters {
        let words: Vec<u64> = from_bytes(&snapshot.data).collect();
        let (clients, _) = words.as_chunks();
        let session = |&[client, serial, counter]: &[u64; 3]| (ClientId(client), Serial(serial), counter);
        Counters {
            applied: snapshot.last.index,
            sessions: clients.iter().map(session).collect(),
        }
    }
}
