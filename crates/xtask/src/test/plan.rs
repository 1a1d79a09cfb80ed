//! Turns the options of `cargo xtask test` into a plan: which stages run, how thoroughly, and on which page.

use super::stages::{STAGES, Stage, Suite};
use crate::flags::Flags;
use crate::page::profile::Profile;

pub(super) struct Plan {
    pub(super) stages: Vec<&'static Stage>,
    /// The build that the browser tests open.
    pub(super) page: Profile,
    /// Whether searches use fewer seeds, and the stages that have a sample run only that.
    pub(super) is_brief: bool,
}

impl Plan {
    pub(super) fn new(flags: &Flags) -> Plan {
        let suites = chosen_suites(flags);
        let is_brief = flags.get_flag("quick") || flags.get_flag("ci");
        let page = if is_brief || flags.get_flag("journeys") {
            Profile::Quick
        } else {
            Profile::Optimized
        };
        Plan {
            stages: STAGES.iter().filter(|stage| suites.contains(&stage.suite)).collect(),
            page,
            is_brief,
        }
    }
}

const QUICK: &[Suite] = &[Suite::PageCrates, Suite::PageBuild, Suite::Journeys];

/// The suites that the flags select.
///
/// `--native` and `--browser` together mean the same as neither.
fn chosen_suites(flags: &Flags) -> &'static [Suite] {
    use Suite::{Browser, Compressed, Journeys, Native, OtherJourneys, PageBuild, PageCrates};

    if flags.get_flag("quick") {
        return QUICK;
    }
    if flags.get_flag("journeys") {
        return &[PageBuild, Journeys, OtherJourneys];
    }
    if flags.get_flag("rest") {
        return &[Native, PageBuild, Compressed, OtherJourneys, Browser];
    }
    if flags.get_flag("ci") {
        return &[Native, PageBuild, OtherJourneys, Browser];
    }
    match (flags.get_flag("native"), flags.get_flag("browser")) {
        (true, false) => &[PageCrates, Native],
        (false, true) => &[PageBuild, Compressed, Journeys, OtherJourneys, Browser],
        _ => &[
            PageCrates,
            Native,
            PageBuild,
            Compressed,
            Journeys,
            OtherJourneys,
            Browser,
        ],
    }
}

/// Tells the user what `--quick` or `--ci` has left out.
pub(super) fn omissions(flags: &Flags) -> Option<String> {
    let command = ["quick", "ci"].into_iter().find(|&flag| flags.get_flag(flag))?;
    let suites = chosen_suites(flags);
    // `--ci` follows `--quick`, so those stages have run in both cases.
    let left_out = stage_names(|stage| !suites.contains(&stage.suite) && !QUICK.contains(&stage.suite));
    let mut note = format!("--{command} left out: {left_out}.\n");
    let sampled = stage_names(|stage| suites.contains(&stage.suite) && stage.sample.is_some());
    if !sampled.is_empty() {
        note += &format!("It used fewer seeds, and ran only a sample of: {sampled}.\n");
    }
    Some(note + "Run everything with `cargo xtask test`.\n")
}

fn stage_names(is_wanted: impl Fn(&&Stage) -> bool) -> String {
    let names: Vec<&str> = STAGES.iter().filter(is_wanted).map(|stage| stage.name).collect();
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use super::super::stages::PAGE_BUILD;
    use super::*;
    use crate::args::tests::flags;

    fn plan(line: &str) -> Plan {
        Plan::new(&flags(line))
    }

    /// The stages that these commands run, sorted. Several commands may build the page, so that stage is left out.
    fn stages_of(lines: &[&str]) -> Vec<&'static str> {
        let stages = lines.iter().flat_map(|line| plan(line).stages);
        let mut names: Vec<&str> = stages.map(|stage| stage.name).collect();
        names.retain(|&name| name != PAGE_BUILD);
        names.sort_unstable();
        names
    }

    #[test]
    fn the_plain_run_does_everything_on_the_optimized_page() {
        for line in ["test", "test --native --browser"] {
            let plan = plan(line);
            assert_eq!(plan.stages.len(), STAGES.len(), "{line}");
            assert!(plan.page == Profile::Optimized && !plan.is_brief, "{line}");
        }
    }

    #[test]
    fn two_halves_run_each_stage_once() {
        for halves in [["test --quick", "test --rest"], ["test --native", "test --browser"]] {
            assert_eq!(stages_of(&halves), stages_of(&["test"]), "{halves:?}");
        }
    }

    #[test]
    fn ci_builds_one_page_and_runs_every_stage_that_does_not_compress_it() {
        let mut expected = stages_of(&["test"]);
        expected.retain(|&name| name != "size budgets" && name != "site");
        assert_eq!(stages_of(&["test --quick", "test --ci"]), expected);
        assert!(plan("test --quick").page == plan("test --ci").page);
    }

    #[test]
    fn the_journeys_option_runs_them_all() {
        let stages = stages_of(&["test --journeys --throttle 4"]);
        assert_eq!(stages, ["journeys", "other journeys"]);
    }

    #[test]
    fn a_brief_run_names_only_what_it_left_out() {
        let note = |line| omissions(&flags(line)).unwrap_or_default();
        let quick = note("test --quick");
        assert!(
            quick.contains("slow tests") && quick.contains("Firefox tests"),
            "{quick}"
        );
        assert!(!quick.contains("page crates") && !quick.contains(PAGE_BUILD), "{quick}");

        let ci = note("test --ci");
        assert!(
            ci.contains("size budgets") && ci.contains("sample of: Python tests"),
            "{ci}"
        );
        assert!(!ci.contains("slow tests") && !ci.contains("journeys"), "{ci}");
        assert_eq!(note("test"), "");
    }
}
