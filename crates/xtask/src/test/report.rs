//! Decides whether a stage of `cargo xtask test` can run, and collects the results.
//!
//! Tests that need a missing system package or toolchain are skipped. It is a failure if one of our own tools
//! cannot be installed, or if a stage depends on one that has failed.
//!
//! The report has a row for each stage. A stage that runs without some of its tests gets a second, skipped row.

use std::fmt;
use std::time::{Duration, Instant};

use super::stages::{Setup, Stage};
use crate::process::TaskResult;
use crate::say;
use crate::toolchains::Toolchain;
use crate::tools::Missing;

pub(super) struct Report<'a> {
    /// The tools that this machine lacks.
    missing: &'a [Missing],
    rows: Vec<Row>,
}

struct Row {
    stage: &'static str,
    verdict: Verdict,
}

/// A stage's result. `NotRun` counts as a failure, but `Skipped` does not.
pub(super) enum Verdict {
    Passed(Duration),
    Failed(Duration, String),
    /// One of our own tools could not be installed, or a stage that this one depends on did not pass.
    NotRun(String),
    /// The machine lacks a system package or a toolchain.
    Skipped(String),
}

impl<'a> Report<'a> {
    pub(super) fn new(missing: &'a [Missing]) -> Report<'a> {
        Report {
            missing,
            rows: Vec::new(),
        }
    }

    /// The rows for the tests that this machine cannot run, which are known before any stage starts.
    pub(super) fn forecast(&self, stages: &[&Stage]) -> String {
        let mut table = String::new();
        for stage in stages {
            if let Some(verdict) = self.why_unrunnable(stage).or_else(|| self.why_incomplete(stage)) {
                table += &Row::new(stage, verdict).to_string();
            }
        }
        table
    }

    /// Adds a stage's result. Calls `run` only if the stage can run.
    pub(super) fn add(&mut self, stage: &Stage, run: impl FnOnce() -> Verdict) {
        if let Some(verdict) = self.why_unrunnable(stage).or_else(|| self.why_blocked(stage)) {
            self.rows.push(Row::new(stage, verdict));
            return;
        }
        self.rows.push(Row::new(stage, run()));
        if let Some(skipped) = self.why_incomplete(stage) {
            self.rows.push(Row::new(stage, skipped));
        }
    }

    /// The verdict on a stage that this machine cannot run at all, or `None` if it has what the stage needs.
    pub(super) fn why_unrunnable(&self, stage: &Stage) -> Option<Verdict> {
        let mut reasons = Vec::from_iter(stage.toolchain.and_then(Toolchain::absence));
        for tool in stage.needs.concat() {
            let Some(missing) = tool.find_in(self.missing) else {
                continue;
            };
            if !tool.is_from_system() {
                // We install this tool ourselves, so its absence is a failure.
                return Some(Verdict::NotRun(missing.to_string()));
            }
            reasons.push(missing.to_string());
        }
        if reasons.is_empty() {
            return None;
        }

        // Name the optional tools too, so that one round of installing is enough.
        for tool in stage.some_tests_need {
            if let Some(missing) = tool.find_in(self.missing) {
                reasons.push(format!("also {missing}"));
            }
        }
        Verdict::skipped(&reasons)
    }

    /// A `Skipped` verdict such as "the part that needs Firefox", if the stage has to leave out some of its tests.
    fn why_incomplete(&self, stage: &Stage) -> Option<Verdict> {
        let mut reasons = Vec::new();
        for tool in stage.some_tests_need {
            if let Some(missing) = tool.find_in(self.missing) {
                reasons.push(format!("the part that {missing}"));
            }
        }
        Verdict::skipped(&reasons)
    }

    /// A `NotRun` verdict, if the stage depends on one that has not passed.
    fn why_blocked(&self, stage: &Stage) -> Option<Verdict> {
        let required = stage.after?;
        if self
            .rows
            .iter()
            .any(|row| row.stage == required && row.verdict.is_pass())
        {
            return None;
        }
        Some(Verdict::NotRun(format!("requires the `{required}` stage")))
    }

    pub(super) fn table(&self) -> String {
        self.rows.iter().map(Row::to_string).collect()
    }

    /// A line that CI programs can parse.
    pub(super) fn totals(&self) -> String {
        let failures = self.failures();
        let passes = self.rows.iter().filter(|row| row.verdict.is_pass()).count();
        let skips = match self.rows.len() - passes - failures {
            0 => String::new(),
            skips => format!(", {skips} skipped"),
        };
        format!("stages: {passes} passed, {failures} failed{skips}")
    }

    fn failures(&self) -> usize {
        let has_failed = |row: &&Row| matches!(row.verdict, Verdict::Failed(..) | Verdict::NotRun(_));
        self.rows.iter().filter(has_failed).count()
    }

    pub(super) fn outcome(&self) -> TaskResult {
        match self.failures() {
            0 => Ok(()),
            1 => Err("one stage did not pass".to_owned()),
            failures => Err(format!("{failures} stages did not pass")),
        }
    }
}

impl Row {
    fn new(stage: &Stage, verdict: Verdict) -> Row {
        Row {
            stage: stage.name,
            verdict,
        }
    }
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (word, details) = match &self.verdict {
            Verdict::Passed(took) => ("passed", say::duration(*took)),
            Verdict::Failed(took, reason) => ("FAILED", format!("{}: {reason}", say::duration(*took))),
            Verdict::NotRun(reason) => ("NOT RUN", reason.clone()),
            Verdict::Skipped(reason) => ("SKIPPED", reason.clone()),
        };
        let head = format!("{word:<8} {:<14} ", self.stage);
        // Indent further lines of the details to align with the first.
        let next_line = format!("\n{}", " ".repeat(head.len()));
        writeln!(f, "{head}{}", details.replace('\n', &next_line))
    }
}

