//! Commands that change links, or the messages in flight on them. A link leads from one server to another, in one
//! direction.

use raft_core::NodeId;

use crate::network::draw_latency;
use crate::{Config, EventId, InFlight, Links, MessageId, NetworkConfig, Observer, Packet, Server, World};

impl World {
    /// Cuts links and drops the messages in flight on them.
    pub(super) fn cut(
        &mut self,
        links: impl IntoIterator<Item = (NodeId, NodeId)>,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        for (from, to) in links {
            if is_link(from, to) {
                self.network.cut(from, to);
                let is_on_link = |in_flight: &InFlight| match &in_flight.packet {
                    Packet::Raft(message) => (message.from, message.to) == (from, to),
                    Packet::Request(_) | Packet::Reply(_) => false,
                };
                self.drop_in_flight(is_on_link, cause, observer);
            }
        }
    }

    /// Replaces all current cuts with cuts between the groups.
    pub(super) fn partition(&mut self, groups: &[Vec<NodeId>], cause: EventId, observer: &mut dyn Observer) {
        self.network.heal_all();
        self.network.set_groups(Some(groups));
        let ids: Vec<NodeId> = self.servers.iter().map(Server::id).collect();
        let links = ids.iter().flat_map(|&a| ids.iter().map(move |&b| (a, b)));
        let between_groups: Vec<_> = links.filter(|&(a, b)| self.network.are_partitioned(a, b)).collect();
        self.cut(between_groups, cause, observer);
    }

    pub(super) fn set_links(&mut self, on: Links, change: impl Fn(&mut NetworkConfig)) {
        let exists = match on {
            Links::All => true,
            Links::One { from, to } => is_link(from, to),
        };
        if exists {
            self.network.set(on, change);
        }
    }

    /// Immediately drops every message in flight that `matches`.
    pub(super) fn drop_in_flight(
        &mut self,
        matches: impl Fn(&InFlight) -> bool,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        for dropped in self.queue.remove_in_flight(matches) {
            // `handle_arrival` reports the loss with `sent_by` as its cause, which here is the command.
            self.handle_arrival(
                InFlight {
                    lost: true,
                    sent_by: cause,
                    ..dropped
                },
                observer,
            );
        }
    }

    pub(super) fn delay(&mut self, message: MessageId, by_us: u64) {
        for late in self.queue.remove_in_flight(|in_flight| in_flight.id == message) {
            self.schedule_arrival(InFlight {
                arrives_at: late.arrives_at.after_us(by_us),
                ..late
            });
        }
    }

    pub(super) fn duplicate_in_flight(&mut self, message: MessageId, cause: EventId, observer: &mut dyn Observer) {
        let Some(original) = self.in_flight().find(|in_flight| in_flight.id == message).cloned() else {
            return;
        };
        let (link, is_cut) = self.network.route(&original.packet);
        let takes_us = draw_latency(link, &mut self.random);
        self.duplicate(&original, takes_us, is_cut, cause, observer);
    }
}

/// Whether a link between these IDs is possible, even if the servers have not been added yet.
fn is_link(from: NodeId, to: NodeId) -> bool {
    let can_exist = |id: NodeId| (1..=Config::SERVERS_MAX).contains(&id.0);
    from != to && can_exist(from) && can_exist(to)
}
