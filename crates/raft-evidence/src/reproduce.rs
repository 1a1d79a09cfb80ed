//! Plays a script until a known problem occurs again.
//!
//! A failing history is *shrunk* by trying simpler variants of it and keeping those that still fail. This module
//! decides whether a variant fails. A *script* is a list of commands with their times. It is recorded while it plays,
//! and the [`Goal`] is checked after every step and command.
//!
//! A cluster is *healthy* if its servers, links and timing allow Raft to make progress; see [`World::is_healthy`].

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use raft_sim::{ClientId, Command, Event, EventKind, Instant, Moment, Observer, Property, Recording, World};

use crate::campaign::erasure::{is_redundant_follower, may_lose_disk};
use crate::campaign::{self, Finding, before_last_step};
use crate::liveness::{LivenessChecker, Outage};
use crate::members::{MembersChecker, WrongMembers};
use crate::script::TimedHistory;

/// The problem that must occur again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// This property is violated.
    Violates(Property),
    /// The liveness checker reports this outage.
    Outage(Outage),
    /// A server's view of the membership contradicts the log in this way.
    WrongMembers(WrongMembers),
    /// The cluster is healthy, and a client has been waiting for as long as an election and agreement can take.
    NoAnswer,
    /// The cluster is not healthy after everything has been repaired.
    NotHealthy,
    /// An assertion fails.
    Panics,
}

impl Goal {
    /// The goal that reproduces a problem.
    pub fn of(problem: &Finding) -> Goal {
        match problem {
            Finding::Violated(violation) => Goal::Violates(violation.property),
            Finding::Outage(outage) => Goal::Outage(*outage),
            Finding::WrongMembers(wrong) => Goal::WrongMembers(*wrong),
            Finding::NoAnswer => Goal::NoAnswer,
            Finding::NotHealthy => Goal::NotHealthy,
            Finding::Panicked(_) => Goal::Panics,
        }
    }
}

/// A history with the problem.
#[derive(Clone, Debug)]
pub struct Counterexample {
    /// The recording up to the problem.
    pub recording: Recording,
    /// Right after the step with the problem. For a failed assertion, right before the step, so that the recording can
    /// be replayed up to there.
    pub moment: Moment,
    /// The problem.
    pub goal: Goal,
}

/// Plays a script until the problem occurs. Returns `None` if it has not occurred by `until` or by the last command,
/// whichever is later, or if the script's configuration is invalid.
pub fn play(script: &TimedHistory, goal: Goal, until: Instant) -> Option<Counterexample> {
    play_observed(script, goal, until, &mut ())
}

/// Like [`play`], and shows the events to an observer.
pub fn play_observed(
    script: &TimedHistory,
    goal: Goal,
    until: Instant,
    observer: &mut impl Observer,
) -> Option<Counterexample> {
    if script.config.check().is_err() {
        return None;
    }
    let mut reproducer = Reproducer {
        world: World::new(script.config.clone(), script.seed),
        recording: Recording::new(script.config.clone(), script.seed),
        goal,
        checkers: Checkers {
            called_at: BTreeMap::new(),
            liveness: matches!(goal, Goal::Outage(_)).then(LivenessChecker::default),
            members: MembersChecker::default(),
        },
    };
    // An assertion that fails while another problem is wanted does not count.
    let played = catch_unwind(AssertUnwindSafe(|| reproducer.play(script, until, observer)));
    let (reached, moment) = match played {
        Ok(reached) => (reached, reproducer.world.moment()),
        Err(_) => (goal == Goal::Panics, before_last_step(&reproducer.world)),
    };
    reached.then_some(Counterexample {
        moment,
        recording: reproducer.recording,
        goal,
    })
}

struct Reproducer {
    world: World,
    recording: Recording,
    goal: Goal,
    checkers: Checkers,
}

/// Follows the events, for the goals that the world does not check by itself.
struct Checkers {
    /// When the latest call of each client started.
    called_at: BTreeMap<ClientId, Instant>,
    /// `None` unless the goal is an outage.
    liveness: Option<LivenessChecker>,
    members: MembersChecker,
}

