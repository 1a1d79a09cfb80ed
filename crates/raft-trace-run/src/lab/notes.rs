//! The mistakes that the program notices on the side. They have done no harm, so they are only warnings.

use command_text::{harm, lab_verdict as texts};
use raft_trace_check::describe::plain;
use serde::Deserialize;

use super::place::Place;
use super::source::Outline;

/// Mirrors `Warning` in `lab/host/protocol.go`.
#[derive(Deserialize)]
pub(super) struct Note {
    pub(super) kind: NoteKind,
    text: String,
}

/// Each comment gives the words of the note's text.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum NoteKind {
    /// A field and a position.
    Reused,
    /// An index and a position.
    Repeat,
    /// A position.
    Members,
    /// The index that `Start` has returned, and the actual one.
    Promise,
    /// A field.
    Unexported,
}

impl Note {
    /// The headline and its place.
    pub(super) fn describe(&self, outline: &Outline) -> (String, Place) {
        let text = plain(&self.text);
        let (first, second) = text.split_once(' ').unwrap_or((&text, ""));
        let happened = |position: &str| Place::new(texts::that_happened(), &[position.to_owned()]);
        match self.kind {
            NoteKind::Reused => (harm::reused_variable(first), happened(second)),
            NoteKind::Repeat => (harm::applied_twice(first), happened(second)),
            NoteKind::Members => (harm::ignores_conf_state().to_owned(), happened(&text)),
            NoteKind::Promise => (texts::broken_promise(first, second), Place::default()),
            NoteKind::Unexported => {
                let position = outline.field(&self.text).cloned();
                (
                    texts::lowercase_field(&text),
                    Place::new(texts::declared(), position.as_slice()),
                )
            }
        }
    }
}
