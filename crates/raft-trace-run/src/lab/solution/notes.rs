//! Warnings about a student's Raft: mistakes that the Go test harness has noticed, but that did not fail the run.

use raft_trace_check::describe::plain;
use raft_trace_text::{harm as harm_texts, lab_verdict as texts};
use serde::Deserialize;

use super::place::Place;
use super::source::Outline;

/// Mirrors `Warning` in `go/host/protocol.go`.
#[derive(Deserialize)]
pub(crate) struct Note {
    pub(crate) kind: NoteKind,
    details: Vec<String>,
}

/// The kind determines what `Note::details` holds. A position is a line of the student's code, such as `raft.go:12`.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum NoteKind {
    /// A value was decoded into a variable that already held data. Details: the field and the position.
    Reused,
    /// An entry was applied twice. Details: its index and the position.
    Repeat,
    /// A TinyKV server ignores the members in its `ConfState`. Details: the position.
    Members,
    /// A command is not at the index that `Start` returned. Details: the returned index and the actual index.
    Promise,
    /// A field's name is lowercase, so Go does not encode it. Details: the field.
    Unexported,
}

impl Note {
    /// Returns the warning's headline and the code that it points to.
    pub(crate) fn describe(&self, outline: &Outline) -> (String, Place) {
        let detail = |slot: usize| self.details.get(slot).map_or("", String::as_str);
        let happened = |position: &str| Place::new(texts::that_happened(), &[position.to_owned()]);
        match self.kind {
            NoteKind::Reused => (harm_texts::reused_variable(plain(detail(0))), happened(detail(1))),
            NoteKind::Repeat => (harm_texts::applied_twice(detail(0)), happened(detail(1))),
            NoteKind::Members => (harm_texts::ignores_conf_state().to_owned(), happened(detail(0))),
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