impl Checkers {
    fn record(&mut self, event: &Event) {
        if let EventKind::Called { client, .. } = event.kind {
            self.called_at.insert(client, event.at);
        }
        if let Some(liveness) = &mut self.liveness {
            liveness.record(event);
        }
        self.members.record(event);
    }
}

/// Passes each event to the checkers and then to the caller's observer.
struct Tee<'a, O> {
    checkers: &'a mut Checkers,
    observer: &'a mut O,
}

impl<O: Observer> Observer for Tee<'_, O> {
    fn observe(&mut self, event: Event) {
        self.checkers.record(&event);
        self.observer.observe(event);
    }
}

impl Reproducer {
    /// Returns whether the problem occurred.
    fn play(&mut self, script: &TimedHistory, until: Instant, observer: &mut impl Observer) -> bool {
        for (at, command) in &script.commands {
            if self.advance_until_goal(*at, observer) {
                return true;
            }
            self.run_command(command, observer);
            if self.check_goal() {
                return true;
            }
        }
        if self.advance_until_goal(until.max(self.world.now()), observer) {
            return true;
        }

        // Two of the goals can only be judged at the end.
        match self.goal {
            Goal::Violates(_) | Goal::Outage(_) | Goal::WrongMembers(_) | Goal::Panics => false,
            Goal::NoAnswer => self.world.is_healthy() && self.has_overdue_call(),
            Goal::NotHealthy => {
                for repair in campaign::repair_commands(&self.world) {
                    self.run_command(&repair, observer);
                }
                !self.world.is_healthy()
            }
        }
    }

    /// Records and runs a command, unless it would erase a disk that Raft's safety depends on.
    fn run_command(&mut self, command: &Command, observer: &mut impl Observer) {
        // Leaving out commands can make it unsafe to erase a disk, which would break Raft in an unrelated way.
        if let Command::EraseDisk { server } = command
            && !may_lose_disk(&self.world, *server)
            && !is_redundant_follower(&self.world, *server)
        {
            return;
        }
        // The command is recorded first, because an assertion can fail in it.
        self.recording.commands.push((self.world.moment(), command.clone()));
        let checkers = &mut self.checkers;
        self.world.command(command, &mut Tee { checkers, observer });
    }

    /// Runs the world up to a time, but stops and returns true if the problem occurs first.
    fn advance_until_goal(&mut self, at: Instant, observer: &mut impl Observer) -> bool {
        while self.world.next_step_at().is_some_and(|next| next <= at) {
            let checkers = &mut self.checkers;
            self.world.step(&mut Tee { checkers, observer });
            if self.check_goal() {
                return true;
            }
        }
        self.world.advance_to(at, observer);
        false
    }

    /// Runs the goal's checker on the events since the last call. Returns whether the problem has occurred.
    fn check_goal(&mut self) -> bool {
        match self.goal {
            Goal::Violates(property) => {
                let properties = self.world.properties();
                properties.is_some_and(|properties| properties.violation(property).is_some())
            }
            Goal::Outage(outage) => {
                let liveness = self.checkers.liveness.as_mut();
                liveness.is_some_and(|liveness| liveness.check(&self.world) == Err(outage))
            }
            Goal::WrongMembers(wrong) => self.checkers.members.check(&self.world) == Err(wrong),
            Goal::NoAnswer | Goal::NotHealthy | Goal::Panics => false,
        }
    }

    /// Whether a client has waited for as long as a healthy cluster may take to elect a leader and agree.
    fn has_overdue_call(&self) -> bool {
        let liveness_us = self.world.liveness_timeout_us();
        let mut waiting = self.world.clients().iter().filter(|client| client.call().is_some());
        waiting.any(|client| {
            let called_at = self.checkers.called_at.get(&client.id());
            called_at.is_some_and(|&at| self.world.now().since_us(at) >= liveness_us)
        })
    }
}
