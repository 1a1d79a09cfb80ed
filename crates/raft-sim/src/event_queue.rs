//! The event queue of the simulation: message arrivals, finished disk writes and client timeouts, by time.
//!
//! Raft timers are not in it: the world asks each node for its next deadline.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use raft_core::session::{ClientId, Serial};
use raft_core::{Instant, NodeId, Seq};

use crate::ids::EventId;
use crate::packet::InFlight;

/// Events by time. Events of the same microsecond come out in the order in which they were scheduled.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventQueue {
    /// How many events have ever been scheduled.
    scheduled: u64,
    heap: BinaryHeap<Key>,
    /// The events. They are large, so the heap moves only their keys.
    slots: Vec<Option<Scheduled>>,
    free_slots: Vec<usize>,
}

/// The time of an event, its number in the order of scheduling, and its slot.
type Key = Reverse<(Instant, u64, usize)>;

/// An event that is going to happen.
#[derive(Clone, Debug)]
pub(crate) enum Scheduled {
    /// A message arrives, or the network loses it.
    Arrival(InFlight),
    /// A disk write finishes, unless the server has crashed since.
    WriteDone {
        server: NodeId,
        incarnation: u64,
        seq: Seq,
        issued_by: EventId,
    },
    /// The node of a server that was paused learns which writes have become durable in the meantime.
    WriteNoticed {
        server: NodeId,
        incarnation: u64,
        event: EventId,
    },
    /// A client of the workload starts its next call.
    WorkloadCall(ClientId),
    /// A client has waited long enough for an answer.
    RequestTimeout(RequestTimeout),
}

/// The timeout of one attempt of a client's call.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RequestTimeout {
    pub(crate) client: ClientId,
    pub(crate) serial: Serial,
    /// The number of the attempt, from 1.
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
        self.heap.push(Reverse((at, self.scheduled, slot)));
    }

    /// The time of the next event.
    pub(crate) fn next_at(&self) -> Option<Instant> {
        self.heap.peek().map(|Reverse((at, ..))| *at)
    }

    pub(crate) fn pop(&mut self) -> Option<Scheduled> {
        let Reverse((_, _, slot)) = self.heap.pop()?;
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
        self.heap.retain(|&Reverse((_, _, slot))| {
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
