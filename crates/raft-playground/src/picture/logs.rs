//! The logs in the ring: a tray beside each server, with the same indexes in the same columns on every server.
//!
//! A tray has room for only a few entries, so [`Picture::columns`] first chooses one window of indexes for all trays.
//! The drawing functions must all be given the same [`Columns`]. A *slot* is one column of one tray. It holds an entry,
//! part of a snapshot's block, or a placeholder. A log that ends before the window is described in words instead.

use playground_text::{logs, picture as words};

use super::entry::Chip;
use super::glyph::Glyph;
use super::highlight::spot;
use super::icon::Icon;
use super::shape::Pen;
use super::{Clock, Mark, Picture, has_heavy_workload};
use crate::layout::{Detail, Font, Point, Rect, Seat, tenths};
use crate::model::lag::Lag;
use crate::model::{EffectKind, EntryView, LogTail, Scene, TAIL_ENTRIES, Target};
use crate::palette::{EDGE, MUTED, PANEL, WIRE};

/// The space between two entries, and between an entry and the edge of its tray.
const GAP: f64 = 2.0;
/// The room for the dots that stand for earlier entries.
const DOTS_WIDTH: f64 = 7.0;
/// The width and height of an entry without words.
const BLOCK: [f64; 2] = [10.0, 21.0];
/// A write takes at most this share of a tray, so that two always fit.
const COLUMN_SHARE_MAX: f64 = 0.45;
/// The entries at this many of the last indexes decide whether all entries are labeled with their terms.
const RECENT_INDEXES: usize = 5;
/// A new entry's opacity as it starts to slide into its slot.
const ARRIVAL_OPACITY: f64 = 0.3;

/// The indexes that the trays show.
#[derive(Debug, Default)]
pub(super) struct Columns {
    /// The index in the first column.
    pub(super) first: u64,
    spans: Vec<ColumnSpan>,
    /// Whether entries are labeled with their terms. While all entries are from the newest term, the color is enough.
    names_terms: bool,
    newest_term: Option<u64>,
    /// Whether entries are narrow blocks without words. Under a heavy workload, a small tray would otherwise hold only
    /// entries that no follower has yet.
    are_blocks: bool,
}

#[derive(Clone, Copy, Debug)]
struct ColumnSpan {
    /// Measured from the tray's left edge.
    left: f64,
    width: f64,
}

impl Columns {
    pub(super) fn last(&self) -> u64 {
        self.first + self.spans.len() as u64 - 1
    }

    /// Whether a log is long enough to reach the visible columns.
    fn shows(&self, tail: &LogTail) -> bool {
        !self.spans.is_empty() && (self.first <= 1 || tail.last_index >= self.first)
    }

    /// The place of an index in a tray, if it is shown.
    pub(super) fn slot(&self, tray: Rect, index: u64) -> Option<Rect> {
        let &ColumnSpan { left, width } = self.spans.get(usize::try_from(index.checked_sub(self.first)?).ok()?)?;
        Some(Rect::new(
            tray.left + left,
            tray.top + GAP,
            width,
            tray.height - 2.0 * GAP,
        ))
    }

    /// The place of a run of indexes in a tray, if all of them are shown.
    fn block(&self, tray: Rect, first: u64, last: u64) -> Option<Rect> {
        let (first, last) = (self.slot(tray, first)?, self.slot(tray, last)?);
        Some(Rect {
            width: last.right() - first.left,
            ..first
        })
    }
}

impl Picture {
    /// Chooses as many of the last indexes as fit. Each column is as wide as its widest entry on any server.
    pub(super) fn columns(&self, scene: &Scene) -> Columns {
        let last = scene.activity.last_index();
        let style = self.column_style(scene, last);
        let widths = self.fitting_column_widths(scene, last, &style);
        let first = last + 1 - widths.len() as u64;

        let mut next_left = GAP + 1.0 + dots_width_before(first);
        let mut spans = Vec::with_capacity(widths.len());
        for width in widths.into_iter().rev() {
            next_left += width + GAP;
            let left = next_left - width - GAP;
            spans.push(ColumnSpan { left, width });
        }
        Columns { first, spans, ..style }
    }

