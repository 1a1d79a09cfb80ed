//! Decides whether a run of a course's solution fails, and explains why.
//!
//! Students name their fields freely, so which fields hold a server's log and commit index can only be guessed.
//! Only what the course's tests can see makes a seed fail, and none of that depends on a guessed field. A broken rule
//! that does no harm is only a warning. The guesses are only used to draw the picture and to name causes.
//!
//! For its report, a failure is played once more with a journal of which line changes which field. `failures` says
//! what was seen and where. Only the `detectors` name a `cause`, and only for a line that the run shows breaking a
//! rule. Both look things up through an `inquiry`, and fill in an `explanation`.
//!
//! Three types recur. A `Harm` is a failure that the test harness has seen, such as a panic. `Clues` bundle all that is
//! known about one failure. An `Inquiry` answers questions about the whole run.

mod cause;
mod detectors;
mod explanation;
mod failures;
mod inquiry;
pub(crate) mod stricter;
mod warnings;

use raft_trace_check::{Change, Fact, Guarantee, History, Role, ServerId, Step, Violation, check};

use self::explanation::Explanation;
use self::failures::{harms, stalls, violations};
use self::inquiry::Inquiry;
use crate::blame::Stall;
use crate::finding::{Finding, Judged, Judgement, read};
use crate::recovery::stuck_headline;
use crate::server::Error;
use crate::solution::deadlock::Deadlock;
use crate::solution::protocol::LabRun;
use crate::world::{Halt, PlayedRun};

/// A failure of the whole cluster is noted on S1 in the trace.
const ANY_SERVER: usize = 0;

pub(crate) fn judge(played: &PlayedRun, run: &LabRun) -> Result<Judged, Error> {
    if let Some(Halt::Unusable(error)) = &played.halt {
        return Err(error.clone());
    }
    if let Some(error) = run.harm.as_ref().and_then(|harm| harm.as_error(&run.outline)) {
        return Err(error);
    }

    let trace = read(&played.trace);
    let empty = History::default();
    let history = trace.runs.first().map_or(&empty, |run| &run.history);
    let end_us = played.end_us;
    let inquiry = Inquiry { run, history, end_us };
    let broken = check(history);
    Ok(Judged {
        failure: failure(inquiry, played, &broken),
        warnings: warnings::all(inquiry, played, &broken),
    })
}

/// Looks for a harmful violation first, then for a harm that the test harness has reported, such as a panic, and then
/// at why the run has halted.
fn failure(inquiry: Inquiry<'_>, played: &PlayedRun, broken: &[Violation]) -> Option<Judgement> {
    let Inquiry { run, history, .. } = inquiry;
    let judgement = |finding, kind: &str, server, explanation: Explanation| Judgement {
        finding,
        kind: kind.to_owned(),
        at_us: played.end_us,
        text: explanation.text(run),
        asides: warnings::asides(inquiry, &explanation),
        noted_at: Some(server),
    };

    if let Some(violation) = broken.iter().find(|violation| is_harmful(inquiry, violation)) {
        let explanation = violations::explain(inquiry, violation, broken);
        let server = inquiry.server(violation.event);
        return Some(Judgement {
            at_us: inquiry.at_us(violation.event),
            ..judgement(Finding::Broken(violation.guarantee), "", server, explanation)
        });
    }
    if let Some(harm) = &run.harm {
        let explanation = harms::explain(inquiry, harm, broken);
        let kind = format!("{:?}", harm.kind);
        return Some(judgement(Finding::Stopped, &kind, harm.server, explanation));
    }

    match played.halt.as_ref()? {
        Halt::Stopped { server, text } => {
            let explanation = Explanation::default().headed_by(text);
            Some(judgement(Finding::Stopped, "", *server, explanation))
        }
        // Calls fail sooner here than in the course, which can multiply the retries of a solution that passes there.
        Halt::Flood { .. } if played.end_us <= played.healed_us => None,
        Halt::Flood { server, text, cause } => {
            let stall = Stall::of_flood(played, history);
            let explanation = match (cause, &stall.exchange) {
                (None, Some(_)) => stalls::explain(inquiry, &stall, None, broken),
                _ => stalls::of_flood(inquiry, *server),
            };
            Some(judgement(Finding::Flood, "", *server, explanation.headed_by(text)))
        }
        Halt::Stuck(stuck) => {
            if let Some(deadlock) = Deadlock::find(&run.summary.waits) {
                let explanation = stalls::of_deadlock(inquiry, &deadlock);
                return Some(judgement(
                    Finding::NoProgress,
                    "deadlock",
                    deadlock.server(),
                    explanation,
                ));
            }
            // Writes do get applied, but not at the indexes that `Start` returned, where a service would look.
            if let Some(note) = &run.summary.misplaced
                && stuck.has_leader
                && broken.is_empty()
            {
                let explanation = stalls::of_misplaced_write(inquiry, note);
                return Some(judgement(Finding::NoProgress, "misplaced", ANY_SERVER, explanation));
            }
            let stall = Stall::of(played, history, stuck);
            let hints = stalls::explain(inquiry, &stall, Some(stuck), broken);
            let explanation = hints.headed_by(&stuck_headline(stuck));
            Some(judgement(stuck.finding(), "", ANY_SERVER, explanation))
        }
        Halt::Harm | Halt::Unusable(_) => None,
    }
}

/// Whether the violation is two leaders in a term, or two votes that can both count. Neither depends on a guessed
/// field. A second vote is harmless if the voter has only given up its own candidacy, if it goes to a server that
/// has already won, or if it was really cast in a later term.
fn is_harmful(inquiry: Inquiry<'_>, violation: &Violation) -> bool {
    match (violation.guarantee, &violation.contradiction[..]) {
        (Guarantee::ElectionSafety, _) => true,
        (Guarantee::OneVotePerTerm, [first, second]) if inquiry.true_term(second).is_none() => {
            can_both_count(inquiry.history, first, second)
        }
        _ => false,
    }
}

/// Whether each of a server's two votes in one term can help to elect a leader.
fn can_both_count(history: &History, first: &Step, second: &Step) -> bool {
    let Fact::Voted {
        term,
        candidate: first_choice,
    } = first.fact
    else {
        return false;
    };
    let Fact::Voted {
        candidate: second_choice,
        ..
    } = second.fact
    else {
        return false;
    };

    let voter = first.server;
    let has_won = |candidate| has_won_before(history, candidate, term, second.event);
    let first_counts = first_choice != voter || has_won(voter);
    first_counts && second_choice != voter && !has_won(second_choice)
}

fn has_won_before(history: &History, candidate: ServerId, term: u64, end: u32) -> bool {
    (0..end as usize).any(|event| {
        let is_elected =
            history.events()[event].server == candidate && history.changes(event).contains(&Change::Role(Role::Leader));
        is_elected && history.state(event + 1).server(candidate).term == Some(term)
    })
}
