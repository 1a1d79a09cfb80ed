//! The text of a card's note. `notes` and `counters` decide what it says.

use playground_text::Text;

use crate::palette::{INK, Shade};

/// A line of text in several wordings, from the longest to the shortest.
pub(super) struct Note {
    pub(super) wordings: Vec<Text>,
    pub(super) color: Shade,
}

impl Note {
    /// Keeps the row empty, so that no less important note takes it.
    pub(super) const BLANK: Note = Note {
        wordings: Vec::new(),
        color: INK,
    };

    pub(super) fn new(color: Shade, wordings: impl Into<Vec<Text>>) -> Note {
        let wordings = wordings.into();
        Note { wordings, color }
    }
}
