//! The linearizability checker's state for one key: its open calls, and the explanations of the answers so far.
//!
//! A call is *open* from its start until it returns. An *explanation* is one way in which the calls could have been
//! ordered: it holds the key's current value and a state for each open call, in the same order as `Register::open`.
//! Throughout, `pos` is a call's position in both lists.
//!
//! Each answer keeps the explanations that can be extended to produce it. If none is left, the history is not
//! linearizable. For example, while `put(1)` is open on an empty key, a read may return nothing or 1. Once a read has
//! returned 1, the put has taken effect in every explanation, so a later read that returns nothing has none.

use std::sync::Arc;

use super::answers::{AnswerConstraints, Constraint, Value};
use super::call::OpenCall;
use super::explanation::{CallState, Explanation, remove_covered};
use super::search::{ExplanationSearch, TooManyExplanations};
use super::{Against, CallId, Linearizability};
use crate::client::Operation;
use crate::kv::{Answer, Write};

/// The result of checking an answer.
pub(super) enum CheckResult {
    /// At least one explanation is left.
    Explained,
    /// No explanation is left.
    Contradiction(Against),
    /// There are too many explanations, or the key is not being checked.
    Unknown,
}

/// A key and the calls on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Register {
    pub(super) key: Arc<str>,
    /// The open calls, in the order in which they started.
    pub(super) open: Vec<OpenCall>,
    /// All explanations, sorted. Empty while the key is not being checked.
    pub(super) explanations: Vec<Explanation>,
    /// What the answers so far say about the value.
    pub(super) answers: AnswerConstraints,
    /// Whether no other call was open when the latest one started.
    pub(super) latest_started_alone: bool,
}

impl Register {
    pub(super) fn new(key: Arc<str>) -> Register {
        Register {
            key,
            open: Vec::new(),
            explanations: vec![Explanation::of(None)],
            answers: AnswerConstraints::default(),
            latest_started_alone: false,
        }
    }

    /// Adds a value that the key can have before the first call.
    pub(super) fn allow_initial_value(&mut self, value: &Arc<str>) {
        let explanation = Explanation::of(Some(value.clone()));
        if let Err(position) = self.explanations.binary_search(&explanation) {
            self.explanations.insert(position, explanation);
        }
    }

    /// Opens a call. It could take effect at once, so each explanation records its current value as visible to the
    /// call.
    pub(super) fn called(&mut self, id: CallId, operation: &Operation) {
        self.latest_started_alone = self.open.is_empty();
        let call = OpenCall {
            id,
            operation: operation.clone(),
            answers: self.answers.clone(),
            rival: None,
            seen: None,
        };
        for explanation in &mut self.explanations {
            let mut state = CallState::default();
            state.see(&call.operation, &explanation.value);
            explanation.calls.push(state);
        }
        self.open.push(call);
    }

    /// Closes a call without an answer, if it is an open read of this key.
    pub(super) fn forget_read(&mut self, id: CallId) {
        let is_the_read = |call: &OpenCall| call.id == id && matches!(call.operation, Operation::Read { .. });
        let Some(pos) = self.open.iter().position(is_the_read) else {
            return;
        };
        self.open.remove(pos);
        for explanation in &mut self.explanations {
            explanation.calls.remove(pos);
        }
        self.explanations = remove_covered(std::mem::take(&mut self.explanations));
    }

    /// Checks the answer to an open call, and closes the call.
    pub(super) fn returned(&mut self, pos: usize, answer: &Answer) -> CheckResult {
        let was_checked = !self.explanations.is_empty();
        let explained = self.explain(pos, answer);
        let check = match &explained {
            Ok(explained) if !explained.is_empty() => CheckResult::Explained,
            Ok(_) if was_checked => CheckResult::Contradiction(self.find_contradicted(pos, answer)),
            Ok(_) | Err(TooManyExplanations) => CheckResult::Unknown,
        };

        // A contradiction or an exceeded limit leaves no explanations, which suspends the checks on this key.
        self.explanations = explained.unwrap_or_default();
        let call = self.open.remove(pos);
        self.record_in_open_calls(&call, answer);
        let Some(constraint) = call.operation.constraint_after(answer) else {
            return check;
        };

        // Checking can resume after a call that overlapped no other, because its answer reveals the current value.
        let was_alone = self.latest_started_alone && self.open.is_empty();
        if !was_checked
            && was_alone
            && let Constraint::Is(value) = &constraint
        {
            self.explanations = vec![Explanation::of(value.clone())];
        }
        self.answers.note(call.id, constraint);
        check
    }

