//! Commands: everything that can be done to a cluster from outside. A recording stores each command with its moment.

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Change, NodeId, ReadMode, Rule, Settings};

use crate::client::Operation;
use crate::{DiskConfig, MessageId, kv};

/// A change to the cluster from outside.
///
/// A command that does not apply has no effect. Examples are crashing a server that is down, naming a server that does
/// not exist, and passing invalid settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "most fields are explained by their names")]
pub enum Command {
    /// Crashes a server. It loses everything that is not durable.
    Crash { server: NodeId },
    /// Crashes a server in the middle of a disk write, so that only the first part of the write reaches the disk; see
    /// [`Disk`](crate::Disk). If no write is in progress, this is an ordinary crash.
    CrashWhileWriting { server: NodeId },
    /// Restarts a crashed server from its disk.
    Restart { server: NodeId },
    /// Pauses a server, as a long garbage collection would. Messages to it queue up, and its clock keeps running.
    Pause { server: NodeId },
    /// Resumes a paused server. It handles everything that has arrived in the meantime.
    Resume { server: NodeId },
    /// Changes the drift of a server's clock.
    SetDrift {
        server: NodeId,
        /// The drift in parts per million, from -900,000 to 9,000,000. A positive drift makes the clock run fast.
        ppm: i64,
    },
    /// Sets a server's clock forward or back.
    SetClock {
        server: NodeId,
        /// The offset in microseconds. A negative value sets the clock back, although Raft assumes that this never
        /// happens.
        by_us: i64,
    },
    /// Moves a server's clock forward so that its next timer expires now. For a candidate, that is the election timer.
    TimeOut { server: NodeId },
    /// Changes how long a disk write takes.
    SetDisk {
        /// The server to change, or `None` for all servers.
        server: Option<NodeId>,
        disk: DiskConfig,
    },
    /// Stalls a server's disk: no write becomes durable.
    StallDisk { server: NodeId },
    /// Lets a stalled disk continue.
    UnstallDisk { server: NodeId },
    /// Makes a server's next disk write fail. The server then stops, because it cannot know what is on its disk.
    FailWrite { server: NodeId },
    /// Erases a server's disk, so that it has to start from nothing. A running server crashes.
    EraseDisk { server: NodeId },
    /// Makes a server take a snapshot of its state machine and compact its log.
    TakeSnapshot { server: NodeId },
    /// Cuts the link between two servers in one direction. Messages in flight on the link are lost. Links can be
    /// changed before their servers are added.
    Cut { from: NodeId, to: NodeId },
    /// Restores the link between two servers in one direction.
    Heal { from: NodeId, to: NodeId },
    /// Partitions the network, so that only servers in the same group can reach each other. A server that is in no
    /// group is isolated.
    Partition { groups: Vec<Vec<NodeId>> },
    /// Restores all links.
    HealAll,
    /// Changes how long messages take.
    SetLatency {
        on: Links,
        /// The minimum latency, in microseconds.
        us_min: u64,
        /// The maximum latency, in microseconds. It must be at least `us_min`.
        us_max: u64,
    },
    /// Sets the rate at which messages are lost.
    SetLoss {
        on: Links,
        /// The loss rate in parts per million. Values above a million count as a million.
        ppm: u64,
    },
    /// Sets the rate at which messages are duplicated.
    SetDuplication {
        on: Links,
        /// The duplication rate in parts per million. Values above a million count as a million.
        ppm: u64,
    },
    /// Sets the rate at which messages are delayed by up to ten times the maximum latency, and so arrive out of order.
    SetReordering {
        on: Links,
        /// The reordering rate in parts per million. Values above a million count as a million.
        ppm: u64,
    },
    /// Drops a message in flight.
    Drop { message: MessageId },
    /// Delays a message in flight.
    Delay {
        message: MessageId,
        /// The extra delay, in microseconds.
        by_us: u64,
    },
    /// Duplicates a message in flight. The duplicate has its own latency.
    Duplicate { message: MessageId },
    /// Has a client make a call as soon as its earlier calls have returned.
    Ask {
        /// The client, from 1 to [`Config::CLIENTS_MAX`](crate::Config::CLIENTS_MAX).
        client: ClientId,
        /// The server to ask first, or `None` for the one that the client believes to be the leader.
        to: Option<NodeId>,
        operation: Operation,
    },
    /// Stops the [workload](crate::Workload) for good. Its clients finish their open calls and start no new ones.
    StopWorkload,
    /// A client stops waiting for its current call and no longer retries it. A write can still take effect, but any
    /// reply to it is lost.
    GiveUp { client: ClientId },
    /// Asks the leader to change the membership. A server that does not exist yet is created with an empty disk.
    ChangeMembers { change: Change },
    /// Asks this server to change the membership, whether or not it is the leader. A server that is down or paused does
    /// nothing.
    ChangeMembersAt { server: NodeId, change: Change },
    /// Asks the leader to transfer leadership.
    TransferLeadership {
        /// The new leader.
        to: NodeId,
    },
    /// Asks this server to transfer leadership, whether or not it is the leader. A server that is down or paused does
    /// nothing.
    TransferLeadershipAt {
        server: NodeId,
        /// The new leader.
        to: NodeId,
    },
    /// Switches a rule on or off, on every server.
    SetRule { rule: Rule, on: bool },
    /// Gives all servers these settings.
    SetSettings(Arc<Settings>),
    /// Gives one server its own settings, until the next change for all servers. The rules stay the same on every
    /// server.
    SetServerSettings { server: NodeId, settings: Arc<Settings> },
}

