//! Answers a script's questions about the past, such as "S1 sent heartbeat to S2", from the [`EventTally`].
//!
//! The tally keeps one count for each kind of event and each pair of servers: the server `on` which the event happened,
//! and its `peer`, such as a message's other end. A query resolves roles like "the leader" in the current world, and
//! adds up the pairs that match. It only counts events since the start of an [`Epoch`], a numbered stretch of history.
//!
//! Queries report their cost with `add_work`, so that an expensive script can be stopped.

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Index, NodeId, Term};

use super::{CountKey, Epoch, EventServers, EventTally};
use crate::condition::{ClientState, EventFilter};
use crate::message_filter::{MessageFate, MessageFilter};
use crate::server_selector::ServerSelector;
use raft_sim::{Server, World};

impl EventTally {
    /// How many matching events there have been on a server since the start of an epoch.
    pub(crate) fn event_count(&self, filter: &EventFilter, id: NodeId, since: Epoch, world: &World) -> usize {
        self.event_count_with_peer(filter, id, None, since, world)
    }

    /// Like [`EventTally::event_count`], but only counts the events that involve `only_peer`, if it is given.
    pub(crate) fn event_count_with_peer(
        &self,
        filter: &EventFilter,
        id: NodeId,
        only_peer: Option<NodeId>,
        since: Epoch,
        world: &World,
    ) -> usize {
        match filter {
            EventFilter::Event(event, peers) => {
                let key = CountKey::Server(event.clone());
                self.sum_counts(&key, since, |servers| {
                    servers.match_pair(id, only_peer) && selects(peers.as_ref(), servers.peer, world)
                })
            }
            EventFilter::Message(fate, filter) => self.message_count(*fate, filter, id, only_peer, since, world),
        }
    }

    /// How many matching messages the server `id` has sent, received or missed, depending on `fate`.
    fn message_count(
        &self,
        fate: MessageFate,
        filter: &MessageFilter,
        id: NodeId,
        only_peer: Option<NodeId>,
        since: Epoch,
        world: &World,
    ) -> usize {
        let filter_for_server = match fate {
            MessageFate::Sent => filter.clone().sent_by(ServerSelector::Server(id)),
            MessageFate::Received | MessageFate::Missed => filter.clone().received_by(ServerSelector::Server(id)),
        };
        let Some(watched) = self.messages_of(fate, filter) else {
            return 0;
        };
        // The messages in one count all have the same sender and receiver, so it is enough to test the first.
        let matching = watched.counts.iter().filter(|(servers, messages)| {
            servers.match_pair(id, only_peer) && filter_for_server.matches(&messages.first, world)
        });
        self.sum(matching.map(|(_, messages)| messages.count.since(since)))
    }

    /// How many matching events there have been at a client since the start of an epoch.
    pub(crate) fn client_event_count(
        &self,
        client: ClientId,
        state: &ClientState,
        since: Epoch,
        world: &World,
    ) -> usize {
        // A state that is not an event, such as "waits", has no count.
        let Some(key) = CountKey::of_client(client, state) else {
            return 0;
        };
        self.sum_counts(&key, since, |servers| match state {
            // Only a refusal involves servers: the one that refused, and the leader that it named.
            ClientState::TurnedAway { by, to } => {
                selects(by.as_ref(), servers.on, world) && selects(to.as_ref(), servers.peer, world)
            }
            _ => true,
        })
    }

    /// Adds up one kind of event over the pairs of servers that `is_selected` accepts.
    fn sum_counts(&self, key: &CountKey, since: Epoch, is_selected: impl Fn(EventServers) -> bool) -> usize {
        let Some(counts) = self.counts.get(key) else {
            return 0;
        };
        let matching = counts.iter().filter(|(servers, _)| is_selected(**servers));
        self.sum(matching.map(|(_, count)| count.since(since)))
    }

    /// Adds up counts and reports one unit of work for each.
    fn sum(&self, counts: impl Iterator<Item = u64>) -> usize {
        let total: u64 = counts.inspect(|_| self.add_work(1)).sum();
        usize::try_from(total).unwrap_or(usize::MAX)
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

/// Whether `who` selects this server. An absent selector matches everything.
fn selects(who: Option<&ServerSelector>, id: Option<NodeId>, world: &World) -> bool {
    who.is_none_or(|who| id.is_some_and(|id| who.ids(world).contains(&id)))
}
