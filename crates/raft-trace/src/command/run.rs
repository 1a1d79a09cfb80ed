//! `raft-trace run`: searches for bugs in the user's Raft server by running a cluster of it under random faults. Each
//! seed is one run. The server speaks either our JSON protocol or that of Maelstrom, Jepsen's workbench.

mod first_node;

use std::ffi::OsString;
use std::fs;
use std::time::Duration;

use clap::ArgMatches;
use raft_trace::run::{Maelstrom, Outcome, Program, Server};
use raft_trace_text::search as texts;

use self::first_node::FirstNode;
use super::{CommandResult, search};

/// Without `--seeds`, no seed starts after this time. Even with 30 seconds to shrink a failure, the command then
/// takes under two minutes.
pub(super) const TIME_LIMIT: Duration = Duration::from_secs(80);

pub(super) fn run(flags: &ArgMatches) -> CommandResult {
    let mut options = search::options(flags);
    if flags.get_flag("maelstrom") {
        options.without.extend(Maelstrom::WITHOUT);
    }
    options.timeout_us = flags.get_one::<u64>("timeout-ms").map(|ms| ms * 1_000);
    let make_server = server_factory(flags, FirstNode::from_flags(flags))?;
    search::with_reporter(flags, |reporter| {
        let outcome = reporter.search(options.search(&make_server), &options, TIME_LIMIT);
        // Each piece of advice is an empty string unless it applies.
        let naming_advice = first_node::advice(flags, &options, &outcome, reporter);
        let outcome = outcome.map_err(|error| error + maelstrom_advice(flags) + naming_advice)?;
        match outcome {
            Outcome::Passed(totals) => Ok(reporter.report_pass(&totals, &totals.to_string(), &options)),
            Outcome::Found(found) => {
                let reproduce = texts::reproduce(found.seed);
                let report = found.details().trim_end().to_owned() + naming_advice;
                Ok(reporter.report_failure(&found, &reproduce, &report))
            }
        }
    })
}

/// Suggests `--maelstrom` if the program looks like a Maelstrom node. Otherwise returns an empty string.
fn maelstrom_advice(flags: &ArgMatches) -> &'static str {
    let mut words = flags.get_many::<OsString>("program").into_iter().flatten();
    if !flags.get_flag("maelstrom") && words.any(is_maelstrom_script) {
        texts::looks_like_maelstrom()
    } else {
        ""
    }
}

/// Whether a word of the command line names a script that mentions Maelstrom's `init` handshake.
fn is_maelstrom_script(word: &OsString) -> bool {
    let has_supported_language = Maelstrom::command(std::slice::from_ref(word)).is_ok();
    has_supported_language
        && fs::read_to_string(word).is_ok_and(|text| text.contains("init_ok") || text.contains("node_ids"))
}

/// Returns a function that creates one server from the program on the command line.
fn server_factory(flags: &ArgMatches, first_node: FirstNode) -> Result<impl Fn() -> Box<dyn Server> + Sync, String> {
    let argv: Vec<OsString> = flags.get_many("program").into_iter().flatten().cloned().collect();
    let answer_timeout = Duration::from_secs(flags.get_one("wait").copied().unwrap_or_default());
    let maelstrom_command = if flags.get_flag("maelstrom") {
        Some(Maelstrom::command(&argv)?)
    } else {
        None
    };
    Ok(move || -> Box<dyn Server> {
        match &maelstrom_command {
            Some(command) if first_node == FirstNode::N0 => {
                Box::new(Maelstrom::new(command.clone(), answer_timeout).named_from_zero())
            }
            Some(command) => Box::new(Maelstrom::new(command.clone(), answer_timeout)),
            None => Box::new(Program::new(argv.clone(), answer_timeout)),
        }
    })
}
