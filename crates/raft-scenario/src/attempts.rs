//! Plays a script that has no `version:` line the way its author saw it.
//!
//! Earlier commits differ in their [`Behavior`], and such a script does not say which one it expects. If it fails with
//! one behavior, it is played again with the next. Each run is an attempt. The order of the attempts never changes, so
//! a passing script always gets the same history. A script with `version: 2` has only one attempt.
//!
//! 1. The first attempt uses the behavior that the script was parsed with.
//! 2. If it fails, the other [`BEHAVIORS`] are tried until one passes.
//! 3. If it passes, the script may be played once more with today's defaults. That run is never shown. It only reveals
//!    whether the script depends on an older default.
//!
//! If the behavior made a difference, the author is told which header lines would pin it down. A script that passes
//! only in a later attempt has a [flaw](crate::warning), because the opposite expectation would have passed too.

use std::collections::VecDeque;

use playground_text::{Text, failures, grammar, mistakes, problems};
use raft_core::Retention;
use raft_sim::{Command, Config, Recording};

use crate::limits::FAILURES_MAX;
use crate::setting::{former_leaders_line, reserve_line};
use crate::{Audience, FailureKind, Play, Scenario, Warning, warning};

/// The header line that selects today's defaults and turns the retries off.
pub(crate) const VERSION_LINE: &str = "version: 2";

/// The settings whose defaults differ between the commits that had no `version`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Behavior {
    former_leaders_answer: bool,
    manual_retention: Retention,
}

/// The order of the attempts. This list is closed: a change that would need another row needs a new version instead.
const BEHAVIORS: [Behavior; 5] = [
    // The two attempts of commit dc2a0e0c.
    Behavior {
        former_leaders_answer: true,
        manual_retention: Retention::ForNextLeader,
    },
    Behavior {
        former_leaders_answer: false,
        manual_retention: Retention::ForNextLeader,
    },
    // The page's cluster in commit 129c5561.
    Behavior {
        former_leaders_answer: true,
        manual_retention: Retention::ForFollowers,
    },
    // Commits 4597d0d5 and 48a382b.
    Behavior {
        former_leaders_answer: false,
        manual_retention: Retention::ForFollowers,
    },
    // Commit be85307.
    Behavior {
        former_leaders_answer: false,
        manual_retention: Retention::Nothing,
    },
];

/// Which parts of the behavior a script leaves open. `version: 2` leaves none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct UnspecifiedSettings {
    /// `Config::former_leaders_answer` is left open. It decides whether leaders that step down answer waiting clients.
    pub(crate) former_leaders: bool,
    /// `Config::manual_retention`, which scripts write as `manual snapshot reserve:`, is left open. It decides which
    /// entries a manual snapshot keeps in the log.
    pub(crate) reserve: bool,
}

impl UnspecifiedSettings {
    /// Gives the unspecified settings their values for the first attempt.
    pub(crate) fn apply_first_defaults(self, config: &mut Config, is_puzzle: bool) {
        if self.former_leaders {
            // In puzzles, former leaders stay silent: a stored solution only counts with the behavior that it was found
            // with.
            config.former_leaders_answer = !is_puzzle;
        }
        if self.reserve {
            config.manual_retention = Retention::ForNextLeader;
        }
    }
}

impl Scenario {
    /// Plays the script as the page does: without a version, it is retried with older defaults.
    ///
    /// # Panics
    ///
    /// If the configuration has been changed so that it does not pass [`Config::check`].
    pub fn play_as_written(&self) -> Play {
        Attempts::new(self.clone()).play()
    }
}

/// The attempts to play one script. Either call `play`, or alternate between `scenario` and `judge` until the last one.
#[derive(Debug)]
pub struct Attempts {
    scenario: Scenario,
    /// The behavior of the first attempt.
    first: Behavior,
    untried: VecDeque<Behavior>,
    /// The attempt to show, of those made so far; see `is_best`.
    best: Option<Attempt>,
    /// The best attempt's warnings.
    warnings: Vec<Warning>,
    /// The line of the first attempt's first failure, if any.
    first_failed_line: Option<usize>,
    /// Whether some behavior has made the script fail.
    has_failed: bool,
}

