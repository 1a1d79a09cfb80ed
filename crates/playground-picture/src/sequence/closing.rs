//! Draws the end of a sequence diagram, and assembles the finished drawing.

use playground_text::{Text, sequence as words};

use super::canvas::{Canvas, MARGIN};
use super::numbers::{Numbers, number_in_margin};
use super::state_rows::StateRow;
use super::{Drawing, Part};
use crate::layout::Rect;
use crate::shape::Shape;

impl Canvas<'_> {
    /// Draws the end of the diagram: the table of current states, the footer, and the lifelines behind everything.
    pub(super) fn finish(mut self, mut numbers: Numbers, footer: &[Text], window_height: f64) -> Drawing {
        /// The distance from the table's top to the middle of its title.
        const TITLE_OFFSET: f64 = 16.0;

        // The current caption's number goes beside the table, if there is one.
        let rows = self.state_rows(self.subject.sequence.after.as_ref());
        let table_number = if rows.is_empty() {
            None
        } else {
            numbers.take_current(self.subject.sequence.step)
        };
        let mut number_shapes = numbers.finish(&mut self);

        // The table's position depends on its height, so lay it out once just to measure it.
        let table_height = self.closing_table(&rows).map(|table| table.area.height);
        let bottom = self.padded_rows_bottom(table_height, footer, window_height);

        // The lifelines and walls end behind the middle of the table.
        let end = bottom + table_height.unwrap_or(0.0) / 2.0;
        let mut behind: Vec<Shape> = self
            .lifelines
            .iter()
            .flat_map(|&actor| self.lifeline_shapes(actor, end))
            .collect();
        behind.extend(self.walls.finish(end));
        behind.append(&mut self.lane_shapes);

        // Place the table at `bottom`, and the footer directly below it.
        self.top_min = bottom;
        self.spacing = 0.0;
        self.parts.extend(self.closing_table(&rows));
        if let Some(number) = table_number {
            number_shapes.extend(number_in_margin(number, bottom + TITLE_OFFSET));
        }
        if !footer.is_empty() {
            self.draw_remark(footer, None);
        }
        Drawing {
            width: self.right + MARGIN,
            height: self.next_row_top().ceil(),
            heads: self.lifelines.iter().map(|&actor| self.lifeline_head(actor)).collect(),
            behind,
            parts: self.parts,
            numbers: number_shapes,
        }
    }

    /// The table of current states, unless it has no rows.
    fn closing_table(&self, rows: &[StateRow]) -> Option<Part> {
        (!rows.is_empty()).then(|| self.states_table(&words::state_now(), rows))
    }

    /// The y at which the space below the rows ends, and the table or the footer begins. The space is chosen so
    /// that the window's top edge avoids cutting through a part when the diagram is scrolled to its end.
    fn padded_rows_bottom(&self, table_height: Option<f64>, footer: &[Text], window_height: f64) -> f64 {
        /// The space below the last row.
        const GAP_WITHOUT_TABLE: f64 = 10.0;
        const GAP_BEFORE_TABLE: f64 = 1.0;

        let footer_height = if footer.is_empty() {
            0.0
        } else {
            let (_, height) = self.remark_lines(footer);
            height
        };
        let gap = if table_height.is_none() {
            GAP_WITHOUT_TABLE
        } else {
            GAP_BEFORE_TABLE
        };
        let rows_bottom = self.next_row_top() + gap;

        // When scrolled to the end, the window begins at `window_top`, which is negative for a short diagram. Add just
        // enough space to move that edge into a gap between parts, or to the diagram's top.
        let window_top = rows_bottom + table_height.unwrap_or(0.0) + footer_height - window_height;
        (rows_bottom + self.next_gap(window_top) - window_top).floor()
    }

    /// The first y at or below `from` where a horizontal line cuts through no part, or `from` itself if there is none
    /// nearby. The result is never above the diagram's top.
    fn next_gap(&self, from: f64) -> f64 {
        /// How far to search. Parts that are side by side can leave no gap for a long stretch.
        const DISTANCE_MAX: f64 = 48.0;
        const TOLERANCE: f64 = 0.5;
        let areas = || self.parts.iter().map(|part| part.area);
        let is_gap = |&y: &f64| areas().all(|area| y <= area.top + TOLERANCE || area.bottom() - TOLERANCE <= y);

        // Unless `from` is in a gap already, the next gap begins at the bottom of some part.
        let bottoms = areas()
            .map(Rect::bottom)
            .filter(|y| (from..from + DISTANCE_MAX).contains(y));
        let gaps = [from].into_iter().chain(bottoms).filter(is_gap);
        gaps.reduce(f64::min).unwrap_or(from).max(0.0)
    }
}
