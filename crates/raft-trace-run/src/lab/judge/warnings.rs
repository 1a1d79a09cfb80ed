//! Describes the mistakes that do not fail a run of a course's solution.
//!
//! They come from the trace, which can show a broken guarantee that the course's tests would not see, and from the test
//! harness, which leaves a `Note` about suspicious behavior. In a passing run they become warnings. In a failing run
//! they become asides, which get one line each above the failure.
//!
//! MIT's course does not prescribe where a solution keeps its log and commit index, so the harness *guesses* those
//! fields. A violation that rests on them is only as certain as the guess, and its headline says so. An `Inquiry` gives
//! access to the run's trace and to its *journal*, which records the line behind each write to a field.

use raft_trace_check::{Fact, Guarantee, Mistake, Violation};
use raft_trace_text::{lab_setup, lab_verdict as texts};

use super::explanation::Explanation;
use super::failures::{stalls, violations};
use super::inquiry::Inquiry;
use crate::finding::Warning;
use crate::lab::solution::notes::Note;
use crate::lab::solution::protocol::LabRun;
use crate::world::{Halt, PlayedRun};

/// Returns the warnings for a passing run: the `broken` guarantees, the harness's notes, and a flood of messages if one
/// has ended the run.
pub(super) fn all(inquiry: Inquiry<'_>, played: &PlayedRun, broken: &[Violation]) -> Vec<Warning> {
    let run = inquiry.run;
    let warning = |kind: &str, explanation: Explanation| Warning {
        kind: kind.to_owned(),
        summary: explanation.summary(run),
        text: explanation.text(run),
    };

    let mut warnings = Vec::new();
    for violation in broken {
        let is_root_cause = violation.follows_from.is_none();
        // The harness has compared the commands on applyCh and found them equal, whatever the guessed logs suggest.
        let is_disproved = violation.guarantee == Guarantee::StateMachineSafety;
        if is_root_cause && !is_disproved {
            let explanation = explain_violation(inquiry, violation, broken);
            warnings.push(warning(violation.guarantee.id(), explanation));
        }
    }
    for note in &run.summary.warnings {
        warnings.push(warning(&format!("{:?}", note.kind), explain_note(note, run)));
    }
    if let Some(Halt::Flood { server, text, .. }) = &played.halt {
        warnings.push(warning("flood", stalls::of_flood(inquiry, *server).headed_by(text)));
    }
    warnings
}

/// Lists the replaced packages and the other mistakes in a failing run, as newline-terminated lines.
pub(super) fn asides(inquiry: Inquiry<'_>, failure: &Explanation) -> String {
    let run = inquiry.run;
    let mut text = replacement_remark(&run.outline.replaced_folders);
    if let Some(remark) = run.outline.variables_remark() {
        text += &remark;
        text.push('\n');
    }
    if run.withholds_hints || !run.has_journal {
        return text;
    }

    if let Some(mistake) = inquiry.first_mistake(&|mistake| is_another_bug(inquiry, mistake, failure)) {
        text += &texts::also_found(violations::of_mistake(inquiry, mistake).summary(run));
    }
    for note in &run.summary.warnings {
        text += &texts::also_found(explain_note(note, run).summary(run));
    }
    if run.summary.is_guess_wrong {
        text += texts::guess_was_wrong();
    }
    text
}

/// Says that these packages of the course were replaced with ours, in case the student has edited them. We have no
/// originals to compare with, so the remark also appears if nothing was edited.
fn replacement_remark(folders: &[String]) -> String {
    if folders.is_empty() {
        return String::new();
    }
    // The remark names a replaced function as an example. Since 2025, the course's Persister is in `tester1`. Before
    // that, it was in the student's Raft package, which is not replaced.
    let has_tester = folders.iter().any(|folder| folder == "tester1");
    let example = if has_tester { "Persister.Save" } else { "ClientEnd.Call" };
    lab_setup::replaced_packages(folders.join(", "), example) + "\n"
}

/// Whether a mistake has a proven cause and line that differ from those in the failure's report. A bug usually shows
/// many times in a run, and should be reported only once.
fn is_another_bug(inquiry: Inquiry<'_>, mistake: &Mistake, failure: &Explanation) -> bool {
    let explanation = violations::of_mistake(inquiry, mistake.clone());
    let Some(proof) = explanation.proof() else { return false };
    failure
        .proof()
        .or_else(|| failure.earlier.as_ref()?.proof.as_ref())
        .is_none_or(|known| proof.cause != known.cause && !proof.line.is_at(&known.line))
}

/// Explains a violation under a headline that claims no more than is certain.
fn explain_violation(inquiry: Inquiry<'_>, violation: &Violation, broken: &[Violation]) -> Explanation {
    let explanation = violations::explain(inquiry, violation, broken);
    if let Some(headline) = mislabeled_vote_headline(inquiry, violation) {
        // The trace's steps would repeat the reply's false claim.
        return Explanation {
            headline,
            conclusion: explanation.conclusion,
            ..Explanation::default()
        };
    }

    let headline = match violation.guarantee {
        // Terms and votes are observed rather than guessed, so these need no caveat.
        Guarantee::OneVotePerTerm | Guarantee::TermsNeverFall => withdrawn_vote_headline(inquiry, violation),
        // No field of a TinyKV solution is guessed.
        _ if inquiry.run.is_tinykv => None,
        _ => Some(texts::if_guessed_right(&explanation.headline)),
    };
    Explanation {
        headline: headline.unwrap_or(explanation.headline),
        ..explanation
    }
}

/// Returns a headline if the violation comes from a vote reply with an outdated term. For example, a server that votes
/// in term 5 but puts term 4 in its reply seems to have voted twice in term 4.
fn mislabeled_vote_headline(inquiry: Inquiry<'_>, violation: &Violation) -> Option<String> {
    let vote = violation.contradiction.last()?;
    let Fact::Voted { term, .. } = vote.fact else {
        return None;
    };
    Some(texts::mislabeled_vote(
        inquiry.name(vote.event),
        inquiry.true_term(vote)?,
        term,
    ))
}

/// The headline for a candidate that has taken back its own vote and given it to another server.
fn withdrawn_vote_headline(inquiry: Inquiry<'_>, violation: &Violation) -> Option<String> {
    let history = inquiry.history;
    let [first, second] = violation.contradiction[..] else {
        return None;
    };
    let Fact::Voted {
        term,
        candidate: first_choice,
    } = first.fact
    else {
        return None;
    };
    let Fact::Voted {
        candidate: second_choice,
        ..
    } = second.fact
    else {
        return None;
    };

    // After a restart, the first vote was forgotten rather than withdrawn.
    if first_choice != first.server || inquiry.restarts_between(&first, &second) {
        return None;
    }
    Some(texts::withdrawn_vote(
        history.name(first.server),
        term,
        history.name(second_choice),
    ))
}

fn explain_note(note: &Note, run: &LabRun) -> Explanation {
    let (headline, place) = note.describe(&run.outline);
    Explanation {
        headline,
        places: vec![place],
        ..Explanation::default()
    }
}
