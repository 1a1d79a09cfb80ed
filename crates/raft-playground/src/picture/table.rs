//! The log table of a still: a row for each server, with as many of the last entries as fit.

use playground_text::{controls, picture as words};

use super::glyph::Glyph;
use super::highlight::spot;
use super::shape::Pen;
use super::{Mark, Picture};
use crate::layout::{Detail, Font, Point, Rect};
use crate::model::{EntryState, EntryView, LogRow, Role, Scene, ServerView, Target, prose};
use crate::palette::{BAD, INK, MUTED, PANEL};
use crate::view::Layers;

const HEAD: f64 = 26.0;
const ROW: f64 = 36.0;
const MARGIN: f64 = 10.0;
const GAP: f64 = 3.0;
/// The minimum and maximum column width.
const COLUMN_MIN: f64 = 40.0;
const COLUMN_MAX: f64 = 110.0;
/// Only this many entries at the end of each log determine the column width.
const MEASURED: usize = 12;
const FONT: Font = Font::regular(13.0);
const BOLD: Font = Font::bold(13.0);

pub(super) fn height(servers: usize) -> f64 {
    HEAD + ROW * servers as f64 + MARGIN
}

struct Grid {
    left: f64,
    column: f64,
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
        let name = |server: &ServerView| self.row_name(server, width);
        let heading = self.words(&controls::logs());
        let (title_left, left) = self.row_headings(scene, width);
        let grid = self.grid(scene, left, width - left - MARGIN);
        let at_left = |glyph: Glyph, y| {
            let x = MARGIN + glyph.size().0 / 2.0;
            Mark::stamp(glyph, Point::new(x, y))
        };
        let mut marks = vec![at_left(Glyph::plain_text(heading, FONT, MUTED), HEAD / 2.0)];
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
            let font = FONT.with_weight(server.role == Role::Leader);
            marks.push(at_left(Glyph::plain_text(name(server), font, INK), top + ROW / 2.0));
            if let Some(title) = self.row_title(server) {
                let color = match server.role {
                    Role::Leader | Role::Candidate => self.color(server.term).line,
                    Role::Crashed => BAD,
                    Role::Follower | Role::PreCandidate => MUTED,
                };
                let center = Point::new(title_left + font.width(&title) / 2.0, top + ROW / 2.0);
                marks.push(Mark::stamp(Glyph::plain_text(title, font, color), center));
            }
            self.draw_row(scene, row, &grid, top, &mut marks);
        }
        marks
    }

    /// The width that the table needs to show every entry, up to `width_max`.
    pub(super) fn table_width(&self, scene: &Scene, width_max: f64) -> f64 {
        let (_, left) = self.row_headings(scene, width_max);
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
        let note = server.note.as_ref().map(|note| prose::plain(note, self.locale.names));
        note.or_else(|| {
            self.layers
                .shows_title(server.role)
                .then(|| self.words(&server.title()))
        })
    }

    /// The x coordinates at which the servers' titles and the entries begin.
    fn row_headings(&self, scene: &Scene, width: f64) -> (f64, f64) {
        let names = scene
            .servers
            .iter()
            .map(|server| BOLD.width(&self.row_name(server, width)));
        let title_left = 2.0 * MARGIN + names.fold(0.0, f64::max);
        // Leave room for the longest role, so that the columns don't move during a clip.
        let longest = BOLD.width(&self.words(&Role::Candidate.word()));
        let titles = scene
            .servers
            .iter()
            .filter_map(|server| Some(BOLD.width(&self.row_title(server)?)));
        (title_left, title_left + titles.fold(longest, f64::max) + MARGIN)
    }

    fn grid(&self, scene: &Scene, left: f64, width: f64) -> Grid {
        let latest = |row: &LogRow| (row.first_index..=row.last_index()).rev().take(MEASURED);
        let entries = scene
            .logs
            .iter()
            .flat_map(|row| latest(row).filter_map(move |index| entry(scene, row, index)));
        let widths = entries.map(|entry| self.chip(&entry, Detail::Full, true, COLUMN_MAX).size().0 + GAP + 2.0);
        let column = widths.fold(COLUMN_MIN, f64::max);
        let last = scene.logs.iter().map(LogRow::last_index).max().unwrap_or(0);
        Grid {
            left,
            column,
            first: last.saturating_sub(((width / column) as u64).max(1)) + 1,
            last,
        }
    }

    fn draw_row(&self, scene: &Scene, row: &LogRow, grid: &Grid, top: f64, marks: &mut Vec<Mark>) {
        let cell = |index| grid.cell(index, top + GAP, ROW - 2.0 * GAP);
        if row.first_index > grid.first {
            let (first, last) = (cell(grid.first), cell(row.first_index - 1));
            marks.extend(self.snapshot_block(
                Rect {
                    width: last.right() - first.left,
                    ..first
                },
                FONT,
            ));
        }
        if row.last_index() + 1 < grid.first {
            let text = self.words(&words::behind(grid.last - row.last_index()));
            let x = grid.left + FONT.width(&text) / 2.0;
            marks.push(Mark::stamp(
                Glyph::plain_text(text, FONT, MUTED),
                Point::new(x, top + ROW / 2.0),
            ));
        }
        for index in grid.first..=grid.last {
            if let Some(entry) = entry(scene, row, index) {
                let chip = self.chip(&entry, Detail::Full, true, cell(index).width);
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
        state: match (entry.durable, entry.committed) {
            _ if row.crashed => EntryState::Kept,
            (false, _) => EntryState::NotDurable,
            (true, false) => EntryState::Uncommitted,
            (true, true) => EntryState::Committed,
        },
        differs: row.differs(index),
    })
}
