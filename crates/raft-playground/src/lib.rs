//! The Raft Playground without a browser: what the page shows and what its users can do, independent of any user
//! interface.
//!
//! Each module imports only from modules above it in this list. All use the texts of [`playground_text`].
//!
//! - [`model`]: what is shown and what can be done, as plain data;
//! - `explain`: events become sentences, causes and details;
//! - [`view`]: a timeline becomes a scene;
//! - [`layout`] and [`palette`]: positions and colors;
//! - [`picture`]: the ring as shapes, and as SVG;
//! - [`session`]: playing, seeking, commands and sharing;
//! - [`lesson`]: lists of moments, their links, and the keys that step through them;
//! - [`trace`]: a session for a trace of another program;
//! - [`clip`]: part of a session or a trace, as frames or as a strip of stills.
//!
//! The `web` crate turns gestures into [`model::Action`]s and draws each [`model::Scene`]. It knows nothing about Raft.

#![forbid(unsafe_code)]
#![allow(missing_docs, reason = "not a library: most names need no explanation")]

pub mod clip;
mod explain;
pub mod layout;
pub mod lesson;
pub mod model;
pub mod palette;
pub mod picture;
pub mod session;
pub mod trace;
pub mod view;
