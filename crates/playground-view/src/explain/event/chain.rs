//! Follows an event's causes into the past.
//!
//! The simulator records at most one cause for each event, so the causes form a chain. It runs backward in time: each
//! event is followed by its cause.
//!
//! The recorded chain can mislead, because a heartbeat's cause is a timer and not the news that the heartbeat carries.
//! The chain is therefore rerouted in two cases:
//!
//! 1. A server learns of a commit or a new term. The chain continues at the commit, or at the candidacy that began the
//!    term. Both are *milestones*, the major events that the timeline keeps a list of.
//! 2. A leader commits an entry on a heartbeat's acknowledgment. The chain continues where the follower appended it.

use raft_core::{Index, NodeId, Reason, Term};
use raft_sim::{Event, EventId, EventKind, Milestone, MilestoneKind, Timeline};

use crate::explain::story::Narrator;

/// The maximum length of a chain of causes.
const EVENTS_MAX: usize = 200;

/// An event and its causes, latest first, rerouted as described above.
pub(super) fn chain(timeline: &Timeline, narrator: &Narrator, id: EventId) -> Vec<Event> {
    let mut chain = timeline.abridged_causes(id, EVENTS_MAX);
    if let Some(event) = chain.first()
        && let Some(origin) = underlying_milestone(timeline, event)
        && chain.iter().all(|cause| cause.step != origin.moment.step)
    {
        reroute(timeline, &mut chain, origin.event, origin.event);
    }
    if let Some(OvertakenEntry { heartbeat, appended }) = overtaken_entry(timeline, narrator, &chain) {
        reroute(timeline, &mut chain, heartbeat, appended);
    }
    chain
}

/// Keeps the events that are later than `cutoff`, and continues the chain with `new_cause` and its causes.
fn reroute(timeline: &Timeline, chain: &mut Vec<Event>, cutoff: EventId, new_cause: EventId) {
    chain.retain(|event| event.id > cutoff);
    let room = EVENTS_MAX.saturating_sub(chain.len());
    chain.extend(timeline.abridged_causes(new_cause, room));
}

/// An entry that was committed by a heartbeat's acknowledgment, which overtook the entry's own acknowledgment.
struct OvertakenEntry {
    /// The heartbeat's arrival at the follower.
    heartbeat: EventId,
    /// The real cause of the commit: the follower appending the entry.
    appended: EventId,
}

/// Checks whether the latest commit in `chain` came from a heartbeat's acknowledgment.
fn overtaken_entry(timeline: &Timeline, narrator: &Narrator, chain: &[Event]) -> Option<OvertakenEntry> {
    let (commit, index) = chain
        .iter()
        .find_map(|event| Some((event, committed_index(timeline, event)?)))?;

    // Walk back: the commit, the acknowledgment's arrival, its sending, and the arrival of the heartbeat.
    let cause = |effect: &Event| chain.iter().find(|event| Some(event.id) == effect.cause);
    let is_delivery = |event: &&Event| matches!(event.kind, EventKind::Delivered { .. });
    let acknowledgement = cause(commit).filter(is_delivery)?;
    let sent = cause(acknowledgement)?;
    let heartbeat = cause(sent).filter(is_delivery)?;

    // Search the narrator's list of notable events for the one in which that follower appended the entry.
    let mut lines = narrator.lines_between(0, sent.id.0).iter().rev();
    let append_line = lines.find(|line| match line.event.kind {
        EventKind::Because(Reason::EntriesAccepted { matched, appended, .. }) => {
            // The follower appended the entries after `matched - appended`, up to and including `matched`.
            line.event.server == sent.server && matched >= index && matched.0 < index.0 + appended
        }
        _ => false,
    })?;
    Some(OvertakenEntry {
        heartbeat: heartbeat.id,
        appended: append_line.event.id,
    })
}

/// The leader's new commit index, if the event is its decision to commit or an entry that it applied as a result.
fn committed_index(timeline: &Timeline, event: &Event) -> Option<Index> {
    let reason = match event.kind {
        EventKind::Because(reason) => reason,
        EventKind::Applied { .. } => timeline.reason(event.id)?,
        _ => return None,
    };
    match reason {
        Reason::MajorityMatched { index, .. } => Some(index),
        _ => None,
    }
}

/// The milestone that a server learned about in this event: an applied entry's commit, or the candidacy that began a
/// new term.
pub(super) fn underlying_milestone(timeline: &Timeline, event: &Event) -> Option<Milestone> {
    let milestones = timeline.milestones();
    let before = &milestones[..milestones.partition_point(|milestone| milestone.event < event.id)];
    let index = match (&event.kind, timeline.reason(event.id)?) {
        (EventKind::Applied { index, .. }, _) => *index,
        (_, Reason::CommitLearned { index, .. }) => index,
        (_, Reason::HigherTerm { from, theirs, .. }) => return candidacy_of_term(timeline, before, from, theirs),
        _ => return None,
    };
    // Take the first commit that includes the index, because a deposed leader may later learn of a lower commit index.
    let includes_index =
        |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Committed(committed) if committed >= index);
    before.iter().find(includes_index).copied()
}

/// Finds the candidacy that began `term`, starting from `informant`, a server that has reported that term.
///
/// The informant entered the term either as a candidate, which ends the search, or by hearing of it from another
/// server, which becomes the next informant. Each round searches only earlier milestones, so the loop ends.
fn candidacy_of_term(
    timeline: &Timeline,
    mut milestones: &[Milestone],
    mut informant: NodeId,
    term: Term,
) -> Option<Milestone> {
    loop {
        let position = milestones
            .iter()
            .position(|milestone| milestone.server == Some(informant) && enters_term(milestone, term))?;
        let entered = milestones[position];
        if matches!(entered.kind, MilestoneKind::BecameCandidate(_)) {
            return Some(entered);
        }
        let Some(Reason::HigherTerm { from, .. }) = timeline.reason(entered.event) else {
            return None;
        };
        milestones = &milestones[..position];
        informant = from;
    }
}

fn enters_term(milestone: &Milestone, term: Term) -> bool {
    match milestone.kind {
        MilestoneKind::BecameCandidate(entered) | MilestoneKind::BecameFollower(entered) => entered == term,
        _ => false,
    }
}
