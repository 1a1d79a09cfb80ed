//! The simulation's event queue: message arrivals, finished disk writes and client timeouts, ordered by time.
//!
//! Raft timers are not queued. Instead, the world asks each node for its next deadline.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use raft_core::session::{ClientId, Serial};
use raft_core::{Instant, NodeId, Seq};

use crate::ids::EventId;
use crate::packet::InFlight;

/// Events ordered by time. Events in the same microsecond come out in the order in which they were scheduled.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventQueue {
    /// How many events have ever been scheduled.
    scheduled: u64,
    heap: BinaryHeap<Reverse<Key>>,
    /// Events are large, so they stay here and the heap moves only their keys.
    slots: Vec<Option<Scheduled>>,
    free_slots: Vec<usize>,
}

/// An event's place in the queue. Keys compare by time first, and then by sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    at: Instant,
    sequence: u64,
    slot: usize,
}

/// An event that is scheduled to happen.
#[derive(Clone, Debug)]
pub(crate) enum Scheduled {
    /// A message arrives, or the network loses it.
    Arrival(InFlight),
    /// A disk write finishes, unless the server has crashed since. `incarnation` is the server's start count when it
    /// issued the write, which reveals a restart in between.
    WriteDone {
        server: NodeId,
        incarnation: u64,
        seq: Seq,
        issued_by: EventId,
    },
    /// A resumed server's node learns which writes became durable while it was paused.
    WriteNoticed {
        server: NodeId,
        incarnation: u64,
        event: EventId,
    },
    /// A workload client starts its next call.
    WorkloadCall(ClientId),
    /// A client's request times out.
    RequestTimeout(RequestTimeout),
}

/// The timeout for one attempt at a client's call.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RequestTimeout {
    pub(crate) client: ClientId,
    pub(crate) serial: Serial,
    /// The attempt number, starting at 1.
    pub(crate) attempt: u64,
    /// The event that started the timeout.
    pub(crate) started_by: EventId,
}

impl EventQueue {
    pub(crate) fn schedule(&mut self, at: Instant, event: Scheduled) {
        self.scheduled += 1;
        let slot = self.free_slots.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() - 1
        });
        self.slots[slot] = Some(event);
        self.heap.push(Reverse(Key {
            at,
            sequence: self.scheduled,
            slot,
        }));
    }

    /// The time of the next event.
    pub(crate) fn next_at(&self) -> Option<Instant> {
        self.heap.peek().map(|Reverse(key)| key.at)
    }

    pub(crate) fn pop(&mut self) -> Option<Scheduled> {
        let Reverse(Key { slot, .. }) = self.heap.pop()?;
        self.free_slots.push(slot);
        self.slots[slot].take()
    }

    /// The messages in flight, in no particular order.
    pub(crate) fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.slots.iter().flatten().filter_map(|event| match event {
            Scheduled::Arrival(in_flight) => Some(in_flight),
            _ => None,
        })
    }

    /// Removes the messages in flight that match, and returns them in the order in which they were sent.
    pub(crate) fn remove_in_flight(&mut self, matches: impl Fn(&InFlight) -> bool) -> Vec<InFlight> {
        let mut removed = Vec::new();
        // Take each event out of its slot, and put it back unless it is a matching message.
        self.heap.retain(|&Reverse(Key { slot, .. })| {
            let event = &mut self.slots[slot];
            match event.take() {
                Some(Scheduled::Arrival(in_flight)) if matches(&in_flight) => {
                    removed.push(in_flight);
                    self.free_slots.push(slot);
                    false
                }
                other => {
                    *event = other;
                    true
                }
            }
        });
        removed.sort_unstable_by_key(|in_flight| in_flight.id);
        removed
    }
}
