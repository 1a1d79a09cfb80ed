//! `--first-node`, and when to suggest it.
//!
//! We name Maelstrom nodes from `n1`, to match S1. Maelstrom itself starts at `n0`, and some nodes crash otherwise.
//! After a crash, two trial runs show whether the names are the cause.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use clap::ArgMatches;
use raft_trace::run::{Fault, Finding, Options, Outcome};
use raft_trace_text::search as texts;

use super::server_factory;
use crate::command::search::Reporter;

/// The name that S1 gets as a Maelstrom node.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum FirstNode {
    N0,
    N1,
}

impl FirstNode {
    pub(super) fn from_flags(flags: &ArgMatches) -> FirstNode {
        match flags.get_one::<String>("first-node") {
            Some(id) if id == "n0" => FirstNode::N0,
            _ => FirstNode::N1,
        }
    }
}

/// Suggests `--first-node n0` if, without faults, the node crashes only when IDs start at `n1`. Otherwise returns an
/// empty string.
pub(super) fn advice(
    flags: &ArgMatches,
    options: &Options,
    outcome: &Result<Outcome, String>,
    reporter: &Reporter<'_>,
) -> &'static str {
    if !flags.get_flag("maelstrom") || FirstNode::from_flags(flags) == FirstNode::N0 {
        return "";
    }

    let seed = match outcome {
        Ok(Outcome::Found(found)) if found.finding == Finding::Stopped => found.seed,
        Err(_) => options.seeds.start,
        Ok(_) => return "",
    };
    let without_faults = Options {
        seeds: seed..seed + 1,
        without: Fault::ALL.to_vec(),
        jobs: 1,
        ..*options
    };

    // A signal kills the nodes, which looks like a crash, so check for one around each trial.
    if reporter.is_interrupted() || crashes(flags, &without_faults, FirstNode::N0) {
        return "";
    }
    if reporter.is_interrupted() || !crashes(flags, &without_faults, FirstNode::N1) {
        return "";
    }
    if reporter.is_interrupted() {
        ""
    } else {
        texts::expects_n0()
    }
}

/// Runs a trial, and returns whether a node crashed. Errors count too, because a crash in the search's initial probe
/// run is reported as an error.
fn crashes(flags: &ArgMatches, options: &Options, first_node: FirstNode) -> bool {
    let Ok(make) = server_factory(flags, first_node) else {
        return true;
    };
    let stop = Arc::new(AtomicBool::new(false));
    let outcome = options
        .search(&make)
        .interrupted_by(Arc::clone(&stop))
        // Only the kind of finding matters, so stop the search before it shrinks the finding.
        .before_shrinking(&|_| stop.store(true, Ordering::Relaxed))
        .run();
    match outcome {
        Ok(Outcome::Passed(_)) => false,
        Ok(Outcome::Found(found)) => found.finding == Finding::Stopped,
        Err(_) => true,
    }
}
