//! Tests of `raft-trace run`. `cargo xtask servers` runs them with the seeds in `RAFT_SEEDS`, such as `1..10001`.

mod causes;
mod lab;
mod planted;
mod programs;
mod server;

use std::ops::Range;

/// The seeds that were asked for, or else the given number.
fn seeds(usual: u64) -> Range<u64> {
    let Ok(asked) = std::env::var("RAFT_SEEDS") else {
        return 1..usual + 1;
    };
    let (first, end) = asked.split_once("..").expect("RAFT_SEEDS is FIRST..END");
    let seeds = first.parse().unwrap()..end.parse().unwrap();
    assert!(!Range::is_empty(&seeds), "RAFT_SEEDS names no seed");
    seeds
}
