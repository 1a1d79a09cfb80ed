//! The command line: every command with its options and help texts. `clap` parses it.

#[cfg(test)]
pub(crate) mod tests;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::error::{ContextKind, ContextValue};
use clap::{Arg, ArgAction, Command, Error, value_parser};

use crate::flags::Flags;
use crate::process::TaskResult;
use crate::{
    bench, check, figure16, fuzz, libraries, lines, package, page, play, rules, screenshots, serve, servers, site,
    size, systems, test, trace, trunk, verify,
};

/// Carries out a command.
pub(crate) type CommandFn = fn(&Flags) -> TaskResult;

/// Parses the words after `cargo xtask`. A request for help is an `Error` too, with exit code 0.
pub(crate) fn parse(mut words: Vec<OsString>) -> Result<(CommandFn, Flags), Error> {
    let asks_for_help = |word: &OsString| ["help", "--help", "-h"].iter().any(|help| word == help);
    if words.is_empty() {
        words.push("--help".into());
    } else if words[1..].iter().any(asks_for_help) {
        // Keep only the command's name. `clap` would report a mistake that precedes `--help` instead of helping, and
        // does not understand `serve help`.
        words.splice(1.., ["--help".into()]);
    }

    let mut command_line = command_line();
    let mut matches = command_line
        .try_get_matches_from_mut(&words)
        .map_err(|error| with_full_help(error, &mut command_line, &words[0]))?;

    let (name, flags) = matches.remove_subcommand().expect("a subcommand is required");
    let command = commands().into_iter().find(|(command, _)| command.get_name() == name);
    let (_, run) = command.expect("clap accepts only these commands");
    Ok((run, flags))
}

/// Lists all options, or all commands, where `clap` would only show the usage.
fn with_full_help(mut error: Error, command_line: &mut Command, name: &OsString) -> Error {
    if error.get(ContextKind::Usage).is_some() {
        let command = name.to_str().and_then(|name| command_line.find_subcommand_mut(name));
        let help = match command {
            Some(command) => command.render_help(),
            None => command_line.render_help(),
        };
        error.insert(ContextKind::Usage, ContextValue::StyledStr(help));
    }
    error
}

fn command_line() -> Command {
    Command::new("xtask")
        .bin_name("cargo xtask")
        .about("Development commands for the Raft Playground. Each command installs the tools it needs.")
        .after_help("Run `cargo xtask <COMMAND> --help` to see a command's options.")
        .no_binary_name(true)
        .subcommand_required(true)
        .args_override_self(true)
        .subcommands(commands().into_iter().map(|(command, _)| command))
}

/// The commands, in the order in which `cargo xtask` lists them.
fn commands() -> Vec<(Command, CommandFn)> {
    vec![
        (serve(), serve::run),
        (test(), test::run),
        (check(), check::run),
        (build(), page::run),
        (site(), site::run),
        (package(), package::run),
        (systems(), systems::run),
        (prepare(), trunk::prepare),
        (assets(), trunk::write_assets),
        (finish(), trunk::finish),
        (test_trunk(), trunk::test),
        (size(), size::run),
        (bench(), bench::run),
        (figure16(), figure16::run),
        (fuzz(), fuzz::run),
        (play(), play::run),
        (lines(), lines::run),
        (trace(), trace::run),
        (libraries(), libraries::run),
        (servers(), servers::run),
        (rules(), rules::run),
        (verify(), verify::run),
        (screenshots(), screenshots::run),
    ]
}

fn serve() -> Command {
    Command::new("serve")
        .about("Build the page and serve it on 127.0.0.1")
        .arg(port("Port to serve on [default: 8080, or the next free port]"))
        .arg(switch(
            "optimised",
            "Build the optimized page that visitors get; takes several minutes",
        ))
}

fn test() -> Command {
    Command::new("test")
        .about("Run all native and browser tests")
        .arg(
            switch(
                "quick",
                "Test the page's crates without the slow tests, and run the main journeys",
            )
            .conflicts_with_all(["native", "browser"]),
        )
        .arg(
            switch(
                "journeys",
                "Run only the journeys, in Chromium on the page that `serve` builds",
            )
            .conflicts_with_all(["quick", "native", "browser"]),
        )
        .arg(
            switch("rest", "Run only the stages that --quick leaves out")
                .conflicts_with_all(["quick", "journeys", "native", "browser"]),
        )
        .arg(
            switch(
                "ci",
                "Run a shorter --rest, on the page that `serve` builds; CI runs this after --quick",
            )
            .conflicts_with_all(["quick", "journeys", "rest", "native", "browser"]),
        )
        .arg(switch("native", "Run only the tests that don't need a browser"))
        .arg(switch("browser", "Build the page and run only the browser tests"))
        .arg(
            number(
                "throttle",
                "Slow the page's processor down N times in the Chromium tests",
            )
            .value_parser(value_parser!(u8).range(1..=20))
            .conflicts_with("native"),
        )
        .arg(
            number("repeat", "Run each Chromium test N times")
                .value_parser(value_parser!(u16).range(1..))
                .conflicts_with("native"),
        )
        .arg(no_skip())
}

