//! The Raft Playground without a browser: what the page shows and what its users can do, independent of any user
//! interface.
//!
//! This crate re-exports the three below it: the plain data ([`model`]), what turns a history into scenes and words
//! ([`view`]), and the drawings ([`picture`]). Each of its own modules imports only from those above it in this list:
//!
//! - [`director`]: how fast a history plays, and the words that go with it;
//! - [`session`]: playing, seeking, commands and sharing;
//! - [`lesson`]: lists of moments, their links, and the keys that step through them;
//! - [`trace`]: a session for a trace of another program;
//! - [`clip`]: part of a session or a trace, as frames or as a strip of stills.
//!
//! The `web` crate turns gestures into [`model::Action`]s and draws each [`model::Scene`]. It knows nothing about Raft.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]
#![forbid(unsafe_code)]
#![allow(missing_docs, reason = "not a library: most names need no explanation")]

pub mod clip;
pub mod director;
pub mod lesson;
pub mod session;
pub mod trace;

pub use playground_model as model;
pub use playground_picture::{self as picture, layout, palette};
pub use playground_view as view;
