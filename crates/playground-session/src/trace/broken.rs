//! A violated guarantee as the page shows it: which guarantee it was, what led to the violation, and its cause.

use std::rc::Rc;

use playground_model::rules::rule_texts;
use playground_model::trace::{TraceCause, TraceViolation};
use playground_text::{Text, trace as words};
use raft_trace_check::describe::{grouped, guarantee, headline, short};
use raft_trace_check::internal::TestFailure;
use raft_trace_check::{Fact, Guarantee, History, Violation, diagnose};

use super::event_id;

/// Describes one of a run's violations. `first_shown` is the guarantee that the page shows first; a violation that
/// follows from it is marked as a consequence.
pub(super) fn describe_violation(
    history: &History,
    names: &[Rc<str>],
    violation: &Violation,
    all_violations: &[Violation],
    first_shown: Option<Guarantee>,
) -> TraceViolation {
    let [name, meaning] = guarantee(violation.guarantee);
    let diagnosis = diagnose(history, names, violation, all_violations);
    let step = |(number, what): &(u32, Text)| {
        let event = &history.events()[*number as usize];
        TraceCause {
            event: event_id(*number),
            at_us: event.at_us,
            what: what.clone(),
            line: words::line(&grouped(event.line.into())),
        }
    };
    // Name a rule of Raft only if the diagnosis has found exactly one cause.
    let rule = match &diagnosis.causes[..] {
        [only] => only.rule,
        _ => None,
    };
    TraceViolation {
        headline: headline(names, violation),
        is_consequence: first_shown.is_some() && violation.follows_from == first_shown,
        name,
        meaning,
        steps: diagnosis.steps.iter().map(step).collect(),
        usually: diagnosis.conclusion(),
        rule: rule.map(|rule| (rule_texts(rule)[0].clone(), rule.id())),
    }
}

/// A failure such as a panic, which only the test has seen.
pub(super) fn failed_test(failure: TestFailure<'_>) -> TraceViolation {
    TraceViolation {
        headline: words::name(&short(failure.headline)),
        is_consequence: false,
        name: words::expectations(),
        meaning: words::test_failed(),
        steps: std::iter::empty().collect(),
        usually: None,
        rule: None,
    }
}

/// The log index that a violation is about, if it has happened in the last of the first `position` events.
pub(super) fn violated_index(violations: &[Violation], position: usize) -> Option<u64> {
    let current = violations
        .iter()
        .filter(|violation| violation.event as usize + 1 == position);
    current
        .filter_map(|violation| violation.contradiction.last())
        .find_map(|step| match step.fact {
            Fact::Has { index, .. } | Fact::Lacks { index } | Fact::Committed { index, .. } => Some(index),
            Fact::Removed { first, .. } => Some(first),
            _ => None,
        })
}
