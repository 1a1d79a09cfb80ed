//! Turns an author's notes into items of a sequence diagram.
//!
//! A note is not an event, so it gets a made-up [`Stamp`] that sorts it into its place among the recorded items.

use playground_text::trace;

use super::Subject;
use crate::model::Actor;
use crate::model::sequence::{Badge, Change, Item, Sequence, Stamp};
use crate::model::sequence_options::Note;

/// Beyond the [`Stamp::nth`] of anything that has happened.
const AFTER_ALL: u64 = u64::MAX / 2;

/// The notes that have been reached, in order. A caption's note is not repeated if the previous caption also has it.
pub(super) fn note_items(subject: &Subject) -> Vec<Item> {
    let sequence = subject.sequence;
    let stops = subject.stops();
    let steps = subject.first_step()..=sequence.step.min(sequence.left_after.unwrap_or(u64::MAX));
    let own = subject.example.iter().flat_map(|example| &example.sequence.notes);
    let mut notes: Vec<Note> = own.filter(|note| steps.contains(&note.step)).cloned().collect();

    for &(nth, stop) in &stops {
        let previous = stops.iter().find(|(other, _)| other + 1 == nth);
        let previous = previous.map_or(&[][..], |(_, stop)| &stop.notes);
        let new = stop.notes.iter().filter(|note| !previous.contains(note));
        notes.extend(new.map(|(server, text)| Note {
            step: stop.step,
            us: stop.us,
            actor: Actor::Server(*server),
            text: text.clone(),
        }));
    }

    notes.sort_by_key(|note| (note.step, note.us));
    (0..)
        .zip(&notes)
        .map(|(nth, note)| note_item(note, nth, sequence))
        .collect()
}

/// A note comes after what its owner has learned in that step, but before what a server sends then.
fn note_item(note: &Note, nth: u64, sequence: &Sequence) -> Item {
    // The stamp's counts of routine messages are those of the last round before the note.
    let rounds = &sequence.rounds[..sequence.rounds.partition_point(|round| round.step <= note.step)];
    let counts = rounds.last().copied().or(sequence.items.first().map(Item::at));

    // A command that draws nothing, such as a delay, does not separate a note from the event before it.
    let arrivals = sequence.messages().filter_map(|message| Some(message.end?.0));
    let stamps = sequence.items.iter().map(Item::at).chain(arrivals);
    let steps = stamps
        .filter(|at| at.us == note.us && at.step <= note.step)
        .map(|at| at.step);
    let step = steps.max().unwrap_or(note.step);
    let mut sent_by_servers = sequence.messages().filter(|message| message.from.server().is_some());
    let sent = sent_by_servers.find(|message| (message.sent.step, message.sent.us) == (step, note.us));

    let text = trace::name(&note.text);
    Item::Change(Change {
        at: Stamp {
            step,
            nth: sent.map_or(AFTER_ALL + nth, |message| message.sent.nth),
            event: 0,
            us: note.us,
            ..counts.unwrap_or_default()
        },
        actor: note.actor,
        standing: None,
        badge: Some(if note.text.starts_with(['[', '［', '【']) {
            Badge::Conditional(text)
        } else {
            Badge::Note(text)
        }),
    })
}
