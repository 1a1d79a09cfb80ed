//! The workload: clients that make *calls* (reads and writes) automatically, at regular intervals.

use raft_core::NodeId;
use raft_core::session::ClientId;

use super::World;
use crate::client::{Operation, QueuedCall};
use crate::event_queue::Scheduled;
use crate::{Observer, Server, Workload, kv};

const KEYS: [&str; 8] = ["a", "b", "c", "d", "e", "f", "g", "h"];

impl World {
    /// Schedules each client's first call, spreading the calls over one interval.
    pub(super) fn start_workload(&mut self) {
        let Some(workload) = &self.config.workload else { return };
        let clients = workload.clients;
        let interval_us = workload.interval_us;
        for client in 1..=clients {
            // The division comes first so that the product cannot overflow.
            let first_us = interval_us / clients * client;
            let first_at = self.now.after_us(first_us.max(1));
            self.queue.schedule(first_at, Scheduled::WorkloadCall(ClientId(client)));
        }
    }

    /// Starts a call, unless the client is still waiting for an answer, and schedules the next one.
    pub(super) fn start_workload_call(&mut self, client: ClientId, observer: &mut dyn Observer) {
        if self.is_workload_stopped {
            return;
        }
        let workload = self.config.workload.clone().expect("only a workload schedules calls");
        let next_at = self.now.after_us(workload.interval_us);
        self.queue.schedule(next_at, Scheduled::WorkloadCall(client));

        let pos = self.client_position(client);
        if self.clients[pos].call().is_some() {
            return;
        }
        let call = QueuedCall {
            to: None,
            operation: self.draw_operation(&workload),
            cause: None,
        };
        self.enqueue_call(client, call, observer);
    }

    /// Chooses a read, a compare-and-set or a put, in the workload's proportions. Every write has a unique value.
    fn draw_operation(&mut self, workload: &Workload) -> Operation {
        self.workload_calls += 1;
        // A single client cycles through the keys. Several clients choose them at random.
        let key_index = if workload.clients == 1 {
            self.workload_calls % workload.keys
        } else {
            self.random.between(0, workload.keys - 1)
        };
        let key = usize::try_from(key_index).map_or(KEYS[0], |index| KEYS[index]).into();
        let value = self.workload_calls.to_string().into();

        // With 30% reads and 10% compare-and-sets, a roll of 0..30 reads, 30..40 compares and sets, and the rest puts.
        let roll = if workload.reads_percent + workload.compare_and_sets_percent > 0 {
            self.random.between(0, 99)
        } else {
            // A workload of only puts uses up no random number. This roll is beyond both ranges.
            100
        };
        if roll < workload.reads_percent {
            let mode = workload.read_mode;
            Operation::Read { key, mode }
        } else if roll < workload.reads_percent + workload.compare_and_sets_percent {
            // Expect the value that some server currently has, so that the comparison often succeeds.
            let server = self.random_server();
            let state = self.server(server).and_then(Server::state);
            let expected = state.and_then(|state| state.get(&key)).cloned();
            Operation::Write(kv::Write::CompareAndSet { key, expected, value })
        } else {
            Operation::Write(kv::Write::Put { key, value })
        }
    }

    pub(super) fn random_server(&mut self) -> NodeId {
        let last = self.servers.len() as u64 - 1;
        let pos = usize::try_from(self.random.between(0, last)).unwrap_or(0);
        self.servers[pos].id()
    }
}
