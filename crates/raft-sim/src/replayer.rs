//! Replays a recording step by step. Each recorded command runs when the world reaches the command's step count, and
//! all other steps come from the simulation itself.

use raft_core::Instant;

use crate::{Command, Moment, Observer, Recording, World};

/// A world and its position in the recording that it replays.
#[derive(Clone, Debug)]
pub struct Replayer {
    /// The cluster after the steps so far.
    pub world: World,
    /// How many of the recorded commands have been carried out.
    pub commands_done: usize,
}

impl Replayer {
    /// Starts at the beginning of a recording.
    #[must_use]
    pub fn new(recording: &Recording) -> Replayer {
        Replayer::with_observer(recording, &mut ())
    }

    /// Like [`Replayer::new`], but passes the initial events to an observer.
    pub fn with_observer(recording: &Recording, observer: &mut impl Observer) -> Replayer {
        Replayer {
            world: World::with_observer(recording.config.clone(), recording.seed, observer),
            commands_done: 0,
        }
    }

    /// The next recorded command, if it is the next step.
    pub fn next_command<'a>(&self, recording: &'a Recording) -> Option<&'a (Moment, Command)> {
        let next = recording.commands.get(self.commands_done);
        next.filter(|(moment, _)| moment.step == self.world.steps())
    }

    /// The time of the next step, whether it is a recorded command or not.
    pub fn next_step_at(&self, recording: &Recording) -> Option<Instant> {
        match self.next_command(recording) {
            Some((moment, _)) => Some(moment.at),
            None => self.world.next_step_at(),
        }
    }

    /// Executes the next step. Returns whether there was one.
    pub fn step(&mut self, recording: &Recording, observer: &mut impl Observer) -> bool {
        match self.next_command(recording) {
            Some((moment, command)) => {
                self.world.idle_until(moment.at);
                if recording.is_planned_stop(self.commands_done) {
                    self.world.planned_command(command, observer);
                } else {
                    self.world.command(command, observer);
                }
                self.commands_done += 1;
                true
            }
            None => self.world.step(observer),
        }
    }

    /// Executes all steps up to `at` and advances the clock to that time.
    pub fn advance_to(&mut self, at: Instant, recording: &Recording, observer: &mut impl Observer) {
        while self.next_step_at(recording).is_some_and(|next| next <= at) {
            self.step(recording, observer);
        }
        self.world.idle_until(at);
    }
}
