//! A broken guarantee as the page shows it: what broke, what led to it, and the usual cause.

use std::rc::Rc;

use playground_text::trace as words;
use raft_trace::describe::{blame, grouped, guarantee, headline, sentence};
use raft_trace::{History, Violation};

use super::event_id;
use crate::model::rules::rule_texts;
use crate::model::trace::{TraceCause, TraceViolation};

pub(super) fn broken(history: &History, names: &[Rc<str>], violation: &Violation, first: &Violation) -> TraceViolation {
    let [name, meaning] = guarantee(violation.guarantee);
    let step = |step: &raft_trace::Step| {
        let event = &history.events()[step.event as usize];
        TraceCause {
            event: event_id(step.event),
            at_us: event.at_us,
            what: sentence(history, names, step),
            line: words::line(&grouped(event.line.into())),
        }
    };
    TraceViolation {
        headline: headline(names, violation),
        is_consequence: violation.follows_from == Some(first.guarantee),
        name,
        meaning,
        steps: violation.steps().iter().map(step).collect(),
        usually: violation.rule.and_then(blame).map(words::usually),
        rule: violation.rule.map(|rule| (rule_texts(rule)[0].clone(), rule.id())),
    }
}
