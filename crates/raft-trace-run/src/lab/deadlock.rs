//! Explains a cluster that is stuck because goroutines wait forever: who waits for each lock, and who holds it.

use std::iter::successors;

use raft_trace_check::describe::plain;
use raft_trace_check::language::{Phrase, pick};
use raft_trace_check::localized;
use serde::Deserialize;

use super::explanation::{Explanation, Focus, Place};
use super::source::{Frame, Sources};
use crate::server::name;

const NOT_UNLOCKED: Phrase = Phrase(
    "a function returns without releasing the lock",
    "某个函数返回时没有释放锁",
);
const LOCKS_TWICE: Phrase = Phrase(
    "a goroutine takes a lock that it already holds",
    "同一个 goroutine 重复获取了自己已经持有的锁",
);
const LOCK_ORDER: Phrase = Phrase(
    "goroutines take the same locks in different orders, or take a read lock twice",
    "多个 goroutine 获取锁的顺序不一致，或者重复获取了读锁",
);
const APPLIES_LOCKED: Phrase = Phrase(
    "the Raft sends on applyCh while it holds its lock, and the service needs that lock to call Snapshot. Unlock before sending",
    "Raft 持有锁时向 applyCh 发送，而上层服务调用 Snapshot 又需要这把锁。应当先解锁再发送",
);
const CALLS_LOCKED: Phrase = Phrase(
    "a server waits for the reply to an RPC while it holds its lock",
    "节点持有锁时等待 RPC 的回复",
);
const WAITS_LOCKED: Phrase = Phrase(
    "a goroutine waits for another one while it holds the lock",
    "某个 goroutine 持有锁时等待另一个 goroutine",
);
const SNAPSHOT_WAITS: Phrase = Phrase(
    "the service cannot read applyCh until this call returns, so the call must not wait for the goroutine that sends on applyCh",
    "这次调用返回之前，上层服务不会读取 applyCh，所以它不能等待向 applyCh 发送的那个 goroutine",
);
const NOBODY_ANSWERS: Phrase = Phrase(
    "the goroutine that should answer is itself blocked, or has ended",
    "本应作出响应的 goroutine 自己也被阻塞了，或者已经退出",
);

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

