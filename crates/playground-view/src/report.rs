//! The page's texts as plain English for the command-line tools: a whole history, or individual messages, writes and
//! decisions.

use playground_text::{Lang, messages};
use raft_core::{Body, Message, NodeId, Write};
use raft_sim::{EventKind, Moment, Recording, Timeline};

use super::properties::properties;
pub use crate::explain::decision::Decision;
use playground_model::StoryKind::{Crashed, Elected, Restarted};
use playground_model::details::EventLine;

use crate::explain::event::event_details;
use crate::explain::story::Narrator;
use crate::explain::{event, flight};
pub use playground_model::rule_off::rule_is_off;

/// The most events in each of a report's two groups: the latest events, and the notable ones before them.
const EVENTS_PER_GROUP: usize = 40;

/// The list of events up to a moment, and each violated guarantee with what led to it.
pub fn history(recording: &Recording, moment: Moment) -> Vec<String> {
    // Replay step by step, so that the narrator can put each step's events into words.
    let mut timeline = Timeline::replay(recording.clone());
    let mut narrator = Narrator::new(&timeline);
    while timeline.moment().step < moment.step && timeline.step_forward() {
        narrator.update(&timeline);
    }

    let mut lines = event_lines(&narrator);
    lines.extend(violation_lines(&timeline, &narrator));
    lines
}

/// Lists the latest events in full, preceded by the notable earlier ones: commands, crashes, restarts, elections, and
/// decisions that a disabled rule changed. The oldest event comes first.
fn event_lines(narrator: &Narrator) -> Vec<String> {
    let all = narrator.lines_between(0, u64::MAX);
    let (earlier, latest) = all.split_at(all.len().saturating_sub(EVENTS_PER_GROUP));
    let notable = earlier.iter().filter(|line| {
        line.story.missing_rule.is_some()
            || matches!(line.event.kind, EventKind::Commanded(_))
            || matches!(line.story.kind, Crashed | Elected | Restarted)
    });
    // If there are too many notable events, keep the most recent ones.
    let mut shown: Vec<_> = notable.rev().take(EVENTS_PER_GROUP).collect();
    shown.reverse();
    shown.extend(latest);

    let mut lines = vec![format!("Events ({} of the last {}):", shown.len(), all.len())];
    for story in shown.iter().map(|line| &line.story) {
        let why = story.why.as_ref().map(|why| why.sentence(Lang::En)).unwrap_or_default();
        let what = story.what.text(Lang::En);
        lines.push(with_timestamp(story.at_us, &format!("{what}. {why}")));
    }
    lines
}

/// Describes each violated property: the contradicting facts, the answers to clients that they mention, and the causes.
fn violation_lines(timeline: &Timeline, narrator: &Narrator) -> Vec<String> {
    let mut lines = Vec::new();
    for property in properties(timeline, None) {
        let Some(violation) = property.violation else { continue };
        let name = property.name.sentence(Lang::En);
        let facts = violation.facts.sentence(Lang::En);
        lines.extend([format!("{name} is violated:"), with_timestamp(violation.at_us, &facts)]);
        lines.extend(violation.answers.iter().map(format_line));

        lines.push("What led to it, latest first:".to_owned());
        if let Some(details) = event_details(timeline, narrator, violation.event) {
            lines.extend(details.causes.iter().map(format_line));
        }
    }
    lines
}

fn format_line(line: &EventLine) -> String {
    with_timestamp(line.at_us, &line.what.text(Lang::En))
}

/// Indents a text and prefixes it with the time in seconds, such as `1.250000`.
fn with_timestamp(at_us: u64, text: &str) -> String {
    format!("  {}.{:06}  {}", at_us / 1_000_000, at_us % 1_000_000, text.trim_end())
}

/// Describes a message with any command type. Entries are named by their indexes.
pub fn message<C>(message: &Message<C>) -> String {
    let first = match &message.body {
        Body::AppendEntries(request) => request.previous.index.next().0,
        // No other message carries entries, so this index is never used.
        _ => 0,
    };
    flight::text(message, |_| messages::entry(first).into()).text(Lang::En)
}

/// What a disk write has made durable; `None` if it only deletes entries.
pub fn durable<C>(server: NodeId, write: &Write<C>) -> Option<String> {
    Some(event::durable(server.0, write)?.text(Lang::En))
}
