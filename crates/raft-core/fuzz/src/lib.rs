//! Interprets the fuzzer's bytes as settings, a few servers and a sequence of events.
//!
//! A `Script` hands out the bytes as choices. Each event advances a clock, completes disk writes, delivers a message,
//! forges one, makes a request such as a proposal, or restarts a server. Messages can be lost, duplicated and
//! reordered, and the settings can switch off any of Raft's rules.
//!
//! Raft is not safe under such conditions, so the fuzzer checks only that no node panics or fails one of its own
//! assertions. Throughout, `position` is a server's index in `World::servers`.

mod forgery;
mod script;

use raft_core::{
    Change, Configuration, Effect, Effects, Index, Input, Instant, Message, Node, NodeId, ReadId, ReadMode, Seq,
    Settings, Stable, Write,
};

use self::forgery::{forged, plausible};
use self::script::{Script, settings};

/// The maximum number of messages in flight. Further ones are lost.
const MESSAGES_MAX: usize = 64;

/// The default heartbeat interval, by which a clock often advances.
const CLOCK_STEP_US: u64 = 75_000;

/// Runs the events that the bytes describe.
pub fn play(bytes: &[u8]) {
    let mut script = Script { bytes };
    let settings = settings(&mut script);
    let mut world = World::new(1 + script.below(5), &settings, &mut script);
    while !script.bytes.is_empty() {
        world.run_event(&mut script);
    }
}

struct World {
    servers: Vec<Server>,
    network: Vec<Message<u64>>,
    effects: Effects<u64>,
}

struct Server {
    node: Node<u64>,
    now: Instant,
    disk: Stable<u64>,
    /// Pending writes, oldest first.
    writes: Vec<(Seq, Write<u64>)>,
}

impl World {
    /// Creates `servers` voters and one spare server.
    fn new(servers: u64, settings: &Settings, script: &mut Script) -> World {
        let voters = Configuration::new((1..=servers).map(NodeId));
        // The last server starts without a configuration, so that a membership change can add it.
        let server = |id: u64| {
            let configuration = if id > servers {
                Configuration::default()
            } else {
                voters.clone()
            };
            let disk = Stable::new(configuration);
            Server {
                node: Node::new(NodeId(id), settings.clone(), disk.clone(), u64::from(script.byte())),
                now: Instant(0),
                disk,
                writes: Vec::new(),
            }
        };
        World {
            servers: (1..=servers + 1).map(server).collect(),
            network: Vec::new(),
            effects: Effects::new(),
        }
    }

    /// Runs the script's next event. Deliveries, ticks and disk writes get most of the 16 codes, so that the cluster
    /// makes progress between the disruptions.
    fn run_event(&mut self, script: &mut Script) {
        // The high half of the byte chooses the server, and the low half chooses the event.
        let choice = script.byte();
        let position = usize::from(choice >> 4) % self.servers.len();
        match choice & 0x0f {
            0 | 1 => self.tick(position, script),
            2 | 3 => self.persist(position, usize::from(script.byte() % 8)),
            4..=9 => self.deliver(script),
            10 => {
                let message = forged(&self.servers[position].node, script);
                self.step(position, Input::Message(message));
            }
            11 => {
                let message = plausible(&self.servers[position].node, script);
                self.step(position, Input::Message(message));
            }
            12 => self.step(position, Input::Propose(u64::from(script.byte()))),
            13 => self.step(position, choose_read(script)),
            14 => self.step(position, choose_admin_request(script)),
            _ if script.below(4) == 0 => self.restart(position, script),
            _ => self.compact(position, script),
        }
    }

    /// Takes a snapshot at the commit index or up to three entries before it. A host compacts only what it has applied.
    fn compact(&mut self, position: usize, script: &mut Script) {
        let applied = self.servers[position].node.commit_index().0;
        let index = Index(applied.saturating_sub(script.below(4)));
        let data = script.data();
        self.step(position, Input::Compact { index, data });
    }

    fn step(&mut self, position: usize, input: Input<u64>) {
        let server = &mut self.servers[position];
        server.node.step(server.now, input, &mut self.effects);
        self.queue_effects(position);
    }

    /// Advances a server's clock and ticks it. The clock stands still, jumps by an arbitrary amount, moves to the next
    /// deadline, or moves by one heartbeat interval.
    fn tick(&mut self, position: usize, script: &mut Script) {
        let server = &mut self.servers[position];
        server.now = match script.below(8) {
            0 => server.now,
            1 => server.now.after_us(script.number()),
            2..=4 => server.node.next_deadline().unwrap_or(server.now).max(server.now),
            _ => server.now.after_us(CLOCK_STEP_US),
        };
        server.node.tick(server.now, &mut self.effects);
        self.queue_effects(position);
    }

    /// Makes the oldest pending writes durable.
    fn persist(&mut self, position: usize, count: usize) {
        let server = &mut self.servers[position];
        let count = count.min(server.writes.len());
        let mut latest = None;
        for (seq, write) in server.writes.drain(..count) {
            server.disk.write(write);
            latest = Some(seq);
        }
        if let Some(seq) = latest {
            self.step(position, Input::Persisted { seq });
        }
    }

    /// Delivers a message. A copy of it may stay in flight.
    fn deliver(&mut self, script: &mut Script) {
        // There is no remainder if the network is empty.
        let Some(nth) = usize::from(script.byte()).checked_rem(self.network.len()) else {
            return;
        };
        let message = if script.below(8) == 0 {
            self.network[nth].clone()
        } else {
            self.network.swap_remove(nth)
        };
        if let Some(position) = self.servers.iter().position(|server| server.node.id() == message.to) {
            self.step(position, Input::Message(message));
        }
    }

    /// Restarts a server. Its pending writes are lost, except for some that have reached the disk.
    fn restart(&mut self, position: usize, script: &mut Script) {
        let server = &mut self.servers[position];
        let written = usize::from(script.byte() % 4).min(server.writes.len());
        for (_, write) in server.writes.drain(..).take(written) {
            server.disk.write(write);
        }
        let id = server.node.id();
        let settings = server.node.settings().clone();
        server.node = Node::new(id, settings, server.disk.clone(), u64::from(script.byte()));
        server.now = Instant(0);
    }

    /// Queues the writes and messages that a server has just requested, and discards its other effects.
    fn queue_effects(&mut self, position: usize) {
        for effect in self.effects.drain() {
            match effect {
                Effect::Persist { seq, write } => self.servers[position].writes.push((seq, write)),
                // Send at once, whatever write the message waits for: even then no server may panic.
                Effect::Send { message, .. } if self.network.len() < MESSAGES_MAX => self.network.push(message),
                _ => {}
            }
        }
    }
}

fn choose_read(script: &mut Script) -> Input<u64> {
    let id = ReadId(u64::from(script.byte()));
    let modes = [ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Local];
    let mode = modes[usize::from(script.byte()) % modes.len()];
    Input::Read { id, mode }
}

/// Chooses a membership change or a leadership transfer.
fn choose_admin_request(script: &mut Script) -> Input<u64> {
    match script.below(5) {
        0 => Input::ChangeMembers(Change::AddVoter(script.id())),
        1 => Input::ChangeMembers(Change::AddLearner(script.id())),
        2 => Input::ChangeMembers(Change::Remove(script.id())),
        3 => Input::ChangeMembers(Change::Replace(script.configuration())),
        _ => Input::TransferLeadership { to: script.id() },
    }
}
