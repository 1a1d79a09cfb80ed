//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod any_input;
mod edge_cases;
#[cfg(feature = "serde")]
mod encoding;
mod limit;
mod normalize;
mod rounds;
mod rules;
mod script;
mod server;
mod sessions;
mod transcripts;
