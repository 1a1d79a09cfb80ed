//! Answers a script's questions about the past, such as "S1 sent heartbeat to S2", from the [`EventTally`].
//!
//! The tally keeps one count for each kind of event and each pair of servers: the server `on` which the event happened,
//! and its `peer`, such as a message's other end. A query adds up the pairs that its caller selects. It only counts
//! events since the start of an [`Epoch`], a numbered stretch of history.
//!
//! Queries report their cost with `add_work`, so that an expensive script can be stopped.

use std::collections::HashMap;
use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Index, Term};

use super::{Count, CountKey, Epoch, EventServers, EventTally, Sample};
use crate::condition::{ClientState, EventFilter};
use raft_sim::{Server, World};

/// The events of one kind since the start of an epoch, on all servers.
#[derive(Clone, Copy)]
pub(crate) struct Events<'a> {
    tally: &'a EventTally,
    counts: Option<&'a HashMap<EventServers, Count>>,
    since: Epoch,
}

impl<'a> Events<'a> {
    /// For each pair of servers, how many events the whole history has, and the first few of them.
    pub(crate) fn samples(self) -> impl Iterator<Item = (EventServers, u64, &'a [Sample])> {
        let counts = self.counts.into_iter().flatten();
        counts.map(|(servers, count)| (*servers, count.since(Epoch::FIRST), &count.samples[..]))
    }

    /// Adds up the events of the selected pairs of servers, and reports one unit of work for each pair.
    pub(crate) fn count(self, is_selected: impl Fn(EventServers) -> bool) -> usize {
        let mut total = 0;
        for (servers, count) in self.counts.into_iter().flatten() {
            if is_selected(*servers) {
                self.tally.add_work(1);
                total += count.since(self.since);
            }
        }
        usize::try_from(total).unwrap_or(usize::MAX)
    }
}

impl EventTally {
    /// The events of a filter's kind, whichever servers the filter names.
    pub(crate) fn server_events(&self, filter: &EventFilter, since: Epoch) -> Events<'_> {
        let counts = match filter {
            EventFilter::Event(event, _) => self.counts.get(&CountKey::Server(event.clone())),
            EventFilter::Message(fate, filter) => self.messages_of(*fate, filter).map(|watched| &watched.counts),
        };
        Events {
            tally: self,
            counts,
            since,
        }
    }

    /// The events at a client. A state that is not an event, such as "waits", has none.
    pub(crate) fn client_events(&self, client: ClientId, state: &ClientState, since: Epoch) -> Events<'_> {
        let counts = CountKey::of_client(client, state).and_then(|key| self.counts.get(&key));
        Events {
            tally: self,
            counts,
            since,
        }
    }

    /// Where any server has logged this write, starting with the highest index.
    pub(crate) fn positions_of(&self, key: &Arc<str>, value: &Arc<str>) -> impl Iterator<Item = (Index, Term)> {
        let positions = self
            .write_positions
            .get(&(key.clone(), value.clone()))
            .into_iter()
            .flatten();
        positions.rev().copied().inspect(|_| self.add_work(1))
    }

    /// Whether a client's write was once in a log but is no longer in any. An entry in a snapshot counts as kept.
    pub(crate) fn has_write_vanished(&self, world: &World) -> bool {
        self.latest.writes.iter().flatten().any(|&(index, term)| {
            self.add_work(1);
            let mut logs = world.servers().iter().map(Server::log);
            !logs.any(|log| index < log.first_index() || log.term_at(index) == Some(term))
        })
    }

    /// Whether two servers have the same entries in their logs. A waiting script asks this after every step, so the
    /// index up to which the logs match is cached, and the next call resumes from there.
    pub(crate) fn have_same_log(&self, one: &Server, other: &Server) -> bool {
        let pair = (one.id(), other.id());
        let one = one.log();
        let other = other.log();
        // Compare the ends rather than the lengths, because one log may have been compacted further.
        if one.last_position() != other.last_position() {
            return false;
        }

        // Skip the entries that are known to be the same, and those that either log has compacted.
        let mut cache = self.logs_match_until.borrow_mut();
        let last_equal = cache.entry(pair).or_default();
        *last_equal = one.base().index.max(other.base().index).max(*last_equal);
        let start = last_equal.next();
        for ((index, entry), (_, other_entry)) in one.iter_from(start).zip(other.iter_from(start)) {
            self.add_work(1);
            if entry != other_entry {
                *last_equal = index.previous();
                return false;
            }
        }
        *last_equal = one.last_index();
        true
    }
}
