//! The clients' side of a call: sends requests and passes replies and timeouts to the [`Client`].
//!
//! A *call* is one operation, from its start until the client has an answer or gives up. It can take several
//! attempts, each with its own request and timeout. Timeouts are never canceled: one that belongs to an earlier attempt
//! is ignored when it expires. Throughout, `pos` is a client's position in `World::clients`.

use raft_core::NodeId;
use raft_core::session::ClientId;

use super::World;
use crate::client::{Client, LatestValue, QueuedCall, Reply, ReplyAction, Request, StartedCall};
use crate::event_queue::{RequestTimeout, Scheduled};
use crate::{Config, EventId, EventKind, InFlight, Observer, Packet, Server};

impl World {
    /// A client's position in `clients`. A client that has not made a call before is added.
    pub(super) fn client_position(&mut self, id: ClientId) -> usize {
        self.clients
            .binary_search_by_key(&id, Client::id)
            .unwrap_or_else(|pos| {
                self.clients.insert(pos, Client::new(id));
                pos
            })
    }

    /// Queues a call, which starts as soon as the client's earlier calls have returned.
    pub(super) fn enqueue_call(&mut self, client: ClientId, call: QueuedCall, observer: &mut dyn Observer) {
        if !(1..=Config::CLIENTS_MAX).contains(&client.0) {
            return;
        }
        let pos = self.client_position(client);
        self.clients[pos].enqueue(call);
        self.start_next_call(pos, observer);
    }

    /// Starts a client's next call, unless the client is still waiting for an answer.
    fn start_next_call(&mut self, pos: usize, observer: &mut dyn Observer) {
        if self.clients[pos].call().is_some() || self.clients[pos].queued() == 0 {
            return;
        }

        let fallback = match self.clients[pos].known_leader() {
            Some(leader) => leader,
            None => self.random_server(),
        };
        let Some(StartedCall { cause }) = self.clients[pos].start_call(fallback) else {
            return;
        };

        let client = self.clients[pos].id();
        let call = self.clients[pos].call().expect("a call has just started");
        let serial = call.serial;
        let operation = call.operation.clone();
        if !operation.is_linearizable() {
            let latest = LatestValue {
                index: self.applied_max,
                value: self.latest_values.get(&**operation.key()).cloned(),
            };
            self.clients[pos].remember_latest(latest);
        }
        let kind = EventKind::Called {
            client,
            serial,
            operation: operation.clone(),
        };
        let called = self.emit(cause, None, kind, observer);
        self.check_properties(called, observer, |properties, _, _| {
            properties.call_started(client, serial, &operation);
        });
        self.send_request(pos, called, observer);
    }

    /// Ends a client's current call without an answer, and starts its next one.
    pub(super) fn give_up(&mut self, client: ClientId, cause: EventId, observer: &mut dyn Observer) {
        let Ok(pos) = self.clients.binary_search_by_key(&client, Client::id) else {
            return;
        };
        let Some(serial) = self.clients[pos].give_up() else {
            return;
        };
        let gave_up = self.emit(Some(cause), None, EventKind::GaveUp { client, serial }, observer);
        self.check_properties(gave_up, observer, |properties, _, _| {
            properties.call_abandoned(client, serial);
        });
        self.start_next_call(pos, observer);
    }

    /// Sends the next attempt at the client's current call and starts its timeout.
    fn send_request(&mut self, pos: usize, cause: EventId, observer: &mut dyn Observer) {
        let Some(request) = self.clients[pos].next_request() else {
            return;
        };
        let Request { client, serial, to, .. } = request;
        let attempt = self.clients[pos].call().map_or(0, |call| call.tries);
        let message = self.next_message_id();
        let asked = EventKind::Asked {
            client,
            serial,
            message,
            to,
        };
        let sent_by = self.emit(Some(cause), None, asked, observer);
        self.transmit(message, Packet::Request(request), sent_by, observer);

        let timeout = RequestTimeout {
            client,
            serial,
            attempt,
            started_by: sent_by,
        };
        self.start_request_timeout(timeout, self.config.client_timeout_us);
    }

