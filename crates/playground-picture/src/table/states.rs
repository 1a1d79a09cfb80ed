//! The log table's last column, which lists the values in each server's state machine.

use playground_model::label::Labels;
use playground_model::{LogRow, Scene};
use playground_text::logs;

use super::{FONT, MARGIN, text_at};
use crate::layout::{Point, Rect};
use crate::palette::{BAD, INK, MUTED, Shade};
use crate::shape::Pen;
use crate::{Mark, Picture};

/// A table that is narrower than this has no column for the state machines.
pub(super) const WIDTH_FOR_STATES: f64 = 500.0;
/// The room for one server's values, including the gap after each. The count of omitted values comes on top.
const STATE_WIDTH_MAX: f64 = 170.0;
const VALUE_GAP: f64 = 10.0;
/// A longer value is shortened, so that the first one always fits.
const VALUE_WIDTH_MAX: f64 = STATE_WIDTH_MAX - 3.0 * VALUE_GAP;

/// One piece of text in a server's cell: a value, the count of omitted values, or a placeholder.
struct CellText {
    text: String,
    color: Shade,
    is_boxed: bool,
}

impl CellText {
    /// Whatever differs from the leader's state machine is red and boxed.
    fn new(text: String, differs: bool) -> CellText {
        CellText {
            text,
            color: if differs { BAD } else { INK },
            is_boxed: differs,
        }
    }

    fn placeholder(text: String) -> CellText {
        CellText {
            text,
            color: MUTED,
            is_boxed: false,
        }
    }
}

impl Picture {
    /// The width of the state machines' column, or 0 if there is none.
    pub(super) fn states_width(&self, scene: &Scene, table_width: f64) -> f64 {
        let is_wanted = self.layers.shows_states()
            && scene.has_values()
            && !scene.cluster.shows_only_terms
            && scene.trace.is_none();
        if !is_wanted || table_width < WIDTH_FOR_STATES {
            return 0.0;
        }

        // The column fits its heading and its widest cell.
        let mut widest = FONT.width(&self.localize(&logs::state()));
        for log in scene.logs.iter() {
            let cell = self.state_machine_cell(log);
            let cell_width: f64 = cell.iter().map(|piece| FONT.width(&piece.text) + VALUE_GAP).sum();
            widest = widest.max(cell_width);
        }
        widest + 2.0 * MARGIN
    }

    /// Draws a server's values from `start` to the right.
    pub(super) fn state_machine_marks(&self, log: &LogRow, mut start: Point) -> Vec<Mark> {
        const BOX_PADDING: f64 = 3.0;
        const BOX_HEIGHT: f64 = 19.0;
        const BOX_RADIUS: f64 = 4.0;
        let mut marks = Vec::new();
        for CellText { text, color, is_boxed } in self.state_machine_cell(log) {
            let width = FONT.width(&text);
            if is_boxed {
                let center = start + Point::new(width / 2.0, 0.0);
                let outline = Rect::around(center, width + 2.0 * BOX_PADDING, BOX_HEIGHT);
                marks.push(Mark::plate(outline, BOX_RADIUS, None, Some(Pen::new(BAD, 1.0))));
            }
            marks.push(text_at(text, FONT, color, start));
            start.x += width + VALUE_GAP;
        }
        marks
    }

    /// Returns as many of a server's values as fit, followed by a count of the rest: `x=1 y=2 +3`. Without any values,
    /// returns a placeholder that says why.
    fn state_machine_cell(&self, log: &LogRow) -> Vec<CellText> {
        let mut shown = Vec::new();
        let mut used_width = 0.0;
        let labels: Labels = log.values().map(|value| self.localize(&value.text).into()).collect();
        let mut values = log.values().peekable();
        while let Some(value) = values.peek() {
            let text = labels.fit(&self.localize(&value.text), |text| FONT.width(text) <= VALUE_WIDTH_MAX);
            used_width += FONT.width(&text) + VALUE_GAP;
            if used_width > STATE_WIDTH_MAX {
                break;
            }
            shown.push(CellText::new(text, value.differs));
            values.next();
        }

        let omitted: Vec<_> = values.collect();
        if !omitted.is_empty() {
            let any_differs = omitted.iter().any(|value| value.differs);
            shown.push(CellText::new(format!("+{}", omitted.len()), any_differs));
        }

        if shown.is_empty() {
            let why = if log.crashed {
                logs::state_down()
            } else {
                logs::state_empty()
            };
            shown.push(CellText::placeholder(self.localize(&why)));
        }
        shown
    }
}
