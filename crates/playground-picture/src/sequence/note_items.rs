//! Turns an author's notes into items of a sequence diagram.
//!
//! A note is a text on one lifeline. It either stands alone or belongs to a stop.
//!
//! The diagram sorts its items by their [`Stamp`]s: first by the simulation's step, then by a serial number, `nth`.
//! A note is not an event, so it gets a made-up stamp that sorts it into its place among the recorded items.

use playground_model::sequence::{Badge, Change, Fate, Item, Sequence, Stamp};
use playground_model::sequence_options::Note;
use playground_model::{Actor, prose};
use playground_text::trace;

use super::Subject;

/// A [`Stamp::nth`] that sorts after those of all real events, with room to add a note's own number.
const NTH_AFTER_EVENTS: u64 = u64::MAX / 2;

/// No event is behind a note, so a note cannot be selected.
const NO_EVENT: u64 = 0;

/// Returns an item for each note between the diagram's start and the cursor, in chronological order.
pub(super) fn note_items(subject: &Subject) -> Vec<Item> {
    let mut notes = standalone_notes(subject);
    add_caption_notes(subject, &mut notes);
    notes.sort_by_key(|note| (note.step, note.us));

    let mut items = Vec::with_capacity(notes.len());
    for (number, note) in (0..).zip(&notes) {
        items.push(Item::Change(Change {
            at: stamp(note, number, subject.sequence),
            actor: note.actor,
            standing: None,
            badge: Some(badge(note, subject)),
        }));
    }
    items
}

fn standalone_notes(subject: &Subject) -> Vec<Note> {
    let sequence = subject.sequence;
    // The author's notes stop applying at the step where the reader has changed the history.
    let last_step = match sequence.left_after {
        Some(last_shared_step) => sequence.step.min(last_shared_step),
        None => sequence.step,
    };
    let steps = subject.first_step()..=last_step;
    let notes = subject.example.iter().flat_map(|example| &example.sequence.notes);
    notes.filter(|note| steps.contains(&note.step)).cloned().collect()
}

/// Adds the notes of the diagram's captions. A note that consecutive captions share is added only for the first.
fn add_caption_notes(subject: &Subject, notes: &mut Vec<Note>) {
    let stops = subject.stops();
    for &(index, stop) in &stops {
        let previous = stops.iter().find(|(other_index, _)| other_index + 1 == index);
        for note in &stop.notes {
            if previous.is_some_and(|(_, previous)| previous.notes.contains(note)) {
                continue;
            }
            let (server, text) = note;
            notes.push(Note {
                step: stop.step,
                us: stop.us,
                actor: Actor::Server(*server),
                text: text.clone(),
            });
        }
    }
}

/// Makes up a note's stamp. Within its step, the note sorts just before the first message that a server sends. If there
/// is none, the step's notes come last, in the order of their `number`s.
fn stamp(note: &Note, number: u64, sequence: &Sequence) -> Stamp {
    // Stamps also count the rounds of heartbeats and repeated requests so far. Copy those counters from the last round
    // before the note, or else from the diagram's first item.
    let rounds_so_far = sequence.rounds.partition_point(|round| round.step <= note.step);
    let last_round = sequence.rounds[..rounds_so_far].last().copied();
    let counters = last_round.or(sequence.items.first().map(Item::at)).unwrap_or_default();

    let step = last_drawn_step(note, sequence).unwrap_or(note.step);
    let mut sent_by_servers = sequence.messages().filter(|message| message.from.server().is_some());
    let first_sent = sent_by_servers.find(|message| message.sent.step == step && message.sent.us == note.us);
    Stamp {
        step,
        nth: first_sent.map_or(NTH_AFTER_EVENTS + number, |message| message.sent.nth),
        event: NO_EVENT,
        us: note.us,
        heartbeats: counters.heartbeats,
        repeats: counters.repeats,
    }
}

/// Finds the last step at the note's time, up to the note's own step, in which an item begins or a message ends.
///
/// The note joins that step, so that a command that draws nothing, such as a delay, does not separate the note from the
/// event before it. Nor does a loss at the moment of sending, which has no row of its own.
fn last_drawn_step(note: &Note, sequence: &Sequence) -> Option<u64> {
    let starts = sequence.items.iter().map(Item::at);
    let ends = sequence.messages().filter_map(|message| match message.end? {
        (at, Fate::Lost) if at.us == message.sent.us => None,
        (at, _) => Some(at),
    });
    starts
        .chain(ends)
        .filter(|at| at.us == note.us && at.step <= note.step)
        .map(|at| at.step)
        .max()
}

/// A note that begins with a condition in brackets, such as "[if S1 crashes] …", tells what would happen.
fn badge(note: &Note, subject: &Subject) -> Badge {
    let text = trace::name(&prose::plain(&note.text, subject.locale.names));
    if note.text.starts_with(['[', '［', '【']) {
        Badge::Conditional(text)
    } else {
        Badge::Note(text)
    }
}
