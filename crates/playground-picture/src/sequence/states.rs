//! Draws a table across a sequence diagram's lifelines that shows what each of them holds. Arrows alone cannot show
//! what is in whose log.
//!
//! The table's first line has its title and a key: a legend for the entries. Below that are the rows from
//! `state_rows`, with each cell centered on its lifeline. It is drawn from top to bottom, and each function moves `y`
//! past what it draws.
//!
//! Headings and entries come in several *wordings*, from long to short. The longest one that fits is drawn.
//!
//! The table has a row for each index, because a lifeline's column is too narrow for a log. A script that was written
//! for the ring gets these tables, because its captions speak of logs and roles. A script with `show: sequence` has to
//! ask for them, so that its live figure fits in the room of its image.

use playground_model::label::Labels;
use playground_model::{Actor, EntryState, Role};
use playground_text::{Text, picture, sequence as words};

use super::Part;
use super::canvas::{Canvas, SMALL_FONT, line_height, text_block, wrap_lines};
use super::state_rows::{Cell, CellKind, StateRow};
use crate::entry::entry_box;
use crate::layout::{Font, Point, Rect};
use crate::palette::{BAD, EDGE, GOOD, INK, MUTED, NO_TERM, PANEL, STAGE, Shade};
use crate::shape::{self, Pen, Shape};

const FONT: Font = Font::regular(12.0);
const TITLE_FONT: Font = Font::bold(11.0);
const LINE_HEIGHT: f64 = 18.0;
/// How many lines a text can wrap to, without a box and inside one.
const LINES_MAX: usize = 3;
const BOXED_LINES_MAX: usize = 2;
/// The space inside the table's frame, and outside it.
const PADDING: f64 = 5.0;
const CELL_WIDTH_MAX: f64 = 124.0;
const ROW_GAP: f64 = 3.0;
const COLUMN_GAP_MIN: f64 = 6.0;
/// The space between a heading and its row, and the least space between the heading and the frame.
const HEADING_GAP: f64 = 4.0;
const HEADING_INSET: f64 = 2.0;
/// The size of a sample entry in the key.
const SAMPLE_WIDTH: f64 = 15.0;
const SAMPLE_HEIGHT: f64 = 11.0;
/// The spaces in the first line: after the title, between samples and their meaning, and after a meaning.
const TITLE_GAP: f64 = 16.0;
const SAMPLE_GAP: f64 = 4.0;
const MEANING_GAP: f64 = 10.0;
/// Cells that are narrower than this use the small font.
const NARROW_CELL_WIDTH: f64 = 100.0;
const FRAME_RADIUS: f64 = 6.0;
/// The space between the frame and the table's first line, and between its last row and the frame.
const TOP_INSET: f64 = 2.0;
const BOTTOM_INSET: f64 = 3.0;
/// The opacity of the gray that sets the table apart from the diagram.
const TINT_OPACITY: f64 = 0.06;
/// The total space above and below the text in a cell or a row's title.
const TEXT_PADDING_Y: f64 = 4.0;

