//! Finds goroutines that wait forever: who waits for each lock, and who holds it.
//!
//! At the end of a run, the Go program that runs a student's solution lists the goroutines that have waited for a long
//! time. A wait for a lock links to the wait of the lock's holder. Following those links gives a chain, whose last
//! goroutine holds up all the others.
//!
//! For example, a goroutine sends on `applyCh` while it holds the Raft's mutex. The service that should receive from
//! that channel is busy calling `Snapshot`, which needs the mutex. The chain is `Snapshot`, followed by the sender.
//!
//! A deadlock is reported only if the cluster stays stuck. Go lets one goroutine release another's lock, so a cycle of
//! waiting goroutines proves nothing by itself.

use std::cmp::Reverse;
use std::iter::successors;

use raft_trace_check::describe::plain;
use raft_trace_text::deadlock as texts;
use serde::Deserialize;

use super::place::Place;
use super::source::Outline;
use crate::server::name;

/// The functions through which the tester uses a Raft. The other names are those of RPC handlers.
const API: [&str; 5] = ["Make", "Start", "GetState", "Snapshot", "CondInstallSnapshot"];
/// RPC handlers that wait for something other than a lock count as a deadlock only if there are this many waits. A few
/// can be harmless leftovers.
const HANDLERS_MIN: usize = 10;

/// A goroutine that is blocked, or that holds a lock for which another one waits. Mirrors `Wait` in `go/sim/waits.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Wait {
    server: usize,
    /// The function of the solution that the tester has called. Empty for the solution's own goroutines.
    name: String,
    pub(crate) what: Activity,
    /// The goroutine's call stack.
    at: Option<Vec<String>>,
    /// What the holder of the awaited lock is doing.
    holder: Option<Box<Wait>>,
    /// The stack at which the awaited lock was taken.
    locked_at: Vec<String>,
    /// Whether the goroutine waits for a lock that it holds itself.
    pub(crate) is_self: bool,
}

/// What a goroutine is blocked on.
#[derive(Clone, Copy, Default, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Activity {
    Lock,
    Send,
    Receive,
    Select,
    /// A `sync.Cond`.
    Condition,
    /// A `sync.WaitGroup`.
    Group,
    Sleep,
    /// The reply to an RPC.
    Call,
    /// The goroutine has returned without releasing its lock.
    #[default]
    Ended,
}

pub(crate) struct Deadlock<'a> {
    /// Each goroutine waits for a lock that the next one holds. There is at least one.
    chain: Vec<&'a Wait>,
    /// The long waits on all servers.
    all: &'a [Wait],
}

/// The goroutine at the end of a deadlock's chain, and where it took the lock that it never releases.
pub(crate) struct Hold<'a> {
    pub(crate) holder: &'a Wait,
    pub(crate) locked_at: &'a [String],
}

impl<'a> Deadlock<'a> {
    /// Returns `None` if the waits are not a deadlock.
    pub(crate) fn find(all: &'a [Wait]) -> Option<Deadlock<'a>> {
        let is_serious =
            |wait: &&Wait| wait.what == Activity::Lock || API.contains(&&*wait.name) || all.len() >= HANDLERS_MIN;
        // Take the first wait with the highest priority. `max_by_key` would take the last.
        let first = all
            .iter()
            .filter(is_serious)
            .min_by_key(|wait| Reverse(wait.priority()))?;
        let chain = successors(Some(first), |wait| wait.holder.as_deref()).collect();
        Some(Deadlock { chain, all })
    }

    pub(crate) fn server(&self) -> usize {
        self.chain[0].server
    }

    /// Who holds the last lock in the chain. `None` if no lock is involved.
    pub(crate) fn hold(&self) -> Option<Hold<'a>> {
        let holder = self.last();
        // Where a lock was taken is recorded with the goroutine that waits for it, normally the second to last.
        let waiter = if holder.is_self {
            holder
        } else {
            self.chain.iter().rev().nth(1)?
        };
        Some(Hold {
            holder,
            locked_at: &waiter.locked_at,
        })
    }

