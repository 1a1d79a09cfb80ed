//! Analyzes one run of a trace in small steps, and prepares what the viewer shows about the run as a whole.
//!
//! A *trace* is the event log of another Raft implementation, and can hold several runs. A *failure* of a run is either
//! a violation of one of Raft's guarantees, or something that only the recording test noticed, such as a panic. Both
//! are shown as a [`TraceViolation`]. Events are identified by their index in the run's history.
//!
//! There are two passes over the events. The first checks Raft's guarantees, and the second builds the overview for the
//! time slider. Call [`RunCheck::advance`] until it returns false, and then [`RunCheck::finish`].

use std::rc::Rc;

use playground_model::property::{Property, ViolationView};
use playground_model::trace::TraceViolation;
use playground_model::{Mark, MarkKind};
use playground_text::trace as words;
use raft_trace_check::internal::{TestFailure, withhold_verdict};
use raft_trace_check::{Checker, Guarantee, History, Run as TracedRun, Verdict, Violation, describe};

use super::overview::OverviewBuilder;
use super::{PreparedRun, broken, names};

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

    /// Turns the results of both passes into what the viewer shows. `number` is the run's position in the trace,
    /// counted from 1, and is used as the title if the run has no name.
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

        // A test can forbid hints. If it has failed, its violations are hidden, and no guarantee is listed as held.
        let mut verdict = checker.verdict(&history);
        let is_withheld = withhold_verdict(&history, &mut verdict);
        let Verdict { violations, doubts } = verdict;

        // At least 1, so that it is safe to divide by.
        let end_us = history.events().last().map_or(1, |event| event.at_us.max(1));
        let overview = overview_builder.finish(end_us);

        let (failures, failing_events): (Vec<_>, Vec<_>) =
            list_failures(&history, &names, &violations).into_iter().unzip();

        // The viewer's checklist has the failures first, and then the guarantees that held.
        let mut properties = Vec::new();
        for (failure, &event) in failures.iter().zip(&failing_events) {
            properties.push(violated_property(&history, failure, event));
        }
        if !is_withheld {
            properties.extend(held_guarantees(&violations).map(held_property));
        }

        let title = match run.name {
            Some(name) => words::name(&describe::short(&name)),
            None => words::run_number(number),
        };
        PreparedRun {
            title,
            guessed: run.guessed_at.map(describe::guessed_run),
            broken: failures.into(),
            doubts: doubts.iter().map(describe::doubt).collect(),
            properties: properties.into(),
            marks: with_failure_marks(&overview.marks, &history, &failing_events),
            failing_events,
            violations,
            overview,
            names,
            history,
        }
    }
}

/// The time slider's `marks`, plus one for each of the failing `events`.
fn with_failure_marks(marks: &[Mark], history: &History, events: &[u32]) -> Rc<[Mark]> {
    let violated = events.iter().map(|&event| Mark {
        at_us: history.events()[event as usize].at_us,
        // Servers count from 1, so this mark belongs to none of them.
        server: 0,
        kind: MarkKind::Violated,
    });
    marks.iter().copied().chain(violated).collect()
}

fn violated_property(history: &History, failure: &TraceViolation, event: u32) -> Property {
    Property {
        violation: Some(ViolationView {
            at_us: history.events()[event as usize].at_us,
            event: super::event_id(event),
            facts: failure.meaning.clone(),
            stall: None,
            answers: Rc::default(),
            without: Rc::default(),
        }),
        name: failure.name.clone(),
        meaning: failure.meaning.clone(),
    }
}

fn held_guarantees(violations: &[Violation]) -> impl Iterator<Item = Guarantee> {
    let has_held = move |guarantee: &Guarantee| violations.iter().all(|violation| violation.guarantee != *guarantee);
    Guarantee::ALL.iter().copied().filter(has_held)
}

fn held_property(guarantee: Guarantee) -> Property {
    let [name, meaning] = describe::guarantee(guarantee);
    Property {
        violation: None,
        name,
        meaning,
    }
}

/// Describes each failure and pairs it with its event. The failure that made the test fail comes first, as in the
/// test's own report. The others follow in order of time.
fn list_failures(history: &History, names: &[Rc<str>], violations: &[Violation]) -> Vec<(TraceViolation, u32)> {
    let mut failures = Vec::new();
    let mut listed: Vec<&Violation> = violations.iter().collect();
    if let Some(failure) = TestFailure::find(history) {
        match violations.iter().position(|violation| failure.is(violation, history)) {
            // The test failed on one of the violations, which moves to the front.
            Some(index) => listed[..=index].rotate_right(1),
            None => failures.push((broken::failed_test(failure), failure.event)),
        }
    }

    // If the list starts with a violation, those that follow from it are described as its consequences.
    let first_shown = match listed.first() {
        Some(first) if failures.is_empty() => Some(first.guarantee),
        _ => None,
    };
    for violation in listed {
        let description = broken::describe_violation(history, names, violation, violations, first_shown);
        failures.push((description, violation.event));
    }
    failures
}
