//! Lays out the verdict on a trace for a terminal.
//!
//! This is not part of `raft-trace-check`, because the page uses that crate and must not contain the command's texts.
//! Below, `texts` are those command-only strings. `words` are shared with the page, and `shown` formats them in the
//! user's language.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]

use std::rc::Rc;

use playground_text::{Text, trace as words};
use raft_trace_check::internal::{TestFailure, withhold_verdict};
use raft_trace_check::{Cause, History, Problem, Trace, Verdict, Violation, describe, diagnose, verdict};
use raft_trace_text::language::shown;
use raft_trace_text::report as texts;

/// The width of a step's description, in terminal columns.
const STEP_COLUMNS: usize = 60;
/// Where Unicode's CJK blocks begin. Characters from here on are counted as two columns.
const FIRST_WIDE_CHAR: char = '\u{2e80}';

/// The result of a check, formatted for a terminal.
#[derive(Debug, Default)]
pub struct Report {
    /// The report for a terminal.
    pub text: String,
    /// How many guarantees are broken, in all runs together.
    pub violations: usize,
    /// Whether a run records that its test has failed, as after a panic or a deadlock.
    pub has_failed_test: bool,
}

/// Checks all runs of a trace, and describes what is broken.
#[must_use]
pub fn report(trace: &Trace) -> Report {
    let mut lines = Vec::new();
    let mut violations = 0;
    let mut has_failed_test = false;
    let mut is_withheld = false;

    // Each run gets a heading, its violations, and the test's own failure if the trace records one.
    for (number, run) in (1..).zip(&trace.runs) {
        let summary = shown(&describe::summary(&run.history));
        let heading = match &run.name {
            Some(name) => format!("{}: {summary}", describe::short(name)),
            None if trace.runs.len() > 1 => format!("{}: {summary}", shown(&words::run_number(number))),
            None => summary,
        };
        lines.push(heading);
        // If the trace does not mark where this run starts, name the line that the reader has guessed.
        lines.extend(run.guessed_at.map(|line| indented(&describe::guessed_run(line))));

        let mut verdict = verdict(&run.history);
        violations += verdict.violations.len();
        // A failed test can forbid hints. Its verdict is then emptied, because it would explain the failure.
        is_withheld |= withhold_verdict(&run.history, &mut verdict);
        lines.extend(verdict_lines(&run.history, &verdict, |_| None));
        if let Some(TestFailure { event, headline }) = TestFailure::find(&run.history) {
            has_failed_test = true;
            let step = step_line(&run.history, event as usize, &describe::short(headline));
            lines.push(texts::test_failed(&step));
        }
    }

    if !trace.skipped.is_empty() {
        lines.push(texts::skipped().to_owned());
        lines.extend(trace.skipped.iter().map(|lines| indented(&describe::skipped(lines))));
    }

    // The last line is the verdict on the whole file.
    let last_line = if trace.runs.is_empty() {
        explain_empty_trace(trace)
    } else if is_withheld {
        texts::no_hints().to_owned()
    } else if violations > 0 {
        texts::broken_count(violations as u64)
    } else if has_failed_test {
        texts::failed_anyway().to_owned()
    } else if let Some(line) = trace.first_unread_line {
        texts::no_verdict(line)
    } else {
        shown(&describe::all_hold(&trace.skipped)) + texts::period()
    };
    lines.push(last_line);
    let text = lines.join("\n") + "\n";
    Report {
        text,
        violations,
        has_failed_test,
    }
}

/// Says why a trace has no runs: either its lines are in reverse order, or it has no events.
fn explain_empty_trace(trace: &Trace) -> String {
    if trace.skipped.iter().any(|lines| lines.problem == Problem::NewestFirst) {
        texts::nothing_checked().to_owned()
    } else {
        shown(&describe::no_events(texts::the_file())) + texts::see_help()
    }
}

/// Describes the guarantees that one run breaks. Where the trace can only guess at a violation's cause, `known_cause`
/// can name it.
pub fn describe_run(history: &History, known_cause: impl Fn(&Violation) -> Option<String>) -> String {
    let lines = verdict_lines(history, &verdict(history), known_cause);
    lines.join("\n").trim().to_owned()
}

