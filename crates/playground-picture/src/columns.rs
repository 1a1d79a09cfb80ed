//! Chooses which log indexes the ring shows, and how wide each one's column is.
//!
//! All trays share the same [`Columns`], so that the logs can be compared. Columns are added from the end of the
//! longest log backward, until a tray is full. A *slot* is one column of one tray, and a [`Chip`] is the box in which
//! an entry is drawn.

use std::rc::Rc;

use playground_model::{EntryView, Layer, LogTail, Scene, TAIL_ENTRIES, Target, prose};
use playground_text::logs;

use super::entry::{Chip, PADDING, chip_size_min};
use super::writes::TrayLabels;
use super::{Picture, has_heavy_workload};
use crate::layout::{Detail, Rect, tenths};

/// The space between two entries, and between an entry and the edge of its tray.
pub(super) const GAP: f64 = 2.0;
/// The width of a tray's outline.
const BORDER: f64 = 1.0;
/// The total padding to the left and right of a snapshot's label.
const SNAPSHOT_PADDING: f64 = 6.0;
/// The room for the dots that stand for earlier or later entries.
pub(super) const DOTS_WIDTH: f64 = 7.0;
/// The width and height of an entry without words.
const BLOCK_SIZE: [f64; 2] = [10.0, 21.0];

/// The indexes that the trays show.
#[derive(Clone, Debug, Default)]
pub(super) struct Columns {
    /// The index in the first column.
    pub(super) first: u64,
    /// Where indexes are left out after the first column, which then holds the example's subject or an earlier write.
    pub(super) gap: Option<u64>,
    /// `None` for an index that is left out, or has only hidden no-ops.
    spans: Vec<Option<ColumnSpan>>,
    pub(super) writes: Rc<TrayLabels>,
    pub(super) hides_no_ops: bool,
    /// Whether entries are narrow blocks without words. Under a heavy workload, a small tray would otherwise hold only
    /// entries that no follower has yet.
    pub(super) are_blocks: bool,
}

#[derive(Clone, Copy, Debug)]
struct ColumnSpan {
    /// Measured from the tray's left edge.
    left: f64,
    width: f64,
}

impl Columns {
    /// Columns in this style with these `widths`, which run from the index `last` backward.
    fn with_widths(&self, last: u64, widths: Vec<Option<f64>>, gap: Option<u64>) -> Columns {
        let first = last + 1 - widths.len() as u64;

        let mut next_left = GAP + BORDER + dots_width_before(first);
        let mut spans = Vec::with_capacity(widths.len());
        for (index, width) in (first..).zip(widths.into_iter().rev()) {
            if gap == Some(index) {
                next_left += DOTS_WIDTH;
            }
            spans.push(width.map(|width| ColumnSpan { left: next_left, width }));
            next_left += width.map_or(0.0, |width| width + GAP);
        }
        Columns {
            first,
            gap,
            spans,
            ..self.clone()
        }
    }

    pub(super) fn count(&self) -> usize {
        self.spans.iter().flatten().count()
    }

    /// The width of a tray that ends after the last column.
    pub(super) fn tray_width(&self) -> Option<f64> {
        let last = self.spans.iter().flatten().next_back()?;
        Some(last.left + last.width + GAP + BORDER)
    }

    pub(super) fn last(&self) -> u64 {
        self.first + self.spans.len() as u64 - 1
    }

    /// Whether a log is long enough to reach the visible columns.
    pub(super) fn shows(&self, tail: &LogTail) -> bool {
        !self.spans.is_empty() && (self.first <= 1 || tail.last_index >= self.first)
    }

    /// The place of an index in a tray, if it is shown.
    pub(super) fn slot(&self, tray: Rect, index: u64) -> Option<Rect> {
        let column = usize::try_from(index.checked_sub(self.first)?).ok()?;
        let ColumnSpan { left, width } = (*self.spans.get(column)?)?;
        Some(Rect::new(
            tray.left + left,
            tray.top + GAP,
            width,
            tray.height - 2.0 * GAP,
        ))
    }

