//! Client sessions (§8; dissertation, §6.3): a retried write is applied only once.
//!
//! A client gives its writes increasing serial numbers, and retries a write with the same number until it gets an
//! answer. The state machine on every server remembers each client's latest number and answer. These sessions are part
//! of the state machine and belong in its snapshots.

use alloc::vec::Vec;

use crate::{Rule, Rules};

/// The ID of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClientId(pub u64);

/// The serial number of a client's write, starting at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Serial(pub u64);

/// Each client's latest write and its answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sessions<A> {
    /// Sorted by client. A list is faster to clone than a tree.
    latest: Vec<(ClientId, Serial, A)>,
}

/// The result of a client's write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome<A> {
    /// The write has just been applied, with this answer.
    Done(A),
    /// The write had already been applied, with this answer.
    Repeated(A),
    /// A later write from this client has been applied, so the client is no longer waiting for this one.
    Stale,
}

impl<A> Default for Sessions<A> {
    fn default() -> Self {
        Sessions { latest: Vec::new() }
    }
}

impl<A: Clone> Sessions<A> {
    /// Applies a client's write with `apply`, unless it has been applied before. Call this in log order.
    ///
    /// ```
    /// use raft_core::Rules;
    /// use raft_core::session::{ClientId, Outcome, Serial, Sessions};
    ///
    /// let mut sessions = Sessions::default();
    /// let mut counter = 0;
    /// let mut add = |serial| {
    ///     sessions.once(Rules::ALL, ClientId(1), Serial(serial), || {
    ///         counter += 1;
    ///         counter
    ///     })
    /// };
    /// assert_eq!(add(1), Outcome::Done(1));
    /// assert_eq!(add(1), Outcome::Repeated(1));
    /// assert_eq!(add(2), Outcome::Done(2));
    /// assert_eq!(add(1), Outcome::Stale);
    /// ```
    pub fn once(&mut self, rules: Rules, client: ClientId, serial: Serial, apply: impl FnOnce() -> A) -> Outcome<A> {
        if rules.has(Rule::DeduplicateRetries)
            && let Some((latest, answer)) = self.latest(client)
        {
            if latest == serial {
                return Outcome::Repeated(answer.clone());
            }
            if latest > serial {
                return Outcome::Stale;
            }
        }
        let answer = apply();
        self.set(client, serial, answer.clone());
        Outcome::Done(answer)
    }
}

impl<A> Sessions<A> {
    /// The client's position, or the position at which it would be inserted.
    fn find(&self, client: ClientId) -> Result<usize, usize> {
        self.latest.binary_search_by_key(&client, |(client, ..)| *client)
    }

    fn set(&mut self, client: ClientId, serial: Serial, answer: A) {
        let latest = (client, serial, answer);
        match self.find(client) {
            Ok(slot) => self.latest[slot] = latest,
            Err(slot) => self.latest.insert(slot, latest),
        }
    }

    /// A client's latest write and its answer.
    #[must_use]
    pub fn latest(&self, client: ClientId) -> Option<(Serial, &A)> {
        let (_, serial, answer) = &self.latest[self.find(client).ok()?];
        Some((*serial, answer))
    }

    /// All clients in ascending order, each with its latest write and the answer. A snapshot of the state machine must
    /// contain them. Collect the items to rebuild the sessions.
    ///
    /// ```
    /// use raft_core::Rules;
    /// use raft_core::session::{ClientId, Serial, Sessions};
    ///
    /// let mut sessions = Sessions::default();
    /// let _ = sessions.once(Rules::ALL, ClientId(7), Serial(1), || "done");
    ///
    /// let saved: Vec<_> = sessions.iter().map(|(client, serial, answer)| (client, serial, *answer)).collect();
    /// let restored: Sessions<&str> = saved.into_iter().collect();
    /// assert_eq!(restored, sessions);
    /// ```
    pub fn iter(&self) -> impl Iterator<Item = (ClientId, Serial, &A)> {
        self.latest
            .iter()
            .map(|(client, serial, answer)| (*client, *serial, answer))
    }

    /// Removes a client that will not retry any more writes. Every server must do this at the same log entry.
    pub fn forget(&mut self, client: ClientId) {
        self.latest.retain(|(other, ..)| *other != client);
    }
}

impl<A> FromIterator<(ClientId, Serial, A)> for Sessions<A> {
    /// Rebuilds sessions, for example from a snapshot.
    fn from_iter<I: IntoIterator<Item = (ClientId, Serial, A)>>(sessions: I) -> Self {
        let mut rebuilt = Sessions::default();
        rebuilt.extend(sessions);
        rebuilt
    }
}

impl<A> Extend<(ClientId, Serial, A)> for Sessions<A> {
    /// Adds clients, each with its latest write and the answer. If a client appears twice, its later write is kept.
    fn extend<I: IntoIterator<Item = (ClientId, Serial, A)>>(&mut self, sessions: I) {
        for (client, serial, answer) in sessions {
            if self.latest(client).is_none_or(|(latest, _)| latest <= serial) {
                self.set(client, serial, answer);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_later_write_of_a_client_is_kept() {
        let write = |serial| (ClientId(1), Serial(serial), serial);
        for order in [[1, 2], [2, 1]] {
            let sessions: Sessions<u64> = order.map(write).into_iter().collect();
            assert_eq!(sessions.latest(ClientId(1)), Some((Serial(2), &2)));
        }
    }
}