    /// All explanations in which the call returns this answer, without that call and without redundant explanations.
    fn explain(&self, pos: usize, answer: &Answer) -> Result<Vec<Explanation>, TooManyExplanations> {
        let mut search = ExplanationSearch {
            open: &self.open,
            pos,
            steps: 0,
            found: Vec::new(),
        };
        for explanation in &self.explanations {
            search.extend(explanation, answer)?;
        }

        let mut found = search.found;
        for explanation in &mut found {
            explanation.calls.remove(pos);
        }
        let found = remove_covered(found);
        let mut calls = found.iter().flat_map(|explanation| &explanation.calls);
        let is_within_limits = found.len() <= Linearizability::EXPLANATIONS_MAX
            && calls.all(|state| state.seen_values.len() <= Linearizability::VALUES_MAX);
        if is_within_limits {
            Ok(found)
        } else {
            Err(TooManyExplanations)
        }
    }
}

/// Choosing the other call that the report of a wrong answer cites. None of this affects the verdict.
impl Register {
    /// What the answer contradicts, if no explanation is left.
    fn find_contradicted(&self, pos: usize, answer: &Answer) -> Against {
        let call = &self.open[pos];
        let Some(constraint) = call.operation.constraint_before(answer) else {
            return Against::Start;
        };
        // A put's answer says nothing about the previous value, so this write is a compare-and-set. The constraint is
        // `Is` if it reported success, and `IsNot` if it reported failure. Prefer a call that overlapped it.
        if let Operation::Write(_) = call.operation {
            let against = match &constraint {
                Constraint::Is(expected) => self.find_rival(pos, expected).map(Against::Rival),
                Constraint::IsNot(_) => self.find_witness(pos).map(Against::Seen),
            };
            if let Some(against) = against {
                return against;
            }
        }
        // Otherwise cite an answer from before the call started. `Start` means that no single answer conflicts.
        call.answers.against(&constraint).map_or(Against::Start, Against::Told)
    }

    /// The compare-and-set that replaced the expected value before this one could, if the key had that value.
    fn find_rival(&self, pos: usize, expected: &Value) -> Option<CallId> {
        let had_expected_value = |explanation: &&Explanation| explanation.calls[pos].seen_values.contains(expected);
        let explanation = self.explanations.iter().find(had_expected_value)?;
        if let Some(returned_rival) = self.open[pos].rival {
            return Some(returned_rival);
        }

        // The rival may have taken effect without having returned yet.
        for (other, state) in self.open.iter().zip(&explanation.calls) {
            if state.done && other.operation.expects(expected) {
                return Some(other.id);
            }
        }
        None
    }

    /// For a compare-and-set that reported failure: a call that saw its new value, which shows that it succeeded.
    fn find_witness(&self, pos: usize) -> Option<CallId> {
        let is_done = self.explanations.iter().any(|explanation| explanation.calls[pos].done);
        if is_done { self.open[pos].seen } else { None }
    }

    /// Lets each open compare-and-set remember a call that has just returned: as its `rival` if the call replaced the
    /// value that it expects, and in `seen` if the call saw the value that it writes.
    fn record_in_open_calls(&mut self, call: &OpenCall, answer: &Answer) {
        let constraint = call.operation.constraint_before(answer);
        let changes_value = constraint != call.operation.constraint_after(answer);
        let Some(Constraint::Is(before)) = constraint else {
            return;
        };
        for other in &mut self.open {
            if let Operation::Write(Write::CompareAndSet { expected, value, .. }) = &other.operation {
                if changes_value && *expected == before {
                    other.rival = Some(call.id);
                }
                if Some(value) == before.as_ref() {
                    other.seen = Some(call.id);
                }
            }
        }
    }
}
