//! Explains a broken guarantee, or a mistake in the trace.
//!
//! A violation comes with the trace's steps that have led to it. This module words those steps, finds the line of the
//! student's code behind each one (a `Place`), and asks the detectors for a proven cause. One violation can follow from
//! another, and the detectors then examine the earlier one.

use command_text::lab_code as texts;
use command_text::language::shown;
use raft_core::Rule;
use raft_trace_check::{Fact, Guarantee, Mistake, Step, Violation, describe, diagnose};
use raft_trace_report::names;

use super::conclude;
use crate::finding::timed;
use crate::lab_judge::cause::BlindSpot;
use crate::lab_judge::detectors::Clues;
use crate::lab_judge::explanation::{Conclusion, Explanation};
use crate::lab_judge::inquiry::Inquiry;
use crate::solution::journal::Field;
use crate::solution::place::Place;

/// The maximum number of steps shown before a violation.
const STEPS_MAX: usize = 5;

/// Explains a violation that the course's tests can see, or that is shown as a warning.
pub(in crate::lab_judge) fn explain(inquiry: Inquiry<'_>, violation: &Violation, broken: &[Violation]) -> Explanation {
    let names = names(inquiry.history);
    let sentence = |step: &Step| {
        let what = describe::sentence(inquiry.history, &names, step);
        (inquiry.at_us(step.event), shown(&what))
    };
    let facts: Vec<_> = violation.contradiction.iter().map(sentence).collect();

    // A violation about votes is explained on its own, even if it follows from an earlier one.
    let is_about_logs = violation.guarantee.is_about_logs();
    let violation = &Violation {
        follows_from: if is_about_logs { violation.follows_from } else { None },
        ..violation.clone()
    };
    let guarantee = shown(&describe::guarantee(violation.guarantee)[0]);
    Explanation {
        headline: command_text::report::broken(guarantee, shown(&describe::headline(&names, violation))),
        facts: timed(&facts),
        ..hints(inquiry, violation, broken, &facts)
    }
}

/// The hints for a violation, leaving out the `shown_steps`.
pub(super) fn hints(
    inquiry: Inquiry<'_>,
    violation: &Violation,
    broken: &[Violation],
    shown_steps: &[(u64, String)],
) -> Explanation {
    // A harmless second vote would be taken for the cause of whatever follows.
    let is_related =
        |other: &&Violation| other.guarantee != Guarantee::OneVotePerTerm || !violation.guarantee.is_about_logs();
    let related: Vec<Violation> = broken.iter().filter(is_related).cloned().collect();
    let root = related
        .iter()
        .find(|other| Some(other.guarantee) == violation.follows_from);
    let root = root.unwrap_or(violation);

    let diagnosis = diagnose(inquiry.history, &names(inquiry.history), violation, &related);
    let steps = diagnosis
        .steps
        .iter()
        .map(|(event, what)| (inquiry.at_us(*event), shown(what)))
        .filter(|step| !shown_steps.contains(step));
    let lead_up = describe_lead_up(&steps.collect::<Vec<_>>());

    let clues = Clues {
        violation: Some(root),
        mistake: diagnosis.mistake,
        ..Clues::default()
    };
    let mut conclusion = conclude(inquiry, &clues, blind_spot(inquiry, root));
    if let Conclusion::Unknown(BlindSpot::Conditions) = conclusion
        && let Some(step) = suspicious_step(inquiry, root)
    {
        conclusion = Conclusion::Suspicious(step);
    }

    let places = root.steps().into_iter().rev().take(STEPS_MAX);
    Explanation {
        observations: lead_up,
        places: places.filter_map(|step| place(inquiry, &step)).collect(),
        conclusion: Some(conclusion),
        ..Explanation::default()
    }
}

/// Lists the last few steps under a heading.
fn describe_lead_up(steps: &[(u64, String)]) -> String {
    if steps.is_empty() {
        return String::new();
    }
    texts::lead_up().to_owned() + &timed(&steps[steps.len().saturating_sub(STEPS_MAX)..])
}

/// Explains a mistake that is not tied to a violation.
pub(in crate::lab_judge) fn of_mistake(inquiry: Inquiry<'_>, mistake: Mistake) -> Explanation {
    let at_us = inquiry.at_us(mistake.event);
    let what = shown(&mistake.what);
    let clues = Clues {
        mistake: Some(mistake),
        ..Clues::default()
    };
    Explanation {
        observations: timed(&[(at_us, what.clone())]),
        headline: what,
        conclusion: Some(conclude(inquiry, &clues, BlindSpot::Conditions)),
        ..Explanation::default()
    }
}

/// Where a server removed the violation's entry, or acknowledged it without having it.
fn suspicious_step(inquiry: Inquiry<'_>, violation: &Violation) -> Option<Place> {
    let is_suspicious = |step: &Step| matches!(step.fact, Fact::Removed { .. } | Fact::AcknowledgedWithout { .. });
    let step = violation.steps().into_iter().find(is_suspicious)?;
    place(inquiry, &step).filter(|place| inquiry.run.has_journal && place.is_known(&inquiry.run.outline))
}

fn place(inquiry: Inquiry<'_>, step: &Step) -> Option<Place> {
    let event = step.event;
    Some(match step.fact {
        Fact::Voted { .. } => inquiry.place(inquiry.ballot(step)?),
        Fact::Elected { .. } | Fact::Lacks { .. } => {
            let write = inquiry.last_write(event, Field::Role)?;
            Place::new(texts::became_leader(inquiry.name(event)), &write.stack)
        }
        Fact::Committed { .. } | Fact::CommitFell { .. } => Place::of_write(inquiry.last_write(event, Field::Commit)?),
        Fact::TermFell { .. } => Place::of_write(inquiry.last_write(event, Field::Term)?),
        // A compaction is meant to remove entries, so show the write that has given the log its final shape.
        Fact::Removed { .. } | Fact::AcknowledgedWithout { .. } if inquiry.compacts(event) => {
            Place::of_write(inquiry.last_write(event, Field::Log)?)
        }
        Fact::Has { .. } | Fact::Removed { .. } => Place::of_write(inquiry.log_write(event)?),
        Fact::AcknowledgedWithout { .. } => inquiry.place(inquiry.message_sent(event)?),
        Fact::Counted { .. } | Fact::Restarted { .. } => return None,
    })
}

/// What the journal cannot show about this violation, for a report without a proven cause.
fn blind_spot(inquiry: Inquiry<'_>, violation: &Violation) -> BlindSpot {
    let (kind, name) = match (violation.rule, violation.guarantee) {
        (Some(Rule::PersistVote | Rule::PersistBeforeAcknowledge), _) => return BlindSpot::Restoring,
        (_, Guarantee::OneVotePerTerm) => (Field::Vote, "votedFor"),
        (_, Guarantee::ElectionSafety) => (Field::Role, "role"),
        (Some(Rule::Majority | Rule::HintIsNotMatch), _) => (Field::Match, "matchIndex"),
        _ => return BlindSpot::Conditions,
    };
    if inquiry.run.journal.knows(kind) {
        BlindSpot::Conditions
    } else {
        BlindSpot::Field(name)
    }
}