    /// The code to show in the report: where the chain's last goroutine is blocked.
    pub(crate) fn place(&self) -> Place {
        Place::new(texts::endless_wait(), self.last().stack())
    }

    /// Describes the chain with one newline-terminated line for each goroutine, and lists what else is blocked.
    pub(crate) fn describe(&self, outline: &Outline) -> String {
        let mut lines = Vec::new();

        // Each goroutine after the first is introduced as the holder of the lock that the previous one waits for.
        let mut subject = match self.chain[0].name.as_str() {
            "" => texts::a_goroutine().to_owned(),
            function => plain(function) + texts::parentheses(),
        };
        for wait in &self.chain {
            lines.push(texts::step(&subject, wait.activity(outline)));
            subject = wait.describe_holder(outline);
        }

        // If the last goroutine waits for a lock too, the chain is a cycle: that lock's holder is already listed.
        let last = self.last();
        if last.what == Activity::Lock {
            let locked_at = outline.describe(&last.locked_at);
            lines.push(if last.is_self {
                texts::taken_by_itself(&locked_at)
            } else {
                texts::taken_above(&locked_at)
            });
        }

        let others = self.other_positions();
        if !others.is_empty() {
            lines.push(texts::also_blocked(others.join(", ")));
        }
        lines.join("\n") + "\n"
    }

    /// Where the server's other goroutines wait, sorted and without duplicates.
    fn other_positions(&self) -> Vec<String> {
        let first = self.chain[0];
        let mut positions = Vec::new();
        for wait in self.all {
            if wait.server == first.server && !std::ptr::eq(wait, first) {
                positions.extend(wait.stack().first().map(|position| plain(position)));
            }
        }
        positions.sort();
        positions.dedup();
        positions
    }

    fn last(&self) -> &'a Wait {
        self.chain[self.chain.len() - 1]
    }
}

/// Finds where the goroutine that once ran `stack` is now waiting. It is taken to be the server's first `idle`
/// goroutine that has a function in common with `stack`. The place is empty if there is none.
pub(crate) fn idle_place(idle: &[Wait], server: usize, stack: &[String], outline: &Outline) -> Place {
    let mut stacks = idle.iter().filter(|wait| wait.server == server).map(Wait::stack);
    let found = stacks.find(|waiting| outline.share_function(waiting, stack));
    Place::new(texts::idle_since(name(server)), found.unwrap_or_default())
}

impl Wait {
    pub(crate) fn stack(&self) -> &[String] {
        self.at.as_deref().unwrap_or_default()
    }

    /// How well a chain that starts here explains a deadlock. Higher is better, and the criteria are compared in order.
    /// `Snapshot` is preferred because it can be the reason why the lock's holder is stuck, as in the module's example.
    fn priority(&self) -> impl Ord + use<> {
        let waits_for_lock = self.what == Activity::Lock;
        let is_snapshot_call = self.name.ends_with("Snapshot");
        (waits_for_lock, is_snapshot_call, self.is_self)
    }

    /// Says who took the lock that this goroutine waits for, and where.
    fn describe_holder(&self, outline: &Outline) -> String {
        let locked_at = outline.describe(&self.locked_at);
        match self.holder.as_ref().map(|holder| holder.name.as_str()) {
            None | Some("") => texts::taken_by_goroutine(&locked_at),
            Some(function) => texts::taken_by_function(&locked_at, plain(function)),
        }
    }

    fn activity(&self, outline: &Outline) -> String {
        let what = match self.what {
            Activity::Ended => return texts::has_ended().to_owned(),
            Activity::Lock => texts::waits_for_lock(),
            Activity::Send => texts::waits_to_send(),
            Activity::Receive => texts::waits_to_receive(),
            Activity::Select => texts::waits_in_select(),
            Activity::Condition => texts::waits_for_condition(),
            Activity::Group => texts::waits_for_group(),
            Activity::Call => texts::waits_for_reply(),
            Activity::Sleep => texts::sleeps(),
        };
        texts::activity_at(what, outline.describe(self.stack()))
    }
}
