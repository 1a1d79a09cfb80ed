//! The mistakes that the program notices on the side. They have done no harm, so they are only warnings.

use command_text::{harm, lab_verdict as texts};
use raft_trace_check::describe::plain;
use serde::Deserialize;

use super::place::Place;
use super::source::Outline;

/// Mirrors `Warning` in `lab/host/protocol.go`.
#[derive(Deserialize)]
pub(crate) struct Note {
    pub(crate) kind: NoteKind,
    details: Vec<String>,
}

/// Each comment gives the note's details.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum NoteKind {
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
    pub(crate) fn describe(&self, outline: &Outline) -> (String, Place) {
        let detail = |slot: usize| self.details.get(slot).map_or("", String::as_str);
        let happened = |position: &str| Place::new(texts::that_happened(), &[position.to_owned()]);
        match self.kind {
            NoteKind::Reused => (harm::reused_variable(plain(detail(0))), happened(detail(1))),
            NoteKind::Repeat => (harm::applied_twice(detail(0)), happened(detail(1))),
            NoteKind::Members => (harm::ignores_conf_state().to_owned(), happened(detail(0))),
            NoteKind::Promise => (texts::broken_promise(detail(0), detail(1)), Place::default()),
            NoteKind::Unexported => {
                let position = outline.field(detail(0)).cloned();
                (
                    texts::lowercase_field(plain(detail(0))),
                    Place::new(texts::declared(), position.as_slice()),
                )
            }
        }
    }
}
