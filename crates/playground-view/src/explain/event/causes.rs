//! Lists an event's causes: one line per simulation step, plus other events that made the event possible.
//!
//! The simulator records at most one cause for each event, so an event's causes form a chain into the past. The
//! explanation is built in three stages:
//!
//! 1. The `chain` module follows the recorded causes. Where a heartbeat only passed on something that had happened
//!    earlier, the chain continues with that earlier event.
//! 2. `condense_chain` condenses the chain to one line per step.
//! 3. `causes` merges in the contributing causes, which the simulator does not link to the event: a crash that
//!    silenced the leader, a healed link, a rule that was switched off.
//!
//! Chains run backward in time: the latest event comes first, and each event is followed by its cause. One *step*,
//! such as the delivery of a message, can produce several consecutive events of a chain.
//!
//! The *story* is the page's list of notable events, which the [`Narrator`] keeps. If the story has a line for a step,
//! the list of causes reuses it, so that the user reads the same words in both places.

mod contributing;

use playground_model::details::{EventLine, RootCause, Statement};
use playground_model::{Actor, label};
use playground_text::Text;
use raft_core::{NodeId, Reason};
use raft_sim::{Event, EventKind, Timeline};

use self::contributing::{disk_fault, earlier_decision, reconnection, rules_off, why_leader_was_silent};
use super::retry;
use super::words::event_text;
use crate::explain::story::{Narrator, StoryLine};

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

    fn user_action(line: &StoryLine) -> EventCause {
        EventCause::new(line, true)
    }

    fn decision(line: &StoryLine) -> EventCause {
        EventCause::new(line, false)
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

/// An event's causes, latest first, and its root cause. `chain` begins with the event's direct cause.
pub(super) fn causes(
    timeline: &Timeline,
    narrator: &Narrator,
    event: &Event,
    chain: &[Event],
) -> (Vec<EventCause>, RootCause) {
    let CondensedChain {
        mut causes,
        mut contributing,
    } = condense_chain(timeline, narrator, event, chain);
    contributing.extend(contributing_actions(timeline, narrator, event, chain));

    let root = root_cause(chain.last().unwrap_or(event), causes.len());
    causes.truncate(LINES_MAX);
    merge_contributing(&mut causes, contributing, root);
    (causes, root)
}

/// Classifies the origin of a chain that goes back to the event `oldest` and takes `line_count` lines to show.
fn root_cause(oldest: &Event, line_count: usize) -> RootCause {
    if line_count > LINES_MAX || oldest.cause.is_some() {
        RootCause::NotShown
    } else if matches!(oldest.kind, EventKind::Commanded(_)) {
        RootCause::ByHand
    } else {
        RootCause::Outside
    }
}

/// Inserts the contributing causes among the chain's lines. Event ids increase with time, so they give the order.
fn merge_contributing(causes: &mut Vec<EventCause>, mut contributing: Vec<EventCause>, root: RootCause) {
    // If the chain begins with a user's action or was cut short, its oldest line should stay last, so older causes are
    // dropped. The user's actions are always kept, because they can take effect much later.
    if root != RootCause::Outside {
        let oldest_shown = causes.last().map_or(0, |cause| cause.event);
        contributing.retain(|cause| cause.by_hand || cause.event > oldest_shown);
    }
    for cause in contributing {
        // Keep the list sorted, latest first, and skip events that it already has.
        if let Err(index) = causes.binary_search_by(|other| cause.event.cmp(&other.event)) {
            causes.insert(index, cause);
        }
    }
}

/// The user's actions that made an event possible, although they are not in its chain.
fn contributing_actions(timeline: &Timeline, narrator: &Narrator, event: &Event, chain: &[Event]) -> Vec<EventCause> {
    let mut actions = Vec::new();
    actions.extend(reconnection(timeline, narrator, event));
    actions.extend(disk_fault(narrator, event, chain));
    if matches!(event.kind, EventKind::Violated(_)) || timeline.world().is_violation(event.id) {
        actions.extend(rules_off(narrator, event));
    }
    let unanswered = retry::why_unanswered(timeline, narrator, event, chain);
    actions.extend(unanswered.map(EventCause::user_action));
    actions
}

struct CondensedChain {
    /// Latest first. A line beyond `LINES_MAX` signals that the chain continues.
    causes: Vec<EventCause>,
    /// Other events that made the explained event possible, in no order.
    contributing: Vec<EventCause>,
}

/// Turns a chain of events into one line per step, using the story's line where there is one.
fn condense_chain(timeline: &Timeline, narrator: &Narrator, event: &Event, chain: &[Event]) -> CondensedChain {
    let mut causes: Vec<EventCause> = Vec::new();
    let mut contributing: Vec<EventCause> = earlier_decision(timeline, narrator, event).into_iter().collect();

    // Walk the chain in pairs of an effect and its cause. `visited` is the oldest event seen so far, and `rest` holds
    // the events before it. `described_step` is the step that got the last line and needs no other.
    let mut visited = event;
    let mut described_step = event.step;
    let mut rest = chain;
    while causes.len() <= LINES_MAX
        && let Some((cause, older)) = rest.split_first()
    {
        let effect = visited;
        visited = cause;
        rest = older;
        contributing.extend(why_leader_was_silent(timeline, narrator, effect, cause));

        let story_line = story_line_for(narrator, cause);
        if cause.step == described_step || is_uninformative(cause, effect, story_line) {
            continue;
        }
        described_step = cause.step;

        // If the story no longer has a line for this step, skip to the step's first event and describe that. A won
        // election is more informative than the first event, so it is not skipped.
        let (same_step, earlier) = older.split_at(older.partition_point(|other| other.step == described_step));
        let is_elected = matches!(cause.kind, EventKind::Because(Reason::Elected { .. }));
        if story_line.is_none()
            && !is_elected
            && let Some(first) = same_step.last()
        {
            visited = first;
            rest = earlier;
        }
        causes.push(describe_step(timeline, visited, effect, rest, story_line));
    }
    CondensedChain { causes, contributing }
}

/// Builds the line for the step of `cause`, from the story's line if there is one. `chain` holds the events before
/// `cause`. The step counts as the user's action if its part of the chain includes a command.
fn describe_step(
    timeline: &Timeline,
    cause: &Event,
    effect: &Event,
    chain: &[Event],
    story_line: Option<&StoryLine>,
) -> EventCause {
    let is_command = |event: &Event| matches!(event.kind, EventKind::Commanded(_));
    let mut step_events = std::iter::once(cause)
        .chain(chain)
        .take_while(|event| event.step == cause.step);
    let by_hand = step_events.any(is_command);
    match story_line {
        Some(line) => EventCause::new(line, by_hand),
        None => EventCause {
            event: cause.id.0,
            at_us: cause.at.0,
            what: first_attempt_text(cause, effect).unwrap_or_else(|| event_text(timeline, cause, chain.first())),
            // A command's generic text already says that the user did it.
            by_hand: by_hand && !is_command(cause),
        },
    }
}

/// The story's line that stands for a cause: the first one in its step about the same actor. Lines about the step's
/// side effects, such as another message being lost, do not count.
fn story_line_for<'a>(narrator: &'a Narrator, cause: &Event) -> Option<&'a StoryLine> {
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

