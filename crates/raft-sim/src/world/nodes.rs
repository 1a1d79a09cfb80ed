//! Calls the Raft nodes: on startup, with an input, or when a timer expires.
//!
//! Throughout, `pos` is a server's position in `World::servers`, and `cause` is the event that led to the call. A node
//! sees only its server's clock, so times are converted on the way in and deadlines on the way out.

use raft_core::{Body, Effects, Index, Input, Instant, MissingRules, Node, Position, Retention, Role, Term};

use super::{InputCause, World};
use crate::server::NodeTimer;
use crate::{EventId, EventKind, Observer, Properties, Server, kv};

impl World {
    /// Starts a server from its disk. The servers of a new cluster have no `cause`.
    pub(super) fn start_server(&mut self, pos: usize, cause: Option<EventId>, observer: &mut dyn Observer) {
        let settings = self.settings_at(pos);
        let seed = self.random.next_u64();
        let server = &mut self.servers[pos];
        server.start(settings, seed);
        let id = server.id();
        let term = server.disk().stable().hard_state.current_term;
        let started = self.emit(cause, Some(id), EventKind::Started { term }, observer);

        // The log on disk can differ from what the server had in memory before the crash, so all of it is compared
        // again.
        self.check_properties(started, observer, |_, servers, found| {
            Properties::log_changed(servers, pos, Index(1), found);
        });

        let server = &mut self.servers[pos];
        let now = server.clock.shows_at(self.now);
        if let Some(running) = &mut server.running {
            running.node.start_timer(now);
        }
        self.update_timer(pos, started);
    }

    /// Passes an input to a node and carries out the effects. If `input` is `None`, the node handles its expired
    /// timers.
    pub(super) fn call_node(
        &mut self,
        pos: usize,
        input: Option<Input<kv::Command>>,
        cause: impl Into<InputCause>,
        observer: &mut dyn Observer,
    ) {
        let mut cause = cause.into();
        if let Some(Input::Message(message)) = &input
            && let Body::InstallSnapshot(chunk) = &message.body
        {
            cause.outside_snapshot = self.entries_outside_snapshot(pos, chunk.last);
        }
        let wants_missing_rules = observer.wants_missing_rules();
        self.run_node(pos, cause, observer, |node, now, effects| {
            let missing = if wants_missing_rules {
                node.missing_rules(now, input.as_ref())
            } else {
                MissingRules::NONE
            };
            match input {
                Some(input) => node.step(now, input, effects),
                None => node.tick(now, effects),
            }
            missing
        });
        self.maybe_take_snapshot(pos, cause.event, observer);
    }

    /// The end of a server's log, from the first entry that a snapshot up to `last` does not stand for. A snapshot
    /// keeps no single entries, but they were all committed, so the property checker knows them.
    fn entries_outside_snapshot(&self, pos: usize, last: Position) -> Option<(Index, Index)> {
        let log = self.servers[pos].log();
        let committed_term = |index| self.properties.as_ref()?.committed().term_at(index);
        let first = if log.position_at(last.index) == Some(last) {
            last.index.next()
        } else {
            let mut entries = log.iter_from(log.first_index());
            let conflict = entries.find(|&(index, entry)| {
                index >= last.index || committed_term(index).is_some_and(|term| term != entry.term)
            });
            conflict?.0
        };
        (first <= log.last_index()).then_some((first, log.last_index()))
    }

    /// Makes one call to a node and carries out the effects. `call` returns the *missing rules*: the switched-off rules
    /// that would have changed those effects.
    fn run_node(
        &mut self,
        pos: usize,
        cause: InputCause,
        observer: &mut dyn Observer,
        call: impl FnOnce(&mut Node<kv::Command>, Instant, &mut Effects<kv::Command>) -> MissingRules<kv::Command>,
    ) {
        let mut effects = std::mem::take(&mut self.effects);
        let server = &mut self.servers[pos];
        let now = server.clock.shows_at(self.now);
        let running = server.running.as_mut().expect("only a running node is called");
        let led_before = leadership(&running.node);
        let missing = call(&mut running.node, now, &mut effects);
        self.interpret(pos, &mut effects, &missing, led_before, cause, observer);
        self.effects = effects;
        self.update_timer(pos, cause.event);
    }

