//! Finishes disk writes and notifies the nodes.
//!
//! A write carries its server's `incarnation`, the number of times the server has started, so that a write from before
//! a crash is ignored. A message that depends on a write is *held* until that write is durable.

use std::sync::Arc;

use raft_core::{Input, NodeId};

use super::World;
use crate::event_queue::Scheduled;
use crate::server::{CrashKind, HeldMessage};
use crate::{EventId, EventKind, Observer};

impl World {
    /// Finishes a write whose time is up. It becomes durable unless the disk is stalled or the server has crashed
    /// since.
    pub(super) fn finish_write(&mut self, done: Scheduled, observer: &mut dyn Observer) {
        let Scheduled::WriteDone {
            server: id,
            incarnation,
            seq,
            issued_by,
        } = done
        else {
            unreachable!("only writes are finished")
        };
        let pos = self.position(id).expect("the server exists");
        let server = &mut self.servers[pos];
        if server.incarnation != incarnation || server.running.is_none() {
            return;
        }
        // A stalled disk keeps the write, which is scheduled again when the stall ends.
        let Some(done) = server.disk.hold_if_stalled(done) else {
            return;
        };
        // If a stall has just ended, the older writes that it held are still in the queue. They finish first.
        if server.disk.writes().next().is_some_and(|(oldest, ..)| oldest < seq) {
            self.queue.schedule(self.now, done);
            return;
        }
        if server.disk.take_failure() {
            let failed = self.emit(Some(issued_by), Some(id), EventKind::WriteFailed { seq }, observer);
            self.crash(id, CrashKind::FailedWrite, failed, observer);
            return self.restart_liveness();
        }

        server.disk.complete(seq);
        let event = self.emit(Some(issued_by), Some(id), EventKind::WriteDurable { seq }, observer);
        let running = self.servers[pos].running.as_mut().expect("the server is running");
        // Only a paused server has a backlog. Its disk keeps working, but its node is not told until it resumes.
        match &mut running.backlog {
            Some(backlog) => backlog.push(Arc::new(Scheduled::WriteNoticed {
                server: id,
                incarnation,
                event,
            })),
            None => self.notify_persisted(id, incarnation, event, observer),
        }
    }

    /// Tells a node which of its writes are durable, and sends the messages that were waiting for them.
    pub(super) fn notify_persisted(
        &mut self,
        server: NodeId,
        incarnation: u64,
        event: EventId,
        observer: &mut dyn Observer,
    ) {
        let pos = self.position(server).expect("the server exists");
        if self.servers[pos].incarnation != incarnation || self.servers[pos].running.is_none() {
            return;
        }
        let seq = self.servers[pos].disk.durable();
        self.send_held(pos, event, observer);
        self.call_node(pos, Some(Input::Persisted { seq }), event, observer);
    }

    /// Sends the held messages whose write is durable now, oldest first.
    fn send_held(&mut self, pos: usize, cause: EventId, observer: &mut dyn Observer) {
        let server = &mut self.servers[pos];
        let Some(running) = &mut server.running else { return };
        if running.held.is_empty() {
            return;
        }
        let disk = &server.disk;
        let released: Vec<_> = running
            .held
            .extract_if(.., |held| disk.is_durable(held.after))
            .collect();
        for HeldMessage { reason, message, .. } in released {
            // Attribute the message to the decision that the node made when it created the message.
            self.reason = reason;
            self.send(Arc::unwrap_or_clone(message), cause, observer);
        }
        self.reason = None;
    }
}
