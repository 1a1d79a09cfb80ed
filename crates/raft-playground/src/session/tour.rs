//! The tour: an example in which the user acts. Each step is done when the cluster shows it, by whichever way. A user who does
//! something else is told at each moment what is missing.

use raft_core::{Index, NodeId, Payload};
use raft_sim::{Command, Server, ServerSummary, World};

use super::Session;
use super::first_steps::has_leader_in_minority;
use crate::model::Action;
use crate::model::tour::{Subject, Task};

/// So long the user sees that a write without a majority waits.
const WAIT_US: u64 = 200_000;
/// A client that has lost its server asks the next one only after 20 s. Nobody waits for that.
const ANSWER_WAIT_US_MAX: u64 = 1_000_000;

/// A step. Its caption is in `tour.raft`.
struct Step {
    /// Whether the cluster shows what the step is about.
    is_done: fn(&Situation) -> bool,
    /// What the user has to do before time runs on, if anything.
    task: fn(&Situation) -> Option<Task>,
    subject: Option<Subject>,
}

/// The last caption is no step: it only looks back.
pub const TOUR_STEPS: usize = STEPS.len();

const STEPS: &[Step] = &[
    // A timer runs out.
    Step {
        is_done: |now| now.servers.iter().any(|server| ServerSummary::of(server).term.0 > 0),
        task: |now| now.repair(),
        subject: None,
    },
    // A leader is elected.
    Step {
        is_done: |now| now.is_led(),
        task: |now| now.repair(),
        subject: Some(Subject::Candidate),
    },
    // A write reaches every state machine.
    Step {
        is_done: |now| now.servers.iter().all(|server| keys(server) > 0),
        task: |now| now.repair().or(now.restart()).or(now.write_once()),
        subject: Some(Subject::NoOp),
    },
    // The leader crashes.
    Step {
        is_done: |now| now.has_replaced_leader() && now.is_led(),
        task: |now| now.repair().or(now.crash_leader()),
        subject: None,
    },
    // It restarts and catches up.
    Step {
        is_done: |now| now.all_agree(),
        task: |now| now.repair().or(now.restart()),
        subject: None,
    },
    // A leader in a minority cannot commit.
    Step {
        is_done: |now| now.old_leader().is_some_and(|old| now.has_pending_write(old)),
        task: |now| now.restart().or(now.write_to_minority()),
        subject: None,
    },
    // The partition heals.
    Step {
        is_done: |now| !now.is_cut() && now.all_agree() && (!now.is_waiting() || now.quiet_us >= ANSWER_WAIT_US_MAX),
        task: |now| now.restart().or(now.write_and_heal()),
        subject: None,
    },
    // Too many are down, and a write waits.
    Step {
        is_done: |now| !now.has_majority() && now.is_waiting() && now.quiet_us >= WAIT_US,
        task: |now| now.crash_and_write(),
        subject: None,
    },
];

/// The first election and the first write run slowly enough to follow each message. This is no column of [`STEPS`], which
/// would bring the code of all steps into the first download.
pub(super) fn slowdown_milli(step: usize) -> Option<u64> {
    matches!(step, 2 | 3).then_some(100_000)
}

impl Session {
    pub(super) fn tour_subject(&self) -> Option<Subject> {
        self.step_to_do()?.subject
    }

    /// Goes on to the next step of the tour if the user has done this one.
    pub(super) fn check_tour(&mut self) {
        if self.step_to_do().is_some_and(|step| (step.is_done)(&self.situation())) {
            self.end_tour_step();
        }
    }

    /// What the user is to do next.
    pub(super) fn tour_task(&self) -> Option<Task> {
        let step = self.step_to_do()?;
        Some(match (step.task)(&self.situation()) {
            Some(task) => task,
            None if self.playing => Task::Watch,
            None if self.wrote_too_early() => Task::PlayBeforeWriting,
            None => Task::Play,
        })
    }

    /// Whether an action would spoil the tour: a client that finds no leader asks again only much later.
    pub(super) fn is_too_early(&self, action: &Action) -> bool {
        let asks = matches!(action, Action::WriteNext | Action::WriteAndFollow | Action::ReadNext);
        asks && self.step_to_do().is_some() && self.world().leader().is_none() && self.situation().has_majority()
    }

