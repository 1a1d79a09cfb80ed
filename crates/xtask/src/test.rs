//! `cargo xtask test`: runs the chosen stages, and prints a summary.
//!
//! After a failure the other stages still run, so that one run shows everything that is wrong.

mod crates;
mod plan;
mod playwright;
mod report;
mod stages;

use std::thread;

use crate::flags::Flags;
use crate::process::TaskResult;
use crate::say;
use crate::tools::{self, Tool};
use plan::Plan;
use report::{Report, Verdict};
use stages::{PAGE_BUILD, Setup, Stage};

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let Plan { stages, page, is_brief } = Plan::new(flags);
    // Some native tests run JavaScript too.
    tools::require(&[&tools::NODE])?;
    let tools_of = |stage: &&Stage| [&stage.needs.concat(), stage.some_tests_need].concat();
    let needs: Vec<&Tool> = stages.iter().flat_map(tools_of).collect();
    let missing = &tools::install(&needs);

    let mut report = Report::new(missing);
    let forecast = report.forecast(&stages);
    if !forecast.is_empty() {
        say::step("some tests cannot run on this machine");
        say::line(&forecast);
        if flags.get_flag("no-skip") {
            return Err("--no-skip requires every test to run".to_owned());
        }
    }

    let setup = &Setup {
        missing,
        page,
        is_brief,
        throttle: flags.get_one("throttle").copied().unwrap_or(1),
        repeat: flags.get_one("repeat").copied().unwrap_or(1),
    };
    run_stages(&stages, setup, &mut report);

    say::step("summary");
    say::line(&report.table());
    if let Some(note) = plan::omissions(flags) {
        say::line(&note);
    }
    say::line(&report.totals());
    report.outcome()
}

/// Runs the stages in order, and adds their results to the report.
fn run_stages(stages: &[&Stage], setup: &Setup, report: &mut Report) {
    thread::scope(|scope| {
        // The page is built during the native stages, because much of its build can use only one core.
        let mut build = None;
        if let Some(stage) = stages
            .iter()
            .find(|stage| stage.name == PAGE_BUILD && report.why_unrunnable(stage).is_none())
        {
            build = Some(scope.spawn(|| Verdict::of(stage, setup)));
        }

        for stage in stages {
            report.add(stage, || {
                if stage.name == PAGE_BUILD
                    && let Some(build) = build.take()
                {
                    build.join().expect("a stage does not panic")
                } else {
                    Verdict::of(stage, setup)
                }
            });
        }
    });
}
