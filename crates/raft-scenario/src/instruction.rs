//! Instructions: what a script does to a cluster.
//!
//! This file defines the syntax tree. `parse` builds it from a line such as "crash the leader", and `commands`
//! translates it into the simulator's commands when the script is played.

mod call;
mod commands;
mod parse;
mod request;
mod server_action;
mod servers;

use raft_core::session::ClientId;
use raft_core::{NodeId, Rule};

pub(crate) use self::call::Route;
use crate::message_filter::MessageFilter;
use crate::server_selector::ServerSelector;
use crate::setting::Setting;
use raft_sim::{DiskConfig, Operation};

pub use request::AdminRequest;
pub use server_action::ServerAction;

pub(crate) use parse::parse_drift_ppm;
pub(crate) use request::{describe_request, parse_members};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Instruction {
    /// Does something to these servers, as in "crash S1".
    To(ServerAction, ServerSelector),
    /// A fault that ends by itself after this many microseconds.
    For(Box<Instruction>, u64),
    /// Sets how long a disk write takes on these servers.
    Disk(ServerSelector, DiskConfig),
    /// Sets how long a write takes on all disks, including those of servers added later.
    Disks(DiskConfig),
    /// Sets the clock drift of these servers, in parts per million: positive is fast, negative is slow.
    Drift(ServerSelector, i64),
    /// Sets these servers' clocks forward by this many microseconds, or back if the value is negative.
    Clock(ServerSelector, i64),
    /// Cuts or restores links.
    Links {
        cut: bool,
        links: LinkEnds,
    },
    Partition(Vec<Group>),
    /// Restores all links.
    HealAll,
    /// Stops the workload's clients from sending requests.
    StopWorkload,
    /// Changes the quality of the links between these servers, or of all links.
    Link(LinkChange, Option<LinkEnds>),
    /// Drops, delays or duplicates messages.
    Messages(MessageFault, MessageScope, MessageFilter),
    /// Stops dropping, delaying and duplicating messages.
    LeaveMessages,
    /// Ends `timeouts: manual`.
    AutomaticTimeouts,
    /// A client makes a call, to this server if one is named.
    Ask(ClientId, Option<ServerSelector>, Operation),
    /// A client stops waiting for its current call.
    GiveUp(ClientId),
    /// Asks the leader for something that it may refuse.
    Request {
        request: AdminRequest,
        /// The server to ask instead of the leader.
        at: Option<ServerSelector>,
        /// The server that the request adds, and the name of its zone.
        zone: Option<(NodeId, String)>,
        /// Whether a refusal is acceptable, as with "try to".
        may_be_refused: bool,
    },
    /// Switches a rule on or off.
    Rule(Rule, bool),
    /// Changes settings of all servers, with a single command.
    Set(Vec<Setting>),
    /// Changes settings of these servers only.
    SetOf(ServerSelector, Vec<Setting>),
}

/// The links between servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkEnds {
    /// The senders; `None` for "the rest", which is all servers but the receivers.
    pub from: Option<ServerSelector>,
    /// The receivers; `None` for all servers but the senders.
    pub to: Option<ServerSelector>,
    /// Whether it includes the links in the other direction.
    pub both_ways: bool,
}

/// One side of a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Group {
    Servers(Vec<ServerSelector>),
    /// All servers that no other group names.
    Rest,
    /// All servers that no other group names, each in a group of its own.
    RestAlone,
}

/// A change to the quality of links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkChange {
    /// The shortest and the longest latency, in microseconds.
    Latency(u64, u64),
    /// The share of messages that are lost, in parts per million.
    Loss(u64),
    /// The share of messages that are duplicated, in parts per million.
    Duplication(u64),
    /// The share of messages that are delayed and so arrive out of order, in parts per million.
    Reordering(u64),
}

/// A fault of a single message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageFault {
    Drop,
    /// By this many microseconds.
    Delay(u64),
    Duplicate,
}

/// Which of the matching messages a fault applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageScope {
    /// All that are in flight now.
    Now,
    /// The next one that is sent.
    Next,
    /// All that are sent from now on.
    Every,
}