#[derive(Clone, Copy, Debug)]
struct Attempt {
    behavior: Behavior,
    /// The line of the first failure, if any.
    failed_line: Option<usize>,
    has_manual_snapshot: bool,
}

/// The result of one attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Judged {
    /// Whether to show this attempt rather than the earlier ones.
    pub is_best: bool,
    /// Whether there are no more attempts to make.
    pub is_last: bool,
}

impl Attempts {
    pub fn new(scenario: Scenario) -> Attempts {
        let first = Behavior::of(&scenario.config);

        // A retry can only vary what the script leaves open. In a puzzle, it never varies what former leaders do,
        // because stored solutions depend on that.
        let variable = UnspecifiedSettings {
            former_leaders: scenario.unspecified.former_leaders && scenario.puzzle.is_none(),
            ..scenario.unspecified
        };
        let mut untried = VecDeque::new();
        for other in BEHAVIORS {
            let agrees_with_script = first.overridden_by(other, variable) == other;
            if other != first && agrees_with_script {
                untried.push_back(other);
            }
        }

        Attempts {
            untried,
            scenario,
            first,
            best: None,
            warnings: Vec::new(),
            first_failed_line: None,
            has_failed: false,
        }
    }

    /// Makes all attempts, and returns the best one.
    ///
    /// # Panics
    ///
    /// If the configuration has been changed so that it does not pass [`Config::check`].
    pub fn play(&mut self) -> Play {
        let mut best_so_far = None;
        loop {
            let play = self.scenario.play();
            let Judged { is_best, is_last } = self.judge(&play);
            let best = match best_so_far {
                Some(earlier) if !is_best => earlier,
                _ => play,
            };
            if is_last {
                return best;
            }
            best_so_far = Some(best);
        }
    }

    /// The scenario to play next.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Takes the result of playing [`scenario`](Attempts::scenario), and prepares the next attempt.
    pub fn judge(&mut self, play: &Play) -> Judged {
        let attempt = Attempt {
            behavior: Behavior::of(&self.scenario.config),
            failed_line: play.failures.first().map(|failure| failure.line),
            has_manual_snapshot: has_manual_snapshot(&play.recording),
        };
        if self.best.is_none() {
            self.first_failed_line = attempt.failed_line;
        }
        let is_best = self.is_best(attempt);
        if is_best {
            self.best = Some(attempt);
            self.warnings.clone_from(&play.warnings);
        }
        self.has_failed |= attempt.failed_line.is_some();

        self.drop_pointless_attempts(attempt, play);
        let has_passed_first_time = is_best && !self.has_failed;
        if has_passed_first_time {
            self.plan_check_with_current_defaults(attempt);
        }

        let next = self.untried.pop_front();
        if let Some(behavior) = next {
            let config = &mut self.scenario.config;
            config.former_leaders_answer = behavior.former_leaders_answer;
            config.manual_retention = behavior.manual_retention;
        }
        Judged {
            is_best,
            is_last: next.is_none(),
        }
    }

    /// Whether `attempt` beats all earlier attempts.
    fn is_best(&self, attempt: Attempt) -> bool {
        let Some(best) = self.best else { return true };
        match (best.failed_line, attempt.failed_line) {
            // The first attempt that passes wins.
            (None, _) => false,
            (Some(_), None) => true,
            // Of two failures, the earlier attempt wins, unless another retention alone gets the script further.
            (Some(best_line), Some(line)) => {
                line > best_line && attempt.behavior.former_leaders_answer == self.first.former_leaders_answer
            }
        }
    }

    /// A script that has passed or exceeded a limit is not retried. Without a manual snapshot, another retention would
    /// make no difference.
    fn drop_pointless_attempts(&mut self, attempt: Attempt, play: &Play) {
        let has_exceeded_limit = play
            .failures
            .iter()
            .any(|failure| failure.kind == FailureKind::TooManySteps);
        if has_exceeded_limit || attempt.failed_line.is_none() {
            self.untried.clear();
        }
        if !attempt.has_manual_snapshot {
            self.untried
                .retain(|other| other.manual_retention == attempt.behavior.manual_retention);
        }
    }

