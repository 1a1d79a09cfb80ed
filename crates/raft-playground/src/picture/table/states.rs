//! The log table's last column, which lists the values in each server's state machine.

use playground_text::logs;

use super::{FONT, MARGIN, text_at};
use crate::layout::{Point, Rect};
use crate::model::{LogRow, Scene};
use crate::palette::{BAD, INK, MUTED, Shade};
use crate::picture::shape::Pen;
use crate::picture::{Mark, Picture};

/// The state machines are shown in a table at least this wide, and take at most `STATE_WIDTH_MAX` of it.
pub(super) const WIDTH_FOR_STATES: f64 = 500.0;
const STATE_WIDTH_MAX: f64 = 170.0;
const VALUE_GAP: f64 = 10.0;

impl Picture {
    /// The width of the state machines' column, or 0 if there is none.
    pub(super) fn states_width(&self, scene: &Scene, width: f64) -> f64 {
        let is_wanted = self.layers.shows_states()
            && scene.has_values()
            && !scene.cluster.shows_only_terms
            && scene.trace.is_none();
        if !is_wanted || width < WIDTH_FOR_STATES {
            return 0.0;
        }
        let widths = scene.logs.iter().map(|log| {
            let values = self.fitting_values(log);
            values.iter().map(|(text, _)| FONT.width(text) + VALUE_GAP).sum::<f64>()
        });
        widths.fold(FONT.width(&self.localize(&logs::state())), f64::max) + 2.0 * MARGIN
    }

    /// Draws a server's values from `start` to the right. A value that is not the leader's is in a red box.
    pub(super) fn state_machine_marks(&self, log: &LogRow, mut start: Point) -> Vec<Mark> {
        const BOX_PADDING: f64 = 3.0;
        const BOX_HEIGHT: f64 = 19.0;
        const BOX_RADIUS: f64 = 4.0;
        let mut marks = Vec::new();
        for (text, color) in self.fitting_values(log) {
            let width = FONT.width(&text);
            if color == BAD {
                let center = start + Point::new(width / 2.0, 0.0);
                let outline = Rect::around(center, width + 2.0 * BOX_PADDING, BOX_HEIGHT);
                marks.push(Mark::plate(outline, BOX_RADIUS, None, Some(Pen::new(BAD, 1.0))));
            }
            marks.push(text_at(text, FONT, color, start));
            start.x += width + VALUE_GAP;
        }
        marks
    }

    /// As many of a state machine's values as fit, followed by a count of the rest: `x=1 y=2 +3`. A value that differs
    /// from the leader's has the color `BAD`. Without any values, returns a placeholder that says why.
    fn fitting_values(&self, log: &LogRow) -> Vec<(String, Shade)> {
        let color = |differs| if differs { BAD } else { INK };
        let mut shown = Vec::new();
        let mut used_width = 0.0;
        let mut values = log.values().peekable();
        while let Some(value) = values.peek() {
            let text = FONT.shortened(&self.localize(&value.text), STATE_WIDTH_MAX - 3.0 * VALUE_GAP);
            used_width += FONT.width(&text) + VALUE_GAP;
            if used_width > STATE_WIDTH_MAX {
                let rest: Vec<_> = values.collect();
                shown.push((
                    format!("+{}", rest.len()),
                    color(rest.iter().any(|value| value.differs)),
                ));
                break;
            }
            shown.push((text, color(value.differs)));
            values.next();
        }

        if shown.is_empty() {
            let why = if log.crashed {
                logs::state_down()
            } else {
                logs::state_empty()
            };
            shown.push((self.localize(&why), MUTED));
        }
        shown
    }
}
