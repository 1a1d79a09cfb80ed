//! Explains a broken guarantee, or a mistake in the trace.
//!
//! A violation comes with the trace's steps that have led to it. This module words those steps, finds the line of the
//! student's code behind each one (a `Place`), and asks the detectors for a proven cause. One violation can follow from
//! another, and the detectors then examine the earlier one.
//!
//! A *violation* is a broken guarantee, such as two leaders in one term. A *mistake* is a single wrong action that the
//! trace shows, whether or not it has broken a guarantee. An [`Inquiry`] answers questions about the failed run from
//! its trace and its *journal*, which lists each write to the solution's fields. A *detector* looks there for proof of
//! a known bug.

use raft_core::Rule;
use raft_trace_check::{Diagnosis, Fact, Guarantee, Mistake, Step, Violation, describe, diagnose};
use raft_trace_report::names;
use raft_trace_text::lab_code as texts;
use raft_trace_text::language::shown as localize;

use super::conclude;
use crate::finding::timed;
use crate::lab::judge::cause::BlindSpot;
use crate::lab::judge::detectors::Clues;
use crate::lab::judge::explanation::{Conclusion, Explanation};
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::journal::Field;
use crate::lab::solution::place::Place;

/// The maximum number of steps shown before a violation.
const STEPS_MAX: usize = 5;

/// Explains a violation that the course's tests can see, or that is shown as a warning.
pub(in crate::lab::judge) fn explain(
    inquiry: Inquiry<'_>,
    violation: &Violation,
    all_violations: &[Violation],
) -> Explanation {
    let names = names(inquiry.history);
    let time_and_sentence = |step: &Step| {
        let what = describe::sentence(inquiry.history, &names, step);
        (inquiry.at_us(step.event), localize(&what))
    };
    let contradiction: Vec<_> = violation.contradiction.iter().map(time_and_sentence).collect();

    // Only a violation about logs is traced back to an earlier one. Any other is explained on its own.
    let is_about_logs = violation.guarantee.is_about_logs();
    let violation = &Violation {
        follows_from: if is_about_logs { violation.follows_from } else { None },
        ..violation.clone()
    };
    let [guarantee_name, _meaning] = describe::guarantee(violation.guarantee);
    let what_happened = describe::headline(&names, violation);
    Explanation {
        headline: raft_trace_text::report::broken(localize(&guarantee_name), localize(&what_happened)),
        facts: timed(&contradiction),
        ..explain_origin(inquiry, violation, all_violations, &contradiction)
    }
}

/// Explains how a violation came about: the steps before it, their lines of code and the cause. The report already has
/// the `listed_steps` (each a time in microseconds and a sentence), so they are left out.
pub(super) fn explain_origin(
    inquiry: Inquiry<'_>,
    violation: &Violation,
    all_violations: &[Violation],
    listed_steps: &[(u64, String)],
) -> Explanation {
    let related = related_violations(violation, all_violations);
    // Look for the bug in the violation that this one follows from, if there is one.
    let root = related
        .iter()
        .find(|other| Some(other.guarantee) == violation.follows_from)
        .unwrap_or(violation);
    let diagnosis = diagnose(inquiry.history, &names(inquiry.history), violation, &related);

    let last_steps = root.steps().into_iter().rev().take(STEPS_MAX);
    Explanation {
        observations: describe_lead_up(inquiry, &diagnosis, listed_steps),
        conclusion: Some(find_cause(inquiry, root, diagnosis.mistake)),
        origin_event: Some(root.event),
        places: last_steps.filter_map(|step| place_of_step(inquiry, &step)).collect(),
        ..Explanation::default()
    }
}

/// The violations that may have led to this one. For a violation about logs, that excludes a second vote, which would
/// be taken for the cause even if it was harmless.
fn related_violations(violation: &Violation, all_violations: &[Violation]) -> Vec<Violation> {
    let mut related = all_violations.to_vec();
    if violation.guarantee.is_about_logs() {
        related.retain(|other| other.guarantee != Guarantee::OneVotePerTerm);
    }
    related
}

