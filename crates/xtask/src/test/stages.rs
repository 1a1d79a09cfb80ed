//! The stages of `cargo xtask test`: what each one needs, and what it runs.
//!
//! A *stage* is one job, such as building the page or running the Go tests. Each belongs to a *suite*, and the
//! command's options choose the suites. A name appears twice in `STAGES` if two suites do that job differently.

use std::process::Command;

use crate::page::profile::Profile;
use crate::process::{self, TaskResult};
use crate::toolchains::{GO, GO_FOR_LABS, JAVA, PYTHON, Toolchain};
use crate::tools::{self, Missing, Tool};
use crate::{bench, browser, native, package, page, say, site, size};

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
}

/// What a stage needs to know about this run.
pub(super) struct Setup<'a> {
    /// The tools that are not installed.
    pub(super) missing: &'a [Missing],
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
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Suite {
    /// Every crate's tests, with fewer seeds.
    QuickNative,
    /// Every crate's tests, with all seeds.
    FullNative,
    /// The other tests that need no browser.
    Native,
    /// Only the journeys (browser tests that follow a user through a whole task), on the page that `serve` builds.
    Journeys,
    /// The journeys, on the optimized page.
    OptimizedJourneys,
    /// The other tests of the optimized page.
    Browser,
}

pub(super) const PAGE_BUILD: &str = "page build";

/// These variables shorten the longest searches. Every test still runs.
const FEWER_SEEDS: &[(&str, &str)] = &[("QUICK_TESTS", "1"), ("CLAIM_SEEDS", "12"), ("PROPTEST_CASES", "100")];

pub(super) const STAGES: &[Stage] = &[
    Stage::new("native tests", Suite::QuickNative, |_| test_crates(FEWER_SEEDS)),
    Stage::new("native tests", Suite::FullNative, |_| test_crates(&[])),
    Stage {
        toolchain: Some(&PYTHON),
        ..Stage::new("Python tests", Suite::Native, |_| PYTHON.test())
    },
    Stage {
        toolchain: Some(&GO),
        ..Stage::new("Go tests", Suite::Native, |_| GO.test())
    },
    Stage {
        toolchain: Some(&GO_FOR_LABS),
        ..Stage::new("lab tests", Suite::Native, |_| GO_FOR_LABS.test())
    },
    Stage {
        toolchain: Some(&JAVA),
        ..Stage::new("Java tests", Suite::Native, |_| JAVA.test())
    },
    Stage {
        needs: &[&[&tools::BARE_METAL_TARGET]],
        ..Stage::new("no_std build", Suite::Native, |_| build_without_std())
    },
    Stage::new("packaged core", Suite::Native, |_| test_packaged_core()),
    Stage {
        needs: &[tools::FOR_PAGE],
        ..Stage::new(PAGE_BUILD, Suite::Journeys, |_| {
            page::build_with(Profile::Quick).map(drop)
        })
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        ..Stage::new("journeys", Suite::Journeys, test_journeys)
    },
    Stage {
        needs: &[tools::FOR_PAGE],
        ..Stage::new(PAGE_BUILD, Suite::Browser, |_| page::build())
    },
    Stage {
        after: Some(PAGE_BUILD),
        ..Stage::new("size budgets", Suite::Browser, |_| size::check())
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        after: Some(PAGE_BUILD),
        ..Stage::new("benchmark load", Suite::Browser, |_| bench::check_load())
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        ..Stage::new("journeys", Suite::OptimizedJourneys, |setup| {
            test_in_chromium(e2e_script("test", "about 3 minutes", setup)?, setup, "journeys/")
        })
    },
    Stage {
        needs: &[tools::FOR_CHROMIUM],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        ..Stage::new("Chromium tests", Suite::Browser, |setup| {
            test_in_chromium(
                e2e_script("test", "about 8 minutes", setup)?,
                setup,
                "--grep-invert=journeys",
            )
        })
    },
    Stage {
        needs: &[&[&tools::BROWSER_TESTS, &tools::FIREFOX]],
        some_tests_need: &[&tools::CHINESE_FONT],
        after: Some(PAGE_BUILD),
        ..Stage::new("Firefox tests", Suite::Browser, |setup| {
            run_playwright("firefox", e2e_script("test", "about 2 minutes", setup)?, &[])
        })
    },
    Stage {
        needs: &[&[&tools::BROWSER_TESTS, &tools::JAVASCRIPT_CHECKS, &tools::PACKAGE_TESTS]],
        some_tests_need: &[&tools::CHROMIUM, &tools::FIREFOX, &tools::GIT],
        after: Some(PAGE_BUILD),
        ..Stage::new("npm package", Suite::Browser, test_npm_package)
    },
    // The WebKit driver is only available on Linux.
    #[cfg(target_os = "linux")]
    Stage {
        needs: &[&[&tools::WEBKIT, &tools::SCREEN]],
        after: Some(PAGE_BUILD),
        ..Stage::new("WebKit test", Suite::Browser, |_| {
            browser::script("webkit", "about 10 seconds")
        })
    },
];

