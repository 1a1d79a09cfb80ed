//! The command lines of `raft-trace run` and `raft-trace link`.

use std::ffi::OsString;
use std::fs;
use std::io::{self, IsTerminal as _, Read as _, Write as _};
use std::num::NonZero;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use raft_trace::describe::{grouped, plain};
use raft_trace::link;
use raft_trace::run::{Fault, Found, Maelstrom, Options, Outcome, Program, Progress, Server, search};

/// Where `cargo xtask serve` serves the page.
const PAGE: &str = "http://127.0.0.1:8080/";

const PROTOCOL: &str = r#"The program acts as one server. It answers each line of JSON input with one line of JSON:

  > {"us":0,"start":{"server":"S1","servers":["S1","S2","S3"],"seed":1,"saved":null}}
  < {"role":"follower","term":0,"vote":null,"log":[],"commit":0,"wake":185000}
  > {"us":185000}
  < {"role":"candidate","term":1,"vote":"S1","save":{"term":1},"send":[{"to":"S2","type":"RequestVote","term":1}]}
  > {"us":197000,"receive":{"from":"S2","type":"RequestVoteReply","term":1,"ok":true}}

docs/your-own-raft.md describes every field and has example servers that you can copy.
The exit code is 0 if nothing was found, 1 if a problem was found, and 2 if the program could not be tested."#;

pub(crate) fn main() -> ExitCode {
    let done = match command().get_matches().subcommand() {
        Some(("run", flags)) => run(flags),
        Some((_, flags)) => print_link(flags),
        None => Err("specify a command".to_string()),
    };
    done.unwrap_or_else(|problem| {
        let _ = writeln!(io::stderr(), "{problem}");
        ExitCode::from(2)
    })
}

fn command() -> Command {
    let option = |name: &'static str, value: &'static str, help: &'static str| {
        Arg::new(name).long(name).value_name(value).help(help)
    };
    let number =
        |name, min: u64, max: u64, help| option(name, "N", help).value_parser(value_parser!(u64).range(min..=max));
    let page = option("page", "ADDRESS", "The URL of the page that the link opens").default_value(PAGE);
    let timeout_help = "The program's typical election timeout [default: measured]";
    let jobs_help = "Number of seeds to run in parallel [default: the number of cores]";
    let run = Command::new("run")
        .about("Run a program as every server in a cluster, in virtual time, with faults chosen by a random seed")
        .after_help(PROTOCOL)
        .arg(number("seeds", 1, 1 << 40, "Number of seeds to run").default_value("1000"))
        .arg(number("from", 0, 1 << 52, "The first seed").default_value("1"))
        .arg(number(
            "servers",
            2,
            9,
            "Number of servers in the cluster [default: 3 to 5]",
        ))
        .arg(
            option("without", "FAULTS", "Comma-separated list of faults to leave out")
                .value_delimiter(',')
                .action(ArgAction::Append)
                .value_parser(PossibleValuesParser::new(Fault::ALL.map(Fault::id))),
        )
        .arg(number("timeout-ms", 1, 600_000, timeout_help))
        .arg(
            number(
                "wait",
                1,
                86_400,
                "How long to wait for an answer, in wall-clock seconds",
            )
            .default_value("10"),
        )
        .arg(number("jobs", 1, 256, jobs_help))
        .arg(
            Arg::new("maelstrom")
                .long("maelstrom")
                .action(ArgAction::SetTrue)
                .help("Run the program as a single-threaded Maelstrom lin-kv node written in Python or JavaScript"),
        )
        .arg(
            option("trace", "FILE", "Where to write the trace if a problem is found")
                .value_parser(value_parser!(PathBuf))
                .default_value("raft-failure.jsonl"),
        )
        .arg(page.clone())
        .arg(
            Arg::new("program")
                .value_name("PROGRAM")
                .help("The program and its arguments")
                .value_parser(value_parser!(OsString))
                .num_args(1..)
                .trailing_var_arg(true)
                .required(true),
        );
    let file = Arg::new("file")
        .value_name("FILE")
        .help("The trace file, or - to read from standard input");
    let link = Command::new("link")
        .about("Print a link that opens a short trace in the page")
        .arg(file.value_parser(value_parser!(PathBuf)).required(true))
        .arg(page);
    Command::new("raft-trace").subcommands([run, link])
}

