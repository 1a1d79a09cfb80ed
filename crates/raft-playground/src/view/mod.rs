//! Turns a timeline into a scene, with one file for each part of the page.
//!
//! A timeline is a simulated history with a cursor, and a scene is what the page shows at that cursor, as plain data.
//! Start at `builder.rs`, which assembles the parts and reuses those that have not changed since the previous scene.

pub(crate) mod branches;
mod builder;
mod cargo;
mod cast;
mod changes;
mod clients;
pub(crate) mod cluster;
mod copies;
mod details;
mod differences;
mod draw_scheduler;
mod editing;
mod effects;
pub(crate) mod failure_table;
mod file;
mod in_flight;
pub(crate) mod lanes;
mod library;
mod lights;
pub(crate) mod links;
mod logs;
mod looks;
pub(crate) mod majorities;
mod marks;
pub(crate) mod menu;
pub(crate) mod objections;
#[cfg(not(target_family = "wasm"))]
mod outcomes;
mod properties;
pub(crate) mod queries;
pub(crate) mod questions;
mod quorum;
pub mod report;
mod script;
pub(crate) mod sequence;
mod servers;
mod session_view;
pub(crate) mod shared;
pub(crate) mod situation;
mod steps_back;
mod tails;
#[cfg(not(target_family = "wasm"))]
mod transcript;
mod votes;
pub(crate) mod zones;

pub use crate::explain::flight::role;
pub use crate::explain::situation::{Headline, headline};
pub(crate) use builder::SceneBuilder;
pub use changes::{SceneChange, changes};
pub(crate) use cluster::refusal as switch_refusal;
pub(crate) use details::followed;
pub use draw_scheduler::{DrawReason, DrawScheduler};
pub use editing::{Remark, ScriptLines};
pub use file::OpenedFile;
pub(crate) use in_flight::{in_flight, latest_kinds};
#[cfg(not(target_family = "wasm"))]
pub use library::library;
pub use lights::lights;
pub use looks::presentation;
pub use raft_scenario::{ImageSetting, completions, parse_names, script_of, with_heading, without_solution};
pub use script::{PlayedExample, ScenarioRun};
pub(crate) use session_view::SessionView;
#[cfg(not(target_family = "wasm"))]
pub use transcript::transcribe;
