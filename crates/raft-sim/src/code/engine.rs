//! Converts a [`Code`] (the recording in a link) that was written by another version of the *engine*, which is the
//! simulator together with its Raft nodes.
//!
//! A code places each command at a [`Moment`]: a time, and the number of simulation steps so far. If a new engine
//! sends one more message, a crash at "step 40, 200 ms" may now belong at step 41. The conversion keeps the times and
//! recomputes the step counts, in two passes:
//!
//! 1. Simulate the cluster, and record each command again at its original time.
//! 2. Replay the new recording to find the moment at which the link opens.

use super::Code;
use crate::Replayer;
use crate::{Moment, Recording};

/// The version of the engine. Increase it with every change that alters a recording's history, that is, whenever
/// `same_bits.txt` has to be regenerated.
pub const ENGINE: u32 = 12;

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
    pass: Pass,
    player: Replayer,
}

#[derive(Clone, Copy, Debug)]
enum Pass {
    RecordCommands,
    FindMoment,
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
            pass: Pass::RecordCommands,
        }
    }

    /// Runs about `steps` more steps. Returns the code once it is converted.
    pub fn advance(&mut self, steps: u64) -> Option<Code> {
        if self.code.engine == ENGINE {
            return Some(self.code.clone());
        }

        let pause_at_step = self.player.world.steps().saturating_add(steps);
        match self.pass {
            Pass::RecordCommands => {
                let is_done = self.record_commands(pause_at_step);
                if is_done {
                    self.pass = Pass::FindMoment;
                    self.player = Replayer::new(&self.converted);
                }
                None
            }
            Pass::FindMoment => Some(Code {
                moment: self.find_moment(pause_at_step)?,
                recording: self.converted.clone(),
                engine: ENGINE,
                trace: self.code.trace,
            }),
        }
    }

    /// Continues the first pass with the first command that is not yet converted. Returns `true` when the pass is done,
    /// and `false` if it had to pause.
    fn record_commands(&mut self, pause_at_step: u64) -> bool {
        for next in self.converted.commands.len()..self.code.recording.commands.len() {
            let (old_moment, _) = self.code.recording.commands[next];
            if old_moment.at > self.end.at {
                break;
            }
            let Some(new_moment) = self.replay_until(old_moment, pause_at_step) else {
                return false;
            };
            if new_moment.step >= self.end.step {
                break;
            }

            let (_, command) = &self.code.recording.commands[next];
            self.converted.commands.push((new_moment, command.clone()));
            // The next step carries out the command.
            self.player.step(&self.converted, &mut ());
        }
        true
    }

    /// Continues the second pass. Returns `None` if it had to pause. A moment after `end` is returned unchanged.
    fn find_moment(&mut self, pause_at_step: u64) -> Option<Moment> {
        if self.code.moment.at > self.end.at {
            return Some(self.code.moment);
        }
        self.replay_until(self.code.moment, pause_at_step)
    }

    /// Replays up to a moment from the old engine's history. Returns the moment reached, or `None` if the replay
    /// reaches step `pause_at_step` first.
    fn replay_until(&mut self, target: Moment, pause_at_step: u64) -> Option<Moment> {
        while self.player.world.steps() < self.end.step && self.needs_step_to_reach(target) {
            if self.player.world.steps() >= pause_at_step {
                return None;
            }
            self.player.step(&self.converted, &mut ());
        }

        // The target may lie between two steps.
        let next_step_at = self.player.next_step_at(&self.converted);
        if next_step_at.is_none_or(|next| next > target.at) {
            self.player.world.idle_until(target.at);
        }
        Some(self.player.world.moment())
    }

    /// Several steps can happen at the same time. Once the clock has reached the target's time, the old step count is
    /// the best guess for how many of them to take.
    fn needs_step_to_reach(&self, target: Moment) -> bool {
        let world = &self.player.world;
        let next_step_at = self.player.next_step_at(&self.converted);
        let is_due = next_step_at.is_some_and(|next| next <= target.at);
        is_due && (world.steps() < target.step || world.now() < target.at)
    }
}