/// Asks the detectors for a proof. Without one, a suspicious step is more useful than the general remark that the run
/// does not show which conditions the code checks.
fn find_cause(inquiry: Inquiry<'_>, violation: &Violation, mistake: Option<Mistake>) -> Conclusion {
    let clues = Clues {
        violation: Some(violation),
        mistake,
        ..Clues::default()
    };
    let conclusion = conclude(inquiry, &clues, blind_spot(inquiry, violation));
    if let Conclusion::Unknown(BlindSpot::Conditions) = conclusion
        && let Some(step) = suspicious_step(inquiry, violation)
    {
        return Conclusion::Suspicious(step);
    }
    conclusion
}

/// Lists the diagnosis's last few steps under a heading, except for the `listed_steps`.
fn describe_lead_up(inquiry: Inquiry<'_>, diagnosis: &Diagnosis, listed_steps: &[(u64, String)]) -> String {
    let mut steps = Vec::new();
    for (event, what) in &diagnosis.steps {
        let step = (inquiry.at_us(*event), localize(what));
        if !listed_steps.contains(&step) {
            steps.push(step);
        }
    }
    if steps.is_empty() {
        return String::new();
    }
    let first_shown = steps.len().saturating_sub(STEPS_MAX);
    texts::lead_up().to_owned() + &timed(&steps[first_shown..])
}

/// Explains a mistake that is not tied to a violation.
pub(in crate::lab::judge) fn of_mistake(inquiry: Inquiry<'_>, mistake: Mistake) -> Explanation {
    let at_us = inquiry.at_us(mistake.event);
    let what = localize(&mistake.what);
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
    let place = place_of_step(inquiry, &step)?;
    let can_show_line = inquiry.run.has_journal && place.is_known(&inquiry.run.outline);
    can_show_line.then_some(place)
}

/// The line of the student's code behind a step, if the run shows it.
fn place_of_step(inquiry: Inquiry<'_>, step: &Step) -> Option<Place> {
    let event = step.event;
    Some(match step.fact {
        Fact::Voted { .. } => inquiry.place_of_message(inquiry.vote_message(step)?),
        Fact::Elected { .. } | Fact::Lacks { .. } => {
            let write = inquiry.last_write(event, Field::Role)?;
            Place::new(texts::became_leader(inquiry.name(event)), &write.stack)
        }
        Fact::Committed { .. } | Fact::CommitFell { .. } => Place::of_write(inquiry.last_write(event, Field::Commit)?),
        Fact::TermFell { .. } => Place::of_write(inquiry.last_write(event, Field::Term)?),
        // A compaction is meant to remove entries, so show the write that has given the log its final shape.
        Fact::Removed { .. } | Fact::AcknowledgedWithout { .. } if inquiry.takes_own_snapshot(event) => {
            Place::of_write(inquiry.last_write(event, Field::Log)?)
        }
        Fact::Has { .. } | Fact::Removed { .. } => Place::of_write(inquiry.log_write(event)?),
        Fact::AcknowledgedWithout { .. } => inquiry.place_of_message(inquiry.message_sent(event)?),
        Fact::Counted { .. } | Fact::Restarted { .. } => return None,
    })
}

/// What the journal cannot show about this violation, for a report without a proven cause.
fn blind_spot(inquiry: Inquiry<'_>, violation: &Violation) -> BlindSpot {
    // Find the field that would show the bug. If the journal has recognized that field, all that remains hidden is
    // which conditions the code checks.
    let (field, name_in_paper) = match (violation.rule, violation.guarantee) {
        (Some(Rule::PersistVote | Rule::PersistBeforeAcknowledge), _) => return BlindSpot::Restoring,
        (_, Guarantee::OneVotePerTerm) => (Field::Vote, "votedFor"),
        (_, Guarantee::ElectionSafety) => (Field::Role, "role"),
        (Some(Rule::Majority | Rule::HintIsNotMatch), _) => (Field::Match, "matchIndex"),
        _ => return BlindSpot::Conditions,
    };
    if inquiry.run.journal.knows(field) {
        BlindSpot::Conditions
    } else {
        BlindSpot::Field(name_in_paper)
    }
}
