//! A whole history in the page's sentences, for `cargo xtask play --events`.

use playground_text::Text;
use raft_sim::{Event, Moment, Recording, Timeline};

use crate::explain::event::generic_text;
use crate::explain::rule_off::rule_is_off;
use crate::explain::story::Narrator;

/// Replays a recording up to `end`, and calls `tell` with each event, what happened and, if known, why.
pub fn transcribe(recording: &Recording, end: Moment, mut tell: impl FnMut(&Event, Text, Option<Text>)) {
    let mut timeline = Timeline::replay(recording.clone());
    let mut narrator = Narrator::new(&timeline);
    let mut told = 0;
    loop {
        let events = timeline.events();
        for event in &events[events.partition_point(|event| event.id.0 <= told)..] {
            match narrator.line(event.id.0) {
                Some(line) => tell(event, line.story.what.clone(), line.story.why.clone()),
                None => tell(event, generic_text(event), event.missing_rule.map(rule_is_off)),
            }
        }
        told = timeline.world().events();
        if timeline.moment().step >= end.step || !timeline.step_forward() {
            return;
        }
        narrator.update(&timeline);
    }
}
