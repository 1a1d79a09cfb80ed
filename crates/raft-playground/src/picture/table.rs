//! The log table of a still: a row for each server, with as many entries as fit: the last ones, or the highlighted ones.

use playground_text::{controls, picture as words};

use super::glyph::Glyph;
use super::highlight::spot;
use super::shape::Pen;
use super::{Mark, Picture};
use crate::layout::{Detail, Font, Point, Rect};
use crate::model::{EntryState, EntryView, LogRow, Role, Scene, ServerView, Target, prose};
use crate::palette::{BAD, INK, MUTED, PANEL, Shade};
use crate::view::Layers;

const HEAD: f64 = 26.0;
const ROW: f64 = 36.0;
const MARGIN: f64 = 10.0;
const GAP: f64 = 3.0;
/// The minimum and maximum column width.
const COLUMN_MIN: f64 = 40.0;
const COLUMN_MAX: f64 = 176.0;
/// If the logs don't fit with their whole labels, the columns shrink as far as this.
const SHORTENED_COLUMN: f64 = 110.0;
/// The width of a column that shows only terms, in short.
const TERM_COLUMN: f64 = 30.0;
/// If the names and roles would take a larger share of the table's width side by side, the roles go below the names.
const HEADINGS_SHARE_MAX: f64 = 0.4;
/// The distance between a heading's two lines.
const LINE: f64 = 14.0;
/// Only this many entries at the end of each log determine the column width.
const MEASURED: usize = 12;
const FONT: Font = Font::regular(13.0);
const BOLD: Font = Font::bold(13.0);
const NOTE_FONT: Font = Font::regular(12.0);

pub(super) fn height(servers: usize) -> f64 {
    HEAD + ROW * servers as f64 + MARGIN
}

/// The layout of the rows' headings.
struct Headings {
    /// Where a role begins if it is beside its name.
    title_left: f64,
    /// Whether the roles go below the names, unless a note is there.
    is_stacked: bool,
    /// Where the entries begin.
    right: f64,
}

struct Grid {
    left: f64,
    column: f64,
    detail: Detail,
    first: u64,
    last: u64,
}

impl Grid {
    fn cell(&self, index: u64, top: f64, height: f64) -> Rect {
        Rect::new(
            self.left + (index - self.first) as f64 * self.column,
            top,
            self.column - GAP,
            height,
        )
    }

    /// Where a target is, if the table shows it.
    fn area(&self, target: Target, rows: usize) -> Option<Rect> {
        let row = |server: u64| {
            (1..=rows as u64)
                .contains(&server)
                .then(|| HEAD + ROW * (server - 1) as f64 + GAP)
        };
        let cell = |index, top, height| {
            (self.first..=self.last)
                .contains(&index)
                .then(|| self.cell(index, top, height))
        };
        match target {
            Target::Server(server) => {
                let (left, top) = (MARGIN - GAP, row(server)? + GAP);
                Some(Rect::new(left, top, self.left - MARGIN - left, ROW - 4.0 * GAP))
            }
            Target::Index(index) => cell(index, 2.0 * GAP, HEAD + ROW * rows as f64 - 3.0 * GAP),
            Target::Entry { server, index } => cell(index, row(server)?, ROW - 2.0 * GAP),
            Target::Client(_) => None,
        }
    }
}

impl Picture {
    /// The table, with its top left corner at the origin.
    pub(super) fn table(&self, scene: &Scene, width: f64) -> Vec<Mark> {
        let headings = self.headings(scene, width);
        let grid = self.grid(scene, headings.right, width - headings.right - MARGIN);
        let heading = self.words(&controls::logs());
        let mut marks = vec![text_at(heading, FONT, MUTED, Point::new(MARGIN, HEAD / 2.0))];
        let pointed = self.pointed_at(scene);
        marks.extend(
            pointed
                .targets()
                .filter_map(|target| grid.area(target, scene.logs.len()))
                .map(spot),
        );
        for index in grid.first..=grid.last {
            marks.push(Mark::stamp(
                Glyph::plain_text(index.to_string(), FONT, MUTED),
                grid.cell(index, 0.0, HEAD).center(),
            ));
        }
        for (nth, (row, server)) in scene.logs.iter().zip(scene.servers.iter()).enumerate() {
            let top = HEAD + ROW * nth as f64;
            marks.extend(self.row_heading(server, &headings, width, top + ROW / 2.0));
            self.draw_row(scene, row, &grid, top, &mut marks);
        }
        marks
    }

