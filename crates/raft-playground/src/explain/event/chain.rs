//! Follows an event's causes into the past.
//!
//! The simulator records at most one cause for each event, so the causes form a chain. It runs backward in time: each
//! event is followed by its cause.
//!
//! The recorded chain can mislead. If a follower learns of a commit from a heartbeat, the chain leads to the leader's
//! heartbeat timer. It is then rerouted to the *milestone*, here the commit, that the heartbeat reported.

use raft_core::{Index, NodeId, Reason, Term};
use raft_sim::{Event, EventId, EventKind, Milestone, MilestoneKind, Timeline};

use crate::explain::story::Narrator;

/// The maximum length of a chain of causes.
const EVENTS_MAX: usize = 200;

/// An event and its causes, latest first. If a server merely learned about something, such as a commit announced in a
/// heartbeat, the chain continues with the commit's causes rather than the heartbeat's.
pub(super) fn chain(timeline: &Timeline, narrator: &Narrator, id: EventId) -> Vec<Event> {
    let mut chain = timeline.abridged_causes(id, EVENTS_MAX);
    let underlying = chain.first().and_then(|event| underlying_milestone(timeline, event));
    let is_in_chain = |origin: &Milestone| chain.iter().any(|event| event.step == origin.moment.step);
    if let Some(origin) = underlying.filter(|origin| !is_in_chain(origin)) {
        chain.retain(|event| event.id > origin.event);
        let rest = EVENTS_MAX.saturating_sub(chain.len());
        chain.extend(timeline.abridged_causes(origin.event, rest));
    }
    if let Some(OvertakenEntry { heartbeat, appended }) = overtaken_entry(timeline, narrator, &chain) {
        chain.retain(|event| event.id > heartbeat);
        let rest = EVENTS_MAX.saturating_sub(chain.len());
        chain.extend(timeline.abridged_causes(appended, rest));
    }
    chain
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
    let mut lines = narrator.lines_between(0, sent.id.0).iter().rev();
    let appended = lines.find(|line| match line.event.kind {
        EventKind::Because(Reason::EntriesAccepted { matched, appended, .. }) => {
            // The follower appended the entries after `matched - appended`, up to and including `matched`.
            line.event.server == sent.server && matched >= index && matched.0 < index.0 + appended
        }
        _ => false,
    })?;
    Some(OvertakenEntry {
        heartbeat: heartbeat.id,
        appended: appended.event.id,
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
        (_, Reason::HigherTerm { from, theirs, .. }) => return candidate_of_term(timeline, before, from, theirs),
        _ => return None,
    };
    // Take the first commit that includes the index, because a deposed leader may later learn of a lower commit index.
    let includes_index =
        |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Committed(committed) if committed >= index);
    before.iter().find(includes_index).copied()
}

/// The candidacy that began a term, found by tracing back who learned of the term from whom.
fn candidate_of_term(
    timeline: &Timeline,
    mut before: &[Milestone],
    mut informant: NodeId,
    term: Term,
) -> Option<Milestone> {
    loop {
        let enters_term = |milestone: &Milestone| match milestone.kind {
            MilestoneKind::BecameCandidate(entered) | MilestoneKind::BecameFollower(entered) => entered == term,
            _ => false,
        };
        let first = before
            .iter()
            .position(|milestone| milestone.server == Some(informant) && enters_term(milestone))?;
        if matches!(before[first].kind, MilestoneKind::BecameCandidate(_)) {
            return Some(before[first]);
        }
        let Some(Reason::HigherTerm { from, .. }) = timeline.reason(before[first].event) else {
            return None;
        };
        before = &before[..first];
        informant = from;
    }
}
