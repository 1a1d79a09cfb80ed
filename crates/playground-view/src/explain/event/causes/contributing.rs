//! Finds contributing causes: events that made another event possible, although the simulator does not link them to it.
//! A leader's crash, for example, causes no event on a follower, but it is why the follower times out.
//!
//! Most are found by searching the story, the list of notable events, backward from the event.

use playground_model::StoryKind;
use raft_core::{NodeId, Reason, Rule, VoteDenial};
use raft_sim::{Command, Event, EventKind, Timeline};

use super::EventCause;
use crate::explain::event::chain::underlying_milestone;
use crate::explain::story::{Narrator, StoryLine, starts_election};

/// Why a server heard nothing more from the sender of its last message before its election timer expired. The simulator
/// does not record this as a cause of the timeout, but it is what users want to know.
pub(super) fn why_leader_was_silent(
    timeline: &Timeline,
    narrator: &Narrator,
    timeout: &Event,
    heard: &Event,
) -> Option<EventCause> {
    let (EventKind::TimerFired, EventKind::Delivered { from, .. }) = (&timeout.kind, &heard.kind) else {
        return None;
    };
    let to = timeout.server?;

    // The last message may have been in flight when the sender crashed or was cut off.
    let sent = heard.cause?;
    let silenced = cause_of_silence(narrator.lines_between(sent.0, timeout.id.0), *from, to)?;

    // The silence matters only if the timer that fired was the election timer.
    let is_election_timeout = |reason: &Reason| {
        matches!(
            reason,
            Reason::ElectionTimedOut { .. } | Reason::PreVoteBegan { .. } | Reason::HeartbeatTimedOut { .. }
        )
    };
    let mut decisions = timeline.decisions(timeout.id).into_iter();
    decisions
        .any(|reason| is_election_timeout(&reason))
        .then(|| EventCause::user_action(silenced))
}

/// The line about `from`'s last crash, or else about the last fault that still keeps `to` from hearing `from`.
fn cause_of_silence(lines: &[StoryLine], from: NodeId, to: NodeId) -> Option<&StoryLine> {
    let crash = lines
        .iter()
        .rfind(|line| matches!(line.event.kind, EventKind::Crashed { .. }) && line.event.server == Some(from));
    if crash.is_some() {
        return crash;
    }
    lines
        .iter()
        .rev()
        .take_while(|line| !ends_silence(&line.event, from, to))
        .find(|line| begins_silence(&line.event, from, to))
}

/// Whether an event, other than a crash, keeps `to` from hearing `from`.
fn begins_silence(event: &Event, from: NodeId, to: NodeId) -> bool {
    match &event.kind {
        EventKind::Paused => event.server == Some(from),
        // Setting the sender's clock back postpones its next heartbeat.
        EventKind::Commanded(Command::SetClock { server, by_us: ..0 }) => *server == from,
        EventKind::Commanded(Command::Cut { from: a, to: b }) => (*a, *b) == (from, to),
        EventKind::Commanded(Command::Partition { groups }) => {
            !groups.iter().any(|group| group.contains(&from) && group.contains(&to))
        }
        _ => false,
    }
}

/// Whether an event lets `to` hear `from` again.
fn ends_silence(event: &Event, from: NodeId, to: NodeId) -> bool {
    match &event.kind {
        EventKind::Resumed => event.server == Some(from),
        EventKind::Commanded(Command::Heal { from: a, to: b }) => (*a, *b) == (from, to),
        EventKind::Commanded(Command::HealAll) => true,
        _ => false,
    }
}

/// An earlier decision that affected an event: the vote that the server had already granted, or a commit or candidacy
/// in the same simulation step.
pub(super) fn earlier_decision(timeline: &Timeline, narrator: &Narrator, event: &Event) -> Option<EventCause> {
    if let Some(Reason::VoteDenied {
        by: VoteDenial::AlreadyVoted { for_ },
        ..
    }) = timeline.reason(event.id)
    {
        return last_vote(narrator, event, event.server?, for_);
    }
    let milestone = underlying_milestone(timeline, event).filter(|origin| origin.moment.step == event.step)?;
    narrator.line(milestone.event.0).map(EventCause::decision)
}

/// The last vote that `voter` granted to `candidate` before an event.
fn last_vote(narrator: &Narrator, before: &Event, voter: NodeId, candidate: NodeId) -> Option<EventCause> {
    let mut lines = narrator.lines_between(0, before.id.0).iter().rev();
    let voted = lines.find(|line| {
        let is_vote = match line.event.kind {
            EventKind::Because(Reason::VoteGranted { to, .. }) => to == candidate,
            _ => voter == candidate && starts_election(&line.event),
        };
        is_vote && line.event.server == Some(voter)
    });
    voted.map(EventCause::decision)
}

/// The action that made a disk write fail.
pub(super) fn disk_fault(narrator: &Narrator, event: &Event, before: &[Event]) -> Option<EventCause> {
    let mut events = std::iter::once(event).chain(before);
    let failed = events.find(|event| matches!(event.kind, EventKind::WriteFailed { .. }))?;
    let mut lines = narrator.lines_between(0, failed.id.0).iter().rev();
    let fault = lines.find(|line| match line.event.kind {
        EventKind::Commanded(Command::FailWrite { server }) => failed.server == Some(server),
        _ => false,
    });
    fault.map(EventCause::user_action)
}

/// The last action that made a server reachable again, so that it could learn of a commit or a term.
pub(super) fn reconnection(timeline: &Timeline, narrator: &Narrator, event: &Event) -> Option<EventCause> {
    let origin = underlying_milestone(timeline, event)?;
    let server = event.server?;
    let mut lines = narrator.lines_between(origin.event.0, event.id.0).iter().rev();
    let reconnected = lines.find(|line| match line.event.kind {
        EventKind::Commanded(Command::HealAll) => true,
        EventKind::Commanded(Command::Heal { from, to }) => from == server || to == server,
        EventKind::Resumed => line.event.server == Some(server),
        _ => line.story.kind == StoryKind::Restarted && line.event.server == Some(server),
    });
    reconnected.map(EventCause::user_action)
}

/// The most recent time that each rule was switched off. The damage can remain after a rule is switched back on.
pub(super) fn rules_off(narrator: &Narrator, event: &Event) -> Vec<EventCause> {
    let mut known: Vec<Rule> = Vec::new();
    let mut causes = Vec::new();
    for line in narrator.lines_between(0, event.id.0).iter().rev() {
        if let EventKind::Commanded(Command::SetRule { rule, on: false }) = line.event.kind
            && !known.contains(&rule)
        {
            known.push(rule);
            causes.push(EventCause::user_action(line));
        }
    }
    causes
}