    /// The width that the table needs to show every entry, up to `width_max`.
    pub(super) fn table_width(&self, scene: &Scene, width_max: f64) -> f64 {
        let left = self.headings(scene, width_max).right;
        let grid = self.grid(scene, left, width_max - left - MARGIN);
        // Leave part of another column for the leader's nextIndex mark.
        (left + grid.column * (grid.last as f64 + 0.7) + MARGIN)
            .min(width_max)
            .ceil()
    }

    fn row_name(&self, server: &ServerView, width: f64) -> String {
        BOLD.shortened(&self.words(&server.name), width / 3.0)
    }

    fn row_title(&self, server: &ServerView) -> Option<String> {
        let is_shown = self.layers.shows_title(server.role);
        is_shown.then(|| self.words(&server.title()))
    }

    fn row_note(&self, server: &ServerView) -> Option<String> {
        server.note.as_ref().map(|note| prose::plain(note, self.locale.names))
    }

    fn headings(&self, scene: &Scene, width: f64) -> Headings {
        let name_width = |server: &ServerView| BOLD.width(&self.row_name(server, width));
        let title_width = |server: &ServerView| self.row_title(server).map_or(0.0, |title| BOLD.width(&title));
        let servers = || scene.servers.iter();
        let title_left = 2.0 * MARGIN + servers().map(name_width).fold(0.0, f64::max);
        // Leave room for the longest role, so that the columns don't move during a clip.
        let longest = BOLD.width(&self.words(&Role::Candidate.word()));
        let titles_width = servers().map(title_width).fold(longest, f64::max);
        let is_stacked = title_left + titles_width > HEADINGS_SHARE_MAX * width;
        let right = match is_stacked {
            true => (title_left - MARGIN).max(MARGIN + titles_width),
            false => title_left + titles_width,
        };
        let with_notes = servers().filter_map(|server| {
            let note_right = MARGIN + NOTE_FONT.width(&self.row_note(server)?);
            Some(note_right.max(title_left + title_width(server)))
        });
        Headings {
            title_left,
            is_stacked,
            right: with_notes.fold(right, f64::max) + MARGIN,
        }
    }

    /// A server's name, role and note, on one or two lines that are centered at `y`.
    fn row_heading(&self, server: &ServerView, headings: &Headings, width: f64, y: f64) -> Vec<Mark> {
        let (title, note) = (self.row_title(server), self.row_note(server));
        let is_title_below = headings.is_stacked && title.is_some() && note.is_none();
        let first = if is_title_below || note.is_some() {
            y - LINE / 2.0
        } else {
            y
        };
        let below = Point::new(MARGIN, first + LINE);
        let font = FONT.with_weight(server.role == Role::Leader);
        let color = match server.role {
            Role::Leader | Role::Candidate => self.color(server.term).line,
            Role::Crashed => BAD,
            Role::Follower | Role::PreCandidate => MUTED,
        };
        let title_start = match is_title_below {
            true => below,
            false => Point::new(headings.title_left, first),
        };
        let name = text_at(self.row_name(server, width), font, INK, Point::new(MARGIN, first));
        let title = title.map(|title| text_at(title, font, color, title_start));
        let note = note.map(|note| text_at(note, NOTE_FONT, INK, below));
        [name].into_iter().chain(title).chain(note).collect()
    }

