//! Helps the grader to spot copied homework. Two students' solutions are suspicious if they have the same moves at the
//! same times, unless those times come from single-stepping, which gives everyone the same ones.

use std::hash::{DefaultHasher, Hash, Hasher};

use raft_core::Instant;
use raft_sim::{Code, Recording, Replayer};

/// The timeline delays a command by up to this much, to give it a round time.
const ROUNDING_US: u64 = 100;
/// Replaying more steps than this would block the page.
const STEPS_MAX: u64 = 200_000;

/// The moves in a link, with their times.
pub(super) struct Run(Recording);

impl Run {
    /// `None` if the code is damaged or has no moves.
    pub(super) fn of(code: &str) -> Option<Run> {
        let recording = Code::decode(code).ok()?.recording;
        (!recording.commands.is_empty()).then_some(Run(recording))
    }

    /// A hash of the seed and the timed moves. It leaves out the time at which the link opens, because a student who
    /// copies a link could simply let it run a little longer.
    pub(super) fn fingerprint(&self) -> String {
        let mut hasher = DefaultHasher::new();
        (self.0.seed, &self.0.commands).hash(&mut hasher);
        format!("{:x}", hasher.finish())
    }

    /// Whether every move was made at the task's start or right at an event. Everyone who steps gets these same times,
    /// whereas two students hardly ever hit the same time on a running clock.
    pub(super) fn is_stepped(&self, start: Instant) -> bool {
        let Run(recording) = self;
        let mut player = Replayer::new(recording);
        while player.commands_done < recording.commands.len() {
            let world = &player.world;
            if let Some((moment, _)) = player.next_command(recording) {
                let is_between_events = moment.at > world.now().max(start).after_us(ROUNDING_US);
                // Only a forged link, or one from another version of the engine, skips an event.
                let skips_event = moment.at > world.now() && world.next_step_at().is_some_and(|next| next < moment.at);
                if is_between_events || skips_event {
                    return false;
                }
            }
            if world.steps() >= STEPS_MAX {
                return false;
            }
            let has_advanced = player.step(recording, &mut ());
            if !has_advanced {
                return false;
            }
        }
        true
    }
}