/// Whether a line about `cause` would tell the user nothing. `story_line` is the story's line for the step of `cause`.
fn is_uninformative(cause: &Event, effect: &Event, story_line: Option<&StoryLine>) -> bool {
    // The line about the message's arrival is enough.
    let is_departure = matches!(
        cause.kind,
        EventKind::Sent { .. } | EventKind::Asked { .. } | EventKind::Answered { .. }
    );
    let is_timer = |event: &Event| event.kind == EventKind::TimerFired;
    // Each heartbeat sets the timer for the next one, which would fill the list with identical lines.
    let is_earlier_heartbeat =
        is_timer(cause) && is_timer(effect) && cause.server == effect.server && story_line.is_none();
    // The last message that the server heard. It was the silence afterward that led to the election.
    let is_last_heard = is_timer(effect) && matches!(cause.kind, EventKind::Delivered { .. }) && story_line.is_none();
    (is_departure && cause.cause.is_some()) || is_earlier_heartbeat || is_last_heard
}

/// Describes a client's first attempt at a request, including the server that it asked.
fn first_attempt_text(called: &Event, effect: &Event) -> Option<Text> {
    match (&called.kind, &effect.kind) {
        (EventKind::Called { client, operation, .. }, EventKind::Asked { to, .. }) => {
            Some(label::request_text(client.0, to.0, operation))
        }
        _ => None,
    }
}

/// The server or client that an event happened to.
fn actor_of(event: &Event) -> Option<Actor> {
    match &event.kind {
        EventKind::Called { client, .. }
        | EventKind::Returned { client, .. }
        | EventKind::GaveUp { client, .. }
        | EventKind::TurnedAway { client, .. }
        | EventKind::ClientTimedOut { client, .. } => Some(Actor::Client(client.0)),
        _ => event.server.map(|NodeId(server)| Actor::Server(server)),
    }
}
