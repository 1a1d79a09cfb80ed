//! Checks that nobody waits for an answer that a server could give. Unlike the [other guarantees](crate::liveness),
//! these hold even without a working majority:
//!
//! - A leader that steps down answers its waiting writers in the same step.
//! - A large write does not starve. A leader refuses writes when its *backlog* of uncommitted bytes is too large, but
//!   it must not keep refusing one write while it accepts smaller ones, which *overtake* it.
//! - No leader loses its quorum while a follower accepts its entries and answers nothing, however slow that follower's
//!   disk is.
//! - When the members change, the leader answers every read that a majority of the new members has already confirmed.
//!
//! The caller passes every event to `record`, which tracks the waiting writes and the silent followers, and calls
//! `check` after every step.

use std::collections::BTreeMap;

use raft_core::{Command as _, Node, Reason, Refusal, Rules};
use raft_sim::{ClientId, Event, EventId, EventKind, Instant, NodeId, Operation, RetryReason, Serial, World, kv};

/// A violation of one of the module's four guarantees, in the same order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NeedlessWait {
    ForFormerLeader,
    BehindSmallerWrites,
    ForSlowDisk,
    ForFormerMembers,
}

impl NeedlessWait {
    /// The wait as a clause of a sentence.
    pub fn describe(self) -> &'static str {
        match self {
            NeedlessWait::ForFormerLeader => "a former leader kept a writer waiting",
            NeedlessWait::BehindSmallerWrites => "smaller writes repeatedly overtook a refused write",
            NeedlessWait::ForSlowDisk => {
                "a leader lost its quorum while a follower's replies were waiting for its disk"
            }
            NeedlessWait::ForFormerMembers => "a read kept waiting although a majority of the new members had answered",
        }
    }
}

/// How often smaller writes may overtake a write that is refused although the backlog is below its limit.
const OVERTAKEN_MAX: usize = 2;

#[derive(Clone, Debug, Default)]
pub(crate) struct WaitChecker {
    /// The write that each client is waiting for.
    writes: BTreeMap<ClientId, WaitingWrite>,
    /// The latest request that arrived. A proposal names only the event that caused it, so this identifies its client.
    last_request: Option<Delivery>,
    /// The followers that have accepted entries since they last sent a message.
    silences: BTreeMap<NodeId, Silence>,
    /// Whether a leader has lost its quorum since the last check.
    has_lost_quorum: bool,
    /// The server whose configuration has just changed.
    reconfigured: Option<NodeId>,
}

#[derive(Clone, Copy, Debug)]
struct Delivery {
    event: EventId,
    client: ClientId,
    serial: Serial,
}

/// A period in which a follower has accepted entries but sent nothing.
#[derive(Clone, Debug)]
struct Silence {
    first_accepted_at: Instant,
    last_accepted_at: Instant,
}

#[derive(Clone, Debug)]
struct WaitingWrite {
    serial: Serial,
    bytes: u64,
    /// The server that has appended it and not answered yet.
    appended_by: Option<NodeId>,
    refusals: Option<Refusals>,
}

/// The refusals of a write by one leader, since that leader last accepted a write of at least this size.
#[derive(Clone, Debug)]
struct Refusals {
    leader: NodeId,
    /// Whether the leader has accepted a smaller write since the last refusal.
    is_overtaken: bool,
    /// The uncommitted bytes at each refusal that came after a smaller write.
    backlogs: Vec<u64>,
}

