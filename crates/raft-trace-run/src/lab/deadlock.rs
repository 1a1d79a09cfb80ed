//! Explains a cluster that is stuck because goroutines wait forever: who waits for each lock, and who holds it.

use std::iter::successors;

use command_text::deadlock as texts;
use raft_trace_check::describe::plain;
use serde::Deserialize;

use super::explanation::{Explanation, Focus, Place};
use super::source::{Frame, Sources};
use crate::server::name;

/// The functions through which the tester uses a Raft. The other names are those of RPC handlers.
const API: [&str; 5] = ["Make", "Start", "GetState", "Snapshot", "CondInstallSnapshot"];
/// A few handlers that never return can be harmless leftovers.
const HANDLERS_MIN: usize = 10;

/// Mirrors `Wait` in `lab/sim/waits.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Wait {
    server: usize,
    name: String,
    what: String,
    at: Option<Vec<String>>,
    holder: Option<Box<Wait>>,
    locked_at: Vec<String>,
    is_self: bool,
}

/// Returns the deadlocked server and an explanation, or `None` if the waits are not a deadlock.
pub(super) fn explain(waits: &[Wait], sources: &Sources) -> Option<(usize, Explanation)> {
    // Prefer the service's call to `Snapshot`, because a send on applyCh waits for the service.
    let rank = |wait: &&Wait| (wait.what != "lock", !wait.name.ends_with("Snapshot"), !wait.is_self);
    let counts = |wait: &&Wait| wait.what == "lock" || API.contains(&&*wait.name) || waits.len() >= HANDLERS_MIN;
    let first = waits.iter().filter(counts).min_by_key(rank)?;
    let chain: Vec<&Wait> = successors(Some(first), |wait| wait.holder.as_deref()).collect();
    let last = chain[chain.len() - 1];
    let mut lines = Vec::new();
    let mut who = match first.name.as_str() {
        "" => texts::a_goroutine().to_owned(),
        function => plain(function) + texts::parentheses(),
    };
    for wait in &chain {
        lines.push(texts::step(&who, wait.activity(sources)));
        let locked_at = sources.describe(&wait.locked_at);
        who = match wait.holder.as_ref().map(|holder| holder.name.as_str()) {
            None | Some("") => texts::taken_by_goroutine(&locked_at),
            Some(function) => texts::taken_by_function(&locked_at, plain(function)),
        };
    }
    if last.what == "lock" {
        let locked_at = sources.describe(&last.locked_at);
        lines.push(match last.is_self {
            true => texts::taken_by_itself(&locked_at),
            false => texts::taken_above(&locked_at),
        });
    }
    let is_other = |wait: &&Wait| wait.server == first.server && !std::ptr::eq(*wait, first);
    let mut others: Vec<String> = waits.iter().filter(is_other).filter_map(Wait::position).collect();
    others.sort();
    others.dedup();
    if !others.is_empty() {
        lines.push(texts::also_blocked(others.join(", ")));
    }
    let causes: &[&str] = match last.what.as_str() {
        "ended" => &[texts::not_unlocked()],
        // A loop that misses an unlock on one path looks the same.
        "lock" if last.is_self && last.at.as_ref().and_then(|at| at.first()) == last.locked_at.first() => {
            &[texts::locks_twice(), texts::not_unlocked()]
        }
        "lock" if last.is_self => &[texts::locks_twice()],
        "lock" => &[texts::lock_order()],
        _ if chain.len() == 1 && first.name.ends_with("Snapshot") => &[texts::snapshot_waits()],
        _ if chain.len() == 1 => &[texts::nobody_answers()],
        "send" if first.name.ends_with("Snapshot") => &[texts::applies_locked()],
        "call" => &[texts::calls_locked()],
        _ => &[texts::waits_locked(), texts::not_unlocked()],
    };
    let place = match chain.iter().rev().nth(1) {
        Some(waiter) if last.what == "ended" => Place::new(texts::lock_taken().to_owned(), &waiter.locked_at),
        _ => {
            let (stack, holder) = (last.at.as_deref().unwrap_or_default(), chain.iter().rev().nth(1));
            let locked_at = holder
                .filter(|_| !last.is_self)
                .map_or(&last.locked_at, |it| &it.locked_at);
            let place = Place::new(texts::endless_wait().to_owned(), stack);
            place.with_focus(under_lock(sources, stack, locked_at))
        }
    };
    let found = Explanation {
        headline: texts::headline(name(first.server)),
        evidence: lines.join("\n") + "\n",
        places: vec![place],
        ..Explanation::default()
    };
    Some((first.server, found.with_causes(causes, chain.len() > 1 || last.is_self)))
}

/// Focuses on the function that took the lock, because it should have released the lock before waiting.
fn under_lock(sources: &Sources, stack: &[String], locked_at: &[String]) -> Focus {
    let lockers = sources.frames(locked_at);
    let is_locker = |frame: &Frame| {
        let is_the_lock = lockers.first().is_some_and(|it| it.position() == frame.position());
        !is_the_lock && lockers.iter().any(|it| it.function == frame.function)
    };
    sources
        .frames(stack)
        .iter()
        .position(is_locker)
        .map_or(Focus::Statement, Focus::Locker)
}

/// Finds where the goroutine that ran `stack` has been waiting since. The place is empty if it is not waiting.
pub(super) fn idle_place(idle: &[Wait], server: usize, stack: &[String], sources: &Sources) -> Place {
    let frames = sources.frames(stack);
    // Every goroutine that `Make` starts has it on its stack.
    let is_shared = |frame: &Frame| frame.function != "Make" && frames.iter().any(|it| it.function == frame.function);
    let mut stacks = idle
        .iter()
        .filter(|it| it.server == server)
        .filter_map(|it| it.at.as_deref());
    let found = stacks.find(|stack| sources.frames(stack).iter().any(is_shared));
    let what = texts::idle_since(name(server));
    Place::new(what, found.unwrap_or_default())
}

impl Wait {
    fn position(&self) -> Option<String> {
        self.at.as_ref()?.first().map(|line| plain(line))
    }

    fn activity(&self, sources: &Sources) -> String {
        let what = match self.what.as_str() {
            "ended" => return texts::has_ended().to_owned(),
            "lock" => texts::waits_for_lock(),
            "send" => texts::waits_to_send(),
            "receive" => texts::waits_to_receive(),
            "select" => texts::waits_in_select(),
            "condition" => texts::waits_for_condition(),
            "group" => texts::waits_for_group(),
            "call" => texts::waits_for_reply(),
            _ => texts::sleeps(),
        };
        let at = sources.describe(self.at.as_deref().unwrap_or_default());
        texts::activity_at(what, &at)
    }
}
