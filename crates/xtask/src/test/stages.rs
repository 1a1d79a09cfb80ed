//! The stages of `cargo xtask test`: what each one needs, and what it runs.
//!
//! A *stage* is one job, such as building the page or running the Go tests. Each belongs to a *suite*, and the
//! command's options choose the suites.

use std::process::Command;

use super::{crates, playwright};
use crate::page::profile::Profile;
use crate::process::{self, TaskResult};
use crate::toolchains::{GO, GO_FOR_LABS, JAVA, PYTHON, Toolchain};
use crate::tools::{self, Missing, Tool};
use crate::{browser, package, page, say, site, size};

pub(super) struct Stage {
    pub(super) name: &'static str,
    pub(super) suite: Suite,
    /// Groups of tools. The stage runs only if all of them are installed.
    pub(super) needs: &'static [&'static [&'static Tool]],
    /// If one of these is missing, the stage runs without the tests that need it.
    pub(super) some_tests_need: &'static [&'static Tool],
    /// Another language's toolchain, without which the stage cannot run.
    pub(super) toolchain: Option<&'static Toolchain>,
    /// The name of the stage that has to pass first.
    pub(super) after: Option<&'static str>,
    pub(super) run: fn(&Setup) -> TaskResult,
    /// Replaces `run` in a brief run: only enough tests to notice that the stage's subject is broken.
    pub(super) sample: Option<fn(&Setup) -> TaskResult>,
}

/// What a stage needs to know about this run.
pub(super) struct Setup<'a> {
    /// The tools that are not installed.
    pub(super) missing: &'a [Missing],
    /// The build that the browser tests open.
    pub(super) page: Profile,
    /// Whether searches use fewer seeds, and the stages that have a sample run only that.
    pub(super) is_brief: bool,
    /// How many times slower the page's processor is in the Chromium tests.
    pub(super) throttle: u8,
    /// How many times each Chromium test runs.
    pub(super) repeat: u16,
}

