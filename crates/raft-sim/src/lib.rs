//! A deterministic simulation of an entire Raft cluster: network, disks, clocks, clients and faults.
//!
//! The simulator acts as the host for [`raft_core`] nodes and carries out their effects. It has no user interface. A
//! given [`Recording`] produces the same history, event for event, on every machine, which you can verify by comparing
//! [trace hashes](World::trace_hash).
//!
//! - [`World`] is the cluster at one moment. [`Properties`] checks it after each event.
//! - [`Timeline`] is the cluster's history. You can seek to any moment and make a change there.
//! - [`Code`] is a recording encoded as text for use in a link.
//!
//! ```
//! use raft_sim::{Command, Config, Instant, NodeId, Timeline};
//!
//! let mut timeline = Timeline::new(Config::default(), 7);
//! timeline.advance_to(Instant(1_000_000));
//! let leader = timeline.world().leader().expect("a leader within a second");
//!
//! timeline.record(Command::Crash { server: leader });
//! timeline.advance_to(Instant(2_000_000));
//! assert_ne!(timeline.world().leader(), Some(leader));
//!
//! timeline.seek_to(Instant(999_999));
//! assert_eq!(timeline.world().leader(), Some(leader));
//! ```

#![cfg_attr(not(test), warn(unused_crate_dependencies))]
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod client;
mod clock;
mod code;
mod command;
mod config;
mod difference;
mod disk;
mod event;
mod event_queue;
mod failed_writes;
pub mod history;
mod history_hash;
mod ids;
pub mod kv;
pub mod linearizability;
mod network;
mod packet;
mod properties;
mod property;
mod recording;
mod replayer;
mod saved_trace;
mod server;
mod sorted_map;
mod timeline;
mod violation;
mod world;

pub use client::{Call, Client, Operation, Reply, Request, RetryReason};
pub use clock::Clock;
pub use code::{
    Code, CodeError, CodeProblem, CodeSection, CodeSize, Conversion, ENGINE, example_name, example_text, pack, unpack,
};
pub use command::{Command, Links};
pub use config::initial_disk::{InitialDisk, InitialDiskError, InitialDiskProblem, InitialPut};
pub use config::zones::{Zone, Zones, ZonesError};
pub use config::{Config, ConfigError, DiskConfig, ManualTimeout, NetworkConfig, Workload};
pub use difference::{ClientDifference, Difference, DifferingKey, ServerDifference, ServerStatus, ServerSummary};
pub use disk::Disk;
pub use event::{Event, EventKind, Observer};
pub use failed_writes::FailedWrites;
pub use history_hash::TraceHash;
pub use ids::{EventId, MessageId, Moment};
pub use network::Network;
pub use packet::{InFlight, Packet};
pub use properties::Properties;
pub use property::{Property, PropertyKind};
pub use recording::Recording;
pub use replayer::Replayer;
pub use saved_trace::TraceWriter;
pub use server::{Crash, Server, Victory};
pub use timeline::{Branch, Cursor, Milestone, MilestoneKind, Timeline};
pub use violation::{Fact, Violation};
pub use world::World;

pub use raft_core::session::{ClientId, Serial};
pub use raft_core::{Index, Instant, NodeId, Term};