    fn step_to_do(&self) -> Option<&'static Step> {
        STEPS.get(self.tour_step()?.checked_sub(1)?)
    }

    fn situation(&self) -> Situation<'_> {
        let world = self.world();
        let down = world.servers().iter().filter(|server| server.node().is_none());
        let last = self.timeline.recording().commands.last();
        Situation {
            world,
            servers: world.servers(),
            leader: world.leader(),
            down: down.map(Server::id).collect(),
            has_just_crashed: matches!(self.last_command(), Some(Command::Crash { .. })),
            quiet_us: last.map_or(0, |(moment, _)| self.now_us().saturating_sub(moment.at.0)),
        }
    }
}

/// The cluster, as far as the tour is about it.
struct Situation<'a> {
    world: &'a World,
    servers: &'a [Server],
    /// Without those that have been replaced and do not know it yet.
    leader: Option<NodeId>,
    down: Vec<NodeId>,
    /// Whether the last thing that the user did was to crash a server.
    has_just_crashed: bool,
    /// How long ago that was.
    quiet_us: u64,
}

impl Situation<'_> {
    /// Brings back a majority, and then the network.
    fn repair(&self) -> Option<Task> {
        let restart = self.restart().filter(|_| !self.has_majority());
        restart.or(self.is_cut().then_some(Task::Heal))
    }

    fn restart(&self) -> Option<Task> {
        self.down.first().map(|server| Task::Restart(server.0))
    }

    fn write_once(&self) -> Option<Task> {
        (!self.asks(self.leader?) && !self.has_write(self.leader?)).then_some(Task::Write)
    }

    fn crash_leader(&self) -> Option<Task> {
        (!self.has_replaced_leader()).then_some(Task::CrashLeader(self.leader?.0))
    }

    fn write_to_minority(&self) -> Option<Task> {
        match (self.old_leader(), self.leader) {
            (Some(old), _) => (!self.asks(old)).then_some(Task::WriteTo(old.0)),
            (None, Some(_)) if !has_leader_in_minority(self.world) => Some(Task::CutLeaderOff),
            (None, Some(leader)) => (!self.asks(leader) && !self.has_pending_write(leader)).then_some(Task::Write),
            (None, None) => None,
        }
    }

    fn write_and_heal(&self) -> Option<Task> {
        let has_write = |leader| self.asks(leader) || self.has_write_of_its_term(leader);
        let wrote = self.leader.is_none_or(has_write);
        self.is_cut().then_some(if wrote { Task::Heal } else { Task::Write })
    }

    fn crash_and_write(&self) -> Option<Task> {
        match self.leader {
            _ if !self.has_majority() => (!self.is_waiting()).then_some(Task::Write),
            _ if self.is_cut() => Some(Task::Heal),
            leader if self.asks(leader?) => None,
            _ if self.has_just_crashed => Some(Task::Write),
            _ => Some(Task::CrashAnother),
        }
    }

    fn has_majority(&self) -> bool {
        2 * self.down.len() < self.servers.len()
    }

    fn is_cut(&self) -> bool {
        self.world.network().cuts().next().is_some()
    }

    fn is_waiting(&self) -> bool {
        self.world.clients().iter().any(|client| client.call().is_some())
    }

    /// Whether a client waits for an answer of this server, and may get it soon.
    fn asks(&self, server: NodeId) -> bool {
        let mut calls = self.world.clients().iter().filter_map(|client| client.call());
        self.quiet_us < ANSWER_WAIT_US_MAX && calls.any(|call| call.asked == server)
    }

    /// Whether all servers that are up follow the same leader.
    fn is_led(&self) -> bool {
        let mut nodes = self.servers.iter().filter_map(Server::node);
        self.leader.is_some() && nodes.all(|node| node.leader() == self.leader)
    }

    /// Whether all servers are up, follow one leader, and have applied the same.
    fn all_agree(&self) -> bool {
        let is_equal = self.servers.iter().all(|server| keys(server) == keys(&self.servers[0]));
        self.down.is_empty() && self.is_led() && is_equal
    }

    /// Whether somebody leads in a later term than that of a server that is down.
    fn has_replaced_leader(&self) -> bool {
        let term = |server: &NodeId| self.world.server(*server).map(|server| ServerSummary::of(server).term);
        let leads_in = self.leader.as_ref().and_then(term);
        leads_in.is_some() && self.down.iter().any(|server| term(server) < leads_in)
    }

    /// A leader that has been replaced and does not know it yet.
    fn old_leader(&self) -> Option<NodeId> {
        let nodes = self.servers.iter().filter_map(Server::node);
        let mut leaders = nodes.filter(|node| node.leader_state().is_some());
        leaders.find_map(|node| Some(node.id()).filter(|_| Some(node.id()) != self.leader))
    }

    fn has_write(&self, server: NodeId) -> bool {
        self.world.server(server).is_some_and(|server| {
            let mut entries = server.log().iter_from(Index(1));
            entries.any(|(_, entry)| matches!(entry.payload, Payload::Command(_)))
        })
    }

    fn has_pending_write(&self, leader: NodeId) -> bool {
        let node = self.world.server(leader).and_then(Server::node);
        node.is_some_and(|node| {
            let mut pending = node.log().iter_from(node.commit_index().next());
            pending.any(|(_, entry)| matches!(entry.payload, Payload::Command(_)))
        })
    }

    fn has_write_of_its_term(&self, leader: NodeId) -> bool {
        let node = self.world.server(leader).and_then(Server::node);
        node.is_some_and(|node| {
            let mut entries = node.log().iter_from(Index(1));
            entries.any(|(_, entry)| entry.term == node.current_term() && matches!(entry.payload, Payload::Command(_)))
        })
    }
}