fn run(flags: &ArgMatches) -> Result<ExitCode, String> {
    let number = |name: &str| flags.get_one::<u64>(name).copied();
    let argv: Vec<OsString> = flags.get_many("program").into_iter().flatten().cloned().collect();
    let wait = Duration::from_secs(number("wait").unwrap_or_default());
    let named: Vec<&String> = flags.get_many("without").into_iter().flatten().collect();
    let is_named = |fault: &Fault| named.iter().any(|name| *name == fault.id());
    let first = number("from").unwrap_or_default();
    let cores = || std::thread::available_parallelism().map_or(1, NonZero::get);
    let mut options = Options {
        seeds: first..first + number("seeds").unwrap_or_default(),
        servers: number("servers").map(|servers| servers as usize),
        without: Fault::ALL.into_iter().filter(is_named).collect(),
        timeout_us: number("timeout-ms").map(|ms| ms * 1_000),
        jobs: number("jobs").map_or_else(cores, |jobs| jobs as usize),
    };
    let node = flags
        .get_flag("maelstrom")
        .then(|| Maelstrom::command(&argv))
        .transpose()?;
    if node.is_some() {
        options.without.extend(Maelstrom::WITHOUT);
    }
    let make = || -> Box<dyn Server> {
        match &node {
            Some(command) => Box::new(Maelstrom::new(command.clone(), wait)),
            None => Box::new(Program::new(argv.clone(), wait)),
        }
    };
    let (began, seeds) = (Instant::now(), options.seeds.end - first);
    let outcome = search(&make, &options, &|progress| match progress {
        Progress::Played(done) => status(&format!("{} of {} seeds", grouped(done), grouped(seeds))),
        Progress::Shrinking { seed, steps } => status(&format!("seed {seed} fails; shrinking: {steps} steps")),
    });
    status("");
    match outcome.map_err(|error| error.to_string())? {
        Outcome::Passed(totals) => {
            say(&format!(
                "Nothing found in {:.1} s. {totals}",
                began.elapsed().as_secs_f64()
            ));
            Ok(ExitCode::SUCCESS)
        }
        Outcome::Found(found) => {
            report(&found, flags);
            Ok(ExitCode::FAILURE)
        }
    }
}

fn report(found: &Found, flags: &ArgMatches) {
    say(&found.to_string());
    say(&format!(
        "To reproduce it, use the same options with --from {} --seeds 1",
        found.seed
    ));
    if let Some(file) = flags.get_one::<PathBuf>("trace") {
        let name = plain(&file.to_string_lossy());
        match fs::write(file, &found.trace) {
            Ok(()) => say(&format!("The trace is in {name}")),
            Err(error) => say(&format!("The trace could not be written to {name}: {error}")),
        }
    }
    match link::to(page(flags), found.trace.as_bytes()) {
        Some(link) => say(&format!("View it: {link}")),
        None => say("The trace is too long for a link. To view it, drop the file onto the page."),
    }
}

fn print_link(flags: &ArgMatches) -> Result<ExitCode, String> {
    let file = flags.get_one::<PathBuf>("file").ok_or("specify a file")?;
    let name = plain(&file.to_string_lossy());
    let mut bytes = Vec::new();
    let read = match file.as_os_str() == "-" {
        true => io::stdin().read_to_end(&mut bytes),
        false => fs::File::open(file).and_then(|mut file| file.read_to_end(&mut bytes)),
    };
    let trace = read.and_then(|_| raft_trace::read(&bytes[..]));
    let trace = trace.map_err(|error| format!("cannot read {name}: {error}"))?;
    if trace.runs.is_empty() {
        return Err(raft_trace::report(&trace).text.trim_end().to_string());
    }
    let link = link::to(page(flags), &bytes);
    say(&link.ok_or(format!(
        "{name} is too long for a link. Share the file instead; it opens when dropped onto the page."
    ))?);
    Ok(ExitCode::SUCCESS)
}

fn page(flags: &ArgMatches) -> &str {
    flags.get_one::<String>("page").map_or(PAGE, String::as_str)
}

/// A closed pipe must not cause a panic.
fn say(text: &str) {
    let _ = writeln!(io::stdout(), "{text}");
}

/// Replaces the last line of a terminal. The log of a CI job gets none of this.
fn status(text: &str) {
    if io::stderr().is_terminal() {
        let _ = io::stderr().write_all(format!("\r\x1b[K{text}").as_bytes());
    }
}