    /// The place of a run of indexes in a tray, if both of its ends are shown.
    pub(super) fn block(&self, tray: Rect, first: u64, last: u64) -> Option<Rect> {
        let (first, last) = (self.slot(tray, first)?, self.slot(tray, last)?);
        Some(Rect {
            width: last.right() - first.left,
            ..first
        })
    }
}

impl Picture {
    /// Chooses as many of the last indexes as fit. Each column is as wide as its widest entry on any server.
    pub(super) fn choose_columns(&self, scene: &Scene) -> Columns {
        let mut last = scene.activity.last_index();
        let style = self.column_style(scene);
        let mut widths = self.fitting_column_widths(scene, last, &style, self.tray_room());
        // If the entries that a caption points at are all out of sight, the trays end with them instead.
        let pointed = scene.current_stop().and_then(|stop| stop.entries.iter().copied().max());
        if let Some(pointed) = pointed
            && self.pointed_at(scene).has(Target::Index(pointed))
            && indexes_back_from(last).skip(widths.len()).any(|index| index == pointed)
        {
            last = pointed;
            widths =
                self.fitting_column_widths(scene, last, &style, self.room_until(last, scene.activity.last_index()));
        }
        let gap = self.pin_subject(scene, last, &style, &mut widths);
        style.with_widths(last, widths, gap)
    }

    /// The indexes of the writes that a tray has to show, newest first. In a wide picture, those are its latest two if
    /// their values fit, unless the caption is about an earlier one. Short writes always share their columns.
    pub(super) fn due_writes(&self, scene: &Scene, tail: &LogTail, style: &Columns) -> Vec<u64> {
        if !style.writes.are_long || style.are_blocks {
            return Vec::new();
        }
        let shown = tail.latest_writes().filter(|&(index, _)| !scene.hides_index(index));
        let (mut indexes, entries): (Vec<u64>, Vec<&EntryView>) = shown.take(2).unzip();
        let named = subject(scene).filter(|(_, label)| {
            let stop = scene.current_stop();
            stop.is_some_and(|stop| prose::names(&stop.text, label))
        });
        let is_about_earlier = named.is_some_and(|(named, _)| indexes.iter().all(|&index| named < index));
        if !self.ring.spec.is_wide() || is_about_earlier || !entries.iter().all(|entry| self.fits_in_pair(entry)) {
            indexes.truncate(1);
        }
        indexes
    }

    /// The columns of one tray that ends with the first of its `due` writes, in the style of the `shared` ones. Dots
    /// replace the no-ops before that write if they would leave no room for the other.
    pub(super) fn columns_of_writes(&self, scene: &Scene, tail: &LogTail, due: &[u64], shared: &Columns) -> Columns {
        let last = due[0];
        let room = self.room_until(last, tail.last_index);
        let mut widths = self.fitting_column_widths(scene, last, shared, room);
        let mut gap = None;
        if let Some(&previous) = due.get(1)
            && let Some(pinned) = self.widths_after_pinned(scene, previous, last, shared, room)
        {
            (widths, gap) = (pinned, Some(previous + 1));
        }
        shared.with_widths(last, widths, gap)
    }

    /// The columns of one tray that begins at the index `first`, in the style of the `shared` ones.
    pub(super) fn columns_from(&self, first: u64, tail: &LogTail, shared: &Columns, tray: Rect) -> Columns {
        let mut left = GAP + BORDER + dots_width_before(first);
        let mut spans = Vec::new();
        // The tail's last entry gets no column, unless it is the log's last: it tells that more entries follow.
        for index in first..=tail.last_index.clamp(first, first + TAIL_ENTRIES - 2) {
            let width = tail
                .get(index)
                .map_or(self.tray_room() / 4.0, |entry| self.column_width(entry, shared))
                .ceil();
            if index > first && left + width + GAP + DOTS_WIDTH > tray.width {
                break;
            }
            spans.push(Some(ColumnSpan { left, width }));
            left += width + GAP;
        }
        Columns {
            first,
            gap: None,
            spans,
            ..shared.clone()
        }
    }

