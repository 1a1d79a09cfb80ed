//! Answers conditions from the counted events.
//!
//! Events are counted for each pair of servers. A query resolves roles like "the leader" in the current world, and adds
//! up the pairs that match. It reports its cost with `add_work`, so that an expensive script can be stopped.

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Index, NodeId, Term};

use super::{CountKey, Epoch, EventTally};
use crate::condition::{ClientState, EventFilter, MessageFate};
use crate::message_filter::MessageFilter;
use crate::server_selector::ServerSelector;
use raft_sim::{Server, World};

impl EventTally {
    /// How many matching events there have been on a server since the start of an epoch.
    pub(crate) fn event_count(&self, filter: &EventFilter, id: NodeId, since: Epoch, world: &World) -> usize {
        self.event_count_with_peer(filter, id, None, since, world)
    }

    /// Like [`EventTally::event_count`], but only counts the events that involve `only_peer`, if that is a server.
    pub(crate) fn event_count_with_peer(
        &self,
        filter: &EventFilter,
        id: NodeId,
        only_peer: Option<NodeId>,
        since: Epoch,
        world: &World,
    ) -> usize {
        let (event, peer) = match filter {
            EventFilter::Event(event, peer) => (event, peer),
            EventFilter::Message(fate, filter) => {
                return self.message_count(*fate, filter, id, only_peer, since, world);
            }
        };
        let counts = self.counts.get(&CountKey::Server(event.clone())).into_iter().flatten();
        let matching = counts
            .filter(|(servers, _)| servers.match_pair(id, only_peer) && selects(peer.as_ref(), servers.peer, world));
        self.sum(matching.map(|(_, count)| count.since(since)))
    }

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
        let counts = self.messages_of(fate, filter).map(|messages| &messages.counts);
        let counts = counts.into_iter().flatten();
        let matching = counts.filter(|(servers, messages)| {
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
        let counts = CountKey::of_client(client, state).and_then(|count_key| self.counts.get(&count_key));
        let counts = counts.into_iter().flatten();
        let matching = counts.filter(|(servers, _)| match state {
            ClientState::TurnedAway { by, to } => {
                selects(by.as_ref(), servers.on, world) && selects(to.as_ref(), servers.peer, world)
            }
            _ => true,
        });
        self.sum(matching.map(|(_, count)| count.since(since)))
    }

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

    /// Whether two servers have the same entries in their logs.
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
        let mut entries = one.iter_from(last_equal.next()).zip(other.iter_from(last_equal.next()));
        let first_difference = entries.find(|(mine, theirs)| {
            self.add_work(1);
            mine != theirs
        });
        *last_equal = first_difference.map_or(one.last_index(), |((index, _), _)| index.previous());
        *last_equal == one.last_index()
    }
}

/// Whether `who` selects this server. An absent selector matches everything.
fn selects(who: Option<&ServerSelector>, id: Option<NodeId>, world: &World) -> bool {
    who.is_none_or(|who| id.is_some_and(|id| who.ids(world).contains(&id)))
}
