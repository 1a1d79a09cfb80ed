//! Implements [`History`] for the simulator's timeline.

use std::sync::Arc;

use raft_core::{Configuration, Entry, Index, Instant, Node, NodeId, Reason, Role as CoreRole, Rules, Seq, Settings};
use raft_core::{Term, Write};
use raft_sim::{
    ClientId, Command, Event, EventId, InFlight, MessageId, Milestone, Operation, Serial, Server, Timeline,
};
use raft_sim::{World, kv};

use crate::explain::flight;
use crate::explain::history::History;
use crate::model::Role;

impl History for Timeline {
    fn now(&self) -> Instant {
        self.world().now()
    }

    fn event_count(&self) -> u64 {
        self.world().events()
    }

    fn latest_events(&self) -> &[Event] {
        self.events()
    }

    fn event(&self, id: EventId) -> Option<Event> {
        self.event(id)
    }

    fn causes(&self, id: EventId, max: usize) -> Vec<Event> {
        self.abridged_causes(id, max)
    }

    fn reason(&self, id: EventId) -> Option<Reason> {
        self.reason(id)
    }

    fn decisions(&self, id: EventId) -> Vec<Reason> {
        self.decisions(id)
    }

    fn milestones(&self) -> &[Milestone] {
        self.milestones()
    }

    fn is_violation(&self, id: EventId) -> bool {
        let properties = self.world().properties().into_iter();
        let mut violations = properties.flat_map(raft_sim::Properties::violations);
        violations.any(|violation| violation.event == id)
    }

    fn replay(&self, from: Instant, until: Instant, mut see: impl FnMut(&Event)) {
        self.advance_cursor(&mut self.cursor_before(from), until, |_, event| see(event));
    }

    fn message_sent(&self, with: &Event, message: MessageId) -> Option<InFlight> {
        right_after(self, with, |world| {
            world.in_flight().find(|in_flight| in_flight.id == message).cloned()
        })
    }

    fn write_issued(&self, with: &Event, seq: Seq) -> Option<Write<kv::Command>> {
        right_after(self, with, |world| {
            let mut writes = world.server(with.server?)?.disk().writes();
            writes.find_map(|(number, write, _)| (number == seq).then(|| write.clone()))
        })
    }

    fn configuration_after(&self, event: &Event, server: NodeId) -> Option<(Configuration, Rules)> {
        right_after(self, event, |world| {
            Some((world.server(server)?.configuration(), world.rules()))
        })
    }

    fn roles(&self) -> impl Iterator<Item = (NodeId, Role)> {
        let servers = self.world().servers().iter();
        servers.map(|server| (server.id(), flight::role(server)))
    }

    fn role(&self, server: NodeId) -> Option<Role> {
        self.world().server(server).map(flight::role)
    }

    fn entry(&self, server: NodeId, index: Index) -> Option<&Entry<kv::Command>> {
        node(self, server)?.log().get(index)
    }

    fn term_at(&self, server: NodeId, index: Index) -> Option<Term> {
        node(self, server)?.log().term_at(index)
    }

    fn entry_on_disk(&self, server: NodeId, index: Index) -> Option<&Entry<kv::Command>> {
        let disk = self.world().server(server)?.disk();
        // With an earlier write under way, the disk is further behind.
        let mut writes = disk
            .writes()
            .filter(|(_, write, _)| write.suffix.as_ref().is_some_and(|it| it.first_index <= index));
        disk.stable().log.get(index).filter(|_| writes.nth(1).is_none())
    }

    fn last_durable(&self, server: NodeId) -> Index {
        let disk = self.world().server(server).map(Server::disk);
        disk.map_or(Index(0), |disk| disk.stable().log.last_index())
    }

    fn configuration(&self, server: NodeId) -> Option<&Configuration> {
        node(self, server).map(Node::configuration)
    }

    fn voted_for(&self, server: NodeId) -> Option<NodeId> {
        node(self, server)?.voted_for()
    }

