//! An event's causes: one line per step, plus other events that made it possible.
//!
//! The simulator records at most one cause for each event, so an event's causes form a chain into the past. The
//! explanation is built in three stages:
//!
//! 1. `chain` follows the recorded causes, and reroutes the chain where a heartbeat only carried the news.
//! 2. `chain_of_lines` condenses the chain to one line per step.
//! 3. `causes` merges in the contributing causes, which the simulator does not link to the event: a crash that
//!    silenced the leader, a healed link, a rule that was switched off.
//!
//! Chains run backward in time: the latest event comes first, and each event is followed by its cause.

use playground_text::Text;
use raft_core::{Index, NodeId, Reason, Rule, Term, VoteDenial};
use raft_sim::{Command, Event, EventId, EventKind, Milestone, MilestoneKind, Timeline};

use super::retry;
use super::words::event_text;
use crate::explain::story::{Narrator, StoryLine, starts_election};
use crate::model::details::{EventLine, RootCause, Statement};
use crate::model::{Actor, StoryKind, label};

/// The maximum length of a chain of causes.
const EVENTS_MAX: usize = 200;
/// The maximum number of lines that are shown.
const LINES_MAX: usize = 40;

/// One line in the list of causes.
pub(super) struct EventCause {
    event: u64,
    at_us: u64,
    what: Text,
    /// Whether the cause is an action by the user.
    by_hand: bool,
}

impl EventCause {
    fn new(line: &StoryLine, by_hand: bool) -> EventCause {
        EventCause {
            event: line.story.event,
            at_us: line.story.at_us,
            what: line.story.what.clone(),
            by_hand,
        }
    }

    pub(super) fn line(self) -> EventLine {
        let statement = if self.by_hand {
            Statement::ByHand
        } else {
            Statement::Plain
        };
        EventLine {
            event: self.event,
            at_us: self.at_us,
            what: statement(self.what),
        }
    }
}

/// An event's causes, latest first, and its root cause. `before` holds the events that led to it.
pub(super) fn causes(
    timeline: &Timeline,
    narrator: &Narrator,
    event: &Event,
    before: &[Event],
) -> (Vec<EventCause>, RootCause) {
    let ChainLines {
        mut causes,
        mut contributing,
    } = chain_of_lines(timeline, narrator, event, before);
    contributing.extend(reconnection(timeline, narrator, event));
    contributing.extend(disk_fault(narrator, event, before));
    if matches!(event.kind, EventKind::Violated(_)) || timeline.world().is_violation(event.id) {
        contributing.extend(rules_off(narrator, event));
    }
    let unanswered = retry::why_unanswered(timeline, narrator, event, before);
    contributing.extend(unanswered.map(|line| EventCause::new(line, true)));

    let oldest = before.last().unwrap_or(event);
    let root = if causes.len() > LINES_MAX || oldest.cause.is_some() {
        RootCause::NotShown
    } else if matches!(oldest.kind, EventKind::Commanded(_)) {
        RootCause::ByHand
    } else {
        RootCause::Outside
    };
    causes.truncate(LINES_MAX);

    // The root cause is shown last, so nothing older may follow it. The user's actions are an exception, because they
    // can take effect much later.
    let since = causes.last().map_or(0, |cause| cause.event);
    contributing.retain(|cause| root == RootCause::Outside || cause.by_hand || cause.event > since);
    for cause in contributing {
        if let Err(index) = causes.binary_search_by(|other| cause.event.cmp(&other.event)) {
            causes.insert(index, cause);
        }
    }
    (causes, root)
}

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

