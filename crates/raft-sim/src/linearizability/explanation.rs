//! An *explanation* in the linearizability checker: a key's current value, and what its open calls have done.
//!
//! A call is *open* from its start until it returns, and takes effect at some unknown moment in between. The checker
//! keeps one explanation for each possibility that the answers so far allow. One explanation *covers* another if it
//! allows every future answer that the other does, in which case the other can be dropped.
//!
//! Suppose that `put 1`, `put 2` and a read are open, and `put 2` returns. `put 1` may still be pending, or it may have
//! taken effect just before `put 2` and been overwritten. One explanation stands for both cases: the value is 2, and
//! the other two calls have a *gap*, the moment just before `put 2`. If the read later returns 1, `apply_in_gap` places
//! `put 1` there in hindsight.

use super::answers::Value;
use super::call::OpenCall;
use crate::client::Operation;
use crate::kv::Write;

/// One possible explanation of all answers so far.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Explanation {
    /// The key's current value.
    pub(super) value: Value,
    /// What each open call has done, in the same order as the open calls.
    pub(super) calls: Vec<CallState>,
}

/// What an open call has done, in one explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CallState {
    /// Whether a write has taken effect. A compare-and-set takes effect if it succeeds.
    pub(super) done: bool,
    /// Whether any put has taken effect since this call started. If so, this call can be placed just before that put.
    pub(super) gap: bool,
    /// For a read: the values of the key since the call started, sorted. For a compare-and-set: the expected value
    /// and one other, if the key has had them. Empty for a put.
    pub(super) seen_values: Vec<Value>,
}

impl Explanation {
    /// The explanation in which the key has this value and no call is open.
    pub(super) fn of(value: Value) -> Explanation {
        let calls = Vec::new();
        Explanation { value, calls }
    }

    /// Extends the explanation by letting the write `open[pos]` take effect now.
    pub(super) fn apply(&self, open: &[OpenCall], pos: usize) -> Explanation {
        let mut next = self.clone();
        let Operation::Write(write) = &open[pos].operation else {
            return next;
        };
        next.value = Some(write.value().clone());
        next.calls[pos].done = true;
        for (call, state) in open.iter().zip(&mut next.calls) {
            state.gap |= matches!(write, Write::Put { .. });
            state.see(&call.operation, &next.value);
        }
        next
    }

    /// Extends the explanation by placing the put `open[pos]` in the latest gap. The key's current value stays the
    /// same, but the calls that were open at the time may have seen the put's value.
    ///
    /// An earlier gap would explain nothing more: a call that has been open since then was open in the latest gap too.
    pub(super) fn apply_in_gap(&self, open: &[OpenCall], pos: usize) -> Explanation {
        let mut next = self.clone();
        let Operation::Write(Write::Put { value, .. }) = &open[pos].operation else {
            return next;
        };
        let value = Some(value.clone());
        next.calls[pos].done = true;
        for (call, state) in open.iter().zip(&mut next.calls).filter(|(_, state)| state.gap) {
            state.see(&call.operation, &value);
        }
        next
    }

    /// Whether everything that can follow the other explanation can also follow this one.
    pub(super) fn covers(&self, other: &Explanation) -> bool {
        let calls = || self.calls.iter().zip(&other.calls);
        self.value == other.value
            && calls().all(|(state, other)| state.covers(other))
            && calls().all(|(state, other)| is_subset(&other.seen_values, &state.seen_values))
    }
}

impl CallState {
    /// Records that the key had this value while the call was open.
    pub(super) fn see(&mut self, operation: &Operation, value: &Value) {
        let is_new = match operation {
            // A read can return any value that it has seen.
            Operation::Read { .. } => !self.seen_values.contains(value),
            // A compare-and-set's answer depends only on whether the value was the expected one.
            Operation::Write(Write::CompareAndSet { expected, .. }) => {
                if value == expected {
                    !self.seen_values.contains(expected)
                } else {
                    self.seen_values.iter().all(|seen| seen == expected)
                }
            }
            // A put's answer does not depend on the value.
            Operation::Write(Write::Put { .. }) => return,
        };
        if is_new {
            let pos = self.seen_values.partition_point(|seen| seen < value);
            self.seen_values.insert(pos, value.clone());
        }
    }

    /// Whether this state allows everything that `other` does, apart from the values seen. A pending put with a gap
    /// covers a put that is done, because it can still be applied in hindsight.
    pub(super) fn covers(&self, other: &CallState) -> bool {
        if other.gap && !self.gap {
            return false;
        }
        // Reads and compare-and-sets see a value as soon as they start, so only a put has seen none.
        let is_put = self.seen_values.is_empty();
        let can_apply_in_gap = is_put && !self.done && self.gap;
        self.done == other.done || can_apply_in_gap
    }
}

/// Whether `these` are a subset of `those`. Both are sorted.
pub(super) fn is_subset(these: &[Value], those: &[Value]) -> bool {
    let mut those = those.iter();
    // Each `any` resumes where the previous one stopped, so this is a single pass over both lists.
    these.iter().all(|this| those.any(|that| this == that))
}

/// Removes the explanations that others cover, and sorts the rest.
pub(super) fn remove_covered(mut explanations: Vec<Explanation>) -> Vec<Explanation> {
    explanations.sort_unstable();
    explanations.dedup();
    let mut needed = Vec::new();
    // Only explanations with the same value can cover each other, and sorting has made them adjacent.
    for group in explanations.chunk_by(|one, next| one.value == next.value) {
        let is_needed = |this: &&Explanation| {
            let mut others = group.iter().filter(|other| !std::ptr::eq(*other, *this));
            !others.any(|other| other.covers(this))
        };
        needed.extend(group.iter().filter(is_needed).cloned());
    }
    needed
}