/// The links that a command applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[expect(missing_docs, reason = "most fields are explained by their names")]
pub enum Links {
    /// All links, including those to clients. This overrides any settings for individual links.
    All,
    /// One link, in one direction.
    One { from: NodeId, to: NodeId },
}

impl Command {
    /// Creates a command in which a client writes a value.
    #[must_use]
    pub fn put(client: ClientId, key: impl Into<Arc<str>>, value: impl Into<Arc<str>>) -> Command {
        Command::Ask {
            client,
            to: None,
            operation: Operation::Write(kv::Write::Put {
                key: key.into(),
                value: value.into(),
            }),
        }
    }

    /// Creates a command in which a client reads a value.
    #[must_use]
    pub fn read(client: ClientId, key: impl Into<Arc<str>>, mode: ReadMode) -> Command {
        Command::Ask {
            client,
            to: None,
            operation: Operation::Read { key: key.into(), mode },
        }
    }

    /// Makes the client send this call to `server` first.
    #[must_use]
    pub fn to(self, server: NodeId) -> Command {
        match self {
            Command::Ask { client, operation, .. } => Command::Ask {
                client,
                to: Some(server),
                operation,
            },
            other => other,
        }
    }

    /// The server that the command affects, if it affects a single one.
    #[must_use]
    pub fn server(&self) -> Option<NodeId> {
        match *self {
            Command::Crash { server }
            | Command::CrashWhileWriting { server }
            | Command::Restart { server }
            | Command::Pause { server }
            | Command::Resume { server }
            | Command::SetDrift { server, .. }
            | Command::SetClock { server, .. }
            | Command::TimeOut { server }
            | Command::StallDisk { server }
            | Command::UnstallDisk { server }
            | Command::FailWrite { server }
            | Command::EraseDisk { server }
            | Command::TakeSnapshot { server }
            | Command::ChangeMembersAt { server, .. }
            | Command::TransferLeadershipAt { server, .. }
            | Command::SetServerSettings { server, .. } => Some(server),
            Command::SetDisk { server, .. } => server,
            Command::Ask { to, .. } => to,
            Command::Cut { .. }
            | Command::Heal { .. }
            | Command::Partition { .. }
            | Command::HealAll
            | Command::SetLatency { .. }
            | Command::SetLoss { .. }
            | Command::SetDuplication { .. }
            | Command::SetReordering { .. }
            | Command::Drop { .. }
            | Command::Delay { .. }
            | Command::Duplicate { .. }
            | Command::StopWorkload
            | Command::GiveUp { .. }
            | Command::ChangeMembers { .. }
            | Command::TransferLeadership { .. }
            | Command::SetRule { .. }
            | Command::SetSettings(_) => None,
        }
    }
}
