//! Support for the `serde` feature, for types whose invariants a derived implementation would not check.
//!
//! Input may come from a damaged file or from another server. Deserializing checks every invariant, so it can only
//! produce values that the rest of the crate could have created.

use alloc::vec::Vec;

use serde::de::{Deserialize, Deserializer, Error};
use serde::ser::{Serialize, Serializer};

use crate::session::{ClientId, Serial, Sessions};
use crate::{Configuration, Entries, Entry, Index, Log, NodeId, Position};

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
        // If `outgoing` is empty, the result is not joint.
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
