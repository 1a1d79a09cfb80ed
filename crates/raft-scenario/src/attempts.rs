//! Plays a script as its author saw it.
//!
//! A script names no release, but releases differ in two details: whether a former leader answers its waiting writers,
//! and which entries a server keeps after a snapshot that is taken by hand. So a script that fails is played
//! again with the other behaviors. The order of the attempts never changes, so a passing script always gets the same
//! history.

use std::collections::VecDeque;

use raft_core::Retention;
use raft_sim::{Command, Recording};

use crate::{FailureKind, Play, Scenario};

/// The values of `former_leaders_answer` and `manual_retention` for the attempts after the first.
const BEHAVIORS: [(bool, Retention); 4] = [
    // The second attempt in release dc2a0e0c.
    (false, Retention::ForNextLeader),
    // The page's default cluster.
    (true, Retention::ForFollowers),
    // Releases 4597d0d5 and 48a382b.
    (false, Retention::ForFollowers),
    // Release be85307.
    (false, Retention::Nothing),
];

/// The attempts to play one script.
#[derive(Debug)]
pub struct Attempts {
    scenario: Scenario,
    untried: VecDeque<(bool, Retention)>,
    /// The line at which the best attempt so far first failed.
    best_line: Option<usize>,
    /// The value of `former_leaders_answer` in the first attempt.
    answers_at_first: bool,
}

impl Scenario {
    /// Plays the script as the page does: a script that fails is retried with the behavior of other releases.
    ///
    /// # Panics
    ///
    /// If the configuration has been changed so that it does not pass [`Config::check`](raft_sim::Config::check).
    pub fn play_as_written(&self) -> Play {
        let mut attempts = Attempts::new(self.clone());
        let mut shown = None;
        loop {
            let play = attempts.scenario().play();
            let Judged { is_best, is_last } = attempts.judge(&play);
            let best = shown.filter(|_| !is_best).unwrap_or(play);
            if is_last {
                return best;
            }
            shown = Some(best);
        }
    }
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
        let config = &scenario.config;
        let mut untried = VecDeque::from(BEHAVIORS);
        if scenario.puzzle.is_some() {
            // A stored solution counts only if former leaders behave as they did when it was found.
            untried.retain(|&(answers, retention)| !answers && retention != config.manual_retention);
        }
        if config.manual_retention != Retention::ForNextLeader {
            // The script sets `manual snapshot reserve` itself.
            untried.retain(|&(answers, retention)| !answers && retention == config.manual_retention);
        }
        Attempts {
            answers_at_first: scenario.config.former_leaders_answer,
            scenario,
            untried,
            best_line: None,
        }
    }

    /// The scenario to play next.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Takes the result of playing [`scenario`](Attempts::scenario), and prepares the next attempt.
    ///
    /// If all attempts fail, the best one is the first, unless keeping fewer entries gets the script further.
    pub fn judge(&mut self, play: &Play) -> Judged {
        let config = &mut self.scenario.config;
        let Some(failure) = play.failures.first() else {
            return Judged {
                is_best: true,
                is_last: true,
            };
        };
        let gets_further = |line| failure.line > line && config.former_leaders_answer == self.answers_at_first;
        let is_best = self.best_line.is_none_or(gets_further);
        if is_best {
            self.best_line = Some(failure.line);
        }
        if !has_manual_snapshot(&play.recording) {
            self.untried
                .retain(|&(_, retention)| retention == config.manual_retention);
        }
        let mut kinds = play.failures.iter().map(|failure| &failure.kind);
        let is_stopped = kinds.any(|kind| matches!(kind, FailureKind::TooManySteps));
        let next = self.untried.pop_front().filter(|_| !is_stopped);
        if let Some(behavior) = next {
            (config.former_leaders_answer, config.manual_retention) = behavior;
        }
        Judged {
            is_best,
            is_last: next.is_none(),
        }
    }
}

/// Whether [`Config::manual_retention`](raft_sim::Config::manual_retention) can affect the history.
pub(crate) fn has_manual_snapshot(recording: &Recording) -> bool {
    let mut commands = recording.commands.iter();
    commands.any(|(_, command)| matches!(command, Command::TakeSnapshot { .. }))
}
