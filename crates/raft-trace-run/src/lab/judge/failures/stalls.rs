//! Explains why a student's cluster does not recover after the faults have ended.
//!
//! There is one entry point for each way of not recovering: [`of_deadlock`], [`of_misplaced_write`], [`of_flood`], and
//! [`explain`] for the general case. They draw on:
//!
//! - [`Stuck`]: the cluster's state when the run gave up waiting.
//! - [`Stall`]: what the trace shows. That can be a broken Raft rule (`mistake`), a suspicious event that keeps
//!   repeating (`evidence`), and a request and reply that keep repeating (`exchange`).
//! - The run's *journal* of assignments to the student's fields. A [`Write`] is such an assignment, with its stack.
//!
//! The resulting [`Explanation`] has `facts` (what the course's tests could see), `observations` (what else the run
//! shows) and `places` (the lines of code involved). Its conclusion is a proven cause if [`conclude`] finds one, or
//! else a [`BlindSpot`]: a kind of bug that the journal cannot show, such as code that should have run (`Omissions`).

use raft_trace_check::internal::{Reach, indexes};
use raft_trace_check::{Flight, Guarantee, Role, Violation};
use raft_trace_text::language::shown as localize;
use raft_trace_text::stalls as texts;

use super::{conclude, violations};
use crate::blame::Stall;
use crate::finding::timed;
use crate::lab::judge::cause::BlindSpot;
use crate::lab::judge::detectors::Clues;
use crate::lab::judge::explanation::{Conclusion, Explanation};
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::deadlock::{Deadlock, idle_place};
use crate::lab::solution::journal::{Field, Write};
use crate::lab::solution::notes::Note;
use crate::lab::solution::place::Place;
use crate::recovery::Stuck;
use crate::server::name;
use crate::stall::{Exchange, Suspect};

/// The newest entries may still be in flight, so an index may be this far behind without being stuck.
const ENTRIES_IN_FLIGHT: u8 = 2;

pub(in crate::lab::judge) fn of_deadlock(inquiry: Inquiry<'_>, deadlock: &Deadlock<'_>) -> Explanation {
    let clues = Clues {
        deadlock: Some(deadlock),
        ..Clues::default()
    };
    Explanation {
        headline: raft_trace_text::deadlock::headline(name(deadlock.server())),
        observations: deadlock.describe(&inquiry.run.outline),
        places: vec![deadlock.place()],
        conclusion: Some(conclude(inquiry, &clues, BlindSpot::Omissions)),
        ..Explanation::default()
    }
}

/// Explains client commands that are applied at other indexes than the student's `Start` method returned for them.
/// Points at the line where `Start` last changed the log.
pub(in crate::lab::judge) fn of_misplaced_write(inquiry: Inquiry<'_>, note: &Note) -> Explanation {
    let run = inquiry.run;
    let append = run
        .journal
        .all()
        .iter()
        .rfind(|write| write.is_log && is_in_start(inquiry, write));
    let (headline, _place) = note.describe(&run.outline);
    Explanation {
        headline,
        places: Vec::from_iter(append.map(Place::of_write)),
        conclusion: Some(Conclusion::Unknown(BlindSpot::LocalVariables)),
        ..Explanation::default()
    }
}

/// Whether the solution's `Start` method is on the write's stack.
fn is_in_start(inquiry: Inquiry<'_>, write: &Write) -> bool {
    let frames = inquiry.run.outline.frames(&write.stack);
    frames.iter().any(|frame| frame.function() == "Start")
}

/// Explains a cluster that makes no progress. `stuck` is `None` if the run ended in a flood of messages instead of
/// timing out. `broken` holds the trace's safety violations. The caller adds the headline.
///
/// Looks first for committed entries that are not applied, then for a committed entry that the leader has lost, and
/// otherwise reports whatever keeps repeating.
pub(in crate::lab::judge) fn explain(
    inquiry: Inquiry<'_>,
    stall: &Stall,
    stuck: Option<&Stuck>,
    broken: &[Violation],
) -> Explanation {
    if let Some(explanation) = stuck.and_then(|stuck| explain_unapplied_entries(inquiry, stuck)) {
        return explanation;
    }
    let explanation = match find_lost_commit(inquiry, stall, broken) {
        Some(violation) => violations::explain_origin(inquiry, violation, broken, &[]),
        None => explain_from_evidence(inquiry, stall, stuck),
    };
    let describe = |exchange: &Exchange| exchange.describe(inquiry.history, |reply| inquiry.format_fields(reply));
    Explanation {
        facts: stall.exchange.as_ref().map(describe).unwrap_or_default(),
        ..explanation
    }
}

