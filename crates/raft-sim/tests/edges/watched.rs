//! A running cluster that keeps its events, for tests that inject a fault and watch what follows.

use raft_sim::{Command, Config, Event, EventId, EventKind, Instant, NodeId, Server, World};

use crate::limit::Limit;

pub(super) const SECOND: u64 = 1_000_000;

pub(super) fn three_servers() -> Config {
    Config {
        servers: 3,
        ..Config::default()
    }
}

/// A world that has first run for one second, to elect a leader, and the events since then.
pub(super) struct Watched {
    pub(super) world: World,
    pub(super) events: Vec<Event>,
}

impl Watched {
    pub(super) fn new(config: Config, seed: u64) -> Watched {
        let mut world = World::new(config, seed);
        world.advance_to(Instant(SECOND), &mut ());
        let events = Vec::new();
        Watched { world, events }
    }

    pub(super) fn wait(&mut self, us: u64) {
        let at = self.world.now().after_us(us);
        self.world.advance_to(at, &mut self.events);
    }

    pub(super) fn command(&mut self, command: &Command) {
        self.world.command(command, &mut self.events);
    }

    /// Steps the world until a matching event happens, and returns that event. Panics if none comes.
    pub(super) fn await_event(&mut self, is_awaited: impl Fn(&EventKind) -> bool) -> Event {
        let mut seen = self.events.len();
        let mut limit = Limit::default();
        loop {
            limit.count();
            let has_stepped = self.world.step(&mut self.events);
            assert!(has_stepped, "the world went idle before the awaited event");
            if let Some(event) = self.events[seen..].iter().find(|event| is_awaited(&event.kind)) {
                return event.clone();
            }
            seen = self.events.len();
        }
    }

    pub(super) fn leader(&self) -> NodeId {
        self.world.leader().unwrap()
    }

    pub(super) fn follower(&self) -> NodeId {
        let mut ids = self.world.servers().iter().map(Server::id);
        ids.rfind(|&id| id != self.leader()).unwrap()
    }

    pub(super) fn server(&self, id: NodeId) -> &Server {
        self.world.server(id).unwrap()
    }

    /// The index of the last entry on a server's disk.
    pub(super) fn last_on_disk(&self, id: NodeId) -> u64 {
        self.server(id).disk().stable().log.last_index().0
    }

    pub(super) fn event(&self, id: EventId) -> Option<&Event> {
        self.events.iter().find(|event| event.id == id)
    }
}
