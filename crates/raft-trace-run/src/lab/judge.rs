//! Decides whether a run of a student's Raft (a *solution* to a course's lab) has failed, and explains why.
//!
//! A run fails only for something that the course's own tests could see. In order of precedence, that is:
//!
//! 1. Two leaders in a term, or two votes of one server that can both count.
//! 2. A *harm*: a failure that the test harness has reported, such as a panic.
//! 3. A [`Halt`]: a server exits or floods the network, or the cluster does not recover after the faults.
//!
//! Any other broken rule is at most a warning. Students name their fields freely, so we can only guess which fields
//! hold the log and the commit index, and a wrong guess must not fail a correct solution. A real violation causes
//! visible harm in some seed, which the search provokes by cutting off the servers that have a prematurely committed
//! entry.
//!
//! For the report, a failed run is replayed with a journal of which line changes which field. `failures` describes
//! what happened, and `detectors` look for the line that caused it. Both query the run through an [`Inquiry`], and
//! their results make up an [`Explanation`]. If the cause stays unknown, `earlier` adds what had gone wrong before.

mod cause;
mod detectors;
mod earlier;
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
use crate::lab::solution::deadlock::Deadlock;
use crate::lab::solution::protocol::LabRun;
use crate::recovery::{Stuck, stuck_headline};
use crate::server::Error;
use crate::world::{Halt, PlayedRun};

/// A failure of the whole cluster is noted on S1 in the trace.
const ANY_SERVER: usize = 0;

/// A failure, before its report is worded.
struct Diagnosis {
    finding: Finding,
    /// Distinguishes failures that share a finding. Empty if the finding says enough.
    kind: String,
    /// The server on which the failure is noted in the trace.
    server: usize,
    explanation: Explanation,
}

impl Diagnosis {
    fn new(finding: Finding, server: usize, explanation: Explanation) -> Diagnosis {
        Diagnosis {
            finding,
            kind: String::new(),
            server,
            explanation,
        }
    }

    fn with_kind(self, kind: &str) -> Diagnosis {
        Diagnosis {
            kind: kind.to_owned(),
            ..self
        }
    }

    fn into_judgement(mut self, inquiry: Inquiry<'_>, broken: &[Violation], at_us: u64) -> Judgement {
        self.explanation.earlier = earlier::find(inquiry, &self.explanation, broken);
        Judgement {
            finding: self.finding,
            kind: self.kind,
            at_us,
            text: self.explanation.text(inquiry.run),
            asides: warnings::asides(inquiry, &self.explanation),
            noted_at: Some(self.server),
        }
    }
}

/// Returns the run's failure, if any, and its warnings. An `Error` means that the solution could not be tested.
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
        failure: find_failure(inquiry, played, &broken),
        warnings: warnings::all(inquiry, played, &broken),
    })
}

/// The failure with the highest precedence. `broken` holds all violations in the trace, including harmless ones.
fn find_failure(inquiry: Inquiry<'_>, played: &PlayedRun, broken: &[Violation]) -> Option<Judgement> {
    if let Some(violation) = broken.iter().find(|violation| is_harmful(inquiry, violation)) {
        let explanation = violations::explain(inquiry, violation, broken);
        let server = inquiry.server(violation.event);
        let diagnosis = Diagnosis::new(Finding::Broken(violation.guarantee), server, explanation);
        return Some(diagnosis.into_judgement(inquiry, broken, inquiry.at_us(violation.event)));
    }

    let diagnosis = if let Some(harm) = &inquiry.run.harm {
        let explanation = harms::explain(inquiry, harm, broken);
        Diagnosis::new(Finding::Stopped, harm.server, explanation).with_kind(&format!("{:?}", harm.kind))
    } else {
        diagnose_halt(inquiry, played, broken)?
    };
    Some(diagnosis.into_judgement(inquiry, broken, played.end_us))
}

fn diagnose_halt(inquiry: Inquiry<'_>, played: &PlayedRun, broken: &[Violation]) -> Option<Diagnosis> {
    match played.halt.as_ref()? {
        Halt::Stopped { server, text } => {
            let explanation = Explanation::default().headed_by(text);
            Some(Diagnosis::new(Finding::Stopped, *server, explanation))
        }
        // A flood is excused while the faults last. RPCs fail sooner here than in the course's tests, so a solution
        // that passes there can retry far more often here.
        Halt::Flood { .. } if played.end_us <= played.healed_us => None,
        Halt::Flood { server, text, cause } => {
            let stall = Stall::of_flood(played, inquiry.history);
            // If the cause is not known yet, a request and reply that keep repeating may reveal it.
            let explanation = if cause.is_none() && stall.exchange.is_some() {
                stalls::explain(inquiry, &stall, None, broken)
            } else {
                stalls::of_flood(inquiry, *server)
            };
            Some(Diagnosis::new(Finding::Flood, *server, explanation.headed_by(text)))
        }
        Halt::Stuck(stuck) => Some(diagnose_stuck_cluster(inquiry, played, stuck, broken)),
        // `find_failure` and `judge` have already handled these.
        Halt::Harm | Halt::Unusable(_) => None,
    }
}

/// Explains a cluster that has not recovered, trying the most specific reasons first.
fn diagnose_stuck_cluster(inquiry: Inquiry<'_>, played: &PlayedRun, stuck: &Stuck, broken: &[Violation]) -> Diagnosis {
    let summary = &inquiry.run.summary;
    if let Some(deadlock) = Deadlock::find(&summary.waits) {
        let explanation = stalls::of_deadlock(inquiry, &deadlock);
        return Diagnosis::new(Finding::NoProgress, deadlock.server(), explanation).with_kind("deadlock");
    }

    // Writes do get applied, but not at the indexes that the solution's `Start` returned, where a service would look.
    if let Some(note) = &summary.misplaced
        && stuck.has_leader
        && broken.is_empty()
    {
        let explanation = stalls::of_misplaced_write(inquiry, note);
        return Diagnosis::new(Finding::NoProgress, ANY_SERVER, explanation).with_kind("misplaced");
    }

    let stall = Stall::of(played, inquiry.history, stuck);
    let explanation = stalls::explain(inquiry, &stall, Some(stuck), broken).headed_by(&stuck_headline(stuck));
    Diagnosis::new(stuck.finding(), ANY_SERVER, explanation)
}

/// Whether the violation is two leaders in a term, or two votes that can both count. Neither depends on a guessed
/// field.
fn is_harmful(inquiry: Inquiry<'_>, violation: &Violation) -> bool {
    match (violation.guarantee, &violation.contradiction[..]) {
        (Guarantee::ElectionSafety, _) => true,
        // `true_term` is set if the second vote was really cast in a later term than its reply says.
        (Guarantee::OneVotePerTerm, [first, second]) if inquiry.true_term(second).is_none() => {
            can_both_count(inquiry.history, first, second)
        }
        _ => false,
    }
}

/// Whether each of a server's two votes in one term can help to elect a leader. A first vote for itself does not count
/// unless the server has won, because it has given up its candidacy. A second vote does not count if it goes to the
/// voter itself or to a server that has already won.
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

/// Whether `candidate` became the leader of `term` before the event at position `end`.
fn has_won_before(history: &History, candidate: ServerId, term: u64, end: u32) -> bool {
    (0..end as usize).any(|event| {
        let is_elected =
            history.events()[event].server == candidate && history.changes(event).contains(&Change::Role(Role::Leader));
        is_elected && history.state(event + 1).server(candidate).term == Some(term)
    })
}