impl Canvas<'_> {
    /// The table, below everything that has been drawn.
    pub(super) fn states_table(&self, title: &Text, rows: &[StateRow]) -> Part {
        let top = self.next_row_top();
        let mut y = top + PADDING + TOP_INSET;
        let mut content = self.draw_title_and_key(title, rows, &mut y);
        let cells = rows.iter().flat_map(|row| &row.cells);
        let entries = cells.filter(|(_, cell)| matches!(cell.kind, CellKind::Entry { .. }));
        let labels: Labels = entries
            .filter_map(|(_, cell)| Some(self.subject.localize(cell.wordings.last()?).into()))
            .collect();
        for row in rows {
            content.extend(self.draw_state_row(row, &labels, &mut y));
        }

        // The frame's height is known only now, but its shapes go first, so that they are behind the content.
        let frame = Rect::new(
            self.left,
            top + PADDING,
            self.right - self.left,
            y + BOTTOM_INSET - top - PADDING,
        );
        let mut shapes = vec![
            Shape::path(
                shape::rounded(frame, FRAME_RADIUS),
                Some(STAGE),
                Some(Pen::new(EDGE, 1.0)),
            ),
            Shape::filled(shape::rounded(frame, FRAME_RADIUS), MUTED).faded(TINT_OPACITY),
        ];
        shapes.extend(content);
        Part {
            target: None,
            area: self.find_full_row(frame.height + 2.0 * PADDING),
            branches: Vec::new(),
            shapes,
            text: self.subject.localize(&self.spoken_table(title, rows)),
            points: Vec::new(),
            y: frame.center().y,
        }
    }

    /// Draws the title, followed by a key to the entry states that occur in `rows`. Moves `y` down past them.
    fn draw_title_and_key(&self, title: &Text, rows: &[StateRow], y: &mut f64) -> Vec<Shape> {
        let start = self.left + PADDING + 1.0;
        let mut cursor = Point::new(start, *y + LINE_HEIGHT / 2.0);
        let title = self.subject.localize(title);
        let width = TITLE_FONT.width(&title);
        let mut shapes = vec![Shape::text(
            title,
            cursor + Point::new(width / 2.0, 0.0),
            TITLE_FONT,
            INK,
        )];
        cursor.x += width + TITLE_GAP;

        // Each item of the key is a few sample entries and their meaning. An item that does not fit starts a new line.
        let states = [
            EntryState::Committed,
            EntryState::Uncommitted,
            EntryState::NotDurable,
            EntryState::Kept,
        ];
        for state in states {
            let terms = self.sample_terms(state, rows);
            let Some(meaning) = state_meaning(state) else { continue };
            if terms.is_empty() {
                continue;
            }
            let meaning = self.subject.localize(&meaning);
            let text_width = SMALL_FONT.width(&meaning);
            let width = terms.len() as f64 * SAMPLE_WIDTH + SAMPLE_GAP + text_width;
            if cursor.x + width > self.right - PADDING {
                cursor = Point::new(start, cursor.y + line_height(SMALL_FONT) + 2.0);
            }

            self.draw_samples(&terms, state, cursor, &mut shapes);
            let text_center = cursor + Point::new(width - text_width / 2.0, 0.0);
            shapes.push(Shape::text(meaning, text_center, SMALL_FONT, MUTED));
            cursor.x += width + MEANING_GAP;
        }
        *y = cursor.y + LINE_HEIGHT / 2.0;
        shapes
    }

    /// Draws one sample entry for each term, side by side. `start` is the middle of the first sample's left edge.
    fn draw_samples(&self, terms: &[u64], state: EntryState, start: Point, shapes: &mut Vec<Shape>) {
        let top = start.y - SAMPLE_HEIGHT / 2.0;
        for (nth, &term) in terms.iter().enumerate() {
            let area = Rect::new(start.x + nth as f64 * SAMPLE_WIDTH, top, SAMPLE_WIDTH, SAMPLE_HEIGHT);
            let (frame, _ink) = entry_box(area, state, self.entry_colors(term, state));
            shapes.extend(frame);
        }
    }

    /// One term for each color that entries in this state have. With a single sample, the key would seem to explain the
    /// color instead of the outline.
    fn sample_terms(&self, wanted: EntryState, rows: &[StateRow]) -> Vec<u64> {
        let term_of = |(_, cell): &(Actor, Cell)| match cell.kind {
            CellKind::Entry { term, state } if state_meaning(state) == state_meaning(wanted) => Some(term),
            _ => None,
        };
        let mut terms: Vec<u64> = rows.iter().flat_map(|row| &row.cells).filter_map(term_of).collect();
        terms.sort_unstable();
        terms.dedup_by_key(|term| self.entry_colors(*term, wanted));
        terms
    }

    /// Moves `y` down past the row.
    fn draw_state_row(&self, row: &StateRow, labels: &Labels, y: &mut f64) -> Vec<Shape> {
        let width = self.cell_width();
        let mut shapes = Vec::new();
        if let Some(title) = &row.title {
            shapes.extend(self.draw_row_title(title, y));
        }

        // All cells are as tall as the one with the most text.
        let lines: Vec<_> = row
            .cells
            .iter()
            .map(|(_, cell)| self.cell_lines(cell, labels, width))
            .collect();
        let heights = lines
            .iter()
            .map(|(lines, font)| lines.len() as f64 * line_height(*font) + TEXT_PADDING_Y);
        let height = heights.fold(LINE_HEIGHT, f64::max) + self.cell_growth;
        let middle = *y + height / 2.0;
        *y += height + ROW_GAP;

        shapes.extend(self.row_heading(row, middle));
        for ((actor, cell), (lines, font)) in row.cells.iter().zip(&lines) {
            let area = Rect::around(Point::new(self.lifeline_x(*actor), middle), width, height);
            self.draw_cell(cell.kind, area, lines, *font, &mut shapes);
        }
        shapes
    }

    /// Draws the box or mark that this kind of cell has, and then its text in the matching color.
    fn draw_cell(&self, kind: CellKind, area: Rect, lines: &[String], font: Font, shapes: &mut Vec<Shape>) {
        let ink = match kind {
            CellKind::Plain => INK,
            CellKind::Voter(is_counted) => {
                shapes.extend(voter_mark(area.center(), is_counted));
                return;
            }
            CellKind::Role(standing) => match standing.role {
                Role::Crashed => BAD,
                Role::Follower | Role::Stopped => INK,
                Role::Leader | Role::Candidate | Role::PreCandidate => self.term_color(standing.term).line,
            },
            CellKind::Entry { term, state } => {
                let (frame, ink) = entry_box(area, state, self.entry_colors(term, state));
                shapes.extend(frame);
                ink
            }
            CellKind::Snapshot => {
                shapes.push(Shape::path(
                    shape::rounded(area, 1.0),
                    Some(PANEL),
                    Some(Pen::new(MUTED, 1.0)),
                ));
                INK
            }
        };
        shapes.extend(text_block(lines, area.center(), font, ink));
    }

    /// A rule across the table, and a sentence below it. Moves `y` down past them.
    fn draw_row_title(&self, title: &Text, y: &mut f64) -> Vec<Shape> {
        let (left, right) = (self.left + PADDING, self.right - PADDING);
        let lines = wrap_lines(&self.subject.localize(title), FONT, right - left, LINES_MAX);
        let height = lines.len() as f64 * line_height(FONT) + TEXT_PADDING_Y;
        let rule = shape::polyline([left, right].map(|x| Point::new(x, *y)));
        let mut shapes = vec![Shape::stroked(rule, Pen::new(EDGE, 1.0))];
        shapes.extend(text_block(
            &lines,
            Point::new(left.midpoint(right), *y + height / 2.0 + 1.0),
            FONT,
            INK,
        ));
        *y += height;
        shapes
    }

    /// An entry's outline and fill colors. Entries that are `Kept` on a crashed server's disk are gray in every term.
    fn entry_colors(&self, term: u64, state: EntryState) -> [Shade; 2] {
        let color = if state == EntryState::Kept {
            NO_TERM
        } else {
            self.term_color(term)
        };
        [color.line, color.fill]
    }

    /// The width of all cells. A cell must clear its neighbors, which are `pitch` apart, and the last cell's right half
    /// must stay inside the frame.
    fn cell_width(&self) -> f64 {
        let last = self.lifelines.last().map_or(self.left, |&actor| self.lifeline_x(actor));
        CELL_WIDTH_MAX
            .min(self.pitch - COLUMN_GAP_MIN)
            .min(2.0 * (self.right - last - PADDING))
    }

    /// A cell's lines and font. An entry is wrapped only if even its shortest wording does not fit.
    fn cell_lines(&self, cell: &Cell, labels: &Labels, width: f64) -> (Vec<String>, Font) {
        let wordings: Vec<String> = cell.wordings.iter().map(|text| self.subject.localize(text)).collect();
        let is_leader = matches!(cell.kind, CellKind::Role(standing) if standing.role == Role::Leader);
        let font = if width < NARROW_CELL_WIDTH { SMALL_FONT } else { FONT }.with_weight(is_leader);
        let lines = match cell.kind {
            CellKind::Entry { .. } | CellKind::Snapshot => {
                let fitting = wordings.iter().find(|text| font.width(text) <= width - PADDING);
                let shortest = &wordings[wordings.len() - 1];
                let fits = |text: &str| font.wrapped(text, width - PADDING).len() <= BOXED_LINES_MAX;
                font.wrapped(&labels.fit(fitting.unwrap_or(shortest), fits), width - PADDING)
            }
            CellKind::Voter(_) => Vec::new(),
            // A role has no box, so it can use the gap between cells.
            CellKind::Role(_) => wrap_lines(&wordings[0], font, width + PADDING, LINES_MAX),
            CellKind::Plain => wordings
                .iter()
                .flat_map(|line| wrap_lines(line, font, width, LINES_MAX))
                .collect(),
        };
        (lines, font)
    }

    /// The longest heading that fits to the left of the first server's cell, if any does.
    fn row_heading(&self, row: &StateRow, y: f64) -> Option<Shape> {
        let servers = self.lifelines.iter().filter(|actor| actor.server().is_some());
        let first = servers.map(|&actor| self.lifeline_x(actor)).reduce(f64::min)?;
        let right = first - self.cell_width() / 2.0 - HEADING_GAP;
        let mut wordings = row.headings.iter().map(|text| self.subject.localize(text));
        let text = wordings.find(|text| SMALL_FONT.width(text) <= right - self.left - HEADING_INSET)?;
        let center = Point::new(right - SMALL_FONT.width(&text) / 2.0, y);
        Some(Shape::text(text, center, SMALL_FONT, MUTED))
    }

    /// The table for screen readers: lifeline by lifeline, and then the rows' titles.
    fn spoken_table(&self, title: &Text, rows: &[StateRow]) -> Text {
        let columns = self
            .lifelines
            .iter()
            .filter_map(|&actor| self.spoken_column(actor, rows));
        let row_titles = rows.iter().filter_map(|row| row.title.clone());
        match columns.chain(row_titles).reduce(words::with_semicolon) {
            Some(content) => words::with_colon(title.clone(), content),
            None => title.clone(),
        }
    }

    fn spoken_column(&self, actor: Actor, rows: &[StateRow]) -> Option<Text> {
        let cells = rows.iter().filter_map(|row| spoken_cell(row, actor));
        let cells = cells.reduce(words::with_comma)?;
        Some(words::with_value(self.lifeline_name(actor), cells))
    }
}

