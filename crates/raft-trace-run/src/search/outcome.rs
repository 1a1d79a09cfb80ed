//! The results of a search, and how they are displayed.
//!
//! A search tests a Raft with many seeds. Each seed yields a *script*, whose *steps* are faults and client requests. If
//! all seeds pass, the result is their [`Totals`]. Otherwise the first failing script is shrunk to the steps that the
//! failure needs, and returned as [`Found`].

use std::fmt;

use raft_trace_check::describe::grouped;
use raft_trace_text::search as texts;

use super::story;
use crate::finding::Finding;
use crate::shrink::Case;
use crate::world::PlayedRun;

/// Totals over all seeds, which show whether the seeds tested anything.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// The seeds that were played.
    pub seeds: u64,
    /// Virtual time, in microseconds.
    pub us: u64,
    /// Crashes of a server.
    pub crashes: u64,
    /// Elections that a server won.
    pub elections: u64,
    /// How often a leader's commit index rose.
    pub commits: u64,
    /// Replies to clients.
    pub replies: u64,
}

/// A failure that a search has found. `Display` prints its report.
#[derive(Clone, Debug)]
pub struct Found {
    /// The seed that failed.
    pub seed: u64,
    /// What is wrong.
    pub finding: Finding,
    /// How many faults and requests the script had before shrinking, and how many after.
    pub steps: [usize; 2],
    /// The trace, for the page and for [`read`](raft_trace_check::read).
    pub trace: String,
    /// The report with every step.
    report: String,
    /// The report with only the most relevant steps, so that it fits on a screen.
    short_report: String,
    script: String,
    /// Whether the script has faults other than its steps, such as a lossy network.
    has_lasting_faults: bool,
}

/// A warning about a student's Raft: a mistake that did not make the run fail.
#[derive(Clone, Debug)]
pub struct Warned {
    /// The first seed that shows it.
    pub seed: u64,
    /// The mistake in one line.
    pub summary: String,
    /// The mistake, with its cause and its code.
    pub text: String,
    /// The trace of that seed.
    pub trace: String,
    /// The script of that seed, for `raft-trace lab --replay`.
    pub script: String,
}

impl Found {
    pub(crate) fn new(case: &Case, steps_before: usize) -> Found {
        Found {
            seed: case.script.seed,
            finding: case.verdict.finding,
            steps: [steps_before, case.script.steps.len()],
            trace: case.verdict.trace(&case.played),
            script: case.played.saved_script(&case.script),
            has_lasting_faults: story::has_lasting_faults(&case.script),
            report: story::report(case, usize::MAX),
            short_report: story::report(case, story::STEPS_MAX),
        }
    }

    /// The script as JSON, for `raft-trace lab --replay`.
    #[doc(hidden)]
    #[must_use]
    pub fn script(&self) -> String {
        self.script.clone()
    }

    /// The full report: every fault and request, followed by the failure.
    #[doc(hidden)]
    #[must_use]
    pub fn story(&self) -> &str {
        &self.report
    }

    /// The report without its first sentence, which names the seed.
    #[must_use]
    pub fn details(&self) -> String {
        let [steps_before, steps_after] = self.steps;
        if steps_after > 0 {
            texts::shrunk(steps_before, steps_after, &self.short_report)
        } else if self.has_lasting_faults {
            texts::needs_only_conditions(&self.short_report)
        } else {
            texts::needs_no_faults(&self.short_report)
        }
    }
}

impl Totals {
    pub(super) fn add(&mut self, played: &PlayedRun) {
        self.seeds += 1;
        self.us = self.us.saturating_add(played.end_us);
        self.crashes += played.counts.crashes;
        self.elections += played.counts.elections;
        self.commits += played.counts.commits;
        self.replies += played.clients.replies();
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seeds = grouped(self.seeds);
        let seconds = grouped(self.us / 1_000_000);
        let crashes = grouped(self.crashes);
        let elections = grouped(self.elections);
        let commits = grouped(self.commits);
        let replies = grouped(self.replies);
        f.write_str(&texts::totals(
            &seeds, &seconds, &crashes, &elections, &commits, &replies,
        ))?;

        // A cluster that does nothing violates nothing, so warn that passing means little.
        if self.commits == 0 {
            f.write_str(texts::no_commits())?;
        }
        if self.replies == 0 {
            f.write_str(texts::no_replies())?;
        }
        Ok(())
    }
}

impl fmt::Display for Found {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&texts::found(self.seed, self.details()))
    }
}