/// Runs every crate's tests with these environment variables.
///
/// `web` is built only for WebAssembly. Its unit tests run in `crates/raft-playground/tests/web_units.rs`.
fn test_crates(variables: &[(&str, &str)]) -> TaskResult {
    say::step("running every crate's native tests: about 9 minutes from a cold build");
    let mut tests = native::cargo_test("-- --format=terse");
    tests.envs(variables.iter().copied());
    native::run(tests)
}

fn build_without_std() -> TaskResult {
    say::step("building raft-core without the standard library: about 10 seconds");
    let build = "build --locked -p raft-core --target thumbv7em-none-eabihf";
    process::run(process::cargo(build))?;
    process::run(process::cargo(&format!("{build} --features serde")))
}

/// Packs `raft-core` as for publishing. Outside the workspace, it runs the tests that depend on files or features; the
/// others have run already.
fn test_packaged_core() -> TaskResult {
    say::step("packing raft-core and testing the package: about 1 minute");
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

fn test_journeys(setup: &Setup) -> TaskResult {
    let mut script = e2e_script("test", "about 3 minutes", setup)?;
    script.env("PLAYGROUND_DIST", Profile::Quick.page_folder());
    test_in_chromium(script, setup, "journeys/")
}

/// Runs the tests that `filter`, an argument of Playwright, selects.
fn test_in_chromium(mut script: Command, setup: &Setup, filter: &str) -> TaskResult {
    script.env("PLAYGROUND_THROTTLE", setup.throttle.to_string());
    let repeat = format!("--repeat-each={}", setup.repeat);
    run_playwright("chromium", script, &[&repeat, filter])
}

/// Runs the Playwright tests in one browser. The error lists the failed tests, so that they appear in the summary.
fn run_playwright(browser: &str, mut script: Command, arguments: &[&str]) -> TaskResult {
    // The run lists its failed tests in this file. Remove the previous run's list.
    let failures_file = process::root().join("e2e/results/failed.txt");
    let _ = std::fs::remove_file(&failures_file);

    script.args(["--", &format!("--project={browser}")]).args(arguments);
    let Err(mut reason) = process::run(&mut script) else {
        return Ok(());
    };
    for test in std::fs::read_to_string(failures_file).unwrap_or_default().lines() {
        reason.push('\n');
        reason.push_str(test);
    }
    Err(reason)
}

/// Builds and tests what gets published: the npm package and the site.
fn test_npm_package(setup: &Setup) -> TaskResult {
    package::make(None)?;
    site::make(None)?;
    process::run(e2e_script("package", "about 1 minute", setup)?)
}

/// The command for a script of `e2e/package.json`. `duration` tells the user how long it will take.
///
/// `PLAYGROUND_MISSING` makes the script skip the tests whose tools are missing; see `e2e/machine.mjs`.
fn e2e_script(name: &str, duration: &str, setup: &Setup) -> Result<Command, String> {
    let names = [
        (&tools::CHROMIUM, "Chromium"),
        (&tools::FIREFOX, "Firefox"),
        (&tools::CHINESE_FONT, "a Chinese font"),
        (&tools::GIT, "git"),
    ];
    let lacking = names.iter().filter(|(tool, _)| tool.find_in(setup.missing).is_some());
    let lacking: Vec<&str> = lacking.map(|&(_, name)| name).collect();
    let mut script = browser::command(name, duration)?;
    script.env("PLAYGROUND_MISSING", lacking.join(","));
    Ok(script)
}
