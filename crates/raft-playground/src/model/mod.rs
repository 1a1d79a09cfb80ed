//! What the page shows and what the user can do, as plain data: integers, shared slices and texts.
//!
//! A scene changes when something happens in the cluster, not when time passes. The page animates messages, timers and
//! the cursor from the times in the scene. All times are cluster time in microseconds.

mod action;
mod answer;
pub mod branches;
mod client;
pub mod cluster;
mod condition;
pub mod details;
pub mod diagram;
pub mod example;
pub mod example_search;
pub mod figure;
pub mod first_steps;
pub(crate) mod label;
mod lane;
mod link;
mod log;
pub mod menu;
mod message;
pub mod network;
pub mod practice;
pub mod property;
pub mod rules;
mod scene;
mod server;
mod signs;
pub mod source;
mod story;
pub mod trace;

pub use action::Action;
pub use answer::Answer;
pub use client::{Call, Client};
pub use condition::{DiskState, Membership};
pub use lane::{Lane, Mark, MarkKind, Stretch};
pub use link::Link;
pub use log::{LogEntries, LogEntry, LogRow, NO_OP_LABEL, Progress, RecordedLog, SimulatedLog};
pub use message::{Message, MessageKind};
pub use property::{Property, Seen, Violation};
pub(crate) use scene::are_equal;
pub use scene::{Scene, Selection, TimePanel};
pub use server::{Role, Server, Timer, TimerKind, VoteMark, VoteState};
pub use signs::Sign;
pub use story::{Actor, Section, Story, StoryKind};