    /// Queues a run with today's defaults after the first attempt has passed. If that run fails, the script depends on
    /// an older default, and `note` tells the author.
    fn plan_check_with_current_defaults(&mut self, attempt: Attempt) {
        let relevant = UnspecifiedSettings {
            reserve: self.scenario.unspecified.reserve && attempt.has_manual_snapshot,
            ..self.scenario.unspecified
        };
        let current = self.first.overridden_by(Behavior::of(&Config::default()), relevant);
        if current != self.first {
            self.untried.push_back(current);
        }
    }

    /// After the last attempt, the flaws that make the script fail for this audience, in the order of their lines.
    pub fn flaws(&self, audience: Audience) -> Vec<Warning> {
        if audience == Audience::Reader {
            return Vec::new();
        }
        let mut flaws: Vec<Warning> = self
            .warnings
            .iter()
            .filter(|warning| warning.is_flaw)
            .cloned()
            .collect();
        flaws.extend(self.flaw_of_retry());
        flaws.sort_by_key(|flaw| flaw.line);
        flaws.truncate(FAILURES_MAX);
        flaws
    }

    fn flaw_of_retry(&self) -> Option<Warning> {
        let passed = self.best.filter(|best| best.failed_line.is_none())?;
        let message = failures::passes_only_in_retry(self.header_lines_for(passed));
        Some(Warning::flaw(self.first_failed_line?, message))
    }

    /// After the last attempt, the warnings that are not among this audience's [flaws](Attempts::flaws).
    pub fn note(&self, audience: Audience) -> Option<Text> {
        let notes = [
            warning::describe(&self.warnings, audience),
            self.note_on_behavior(audience),
        ];
        notes.into_iter().flatten().reduce(mistakes::sentences)
    }

    /// Says if the result depends on the behavior that was chosen for the script.
    fn note_on_behavior(&self, audience: Audience) -> Option<Text> {
        let best = self.best?;
        match best.failed_line {
            None if audience == Audience::Author && self.first_failed_line.is_some() => None,
            None if self.has_failed => Some(problems::passes_with_older_behavior(self.header_lines_for(best))),
            Some(_) if best.behavior != self.first => {
                Some(problems::fails_with_older_behavior(self.header_lines_for(best)))
            }
            _ => None,
        }
    }

    /// The header lines that would make the script always play as in `best`: the version, and each unspecified setting
    /// that differs from that version's default.
    fn header_lines_for(&self, best: Attempt) -> Vec<Text> {
        let unspecified = self.scenario.unspecified;
        let chosen = best.behavior;
        let mut lines = vec![grammar::quoted(VERSION_LINE)];
        if unspecified.former_leaders && !chosen.former_leaders_answer {
            lines.push(grammar::quoted(&former_leaders_line(false)));
        }
        if unspecified.reserve
            && best.has_manual_snapshot
            && chosen.manual_retention != Config::default().manual_retention
        {
            lines.push(grammar::quoted(&reserve_line(chosen.manual_retention)));
        }
        lines
    }
}

impl Behavior {
    fn of(config: &Config) -> Behavior {
        Behavior {
            former_leaders_answer: config.former_leaders_answer,
            manual_retention: config.manual_retention,
        }
    }

    /// Takes the unspecified settings from another behavior.
    fn overridden_by(mut self, other: Behavior, unspecified: UnspecifiedSettings) -> Behavior {
        if unspecified.former_leaders {
            self.former_leaders_answer = other.former_leaders_answer;
        }
        if unspecified.reserve {
            self.manual_retention = other.manual_retention;
        }
        self
    }
}

/// Whether [`Config::manual_retention`] can affect the history.
pub(crate) fn has_manual_snapshot(recording: &Recording) -> bool {
    let mut commands = recording.commands.iter();
    commands.any(|(_, command)| matches!(command, Command::TakeSnapshot { .. }))
}
