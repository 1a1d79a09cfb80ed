//! The built-in tour's hints. Its captions and goals are in `tour.raft`, and a step is done as soon as the cluster
//! meets its goals, no matter how. A user who does something else gets a hint about what is missing.
//!
//! `STEPS` has one element for each step of `tour.raft`, in the same order. Each asks `TourState` for hints in order of
//! priority. If there is none, playback alone can complete the step, and the user is told to play or to watch.

use playground_model::Action;
use playground_model::example::{Example, TOUR};
use playground_model::exercise::{Hint, Subject};
use playground_view::queries::{down_servers, has_cuts};
use playground_view::situation::situation_at;
use raft_core::{Index, Log, Node, NodeId, Payload, Term};
use raft_sim::{Command, Server, ServerSummary, Timeline, World, kv};

use crate::session::playhead::Playhead;
use crate::session::requests::commands_before_cursor;

/// How long after the user's last command the tour waits for a client's answer. A client that has lost its server
/// retries only after 20 s, so the tour suggests a new write instead.
const ANSWER_WAIT_US_MAX: u64 = 1_000_000;

pub(super) struct TourStep {
    /// What the user has to do before playback can complete the step, if anything.
    required_action: fn(&TourState) -> Option<Hint>,
    /// What the guide should draw attention to in this step.
    pub(super) subject: Option<Subject>,
}

/// The number of steps. The tour's last caption is a summary and does not count.
pub const TOUR_STEPS: usize = STEPS.len();

const STEPS: &[TourStep] = &[
    // A timer runs out.
    TourStep {
        required_action: |state| state.suggest_repair(),
        subject: None,
    },
    // A leader is elected.
    TourStep {
        required_action: |state| state.suggest_repair(),
        subject: Some(Subject::Candidate),
    },
    // A write reaches every state machine.
    TourStep {
        required_action: |state| {
            state
                .suggest_repair()
                .or(state.suggest_restart())
                .or(state.suggest_write_once())
        },
        subject: Some(Subject::NoOp),
    },
    // The leader crashes.
    TourStep {
        required_action: |state| state.suggest_repair().or(state.suggest_crash_leader()),
        subject: None,
    },
    // The old leader restarts and catches up.
    TourStep {
        required_action: |state| state.suggest_repair().or(state.suggest_restart()),
        subject: None,
    },
    // A leader in a minority cannot commit.
    TourStep {
        required_action: |state| state.suggest_restart().or(state.suggest_write_to_minority()),
        subject: None,
    },
    // The partition heals.
    TourStep {
        required_action: |state| state.suggest_restart().or(state.suggest_write_and_heal()),
        subject: None,
    },
    // Too many servers are down, and a write waits.
    TourStep {
        required_action: |state| state.suggest_crash_and_write(),
        subject: None,
    },
];

/// Whether an action would spoil the tour: a client that finds no leader retries only much later.
pub(super) fn is_too_early_for(action: &Action, world: &World) -> bool {
    let is_request = matches!(
        action,
        Action::WriteTo { .. } | Action::WriteNext | Action::WriteAndFollow | Action::Read { .. } | Action::ReadNext
    );
    is_request && world.leader().is_none() && is_majority_up(world)
}

impl TourStep {
    /// `step` counts from 1. `None` for any example but the built-in tour.
    pub(super) fn of(example: &Example, step: usize) -> Option<&'static TourStep> {
        if &*example.id != TOUR {
            return None;
        }
        STEPS.get(step.checked_sub(1)?)
    }

    /// What the user should do next. `wrote_too_early` is whether [`is_too_early_for`] refused their last action.
    pub(super) fn hint(&self, playhead: &Playhead, wrote_too_early: bool) -> Hint {
        if let Some(hint) = (self.required_action)(&TourState::of(playhead.timeline())) {
            hint
        } else if playhead.is_playing() {
            Hint::Watch
        } else if wrote_too_early {
            Hint::PlayBeforeWriting
        } else {
            Hint::Play
        }
    }
}

/// The cluster state that the tour's hints depend on.
struct TourState<'a> {
    world: &'a World,
    /// The newest leader, ignoring deposed leaders that have not stepped down yet.
    leader: Option<NodeId>,
    down: Vec<NodeId>,
    has_cut_off_leader: bool,
    /// Whether the user's last command was a crash.
    has_just_crashed: bool,
    /// The cluster time since the last command, or 0 if there is none.
    since_command_us: u64,
}