/// The server and the explanation, if the waits amount to a deadlock.
pub(super) fn explain(waits: &[Wait], sources: &Sources) -> Option<(usize, Explanation)> {
    // The service explains the most, because it is what a send on applyCh waits for.
    let rank = |wait: &&Wait| (wait.what != "lock", !wait.name.ends_with("Snapshot"), !wait.is_self);
    let counts = |wait: &&Wait| wait.what == "lock" || API.contains(&&*wait.name) || waits.len() >= HANDLERS_MIN;
    let first = waits.iter().filter(counts).min_by_key(rank)?;
    let chain: Vec<&Wait> = successors(Some(first), |wait| wait.holder.as_deref()).collect();
    let last = chain[chain.len() - 1];
    let mut lines = Vec::new();
    let mut who = match first.name.as_str() {
        "" => pick("A goroutine", "一个 goroutine ").to_owned(),
        function => plain(function) + pick("()", "() "),
    };
    for wait in &chain {
        lines.push(localized!("  {who} {}", "  {who}{}", wait.activity(sources)));
        let locked_at = sources.describe(&wait.locked_at);
        who = match wait.holder.as_ref().map(|holder| holder.name.as_str()) {
            None | Some("") => localized!(
                "That lock was taken at {locked_at} by a goroutine that",
                "这把锁由一个 goroutine 在 {locked_at} 获取，该 goroutine "
            ),
            Some(function) => localized!(
                "That lock was taken at {locked_at} by {}(), which",
                "这把锁由 {}() 在 {locked_at} 获取，该函数",
                plain(function)
            ),
        };
    }
    if last.what == "lock" {
        let locked_at = sources.describe(&last.locked_at);
        lines.push(match last.is_self {
            true => localized!(
                "  It has taken that lock itself, at {locked_at}",
                "  这把锁正是它自己在 {locked_at} 获取的"
            ),
            false => localized!(
                "  That lock was taken at {locked_at} by one of the goroutines above",
                "  这把锁由上面的某个 goroutine 在 {locked_at} 获取"
            ),
        });
    }
    let is_other = |wait: &&Wait| wait.server == first.server && !std::ptr::eq(*wait, first);
    let mut others: Vec<String> = waits.iter().filter(is_other).filter_map(Wait::position).collect();
    others.sort();
    others.dedup();
    if !others.is_empty() {
        lines.push(localized!(
            "  Also blocked: {}",
            "  同样被阻塞的还有：{}",
            others.join(", ")
        ));
    }
    let causes: &[Phrase] = match last.what.as_str() {
        "ended" => &[NOT_UNLOCKED],
        // A loop that misses an unlock on one path looks the same.
        "lock" if last.is_self && last.at.as_ref().and_then(|at| at.first()) == last.locked_at.first() => {
            &[LOCKS_TWICE, NOT_UNLOCKED]
        }
        "lock" if last.is_self => &[LOCKS_TWICE],
        "lock" => &[LOCK_ORDER],
        _ if chain.len() == 1 && first.name.ends_with("Snapshot") => &[SNAPSHOT_WAITS],
        _ if chain.len() == 1 => &[NOBODY_ANSWERS],
        "send" if first.name.ends_with("Snapshot") => &[APPLIES_LOCKED],
        "call" => &[CALLS_LOCKED],
        _ => &[WAITS_LOCKED, NOT_UNLOCKED],
    };
    let place = match chain.iter().rev().nth(1) {
        Some(waiter) if last.what == "ended" => {
            Place::new(localized!("The lock was taken", "获取这把锁"), &waiter.locked_at)
        }
        _ => {
            let (stack, holder) = (last.at.as_deref().unwrap_or_default(), chain.iter().rev().nth(1));
            let locked_at = holder
                .filter(|_| !last.is_self)
                .map_or(&last.locked_at, |it| &it.locked_at);
            let place = Place::new(localized!("The wait that never ends is", "永远等不到结果"), stack);
            place.with_focus(under_lock(sources, stack, locked_at))
        }
    };
    let found = Explanation {
        headline: localized!("Deadlock on {}", "{} 发生死锁", name(first.server)),
        evidence: lines.join("\n") + "\n",
        places: vec![place],
        ..Explanation::default()
    };
    Some((first.server, found.with_causes(causes, chain.len() > 1 || last.is_self)))
}

/// The function that has taken the lock is the one that should have released it before it waited.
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
        .map_or(Focus::Statement, Focus::Slot)
}

/// Where the goroutine that once ran this stack on the server has been waiting for a long time, if it has.
pub(super) fn idle_place(idle: &[Wait], server: usize, stack: &[String], sources: &Sources) -> Place {
    let frames = sources.frames(stack);
    // Every goroutine that `Make` starts has it on its stack.
    let is_shared = |frame: &Frame| frame.function != "Make" && frames.iter().any(|it| it.function == frame.function);
    let mut stacks = idle
        .iter()
        .filter(|it| it.server == server)
        .filter_map(|it| it.at.as_deref());
    let found = stacks.find(|stack| sources.frames(stack).iter().any(is_shared));
    let what = localized!(
        "The responsible goroutine of {} has long been waiting",
        "{} 上负责此事的 goroutine 一直在等待",
        name(server)
    );
    Place::new(what, found.unwrap_or_default())
}

impl Wait {
    fn position(&self) -> Option<String> {
        self.at.as_ref()?.first().map(|line| plain(line))
    }

    fn activity(&self, sources: &Sources) -> String {
        let what = match self.what.as_str() {
            "ended" => return localized!("has ended", "已经结束"),
            "lock" => pick("waits for a lock", "等待一把锁"),
            "send" => pick("waits to send on a channel", "等待向 channel 发送"),
            "receive" => pick("waits to receive from a channel", "等待从 channel 接收"),
            "select" => pick("waits in a select", "等待 select"),
            "condition" => pick("waits for a condition variable", "等待条件变量"),
            "group" => pick("waits for a WaitGroup", "等待 WaitGroup"),
            "call" => pick("waits for the reply to an RPC", "等待 RPC 的回复"),
            _ => pick("sleeps", "休眠"),
        };
        let at = sources.describe(self.at.as_deref().unwrap_or_default());
        localized!("{what} at {at}", "在 {at} {what}")
    }
}
