//! The logs in the ring: a tray beside each server, with the same indexes in the same columns on every server.
//!
//! A tray holds only a few entries, which `columns` and `trays` choose.
//! A *slot* is one column of one tray. It holds an entry,
//! part of a snapshot's block, or a placeholder. A log that ends before the window is described in words instead.

use playground_model::lag::Lag;
use playground_model::{EffectKind, Scene, Target};
use playground_text::picture as words;

use super::columns::{DOTS_WIDTH, GAP};
use super::glyph::Glyph;
use super::highlight::spot;
use super::icon::Icon;
use super::shape::Pen;
use super::subject::Subject;
use super::trays::Tray;
use super::{Clock, Mark, Picture};
use crate::layout::{Font, Point, Rect, Seat};
use crate::palette::{EDGE, MUTED, PANEL, WIRE};

/// A new entry's opacity as it starts to slide into its slot.
const ARRIVAL_OPACITY: f64 = 0.3;

impl Picture {
    /// The narrowest tray that holds what a full tray shows of a scene.
    pub(super) fn tray_width_needed(&self, scene: &Scene) -> f64 {
        const PADDING: f64 = 14.0;
        let columns = self.choose_columns(scene);
        if columns.first > 1 || columns.last() < scene.activity.last_index() {
            return self.ring.card_width;
        }
        let empty_width = || self.ring.metrics().note.width(&self.localize(&words::empty_log())) + PADDING;
        columns.tray_width().unwrap_or_else(empty_width)
    }

    /// Draws the trays, and the highlights in them. While every log is empty, the trays say so.
    pub(super) fn draw_trays(&self, scene: &Scene, trays: &[Tray], marks: &mut Vec<Mark>) {
        let pointed = self.pointed_at(scene);
        for tray in trays {
            let Tray { columns, tail, .. } = tray;
            // A log that lags says so instead.
            let says_empty = columns.count() == 0 && tail.last_index >= columns.last();
            self.draw_tray_box(tray.area, says_empty, marks);
            marks.extend(self.tray_name(tray));

            // Adjacent highlighted entries share one highlight.
            let indexes = columns.first.max(tail.compacted_index + 1)..=columns.last();
            let indexes: Vec<u64> = indexes
                .filter(|&index| tray.has_slots && pointed.covers(tray.server, index))
                .filter(|&index| tray.slot(index).is_some())
                .collect();
            for run in indexes.chunk_by(|one, next| one + 1 == *next) {
                let block = columns.block(tray.area, run[0], run[run.len() - 1]);
                marks.extend(block.map(spot));
            }
            // An empty slot is only framed, because a filled one would look like an entry.
            let missing = indexes.iter().filter(|&&index| index > tail.last_index);
            for slot in missing.filter_map(|&index| tray.slot(index)) {
                marks.push(Mark::plate(slot, slot.height / 6.0, Some(PANEL), None));
            }
        }
    }

    fn draw_tray_box(&self, tray: Rect, says_empty: bool, marks: &mut Vec<Mark>) {
        let pen = Pen::new(EDGE, 1.0);
        marks.push(Mark::plate(tray, tray.height / 5.0, Some(PANEL), Some(pen)));
        if !says_empty {
            return;
        }
        let empty_text = self.localize(&words::empty_log());
        let font = self.ring.metrics().note;
        if font.width(&empty_text) + 2.0 * GAP <= tray.width {
            marks.push(Mark::stamp(Glyph::plain_text(empty_text, font, MUTED), tray.center()));
        }
    }

    /// The word "log" at the end of a tray, if its entries leave room for it.
    fn tray_name(&self, tray: &Tray) -> Option<Mark> {
        const PADDING: f64 = 6.0;
        let used_width = tray.columns.tray_width()?;
        let name = Glyph::plain_text(self.localize(&words::log()), self.ring.metrics().note, MUTED);
        let has_later_entries = tray.tail.last_index > tray.columns.last();
        let fits = tray.has_slots && !has_later_entries && used_width + name.width() + PADDING <= tray.area.width;
        let center = Point::new(tray.area.right() - PADDING - name.width() / 2.0, tray.area.center().y);
        fits.then(|| Mark::stamp(name, center))
    }

    /// Numbers the columns if the reader has to tell them apart. A log's only entry gets a number if the words name it.
    pub(super) fn draw_indexes(&self, scene: &Scene, trays: &[Tray], clock: Clock, marks: &mut Vec<Mark>) {
        let is_index = |target| matches!(target, Target::Index(_) | Target::Entry { .. });
        let named = scene.cast().map_or(&[][..], |cast| &cast.named_indexes);
        let is_wanted = !named.is_empty()
            || scene.cast().is_some_and(|cast| cast.wants_indexes)
            || self.highlight.targets().any(is_index)
            || have_different_columns(trays);
        let font = Font::regular(self.ring.metrics().note.size().min(12.0));
        for tray in trays.iter().filter(|tray| is_wanted || tray.compared.is_some()) {
            let Some(card) = self.ring.seat(tray.server).card else {
                continue;
            };
            let row = Rect {
                left: tray.area.left,
                ..card.indexes
            };
            if !tray.has_slots || row.height <= 0.0 {
                continue;
            }
            let columns = &tray.columns;
            // An entry can pass its number as it slides in.
            let arriving = self.arriving_entries(scene, tray.server, clock);
            let last = arriving.map_or(columns.last(), |(first, _)| columns.last().min(first - 1));
            for index in columns.first..=last {
                let number = index.to_string();
                let is_named = named.contains(&index) || tray.compared == Some(index);
                if let Some(slot) = columns.slot(row, index)
                    && font.width(&number) <= slot.width
                    && (columns.count() > 1 || columns.first > 1 || is_named)
                {
                    marks.push(Mark::stamp(Glyph::plain_text(number, font, MUTED), slot.center()));
                }
            }
        }
    }