/// Explains a server that never stops sending by pointing at the line that sent its last request.
pub(in crate::lab::judge) fn of_flood(inquiry: Inquiry<'_>, server: usize) -> Explanation {
    // Only replies have `accepts`.
    let is_request = |flight: &&Flight| {
        flight.message.from.is_some_and(|id| usize::from(id.0) == server) && flight.message.accepts.is_none()
    };
    let last = inquiry.history.messages().iter().rfind(is_request);
    Explanation {
        places: Vec::from_iter(last.map(|flight| inquiry.place_of_message(flight))),
        conclusion: Some(Conclusion::Unknown(BlindSpot::Omissions)),
        ..Explanation::default()
    }
}

/// Lists the suspicious events, and points at the code behind the missing election or the repeating exchange.
fn explain_from_evidence(inquiry: Inquiry<'_>, stall: &Stall, stuck: Option<&Stuck>) -> Explanation {
    let mut places = Vec::new();
    if stuck.is_some_and(|stuck| !stuck.has_leader) {
        places.extend(last_campaign_places(inquiry));
    }
    if let Some(exchange) = &stall.exchange {
        places.extend(exchange_places(inquiry, exchange));
    }

    let clues = Clues {
        mistake: stall.mistake.clone(),
        stall: Some(stall),
        ..Clues::default()
    };
    Explanation {
        observations: describe_observations(inquiry, stall, stuck),
        places,
        conclusion: Some(conclude(inquiry, &clues, BlindSpot::Omissions)),
        ..Explanation::default()
    }
}

/// The stall's suspicious events, one line each, in the order of time.
fn describe_observations(inquiry: Inquiry<'_>, stall: &Stall, stuck: Option<&Stuck>) -> String {
    let mut seen = Vec::new();
    if let Some(mistake) = &stall.mistake {
        seen.push((inquiry.at_us(mistake.event), localize(&mistake.what)));
    }
    if let Some(evidence) = &stall.evidence {
        seen.push((inquiry.at_us(evidence.event as u32), evidence.what.clone()));
    }
    if let Some(silent_from_us) = start_of_silence_us(inquiry, stuck) {
        seen.push((silent_from_us, texts::last_message().to_owned()));
    }

    seen.sort();
    let mut observations = timed(&seen);
    // If the timeouts do not seem random, add that all servers start at the same instant in this simulation.
    if stall.shows_only(Suspect::NotRandom).is_some() {
        observations += raft_trace_text::lab_verdict::simultaneous_start();
    }

    observations
}

/// The time of the last message, if a stuck cluster was silent for the second half of the run.
fn start_of_silence_us(inquiry: Inquiry<'_>, stuck: Option<&Stuck>) -> Option<u64> {
    let halfway_us = stuck?.at_us / 2;
    let last_message = inquiry.history.messages().last()?;
    let sent_us = inquiry.at_us(last_message.sent?);
    (sent_us < halfway_us).then_some(sent_us)
}

/// The lines behind a request and a reply that keep repeating, and the lines that last set the sender's `nextIndex` and
/// `matchIndex` for the receiver.
fn exchange_places(inquiry: Inquiry<'_>, exchange: &Exchange) -> Vec<Place> {
    let mut places = Vec::new();
    if let Some(reply) = &exchange.reply {
        places.push(inquiry.place_of_message(reply));
    }
    places.push(inquiry.place_of_message(&exchange.request));
    for kind in [Field::Next, Field::Match] {
        places.extend(last_progress_write(inquiry, &exchange.request, kind).map(Place::of_write));
    }
    places
}

