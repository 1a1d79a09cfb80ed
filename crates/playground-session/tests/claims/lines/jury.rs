//! Holds lines against the oracle, and tests the checks with planted faults.
//!
//! Whenever a fact is true, each of its arguments is garbled in turn, and the check must reject at least one such fault
//! for each argument. It must also reject the unchanged fact at some other step.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use playground_text::{Arg, Text, beats, story};
use raft_sim::{Moment, Recording};

use super::{checks, facts, number};
use crate::claims::claim::{Claim, Kind};
use crate::claims::oracle::Oracle;

#[derive(Default)]
pub(super) struct Jury {
    /// The false and the missing lines, by what is wrong with them.
    faults: BTreeMap<String, Vec<String>>,
    /// For each kind that has been true, the arguments in which no planted fault has been caught.
    unproven: BTreeMap<Kind, BTreeSet<&'static str>>,
    /// The first true fact of each kind, until its check rejects it at another step.
    never_rejected: Vec<Claim>,
}

impl Jury {
    /// Replays a line's `span`, at whose start the oracle must be.
    pub(super) fn judge(
        &mut self,
        line: &Text,
        span: &Range<Moment>,
        oracle: &mut Oracle,
        recording: &Recording,
        title: &str,
    ) {
        let mut faults = number::faults(line);
        if line.name() == "time_passes" {
            let claimed_us = Claim::of(line).number("ms") * 1_000;
            if claimed_us.abs_diff(span.end.at.since_us(span.start.at)) > 500 {
                faults.push("the time is wrong".to_owned());
            }
        } else {
            let false_kinds = self.false_kinds(line, span.end, oracle, recording);
            faults.extend(false_kinds.iter().map(|(_, name)| format!("`{name}` is false")));
        }
        for fault in faults {
            let place = format!("“{line:?}” in {title}, at step {}", span.end.step);
            self.add_fault(fault, place);
        }
    }

    pub(super) fn add_fault(&mut self, fault: String, place: String) {
        self.faults.entry(fault).or_default().push(place);
    }

    fn false_kinds(&mut self, line: &Text, end: Moment, oracle: &mut Oracle, recording: &Recording) -> BTreeSet<Kind> {
        self.never_rejected.retain(|fact| checks::holds(oracle, fact));
        let mut unmet = facts::requirements(line);
        while oracle.now.world.steps() < end.step {
            oracle.advance(recording);
            unmet.retain_mut(|requirement| {
                for fact in requirement.facts.extract_if(.., |fact| checks::holds(oracle, fact)) {
                    requirement.needed = requirement.needed.saturating_sub(1);
                    self.plant_faults(&fact, oracle);
                }
                requirement.needed > 0
            });
        }
        unmet.iter().map(|requirement| requirement.facts[0].kind).collect()
    }

    fn plant_faults(&mut self, fact: &Claim, oracle: &Oracle) {
        let unproven = self.unproven.entry(fact.kind).or_insert_with(|| {
            self.never_rejected.push(fact.clone());
            fact.args.iter().map(|(name, _)| *name).collect()
        });
        unproven.retain(|name| checks::holds(oracle, &fact.with(name, garbled(fact.arg(name)))));
    }

    /// One message for each kind of fault, with a few of its lines.
    pub(super) fn failures(&self) -> Vec<String> {
        let message = |(fault, lines): (&String, &Vec<String>)| {
            let first = lines[..lines.len().min(3)].join("\n    ");
            format!("{fault} ({} times):\n    {first}", lines.len())
        };
        self.faults.iter().map(message).collect()
    }

    /// A message for each check that has not been seen both to accept and to reject.
    pub(super) fn idle_checks(&self) -> Vec<String> {
        let unproven = checks::all().filter_map(|(kind, _)| match self.unproven.get(&kind) {
            None => Some(format!("{kind:?} was never claimed")),
            Some(args) => (!args.is_empty()).then(|| format!("{kind:?} caught no fault in {args:?}")),
        });
        let always_true = self.never_rejected.iter();
        unproven
            .chain(always_true.map(|fact| format!("{:?} was never false", fact.kind)))
            .collect()
    }
}

/// Another value of the same sort.
fn garbled(arg: &Arg) -> Arg {
    match arg {
        Arg::Number(number) => (number % 3 + 1).into(),
        Arg::Text(text) if text.name() == "server" => story::server(Claim::of(text).number("server") % 3 + 1).into(),
        Arg::Text(text) if text.name() == "client" => beats::client(Claim::of(text).number("client") + 1).into(),
        Arg::Text(_) => beats::verbatim("x=0").into(),
        Arg::Word(_) => "x=0".into(),
        Arg::List(_) => unreachable!("a fact has no lists"),
    }
}
