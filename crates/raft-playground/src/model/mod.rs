//! What the page shows and what the user can do, as plain data: integers, shared slices and texts.
//!
//! A scene changes when something happens in the cluster, not when time passes. The page animates messages, timers and
//! the cursor from the times in the scene. All times are cluster time in microseconds.

mod action;
pub(crate) mod activity;
mod answer;
pub mod branches;
mod cast;
mod client;
pub mod cluster;
mod condition;
pub mod details;
pub mod diagram;
pub mod example;
pub mod example_search;
pub mod figure;
pub mod first_steps;
mod highlight;
pub(crate) mod label;
mod lane;
mod layers;
mod link;
mod log;
pub(crate) mod members;
pub mod menu;
mod message;
pub mod network;
mod parts;
pub mod practice;
mod presentation;
pub mod property;
pub mod prose;
pub mod rules;
mod scene;
mod server;
mod signs;
pub mod situation;
pub mod source;
mod story;
mod tally;
pub mod trace;
pub mod zones;

pub use action::Action;
pub use activity::{Activity, Copies, Effect, EffectKind, EntryState, EntryView, LogTail, Outlook, TAIL_ENTRIES};
pub use answer::AnswerView;
pub use cast::{Cast, Symbol};
pub use client::{ClientView, Flaw, PendingCall};
pub use condition::{DiskState, Membership};
pub use highlight::{Highlight, Target};
pub use lane::{Lane, Mark, MarkKind, Stretch};
pub use layers::Layers;
pub use link::LinkView;
pub use log::{LogEntries, LogEntry, LogRow, NO_OP_LABEL, ProgressView, RecordedLog, SimulatedLog};
pub use members::MemberChange;
pub use message::{Cargo, MessageKind, MessageView};
pub use parts::PartSet;
pub use presentation::Presentation;
pub use property::{Property, SometimesProperty, ViolationView};
pub(crate) use scene::are_equal;
pub use scene::{Scene, Selection, TimePanel};
pub use server::{LogAfterCrash, Role, ServerView, Timer, TimerKind, VoteMark, VoteState};
pub use signs::Sign;
pub use story::{Actor, Section, Story, StoryKind};
pub use tally::{Electorate, Tally, TallyGroup};
