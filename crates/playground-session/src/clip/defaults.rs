//! Chooses the stretch of history that a clip (an exported animation) covers by default.
//!
//! | the playground shows | the clip covers | method |
//! | --- | --- | --- |
//! | a script that is filmed by itself | all of it | `whole_range` |
//! | an example with stops | all the stops | `example_range` |
//! | an example without stops | its commands and their consequences | `script_range` |
//! | the reader's own cluster | the reader's last action and its consequences | `last_action_range` |
//!
//! Consequences are followed until the cluster has *settled*, that is, until no message has carried news for a while.
//! A range that would play for too long is shortened. All ranges are in simulated microseconds.

use super::reel::total_ms;
use super::{Clip, Look, Range};
use crate::session::{Moment, Position, Session};

/// Commands this close together count as one action by the reader, such as the two timeouts that cause a split vote.
const SAME_ACTION_US: u64 = 20_000;
/// A clip without stops has at most this many captions and lasts at most this long.
const CAPTIONS_MAX: usize = 6;
const DURATION_MS_MAX: u64 = 30_000;
/// Only this many commands of a script are examined. A clip has no room for more, and examining all the commands of
/// a long script would take many seconds.
const COMMANDS_MAX: usize = 200;
/// How far an action's consequences are followed, in election timeouts. The longest timeout is twice the shortest.
const TIMEOUTS_AHEAD: u64 = 8;
/// How many of the reader's latest actions are searched for one that had any effect.
const ACTIONS_MAX: usize = 5;

/// The inputs for choosing the default range in a simulated cluster.
pub(super) struct Script {
    /// When each command runs.
    pub(super) commands: Vec<Moment>,
    /// The shortest election timeout.
    pub(super) timeout_us: u64,
}

impl Script {
    pub(super) fn of(session: &mut Session) -> Script {
        let (recording, _) = session.recorded();
        Script {
            commands: recording.commands.iter().map(|&(moment, _)| moment).collect(),
            timeout_us: session.world().settings().election_timeout_us_min,
        }
    }

    /// The actions whose commands ran within the first `steps` steps of the simulation, latest first. Each range runs
    /// from an action's first command to its last.
    fn actions_within(&self, steps: u64) -> impl Iterator<Item = Range> {
        // A command's moment counts the steps before it. Commands at the very start are included even if `steps` is 0.
        let last_step = steps.saturating_sub(1);
        let count = self.commands.partition_point(|command| command.step <= last_step);
        let mut commands = &self.commands[..count];

        // Split one action at a time off the end.
        std::iter::from_fn(move || {
            let last_us = commands.last()?.at.0;
            let action_start = commands.partition_point(|command| command.at.0 + SAME_ACTION_US < last_us);
            let (earlier, action) = commands.split_at(action_start);
            commands = earlier;
            Some(action[0].at.0..=last_us)
        })
    }
}

impl Clip {
    /// The range for an example with stops, of which the reader has seen `reached`. It is the first of these that fits
    /// into a clip: the whole example, the stretch that leads to the current stop, or that stop alone.
    pub(super) fn example_range(&mut self, script: &Script, reached: usize) -> Range {
        let whole = self.whole_example_range(script);
        if self.fits_in_clip(&whole) {
            return whole;
        }

        let (previous_us, current_us) = if let [only] = &self.stops[..] {
            (only.at_us, only.at_us)
        } else {
            // No stretch leads to the first stop, so treat the second one as reached too.
            let seen = reached.clamp(2, self.stops.len());
            (self.stops[seen - 2].at_us, self.stops[seen - 1].at_us)
        };
        let stretch = previous_us..=current_us;
        if self.fits_in_clip(&stretch) {
            return stretch;
        }
        current_us..=current_us
    }

    /// The range from the start of the example until the last stop.
    fn whole_example_range(&mut self, script: &Script) -> Range {
        let last_stop_us = self.stops[self.stops.len() - 1].at_us;
        if self.stops.len() == 1 {
            // A single stop spans no time, so use the script's range, extended to include the stop.
            let (from_us, to_us) = self.script_range(script).into_inner();
            return from_us.min(last_stop_us)..=to_us.max(last_stop_us);
        }

        self.example.as_ref().map_or(0, |example| example.start_us)..=last_stop_us
    }