    fn grid(&self, scene: &Scene, left: f64, width: f64) -> Grid {
        let latest = |row: &LogRow| (row.first_index..=row.last_index()).rev().take(MEASURED);
        let entries = scene
            .logs
            .iter()
            .flat_map(|row| latest(row).filter_map(move |index| entry(scene, row, index)));
        let last = scene.logs.iter().map(LogRow::last_index).max().unwrap_or(0);
        let room = (width / last.max(1) as f64).floor().clamp(SHORTENED_COLUMN, COLUMN_MAX);
        let widths = entries.map(|entry| self.chip(&entry, Detail::Full, true, room).size().0 + GAP + 2.0);
        let column = widths.fold(COLUMN_MIN, f64::max).min(room);
        // Initial logs are there to be compared from their first entry, and their terms need little room.
        let (column, detail) = match scene.cluster.has_initial_logs && column * last as f64 > width {
            true => (TERM_COLUMN, Detail::Compact),
            false => (column, Detail::Full),
        };
        let count = ((width / column) as u64).max(1);
        let at_end = last.saturating_sub(count) + 1;
        // The entry before a highlight shows where the logs still agree.
        let highlighted = self.pointed_at(scene).first_index();
        let first = match highlighted.filter(|&index| index < at_end) {
            Some(index) => index.saturating_sub(u64::from(count > 2)).max(1),
            None => at_end,
        };
        Grid {
            left,
            column,
            detail,
            first,
            last: last.min(first + count - 1),
        }
    }

    fn draw_row(&self, scene: &Scene, row: &LogRow, grid: &Grid, top: f64, marks: &mut Vec<Mark>) {
        let cell = |index| grid.cell(index, top + GAP, ROW - 2.0 * GAP);
        if row.first_index > grid.first {
            let (first, last) = (cell(grid.first), cell(grid.last.min(row.first_index - 1)));
            marks.extend(self.snapshot_block(
                Rect {
                    width: last.right() - first.left,
                    ..first
                },
                FONT,
            ));
        }
        if row.last_index() + 1 < grid.first {
            let text = self.words(&words::behind(
                scene.activity.last_index().saturating_sub(row.last_index()),
            ));
            marks.push(text_at(text, FONT, MUTED, Point::new(grid.left, top + ROW / 2.0)));
        }
        for index in grid.first..=grid.last {
            if let Some(entry) = entry(scene, row, index) {
                let chip = self.chip(&entry, grid.detail, true, cell(index).width);
                marks.push(Mark::stamp(
                    Glyph::Entry(chip.widened(cell(index).width)),
                    cell(index).center(),
                ));
            }
        }
        let Some(progress) = row.lag().filter(|_| self.layers.has(Layers::PROGRESS)) else {
            return;
        };
        if (grid.first..=grid.last + 1).contains(&(progress.match_index + 1)) {
            let after = cell(progress.match_index + 1);
            let dot = Rect::around(Point::new(after.left - GAP / 2.0, after.bottom()), 9.0, 9.0);
            marks.push(Mark::plate(dot, 9.0, Some(INK), Some(Pen::new(PANEL, 1.0))));
        }
        if (grid.first..=grid.last + 1).contains(&progress.next_index) {
            let below = Point::new(cell(progress.next_index).center().x, top + ROW);
            let triangle = |size: f64, fill| Mark::Triangle {
                corners: [(0.0, -1.2), (1.0, 0.6), (-1.0, 0.6)].map(|(x, y)| below + Point::new(x, y) * size),
                fill,
                opacity: 1.0,
            };
            marks.extend([triangle(5.0, INK), triangle(2.8, PANEL)]);
        }
    }
}

/// A text that begins at a point.
fn text_at(text: String, font: Font, color: Shade, start: Point) -> Mark {
    let center = start + Point::new(font.width(&text) / 2.0, 0.0);
    Mark::stamp(Glyph::plain_text(text, font, color), center)
}

fn entry(scene: &Scene, row: &LogRow, index: u64) -> Option<EntryView> {
    let entry = row
        .entries
        .get(usize::try_from(index.checked_sub(row.first_index)?).ok()?)?;
    Some(EntryView {
        term: entry.term,
        label: if scene.cluster.has_initial_logs {
            "".into()
        } else {
            entry.label
        },
        change: entry.change,
        state: match row.crashed {
            true => EntryState::Kept,
            false => EntryState::of(entry.durable, entry.committed),
        },
        differs: row.differs(index),
    })
}