impl Verdict {
    /// Runs a stage.
    pub(super) fn of(stage: &Stage, setup: &Setup) -> Verdict {
        let started = Instant::now();
        let run = match stage.sample {
            Some(sample) if setup.is_brief => sample,
            _ => stage.run,
        };
        match run(setup) {
            Ok(()) => Verdict::Passed(started.elapsed()),
            Err(reason) => Verdict::Failed(started.elapsed(), reason),
        }
    }

    /// A `Skipped` verdict, or `None` if there is no reason to skip.
    fn skipped(reasons: &[String]) -> Option<Verdict> {
        (!reasons.is_empty()).then(|| Verdict::Skipped(reasons.join("\n")))
    }

    fn is_pass(&self) -> bool {
        matches!(self, Verdict::Passed(_))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::LazyLock;

    use super::super::stages::Suite;
    use super::*;
    use crate::page::profile::Profile;
    use crate::tools::{CHINESE_FONT, CHROMIUM, FIREFOX, WASM_TARGET};

    const PASSES: Stage = Stage::new("passes", Suite::Native, |_| Ok(()));
    const FAILS: Stage = Stage::new("fails", Suite::Native, |_| Err("it must".to_owned()));

    /// Runs the stages on a machine that lacks three tools, checks the totals and returns the table.
    fn check(stages: &[&Stage], totals: &str) -> String {
        // Shared by the tests, because `Tool::missing` asks the system's package manager, which takes seconds.
        static MISSING: LazyLock<[Missing; 3]> =
            LazyLock::new(|| [&FIREFOX, &CHINESE_FONT, &WASM_TARGET].map(|tool| tool.missing("too old".to_owned())));
        let mut report = Report::new(&*MISSING);
        let setup = Setup {
            missing: &*MISSING,
            page: Profile::Quick,
            is_brief: false,
            throttle: 1,
            repeat: 1,
        };
        for stage in stages {
            report.add(stage, || Verdict::of(stage, &setup));
        }
        assert_eq!(report.totals(), format!("stages: {totals}"));
        assert_eq!(report.outcome().is_ok(), totals.contains(" 0 failed"));
        assert!(report.table().contains(&report.forecast(stages)));
        report.table()
    }

    #[test]
    fn one_failure_fails_the_run() {
        check(&[&PASSES, &PASSES], "2 passed, 0 failed");
        check(&[&FAILS, &PASSES], "1 passed, 1 failed");
    }

    #[test]
    fn only_a_brief_run_uses_the_sample() {
        let stage = Stage {
            sample: Some(PASSES.run),
            ..FAILS
        };
        for is_brief in [true, false] {
            let setup = Setup {
                missing: &[],
                page: Profile::Quick,
                is_brief,
                throttle: 1,
                repeat: 1,
            };
            assert_eq!(Verdict::of(&stage, &setup).is_pass(), is_brief);
        }
    }

    #[test]
    fn a_stage_without_its_toolchain_is_skipped_and_never_passes() {
        let stage = Stage {
            toolchain: Some(&crate::toolchains::ABSENT),
            ..PASSES
        };
        let table = check(&[&stage], "0 passed, 0 failed, 1 skipped");
        assert_eq!(table, "SKIPPED  passes         Cobol is not installed\n");
    }

    #[test]
    fn a_missing_browser_skips_only_its_own_stage() {
        let chromium = Stage {
            needs: &[&[&CHROMIUM]],
            ..PASSES
        };
        let firefox = Stage {
            needs: &[&[&FIREFOX]],
            ..FAILS
        };
        let table = check(&[&chromium, &firefox], "1 passed, 0 failed, 1 skipped");
        assert!(table.contains("needs Firefox (too old)"), "{table}");
    }

    #[test]
    fn a_missing_font_skips_part_of_a_stage() {
        let stage = Stage {
            some_tests_need: &[&CHINESE_FONT],
            ..PASSES
        };
        check(&[&stage], "1 passed, 0 failed, 1 skipped");
    }

    #[test]
    fn a_tool_that_we_failed_to_install_is_a_failure() {
        let stage = Stage {
            needs: &[&[&FIREFOX, &WASM_TARGET]],
            ..PASSES
        };
        check(&[&stage], "0 passed, 1 failed");
    }

    #[test]
    fn a_stage_after_a_failed_stage_does_not_run_and_counts_as_failed() {
        let after = |before| Stage {
            name: "after",
            after: Some(before),
            ..PASSES
        };
        check(&[&PASSES, &after("passes")], "2 passed, 0 failed");
        let table = check(&[&FAILS, &after("fails")], "0 passed, 2 failed");
        assert!(
            table.ends_with("NOT RUN  after          requires the `fails` stage\n"),
            "{table}"
        );
    }
}
