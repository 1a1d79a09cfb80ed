//! Explains an event: what happened, why, and what led to it, back to the root cause.

mod causes;
mod chain;
mod faults;
mod retry;
mod votes;
mod words;

use raft_sim::{EventId, EventKind, Timeline};

use self::causes::{EventCause, causes};
use self::chain::chain;
pub use self::votes::select_vote;
pub use self::words::{durable, generic_text};
use playground_model::details::EventDetails;
use playground_model::rule_off::rule_is_off;

use super::reason;
use super::story::Narrator;

/// The details of any event on the current branch, even one after the cursor.
pub fn event_details(timeline: &Timeline, narrator: &Narrator, id: u64) -> Option<EventDetails> {
    let chain = chain(timeline, narrator, EventId(id));
    let (event, earlier_events) = chain.split_first()?;

    // Prefer the story's line, which was written when the event happened and so knows its circumstances.
    let story_line = narrator.line(id).map(|line| &line.story);
    let server = event.server.unwrap_or_default().0;
    let is_decision = matches!(event.kind, EventKind::Sent { .. } | EventKind::Because(_));
    let (why, section) = match story_line {
        Some(story) => (story.why.clone(), story.section),
        None if is_decision && let Some((why, section)) = reason::why(timeline, narrator, id, server) => {
            (Some(why), Some(section))
        }
        None => (event.missing_rule.map(rule_is_off), None),
    };

    let (causes, root) = causes(timeline, narrator, event, earlier_events);
    Some(EventDetails {
        event: id,
        at_us: event.at.0,
        what: match story_line {
            Some(story) => story.what.clone(),
            None => words::event_text(timeline, event, earlier_events.first()),
        },
        why,
        section,
        causes: causes.into_iter().map(EventCause::line).collect(),
        root,
    })
}
