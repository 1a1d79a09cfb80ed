//! A whole history in the page's sentences, for `cargo xtask play --events`.

use std::collections::HashMap;

use playground_model::label;
use playground_model::rule_off::rule_is_off;
use playground_text::{Text, events};
use raft_sim::{Event, EventKind, MessageId, Moment, Recording, Timeline, World};

use crate::explain::event::generic_text;
use crate::explain::flight;
use crate::explain::story::Narrator;

/// Replays a recording up to `end`, and calls `report` with each event, what happened and, if known, why.
pub fn transcribe(recording: &Recording, end: Moment, mut report: impl FnMut(&Event, Text, Option<Text>)) {
    let mut timeline = Timeline::replay(recording.clone());
    let mut narrator = Narrator::new(&timeline);
    let mut last_reported_event = 0;
    let mut messages = Messages::default();
    loop {
        let events = timeline.events();
        for event in &events[events.partition_point(|event| event.id.0 <= last_reported_event)..] {
            let message = messages.describe(timeline.world(), event);
            match narrator.line(event.id.0) {
                Some(line) => report(event, line.story.what.clone(), line.story.why.clone()),
                None => report(
                    event,
                    message.unwrap_or_else(|| generic_text(event)),
                    event.missing_rule.map(rule_is_off),
                ),
            }
        }
        last_reported_event = timeline.world().events();
        if timeline.moment().step >= end.step || !timeline.step_forward() {
            return;
        }
        narrator.update(&timeline);
    }
}

/// A short description of each message in flight between servers. It is kept here because the world has already
/// forgotten a message when its arrival or loss is reported.
#[derive(Default)]
struct Messages(HashMap<MessageId, Text>);

impl Messages {
    /// Says which message an event is about. Must be called for every event, right after its step.
    fn describe(&mut self, world: &World, event: &Event) -> Option<Text> {
        match event.kind {
            EventKind::Sent { message: id, .. } => {
                let (_, message) = flight::between_servers(world.in_flight().find(|flight| flight.id == id)?)?;
                self.0.insert(id, flight::short_text(message));
                Some(flight::text(message, label::entry_name))
            }
            EventKind::Duplicated { message, of } => {
                let original = self.0.get(&of)?.clone();
                self.0.insert(message, original.clone());
                Some(events::message_duplicated(original))
            }
            EventKind::Delivered { message, .. } => self.0.remove(&message).map(events::message_arrived),
            EventKind::Lost { message, .. } => self.0.remove(&message).map(events::message_lost),
            EventKind::Undeliverable { message, .. } => self.0.remove(&message).map(events::message_undeliverable),
            _ => None,
        }
    }
}