    /// Decides how entries look, which their widths depend on. The result has no columns yet.
    fn column_style(&self, scene: &Scene, last: u64) -> Columns {
        let newest_term = scene.servers.iter().map(|server| server.term).max();
        let names_terms = indexes_back_from(last)
            .take(RECENT_INDEXES)
            .flat_map(|index| entries_at(scene, index))
            .any(|entry| Some(entry.term) != newest_term);
        Columns {
            names_terms,
            newest_term,
            are_blocks: self.ring.detail < Detail::Full && has_heavy_workload(scene),
            ..Columns::default()
        }
    }

    /// The widths of the columns that fit into a tray, from index `last` backward.
    fn fitting_column_widths(&self, scene: &Scene, last: u64, style: &Columns) -> Vec<f64> {
        let room = self.tray_room();
        let has_labels = self.ring.detail > Detail::Mini && !style.are_blocks;
        let label_width = self.ring.metrics().note.width(&self.words(&logs::snapshot())) + 6.0;
        let mut widths = Vec::new();
        // There is one gap fewer than there are columns.
        let mut used = -GAP;
        for index in indexes_back_from(last) {
            let fits = |width: f64| used + width + GAP + dots_width_before(index) <= room;
            let mut width = self.width_at_index(scene, index, style);
            // A snapshot's last column makes room for its label, unless the label can span the column before it too.
            if has_labels && scene.activity.tails.iter().any(|tail| tail.compacted_index == index) {
                let before = (index > 1).then(|| self.width_at_index(scene, index - 1, style) + GAP);
                let before = before.filter(|before| fits(label_width.max(width + before)));
                width = width.max((label_width - before.unwrap_or(0.0)).ceil());
            }
            if !fits(width) {
                break;
            }
            used += width + GAP;
            widths.push(width);
        }
        widths
    }

    /// The width of the widest entry at an index, or a third of the tray if no server has one.
    fn width_at_index(&self, scene: &Scene, index: u64, style: &Columns) -> f64 {
        // Most servers have the same entry, so skip the duplicates before measuring.
        let mut distinct: Vec<&EntryView> = entries_at(scene, index).collect();
        distinct.dedup_by_key(|entry| (entry.term, &entry.label));
        let widths = distinct.into_iter().map(|entry| self.column_width(entry, style));
        widths.reduce(f64::max).unwrap_or(self.tray_room() / 3.0).ceil()
    }

    /// The width that a tray has for its columns.
    fn tray_room(&self) -> f64 {
        self.ring.card_width - 2.0 * GAP - 2.0
    }

    /// The width of a column that holds only this entry.
    pub(super) fn column_width(&self, entry: &EntryView, columns: &Columns) -> f64 {
        let share = if entry.change.is_some() { 1.0 } else { COLUMN_SHARE_MAX };
        self.column_chip(entry, self.ring.detail, columns, share * self.tray_room())
            .size()
            .0
    }

    /// A server's tray, if the ring shows logs.
    pub(super) fn tray(&self, server: u64) -> Option<Rect> {
        self.ring
            .seat(server)
            .card
            .map(|card| card.log)
            .filter(|log| log.height > 0.0)
    }