    /// Gives the example's subject the first column, if it would scroll out of the trays. That must leave room for the
    /// entries that the caption points at, and for the longest logs' due writes. Returns the first index that is left
    /// out for it.
    fn pin_subject(&self, scene: &Scene, last: u64, style: &Columns, widths: &mut Vec<Option<f64>>) -> Option<u64> {
        let (subject, _) = subject(scene)?;
        let tails = &scene.activity.tails;
        let is_compacted = tails.iter().any(|tail| tail.compacted_index >= subject);
        if subject + widths.len() as u64 > last || is_compacted {
            return None;
        }
        let room = self.room_until(last, scene.activity.last_index());
        let pinned = self.widths_after_pinned(scene, subject, last, style, room)?;
        let is_left_out = |index: u64| {
            let width = last.checked_sub(index).and_then(|back| pinned.get(back as usize));
            width.is_some_and(Option::is_none) && !scene.hides_index(index)
        };
        let pointed = scene
            .current_stop()
            .into_iter()
            .flat_map(|stop| stop.entries.iter().copied());
        let longest = tails.iter().filter(|tail| tail.last_index == last);
        let due = longest.flat_map(|tail| self.due_writes(scene, tail, style));
        if pointed.chain(due).any(is_left_out) {
            return None;
        }
        *widths = pinned;
        Some(subject + 1)
    }

    /// Like [`Picture::fitting_column_widths`], but ends with the index `first`, and leaves out others to make room for
    /// it. `None` if it fits anyway, or would leave no room for the index `last`.
    fn widths_after_pinned(
        &self,
        scene: &Scene,
        first: u64,
        last: u64,
        style: &Columns,
        room: f64,
    ) -> Option<Vec<Option<f64>>> {
        let reaches_first = |widths: &[Option<f64>]| first + widths.len() as u64 > last;
        if reaches_first(&self.fitting_column_widths(scene, last, style, room)) {
            return None;
        }
        let width = self.width_at_index(scene, first, style);
        let mut widths = self.fitting_column_widths(scene, last, style, room - width - GAP - dots_width_before(first));
        if widths.is_empty() {
            return None;
        }
        widths.resize((last - first) as usize, None);
        widths.push(Some(width));
        Some(widths)
    }

    /// Decides how entries look, which their widths depend on. The result has no columns yet.
    fn column_style(&self, scene: &Scene) -> Columns {
        Columns {
            writes: Rc::new(self.tray_labels(scene)),
            hides_no_ops: scene.hides_no_ops(),
            are_blocks: self.ring.detail < Detail::Full && has_heavy_workload(scene),
            ..Columns::default()
        }
    }

    /// The widths of the columns that fit into `room`, from index `last` backward. A hidden column has none.
    fn fitting_column_widths(&self, scene: &Scene, last: u64, style: &Columns, room: f64) -> Vec<Option<f64>> {
        let has_labels = self.ring.detail > Detail::Mini && !style.are_blocks;
        let label_width = self.ring.metrics().note.width(&self.localize(&logs::snapshot())) + SNAPSHOT_PADDING;
        let mut widths = Vec::new();
        // There is one gap fewer than there are columns.
        let mut used = -GAP;
        for index in indexes_back_from(scene.activity.last_index()).filter(|&index| index <= last) {
            if scene.hides_index(index) {
                widths.push(None);
                continue;
            }
            let fits = |width: f64| used + width + GAP + dots_width_before(index) <= room;
            let mut width = self.width_at_index(scene, index, style);
            // A snapshot's last column makes room for its label, unless the label can span the column before it too.
            if has_labels && scene.activity.tails.iter().any(|tail| tail.compacted_index == index) {
                let previous_width = (index > 1).then(|| self.width_at_index(scene, index - 1, style) + GAP);
                let borrowed_width = match previous_width {
                    Some(previous_width) if fits(label_width.max(width + previous_width)) => previous_width,
                    _ => 0.0,
                };
                width = width.max((label_width - borrowed_width).ceil());
            }
            if !fits(width) {
                break;
            }
            used += width + GAP;
            widths.push(Some(width));
        }
        widths
    }