impl Stage {
    /// A stage that needs nothing.
    pub(super) const fn new(name: &'static str, suite: Suite, run: fn(&Setup) -> TaskResult) -> Stage {
        Stage {
            name,
            suite,
            needs: &[],
            some_tests_need: &[],
            toolchain: None,
            after: None,
            run,
            sample: None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Suite {
    /// The tests of the crates that the page is made of, except the slow ones.
    PageCrates,
    /// The other tests that need no browser.
    Native,
    PageBuild,
    /// The stages that compress the page, which is slow and says nothing unless the page is optimized.
    Compressed,
    /// The main journeys. A journey is a browser test that follows a user through a whole task.
    Journeys,
    OtherJourneys,
    /// The other tests of the page.
    Browser,
}

pub(super) const PAGE_BUILD: &str = "page build";

const PYTHON_SAMPLE: &[&str] = &[
    "helpers::helper_in_python",
    "run::programs::correct_server_in_python",
    "run::programs::a_finding_has_its_seed_its_trace_and_a_link_in_python",
    #[cfg(unix)]
    "run::programs::maelstrom::maelstrom_node_in_python",
];
const GO_SAMPLE: &[&str] = &["helpers::helpers_in_go", "run::programs::correct_server_in_go"];
const LAB_SAMPLE: &[&str] = &[
    "run::lab::correct_solutions_pass_in_a_lab",
    "run::lab::a_failure_repeats_and_replays_in_a_lab",
    "run::lab::our_sources_pass_the_linters_in_a_lab",
];
const FIREFOX_SAMPLE: &[&str] = &["cluster.spec", "page.spec", "same-bits.spec"];
const WITHOUT_JOURNEYS: &str = "--grep-invert=journeys";

pub(super) const STAGES: &[Stage] = &[
    Stage::new("page crates", Suite::PageCrates, |_| crates::test_page_crates()),
    Stage::new("slow tests", Suite::Native, |setup| crates::test_slow(setup.is_brief)),
    Stage::new("doc tests", Suite::Native, |_| crates::test_docs()),
    Stage::new("examples", Suite::Native, |_| crates::build_examples()),
    Stage::new("other crates", Suite::Native, |setup| {
        crates::test_other_crates(setup.is_brief)
    }),
    Stage {
        toolchain: Some(&PYTHON),
        sample: Some(|_| crates::test_with(&PYTHON, Some(PYTHON_SAMPLE))),
        ..Stage::new("Python tests", Suite::Native, |_| crates::test_with(&PYTHON, None))
    },
    Stage {
        toolchain: Some(&GO),
        sample: Some(|_| crates::test_with(&GO, Some(GO_SAMPLE))),
        ..Stage::new("Go tests", Suite::Native, |_| crates::test_with(&GO, None))
    },
    Stage {
        toolchain: Some(&GO_FOR_LABS),
        sample: Some(|_| crates::test_with(&GO_FOR_LABS, Some(LAB_SAMPLE))),
        ..Stage::new("lab tests", Suite::Native, |_| crates::test_with(&GO_FOR_LABS, None))
    },
    Stage {
        toolchain: Some(&JAVA),
        ..Stage::new("Java tests", Suite::Native, |_| crates::test_with(&JAVA, None))
    },
    Stage {
        needs: &[&[&tools::BARE_METAL_TARGET]],
        ..Stage::new("no_std build", Suite::Native, |_| build_without_std())
    },
    Stage::new("packaged core", Suite::Native, |_| test_packaged_core()),
    Stage {
        needs: &[tools::FOR_PAGE],
        ..Stage::new(PAGE_BUILD, Suite::PageBuild, |setup| match setup.page {
            Profile::Quick => page::build_with(Profile::Quick).map(drop),
            Profile::Optimized => page::build(),
        })
    },
    Stage {
        after: Some(PAGE_BUILD),
        ..Stage::new("size budgets", Suite::Compressed, |_| size::check())
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        ..Stage::new("journeys", Suite::Journeys, |setup| {
            test_in_chromium(&["journeys/", "--fully-parallel", "--grep=@quick"], setup)
        })
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        ..Stage::new("other journeys", Suite::OtherJourneys, |setup| {
            test_in_chromium(&["journeys/", "--fully-parallel", "--grep-invert=@quick"], setup)
        })
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        after: Some(PAGE_BUILD),
        // Checks that the browser benchmark still gets the load that it asks for. It times nothing.
        ..Stage::new("benchmark load", Suite::Browser, |setup| {
            process::run(e2e_script("bench", setup)?.args(["--", "load"]))
        })
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        sample: Some(|setup| test_in_chromium(&[&playwright::sample(WITHOUT_JOURNEYS)?], setup)),
        ..Stage::new("Chromium tests", Suite::Browser, |setup| {
            test_in_chromium(&[WITHOUT_JOURNEYS], setup)
        })
    },
    Stage {
        needs: &[&[&tools::BROWSER_TESTS, &tools::FIREFOX]],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        sample: Some(|setup| playwright::run("firefox", e2e_script("test", setup)?, FIREFOX_SAMPLE)),
        ..Stage::new("Firefox tests", Suite::Browser, |setup| {
            playwright::run("firefox", e2e_script("test", setup)?, &[])
        })
    },
    Stage {
        needs: &[&[&tools::BROWSER_TESTS, &tools::JAVASCRIPT_CHECKS, &tools::PACKAGE_TESTS]],
        some_tests_need: &[&tools::CHROMIUM, &tools::GIT],
        after: Some(PAGE_BUILD),
        ..Stage::new("npm package", Suite::Browser, |setup| {
            package::make(&setup.page.page_folder(), None)?;
            process::run(e2e_script("package", setup)?)
        })
    },
    Stage {
        needs: &[&[&tools::BROWSER_TESTS]],
        some_tests_need: &[&tools::CHROMIUM, &tools::FIREFOX],
        after: Some(PAGE_BUILD),
        ..Stage::new("site", Suite::Compressed, |setup| {
            site::make(None)?;
            process::run(e2e_script("site", setup)?)
        })
    },
    // The WebKit driver is only available on Linux.
    #[cfg(target_os = "linux")]
    Stage {
        needs: &[&[&tools::WEBKIT, &tools::SCREEN]],
        after: Some(PAGE_BUILD),
        sample: Some(|setup| process::run(e2e_script("webkit:sample", setup)?)),
        ..Stage::new("WebKit test", Suite::Browser, |setup| {
            process::run(e2e_script("webkit", setup)?)
        })
    },
];

fn build_without_std() -> TaskResult {
    say::step("building raft-core without the standard library");
    let build = "build --locked -p raft-core --target thumbv7em-none-eabihf";
    process::run(process::cargo(build))?;
    process::run(process::cargo(&format!("{build} --features serde")))
}

/// Packs `raft-core` as for publishing. Outside the workspace, it runs the tests that depend on files or features; the
/// others have run already.
fn test_packaged_core() -> TaskResult {
    say::step("packing raft-core and testing the package");
    let target = process::root().join("target");
    let mut package = process::cargo("package --quiet --locked --allow-dirty -p raft-core");
    process::run(package.env("CARGO_TARGET_DIR", &target))?;
    let mut test =
        process::cargo("test --quiet --locked --all-features --test integration -- encoding:: transcripts::");
    test.current_dir(target.join(concat!("package/raft-core-", env!("CARGO_PKG_VERSION"))))
        .env("CARGO_TARGET_DIR", &target)
        .env("CARGO_PROFILE_DEV_DEBUG", "0");
    process::run(&mut test)
}

/// Runs the tests that `filters`, which are arguments of Playwright, select.
fn test_in_chromium(filters: &[&str], setup: &Setup) -> TaskResult {
    let mut script = e2e_script("test", setup)?;
    script.env("PLAYGROUND_THROTTLE", setup.throttle.to_string());
    let repeat = format!("--repeat-each={}", setup.repeat);
    playwright::run("chromium", script, &[&[repeat.as_str()], filters].concat())
}

/// The command for a script of `e2e/package.json`.
///
/// `PLAYGROUND_MISSING` makes the script skip the tests whose tools are missing; see `e2e/support/machine.mjs`.
fn e2e_script(name: &str, setup: &Setup) -> Result<Command, String> {
    let names = [
        (&tools::CHROMIUM, "Chromium"),
        (&tools::FIREFOX, "Firefox"),
        (&tools::CHINESE_FONT, "a Chinese font"),
        (&tools::GIT, "git"),
    ];
    let lacking = names.iter().filter(|(tool, _)| tool.find_in(setup.missing).is_some());
    let lacking: Vec<&str> = lacking.map(|&(_, name)| name).collect();
    let mut script = browser::command(name)?;
    script.env("PLAYGROUND_DIST", setup.page.page_folder());
    script.env("PLAYGROUND_MISSING", lacking.join(","));
    Ok(script)
}
