//! Turns a timeline into a scene, with one file for each part of the page.
//!
//! Start at `builder.rs`, which assembles the parts and reuses those that have not changed since the previous scene.
//! `sequence/` collects the sequence diagram, and `explain/` turns events into sentences, causes and details.
//!
//! The *story* (`explain/story.rs`) tells what has happened, one line per event, under "What happened". The *situation*
//! (`situation.rs`) is what is true now. The headline, the first steps, the cards and the warning all describe it.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]
#![allow(missing_docs, reason = "not a library: most names need no explanation")]

pub mod branches;
mod builder;
mod cargo;
mod cast;
mod changes;
mod clients;
pub mod cluster;
mod copies;
pub mod decisions;
mod degradation;
mod details;
mod differences;
mod draw_scheduler;
mod editing;
mod effects;
mod evidence;
pub mod explain;
pub mod failure_table;
mod file;
mod idle_lines;
mod in_flight;
pub mod lanes;
mod library;
mod lights;
pub mod links;
mod logs;
mod looks;
pub mod majorities;
mod marks;
pub mod menu;
pub mod objections;
#[cfg(not(target_family = "wasm"))]
mod outcomes;
mod properties;
pub mod queries;
pub mod questions;
mod quorum;
pub mod report;
mod requests;
mod script;
pub mod sequence;
mod servers;
mod session_view;
pub mod shared;
pub mod situation;
mod steps_back;
mod tails;
#[cfg(not(target_family = "wasm"))]
mod transcript;
mod votes;
pub mod zones;

pub use crate::explain::flight::role;
pub use crate::explain::situation::{Headline, headline, narration};
pub use builder::SceneBuilder;
pub use changes::{SceneChange, changes};
pub use cluster::refusal as switch_refusal;
pub use details::followed;
pub use draw_scheduler::{DrawReason, DrawScheduler};
pub use editing::{Remark, ScriptLines};
pub use evidence::describe_evidence;
pub use file::OpenedFile;
pub use idle_lines::without_idle_lines;
pub use in_flight::{confirms_nothing, in_flight, kind_of, latest_kinds, message_view};
#[cfg(not(target_family = "wasm"))]
pub use library::library;
pub use lights::lights;
pub use looks::presentation;
pub use raft_scenario::{
    Audience, ImageKind, ImageSetting, ScriptWriter, completions, parse_names, script_of, with_heading,
    without_solution,
};
pub use script::{PlayedExample, ScenarioRun, warnings};
pub use session_view::SessionView;
#[cfg(not(target_family = "wasm"))]
pub use transcript::transcribe;