    /// Draws the trays, and the highlights in them. While every log is empty, the trays say so.
    pub(super) fn draw_trays(&self, scene: &Scene, columns: &Columns, marks: &mut Vec<Mark>) {
        let pointed = self.pointed_at(scene);
        for (server, tail) in (1..).zip(&scene.activity.tails) {
            let Some(tray) = self.tray(server) else { continue };
            marks.push(Mark::plate(
                tray,
                tray.height / 5.0,
                Some(PANEL),
                Some(Pen::new(EDGE, 1.0)),
            ));
            let words = self.words(&words::empty_log());
            let font = self.ring.metrics().note;
            if columns.spans.is_empty() && font.width(&words) + 2.0 * GAP <= tray.width {
                marks.push(Mark::stamp(Glyph::plain_text(words, font, MUTED), tray.center()));
            }

            // Adjacent highlighted entries share one highlight.
            let indexes = columns.first.max(tail.compacted_index + 1)..=columns.last();
            let indexes: Vec<u64> = indexes
                .filter(|&index| columns.shows(tail) && pointed.covers(server, index))
                .collect();
            let runs = indexes.chunk_by(|one, next| one + 1 == *next);
            marks.extend(
                runs.filter_map(|run| columns.block(tray, *run.first()?, *run.last()?))
                    .map(spot),
            );
        }
    }

    /// Numbers the columns if a caption or a highlight names an index.
    pub(super) fn draw_indexes(&self, scene: &Scene, columns: &Columns, marks: &mut Vec<Mark>) {
        let is_index = |target| matches!(target, Target::Index(_) | Target::Entry { .. });
        if !scene.cast().is_some_and(|cast| cast.names_indexes) && !self.highlight.targets().any(is_index) {
            return;
        }
        let font = Font::regular(self.ring.metrics().note.size().min(12.0));
        for (seat, tail) in self.ring.seats.iter().zip(&scene.activity.tails) {
            let Some(card) = seat.card else { continue };
            if !columns.shows(tail) || card.indexes.height <= 0.0 {
                continue;
            }
            for index in columns.first..=columns.last() {
                let number = index.to_string();
                if let Some(slot) = columns.slot(card.indexes, index)
                    && font.width(&number) <= slot.width
                {
                    marks.push(Mark::stamp(Glyph::plain_text(number, font, MUTED), slot.center()));
                }
            }
        }
    }

    /// Draws the contents of the trays.
    pub(super) fn draw_logs(&self, scene: &Scene, columns: &Columns, clock: Clock, marks: &mut Vec<Mark>) {
        for (server, tail) in (1..).zip(&scene.activity.tails) {
            let Some(tray) = self.tray(server) else { continue };
            if !columns.shows(tail) {
                if tail.last_index < columns.last() {
                    marks.push(self.instead_of_entries(tray, Lag::of(scene, server)));
                }
                continue;
            }
            if columns.first > 1 {
                let dots = Glyph::icon(Icon::Dots, DOTS_WIDTH, MUTED);
                marks.push(Mark::stamp(
                    dots,
                    Point::new(tray.left + GAP + DOTS_WIDTH / 2.0, tray.center().y),
                ));
            }
            marks.extend(self.snapshot(tray, tail, columns));
            self.draw_tray_entries(scene, server, tray, columns, clock, marks);
        }
    }

    fn draw_tray_entries(
        &self,
        scene: &Scene,
        server: u64,
        tray: Rect,
        columns: &Columns,
        clock: Clock,
        marks: &mut Vec<Mark>,
    ) {
        let tail = &scene.activity.tails[server as usize - 1];
        // Entries that have just arrived slide and fade into their slots.
        let received = self
            .effects(scene, clock)
            .find_map(|(effect, progress)| match effect.kind {
                EffectKind::Received { first } if effect.server == server => Some((first, progress)),
                _ => None,
            });
        for index in columns.first.max(tail.compacted_index + 1)..=columns.last() {
            let Some(slot) = columns.slot(tray, index) else {
                continue;
            };
            let Some(entry) = tail.get(index) else {
                marks.push(placeholder(slot));
                continue;
            };
            let glyph = self.entry_in(slot, entry, columns);
            marks.push(match received {
                Some((first, progress)) if index >= first => {
                    let at = self.slide_start(server, slot).toward(slot.center(), progress);
                    Mark::stamp(glyph, at).faded((ARRIVAL_OPACITY + progress).min(1.0))
                }
                _ => Mark::stamp(glyph, slot.center()),
            });
        }
    }

