//! Simulates a thousand seconds of a cluster and checks all properties. `cargo xtask bench` runs this as WebAssembly.
//! The cluster has five servers and one client with ten writes per second.
//!
//! It is not an example of `raft-sim`, because that crate's dev-dependencies do not compile to WebAssembly.

use raft_sim::{Config, Instant, Workload, World};

#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {
    let config = Config {
        workload: Some(Workload::puts(100_000)),
        ..Config::default()
    };
    let mut world = World::new(config, 1);
    world.advance_to(Instant(1_000_000_000), &mut ());
    let committed = world.servers()[0].node().map(|node| node.commit_index().0);
    assert!(committed > Some(5_000), "the cluster does not work: {committed:?}");
}