    fn start_request_timeout(&mut self, timeout: RequestTimeout, us: u64) {
        self.queue
            .schedule(self.now.after_us(us), Scheduled::RequestTimeout(timeout));
    }

    /// If the client is still waiting for this attempt, it asks another server.
    pub(super) fn handle_request_timeout(&mut self, timeout: RequestTimeout, observer: &mut dyn Observer) {
        let RequestTimeout {
            client,
            serial,
            attempt,
            started_by,
        } = timeout;
        let pos = self.client_position(client);
        let Some(call) = self.clients[pos].call() else { return };
        if call.serial != serial || call.tries != attempt {
            return;
        }

        let asked = call.asked;
        let turned_away_by = call.turned_away_by;
        let fallback = self.random_server_except(asked);
        self.clients[pos].handle_timeout(fallback);

        let kind = EventKind::ClientTimedOut {
            client,
            serial,
            turned_away_by,
        };
        let timed_out = self.emit(Some(started_by), None, kind, observer);
        self.send_request(pos, timed_out, observer);
    }

    /// Draws a server. If the draw is `avoided`, returns the next server in ID order, wrapping around.
    fn random_server_except(&mut self, avoided: NodeId) -> NodeId {
        let drawn = self.random_server();
        if drawn != avoided || self.servers.len() <= 1 {
            return drawn;
        }
        let next = self.servers.iter().map(Server::id).find(|&id| id > drawn);
        next.unwrap_or(self.servers[0].id())
    }

    /// Delivers a reply to its client, unless the reply is lost or the client has given up on the call.
    pub(super) fn deliver_reply(&mut self, in_flight: InFlight, observer: &mut dyn Observer) {
        let InFlight {
            id: message,
            packet,
            lost,
            sent_by,
            ..
        } = in_flight;
        let Packet::Reply(reply) = packet else {
            unreachable!("only a reply goes to a client")
        };
        let Reply {
            from,
            client,
            serial,
            applied,
            ..
        } = reply;

        let pos = self.client_position(client);
        if lost || self.clients[pos].abandoned(serial).is_some() {
            let kind = EventKind::AnswerLost {
                message,
                client,
                serial,
            };
            self.emit(Some(sent_by), Some(from), kind, observer);
            return;
        }

        let turned_away = |why| EventKind::TurnedAway {
            client,
            serial,
            from,
            why,
        };
        match self.clients[pos].handle_reply(reply) {
            ReplyAction::Ignore => (),
            ReplyAction::Return(answer, call) => {
                let stale = call.is_stale(&answer, applied);
                let kind = EventKind::Returned {
                    client,
                    serial,
                    from,
                    answer: answer.clone(),
                    stale,
                };
                let returned = self.emit(Some(sent_by), None, kind, observer);
                self.check_properties(returned, observer, |properties, _, found| {
                    properties.call_returned(returned, client, &call, from, &answer, found);
                });
                self.start_next_call(pos, observer);
            }
            ReplyAction::AskLeader(why) => {
                let refused = self.emit(Some(sent_by), None, turned_away(why), observer);
                self.send_request(pos, refused, observer);
            }
            ReplyAction::Wait(why) => {
                let refused = self.emit(Some(sent_by), None, turned_away(why), observer);
                let timeout = RequestTimeout {
                    client,
                    serial,
                    attempt: self.clients[pos].call().map_or(0, |call| call.tries),
                    started_by: refused,
                };
                self.start_request_timeout(timeout, self.retry_pause_us());
            }
        }
    }

    /// How long a client waits after a refusal that names no leader: a quarter of its timeout, but never zero.
    fn retry_pause_us(&self) -> u64 {
        let pause_us = self.config.client_timeout_us / 4 + 1;
        if self.config.former_leaders_answer {
            // However long the client's own timeout is, a new leader is expected within an election timeout.
            pause_us.min(self.settings.election_timeout_us_max)
        } else {
            pause_us
        }
    }
}