    /// Takes a snapshot if enough entries have been applied since the last one.
    fn maybe_take_snapshot(&mut self, pos: usize, cause: EventId, observer: &mut dyn Observer) {
        let Some(every) = self.config.snapshot_every else {
            return;
        };
        let node = self.servers[pos].node().expect("the node has just been called");
        if node.commit_index().0 >= node.snapshot().last.index.0.saturating_add(every) {
            self.take_snapshot(pos, Retention::ForNextLeader, cause, observer);
        }
    }

    /// Snapshots a running server's state machine and compacts its log, unless nothing has been committed since the
    /// last snapshot.
    pub(super) fn take_snapshot(
        &mut self,
        pos: usize,
        retention: Retention,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let Some(running) = &self.servers[pos].running else {
            return;
        };
        let index = running.node.commit_index();
        if index <= running.node.snapshot().last.index {
            return;
        }

        // A snapshot must name the members. A server that joined later may have to get them from its host.
        let needs_initial_members = self.config.newcomers_know_initial_members && !running.node.knows_members_at(index);
        let initial_members = needs_initial_members.then(|| self.config.initial_members());
        let data = running.state.snapshot();
        self.run_node(pos, cause.into(), observer, |node, now, effects| {
            if let Some(members) = initial_members {
                node.set_initial_configuration(members, effects);
            }
            node.compact(now, index, data, retention, effects);
            MissingRules::NONE
        });
    }
}

/// Timers.
impl World {
    /// The next Raft timer and the position of its server. Ties go to the server with the lowest ID.
    pub(super) fn next_timer(&self) -> Option<(Instant, usize)> {
        let servers = self.servers.iter().enumerate();
        let timers = servers.filter_map(|(pos, server)| {
            let running = server.running.as_ref()?;
            let deadline = running.timer?.deadline;
            let is_paused = running.backlog.is_some();
            if is_paused { None } else { Some((deadline, pos)) }
        });
        timers.min()
    }

    pub(super) fn fire_timer(&mut self, pos: usize, observer: &mut dyn Observer) {
        let server = &self.servers[pos];
        let timer = server.running.as_ref().and_then(|running| running.timer);
        let set_by = timer.map(|timer| timer.set_by);
        let deadline = |server: &Server| server.node().and_then(Node::next_deadline);
        let expired = deadline(server);
        let fired = self.emit(set_by, Some(server.id()), EventKind::TimerFired, observer);
        self.call_node(pos, None, fired, observer);
        debug_assert_ne!(
            deadline(&self.servers[pos]),
            expired,
            "a timer that has fired must not stay due, or time would stand still"
        );
    }

    /// Asks a node for its next deadline. If the deadline has changed, `cause` is recorded as the event that set the
    /// timer.
    pub(super) fn update_timer(&mut self, pos: usize, cause: EventId) {
        let server = &mut self.servers[pos];
        if let Some(running) = &mut server.running {
            let deadline = running.node.next_deadline().map(|at| server.clock.time_of(at));
            if deadline != running.timer.map(|timer| timer.deadline) {
                running.timer = deadline.map(|deadline| NodeTimer {
                    deadline,
                    set_by: cause,
                });
            }
        }
    }
}

/// A leader's term and the end of its log.
#[derive(Clone, Copy)]
pub(super) struct Leadership {
    pub(super) term: Term,
    pub(super) last_index: Index,
}

/// Returns `None` unless the node is a leader.
pub(super) fn leadership(node: &Node<kv::Command>) -> Option<Leadership> {
    matches!(node.role(), Role::Leader(_)).then(|| Leadership {
        term: node.current_term(),
        last_index: node.log().last_index(),
    })
}
