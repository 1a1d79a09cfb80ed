//! A simulated computer, which can lose power.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, mpsc};
use std::thread::{self, JoinHandle};

use raft_core::{Configuration, NodeId};

use crate::disk::Disk;
use crate::network::Network;
use crate::power::Power;
use crate::protocol::Event;
use crate::server::Server;

/// A computer that runs one server.
pub(crate) struct Machine {
    pub(crate) id: NodeId,
    /// The initial configuration of the server.
    members: Configuration,
    path: PathBuf,
    network: Arc<Network>,
    running: Option<Running>,
}

struct Running {
    power: Power,
    server: JoinHandle<io::Result<()>>,
    disk: JoinHandle<()>,
}

impl Machine {
    /// Switches on a computer with an empty disk.
    pub(crate) fn new(
        id: NodeId,
        directory: &Path,
        network: &Arc<Network>,
        members: Configuration,
    ) -> io::Result<Machine> {
        let mut machine = Machine {
            id,
            members,
            path: directory.join(format!("server-{id}")),
            network: network.clone(),
            running: None,
        };
        machine.switch_on()?;
        Ok(machine)
    }

    pub(crate) fn switch_on(&mut self) -> io::Result<()> {
        let power = Power::default();
        let disk = Disk::open(self.path.clone(), self.members.clone(), power.clone())?;
        let last_index = disk.stable.log.last_index();
        println!("server {}: starts with a log up to entry {last_index}", self.id);

        let (inbox, events) = mpsc::channel();
        let (to_disk, writes) = mpsc::channel();
        let mut server = Server::new(self.id, disk.stable.clone(), to_disk, self.network.clone());
        self.network.connect(self.id, inbox.clone());
        self.running = Some(Running {
            power,
            server: thread::spawn(move || server.run(&events)),
            disk: thread::spawn(move || disk.run(&writes, &inbox)),
        });
        Ok(())
    }

    /// Stops the server at once. Fails if the server had already stopped because of a disk error.
    pub(crate) fn cut_power(&mut self) -> io::Result<()> {
        let Some(Running { power, server, disk }) = self.running.take() else {
            return Ok(());
        };
        power.cut();
        self.network.send(self.id, Event::PowerCut);
        self.network.disconnect(self.id);
        let result = server.join().expect("a server panicked");
        disk.join().expect("a disk panicked");
        println!("server {}: power cut", self.id);
        result
    }
}

/// Cuts the power of all computers at the same moment.
pub(crate) fn cut_all_power(machines: &mut [Machine]) -> io::Result<()> {
    for running in machines.iter().filter_map(|machine| machine.running.as_ref()) {
        running.power.cut();
    }
    machines.iter_mut().try_for_each(Machine::cut_power)
}
