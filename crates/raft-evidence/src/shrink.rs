//! Shrinking: finds a short history with the same problem as a long one.
//!
//! It is delta debugging (Zeller and Hildebrandt, 2002) over the commands, then over the configuration, the times and
//! the seed.
//!
//! The history is edited as a *script*, a list of commands with their times. Each pass proposes a simpler script and
//! plays it. If the problem still occurs, that script becomes the new `best`. A budget of simulated time limits the
//! search.
//!
//! A script has times rather than step numbers, because removing a command shifts the steps of all later ones. The
//! shrunk history violates the same property, though not always in the same way.

#[cfg(test)]
mod tests;

use raft_core::{ElectionStyle, Settings};
use raft_sim::{Config, Instant, PropertyKind, Recording};

use crate::liveness::Outage;
use crate::reproduce::{Counterexample, Goal, play};
use crate::script::TimedHistory;

/// The state of the search.
pub struct Shrinker {
    goal: Goal,
    /// The smallest script so far.
    best: TimedHistory,
    /// The run of `best`, up to the problem.
    counterexample: Counterexample,
    /// How much more can be tried, in simulated microseconds.
    budget_us: u64,
    /// How many other seeds are tried with each smaller script.
    other_seeds: u64,
}

/// How much is tried for one recording, in simulated microseconds.
const BUDGET_US: u64 = 8_000_000_000;

/// How many other seeds are tried with each smaller script, unless the caller says otherwise.
const OTHER_SEEDS: u64 = 20;

/// A script with more commands keeps its seed, because another seed would make it a different history.
const RESEEDED_COMMANDS_MAX: usize = 40;

/// How often the passes are repeated if they keep finding simpler scripts.
const ROUNDS_MAX: usize = 4;

/// When a history's beginning is dropped, the cluster gets until this time to elect its first leader.
const FIRST_COMMAND_AT: Instant = Instant(1_000_000);

const MS: u64 = 1_000;

/// Shrinks a recording that has the problem at `at`. `None` if the problem does not occur again.
pub fn shrink(recording: &Recording, goal: Goal, at: Instant) -> Option<Counterexample> {
    shrink_with(recording, goal, at, OTHER_SEEDS)
}

/// Like [`shrink`], but tries `seeds` other seeds with each smaller script.
pub fn shrink_with(recording: &Recording, goal: Goal, at: Instant, seeds: u64) -> Option<Counterexample> {
    let script = TimedHistory::of(recording);
    let counterexample = play(&script, goal, at)?;
    let mut shrinker = Shrinker {
        goal,
        best: script,
        counterexample,
        budget_us: BUDGET_US,
        other_seeds: 0,
    };

    // First cut as much as possible with the original seed.
    shrinker.drop_commands_after_problem();
    shrinker.drop_beginning();
    // The less randomness there is, the fewer later events change when a command is left out. So the configuration is
    // simplified first.
    shrinker.simplify_config();
    shrinker.drop_chunks();
    shrinker.simplify_config();

    // Other seeds multiply the cost of each attempt, so they are tried only now that the script is smaller.
    shrinker.other_seeds = seeds;
    shrinker.try_small_seeds();
    // Each of these can make the others possible.
    for _ in 0..ROUNDS_MAX {
        let before = shrinker.best.clone();
        shrinker.drop_chunks();
        shrinker.simplify_config();
        shrinker.shorten_gaps();
        shrinker.round_times();
        if shrinker.best == before {
            break;
        }
    }
    Some(shrinker.counterexample)
}

impl Shrinker {
    /// A run stops at the problem, so its recording has only the commands up to that point.
    fn drop_commands_after_problem(&mut self) {
        self.best
            .commands
            .truncate(self.counterexample.recording.commands.len());
    }

    /// The time until which a candidate script is played. Most problems get until the time of the best counterexample.
    /// A lack of progress shows only after a long wait, which begins at the last command.
    fn end_time_for(&self, script: &TimedHistory) -> Instant {
        let is_lack_of_progress = match self.goal {
            Goal::Violates(property) => property.kind() == PropertyKind::Eventually,
            Goal::NoAnswer | Goal::Outage(Outage::NothingCommitted) => true,
            Goal::Outage(_) | Goal::WrongMembers(_) | Goal::NotHealthy | Goal::Panics => false,
        };
        if is_lack_of_progress {
            script.last_command_at().after_us(liveness_wait_us(&script.config.raft))
        } else {
            self.counterexample.moment.at
        }
    }

