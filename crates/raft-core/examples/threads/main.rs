//! An example host for `raft-core`: servers on threads, with channels as the network and files as disks.
//!
//! Clients increment counters while single servers lose power, then all servers at once. A fourth server joins, and the
//! first one is removed. A power cut loses everything that a server has not synced. The n-th write of a client must set
//! its counter to n: a lower value means that an acknowledged write was lost, a higher one that a write was applied
//! twice.
//!
//! Copy `server`, `disk`, `codec` and `protocol`: they do what the crate's documentation asks of a host, in its order.
//! Replace `counters` with your state machine and `network` with your transport. `machine` and `power` simulate power
//! cuts, so remove the disk's uses of `Power`. The example has no network between processes, and does not tell an
//! interrupted last write from a damaged disk.

mod client;
mod codec;
mod counters;
mod disk;
mod machine;
mod network;
mod power;
mod protocol;
mod server;

use std::error::Error;
use std::fs;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use raft_core::session::ClientId;
use raft_core::{Change, Configuration, NodeId};

use client::Client;
use machine::Machine;
use network::Network;

/// The administrator is a client without a counter.
const ADMINISTRATOR: ClientId = ClientId(0);

type Result<T> = std::result::Result<T, Box<dyn Error + Send + Sync>>;

fn main() -> ExitCode {
    let clients = 3;
    let power_cuts = 6;
    match run(clients, power_cuts) {
        Ok(writes) => {
            println!("{writes} writes were acknowledged: none was lost, and none was applied twice");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("FAILED: {error}");
            ExitCode::FAILURE
        }
    }
}

#[test]
fn no_acknowledged_write_is_lost_or_applied_twice() {
    let clients = 2;
    let power_cuts = 3;
    let writes = run(clients, power_cuts).expect("a counter is wrong");
    assert!(writes > 0, "no write was acknowledged");
}

/// Returns the number of acknowledged writes, or what went wrong.
fn run(clients: u64, power_cuts: usize) -> Result<u64> {
    let directory = std::env::temp_dir().join(format!("raft-threads-{}", std::process::id()));
    fs::create_dir_all(&directory)?;
    let network = Arc::new(Network::default());
    let members = Configuration::new([1, 2, 3].map(NodeId));
    let mut machines = Vec::new();
    for &id in members.voters() {
        machines.push(Machine::new(id, &directory, &network, members.clone())?);
    }

    let is_over = Arc::new(AtomicBool::new(false));
    let client_threads: Vec<_> = (1..=clients)
        .map(|id| {
            let client = Client::new(ClientId(id), &network);
            let is_over = is_over.clone();
            thread::spawn(move || client.write_until(&is_over))
        })
        .collect();

    for victim in (0..machines.len()).cycle().take(power_cuts) {
        pause();
        // Two of three servers are a majority. Clients notice the power cut only if it hits the leader.
        machines[victim].cut_power()?;
        pause();
        machines[victim].switch_on()?;
        pause();
        // Every acknowledged write must be on the disks.
        machine::cut_all_power(&mut machines)?;
        for machine in &mut machines {
            machine.switch_on()?;
        }
    }

    // A new server starts without a configuration; the leader sends it one. Make it a voter when it has caught up with
    // the log.
    let mut administrator = Client::new(ADMINISTRATOR, &network);
    let joining = NodeId(4);
    machines.push(Machine::new(joining, &directory, &network, Configuration::default())?);
    administrator.change_members(&Change::AddLearner(joining))?;
    administrator.change_members(&Change::AddVoter(joining))?;
    // When the change has been applied, the cluster no longer needs the removed server.
    let mut removed = machines.remove(0);
    administrator.change_members(&Change::Remove(removed.id))?;
    removed.cut_power()?;
    pause();

    is_over.store(true, Ordering::Relaxed);

    let mut writes = 0;
    for client in client_threads {
        writes += client.join().expect("a client panicked")?;
    }
    machine::cut_all_power(&mut machines)?;
    fs::remove_dir_all(&directory)?;
    Ok(writes)
}

fn pause() {
    thread::sleep(Duration::from_millis(500));
}