    /// Where a new entry starts to slide into its slot: at the server's edge, unless it would cross the earlier
    /// entries.
    fn slide_start(&self, server: u64, slot: Rect) -> Point {
        let Seat { center, card } = *self.ring.seat(server);
        match card {
            Some(card) if center.x < slot.left => slot.center() + Point::new(0.0, card.open_side() * slot.height * 0.8),
            _ => center + center.direction(slot.center()) * self.ring.reach,
        }
    }

    /// An entry in the style of the columns.
    fn column_chip(&self, entry: &EntryView, detail: Detail, columns: &Columns, width_max: f64) -> Chip {
        let names_term = columns.names_terms || Some(entry.term) != columns.newest_term;
        let chip = self.chip(entry, detail, names_term, width_max);
        if columns.are_blocks && detail > Detail::Mini {
            Chip {
                lines: Vec::new(),
                size: BLOCK.map(tenths),
                ..chip
            }
        } else {
            chip
        }
    }

    pub(super) fn entry_in(&self, slot: Rect, entry: &EntryView, columns: &Columns) -> Glyph {
        let chip = self.column_chip(entry, self.ring.detail, columns, slot.width + 0.1);
        Glyph::Entry(chip.widened(slot.width))
    }

    /// The text that a tray shows when its log ends before the first column.
    fn instead_of_entries(&self, tray: Rect, lag: Lag) -> Mark {
        let wordings = lag.wordings();
        let font = self.ring.metrics().note;
        let text = font.fitting(
            wordings.iter().map(|wording| self.words(wording)),
            tray.width - 2.0 * GAP,
        );
        let text = Glyph::Text {
            text,
            font,
            color: MUTED,
            halo: Some(PANEL),
        };
        Mark::stamp(text, tray.center())
    }

    /// One block for all the columns that a snapshot has replaced.
    fn snapshot(&self, tray: Rect, tail: &LogTail, columns: &Columns) -> Vec<Mark> {
        let block = columns.block(tray, columns.first, tail.compacted_index);
        block.map_or_else(Vec::new, |block| {
            self.snapshot_block(block.grown(-1.0), self.ring.metrics().note)
        })
    }

    pub(super) fn snapshot_block(&self, block: Rect, font: Font) -> Vec<Mark> {
        let word = self.words(&logs::snapshot());
        let content = if font.width(&word) + 4.0 <= block.width && font.size() <= block.height {
            Glyph::plain_text(word, font, MUTED)
        } else {
            Glyph::icon(Icon::Disk, block.height * 0.6, MUTED)
        };
        vec![
            Mark::plate(block, 1.0, Some(PANEL), Some(Pen::new(MUTED, 1.3))),
            Mark::stamp(content, block.center()),
        ]
    }
}

/// The indexes that can get a column, newest first.
fn indexes_back_from(last: u64) -> impl Iterator<Item = u64> {
    (last.saturating_sub(TAIL_ENTRIES) + 1..=last).rev()
}

/// The entry at an index on each server that has one.
fn entries_at(scene: &Scene, index: u64) -> impl Iterator<Item = &EntryView> {
    scene.activity.tails.iter().filter_map(move |tail| tail.get(index))
}

/// The room for the dots in a tray whose columns begin at index `first`.
fn dots_width_before(first: u64) -> f64 {
    if first > 1 { DOTS_WIDTH } else { 0.0 }
}

/// A placeholder for an entry that this server does not have.
fn placeholder(slot: Rect) -> Mark {
    let line = Rect::new(
        slot.left + 2.0,
        slot.bottom() - slot.height / 6.0,
        slot.width - 4.0,
        0.1,
    );
    Mark::plate(line, 0.0, None, Some(Pen::new(WIRE, 1.2))).faded(0.7)
}
