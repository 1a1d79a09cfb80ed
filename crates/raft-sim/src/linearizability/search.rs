//! The linearizability checker's search for the explanations of an answer.
//!
//! An *explanation* is one possible order of the calls so far: the key's value, and whether each open call has taken
//! effect (`done`). When a call returns, the search lets open writes take effect until the call's answer is justified.
//!
//! An open call has a *gap* if a put has taken effect since the call started. Another put could have taken effect just
//! before that one and been overwritten at once, so the search can insert it there in hindsight.

use super::Linearizability;
use super::answers::Value;
use super::call::OpenCall;
use super::explanation::Explanation;
use crate::client::Operation;
use crate::kv::{Answer, Write};

/// Examining this many values seen by open calls takes as long as examining one more explanation.
const VALUES_PER_STEP: usize = 16;

/// The search has exceeded one of its limits.
pub(super) struct TooManyExplanations;

/// Searches for all explanations in which a call returns a given answer.
pub(super) struct ExplanationSearch<'a> {
    pub(super) open: &'a [OpenCall],
    /// The position of the returning call among the open calls.
    pub(super) pos: usize,
    /// How many explanations have been examined.
    pub(super) steps: usize,
    /// The explanations in which the call has taken effect with its answer.
    pub(super) found: Vec<Explanation>,
}

impl ExplanationSearch<'_> {
    /// Finds the shortest extensions of an explanation in which the call returns this answer.
    pub(super) fn extend(&mut self, from: &Explanation, answer: &Answer) -> Result<(), TooManyExplanations> {
        let pos = self.pos;
        let state = &from.calls[pos];
        match (&self.open[pos].operation, answer) {
            (Operation::Write(_), Answer::Written) if state.done => self.add(from.clone()),
            (Operation::Write(write), Answer::Written) => {
                if state.gap && matches!(write, Write::Put { .. }) {
                    self.add(from.apply_in_gap(self.open, pos))?;
                }
                self.apply_until(from, &|explanation| explanation.calls[pos].done)
            }
            (Operation::Write(Write::CompareAndSet { expected, .. }), Answer::NotAsExpected) => {
                self.see_value(from, &|value| value != expected)
            }
            (Operation::Read { .. }, Answer::Value(value)) => self.see_value(from, &|seen| seen == value),
            // The answer does not fit the kind of call.
            _ => Ok(()),
        }
    }

    /// Finds extensions in which the call has seen a value that `fits` and left it unchanged.
    fn see_value(&mut self, from: &Explanation, fits: &dyn Fn(&Value) -> bool) -> Result<(), TooManyExplanations> {
        let state = &from.calls[self.pos];
        // A compare-and-set that has taken effect cannot also have failed.
        if state.done {
            return Ok(());
        }
        if state.seen_values.iter().any(fits) {
            return self.add(from.clone());
        }

        // The value may come from an open put that took effect in a gap and was overwritten at once.
        if state.gap {
            for (other, (call, other_state)) in self.open.iter().zip(&from.calls).enumerate() {
                if let Operation::Write(Write::Put { value, .. }) = &call.operation
                    && other_state.gap
                    && !other_state.done
                    && fits(&Some(value.clone()))
                {
                    self.add(from.apply_in_gap(self.open, other))?;
                }
            }
        }

        // The value may also come from open writes that take effect now.
        let pos = self.pos;
        self.apply_until(from, &|explanation| {
            !explanation.calls[pos].done && fits(&explanation.value)
        })
    }

    /// Lets open writes take effect, in every order that makes a difference, until `is_goal` is true.
    fn apply_until(
        &mut self,
        from: &Explanation,
        is_goal: &dyn Fn(&Explanation) -> bool,
    ) -> Result<(), TooManyExplanations> {
        // This list is kept sorted. It is usually short, and never longer than `STEPS_MAX`.
        let mut reached = Vec::new();
        let mut unexplored = vec![from.clone()];
        while let Some(explanation) = unexplored.pop() {
            if is_goal(&explanation) {
                self.add(explanation)?;
                continue;
            }
            for next in self.successors(&explanation, is_goal) {
                self.count(&next)?;
                if let Err(position) = reached.binary_search(&next) {
                    reached.insert(position, next.clone());
                    unexplored.push(next);
                }
            }
        }
        Ok(())
    }

    /// The explanations that result from one more open write. Puts are better applied in hindsight, so a put is
    /// considered only if it reaches the goal, or if a compare-and-set that needs its value follows immediately.
    fn successors(&self, from: &Explanation, is_goal: &dyn Fn(&Explanation) -> bool) -> Vec<Explanation> {
        let mut successors = Vec::new();
        let is_done = |pos: usize| from.calls[pos].done;
        for (pos, call) in self.open.iter().enumerate().filter(|&(pos, _)| !is_done(pos)) {
            match &call.operation {
                Operation::Write(Write::CompareAndSet { expected, .. }) if *expected == from.value => {
                    successors.push(from.apply(self.open, pos));
                }
                Operation::Write(Write::Put { .. }) => {
                    let put = from.apply(self.open, pos);
                    if is_goal(&put) {
                        successors.push(put);
                        continue;
                    }
                    let expects_put_value =
                        |&next: &usize| !put.calls[next].done && self.open[next].operation.expects(&put.value);
                    let next = (0..self.open.len()).filter(expects_put_value);
                    successors.extend(next.map(|next| put.apply(self.open, next)));
                }
                _ => (),
            }
        }
        successors
    }

    fn add(&mut self, explanation: Explanation) -> Result<(), TooManyExplanations> {
        self.count(&explanation)?;
        self.found.push(explanation);
        Ok(())
    }

    /// Counts an explanation toward the step limit. It costs more if its calls have seen many values.
    fn count(&mut self, explanation: &Explanation) -> Result<(), TooManyExplanations> {
        let seen: usize = explanation.calls.iter().map(|state| state.seen_values.len()).sum();
        self.steps += 1 + seen / VALUES_PER_STEP;
        if self.steps > Linearizability::STEPS_MAX {
            Err(TooManyExplanations)
        } else {
            Ok(())
        }
    }
}
