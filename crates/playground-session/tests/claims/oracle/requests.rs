//! What the oracle knows about the clients' requests. A write is identified by its label, such as `x=1`.
//!
//! An attempt is one sending of a request to a server. Each retry adds another. A call is the simulator's name for
//! the request that a client is waiting for.

use raft_core::{NodeId, Reason};
use raft_sim::{ClientId, EventKind, Operation, RetryReason, kv};

use super::{Attempt, Oracle};
use crate::claims::cluster::is_write_of;

impl Oracle {
    /// The servers that a write was sent to, in order.
    pub(crate) fn servers_asked(&self, write: &str) -> Vec<NodeId> {
        let request = self
            .requests
            .iter()
            .rfind(|request| is_write_of(&request.operation, write));
        request
            .iter()
            .flat_map(|request| &request.attempts)
            .map(|attempt| attempt.server)
            .collect()
    }

    /// The attempt that a client was at before the last step.
    pub(crate) fn attempt(&self, client: ClientId) -> Option<Attempt> {
        let attempts_made = self.before.world.client(client)?.call()?.tries as usize;
        let request = self.requests.iter().rfind(|request| request.client == client)?;
        // The last step may have added a retry, so this need not be the request's last attempt.
        request.attempts.get(attempts_made - 1).copied()
    }

    pub(crate) fn latest_attempt(&self, client: ClientId) -> Option<Attempt> {
        let request = self.requests.iter().rfind(|request| request.client == client)?;
        request.attempts.last().copied()
    }

    /// Why `from` refused the attempt that a client was at before the last step.
    pub(crate) fn refusal(&self, client: ClientId, from: NodeId) -> Option<RetryReason> {
        self.attempt(client).filter(|attempt| attempt.server == from)?.refusal
    }

    /// Whether a server appended a write as leader although it already had it.
    pub(crate) fn has_appended_again(&self, server: NodeId, write: &str) -> bool {
        let copies = self.now.entries_of_write(server, write);
        // A server created an entry itself if it won the entry's term.
        let mut later_copies = copies.iter().skip(1);
        later_copies.any(|entry| self.has_won(server, entry.term))
    }

    /// Whether a client's latest call is a read of `key` that has returned `value`.
    pub(crate) fn has_read(&self, client: ClientId, key: &str, value: Option<&str>) -> bool {
        let answer = kv::Answer::Value(value.map(Into::into));
        let request = self.requests.iter().rfind(|request| request.client == client);
        request.is_some_and(|request| is_read_of(&request.operation, key) && request.answer == Some(answer))
    }

    /// Whether some client is waiting for a read of `key`, or has queued requests, which may include one.
    pub(crate) fn is_reading_key(&self, key: &str) -> bool {
        self.now.world.clients().iter().any(|client| {
            client
                .call()
                .is_some_and(|call| is_read_of(&call.operation, key) || client.queued() > 0)
        })
    }

    /// Whether some client's latest call is a read of `key` that has returned.
    pub(crate) fn has_read_key(&self, key: &str) -> bool {
        self.now.world.clients().iter().any(|client| {
            client.call().is_none()
                && client
                    .returned()
                    .is_some_and(|(_, operation)| is_read_of(operation, key))
        })
    }

    pub(crate) fn has_read_stale(&self, key: &str) -> bool {
        self.requests
            .iter()
            .any(|request| is_read_of(&request.operation, key) && request.is_stale)
    }

    /// Whether a read of a write's key overlapped that write, and both have been answered.
    pub(crate) fn has_read_during(&self, write: &str) -> bool {
        let mut requests = self.requests.iter().enumerate();
        requests.any(|(position, request)| {
            is_write_of(&request.operation, write)
                && self.requests[..request.begun_by_answer]
                    .iter()
                    .any(|read| is_read_of(&read.operation, request.operation.key()) && position < read.begun_by_answer)
        })
    }

    /// Whether a leader confirmed a read in the last step, and has heard from a majority since that read began.
    pub(crate) fn has_confirmed_read(&self, leader: NodeId) -> bool {
        let confirmed = self.step.iter().rev().find_map(|event| match event.kind {
            EventKind::Because(Reason::ReadConfirmed { id, .. }) => Some(id),
            _ => None,
        });
        let start = self
            .read_starts
            .iter()
            .rfind(|start| start.leader == leader && Some(start.id) == confirmed);
        let Some(start) = start else {
            return false;
        };
        self.now.is_quorum(leader, |voter| {
            let last_heard = self.arrivals.get(&(leader, voter));
            voter == leader || last_heard.is_some_and(|&at| at >= start.at)
        })
    }
}

fn is_read_of(operation: &Operation, key: &str) -> bool {
    matches!(operation, Operation::Read { key: read, .. } if **read == *key)
}