/// A heartbeat's acknowledgment can overtake an entry's, and so be the one that commits the entry.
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
fn underlying_milestone(timeline: &Timeline, event: &Event) -> Option<Milestone> {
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

struct ChainLines {
    /// Latest first. A line beyond `LINES_MAX` signals that the chain continues.
    causes: Vec<EventCause>,
    /// Other events that made the explained event possible, in no order.
    contributing: Vec<EventCause>,
}

/// Turns a chain of events into one line per step, using the story's line where there is one.
fn chain_of_lines(timeline: &Timeline, narrator: &Narrator, event: &Event, before: &[Event]) -> ChainLines {
    let mut causes: Vec<EventCause> = Vec::new();
    let mut contributing: Vec<EventCause> = earlier_decision(timeline, narrator, event).into_iter().collect();
    let mut later = event;
    let mut last_step = event.step;
    let mut rest = before;
    while causes.len() <= LINES_MAX
        && let Some((cause, before)) = rest.split_first()
    {
        let effect = std::mem::replace(&mut later, cause);
        rest = before;
        contributing.extend(why_leader_was_silent(timeline, narrator, effect, cause));

        let story_line = line_for(narrator, cause);
        if cause.step == last_step || is_uninformative(cause, effect, story_line) {
            continue;
        }
        last_step = cause.step;

        // If the story no longer has a line for this step, describe its election, which is the most informative event,
        // or else its first event.
        let (same_step, earlier) = before.split_at(before.partition_point(|other| other.step == last_step));
        let is_elected = matches!(cause.kind, EventKind::Because(Reason::Elected { .. }));
        let (cause, before) = match same_step.last() {
            Some(first) if story_line.is_none() && !is_elected => (first, earlier),
            _ => (cause, before),
        };
        later = cause;
        rest = before;

        let is_command = |event: &Event| matches!(event.kind, EventKind::Commanded(_));
        let mut step_events = std::iter::once(cause)
            .chain(before)
            .take_while(|event| event.step == last_step);
        let by_hand = step_events.any(is_command);
        causes.push(match story_line {
            Some(line) => EventCause::new(line, by_hand),
            None => EventCause {
                event: cause.id.0,
                at_us: cause.at.0,
                what: first_asked(cause, effect).unwrap_or_else(|| event_text(timeline, cause, before.first())),
                // A command's generic text already says that the user did it.
                by_hand: by_hand && !is_command(cause),
            },
        });
    }
    ChainLines { causes, contributing }
}

/// The story's line that stands for a cause: the first one in its step about the same actor. Lines about the step's side
/// effects, such as another message being lost, do not count.
fn line_for<'a>(narrator: &'a Narrator, cause: &Event) -> Option<&'a StoryLine> {
    let actor = actor_of(cause);
    narrator.lines_of_step(cause.step).find(|line| {
        let is_side_effect = line.event.id != cause.id
            && matches!(
                line.event.kind,
                EventKind::Lost { .. } | EventKind::Duplicated { .. } | EventKind::Started { .. }
            );
        !is_side_effect && actor.is_none_or(|actor| line.story.who == actor)
    })
}

/// Whether a link of the chain would tell the user nothing. `story_line` is the story's line for the step of `cause`.
fn is_uninformative(cause: &Event, effect: &Event, story_line: Option<&StoryLine>) -> bool {
    // The line about the message's arrival is enough.
    let is_departure = matches!(
        cause.kind,
        EventKind::Sent { .. } | EventKind::Asked { .. } | EventKind::Answered { .. }
    );
    let is_timer = |event: &Event| event.kind == EventKind::TimerFired;
    let is_earlier_heartbeat =
        is_timer(cause) && is_timer(effect) && cause.server == effect.server && story_line.is_none();
    // The last message that the server heard. It was the silence afterward that led to the election.
    let is_last_heard = is_timer(effect) && matches!(cause.kind, EventKind::Delivered { .. }) && story_line.is_none();
    is_departure && cause.cause.is_some() || is_earlier_heartbeat || is_last_heard
}

/// Describes a client's first attempt at a request, including the server that it asked.
fn first_asked(called: &Event, effect: &Event) -> Option<Text> {
    match (&called.kind, &effect.kind) {
        (EventKind::Called { client, operation, .. }, EventKind::Asked { to, .. }) => {
            Some(label::request_text(client.0, to.0, operation))
        }
        _ => None,
    }
}

/// The server or client that an event happened to.
fn actor_of(event: &Event) -> Option<Actor> {
    match (&event.kind, event.server) {
        (
            EventKind::Called { client, .. }
            | EventKind::Returned { client, .. }
            | EventKind::TurnedAway { client, .. }
            | EventKind::ClientTimedOut { client, .. },
            _,
        ) => Some(Actor::Client(client.0)),
        (_, Some(NodeId(server))) => Some(Actor::Server(server)),
        _ => None,
    }
}

