//! Plays the two forms of a simulated history: a [`Recording`] and a *script* ([`TimedHistory`]).
//!
//! A recording has the step of each command, and leaving out a command shifts the steps of all later ones. A script has
//! only times, so the shrinker can remove commands freely. Playing a script produces a new recording.

use raft_sim::{Command, Config, Event, Instant, Moment, Recording, World};

/// A script: a cluster, a seed and commands that are scheduled by time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedHistory {
    pub config: Config,
    pub seed: u64,
    /// The commands in order, each with its time.
    pub commands: Vec<(Instant, Command)>,
}

impl TimedHistory {
    /// The script of a recording.
    pub fn of(recording: &Recording) -> TimedHistory {
        let commands = recording.commands.iter();
        TimedHistory {
            config: recording.config.clone(),
            seed: recording.seed,
            commands: commands.map(|(moment, command)| (moment.at, command.clone())).collect(),
        }
    }

    /// A copy without the commands at positions `from..until`.
    pub(crate) fn without(&self, from: usize, until: usize) -> TimedHistory {
        let mut commands = self.commands.clone();
        commands.drain(from..until);
        TimedHistory {
            commands,
            ..self.clone()
        }
    }

    pub(crate) fn last_command_at(&self) -> Instant {
        self.commands.last().map_or(Instant(0), |&(at, _)| at)
    }
}

/// Plays a whole script and continues until a time. Returns its recording and the final world.
pub fn play_through(script: &TimedHistory, until: Instant) -> (Recording, World) {
    let mut world = World::new(script.config.clone(), script.seed);
    let mut recording = Recording::new(script.config.clone(), script.seed);
    for (at, command) in &script.commands {
        world.advance_to(*at, &mut ());
        recording.commands.push((world.moment(), command.clone()));
        world.command(command, &mut ());
    }
    world.advance_to(until.max(world.now()), &mut ());
    (recording, world)
}

/// Replays a recording up to a moment. Returns all events and the world.
pub fn replay(recording: &Recording, moment: Moment) -> (Vec<Event>, World) {
    let mut events = Vec::new();
    let mut world = World::new(recording.config.clone(), recording.seed);
    let mut commands = recording.commands.iter().peekable();
    while world.steps() < moment.step {
        match commands.next_if(|(issued, _)| issued.step == world.steps()) {
            Some((issued, command)) => {
                // Advance only if time has passed. Otherwise, steps caused by an earlier command at the same time
                // would run before this command.
                if issued.at > world.now() {
                    world.advance_to(issued.at, &mut events);
                }
                world.command(command, &mut events);
            }
            None => {
                let has_stepped = world.step(&mut events);
                if !has_stepped {
                    break;
                }
            }
        }
    }

    // The moment can lie between two steps. Move the clock there, unless that would run another step.
    if world.next_step_at().is_none_or(|next| next > moment.at) {
        world.advance_to(moment.at, &mut events);
    }
    (events, world)
}
