//! Chooses a clip's default range.
//!
//! An example's clip runs through its *stops*, the moments of its captions. Without stops, a simulation's clip begins
//! at a command and follows its consequences until the cluster has settled, that is, until no message has carried news
//! for a while. A range that would play for too long is shortened.
//!
//! A clip's *steps* are its captions. `Moment::step` is unrelated: it counts the steps of the simulation.

use super::motion::Motion;
use super::{Clip, Look, Range};
use crate::session::{Moment, Position};

/// Commands this close together count as one action by the reader, such as the two timeouts that cause a split vote.
const SAME_ACTION_US: u64 = 20_000;
/// A clip without stops has at most this many captions and lasts at most this long.
const STEPS_MAX: usize = 6;
const DURATION_MS_MAX: u64 = 30_000;
/// More commands than fit into such a clip. Looking at the rest of a long script would take many seconds.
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
    /// The actions up to a simulation step, latest first. Each range runs from an action's first command to its last.
    fn actions_until(&self, step: u64) -> impl Iterator<Item = Range> {
        let mut commands = &self.commands[..self.commands.partition_point(|command| command.step <= step)];
        std::iter::from_fn(move || {
            let last_us = commands.last()?.at.0;
            let (earlier, action) =
                commands.split_at(commands.partition_point(|command| command.at.0 + SAME_ACTION_US < last_us));
            commands = earlier;
            Some(action[0].at.0..=last_us)
        })
    }
}

impl Clip {
    /// The range of the whole example, including the action that leads to its first stop. If that is too long, the
    /// range covers only the stretch that leads to the reader's current stop.
    pub(super) fn example_range(&mut self, script: &Script, reached: usize) -> Range {
        let times: Vec<u64> = self.stops.iter().map(|stop| stop.at_us).collect();
        let last = times.len() - 1;
        let whole = if last == 0 {
            let all = self.script_range(script);
            times[0].min(*all.start())..=times[0].max(*all.end())
        } else {
            let before_first = self.stops[0].pose.step.unwrap_or(0).saturating_sub(1);
            let action = script.actions_until(before_first).next();
            action.map_or(0, |action| action.start().saturating_sub(1))..=times[last]
        };

        // The first stop has no stretch before it, so it gets the one that follows.
        let current = reached.saturating_sub(1).max(1).min(last);
        let ranges = [whole, times[current.saturating_sub(1)]..=times[current]];
        let fitting = ranges.into_iter().find(|range| self.duration_ms(range).is_some());
        fitting.unwrap_or(times[current]..=times[current])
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
        for action in script.actions_until(now.step.saturating_sub(1)).take(ACTIONS_MAX) {
            let range = self.range_until_settled(action, script.timeout_us);
            if !self.collect_steps(&range).is_empty() {
                return range;
            }
        }
        self.range_until_settled(0..=0, script.timeout_us)
    }

    /// The range of the steps that led up to `now_us`, filled up with later steps if there are too few.
    pub(super) fn range_around(&mut self, now_us: u64) -> Option<Range> {
        let mut times = self.times_before(now_us, STEPS_MAX);
        times.extend(self.times_after(now_us, STEPS_MAX - times.len()));
        Some(self.shorten_range(*times.first()?..=*times.last()?, &times))
    }

    /// How long a range takes to play with the default look; `None` if it is too long.
    pub(super) fn duration_ms(&mut self, range: &Range) -> Option<u64> {
        let film = self.film(range, &Look::default());
        film.ok().map(|film| film.delays_ms().sum())
    }

    /// The range from the first command until the cluster has settled after the last one.
    fn range_until_settled(&mut self, commands: Range, timeout_us: u64) -> Range {
        let (first_us, last_us) = commands.into_inner();
        let ahead = last_us..=last_us + TIMEOUTS_AHEAD * timeout_us;
        // The cluster has settled once it has been quiet for longer than the longest election timeout.
        let quiet_us = 5 * timeout_us / 2;
        let settled = match Motion::survey(&mut *self.player, &ahead) {
            Ok(motion) => motion.settles_at(last_us, quiet_us),
            // If the range is too long to survey, allow enough time for one election.
            Err(_) => last_us + 3 * timeout_us,
        };

        let times: Vec<u64> = self
            .collect_steps(&(first_us..=settled))
            .iter()
            .map(|step| step.at_us)
            .collect();
        let later = &times[times.partition_point(|&us| us < last_us)..];
        let has_workload = self.scene_at(Position::at(last_us)).cluster.writes_per_second > 0;
        let end = match later {
            // Elections that nobody can win go on forever, and so do automatic writes.
            _ if later.len() > STEPS_MAX => later[STEPS_MAX - 1],
            [.., last] if has_workload => last + timeout_us / 10,
            _ => settled,
        };
        self.shorten_range(first_us..=end, &times)
    }

    /// Drops steps from the end of a range until it plays within `DURATION_MS_MAX`. `times` are the steps' times.
    fn shorten_range(&mut self, range: Range, times: &[u64]) -> Range {
        let (from, to) = range.into_inner();
        let mut fits = |end: u64| self.duration_ms(&(from..=end)).is_some_and(|ms| ms <= DURATION_MS_MAX);
        if fits(to) {
            return from..=to;
        }
        // A longer range never takes less time to play, so a binary search finds the last step that fits.
        let fitting = times.partition_point(|&end| end < to && fits(end));
        from..=times[..fitting].last().copied().unwrap_or(from)
    }
}
