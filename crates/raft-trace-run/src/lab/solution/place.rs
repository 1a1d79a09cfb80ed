//! A place in a student's code: what a server did there, and which function on the call stack a report quotes.
//!
//! The innermost function is often not the one to show. If `AppendEntries` calls a one-line `setTerm`, the decision was
//! made in `AppendEntries`. A `Focus` is the rule for skipping such helpers.

use raft_trace_text::lab_code as texts;

use super::journal::Write;
use super::source::{Frame, Outline, chain};
use crate::server::name;

// Helpers are recognized by their length.
const SETTER_STATEMENTS_MAX: usize = 3;
const ACCESSOR_STATEMENTS_MAX: usize = 7;

/// An action of the solution, such as sending a reply, and the code that performed it.
#[derive(Clone, Default)]
pub(crate) struct Place {
    /// The action, in words for the report.
    what: String,
    /// The call stack, innermost function first. Empty if the place is unknown.
    stack: Vec<String>,
    focus: Focus,
}

/// Which function on a stack has made the decision, as opposed to a helper that has carried it out.
#[derive(Clone, Default)]
pub(crate) enum Focus {
    /// The innermost function that is more than a setter or a wrapper.
    #[default]
    Statement,
    /// The innermost function that is more than an accessor. Accessors check their arguments, so they are longer than
    /// setters.
    Panic,
    /// The innermost function that uses one of these fields.
    Using(Vec<String>),
    /// The function at this index in the stack, which holds a lock. The innermost function, which waits, is quoted too.
    Locker(usize),
}

impl Focus {
    /// Returns the index in `frames` of the function to focus on. Falls back to the rule of `Statement`, and then to
    /// the innermost function.
    pub(crate) fn among(&self, frames: &[Frame<'_>]) -> usize {
        let preferred = match self {
            Focus::Statement => None,
            Focus::Panic => first_non_helper(frames, ACCESSOR_STATEMENTS_MAX),
            Focus::Using(fields) => frames
                .iter()
                .position(|frame| fields.iter().any(|field| frame.function_uses(field))),
            Focus::Locker(depth) => Some(*depth),
        };
        preferred
            .or_else(|| first_non_helper(frames, SETTER_STATEMENTS_MAX))
            .unwrap_or(0)
    }
}

/// The index of the innermost function that has more than `statements_max` statements and does more than wrap a lock.
fn first_non_helper(frames: &[Frame<'_>], statements_max: usize) -> Option<usize> {
    frames.iter().position(|frame| !frame.is_helper(statements_max))
}

impl Place {
    pub(crate) fn new(what: impl Into<String>, stack: &[String]) -> Place {
        Place {
            what: what.into(),
            stack: stack.to_vec(),
            focus: Focus::Statement,
        }
    }

    /// Where a field got a value.
    pub(crate) fn of_write(write: &Write) -> Place {
        let Write { field, old, new, .. } = write;
        let server = name(write.server);
        let what = if write.removes_entries() {
            texts::removed_entries(server)
        } else if write.is_log {
            texts::appended_entries(server)
        } else if write.is_first {
            texts::set(server, field, new)
        } else {
            texts::moved(server, field, old, new)
        };
        Place::new(what, &write.stack)
    }

    pub(crate) fn with_focus(self, focus: Focus) -> Place {
        Place { focus, ..self }
    }

    /// Whether any line on the stack is in the solution's source, which `outline` describes.
    pub(crate) fn is_known(&self, outline: &Outline) -> bool {
        !outline.frames(&self.stack).is_empty()
    }

    /// Whether both actions have the same call stack.
    pub(crate) fn is_at(&self, other: &Place) -> bool {
        self.stack == other.stack
    }

    /// The focused line, as in `raft.go:12 in Start`. Empty if the place is unknown.
    pub(crate) fn position(&self, outline: &Outline) -> String {
        let frames = outline.frames(&self.stack);
        let frame = frames.get(self.focus.among(&frames));
        frame.map(Frame::position).unwrap_or_default()
    }

    /// What happened and where, as a newline-terminated line.
    pub(crate) fn line(&self, outline: &Outline) -> String {
        let frames = outline.frames(&self.stack);
        texts::place(&self.what, chain(&frames, self.focus.among(&frames)))
    }

    /// Quotes the code around the focused line. `is_marked` puts a `>` before that line, to show that it is at fault.
    pub(crate) fn quote(&self, outline: &Outline, is_marked: bool) -> String {
        let frames = outline.frames(&self.stack);
        let Some(innermost) = frames.first() else {
            return String::new();
        };
        let depth = self.focus.among(&frames);
        if depth == 0 {
            return outline.quote(innermost, is_marked);
        }

        // The reader expects the innermost function, so any other quote needs a heading.
        let quote_with_heading =
            |frame: &Frame<'_>| format!("    {}:\n{}", frame.position(), outline.quote(frame, is_marked));
        let mut text = quote_with_heading(&frames[depth]);
        if matches!(self.focus, Focus::Locker(_)) {
            text += &quote_with_heading(innermost);
        }
        text
    }
}
