//! Analyzes one run of a trace in small steps, and prepares what the viewer shows about the run as a whole.
//!
//! There are two passes over the events. The first checks Raft's guarantees, and the second builds the overview for the
//! time slider. Call [`RunCheck::advance`] until it returns false, and then [`RunCheck::finish`].

use std::rc::Rc;

use playground_text::trace as words;
use raft_trace_check::internal::{TestFailure, withhold_verdict};
use raft_trace_check::{Checker, Guarantee, History, Run as TracedRun, Verdict, Violation, describe};

use super::overview::OverviewBuilder;
use super::{PreparedRun, broken, names};
use crate::model::property::{Property, ViolationView};
use crate::model::trace::TraceViolation;
use crate::model::{Mark, MarkKind};

/// The check of a run whose history is complete.
pub(super) struct RunCheck {
    run: TracedRun,
    history: Rc<History>,
    checker: Checker,
    overview_builder: OverviewBuilder,
    are_guarantees_checked: bool,
}

impl RunCheck {
    pub(super) fn new(mut run: TracedRun) -> Box<RunCheck> {
        let history = Rc::new(std::mem::take(&mut run.history));
        Box::new(RunCheck {
            checker: Checker::new(&history),
            overview_builder: OverviewBuilder::new(&history),
            are_guarantees_checked: false,
            history,
            run,
        })
    }

    /// Processes at most `events_max` events of the current pass. Returns whether there is more to do.
    pub(super) fn advance(&mut self, events_max: usize) -> bool {
        if !self.are_guarantees_checked {
            self.are_guarantees_checked = !self.checker.advance(&self.history, events_max);
            return true;
        }
        self.overview_builder.advance(&self.history, events_max)
    }

    /// `number` counts from 1, and names the run if the trace does not.
    pub(super) fn finish(self, number: u64) -> PreparedRun {
        let RunCheck {
            run,
            history,
            checker,
            overview_builder,
            ..
        } = self;
        let names = names::short(history.servers());
        let names: Vec<Rc<str>> = names.iter().map(|name| describe::plain(name).into()).collect();
        let mut verdict = checker.verdict(&history);
        let is_withheld = withhold_verdict(&history, &mut verdict);
        let Verdict { violations, doubts } = verdict;
        let end_us = history.events().last().map_or(1, |event| event.at_us.max(1));
        let overview = overview_builder.finish(end_us);

        let (broken, failing_events): (Vec<_>, Vec<_>) =
            list_failures(&history, &names, &violations).into_iter().unzip();
        let violated = broken
            .iter()
            .zip(&failing_events)
            .map(|(broken, &event)| violated_property(&history, broken, event));
        let holds = |guarantee: &&Guarantee| {
            !is_withheld && violations.iter().all(|violation| violation.guarantee != **guarantee)
        };
        let held = Guarantee::ALL.iter().filter(holds).copied().map(held_property);
        let properties = violated.chain(held).collect();

        PreparedRun {
            title: run.name.map_or_else(
                || words::run_number(number),
                |name| words::name(&describe::short(&name)),
            ),
            guessed: run.guessed_at.map(describe::guessed_run),
            broken: broken.into(),
            doubts: doubts.iter().map(describe::doubt).collect(),
            properties,
            marks: with_violations(&overview.marks, &history, &failing_events),
            failing_events,
            violations,
            overview,
            names,
            history,
        }
    }
}

/// A run's marks, plus one for each violation.
fn with_violations(marks: &[Mark], history: &History, events: &[u32]) -> Rc<[Mark]> {
    let violated = events.iter().map(|&event| Mark {
        at_us: history.events()[event as usize].at_us,
        // Servers count from 1, so this mark belongs to none of them.
        server: 0,
        kind: MarkKind::Violated,
    });
    marks.iter().copied().chain(violated).collect()
}

fn violated_property(history: &History, broken: &TraceViolation, event: u32) -> Property {
    Property {
        violation: Some(ViolationView {
            at_us: history.events()[event as usize].at_us,
            event: super::event_id(event),
            facts: broken.meaning.clone(),
            answers: Rc::default(),
            without: Rc::default(),
        }),
        name: broken.name.clone(),
        meaning: broken.meaning.clone(),
    }
}

fn held_property(guarantee: Guarantee) -> Property {
    let [name, meaning] = describe::guarantee(guarantee);
    Property {
        violation: None,
        name,
        meaning,
    }
}

/// Each failure with its event. What has failed the test comes first, as in the test's own report. The rest is in
/// order of time.
fn list_failures(history: &History, names: &[Rc<str>], violations: &[Violation]) -> Vec<(TraceViolation, u32)> {
    let mut failures = Vec::new();
    let mut listed: Vec<&Violation> = violations.iter().collect();
    if let Some(failure) = TestFailure::find(history) {
        match violations.iter().position(|violation| failure.is(violation, history)) {
            // Move that violation to the front.
            Some(index) => listed[..=index].rotate_right(1),
            None => failures.push((broken::failed_test(failure), failure.event)),
        }
    }

    let first_shown = match listed.first() {
        Some(first) if failures.is_empty() => Some(first.guarantee),
        _ => None,
    };
    for violation in listed {
        let broken = broken::describe_violation(history, names, violation, violations, first_shown);
        failures.push((broken, violation.event));
    }
    failures
}