    fn has_answer(&self, candidate: NodeId, voter: NodeId) -> Option<bool> {
        match node(self, candidate)?.role() {
            CoreRole::PreCandidate(it) => Some(it.votes.contains(voter)),
            CoreRole::Candidate(it) => Some(it.votes.contains(voter)),
            CoreRole::Follower(_) | CoreRole::Leader(_) => None,
        }
    }

    fn stored_on(&self, leader: NodeId, index: Index) -> Vec<NodeId> {
        let Some(node) = node(self, leader) else {
            return Vec::new();
        };
        let CoreRole::Leader(role) = node.role() else {
            return Vec::new();
        };
        let followers = role
            .progress
            .iter()
            .filter(|(_, progress)| progress.match_index >= index);
        let mut servers: Vec<NodeId> = followers.map(|(id, _)| id).collect();
        if node.durable_index() >= index {
            let place = servers.partition_point(|&server| server < leader);
            servers.insert(place, leader);
        }
        servers.retain(|&server| node.configuration().is_voter(server));
        servers
    }

    fn drift_ppm(&self, server: NodeId) -> i64 {
        let server = self.world().server(server);
        server.map_or(0, |server| server.clock().drift_ppm())
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.world().network().is_cut(from, to)
    }

    fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.world().in_flight()
    }

    fn calls(&self) -> impl Iterator<Item = (ClientId, Serial, &Operation)> {
        let clients = self.world().clients().iter();
        clients.filter_map(|client| {
            let call = client.call()?;
            Some((client.id(), call.serial, &call.operation))
        })
    }

    fn has_queued(&self, client: ClientId) -> bool {
        let mut clients = self.world().clients().iter();
        clients.any(|it| it.id() == client && it.queued() > 0)
    }

    fn rules(&self) -> Rules {
        self.world().rules()
    }

    fn is_sound(&self) -> bool {
        is_sound(self.world())
    }

    fn is_paused(&self, server: NodeId) -> bool {
        self.world().server(server).is_some_and(Server::is_paused)
    }

    fn waits_to_campaign(&self, server: NodeId) -> bool {
        matches!(node(self, server).map(Node::role), Some(CoreRole::Follower(follower)) if follower.waits_to_stand)
    }

    fn election_timeout_us(&self, server: NodeId) -> Option<u64> {
        let CoreRole::Follower(follower) = node(self, server)?.role() else {
            return None;
        };
        Some(follower.election_timer?.deadline.since_us(follower.heard?))
    }

    fn has_on_disk(&self, server: NodeId, index: Index, term: Term) -> bool {
        let log = self.world().server(server).map(|it| &it.disk().stable().log);
        log.is_some_and(|log| index < log.base().index || log.term_at(index) == Some(term))
    }

    fn is_own(&self, client: ClientId) -> bool {
        let workload = self.recording().config.workload.as_ref();
        workload.is_none_or(|workload| client.0 > workload.clients)
    }

    fn settings_before(&self, settings: &Arc<Settings>) -> &Settings {
        let recording = self.recording();
        let mut before = &recording.config.raft;
        for (_, command) in &recording.commands {
            match command {
                Command::SetSettings(set) if Arc::ptr_eq(set, settings) => break,
                Command::SetSettings(set) if set.check().is_ok() => before = set,
                _ => {}
            }
        }
        before
    }
}

/// See [`History::is_sound`].
pub(super) fn is_sound(world: &World) -> bool {
    world.rules().keep_messages_sound() && world.properties().is_none_or(|it| it.violations().next().is_none())
}

fn node(timeline: &Timeline, server: NodeId) -> Option<&Node<kv::Command>> {
    timeline.world().server(server)?.node()
}

/// Reads something from the cluster right after an event, by replaying it.
fn right_after<T>(timeline: &Timeline, event: &Event, look: impl Fn(&World) -> Option<T>) -> Option<T> {
    let mut seen = None;
    timeline.advance_cursor(&mut timeline.cursor_before(event.at), event.at, |world, passed| {
        if passed.id == event.id {
            seen = look(world);
        }
    });
    seen
}
