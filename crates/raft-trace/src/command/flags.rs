//! The flags of each command, and their help.

use std::ffi::OsString;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::time::Duration;

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction, Command, value_parser};
use raft_trace::run::Fault;
use raft_trace::run::lab::{FIELDS, OPTIONAL_FAULTS, Part};
use raft_trace_text::flags as texts;

use super::{lab, locale, page, run};

/// The start of a server's dialogue, for `run --help`.
const DIALOGUE: &str = r#"  > {"us":0,"start":{"server":"S1","servers":["S1","S2","S3"],"seed":1,"saved":null}}
  < {"role":"follower","term":0,"vote":null,"log":[],"commit":0,"wake":185000}
  > {"us":185000}
  < {"role":"candidate","term":1,"vote":"S1","save":{"term":1},"send":[{"to":"S2","type":"RequestVote","term":1}]}
  > {"us":197000,"receive":{"from":"S2","type":"RequestVoteReply","term":1,"ok":true}}"#;

/// `raft-trace FILE`, and the subcommands `run`, `lab` and `link`.
pub(super) fn command() -> Command {
    let link = Command::new("link")
        .about(texts::link())
        .arg(trace_file().required(true))
        .arg(page_address());
    Command::new("raft-trace")
        .version(env!("CARGO_PKG_VERSION"))
        .override_help(usage())
        .disable_help_subcommand(true)
        // Reports advise adding flags such as `--seeds 1`, which the command line may already have.
        .args_override_self(true)
        .arg(lang().global(true))
        .arg(trace_file())
        .args(html())
        .mut_arg("page-file", |arg| arg.requires("html"))
        .subcommands([run(), lab(), link])
}

pub(super) fn usage() -> String {
    texts::usage(
        r#"{"t":0.15,"server":"S1","role":"leader","term":2,"vote":"S1","log":[1,2],"commit":1}"#,
        r#"{"run":"name"}"#,
        r#"{"end":"name"}"#,
    )
}

fn run() -> Command {
    Command::new("run")
        .about(texts::run())
        .after_help(texts::protocol(DIALOGUE))
        .args(search(run::TIME_LIMIT, texts::run_sizes()))
        .arg(number("timeout-ms", 1..=600_000, texts::timeout()))
        .arg(switch("maelstrom", texts::maelstrom()))
        .arg(
            option("first-node", "ID", texts::first_node())
                .value_parser(["n0", "n1"])
                .requires("maelstrom"),
        )
        .arg(
            Arg::new("program")
                .value_name("PROGRAM")
                .help(texts::program())
                .value_parser(value_parser!(OsString))
                .num_args(1..)
                .trailing_var_arg(true)
                .required(true),
        )
}

fn lab() -> Command {
    Command::new("lab")
        .about(texts::lab())
        .arg(
            Arg::new("folder")
                .value_name("FOLDER")
                .help(texts::folder())
                .value_parser(value_parser!(PathBuf))
                .default_value("."),
        )
        .arg(option("part", "PART", texts::part()).value_parser(parse_part))
        .arg(switch("replay", texts::replay()))
        .arg(switch("debug", texts::debug()))
        .arg(switch("no-hints", texts::no_hints()))
        .arg(list("fields", "FIELDS", texts::fields()).value_parser(parse_field))
        .arg(
            list("with", "FAULTS", texts::with())
                .value_parser(PossibleValuesParser::new(OPTIONAL_FAULTS.map(Fault::id))),
        )
        .args(search(lab::TIME_LIMIT, texts::lab_sizes()))
}

/// The course has numbered this lab both 2 and 3, so `2A` and `3A` are accepted too.
fn parse_part(text: &str) -> Result<Part, &'static str> {
    match text.trim_start_matches(['2', '3']).to_ascii_uppercase().as_str() {
        "A" => Ok(Part::A),
        "B" => Ok(Part::B),
        "C" => Ok(Part::C),
        "D" => Ok(Part::D),
        _ => Err(texts::unknown_part()),
    }
}

/// Parses an item of `--fields`, such as `commit=commitIndex`.
fn parse_field(text: &str) -> Result<(String, String), &'static str> {
    match text.split_once('=') {
        Some((name, path)) if FIELDS.contains(&name) && !path.is_empty() => Ok((name.to_owned(), path.to_owned())),
        _ => Err(texts::unknown_field()),
    }
}

/// The flags that `run` and `lab` share.
fn search(time_limit: Duration, sizes: &str) -> impl Iterator<Item = Arg> {
    let seeds_help = texts::seeds(time_limit.as_secs());
    let servers_help = texts::servers(sizes);
    let own = [
        number("seeds", 1..=1 << 40, &seeds_help),
        number("from", 0..=1 << 52, texts::from()).default_value("1"),
        number("servers", 2..=9, &servers_help),
        list("without", "FAULTS", texts::without()).value_parser(PossibleValuesParser::new(Fault::ALL.map(Fault::id))),
        number("wait", 1..=86_400, texts::wait()).default_value("10"),
        number("jobs", 1..=256, texts::jobs()),
        file("trace", texts::trace()).default_value("raft-failure.jsonl"),
    ];
    own.into_iter().chain(html()).chain([page_address()])
}

fn trace_file() -> Arg {
    Arg::new("file")
        .value_name("FILE")
        .help(texts::file())
        .value_parser(value_parser!(PathBuf))
}

fn lang() -> Arg {
    option("lang", "LANG", texts::lang()).value_parser(locale::tags())
}

fn page_address() -> Arg {
    option("page", "ADDRESS", texts::page()).default_value(page::PUBLISHED.unwrap_or(page::LOCAL))
}

fn html() -> [Arg; 2] {
    [file("html", texts::html()), file("page-file", texts::page_file())]
}

fn number(name: &'static str, range: RangeInclusive<u64>, help: &str) -> Arg {
    option(name, "N", help).value_parser(value_parser!(u64).range(range))
}

fn switch(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}

fn list(name: &'static str, value: &'static str, help: &str) -> Arg {
    option(name, value, help).value_delimiter(',').action(ArgAction::Append)
}

fn file(name: &'static str, help: &str) -> Arg {
    option(name, "FILE", help).value_parser(value_parser!(PathBuf))
}

fn option(name: &'static str, value: &'static str, help: &str) -> Arg {
    Arg::new(name).long(name).value_name(value).help(help.to_owned())
}