impl WaitChecker {
    pub(crate) fn record(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Called {
                client,
                serial,
                operation,
            } => self.record_call(*client, *serial, operation),
            EventKind::Returned { client, .. } => {
                self.writes.remove(client);
            }
            &EventKind::RequestDelivered { client, serial, .. } => {
                self.last_request = Some(Delivery {
                    event: event.id,
                    client,
                    serial,
                });
            }
            EventKind::Because(Reason::QuorumLost { .. }) => self.has_lost_quorum = true,
            EventKind::Because(Reason::ConfigurationInForce { .. }) => self.reconfigured = event.server,
            _ => {
                if let Some(server) = event.server {
                    self.record_on_server(server, event);
                }
            }
        }
    }

    fn record_on_server(&mut self, server: NodeId, event: &Event) {
        match &event.kind {
            EventKind::Proposed { .. } => self.record_proposal(server, event.cause),
            EventKind::Answered {
                client, serial, result, ..
            } => {
                if let Some(write) = self.writes.get_mut(client).filter(|write| write.serial == *serial) {
                    write.record_answer(server, result);
                }
            }
            EventKind::Sent { .. } => {
                self.silences.remove(&server);
            }
            EventKind::Started { .. } | EventKind::Because(Reason::Elected { .. }) => self.reset_server(server),
            EventKind::Because(Reason::EntriesAccepted { appended: 1.., .. }) => self.extend_silence(server, event.at),
            _ => (),
        }
    }

    /// Forgets the answers that a server owed before it started or was elected. All refusal counts start over too.
    fn reset_server(&mut self, server: NodeId) {
        self.silences.remove(&server);
        for write in self.writes.values_mut() {
            write.appended_by.take_if(|by| *by == server);
            write.refusals = None;
        }
    }

    /// Records that a follower has accepted entries. Its silence lasts until it sends a message.
    fn extend_silence(&mut self, follower: NodeId, now: Instant) {
        let silence = self.silences.entry(follower).or_insert(Silence {
            first_accepted_at: now,
            last_accepted_at: now,
        });
        silence.last_accepted_at = now;
    }

    fn record_call(&mut self, client: ClientId, serial: Serial, operation: &Operation) {
        let Operation::Write(write) = operation else { return };
        let write = WaitingWrite {
            serial,
            bytes: kv::Command::new(client, serial, write.clone()).size_bytes(),
            appended_by: None,
            refusals: None,
        };
        self.writes.insert(client, write);
    }

    /// Records that a leader has appended a client's write. Ignores a proposal that the last request did not cause.
    fn record_proposal(&mut self, leader: NodeId, cause: Option<EventId>) {
        let Some(Delivery { client, serial, .. }) = self.last_request.filter(|delivery| Some(delivery.event) == cause)
        else {
            return;
        };
        let bytes = match self.writes.get_mut(&client) {
            Some(write) if write.serial == serial => {
                write.appended_by = Some(leader);
                write.bytes
            }
            // The late retry of an earlier call has an unknown size. Treat it as the largest, so that it overtakes
            // no other write.
            _ => u64::MAX,
        };
        self.mark_overtaken_writes(leader, bytes);
    }

    /// Updates the writes that `leader` has refused, now that it has accepted one of `accepted_bytes`. Larger writes
    /// have been overtaken. The others were not passed over because of their size, so their counts start over.
    fn mark_overtaken_writes(&mut self, leader: NodeId, accepted_bytes: u64) {
        for write in self.writes.values_mut() {
            if let Some(refusals) = &mut write.refusals
                && refusals.leader == leader
            {
                if write.bytes > accepted_bytes {
                    refusals.is_overtaken = true;
                } else {
                    write.refusals = None;
                }
            }
        }
    }

    /// Checks the world after a step.
    pub(crate) fn check(&mut self, world: &World) -> Result<(), NeedlessWait> {
        self.check_writes(world)?;
        self.check_lost_quorum(world)?;
        self.check_reads(world)
    }

    fn check_writes(&self, world: &World) -> Result<(), NeedlessWait> {
        let settings = world.settings();
        let has_stepped_down = |id| world.node_of(id).is_some_and(|node| node.leader_state().is_none());
        for write in self.writes.values() {
            if world.config().former_leaders_answer && write.appended_by.is_some_and(has_stepped_down) {
                return Err(NeedlessWait::ForFormerLeader);
            }
            if write.times_overtaken(settings.uncommitted_bytes_max) > OVERTAKEN_MAX {
                return Err(NeedlessWait::BehindSmallerWrites);
            }
        }

        Ok(())
    }

    fn check_lost_quorum(&mut self, world: &World) -> Result<(), NeedlessWait> {
        let has_lost_quorum = std::mem::take(&mut self.has_lost_quorum);
        let mut silences = self.silences.iter();
        if has_lost_quorum && silences.any(|(&id, silence)| silence.is_needless(id, world)) {
            return Err(NeedlessWait::ForSlowDisk);
        }

        Ok(())
    }

    fn check_reads(&mut self, world: &World) -> Result<(), NeedlessWait> {
        let reconfigured = self.reconfigured.take().and_then(|id| world.node_of(id));
        if reconfigured.is_some_and(holds_confirmed_read) {
            return Err(NeedlessWait::ForFormerMembers);
        }
        Ok(())
    }
}

impl Silence {
    /// Whether the follower has been silent for two heartbeat intervals although it can answer, which it can once its
    /// term is durable.
    fn is_needless(&self, follower: NodeId, world: &World) -> bool {
        let silent_us = self.last_accepted_at.since_us(self.first_accepted_at);
        if silent_us < 2 * world.settings().heartbeat_interval_us {
            return false;
        }
        let durable_term = world
            .server(follower)
            .map(|server| server.disk().stable().hard_state.current_term);
        world.node_of(follower).map(Node::current_term) == durable_term
    }
}

/// Whether a leader's oldest read is waiting even though a majority has answered its round of heartbeats.
fn holds_confirmed_read(node: &Node<kv::Command>) -> bool {
    let Some(leader) = node.leader_state() else {
        return false;
    };
    let Some(read) = leader.reads.front() else {
        return false;
    };
    let has_answered = |id| {
        let peer = leader.progress.get(id);
        id == node.id() || peer.is_some_and(|peer| peer.acked_round >= read.round)
    };
    node.configuration().is_quorum(Rules::ALL, has_answered)
}

impl WaitingWrite {
    /// How often the write was overtaken and then refused again. Refusals with a full backlog do not count.
    fn times_overtaken(&self, backlog_max: u64) -> usize {
        let Some(refusals) = &self.refusals else { return 0 };
        refusals.backlogs.iter().filter(|&&bytes| bytes < backlog_max).count()
    }

    /// Records that `server` no longer owes an answer, and tracks the answer if it is a refusal due to the backlog.
    fn record_answer(&mut self, server: NodeId, result: &Result<kv::Answer, RetryReason>) {
        self.appended_by.take_if(|by| *by == server);
        let Err(RetryReason::Refused(Refusal::TooMuchUncommitted { bytes })) = *result else {
            return;
        };

        // A refusal by a different leader starts the count over.
        self.refusals.take_if(|refusals| refusals.leader != server);
        let refusals = self.refusals.get_or_insert_with(|| Refusals {
            leader: server,
            is_overtaken: false,
            backlogs: Vec::new(),
        });
        if refusals.is_overtaken {
            refusals.is_overtaken = false;
            refusals.backlogs.push(bytes);
        }
    }
}