fn check() -> Command {
    Command::new("check")
        .about(
            "Check formatting, lints, docs, spelling, dependencies and licenses; run this before each \
                    commit",
        )
        .arg(switch(
            "all",
            "Also run cargo-shear, and compile the fuzz targets and the comparisons with other crates; needs protoc",
        ))
}

fn build() -> Command {
    Command::new("build")
        .about("Build the page into dist/, ready to be copied to any web server")
        .arg(quick())
}

fn site() -> Command {
    Command::new("site")
        .about("Build the page for public hosting into target/site/, with a compressed copy alongside each file")
        .arg(page_address("The site's URL, which link previews in chats need"))
        .arg(no_build())
}

fn package() -> Command {
    Command::new("package")
        .about("Build the raft-playground npm package into target/npm/")
        .arg(page_address("The page's URL, used in the links that readers share"))
        .arg(no_build())
}

fn systems() -> Command {
    Command::new("systems")
        .about(
            "Build and open sites that use the npm package with MkDocs, Docusaurus, Next.js and others; needs \
                    Node 24",
        )
        .arg(
            Arg::new("name")
                .value_name("NAME")
                .num_args(0..)
                .help("`recipes`, `converters`, or a folder in e2e/systems/{apps,generators,slides} [default: all]"),
        )
}

fn prepare() -> Command {
    Command::new("prepare")
        .about("Install the tools that the page needs (called by Trunk)")
        .hide(true)
}

fn assets() -> Command {
    Command::new("assets")
        .about("Write the page's text and examples (called by Trunk)")
        .hide(true)
}

fn finish() -> Command {
    Command::new("finish")
        .about("Add the scripts and licenses to the page (called by Trunk)")
        .hide(true)
}

fn test_trunk() -> Command {
    Command::new("test-trunk").about("Install Trunk, build the page with it and open the result in Chromium")
}

fn size() -> Command {
    Command::new("size").about("Build the page and check the first visit's download size against the budget")
}

fn bench() -> Command {
    Command::new("bench")
        .about("Measure speed and memory use and check them against their budgets")
        .arg(switch("browser", "Measure the page in a browser instead"))
}

fn figure16() -> Command {
    Command::new("figure16").about(
        "Measure how long elections take and compare the results with Figure 16 of \
                the Raft paper",
    )
}

fn lines() -> Command {
    Command::new("lines")
        .about("Print the title, lines and captions of each built-in example")
        .after_help("Example: cargo xtask lines pre-vote figure-7 --lang zh")
        .arg(
            Arg::new("examples")
                .value_name("ID")
                .num_args(1..)
                .help("Print only these examples"),
        )
        .arg(
            Arg::new("lang")
                .long("lang")
                .value_name("TAG")
                .default_value("en")
                .help("The language, such as zh"),
        )
}

fn play() -> Command {
    Command::new("play")
        .about("Play a scenario file, report any failures or refused requests, and print a link to the page")
        .after_help(
            "Example: cargo xtask play my.raft\n\n\
                     docs/scenarios.md describes the scenario language. The exit code is 1 if an expectation fails or \
                     a server unexpectedly refuses a request, and 2 if the script cannot be read.",
        )
        .arg(
            Arg::new("file")
                .value_name("FILE")
                .required(true)
                .value_parser(value_parser!(PathBuf))
                .help("The scenario file; see crates/raft-scenario/scenarios for examples"),
        )
        .arg(switch("code", "Print only the recording's code"))
        .arg(switch("events", "Also print every event"))
        .arg(
            Arg::new("trace")
                .long("trace")
                .value_name("OUT")
                .value_parser(value_parser!(PathBuf))
                .help("Write the history to this file as a trace"),
        )
        .arg(switch("all-rules", "Turn on all rules, overriding the scenario"))
        .arg(number("seed", "Use this random seed instead of the scenario's").value_parser(value_parser!(u64)))
        .arg(
            number(
                "search",
                "Make N attempts at a puzzle to look for shorter or unintended solutions",
            )
            .value_parser(value_parser!(u64)),
        )
        .arg(port(
            "The port that `cargo xtask serve` listens on, used in the link [default: 8080]",
        ))
}

