//! The linearizability checker's search for the explanations of an answer.
//!
//! An *explanation* is one possible order of the calls so far: the key's value, and whether each open call has taken
//! effect (`done`). When a call returns, the search lets open writes take effect until the call's answer is justified.
//!
//! An open call has a *gap* if a put has taken effect since the call started. Another put could have taken effect just
//! before that one and been overwritten at once, so the search can insert it there in hindsight.
//!
//! For example, a read that returns 1 is justified in one of three ways:
//!
//! 1. The key has already had the value 1 while the read was open. Nothing has to change.
//! 2. An open `put 1` is inserted in a gap that it shares with the read. The key keeps its current value.
//! 3. Open writes take effect now and leave the value 1, such as `put 0` followed by a compare-and-set from 0 to 1.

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
    /// Finds the shortest extensions of an explanation in which the call returns this answer. Adds them to `found`.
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
                self.explain_observation(from, &|value| value != expected)
            }
            (Operation::Read { .. }, Answer::Value(value)) => self.explain_observation(from, &|seen| seen == value),
            // The answer does not fit the kind of call.
            _ => Ok(()),
        }
    }

    /// Explains a read or a failed compare-and-set: finds extensions in which the key had a value that `fits` the
    /// answer while the call was open.
    fn explain_observation(
        &mut self,
        from: &Explanation,
        fits: &dyn Fn(&Value) -> bool,
    ) -> Result<(), TooManyExplanations> {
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
        // A depth-first search. `reached` is a sorted list: it is usually short, and never longer than `STEPS_MAX`.
        let mut reached = Vec::new();
        let mut unexplored = vec![from.clone()];
        while let Some(explanation) = unexplored.pop() {
            if is_goal(&explanation) {
                self.add(explanation)?;
                continue;
            }
            for next in self.successors(&explanation, is_goal) {
                self.charge_steps(&next)?;
                if let Err(position) = reached.binary_search(&next) {
                    reached.insert(position, next.clone());
                    unexplored.push(next);
                }
            }
        }
        Ok(())
    }

    /// The explanations that result from letting one more open write take effect.
    ///
    /// A put whose value nothing needs yet is skipped, because it can still take effect later or in a gap. So a put is
    /// applied only if it reaches the goal, or together with a compare-and-set that expects its value.
    fn successors(&self, from: &Explanation, is_goal: &dyn Fn(&Explanation) -> bool) -> Vec<Explanation> {
        let mut successors = Vec::new();
        for (pos, call) in self.open.iter().enumerate() {
            if from.calls[pos].done {
                continue;
            }
            match &call.operation {
                Operation::Write(Write::CompareAndSet { expected, .. }) if *expected == from.value => {
                    successors.push(from.apply(self.open, pos));
                }
                Operation::Write(Write::Put { .. }) => {
                    let after_put = from.apply(self.open, pos);
                    if is_goal(&after_put) {
                        successors.push(after_put);
                        continue;
                    }
                    for (next_pos, next_call) in self.open.iter().enumerate() {
                        if !after_put.calls[next_pos].done && next_call.operation.expects(&after_put.value) {
                            successors.push(after_put.apply(self.open, next_pos));
                        }
                    }
                }
                _ => (),
            }
        }
        successors
    }

    fn add(&mut self, explanation: Explanation) -> Result<(), TooManyExplanations> {
        self.charge_steps(&explanation)?;
        self.found.push(explanation);
        Ok(())
    }

    /// Counts an explanation toward the step limit. It costs more if its calls have seen many values.
    fn charge_steps(&mut self, explanation: &Explanation) -> Result<(), TooManyExplanations> {
        let seen: usize = explanation.calls.iter().map(|state| state.seen_values.len()).sum();
        self.steps += 1 + seen / VALUES_PER_STEP;
        if self.steps > Linearizability::STEPS_MAX {
            Err(TooManyExplanations)
        } else {
            Ok(())
        }
    }
}