    /// Draws the contents of the trays.
    pub(super) fn draw_logs(
        &self,
        scene: &Scene,
        trays: &[Tray],
        subject: &Subject,
        clock: Clock,
        marks: &mut Vec<Mark>,
    ) {
        for tray in trays {
            let Tray {
                area, columns, tail, ..
            } = tray;
            if !tray.has_slots {
                if tail.last_index < columns.last() {
                    marks.push(self.lag_label(*area, Lag::of(scene, tray.server)));
                }
                continue;
            }
            let dots_at = |x| {
                Mark::stamp(
                    Glyph::icon(Icon::Dots, DOTS_WIDTH, MUTED),
                    Point::new(x, area.center().y),
                )
            };
            if columns.first > 1 {
                marks.push(dots_at(area.left + GAP + DOTS_WIDTH / 2.0));
            }
            if columns.gap.is_some_and(|gap| gap <= tail.last_index)
                && let Some(slot) = tray.slot(columns.first)
            {
                marks.push(dots_at(slot.right() + f64::midpoint(GAP, DOTS_WIDTH)));
            }
            if tail.last_index > columns.last() {
                marks.push(dots_at(area.right() - GAP - DOTS_WIDTH / 2.0));
            }
            marks.extend(self.tray_snapshot(scene, tray));
            self.draw_tray_entries(scene, tray, subject, clock, marks);
        }
    }

    fn draw_tray_entries(&self, scene: &Scene, tray: &Tray, subject: &Subject, clock: Clock, marks: &mut Vec<Mark>) {
        let Tray {
            server, columns, tail, ..
        } = tray;
        // Entries that have just arrived slide and fade into their slots.
        let received = self.arriving_entries(scene, *server, clock);
        for index in columns.first.max(tail.compacted_index + 1)..=columns.last() {
            let Some(slot) = tray.slot(index) else {
                continue;
            };
            let Some(entry) = tail.get(index) else {
                marks.push(placeholder(slot));
                continue;
            };
            if columns.hides_no_ops && entry.is_no_op() {
                continue;
            }
            let mut chip = self.slot_chip(slot, entry, columns);
            if !subject.labels_no_op(*server, index) {
                chip = self.quieted(chip, entry);
            }
            let glyph = Glyph::Entry(chip);
            marks.push(match received {
                Some((first, progress)) if index >= first => {
                    let at = self.slide_start(*server, slot).toward(slot.center(), progress);
                    Mark::stamp(glyph, at).faded((ARRIVAL_OPACITY + progress).min(1.0))
                }
                _ => Mark::stamp(glyph, slot.center()),
            });
        }
    }

    /// The first index that a server has just received, and the progress of its slide from 0 to 1.
    fn arriving_entries(&self, scene: &Scene, server: u64, clock: Clock) -> Option<(u64, f64)> {
        self.visible_effects(scene, clock)
            .find_map(|(effect, progress)| match effect.kind {
                EffectKind::Received { first } if effect.server == server => Some((first, progress)),
                _ => None,
            })
    }

    /// The point from which a new entry slides into its slot, normally the server's edge. If the server is left of the
    /// slot, that path would cross the earlier entries, so the entry comes from above or below instead.
    fn slide_start(&self, server: u64, slot: Rect) -> Point {
        let Seat { center, card } = *self.ring.seat(server);
        match card {
            Some(card) if center.x < slot.left => slot.center() + Point::new(0.0, card.open_side() * slot.height * 0.8),
            _ => center + center.direction(slot.center()) * self.ring.reach,
        }
    }

    /// The text that a tray shows when its log ends before the first column.
    fn lag_label(&self, tray: Rect, lag: Lag) -> Mark {
        let wordings = lag.wordings();
        let font = self.ring.metrics().note;
        let text = font.fitting(
            wordings.iter().map(|wording| self.localize(wording)),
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
    fn tray_snapshot(&self, scene: &Scene, tray: &Tray) -> Vec<Mark> {
        let Tray { columns, tail, .. } = tray;
        let Some(block) = columns.block(tray.area, columns.first, tail.compacted_index) else {
            return Vec::new();
        };
        // During playback, the table's rows can be older than the ring.
        let mut rows = scene.logs.iter();
        let row = rows.find(|row| row.server == tray.server && row.first_index == tail.compacted_index + 1);
        let font = Font::regular(self.ring.metrics().note.size().min(12.0));
        self.snapshot_block(row, block.grown(-1.0), font)
    }
}

/// Whether some trays end with their own latest write, so that entries in the same place have different indexes.
fn have_different_columns(trays: &[Tray]) -> bool {
    let shown = |tray: &Tray| (tray.columns.first, tray.columns.last());
    let mut ranges = trays.iter().filter(|tray| tray.compared.is_none()).map(shown);
    ranges.next().is_some_and(|first| ranges.any(|range| range != first))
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
