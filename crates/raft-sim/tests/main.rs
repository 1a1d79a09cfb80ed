//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod codes;
mod drawn;
mod edges;
mod initial_disks;
#[path = "../../raft-core/tests/limit/mod.rs"]
mod limit;
mod naive_checker;
mod older_engines;
mod same_bits;
mod timeline;
mod world;
mod zones;
