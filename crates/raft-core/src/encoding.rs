//! Support for the `serde` feature, for types whose invariants a derived implementation would not check.
//!
//! Input may come from a damaged file or from another server. Deserializing checks every invariant, so it can only
//! produce values that the rest of the crate could have created.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use serde::de::{Deserialize, Deserializer, Error};
use serde::ser::{Serialize, Serializer};

use crate::session::{ClientId, Serial, Sessions};
use crate::{Configuration, Entries, Entry, HardState, Index, Log, NodeId, Position, Snapshot, Stable};

/// The encoding of a configuration. `L` is a borrowed list for writing and an owned one for reading.
#[derive(serde::Serialize, serde::Deserialize)]
#[serde(rename = "Configuration")]
struct ConfigurationParts<L> {
    voters: L,
    outgoing: L,
    learners: L,
}

impl Serialize for Configuration {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let parts = ConfigurationParts {
            voters: self.voters(),
            outgoing: self.outgoing(),
            learners: self.learners(),
        };
        parts.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Configuration {
    /// Accepts the servers in any order and with duplicates, as [`Configuration::new`] does.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let ConfigurationParts {
            voters,
            outgoing,
            learners,
        } = ConfigurationParts::<Vec<NodeId>>::deserialize(deserializer)?;
        let next = Configuration::new(voters);
        if let Some(id) = learners.iter().find(|&&id| next.is_voter(id)) {
            let problem = format_args!("server {id} is both a voter and a learner");
            return Err(D::Error::custom(problem));
        }
        Ok(Configuration::new(outgoing).joint_with(&next.with_learners(learners)))
    }
}

impl<C: Serialize> Serialize for Entries<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self)
    }
}

impl<'de, C: Deserialize<'de>> Deserialize<'de> for Entries<C> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<Entry<C>>::deserialize(deserializer).map(Entries::from)
    }
}

/// The encoding of a log. `E` is a borrowed entry for writing and an owned one for reading.
#[derive(serde::Serialize, serde::Deserialize)]
#[serde(rename = "Log")]
struct LogParts<E> {
    base: Position,
    entries: Vec<E>,
}

impl<C: Serialize> Serialize for Log<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let entries = self.iter_from(self.first_index()).map(|(_, entry)| entry);
        let parts = LogParts {
            base: self.base(),
            entries: entries.collect(),
        };
        parts.serialize(serializer)
    }
}

impl<'de, C: Clone + Deserialize<'de>> Deserialize<'de> for Log<C> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let LogParts { base, entries } = LogParts::<Entry<C>>::deserialize(deserializer)?;
        if base.index > Index::VALID_MAX {
            let problem = format_args!(
                "the log begins after entry {}, which is above the highest valid index",
                base.index
            );
            return Err(D::Error::custom(problem));
        }
        let mut log = Log::new();
        log.reset(base);
        log.extend(entries);
        Ok(log)
    }
}

/// The encoding of stable storage, before checking that the snapshot and the log are consistent.
#[derive(serde::Deserialize)]
#[serde(rename = "Stable", bound = "C: Clone + Deserialize<'de>")]
pub(crate) struct StableParts<C> {
    hard_state: HardState,
    snapshot: Arc<Snapshot>,
    log: Log<C>,
}

impl<C> TryFrom<StableParts<C>> for Stable<C> {
    type Error = SnapshotOutsideLog;

    fn try_from(parts: StableParts<C>) -> Result<Self, Self::Error> {
        let StableParts {
            hard_state,
            snapshot,
            log,
        } = parts;
        // A node continues after its snapshot, so the log must contain the snapshot's last entry, or have it as its
        // base.
        if log.position_at(snapshot.last.index) != Some(snapshot.last) {
            return Err(SnapshotOutsideLog {
                snapshot: snapshot.last,
                base: log.base(),
                last: log.last_position(),
            });
        }
        Ok(Stable {
            hard_state,
            snapshot,
            log,
        })
    }
}

pub(crate) struct SnapshotOutsideLog {
    snapshot: Position,
    base: Position,
    last: Position,
}

impl fmt::Display for SnapshotOutsideLog {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let SnapshotOutsideLog { snapshot, base, last } = self;
        write!(
            f,
            "the snapshot ends with entry {} of term {}, which is not in the log; the log begins after entry {} and ends with entry {}",
            snapshot.index, snapshot.term, base.index, last.index
        )
    }
}

impl<A: Serialize> Serialize for Sessions<A> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Serialize as a list, because JSON map keys must be strings.
        serializer.collect_seq(self.iter())
    }
}

impl<'de, A: Deserialize<'de>> Deserialize<'de> for Sessions<A> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut sessions = Sessions::default();
        for session in Vec::<(ClientId, Serial, A)>::deserialize(deserializer)? {
            let client = session.0;
            if sessions.latest(client).is_some() {
                return Err(D::Error::custom(format_args!("client {} has two sessions", client.0)));
            }
            sessions.extend([session]);
        }
        Ok(sessions)
    }
}

/// Serializes a snapshot's data as bytes. In many formats, that is smaller and faster than the sequence of numbers
/// derived for a `Vec<u8>`.
pub(crate) mod bytes {
    use alloc::vec::Vec;
    use core::fmt;

    use serde::de::{Deserializer, Error, SeqAccess, Visitor};
    use serde::ser::Serializer;

    pub(crate) fn serialize<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(bytes)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
        deserializer.deserialize_byte_buf(Bytes)
    }

    struct Bytes;

    impl<'de> Visitor<'de> for Bytes {
        type Value = Vec<u8>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("bytes")
        }

        fn visit_bytes<E: Error>(self, bytes: &[u8]) -> Result<Vec<u8>, E> {
            Ok(bytes.to_vec())
        }

        fn visit_byte_buf<E: Error>(self, bytes: Vec<u8>) -> Result<Vec<u8>, E> {
            Ok(bytes)
        }

        /// Text formats have no bytes, only lists of numbers.
        fn visit_seq<S: SeqAccess<'de>>(self, mut numbers: S) -> Result<Vec<u8>, S::Error> {
            // The announced length may be wrong, so allocate memory only as the bytes arrive.
            let mut bytes = Vec::new();
            while let Some(byte) = numbers.next_element()? {
                bytes.push(byte);
            }
            Ok(bytes)
        }
    }
}