fn keys(server: &Server) -> usize {
    server.state().map_or(0, |state| state.iter().count())
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use playground_text::Lang;

    use super::*;
    use crate::model::example::{Example, TOUR};
    use crate::model::network::Preset;
    use crate::view::library;

    const FRAME_US: u64 = 16_667;
    const FRAMES_MAX: usize = 20_000;

    fn begun(tour: &Rc<Example>) -> Session {
        let mut session = Session::new(1);
        let example = tour.clone();
        session.update(Action::OpenExample { example, stop: 0 });
        while session.is_playing() {
            session.tick(FRAME_US);
        }
        session
    }

    /// Does what the guide says until a step is reached.
    fn obey(session: &mut Session, until: usize) {
        for _ in 0..FRAMES_MAX {
            let open = session.scene().example.clone().unwrap();
            if open.reached >= until {
                return;
            }
            let action = match open.task.unwrap() {
                Task::Play | Task::PlayBeforeWriting => Action::Play,
                Task::Watch => {
                    session.tick(FRAME_US);
                    continue;
                }
                Task::Write => Action::WriteNext,
                Task::WriteTo(server) => Action::WriteNextTo { server },
                Task::CrashLeader(server) | Task::Restart(server) => Action::Toggle { server },
                Task::CrashAnother => {
                    let up = session.world().servers().iter().find(|server| server.node().is_some());
                    Action::Crash {
                        server: up.unwrap().id().0,
                    }
                }
                Task::CutLeaderOff => Action::Partition(Preset::LeaderInMinority),
                Task::Heal => Action::Do(Command::HealAll),
            };
            session.update(action);
        }
        let task = session.tour_task();
        panic!("step {until} is not reached: {task:?}");
    }

    #[test]
    fn votes_and_copies_last_long_enough_to_be_seen() {
        let mut session = begun(&library(Lang::En).find(TOUR).unwrap());
        for step in [2, 3] {
            obey(&mut session, step);
            let (from_us, slowdown) = (session.now_us(), session.scene().slowdown_milli / 1_000);
            obey(&mut session, step + 1);
            let real_us = (session.now_us() - from_us) * slowdown;
            assert!((3_000_000..15_000_000).contains(&real_us), "step {step}: {real_us}");
        }
        assert_eq!(session.scene().slowdown_milli, crate::session::SLOWDOWN_MILLI_DEFAULT);
    }

    /// A user who does something else first is led back to the step.
    #[test]
    fn the_guide_always_leads_to_the_end_of_a_step() {
        let wrong = [
            vec![Action::Play],
            vec![Action::WriteNext],
            vec![Action::ReadNext, Action::Play],
            vec![Action::Crash { server: 1 }],
            vec![
                Action::Crash { server: 2 },
                Action::Crash { server: 3 },
                Action::Crash { server: 4 },
            ],
            vec![Action::Partition(Preset::Halves), Action::WriteNext],
            vec![Action::Partition(Preset::LeaderInMinority), Action::Play],
            vec![Action::Do(Command::HealAll), Action::Play],
        ];
        let tour = library(Lang::En).find(TOUR).unwrap();
        for step in 1..=TOUR_STEPS {
            for actions in &wrong {
                let mut session = begun(&tour);
                obey(&mut session, step);
                actions.iter().for_each(|action| session.update(action.clone()));
                (0..100).for_each(|_| session.tick(FRAME_US));
                obey(&mut session, step + 1);
                assert!(!session.is_playing(), "time stops after step {step}");
                obey(&mut session, TOUR_STEPS + 1);
            }
        }
    }
}
