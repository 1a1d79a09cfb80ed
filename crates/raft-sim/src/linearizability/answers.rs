//! What the answers to clients reveal about a key's value. The linearizability checker uses these constraints to name
//! the earlier answer that a wrong answer contradicts.

use std::sync::Arc;

use super::CallId;
use crate::client::Operation;
use crate::kv::{Answer, Write};

/// A key's value, or `None` if the key does not exist.
pub(super) type Value = Option<Arc<str>>;

/// What an answer says about the value of the key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Constraint {
    Is(Value),
    IsNot(Value),
}

impl Constraint {
    pub(super) fn contradicts(&self, other: &Constraint) -> bool {
        match (self, other) {
            (Constraint::Is(this), Constraint::Is(other)) => this != other,
            (Constraint::Is(this), Constraint::IsNot(other)) | (Constraint::IsNot(this), Constraint::Is(other)) => {
                this == other
            }
            (Constraint::IsNot(_), Constraint::IsNot(_)) => false,
        }
    }
}

impl Operation {
    /// What an answer says about the value before the call took effect.
    pub(super) fn constraint_before(&self, answer: &Answer) -> Option<Constraint> {
        match (self, answer) {
            (Operation::Read { .. }, Answer::Value(value)) => Some(Constraint::Is(value.clone())),
            (Operation::Write(Write::CompareAndSet { expected, .. }), Answer::Written) => {
                Some(Constraint::Is(expected.clone()))
            }
            (Operation::Write(Write::CompareAndSet { expected, .. }), Answer::NotAsExpected) => {
                Some(Constraint::IsNot(expected.clone()))
            }
            _ => None,
        }
    }

    /// What an answer says about the value after the call took effect.
    pub(super) fn constraint_after(&self, answer: &Answer) -> Option<Constraint> {
        match (self, answer) {
            (Operation::Write(write), Answer::Written) => Some(Constraint::Is(Some(write.value().clone()))),
            _ => self.constraint_before(answer),
        }
    }

    /// Whether this is a compare-and-set that expects the value.
    pub(super) fn expects(&self, value: &Value) -> bool {
        matches!(self, Operation::Write(Write::CompareAndSet { expected, .. }) if expected == value)
    }
}

/// The constraints from the latest answers, latest first: at most two values that the key had, and one that it did not
/// have. Two different values are enough: at least one of them contradicts any other answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct AnswerConstraints(Vec<(CallId, Constraint)>);

impl AnswerConstraints {
    /// Adds the latest answer's constraint, and drops the oldest ones beyond two `Is` and one `IsNot`.
    pub(super) fn note(&mut self, call: CallId, constraint: Constraint) {
        self.0.retain(|(_, earlier)| *earlier != constraint);
        self.0.insert(0, (call, constraint));
        let mut is_count = 0;
        let mut is_not_count = 0;
        self.0.retain(|(_, constraint)| {
            let (count, limit) = match constraint {
                Constraint::Is(_) => (&mut is_count, 2),
                Constraint::IsNot(_) => (&mut is_not_count, 1),
            };
            *count += 1;
            *count <= limit
        });
    }

    /// The latest call whose answer contradicts `constraint`.
    pub(super) fn against(&self, constraint: &Constraint) -> Option<CallId> {
        let mut answers = self.0.iter();
        answers
            .find(|(_, answer)| answer.contradicts(constraint))
            .map(|&(call, _)| call)
    }
}
