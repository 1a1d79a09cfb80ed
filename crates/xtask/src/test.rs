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
use stages::{PAGE_BUILD, STAGES, Setup, Stage, Suite};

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

    let setup = &Setup {
        missing,
        throttle: flags.get_one("throttle").copied().unwrap_or(1),
        repeat: flags.get_one("repeat").copied().unwrap_or(1),
    };
    run_stages(&stages, setup, &mut report);

    say::step("summary");
    say::line(&report.table());
    if flags.get_flag("quick") {
        say::line(&quick_run_note());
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

/// The suites that the flags select.
///
/// `--native` and `--browser` together mean the same as neither.
fn chosen_suites(flags: &Flags) -> &'static [Suite] {
    if flags.get_flag("quick") {
        return &[Suite::QuickNative, Suite::Journeys];
    }
    if flags.get_flag("journeys") {
        return &[Suite::Journeys];
    }
    if flags.get_flag("rest") {
        return &[Suite::Native, Suite::Browser];
    }
    match (flags.get_flag("native"), flags.get_flag("browser")) {
        (true, false) => &[Suite::FullNative, Suite::Native],
        (false, true) => &[Suite::OptimizedJourneys, Suite::Browser],
        _ => &[
            Suite::FullNative,
            Suite::Native,
            Suite::OptimizedJourneys,
            Suite::Browser,
        ],
    }
}

/// Tells the user which stages `--quick` has left out.
fn quick_run_note() -> String {
    let (quick, others): (Vec<&Stage>, Vec<&Stage>) = STAGES
        .iter()
        .partition(|stage| matches!(stage.suite, Suite::QuickNative | Suite::Journeys));
    let names: Vec<&str> = others
        .iter()
        .map(|stage| stage.name)
        .filter(|name| quick.iter().all(|stage| stage.name != *name))
        .collect();
    format!(
        "--quick used fewer seeds, and left out: {}.\nRun everything with `cargo xtask test`.\n",
        names.join(", ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args::tests::flags;

    #[test]
    fn the_quick_and_the_plain_run_together_cover_every_stage() {
        let covered = ["test --quick", "test"]
            .map(|line| chosen_suites(&flags(line)))
            .concat();
        assert!(STAGES.iter().all(|stage| covered.contains(&stage.suite)));
        assert_eq!(
            chosen_suites(&flags("test --native --browser")),
            chosen_suites(&flags("test"))
        );
        assert_eq!(chosen_suites(&flags("test --journeys --throttle 4")), [Suite::Journeys]);
    }

    #[test]
    fn the_quick_run_and_the_rest_run_each_test_once() {
        let names = |lines: &[&str]| {
            let suites = lines.iter().flat_map(|line| chosen_suites(&flags(line)));
            let stages = suites.flat_map(|suite| STAGES.iter().filter(move |stage| stage.suite == *suite));
            let mut names: Vec<&str> = stages
                .map(|stage| stage.name)
                .filter(|&name| name != PAGE_BUILD)
                .collect();
            names.sort_unstable();
            names
        };
        assert_eq!(names(&["test --quick", "test --rest"]), names(&["test"]));
    }

    #[test]
    fn the_quick_run_names_only_what_it_left_out() {
        let note = quick_run_note();
        assert!(
            note.contains("packaged core") && note.contains("Firefox tests"),
            "{note}"
        );
        assert!(!note.contains("native tests") && !note.contains(PAGE_BUILD), "{note}");
    }
}
