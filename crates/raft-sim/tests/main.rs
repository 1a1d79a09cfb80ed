//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod captions;
mod codes;
mod drawn;
mod edges;
mod healthy_majority;
#[path = "../../raft-core/tests/limit/mod.rs"]
mod limit;
mod long_scripts;
mod older_engines;
mod puzzles;
mod returning_servers;
mod same_bits;
mod scenario_files;
mod scenario_language;
mod scenarios;
mod timeline;
mod world;
