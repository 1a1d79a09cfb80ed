//! The network: sends, duplicates and delivers messages.
//!
//! A `Packet` is a Raft message, a client's request or the reply to one. Its latency, loss and duplication are drawn
//! when it is sent. A lost packet is still queued, so that it travels halfway before `handle_arrival` reports the loss.

use std::sync::Arc;

use raft_core::{Input, Message};

use super::World;
use crate::event_queue::Scheduled;
use crate::network::Network;
use crate::{EventId, EventKind, InFlight, MessageId, Observer, Packet, Request, kv};

/// Sending messages.
impl World {
    /// Sends a message from one server to another.
    pub(super) fn send(&mut self, message: Message<kv::Command>, cause: EventId, observer: &mut dyn Observer) {
        self.trace_hash.message(&message);
        let (from, to) = (message.from, message.to);
        let id = self.next_message_id();
        let sent_by = self.emit(Some(cause), Some(from), EventKind::Sent { message: id, to }, observer);
        self.transmit(id, Packet::Raft(message), sent_by, observer);
    }

    pub(super) fn next_message_id(&mut self) -> MessageId {
        self.messages += 1;
        MessageId(self.messages)
    }

    /// Puts a packet on the network, which decides immediately when it arrives, and whether it is lost or duplicated.
    pub(super) fn transmit(&mut self, id: MessageId, packet: Packet, sent_by: EventId, observer: &mut dyn Observer) {
        let (link, is_cut) = self.network.route(&packet);
        let delivery = Network::draw_delivery(link, &mut self.random);
        let in_flight = InFlight {
            id,
            origin: id,
            packet,
            sent_at: self.now,
            arrives_at: self.now.after_us(delivery.takes_us),
            lost: delivery.lost || is_cut,
            was_link_cut: is_cut,
            sent_by,
        };
        if let Some(duplicate) = delivery.duplicate {
            let lost = duplicate.lost || is_cut;
            self.duplicate(&in_flight, duplicate.takes_us, lost, sent_by, observer);
        }
        self.schedule_arrival(in_flight);
    }

    /// Sends a duplicate. It can arrive even if the original is lost.
    pub(super) fn duplicate(
        &mut self,
        of: &InFlight,
        takes_us: u64,
        lost: bool,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let message = self.next_message_id();
        let from = match &of.packet {
            Packet::Raft(message) => Some(message.from),
            Packet::Request(_) => None,
            Packet::Reply(reply) => Some(reply.from),
        };
        let duplicated = EventKind::Duplicated { message, of: of.id };
        let sent_by = self.emit(Some(cause), from, duplicated, observer);
        self.schedule_arrival(InFlight {
            id: message,
            sent_at: self.now,
            arrives_at: self.now.after_us(takes_us),
            lost,
            sent_by,
            ..of.clone()
        });
    }

    pub(super) fn schedule_arrival(&mut self, in_flight: InFlight) {
        // A lost message ends halfway to its receiver. Never schedule that in the past.
        let at = in_flight.ends_at().max(self.now);
        self.queue.schedule(at, Scheduled::Arrival(in_flight));
    }
}

/// Receiving messages.
impl World {
    /// Delivers a message to its receiver, unless the message is lost.
    pub(super) fn handle_arrival(&mut self, in_flight: InFlight, observer: &mut dyn Observer) {
        let to = match &in_flight.packet {
            Packet::Raft(message) => message.to,
            Packet::Request(request) => request.to,
            Packet::Reply(_) => return self.deliver_reply(in_flight, observer),
        };
        // The index into `self.servers`, if the server exists.
        let pos = self.position(to);
        // A paused server handles the message when it resumes.
        if let Some(pos) = pos
            && let Some(running) = &mut self.servers[pos].running
            && let Some(backlog) = &mut running.backlog
            && !in_flight.lost
        {
            return backlog.push(Arc::new(Scheduled::Arrival(in_flight)));
        }

        // The receiving server's position, or `None` if the message is lost or the server is not running.
        let receiver = pos.filter(|&pos| !in_flight.lost && self.servers[pos].running.is_some());
        let kind = arrival_event(&in_flight, receiver.is_some());
        let arrived = self.emit(Some(in_flight.sent_by), Some(to), kind, observer);
        let Some(pos) = receiver else { return };
        match in_flight.packet {
            Packet::Raft(message) => {
                self.call_node(pos, Some(Input::Message(message)), arrived, observer);
            }
            Packet::Request(request) => {
                self.handle_request(pos, request, arrived, observer);
            }
            Packet::Reply(_) => unreachable!("a reply goes to a client"),
        }
    }
}

/// The event that reports what happened to a packet for a server. For a client's request, it does not distinguish a
/// loss in the network from a server that is down.
fn arrival_event(in_flight: &InFlight, is_delivered: bool) -> EventKind {
    let message = in_flight.id;
    match in_flight.packet {
        Packet::Raft(Message { from, .. }) if is_delivered => EventKind::Delivered { message, from },
        Packet::Raft(Message { from, .. }) if in_flight.lost => EventKind::Lost { message, from },
        Packet::Raft(Message { from, .. }) => EventKind::Undeliverable { message, from },
        Packet::Request(Request { client, serial, .. }) if is_delivered => EventKind::RequestDelivered {
            message,
            client,
            serial,
        },
        Packet::Request(Request { client, serial, .. }) => EventKind::RequestLost {
            message,
            client,
            serial,
        },
        Packet::Reply(_) => unreachable!("a reply goes to a client"),
    }
}
