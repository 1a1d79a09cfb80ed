//! Codes of other versions of the engine.
//!
//! A [`Moment`] counts steps, and a corrected rule changes how many steps a history has. So the commands of such a code
//! are recorded again, at the same times.

use super::Code;
use crate::Replayer;
use crate::{Moment, Recording};

/// The version of the engine. It is raised with every change that gives a recording another history, which is when
/// `same_bits.txt` has to be generated again.
pub const ENGINE: u32 = 7;

impl Code {
    /// Converts a code of another version of the engine: the same commands at the same times, and the closest moment.
    /// Does not look further than `end`.
    ///
    /// [`Code::matches`] still tells whether the reader sees the same history as the author.
    #[must_use]
    pub fn for_this_engine(self, end: Moment) -> Code {
        let mut conversion = Conversion::new(self, end);
        loop {
            if let Some(code) = conversion.advance(u64::MAX) {
                return code;
            }
        }
    }
}

/// [`Code::for_this_engine`] in pieces, for a caller that has other work to do in between.
#[derive(Debug)]
pub struct Conversion {
    code: Code,
    end: Moment,
    /// The commands so far, with the steps of this engine. Those after `end` are left out.
    again: Recording,
    /// Whether that is complete, so that the player looks for the moment to show.
    is_recorded: bool,
    player: Replayer,
}

impl Conversion {
    /// Begins to convert a code.
    #[must_use]
    pub fn new(code: Code, end: Moment) -> Conversion {
        let again = Recording {
            config: code.recording.config.clone(),
            seed: code.recording.seed,
            commands: Vec::new(),
        };
        Conversion {
            player: Replayer::new(&again),
            code,
            end,
            again,
            is_recorded: false,
        }
    }

    /// Goes on for about so many steps. Returns the code once it is converted.
    pub fn advance(&mut self, steps: u64) -> Option<Code> {
        let Conversion {
            code,
            end,
            again,
            player,
            ..
        } = self;
        if code.engine == ENGINE {
            return Some(code.clone());
        }
        let pause = player.world.steps().saturating_add(steps);
        if !self.is_recorded {
            let rest = code.recording.commands[again.commands.len()..].iter();
            for (moment, command) in rest.take_while(|(moment, _)| moment.at <= end.at) {
                let reached = approach(player, *moment, again, end.step, pause)?;
                if reached.step >= end.step {
                    break;
                }
                again.commands.push((reached, command.clone()));
                player.step(again, &mut ());
            }
            self.is_recorded = true;
            *player = Replayer::new(again);
            return None;
        }
        Some(Code {
            moment: match code.moment.at > end.at {
                true => code.moment,
                false => approach(player, code.moment, again, end.step, pause)?,
            },
            recording: again.clone(),
            engine: ENGINE,
            trace: code.trace,
        })
    }
}

/// Replays up to a moment of another history: everything before its time, and at its time until the number of steps is
/// the same. Returns where it has arrived, or nothing if it has come to the step `pause` first.
fn approach(
    player: &mut Replayer,
    moment: Moment,
    recording: &Recording,
    steps_max: u64,
    pause: u64,
) -> Option<Moment> {
    let is_due = |player: &Replayer| {
        let world = &player.world;
        let comes = player.next_step_at(recording).is_some_and(|next| next <= moment.at);
        comes && (world.steps() < moment.step || world.now() < moment.at)
    };
    while player.world.steps() < steps_max && is_due(player) {
        if player.world.steps() >= pause {
            return None;
        }
        player.step(recording, &mut ());
    }
    if player.next_step_at(recording).is_none_or(|next| next > moment.at) {
        player.world.idle_until(moment.at);
    }
    Some(player.world.moment())
}
