//! Describes what a puzzle allows, and why an attempt does not count.
//!
//! A `Tool` is a kind of move, such as crashing a server. A `Permit` allows one tool, possibly only a few times or not
//! on certain servers. An `Objection` identifies a move that the puzzle does not allow.

use playground_model::practice::AttemptResult;
use playground_text::{Text, practice as words, story};
use raft_scenario::{Allowed, Limit, Objection, Permit, Tool, Verdict};

pub fn outcome(verdict: Verdict) -> AttemptResult {
    match verdict {
        Verdict::Open { moves } => AttemptResult::Open { moves },
        Verdict::Solved { moves, .. } => AttemptResult::Solved { moves },
        Verdict::OtherStart => AttemptResult::Void(words::other_start()),
        Verdict::Forged => AttemptResult::Void(words::forged()),
        Verdict::NotAllowed(objection) => AttemptResult::Void(words::in_move(objection.nth, why_not(objection))),
    }
}

pub fn why_not(Objection { tool, limit, .. }: Objection) -> Text {
    match limit {
        None => words::not_allowed(tool_name(tool)),
        Some(Limit::Times(max)) => words::used_up(tool_name(tool), times_text(max)),
        Some(Limit::Server(server)) => words::leave_alone(tool_name(tool), server.0),
    }
}

/// What the reader can do, as in "Allowed moves: crash a server; write (at most once)".
pub fn allowed(allowed: &Allowed) -> Vec<Text> {
    let permit = |permit: &Permit| {
        let what = match permit.times_max {
            Some(max) => words::limited(tool_name(permit.tool), times_text(max)),
            None => tool_name(permit.tool),
        };
        match &*permit.except {
            [] => what,
            servers => words::except(what, servers.iter().map(|server| story::server(server.0)).collect()),
        }
    };
    let everything = allowed.is_everything.then(words::everything);
    everything
        .into_iter()
        .chain(allowed.permits.iter().map(permit))
        .collect()
}

fn times_text(times: u64) -> Text {
    match times {
        1 => words::once(),
        2 => words::twice(),
        _ => words::times(times),
    }
}

fn tool_name(tool: Tool) -> Text {
    match tool {
        Tool::Crash => words::crash(),
        Tool::Restart => words::restart(),
        Tool::Pause => words::pause(),
        Tool::TimeOut => words::time_out(),
        Tool::Write => words::write(),
        Tool::Read => words::read(),
        Tool::CutLinks => words::cut_links(),
        Tool::HealLinks => words::heal_links(),
        Tool::Partition => words::partition(),
        Tool::Messages => words::messages(),
        Tool::Network => words::network(),
        Tool::Clocks => words::clocks(),
        Tool::Disks => words::disks(),
        Tool::Snapshots => words::snapshots(),
        Tool::Members => words::members(),
        Tool::Transfer => words::transfer(),
        Tool::EraseDisks => words::erase_disks(),
        Tool::Rules => words::rules(),
        Tool::Options => words::options(),
    }
}