impl TourState<'_> {
    fn of(timeline: &Timeline) -> TourState<'_> {
        let world = timeline.world();
        let last = timeline.recording().commands.last();
        TourState {
            world,
            leader: world.leader(),
            down: down_servers(world).collect(),
            has_cut_off_leader: situation_at(timeline).cut_off_leader().is_some(),
            has_just_crashed: matches!(
                commands_before_cursor(timeline).next_back(),
                Some(Command::Crash { .. })
            ),
            since_command_us: last.map_or(0, |(moment, _)| world.now().0.saturating_sub(moment.at.0)),
        }
    }

    /// Suggests restarting servers until a majority is up, and then healing the network.
    fn suggest_repair(&self) -> Option<Hint> {
        if !is_majority_up(self.world) {
            return self.suggest_restart();
        }
        has_cuts(self.world).then_some(Hint::Heal)
    }

    fn suggest_restart(&self) -> Option<Hint> {
        self.down.first().map(|server| Hint::Restart(server.0))
    }

    /// Suggests a write, unless the leader already has one or a request is on its way.
    fn suggest_write_once(&self) -> Option<Hint> {
        let leader = self.leader?;
        let has_written = self.has_waiting_client(leader) || self.has_write_in_log(leader);
        (!has_written).then_some(Hint::Write)
    }

    /// Suggests crashing the leader, unless it has already taken over from a crashed server.
    fn suggest_crash_leader(&self) -> Option<Hint> {
        let leader = self.leader?;
        (!self.has_replaced_leader()).then_some(Hint::CrashLeader(leader.0))
    }

    /// Suggests cutting the leader off from the majority, and then writing to that leader.
    fn suggest_write_to_minority(&self) -> Option<Hint> {
        // The majority may already have elected a new leader. The write must still go to the old one.
        if let Some(old) = self.old_leader() {
            return (!self.has_waiting_client(old)).then_some(Hint::WriteTo(old.0));
        }
        let leader = self.leader?;
        if !self.has_cut_off_leader {
            return Some(Hint::CutLeaderOff);
        }
        let has_written = self.has_waiting_client(leader) || self.has_uncommitted_write(leader);
        (!has_written).then_some(Hint::Write)
    }

    /// Suggests writing to the new leader, so that each side of the partition has its own write, and then healing.
    fn suggest_write_and_heal(&self) -> Option<Hint> {
        let needs_write = self
            .leader
            .is_some_and(|leader| !self.has_waiting_client(leader) && !self.has_write_in_its_term(leader));
        let hint = if needs_write { Hint::Write } else { Hint::Heal };
        has_cuts(self.world).then_some(hint)
    }

    /// Alternates between crashing a server and writing, until a write waits because no majority is up.
    fn suggest_crash_and_write(&self) -> Option<Hint> {
        if !is_majority_up(self.world) {
            return (!self.is_any_client_waiting()).then_some(Hint::Write);
        }
        if has_cuts(self.world) {
            return Some(Hint::Heal);
        }

        // Let an election or a write finish before suggesting anything else.
        let leader = self.leader?;
        if self.has_waiting_client(leader) {
            return None;
        }
        Some(if self.has_just_crashed {
            Hint::Write
        } else {
            Hint::CrashAnother
        })
    }

    fn is_any_client_waiting(&self) -> bool {
        self.world.clients().iter().any(|client| client.call().is_some())
    }

    /// Whether a client is waiting for this server's answer, and may get it soon.
    fn has_waiting_client(&self, server: NodeId) -> bool {
        let mut calls = self.world.clients().iter().filter_map(|client| client.call());
        self.since_command_us < ANSWER_WAIT_US_MAX && calls.any(|call| call.asked == server)
    }

    /// Whether the leader's term is higher than a crashed server's.
    fn has_replaced_leader(&self) -> bool {
        let term = |server: &NodeId| self.world.server(*server).map(|server| ServerSummary::of(server).term);
        let leader_term = self.leader.as_ref().and_then(term);
        leader_term.is_some() && self.down.iter().any(|server| term(server) < leader_term)
    }

    /// A leader that has been replaced and does not know it yet.
    fn old_leader(&self) -> Option<NodeId> {
        let nodes = self.world.servers().iter().filter_map(Server::node);
        let leaders = nodes.filter(|node| node.leader_state().is_some());
        leaders.map(Node::id).find(|&id| Some(id) != self.leader)
    }

    fn has_write_in_log(&self, server: NodeId) -> bool {
        let server = self.world.server(server);
        server.is_some_and(|server| write_terms(server.log(), Index(1)).next().is_some())
    }

    fn has_uncommitted_write(&self, leader: NodeId) -> bool {
        let node = self.world.server(leader).and_then(Server::node);
        node.is_some_and(|node| write_terms(node.log(), node.commit_index().next()).next().is_some())
    }

    fn has_write_in_its_term(&self, leader: NodeId) -> bool {
        let node = self.world.server(leader).and_then(Server::node);
        node.is_some_and(|node| write_terms(node.log(), Index(1)).any(|term| term == node.current_term()))
    }
}

fn is_majority_up(world: &World) -> bool {
    2 * down_servers(world).count() < world.servers().len()
}

/// The term of each client write in a log, starting at index `from`.
fn write_terms(log: &Log<kv::Command>, from: Index) -> impl Iterator<Item = Term> {
    let entries = log.iter_from(from);
    entries.filter_map(|(_, entry)| matches!(entry.payload, Payload::Command(_)).then_some(entry.term))
}

#[cfg(test)]
mod tests;
