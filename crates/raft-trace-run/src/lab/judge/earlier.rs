//! Finds what had already gone wrong before a failure whose cause is unknown.
//!
//! For example, a leader with a stale `matchIndex` commits an entry too early, and seconds later a server panics. The
//! run does not prove that one has led to the other, so the report shows the commit only as something that was seen.
//!
//! Only a broken guarantee counts. A mistake that breaks none can be a correct solution's habit, such as accepting
//! every heartbeat.

use raft_trace_check::{Guarantee, Violation, describe, diagnose};
use raft_trace_report::names;
use raft_trace_text::language::shown as localize;

use super::detectors::{Clues, prove};
use super::explanation::{EarlierViolation, Explanation};
use super::inquiry::Inquiry;
use crate::lab::solution::protocol::LabRun;

/// Picks one of the `broken` guarantees that came before everything that the `failure` already explains.
pub(super) fn find(inquiry: Inquiry<'_>, failure: &Explanation, broken: &[Violation]) -> Option<EarlierViolation> {
    if !inquiry.run.has_journal || !failure.is_cause_unknown() {
        return None;
    }
    let violation = broken
        .iter()
        .filter(|violation| failure.origin_event.is_none_or(|origin| violation.event < origin))
        .filter(|violation| is_certain(inquiry.run, violation.guarantee))
        // A term or a commit index that falls often does no harm, so it must not hide a damaged log.
        .min_by_key(|violation| (!violation.guarantee.is_about_logs(), violation.event))?;
    Some(explain(inquiry, violation))
}

/// Whether the trace can show this guarantee broken only if the solution has a bug.
fn is_certain(run: &LabRun, guarantee: Guarantee) -> bool {
    let guess = run.journal.guess();
    // The harness checks the guessed log throughout each run, but the guessed commit index only during the survey.
    let knows_log = run.has_summary && !run.summary.is_guess_wrong;
    match guarantee {
        // A second vote that can count would itself be the failure.
        Guarantee::OneVotePerTerm => false,
        Guarantee::ElectionSafety | Guarantee::TermsNeverFall => true,
        // No field of a TinyKV solution is guessed.
        _ if run.is_tinykv => true,
        Guarantee::LeaderAppendOnly | Guarantee::LogMatching => knows_log,
        // Without a guess, the trace calls an entry committed once it is applied.
        Guarantee::LeaderCompleteness | Guarantee::StateMachineSafety => {
            knows_log && (guess.commit.is_empty() || guess.has_usual_commit_name())
        }
        Guarantee::CommitsNeverFall => guess.has_usual_commit_name(),
    }
}

/// The checker's list of bugs that fit is left out, because a lab's report names a bug only with a proof.
fn explain(inquiry: Inquiry<'_>, violation: &Violation) -> EarlierViolation {
    let names = names(inquiry.history);
    let clues = Clues {
        violation: Some(violation),
        mistake: diagnose(inquiry.history, &names, violation, &[]).mistake,
        ..Clues::default()
    };
    let proof = prove(inquiry, &clues);

    let mut steps = Vec::from_iter(proof.as_ref().and_then(|proof| proof.evidence.clone()));
    let mut contradiction = violation.contradiction.clone();
    if let Some(mistake) = &clues.mistake {
        steps.push((inquiry.at_us(mistake.event), localize(&mistake.what)));
        // The mistake says more about its event than the step does.
        contradiction.retain(|step| step.event != mistake.event || step.event == violation.event);
    }
    for step in &contradiction {
        let what = describe::sentence(inquiry.history, &names, step);
        steps.push((inquiry.at_us(step.event), localize(&what)));
    }
    steps.sort_by_key(|&(at_us, _)| at_us);
    steps.dedup();

    let [guarantee_name, _meaning] = describe::guarantee(violation.guarantee);
    EarlierViolation {
        guarantee_name: localize(&guarantee_name),
        steps,
        proof,
    }
}
