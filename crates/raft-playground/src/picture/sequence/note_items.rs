//! Turns an author's notes into items of a sequence diagram.
//!
//! A note is not an event, so it gets a made-up [`Stamp`] that sorts it into its place among the recorded items.

use playground_text::trace;

use super::Subject;
use crate::model::Actor;
use crate::model::sequence::{Badge, Change, Item, Sequence, Stamp};
use crate::model::sequence_options::Note;

/// A [`Stamp::nth`] that sorts after those of all real events, with room to add a note's own number.
const NTH_AFTER_EVENTS: u64 = u64::MAX / 2;

/// The notes that have been reached, in order. A caption's note is not repeated if the previous caption also has it.
pub(super) fn note_items(subject: &Subject) -> Vec<Item> {
    let sequence = subject.sequence;
    let stops = subject.stops();
    // The author's notes stop applying at the step where the reader has changed the history.
    let steps = subject.first_step()..=sequence.step.min(sequence.left_after.unwrap_or(u64::MAX));
    let standalone = subject.example.iter().flat_map(|example| &example.sequence.notes);
    let mut notes: Vec<Note> = standalone.filter(|note| steps.contains(&note.step)).cloned().collect();

    // Add the notes that belong to captions. A stop is a caption with its moment.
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

/// The item for the `nth` note. Within its step, the note sorts just before the first message that a server sends, or
/// last if there is none.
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
            nth: sent.map_or(NTH_AFTER_EVENTS + nth, |message| message.sent.nth),
            // No event is behind a note, so it cannot be selected.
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
