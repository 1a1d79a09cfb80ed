//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod at_once;
mod authoring;
mod changes;
mod claims;
mod clauses;
mod clips;
mod controls;
mod film;
mod formats;
#[path = "../../raft-core/tests/limit/mod.rs"]
mod limit;
mod logs;
mod motion;
mod picture;
mod play;
mod practice;
mod ring;
mod sequence;
mod servers;
mod session;
mod time;
mod trace;
mod web_units;
mod why;
mod zones;
