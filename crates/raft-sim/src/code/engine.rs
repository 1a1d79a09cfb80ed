//! Converts *codes*, the recordings in links, that were written by another version of the *engine*: the simulator and
//! its Raft nodes.
//!
//! A [`Moment`] counts steps, and fixing a rule changes how many steps a history has. The commands in such a code are
//! therefore recorded again at their original times.

use super::Code;
use crate::Replayer;
use crate::{Moment, Recording};

/// The version of the engine. Increase it with every change that alters a recording's history, that is, whenever
/// `same_bits.txt` has to be regenerated.
pub const ENGINE: u32 = 11;

impl Code {
    /// Converts a code from another version of the engine. The result has the same commands at the same times, and the
    /// closest matching moment. The conversion does not look beyond `end`.
    ///
    /// [`Code::matches`] still tells whether the reader sees the same history as the author.
    #[must_use]
    pub fn for_this_engine(self, end: Moment) -> Code {
        let mut conversion = Conversion::new(self, end);
        loop {
            // Even without a step limit, `advance` returns once between its two passes.
            if let Some(code) = conversion.advance(u64::MAX) {
                return code;
            }
        }
    }
}

/// An incremental [`Code::for_this_engine`], for a caller that has other work to do in between.
#[derive(Debug)]
pub struct Conversion {
    code: Code,
    end: Moment,
    /// The commands converted so far, with this engine's step counts. Commands after `end` are left out.
    converted: Recording,
    /// Whether all commands have been recorded again. The player then searches for the moment to show.
    is_recorded: bool,
    player: Replayer,
}

impl Conversion {
    /// Starts converting a code.
    #[must_use]
    pub fn new(code: Code, end: Moment) -> Conversion {
        let converted = Recording::new(code.recording.config.clone(), code.recording.seed);
        Conversion {
            player: Replayer::new(&converted),
            code,
            end,
            converted,
            is_recorded: false,
        }
    }

    /// Runs about `steps` more steps. Returns the code once it is converted.
    pub fn advance(&mut self, steps: u64) -> Option<Code> {
        let Conversion {
            code,
            end,
            converted,
            player,
            ..
        } = self;
        if code.engine == ENGINE {
            return Some(code.clone());
        }

        let pause_at_step = player.world.steps().saturating_add(steps);
        // The first pass records each command again at its original time. When `steps` runs out, `?` returns, and the
        // next call resumes at the first command that is not yet in `converted`.
        if !self.is_recorded {
            let rest = code.recording.commands[converted.commands.len()..].iter();
            for (moment, command) in rest.take_while(|(moment, _)| moment.at <= end.at) {
                let reached = replay_until(player, *moment, converted, end.step, pause_at_step)?;
                if reached.step >= end.step {
                    break;
                }
                converted.commands.push((reached, command.clone()));
                player.step(converted, &mut ());
            }
            self.is_recorded = true;
            *player = Replayer::new(converted);
            return None;
        }

        // The second pass replays the new recording to find the moment to show.
        let moment = if code.moment.at > end.at {
            code.moment
        } else {
            replay_until(player, code.moment, converted, end.step, pause_at_step)?
        };
        Some(Code {
            moment,
            recording: converted.clone(),
            engine: ENGINE,
            trace: code.trace,
        })
    }
}

/// Replays up to a moment from another history: all steps before the moment's time, then steps at that time until the
/// step counts match. Returns the moment reached, or `None` if the replay reaches step `pause_at_step` first.
fn replay_until(
    player: &mut Replayer,
    moment: Moment,
    recording: &Recording,
    steps_max: u64,
    pause_at_step: u64,
) -> Option<Moment> {
    let is_due = |player: &Replayer| {
        let world = &player.world;
        let is_in_time = player.next_step_at(recording).is_some_and(|next| next <= moment.at);
        is_in_time && (world.steps() < moment.step || world.now() < moment.at)
    };
    while player.world.steps() < steps_max && is_due(player) {
        if player.world.steps() >= pause_at_step {
            return None;
        }
        player.step(recording, &mut ());
    }
    if player.next_step_at(recording).is_none_or(|next| next > moment.at) {
        player.world.idle_until(moment.at);
    }
    Some(player.world.moment())
}
