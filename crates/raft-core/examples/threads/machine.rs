//! The simulated hardware: computers that can lose power, and a network of channels.

use std::collections::BTreeMap;
use std::io;
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Sender};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread::{self, JoinHandle};

use raft_core::{Configuration, Message, NodeId};

use crate::counters::Add;
use crate::disk::Disk;
use crate::server::{Event, Server};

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

/// The power supply. Only the disk checks it, because everything else that a server has is lost with its thread.
#[derive(Clone, Default)]
pub(crate) struct Power {
    is_cut: Arc<AtomicBool>,
}

impl Power {
    fn cut(&self) {
        self.is_cut.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_cut(&self) -> bool {
        self.is_cut.load(Ordering::Relaxed)
    }
}

/// The inboxes of the running servers. A message to a server that is not running is lost.
#[derive(Default)]
pub(crate) struct Network {
    inboxes: Mutex<BTreeMap<NodeId, Sender<Event>>>,
}

impl Network {
    fn inboxes(&self) -> MutexGuard<'_, BTreeMap<NodeId, Sender<Event>>> {
        self.inboxes.lock().expect("a thread panicked while it held the lock")
    }

    fn connect(&self, id: NodeId, inbox: Sender<Event>) {
        self.inboxes().insert(id, inbox);
    }

    fn disconnect(&self, id: NodeId) {
        self.inboxes().remove(&id);
    }

    /// The next server in ascending order of IDs, or the first one after the last.
    pub(crate) fn server_after(&self, id: NodeId) -> NodeId {
        let inboxes = self.inboxes();
        let mut later = inboxes.range((Bound::Excluded(id), Bound::Unbounded));
        let next = later.next().or_else(|| inboxes.first_key_value());
        next.map_or(id, |(&next, _)| next)
    }

    pub(crate) fn send(&self, to: NodeId, event: Event) {
        if let Some(inbox) = self.inboxes().get(&to) {
            // A server that has just stopped receives nothing.
            let _ = inbox.send(event);
        }
    }

    pub(crate) fn deliver(&self, message: Message<Add>) {
        self.send(message.to, Event::Message(message));
    }
}