/// Why a server heard nothing more from the sender of its last message before its election timer expired. The simulator
/// does not record this as a cause of the timeout, but it is what users want to know.
fn why_leader_was_silent(
    timeline: &Timeline,
    narrator: &Narrator,
    timeout: &Event,
    heard: &Event,
) -> Option<EventCause> {
    let (EventKind::TimerFired, EventKind::Delivered { from, .. }) = (&timeout.kind, &heard.kind) else {
        return None;
    };
    let (from, to) = (*from, timeout.server?);

    // The last message may have been in flight when the sender crashed or was cut off.
    let sent = heard.cause?;
    let lines = || narrator.lines_between(sent.0, timeout.id.0).iter().rev();
    let crashed =
        |line: &&StoryLine| matches!(line.event.kind, EventKind::Crashed { .. }) && line.event.server == Some(from);
    let cut_off = || {
        lines()
            .take_while(|line| !ends_silence(&line.event, from, to))
            .find(|line| begins_silence(&line.event, from, to))
    };
    let silenced = lines().find(crashed).or_else(cut_off)?;

    let campaigns = |reason: &Reason| {
        matches!(
            reason,
            Reason::ElectionTimedOut { .. } | Reason::PreVoteBegan { .. } | Reason::HeartbeatTimedOut { .. }
        )
    };
    let mut decisions = timeline.decisions(timeout.id).into_iter();
    decisions
        .any(|reason| campaigns(&reason))
        .then(|| EventCause::new(silenced, true))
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

/// An earlier decision that affected an event: the vote that the server had already granted, or a milestone in the same
/// step.
fn earlier_decision(timeline: &Timeline, narrator: &Narrator, event: &Event) -> Option<EventCause> {
    if let Some(Reason::VoteDenied {
        by: VoteDenial::AlreadyVoted { for_ },
        ..
    }) = timeline.reason(event.id)
    {
        return last_vote(narrator, event, event.server?, for_);
    }
    let own = underlying_milestone(timeline, event).filter(|origin| origin.moment.step == event.step)?;
    narrator.line(own.event.0).map(|line| EventCause::new(line, false))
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
    voted.map(|line| EventCause::new(line, false))
}

/// The action that made a disk write fail.
fn disk_fault(narrator: &Narrator, event: &Event, before: &[Event]) -> Option<EventCause> {
    let mut events = std::iter::once(event).chain(before);
    let failed = events.find(|event| matches!(event.kind, EventKind::WriteFailed { .. }))?;
    let mut lines = narrator.lines_between(0, failed.id.0).iter().rev();
    let fault = lines.find(|line| match line.event.kind {
        EventKind::Commanded(Command::FailWrite { server }) => failed.server == Some(server),
        _ => false,
    });
    fault.map(|line| EventCause::new(line, true))
}

/// The last action that made a server reachable again, so that it could learn of a commit or a term.
fn reconnection(timeline: &Timeline, narrator: &Narrator, event: &Event) -> Option<EventCause> {
    let origin = underlying_milestone(timeline, event)?;
    let server = event.server?;
    let mut lines = narrator.lines_between(origin.event.0, event.id.0).iter().rev();
    let reconnected = lines.find(|line| match line.event.kind {
        EventKind::Commanded(Command::HealAll) => true,
        EventKind::Commanded(Command::Heal { from, to }) => from == server || to == server,
        EventKind::Resumed => line.event.server == Some(server),
        _ => line.story.kind == StoryKind::Restarted && line.event.server == Some(server),
    });
    reconnected.map(|line| EventCause::new(line, true))
}

/// The most recent time that each rule was switched off. The damage can remain after a rule is switched back on.
fn rules_off(narrator: &Narrator, event: &Event) -> Vec<EventCause> {
    let mut known: Vec<Rule> = Vec::new();
    let lines = narrator.lines_between(0, event.id.0).iter().rev();
    let switched_off = lines.filter(|line| match line.event.kind {
        EventKind::Commanded(Command::SetRule { rule, on: false }) if !known.contains(&rule) => {
            known.push(rule);
            true
        }
        _ => false,
    });
    switched_off.map(|line| EventCause::new(line, true)).collect()
}
