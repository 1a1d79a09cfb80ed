//! Plays a script until a known problem occurs again.
//!
//! This is the test that shrinking applies to each candidate. A *script* is a list of commands with their times. It is
//! recorded while it plays, and the [`Goal`] is checked after every step and command.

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
    /// This guarantee is violated while some faults stay.
    Outage(Outage),
    /// The members of a server contradict the log in this way.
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

/// Plays a script until the problem occurs, or until a time.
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
        called_at: BTreeMap::new(),
        liveness: matches!(goal, Goal::Outage(_)).then(LivenessChecker::default),
        members: MembersChecker::default(),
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
    /// When the latest call of each client started.
    called_at: BTreeMap<ClientId, Instant>,
    /// For outages only.
    liveness: Option<LivenessChecker>,
    members: MembersChecker,
}

/// Passes the events on to the checkers and an observer, and notes when clients start calls.
struct Observers<'a, O> {
    called_at: &'a mut BTreeMap<ClientId, Instant>,
    liveness: &'a mut Option<LivenessChecker>,
    members: &'a mut MembersChecker,
    observer: &'a mut O,
}

impl<O: Observer> Observer for Observers<'_, O> {
    fn observe(&mut self, event: Event) {
        if let EventKind::Called { client, .. } = event.kind {
            self.called_at.insert(client, event.at);
        }
        if let Some(liveness) = self.liveness {
            liveness.record(&event);
        }
        self.members.record(&event);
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
            self.command(command, observer);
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
            Goal::NoAnswer => self.world.is_healthy() && self.has_waiting_client(),
            Goal::NotHealthy => {
                let repairs = campaign::repair_commands(&self.world);
                repairs.iter().for_each(|repair| self.command(repair, observer));
                !self.world.is_healthy()
            }
        }
    }

    fn command(&mut self, command: &Command, observer: &mut impl Observer) {
        // Leaving out commands can make it unsafe to erase a disk, which would break Raft in an unrelated way.
        if let Command::EraseDisk { server } = command
            && !may_lose_disk(&self.world, *server)
            && !is_redundant_follower(&self.world, *server)
        {
            return;
        }
        // The command is recorded first, because an assertion can fail in it.
        self.recording.commands.push((self.world.moment(), command.clone()));
        let mut observers = Observers {
            called_at: &mut self.called_at,
            liveness: &mut self.liveness,
            members: &mut self.members,
            observer,
        };
        self.world.command(command, &mut observers);
    }

    /// Runs the world up to a time, but stops and returns true if the problem occurs first.
    fn advance_until_goal(&mut self, at: Instant, observer: &mut impl Observer) -> bool {
        while self.world.next_step_at().is_some_and(|next| next <= at) {
            let mut observers = Observers {
                called_at: &mut self.called_at,
                liveness: &mut self.liveness,
                members: &mut self.members,
                observer,
            };
            self.world.step(&mut observers);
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
                let liveness = self.liveness.as_mut();
                liveness.is_some_and(|liveness| liveness.check(&self.world) == Err(outage))
            }
            Goal::WrongMembers(wrong) => self.members.check(&self.world) == Err(wrong),
            Goal::NoAnswer | Goal::NotHealthy | Goal::Panics => false,
        }
    }

    fn has_waiting_client(&self) -> bool {
        let liveness_us = self.world.liveness_timeout_us();
        let mut waiting = self.world.clients().iter().filter(|client| client.call().is_some());
        waiting.any(|client| {
            let called_at = self.called_at.get(&client.id());
            called_at.is_some_and(|&at| self.world.now().since_us(at) >= liveness_us)
        })
    }
}