    /// The width of the widest entry at an index, or a third of the tray if no server has one.
    fn width_at_index(&self, scene: &Scene, index: u64, style: &Columns) -> f64 {
        // Most servers have the same entry, so skip the duplicates before measuring.
        let is_drawn = |entry: &&EntryView| !(style.hides_no_ops && entry.is_no_op());
        let mut distinct: Vec<&EntryView> = entries_at(scene, index).filter(is_drawn).collect();
        distinct.dedup_by_key(|entry| (entry.term, &entry.label));
        let widths = distinct.into_iter().map(|entry| self.column_width(entry, style));
        widths.reduce(f64::max).unwrap_or(self.tray_room() / 3.0).ceil()
    }

    /// The width that a tray has for its columns.
    pub(super) fn tray_room(&self) -> f64 {
        self.ring.card_width - 2.0 * GAP - 2.0 * BORDER
    }

    /// The room for columns that end at the index `last`. If the log goes on, dots take a part of it.
    fn room_until(&self, last: u64, log_end: u64) -> f64 {
        self.tray_room() - if last < log_end { DOTS_WIDTH } else { 0.0 }
    }

    /// The width of a column that holds only this entry.
    pub(super) fn column_width(&self, entry: &EntryView, columns: &Columns) -> f64 {
        let width_max = if entry.is_write() {
            self.write_width_max(entry, &columns.writes)
        } else {
            self.tray_room()
        };
        self.column_chip(entry, self.ring.detail, columns, width_max).width()
    }

    /// An entry in the style of the columns.
    fn column_chip(&self, entry: &EntryView, detail: Detail, columns: &Columns, width_max: f64) -> Chip {
        let shows_term = true;
        let labels = &columns.writes.labels;
        let chip = if columns.are_blocks && detail > Detail::Mini {
            // The smallest chip has no words to lay out.
            Chip {
                size: BLOCK_SIZE.map(tenths),
                ..self.chip(entry, labels, Detail::Mini, shows_term, width_max)
            }
        } else if detail == Detail::Mini && self.ring.has_entry_labels() && !columns.are_blocks {
            self.one_line_chip(entry, labels, width_max)
        } else {
            self.chip(entry, labels, detail, shows_term, width_max)
        };
        // Long writes need the room that a quiet no-op would keep for its word.
        if entry.is_no_op() && columns.writes.are_long && self.layers.has(Layer::QuietNoOps) && !chip.lines.is_empty() {
            let (width_min, _) = chip_size_min(detail.max(Detail::Small), 1);
            let chip = self.quieted(chip, entry);
            let widths = chip.lines.iter().map(|(text, font)| font.width(text) + PADDING);
            let width = widths.fold(width_min, f64::max);
            return chip.widened(width);
        }
        chip
    }

    pub(super) fn slot_chip(&self, slot: Rect, entry: &EntryView, columns: &Columns) -> Chip {
        /// Keeps rounding from abridging a label that fits exactly.
        const SLACK: f64 = 0.1;
        let chip = self.column_chip(entry, self.ring.detail, columns, slot.width + SLACK);
        chip.widened(slot.width)
    }
}

/// The index and the label of the example's subject, if it is among the last entries.
fn subject(scene: &Scene) -> Option<(u64, &str)> {
    let label = scene.cast()?.subject.as_deref()?;
    let has_subject = |&index: &u64| entries_at(scene, index).any(|entry| &*entry.label == label && !entry.is_copy);
    let index = indexes_back_from(scene.activity.last_index()).find(has_subject)?;
    Some((index, label))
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
