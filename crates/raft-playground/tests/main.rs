//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod authoring;
mod changes;
mod claims;
mod clips;
mod controls;
mod figure;
mod formats;
#[path = "../../raft-core/tests/limit/mod.rs"]
mod limit;
mod logs;
mod motion;
mod picture;
mod play;
mod practice;
mod ring;
#[path = "../../raft-core/tests/script/mod.rs"]
#[allow(dead_code, unused_imports, reason = "the tests of the core use the rest")]
mod script;
mod sequence;
#[path = "../../raft-core/tests/server/mod.rs"]
mod server;
mod servers;
mod session;
mod time;
mod trace;
mod transcripts;
mod web_units;
mod why;
mod zones;