/// Returns a paragraph for each violation that does not follow from another one. After those come the checker's doubts:
/// suspicious events that a gap in the trace could explain.
fn verdict_lines(
    history: &History,
    verdict: &Verdict,
    known_cause: impl Fn(&Violation) -> Option<String>,
) -> Vec<String> {
    let mut lines = Vec::new();
    let violations = &verdict.violations;
    for first in violations.iter().filter(|violation| violation.follows_from.is_none()) {
        add_violation(history, first, violations, known_cause(first), &mut lines);
    }
    lines.extend(verdict.doubts.iter().map(|doubt| indented(&describe::doubt(doubt))));
    lines
}

/// Adds a violation's paragraph: its headline, steps and cause, and the later violations that follow from it.
fn add_violation(
    history: &History,
    violation: &Violation,
    all_violations: &[Violation],
    known_cause: Option<String>,
    lines: &mut Vec<String>,
) {
    let names = names(history);
    let [guarantee, _] = describe::guarantee(violation.guarantee);
    let guarantee = shown(&guarantee);
    let headline = shown(&describe::headline(&names, violation));
    lines.extend([String::new(), texts::broken(&guarantee, &headline)]);

    let diagnosis = diagnose(history, &names, violation, all_violations);
    let steps = diagnosis.steps.iter();
    lines.extend(steps.map(|(event, what)| step_line(history, *event as usize, &shown(what))));
    let causes: Vec<String> = diagnosis.causes.iter().map(cause_text).collect();
    // A mistake that the trace itself shows takes precedence over the caller's cause, which in turn beats a guess.
    lines.extend(match known_cause {
        Some(cause) if !diagnosis.shows_mistake => conclusion(&[cause], true),
        _ => conclusion(&causes, diagnosis.shows_mistake),
    });

    for later in all_violations
        .iter()
        .filter(|other| other.follows_from == Some(violation.guarantee))
    {
        let [guarantee, _] = describe::guarantee(later.guarantee);
        let guarantee = shown(&guarantee);
        let headline = shown(&describe::headline(&names, later));
        let line = history.events()[later.event as usize].line;
        let label = indented(&words::consequences());
        lines.push(texts::consequence(&label, &guarantee, &headline, line));
    }
    lines.push(String::new());
}

/// Formats an event as one line: its time, what happened and its line in the trace.
pub fn step_line(history: &History, event: usize, what: &str) -> String {
    let event = &history.events()[event];
    let s = event.at_us / 1_000_000;
    let ms = event.at_us / 1_000 % 1_000;
    let wide_chars = what.chars().filter(|&char| char >= FIRST_WIDE_CHAR).count();
    let width = STEP_COLUMNS.saturating_sub(wide_chars);
    let line = texts::trace_line(event.line);
    format!("{s:>6}.{ms:03} s  {what:<width$}  {line}")
}

/// Formats a cause together with the ID of its rule, if it has one.
pub fn cause_text(cause: &Cause) -> String {
    let rule = cause.rule.map(|rule| texts::rule(rule.id()));
    shown(&cause.text) + &rule.unwrap_or_default()
}

/// Names the only cause, or lists the possible ones. A single cause is stated as a fact if the trace `shows_mistake`,
/// and otherwise as the usual explanation.
pub fn conclusion(causes: &[String], shows_mistake: bool) -> Option<String> {
    Some(match causes {
        [] => return None,
        [cause] if shows_mistake => indented(&words::the_cause(words::name(cause))),
        [cause] => indented(&words::usually(words::name(cause))),
        _ => texts::possible_causes(causes.join("\n    - ")),
    })
}

/// The servers' names. A bare number is prefixed with "server".
pub fn names(history: &History) -> Vec<Rc<str>> {
    let name = |name: &String| {
        if name.bytes().all(|byte| byte.is_ascii_digit()) {
            texts::numbered_server(name).into()
        } else {
            describe::short(name).into()
        }
    };
    history.servers().iter().map(name).collect()
}

fn indented(text: &Text) -> String {
    format!("  {}", shown(text))
}