    /// The range from the author's first action or line to the script's last caption, or else to its end.
    pub(super) fn whole_range(&mut self, script: &Script) -> Range {
        let Some(example) = self.example.clone() else {
            return self.script_range(script);
        };
        let first_stop = &example.stops[0];
        let actions = script.commands.iter().map(|command| command.at.0);
        let first_action_us = actions.filter(|&us| us >= example.start_us).min();
        let from_us = match first_action_us {
            Some(us) if us < first_stop.us && first_stop.outline.narration.iter().all(|line| line.us >= us) => us,
            _ => example.start_us,
        };

        let last_stop_us = example.stops[example.stops.len() - 1].us;
        if example.has_captions() && last_stop_us > from_us {
            from_us..=last_stop_us
        } else {
            // No caption ends the script, so it runs until the cluster has settled.
            from_us..=last_stop_us.max(*self.script_range(script).end())
        }
    }

    /// The range from the first command to the consequences of the last one that a clip could reach.
    pub(super) fn script_range(&mut self, script: &Script) -> Range {
        let reachable = &script.commands[..script.commands.len().min(COMMANDS_MAX)];
        let first_us = reachable.first().map_or(0, |command| command.at.0);
        let last_us = reachable.last().map_or(0, |command| command.at.0);
        let commands = first_us..=last_us;
        self.range_until_settled(commands, script.timeout_us)
    }

    /// The range of the last action before `now` that had any effect, including its consequences. Falls back to the
    /// first election.
    pub(super) fn last_action_range(&mut self, script: &Script, now: Moment) -> Range {
        for action in script.actions_within(now.step).take(ACTIONS_MAX) {
            let range = self.range_until_settled(action, script.timeout_us);
            let captions = self.collect_shots(&range);
            if !captions.is_empty() {
                return range;
            }
        }
        self.range_until_settled(0..=0, script.timeout_us)
    }

    /// The range of the captions that led up to `now_us`, filled up with later ones if there are too few.
    pub(super) fn range_around(&mut self, now_us: u64) -> Option<Range> {
        let mut times = self.times_before(now_us, CAPTIONS_MAX);
        times.extend(self.times_after(now_us, CAPTIONS_MAX - times.len()));
        Some(self.shorten_range(*times.first()?..=*times.last()?, &times))
    }

    /// How long a range takes to play with the default look; `None` if it is too long.
    pub(super) fn duration_ms(&mut self, range: &Range) -> Option<u64> {
        let (_, frames) = self.plan_frames(range, &Look::default()).ok()?;
        Some(total_ms(&frames))
    }

    /// Whether a range is short enough to be filmed at all. It may still last longer than `DURATION_MS_MAX`.
    fn fits_in_clip(&mut self, range: &Range) -> bool {
        self.duration_ms(range).is_some()
    }

    /// The range from the first command until the cluster has settled after the last one.
    fn range_until_settled(&mut self, commands: Range, timeout_us: u64) -> Range {
        let (first_us, last_us) = commands.into_inner();
        let settled_us = self.find_settling_time(last_us, timeout_us);
        let captions = self.collect_shots(&(first_us..=settled_us));
        let times: Vec<u64> = captions.iter().map(|caption| caption.at_us).collect();

        let consequence_times = &times[times.partition_point(|&us| us < last_us)..];
        let has_workload = self.scene_at(Position::at(last_us)).cluster.writes_per_second > 0;
        let end_us = if consequence_times.len() > CAPTIONS_MAX {
            // Elections that nobody can win go on forever.
            consequence_times[CAPTIONS_MAX - 1]
        } else if has_workload && let Some(last_caption_us) = consequence_times.last() {
            // Automatic writes keep the cluster from settling, so end shortly after the last caption.
            last_caption_us + timeout_us / 10
        } else {
            settled_us
        };
        self.shorten_range(first_us..=end_us, &times)
    }

    /// Plays ahead from a command at `command_us`, and returns the time at which the cluster has settled.
    fn find_settling_time(&mut self, command_us: u64, timeout_us: u64) -> u64 {
        let ahead = command_us..=command_us + TIMEOUTS_AHEAD * timeout_us;
        // The cluster must be quiet for longer than the longest election timeout, which is `2 * timeout_us`.
        let quiet_us = 5 * timeout_us / 2;
        match self.survey(&ahead) {
            Ok(footage) => footage.settles_at(command_us, quiet_us),
            // If the range is too long to survey, allow enough time for one election.
            Err(_) => command_us + 3 * timeout_us,
        }
    }

    /// Drops captions from the end of a range until it plays within `DURATION_MS_MAX`. `times` are the captions' times.
    fn shorten_range(&mut self, range: Range, times: &[u64]) -> Range {
        let (from, to) = range.into_inner();
        let mut fits = |end: u64| self.duration_ms(&(from..=end)).is_some_and(|ms| ms <= DURATION_MS_MAX);
        if fits(to) {
            return from..=to;
        }
        // A longer range never takes less time to play, so a binary search finds the last caption that fits.
        let fitting = times.partition_point(|&end| end < to && fits(end));
        from..=times[..fitting].last().copied().unwrap_or(from)
    }
}
