//! What the page shows and what the user can do, as plain data: integers, shared slices and texts.
//!
//! A scene changes when something happens in the cluster, not when time passes. The page animates messages, timers and
//! the cursor from the times in the scene. All times are cluster time in microseconds.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]
#![allow(missing_docs, reason = "not a library: most names need no explanation")]

mod action;
pub mod activity;
mod answer;
pub mod branches;
mod cast;
mod chatter;
pub mod clauses;
mod client;
pub mod cluster;
mod comparison;
mod condition;
pub mod details;
pub mod example;
pub mod exercise;
pub mod first_steps;
mod highlight;
pub mod label;
pub mod lag;
mod lane;
mod layers;
pub mod library;
mod lifeline_names;
mod link;
mod log;
pub mod members;
pub mod menu;
mod message;
pub mod network;
mod parts;
pub mod practice;
mod presentation;
pub mod property;
pub mod prose;
pub mod random_faults;
pub mod rule_off;
pub mod rules;
mod scene;
mod selection;
pub mod sequence;
pub mod sequence_options;
mod server;
mod signs;
pub mod situation;
mod snapshot;
pub mod source;
mod staging;
pub mod states;
mod story;
mod subtitle;
pub mod table;
mod tally;
mod topic;
pub mod trace;
mod visible;
pub mod zones;

pub use action::Action;
pub use activity::{Activity, Copies, Effect, EffectKind, EntryState, EntryView, LogTail, Outlook, TAIL_ENTRIES};
pub use answer::AnswerView;
pub use cast::{Cast, Symbol};
pub use client::{ClientView, Flaw, PendingCall};
pub use comparison::{Check, Comparison, Side, Verdict};
pub use highlight::{Highlight, Target};
pub use label::NO_OP_LABEL;
pub use lane::{Lane, Mark, MarkKind, Stretch};
pub use layers::{Layer, Layers};
pub use link::LinkView;
pub use log::{LogEntries, LogEntry, LogRow, ProgressView, RecordedLog, SimulatedLog};
pub use members::MemberChange;
pub use message::{Cargo, MessageKind, MessageView};
pub use parts::PartSet;
pub use presentation::Presentation;
pub use property::{Property, SometimesProperty, ViolationView};
pub use scene::Scene;
pub use scene::are_equal;
pub use selection::{Selection, TimePanel};
pub use server::{DiskState, LogAfterCrash, Membership, Role, ServerView, Timer, TimerKind};
pub use signs::Sign;
pub use snapshot::SnapshotView;
pub use staging::{PastFocus, Phase, Share, Staging};
pub use story::{Actor, Section, Story, StoryKind};
pub use subtitle::{Focus, Lines, Subtitle};
pub use tally::{Electorate, Tally, TallyGroup, VoteMark, VoteState};