    /// Replaces the best script by a smaller one if it still has the problem, with its own seed or another one.
    /// Returns whether the best script was replaced.
    fn try_script(&mut self, script: &TimedHistory) -> bool {
        let own = script.seed;
        let is_short = script.commands.len() <= RESEEDED_COMMANDS_MAX;
        let seeds = if is_short { self.other_seeds } else { 0 };
        let others = (0..seeds).filter(|&seed| seed != own);
        for seed in [own].into_iter().chain(others) {
            let until = self.end_time_for(script);
            if self.budget_us < until.0 {
                return false;
            }
            self.budget_us -= until.0;
            let script = TimedHistory { seed, ..script.clone() };
            if let Some(counterexample) = play(&script, self.goal, until) {
                self.best = script;
                self.counterexample = counterexample;
                self.drop_commands_after_problem();
                return true;
            }
        }
        false
    }

    /// Keeps only the last commands, if they suffice. Most problems of a long history have nothing to do with its
    /// beginning.
    fn drop_beginning(&mut self) {
        let commands = self.best.commands.len();
        // Try the last 4, 8, 16, … commands, moved earlier so that they begin by `FIRST_COMMAND_AT`.
        let sizes = std::iter::successors(Some(4), |size| Some(size * 2));
        for size in sizes.take_while(|&size| size < commands) {
            let mut script = self.best.without(0, commands - size);
            let (first_at, _) = script.commands[0];
            let earlier_us = first_at.since_us(FIRST_COMMAND_AT);
            for (at, _) in &mut script.commands {
                *at = Instant(at.0 - earlier_us);
            }
            if self.try_script(&script) {
                return;
            }
        }
    }

    /// Leaves out half of the commands, then a quarter, and so on, until no single one can be left out.
    fn drop_chunks(&mut self) {
        if self.best.commands.is_empty() {
            return;
        }
        // The seed and the configuration alone may cause the problem.
        self.try_script(&self.best.without(0, self.best.commands.len()));
        let mut size = self.best.commands.len().div_ceil(2);
        while size > 0 {
            let dropped = self.drop_chunks_of(size);
            // Single commands are tried again until none can be dropped.
            if size > 1 || !dropped {
                size /= 2;
            }
        }
    }

    /// Tries to leave out each chunk of `size` commands once. Returns whether any chunk was dropped.
    fn drop_chunks_of(&mut self, size: usize) -> bool {
        let mut end = self.best.commands.len();
        let mut dropped = false;
        // Starts at the end, because the last commands matter least often.
        while end > 0 {
            let start = end.saturating_sub(size);
            dropped |= self.try_script(&self.best.without(start, end));
            // If the problem now occurs earlier, the script may end before `start`.
            end = start.min(self.best.commands.len());
        }
        dropped
    }

    /// Tries fewer servers, no workload, and the default settings.
    fn simplify_config(&mut self) {
        for servers in 1..self.best.config.servers {
            if self.try_config(|config| config.servers = servers) {
                break;
            }
        }
        let defaults = Config::default();
        for change in SIMPLIFICATIONS {
            self.try_config(|config| change(config, &defaults));
        }
    }

    /// Returns whether the change made a difference and was kept.
    fn try_config(&mut self, change: impl Fn(&mut Config)) -> bool {
        let mut script = self.best.clone();
        change(&mut script.config);
        script.config != self.best.config && self.try_script(&script)
    }

    /// Prefers a small seed, which makes a short link. If seed 0 fails, `try_script` continues with 1, 2 and so on.
    fn try_small_seeds(&mut self) {
        let script = TimedHistory {
            seed: 0,
            ..self.best.clone()
        };
        if script != self.best {
            self.try_script(&script);
        }
    }

    /// Shortens the time between commands.
    fn shorten_gaps(&mut self) {
        // Any success can also drop commands from the end, so the length is read again each time.
        let mut position = 0;
        while position < self.best.commands.len() {
            self.shorten_gap_before(position);
            position += 1;
        }
    }

    /// Moves a command and all later ones earlier: by the whole gap before it, or else by half or a quarter of it.
    fn shorten_gap_before(&mut self, position: usize) {
        let before = match position {
            0 => Instant(0),
            _ => self.best.commands[position - 1].0,
        };
        let gap_us = self.best.commands[position].0.since_us(before);
        for cut_us in [gap_us, gap_us / 2, gap_us / 4].into_iter().filter(|&us| us >= MS) {
            let mut script = self.best.clone();
            for (at, _) in &mut script.commands[position..] {
                *at = Instant(at.0 - cut_us);
            }
            if self.try_script(&script) {
                break;
            }
        }
    }

