//! The network: sends, duplicates and delivers messages.
//!
//! A message's fate is drawn when it is sent. A lost message is still queued, so that it travels halfway before
//! `handle_arrival` reports the loss.

use std::sync::Arc;

use raft_core::{Input, Message};

use super::World;
use crate::event_queue::Scheduled;
use crate::network::Network;
use crate::{EventId, EventKind, InFlight, MessageId, Observer, Packet, kv};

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
        let InFlight {
            id: message,
            packet,
            lost,
            sent_by,
            ..
        } = in_flight;
        match packet {
            Packet::Raft(content) => {
                let from = content.from;
                let kind = match (lost, receiver) {
                    (true, _) => EventKind::Lost { message, from },
                    (false, None) => EventKind::Undeliverable { message, from },
                    (false, Some(_)) => EventKind::Delivered { message, from },
                };
                let arrived = self.emit(Some(sent_by), Some(to), kind, observer);
                if let Some(pos) = receiver {
                    self.call_node(pos, Some(Input::Message(content)), arrived, observer);
                }
            }
            Packet::Request(request) => {
                let client = request.client;
                let serial = request.serial;
                let kind = match receiver {
                    Some(_) => EventKind::RequestDelivered {
                        message,
                        client,
                        serial,
                    },
                    None => EventKind::RequestLost {
                        message,
                        client,
                        serial,
                    },
                };
                let arrived = self.emit(Some(sent_by), Some(to), kind, observer);
                if let Some(pos) = receiver {
                    self.handle_request(pos, request, arrived, observer);
                }
            }
            Packet::Reply(_) => unreachable!("a reply goes to a client"),
        }
    }
}
