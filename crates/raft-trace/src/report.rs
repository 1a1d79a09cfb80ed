//! Lays out the verdict on a trace for a terminal, in English.

use std::rc::Rc;

use playground_text::{Lang, Text, trace as words};

use crate::{History, Problem, Trace, Violation, describe};

/// The result of a check, as a text.
#[derive(Debug, Default)]
pub struct Report {
    /// The report for a terminal, in English.
    pub text: String,
    /// How many guarantees are broken, in all runs together.
    pub violations: usize,
}

/// Checks all runs of a trace, and describes what is broken.
#[must_use]
pub fn report(trace: &Trace) -> Report {
    let (mut lines, mut violations) = (Vec::new(), 0);
    for (number, run) in (1..).zip(&trace.runs) {
        let summary = en(&describe::summary(&run.history));
        lines.push(match &run.name {
            Some(name) => format!("{}: {summary}", describe::plain(name)),
            None if trace.runs.len() > 1 => format!("{}: {summary}", en(&words::run_number(number))),
            None => summary,
        });
        lines.extend(run.guessed_at.map(|line| indented(&describe::guessed_run(line))));
        let verdict = crate::verdict(&run.history);
        violations += verdict.violations.len();
        for first in verdict.violations.iter().filter(|it| it.follows_from.is_none()) {
            add_violation(&run.history, first, &verdict.violations, &mut lines);
        }
        lines.extend(verdict.doubts.iter().map(|it| indented(&describe::doubt(it))));
    }
    if !trace.skipped.is_empty() {
        lines.push("Skipped or only partly read:".to_string());
        lines.extend(trace.skipped.iter().map(|it| indented(&describe::skipped(it))));
    }
    lines.push(match (trace.runs.len(), violations) {
        (0, _) if trace.skipped.iter().any(|it| it.problem == Problem::NewestFirst) => {
            "Nothing was checked.".to_string()
        }
        (0, _) => en(&describe::no_events("The file")) + "\n`raft-trace --help` lists the fields.",
        (_, 0) => en(&describe::all_hold(&trace.skipped)) + ".",
        (_, 1) => "1 guarantee is broken.".to_string(),
        (_, count) => format!("{count} guarantees are broken."),
    });
    let text = lines.join("\n") + "\n";
    Report { text, violations }
}

fn add_violation(history: &History, violation: &Violation, all: &[Violation], lines: &mut Vec<String>) {
    let names = names(history);
    let guarantee = en(&describe::guarantee(violation.guarantee)[0]);
    let headline = en(&describe::headline(&names, violation));
    lines.extend([String::new(), format!("{guarantee} is broken: {headline}")]);
    for step in violation.steps() {
        let event = &history.events()[step.event as usize];
        let (s, ms) = (event.at_us / 1_000_000, event.at_us / 1_000 % 1_000);
        let what = en(&describe::sentence(history, &names, &step));
        lines.push(format!("{s:>6}.{ms:03} s  {what:<60}  line {}", event.line));
    }
    if let Some(rule) = violation.rule {
        let usually = describe::blame(rule).map(|blame| indented(&words::usually(blame)));
        let usually = usually.unwrap_or_default();
        lines.push(format!("{} (rule {}).", usually.trim_end_matches('.'), rule.id()));
    }
    for later in all.iter().filter(|it| it.follows_from == Some(violation.guarantee)) {
        let guarantee = en(&describe::guarantee(later.guarantee)[0]);
        let headline = en(&describe::headline(&names, later));
        let line = history.events()[later.event as usize].line;
        let label = indented(&words::consequences());
        lines.push(format!("{label}: {guarantee}. {headline}, line {line}"));
    }
    lines.push(String::new());
}

/// The servers' names. A bare number is prefixed with "server".
fn names(history: &History) -> Vec<Rc<str>> {
    let name = |name: &String| match name.bytes().all(|byte| byte.is_ascii_digit()) {
        true => format!("server {name}").into(),
        false => describe::plain(name).into(),
    };
    history.servers().iter().map(name).collect()
}

fn en(text: &Text) -> String {
    text.text(Lang::En)
}

fn indented(text: &Text) -> String {
    format!("  {}", en(text))
}
