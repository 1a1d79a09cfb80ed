//! How a server handles a client's request: it passes the request to its Raft node and replies with the result.
//!
//! A write waits in the server's `writes` until an entry is applied at its index, and a read waits in `reads` until the
//! node confirms or refuses it. Throughout, `pos` is the server's position in `World::servers`.

use raft_core::session::{ClientId, Serial};
use raft_core::{Index, Input, Node, ReadId, Refusal, Term};

use super::{InputCause, World};
use crate::client::{Operation, Reply, Request, RetryReason};
use crate::server::{WaitingRead, WaitingWrite};
use crate::{EventId, EventKind, Observer, Packet, kv};

impl World {
    /// Proposes a write or starts a read. `delivered` is the event in which the request arrived.
    pub(super) fn handle_request(
        &mut self,
        pos: usize,
        request: Request,
        delivered: EventId,
        observer: &mut dyn Observer,
    ) {
        let Request {
            client,
            serial,
            operation,
            ..
        } = request;
        let input = match operation {
            Operation::Write(write) => Input::Propose(kv::Command::new(client, serial, write)),
            Operation::Read { key, mode } => {
                self.reads += 1;
                let id = ReadId(self.reads);
                let running = self.servers[pos].running.as_mut().expect("the server is running");
                running.reads.push(WaitingRead {
                    id,
                    key,
                    client,
                    serial,
                });
                Input::Read { id, mode }
            }
        };
        let cause = InputCause {
            request: Some((client, serial)),
            ..delivered.into()
        };
        self.call_node(pos, Some(input), cause, observer);
    }

    /// Records that a client is waiting for the entry at this index to be applied.
    pub(super) fn await_write(&mut self, pos: usize, index: Index, term: Term, request: Option<(ClientId, Serial)>) {
        let running = self.servers[pos].running.as_mut().expect("the server is running");
        if let Some((client, serial)) = request {
            running.writes.push(WaitingWrite {
                index,
                term,
                client,
                serial,
            });
        }
    }

    /// Answers the client that is waiting for the entry just applied at `index`. If the entry is from a different term,
    /// the client's write was lost, and the client is told to retry with the leader.
    pub(super) fn answer_write(
        &mut self,
        pos: usize,
        index: Index,
        term: Term,
        answer: Option<&kv::Answer>,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let running = self.servers[pos].running.as_mut().expect("the server is running");
        if running.writes.is_empty() {
            return;
        }
        let leader = running.node.leader();
        // Writes at earlier indexes can no longer be answered, so they are dropped without a reply.
        let answered: Vec<_> = running
            .writes
            .extract_if(.., |write| write.index <= index)
            .filter(|write| write.index == index)
            .collect();
        for write in answered {
            let WaitingWrite { client, serial, .. } = write;
            if write.term != term {
                let lost = Err(RetryReason::Refused(Refusal::NotLeader { leader }));
                self.reply(pos, client, serial, lost, cause, observer);
            } else if let Some(answer) = answer {
                let event = self.reply(pos, client, serial, Ok(answer.clone()), cause, observer);
                self.check_properties(event, observer, |properties, servers, found| {
                    properties.write_acknowledged(&servers[pos], index, client, serial, found);
                });
            }
        }
    }

    /// After a leader steps down, tells the clients that are waiting for its entries to retry.
    pub(super) fn release_writers(&mut self, pos: usize, cause: EventId, observer: &mut dyn Observer) {
        let running = self.servers[pos].running.as_mut().expect("the server is running");
        if running.node.leader_state().is_some() || !self.config.former_leaders_answer {
            return;
        }
        let leader = running.node.leader();
        for WaitingWrite { client, serial, .. } in std::mem::take(&mut running.writes) {
            let unknown = Err(RetryReason::OutcomeUnknown { leader });
            self.reply(pos, client, serial, unknown, cause, observer);
        }
    }

    /// Answers a read that the node has confirmed or refused.
    pub(super) fn answer_read(
        &mut self,
        pos: usize,
        id: ReadId,
        ready: Result<(), Refusal>,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let running = self.servers[pos].running.as_mut().expect("the server is running");
        let Some(read_pos) = running.reads.iter().position(|read| read.id == id) else {
            return;
        };
        let WaitingRead {
            key, client, serial, ..
        } = running.reads.remove(read_pos);
        let result = ready.map(|()| kv::Answer::Value(running.state.get(&key).cloned()));
        self.reply(
            pos,
            client,
            serial,
            result.map_err(RetryReason::Refused),
            cause,
            observer,
        );
    }

    /// Sends a reply to a client. Returns the `Answered` event.
    pub(super) fn reply(
        &mut self,
        pos: usize,
        client: ClientId,
        serial: Serial,
        result: Result<kv::Answer, RetryReason>,
        cause: EventId,
        observer: &mut dyn Observer,
    ) -> EventId {
        let server = &self.servers[pos];
        let from = server.id();
        let applied = server.node().map_or(Index(0), Node::commit_index);
        let message = self.next_message_id();
        let answered = EventKind::Answered {
            message,
            client,
            serial,
            result: result.clone(),
        };
        let sent_by = self.emit(Some(cause), Some(from), answered, observer);
        let reply = Reply {
            from,
            client,
            serial,
            result,
            applied,
        };
        self.transmit(message, Packet::Reply(reply), sent_by, observer);
        sent_by
    }
}