/// The last write, before a request was sent, to the sender's nextIndex or matchIndex for the receiver.
fn last_progress_write<'a>(inquiry: Inquiry<'a>, request: &Flight, kind: Field) -> Option<&'a Write> {
    let journal = &inquiry.run.journal;
    let sender = request.message.from?.0.into();
    let receiver = request.message.to?.0.into();
    let mut writes = journal.before(sender, inquiry.at_us(request.sent?));
    writes.find(|write| write.kind == kind && journal.is_about(write, receiver))
}

/// Where a server last voted for itself, and where that goroutine has been waiting since.
fn last_campaign_places(inquiry: Inquiry<'_>) -> Vec<Place> {
    let run = inquiry.run;
    // A field's first value after a start is not a vote, even if it equals the server's ID.
    let is_own_vote =
        |write: &&Write| write.kind == Field::Vote && !write.is_first && write.new == run.journal.id(write.server);
    let Some(vote) = run.journal.all().iter().rfind(is_own_vote) else {
        return Vec::new();
    };
    vec![
        idle_place(&run.summary.idle, vote.server, &vote.stack, &run.outline),
        Place::new(texts::decided_to_campaign(name(vote.server)), &vote.stack),
    ]
}

/// The violation behind a follower that cannot catch up because it has committed an entry that the leader lacks. The
/// follower is right to keep that entry, so the bug is whatever let the two logs diverge.
fn find_lost_commit<'a>(inquiry: Inquiry<'_>, stall: &Stall, broken: &'a [Violation]) -> Option<&'a Violation> {
    let DivergentEntries { event, last } = find_divergent_entries(inquiry, stall)?;
    // The violation must have come first, and concern an index up to the last divergent one.
    let kinds = [Guarantee::LeaderCompleteness, Guarantee::StateMachineSafety];
    broken.iter().find(|violation| {
        kinds.contains(&violation.guarantee)
            && violation.event < event
            && indexes(violation).is_some_and(|range| *range.start() <= last)
    })
}

/// Entries that a follower has committed, and keeps although they differ from the leader's.
struct DivergentEntries {
    /// The event at which the follower seemed to break a rule.
    event: u32,
    /// The index of the last such entry that the follower had committed by then.
    last: u64,
}

/// Finds such entries in the stall's mistake, or else in a follower's acknowledgement of entries that do not match.
fn find_divergent_entries(inquiry: Inquiry<'_>, stall: &Stall) -> Option<DivergentEntries> {
    if let Some(mistake) = &stall.mistake {
        let Reach::Entries(affected) = &mistake.reach else {
            return None;
        };
        let event = mistake.event;
        let last = inquiry.state_before(event).commit?.min(*affected.end());
        return Some(DivergentEntries { event, last });
    }

    let event = stall.shows_only(Suspect::AcknowledgesTooMuch)?;
    // Acknowledging an entry beyond the commit index is a bug of its own.
    let acknowledged = inquiry.message_sent(event)?.message.index?;
    (acknowledged <= inquiry.state_before(event).commit?).then_some(DivergentEntries {
        event,
        last: acknowledged,
    })
}

/// Describes a lagging server that has committed the leader's whole log but has not applied it.
fn explain_unapplied_entries(inquiry: Inquiry<'_>, stuck: &Stuck) -> Option<Explanation> {
    let Inquiry { run, history, end_us } = inquiry;
    let server = stuck.lagging?;
    let end = history.state(history.events().len());
    let leader = end.servers().iter().find(|other| other.role == Role::Leader)?;
    let applied = run.journal.last(server, end_us, Field::Applied)?;
    let committed = run.journal.last(server, end_us, Field::Commit)?;

    let commit = end.servers().get(server)?.commit?;
    let is_commit_behind = commit + u64::from(ENTRIES_IN_FLIGHT) < leader.log.last_index();
    let is_applied_behind = applied.new + i64::from(ENTRIES_IN_FLIGHT) < committed.new;
    if is_commit_behind || !is_applied_behind {
        return None;
    }

    Some(Explanation {
        observations: texts::applied_stays(name(server), committed.new, &applied.field, applied.new),
        places: vec![
            idle_place(&run.summary.idle, server, &applied.stack, &run.outline),
            Place::of_write(applied),
            Place::of_write(committed),
        ],
        conclusion: Some(Conclusion::Unknown(BlindSpot::Omissions)),
        ..Explanation::default()
    })
}