/// A lifeline's cell in its longest wording, after the row's heading.
fn spoken_cell(row: &StateRow, actor: Actor) -> Option<Text> {
    let (_, cell) = row.cells.iter().find(|(other, _)| *other == actor)?;
    let longest = cell.wordings[0].clone();
    let text = match cell.kind {
        CellKind::Entry { state, .. } if let Some(meaning) = state_meaning(state) => {
            words::in_parentheses(longest, meaning)
        }
        CellKind::Plain => cell.wordings.iter().cloned().reduce(words::with_comma)?,
        _ => longest,
    };
    Some(match row.headings.first() {
        Some(heading) => words::with_value(heading.clone(), text),
        None => text,
    })
}

/// A green tick for a voter that counts, and an empty circle for one that does not.
fn voter_mark(center: Point, is_counted: bool) -> Vec<Shape> {
    let circle = shape::circle(center, 7.5);
    if !is_counted {
        return vec![Shape::path(circle, Some(PANEL), Some(Pen::new(MUTED, 1.2)))];
    }
    let tick = [(-3.5, 0.0), (-1.0, 3.0), (3.5, -3.0)].map(|(x, y)| center + Point::new(x, y));
    vec![
        Shape::filled(circle, GOOD),
        Shape::stroked(shape::polyline(tick), Pen::new(PANEL, 1.8)),
    ]
}

/// The key's text for an entry's state. States with the same text share one item of the key.
fn state_meaning(state: EntryState) -> Option<Text> {
    match state {
        EntryState::Committed => Some(picture::key_committed()),
        EntryState::Uncommitted => Some(picture::not_known_to_be_committed()),
        EntryState::NotDurable | EntryState::CommittedElsewhere => Some(picture::key_not_durable()),
        EntryState::Kept => Some(picture::key_kept()),
        EntryState::Unknown => None,
    }
}