fn trace() -> Command {
    Command::new("trace")
        .about("Check a trace from any Raft implementation; the exit code is 1 if it shows a failure")
        .after_help("Example: cargo xtask trace my.jsonl")
        .arg(
            Arg::new("file")
                .value_name("FILE")
                .required(true)
                .value_parser(value_parser!(PathBuf))
                .help("The trace file; docs/traces.md describes the format"),
        )
}

fn libraries() -> Command {
    Command::new("libraries")
        .about("Test the trace reader on random runs of the raft and openraft crates and on planted bugs")
        .arg(number("seeds", "Number of runs per library [default: 50]").value_parser(value_parser!(u64).range(1..)))
        .arg(number("from", "The first seed [default: 0]").value_parser(value_parser!(u64)))
}

fn servers() -> Command {
    Command::new("servers")
        .about("Test `raft-trace run` on correct servers and planted bugs, using many seeds")
        .arg(
            number("seeds", "Number of seeds per correct server [default: 10000]")
                .value_parser(value_parser!(u64).range(1..)),
        )
        .arg(number("from", "The first seed [default: 1]").value_parser(value_parser!(u64)))
        .arg(no_skip())
}

fn rules() -> Command {
    Command::new("rules").about(
        "Turn off each rule in turn, find what breaks, and write a table of the \
                results",
    )
}

fn verify() -> Command {
    Command::new("verify")
        .about("Explore every interleaving of small clusters with a model checker, with and without each rule")
        .arg(switch("large", "Also explore the large bounds, which take hours"))
}

fn screenshots() -> Command {
    Command::new("screenshots")
        .about("Build the page, take screenshots for review, and make the README's clip and the link previews")
}

fn fuzz() -> Command {
    Command::new("fuzz")
        .about("Simulate clusters with random faults, or run a fuzzer on the core or on recording codes")
        .arg(
            number(
                "seeds",
                "Number of clusters to simulate, each with its own seed [default: 1000]",
            )
            .value_parser(value_parser!(u64).range(1..=u64::from(u32::MAX))),
        )
        .arg(number("from", "The first seed [default: 0]").value_parser(value_parser!(u64)))
        .arg(
            number("jobs", "Number of threads, up to 256 [default: one per processor]")
                .value_parser(value_parser!(u64).range(1..=256)),
        )
        .arg(
            Arg::new("target")
                .value_name("TARGET")
                .value_parser(fuzz::TARGETS.iter().map(|target| target.word).collect::<Vec<_>>())
                .conflicts_with_all(["seeds", "from", "jobs"])
                .help("Run a fuzzer on this target; needs a nightly toolchain"),
        )
        .arg(
            number("seconds", "How long to run the fuzzer [default: 60]")
                .value_parser(value_parser!(u64).range(1..=u64::from(u16::MAX)))
                .conflicts_with_all(["seeds", "from", "jobs"]),
        )
}

fn switch(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}

fn no_skip() -> Arg {
    switch(
        "no-skip",
        "Fail instead of skipping tests whose toolchain, browser or font is missing",
    )
}

fn quick() -> Arg {
    switch(
        "quick",
        "Build quickly for development, at the cost of a larger, slower page",
    )
}

fn number(name: &'static str, help: &'static str) -> Arg {
    // With negative numbers allowed, `--port -1` is reported as a wrong port and not as an unknown option.
    Arg::new(name)
        .long(name)
        .value_name("N")
        .allow_negative_numbers(true)
        .help(help)
}

fn port(help: &'static str) -> Arg {
    number("port", help).value_parser(value_parser!(u16).range(1..))
}

fn page_address(help: &'static str) -> Arg {
    Arg::new("page")
        .long("page")
        .value_name("ADDRESS")
        .value_parser(address)
        .help(help)
}

fn no_build() -> Arg {
    switch(
        "no-build",
        "Use the existing build in dist/, such as the one you just tested",
    )
}

fn address(text: &str) -> Result<String, String> {
    if text.starts_with("https://") || text.starts_with("http://") {
        Ok(text.to_owned())
    } else {
        Err("the URL must begin with https://".to_owned())
    }
}
