//! `cargo xtask test`: runs the chosen stages, and prints a summary.
//!
//! After a failure the other stages still run, so that one run shows everything that is wrong.

mod report;
mod stages;

use std::thread;

use crate::flags::Flags;
use crate::process::TaskResult;
use crate::say;
use crate::tools::{self, Tool};
use report::{Report, Verdict};
use stages::{PAGE_BUILD, STAGES, Stage, Suite};

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let suites = chosen_suites(flags);
    let stages: Vec<&Stage> = STAGES.iter().filter(|stage| suites.contains(&stage.suite)).collect();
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
    thread::scope(|scope| {
        // The page is built during the native stages, because much of its build can use only one core.
        let can_begin = |stage: &&&Stage| stage.name == PAGE_BUILD && report.obstacle(stage).is_none();
        let build = stages.iter().find(can_begin);
        let mut build = build.map(|stage| scope.spawn(|| Verdict::of(stage, missing)));
        for stage in &stages {
            report.add(stage, || match build.take_if(|_| stage.name == PAGE_BUILD) {
                Some(build) => build.join().expect("a stage does not panic"),
                None => Verdict::of(stage, missing),
            });
        }
    });
    say::step("summary");
    say::line(&report.table());
    if suites.contains(&Suite::Journeys) {
        say::line(&left_out());
    }
    say::line(&report.totals());
    report.outcome()
}

/// `--native` and `--browser` together mean the same as neither.
fn chosen_suites(flags: &Flags) -> &'static [Suite] {
    match ["quick", "native", "browser"].map(|name| flags.get_flag(name)) {
        [true, ..] => &[Suite::Native, Suite::Journeys],
        [_, true, false] => &[Suite::Native],
        [_, false, true] => &[Suite::Browser],
        _ => &[Suite::Native, Suite::Browser],
    }
}

fn left_out() -> String {
    let stages = STAGES
        .iter()
        .filter(|stage| stage.suite == Suite::Browser && stage.name != PAGE_BUILD);
    let names: Vec<&str> = stages.map(|stage| stage.name).collect();
    format!(
        "--quick left out the optimized page and its stages: {}.\nRun them with `cargo xtask test --browser`.\n",
        names.join(", ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args::tests::flags;

    #[test]
    fn quick_and_browser_together_cover_every_stage() {
        let covered = ["test --quick", "test --browser"]
            .map(|line| chosen_suites(&flags(line)))
            .concat();
        assert!(STAGES.iter().all(|stage| covered.contains(&stage.suite)));
        for line in ["test", "test --native --browser"] {
            assert_eq!(chosen_suites(&flags(line)), [Suite::Native, Suite::Browser]);
        }
    }
}