    /// Rounds the times, which makes them easier to read, and links shorter.
    fn round_times(&mut self) {
        for unit in [100 * MS, 10 * MS, MS] {
            let mut position = 0;
            while position < self.best.commands.len() {
                self.round_time(position, unit);
                position += 1;
            }
        }
    }

    /// Rounds one command's time down, or else up, without reordering the commands.
    fn round_time(&mut self, position: usize, unit_us: u64) {
        let (Instant(at_us), _) = self.best.commands[position];
        let rounded_down = at_us / unit_us * unit_us;
        let rounded_up = at_us.div_ceil(unit_us) * unit_us;
        if rounded_down == at_us {
            return;
        }
        for rounded in [rounded_down, rounded_up] {
            let mut script = self.best.clone();
            script.commands[position].0 = Instant(rounded);
            let keeps_order = script.commands.is_sorted_by_key(|&(at, _)| at);
            if keeps_order && self.try_script(&script) {
                return;
            }
        }
    }
}

/// How long to wait for a violation of liveness: one election longer than `World::liveness_timeout_us` allows.
fn liveness_wait_us(settings: &Settings) -> u64 {
    let (elections_allowed, timeouts_per_election): (u64, u64) = match settings.election_style {
        ElectionStyle::Standard => (20, 1),
        ElectionStyle::TwoStage { .. } => (60, 3),
    };
    (elections_allowed + 1) * timeouts_per_election * settings.election_timeout_us_max
}

/// Changes that make a configuration simpler, given the default one. Sweeping changes come before the narrow ones that
/// they include.
const SIMPLIFICATIONS: &[fn(&mut Config, &Config)] = &[
    // Whole sections. The rules always stay, because a rule that is off may be the cause.
    |config, defaults| {
        let rules = config.raft.rules;
        config.raft = Settings {
            rules,
            ..defaults.raft.clone()
        };
    },
    |config, defaults| config.network = defaults.network.clone(),
    |config, defaults| config.disk = defaults.disk.clone(),
    |config, _| config.workload = None,
    |config, _| config.snapshot_every = None,
    |config, defaults| config.client_timeout_us = defaults.client_timeout_us,
    // Single sources of randomness in the network and the disk.
    |config, _| config.network.loss_ppm = 0,
    |config, _| config.network.duplication_ppm = 0,
    |config, _| config.network.reordering_ppm = 0,
    |config, defaults| {
        config.network.latency_us_min = defaults.network.latency_us_min;
        config.network.latency_us_max = defaults.network.latency_us_max;
    },
    |config, _| config.network.latency_us_max = config.network.latency_us_min,
    |config, _| config.disk.write_us_max = config.disk.write_us_min,
    // All of Raft's settings except the rules, PreVote, CheckQuorum and leases.
    |config, defaults| {
        let rules = config.raft.rules;
        config.raft = Settings {
            rules,
            pre_vote: config.raft.pre_vote,
            check_quorum: config.raft.check_quorum,
            lease_drift_ppm_max: config.raft.lease_drift_ppm_max,
            ..defaults.raft.clone()
        };
    },
    // Raft's settings one by one.
    |config, defaults| config.raft.lease_drift_ppm_max = defaults.raft.lease_drift_ppm_max,
    |config, defaults| config.raft.check_quorum = defaults.raft.check_quorum,
    |config, defaults| config.raft.pre_vote = defaults.raft.pre_vote,
    |config, defaults| config.raft.election_style = defaults.raft.election_style,
    |config, defaults| {
        config.raft.election_timeout_us_min = defaults.raft.election_timeout_us_min;
        config.raft.election_timeout_us_max = defaults.raft.election_timeout_us_max;
        config.raft.heartbeat_interval_us = defaults.raft.heartbeat_interval_us;
    },
    |config, defaults| config.raft.heartbeat_interval_us = defaults.raft.heartbeat_interval_us,
    |config, defaults| config.raft.batch_bytes_max = defaults.raft.batch_bytes_max,
    |config, defaults| config.raft.in_flight_max = defaults.raft.in_flight_max,
    |config, defaults| config.raft.uncommitted_bytes_max = defaults.raft.uncommitted_bytes_max,
    |config, defaults| config.raft.compaction_keeps = defaults.raft.compaction_keeps,
    |config, defaults| config.raft.snapshot_chunk_bytes = defaults.raft.snapshot_chunk_bytes,
    |config, defaults| config.raft.announce_commit = defaults.raft.announce_commit,
];
