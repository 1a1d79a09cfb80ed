//! The line below the ring. It warns when no majority is left, and otherwise explains the marks that have no label.

use playground_text::{Text, picture as words, zones};

use super::entry::Chip;
use super::glyph::{Glyph, Icon, Pill};
use super::logs::Columns;
use super::pips::Pips;
use super::shape::Pen;
use super::{Mark, Picture};
use crate::layout::{Detail, Font, Point, Rect, SERVERS_MAX};
use crate::model::{EntryState, LogTail, Role, Scene, TallyGroup};
use crate::palette::{BAD, INK, MUTED, NO_TERM};
use crate::view::Layers;

/// The width of a symbol in the key, including the space before its words.
const SYMBOL: f64 = 20.0;
const BETWEEN_ITEMS: f64 = 14.0;

#[derive(Clone, Copy)]
enum Symbol {
    Entry(EntryState),
    Differs,
    Timer,
    Heartbeat,
}

impl Picture {
    pub(super) fn draw_footer(&self, scene: &Scene, columns: &Columns, marks: &mut Vec<Mark>) {
        let Some(row) = self.ring.footer else { return };
        let lost = scene
            .quorum
            .filter(|quorum| !quorum.is_met() && self.layers.has(Layers::QUORUM));
        if let Some(it) = lost {
            let font = self.ring.metrics().note.with_weight(true);
            let wordings = [
                words::no_majority(it.connected, it.voters, it.needed),
                zones::lacks_majority(it.connected, it.voters),
            ];
            let text = font.fitting(wordings.map(|it| self.words(&it)), row.width - 14.0);
            marks.push(Mark::stamp(
                Glyph::Pill(Pill::new(None, text, font, BAD).filled()),
                row.center(),
            ));
        } else if !self.draw_tally_in_footer(scene, row, marks) && self.layers.has(Layers::KEY) {
            self.draw_key(scene, columns, row, marks);
        }
    }

    /// When the cards have no room for tallies, draws the newest candidate's or leader's tally in the footer. Returns
    /// whether it drew one.
    fn draw_tally_in_footer(&self, scene: &Scene, row: Rect, marks: &mut Vec<Mark>) -> bool {
        let servers = scene.servers.iter().filter(|_| self.ring.detail == Detail::Mini);
        let tallies =
            servers.filter_map(|server| Some((server, self.tally(scene, server)?, self.tally_note(scene, server)?)));
        let newest = tallies.max_by_key(|(server, tally, _)| {
            (
                server.term,
                server.role == Role::Leader,
                tally.groups.first().map(TallyGroup::count),
            )
        });
        let Some((server, tally, note)) = newest else {
            return false;
        };
        let font = self.ring.metrics().title.with_weight(true);
        let name = Glyph::text(font.shortened(&self.words(&server.name), row.width / 4.0), font, INK);
        let pips_width = (Pips::length(&tally) * 11.0).min(row.width / 3.0);
        let note = self.note_glyph(&note, row.width - name.size().0 - pips_width - 12.0);
        let widths = [name.size().0, pips_width, note.size().0];
        let mut left = row.center().x - (widths.iter().sum::<f64>() + 12.0) / 2.0;
        let [name_at, pips_at, note_at] = widths.map(|width| {
            left += width + 6.0;
            Rect {
                left: left - width - 6.0,
                width,
                ..row
            }
        });
        Pips::new(&tally, pips_at).draw(self.color(server.term).line, marks);
        marks.extend([Mark::stamp(name, name_at.center()), Mark::stamp(note, note_at.center())]);
        true
    }

    /// Draws as many items of the key as fit, most important first. The indexes come last, because their width changes.
    fn draw_key(&self, scene: &Scene, columns: &Columns, row: Rect, marks: &mut Vec<Mark>) {
        let font = Font::regular(self.ring.metrics().note.size().min(12.0));
        let has_logs = self.layers.has(Layers::LOGS) && scene.servers.len() <= SERVERS_MAX;
        let has_commits = has_logs && self.layers.has(Layers::COMMITS);
        let uncommitted = if row.width < 340.0 {
            words::key_uncommitted_in_short()
        } else {
            words::key_uncommitted()
        };
        let differs =
            |tail: &LogTail| (columns.first..=columns.last()).any(|index| tail.get(index).is_some_and(|it| it.differs));
        let has_conflict = self.layers.has(Layers::DETAILS) && scene.activity.tails.iter().any(differs);
        let items: [(bool, Symbol, Text); 5] = [
            (
                has_commits,
                Symbol::Entry(EntryState::Committed),
                words::key_committed(),
            ),
            (has_commits, Symbol::Entry(EntryState::Uncommitted), uncommitted),
            (has_logs && has_conflict, Symbol::Differs, words::key_differs()),
            (
                self.layers.has(Layers::TIMERS) && !self.is_trace,
                Symbol::Timer,
                words::key_timer(),
            ),
            (
                self.layers.has(Layers::HEARTBEATS),
                Symbol::Heartbeat,
                words::key_heartbeat(),
            ),
        ];
        let left = self.draw_items(&items, row, font, marks);
        let indexes = self.words(&match (columns.first, columns.last()) {
            (_, 0) => return,
            (first, last) if first == last => words::key_entry(first),
            (first, last) => words::key_entries(first, last),
        });
        let width = font.width(&indexes);
        if has_logs && left + width <= row.right() - 4.0 {
            let at = Point::new(row.right() - 4.0 - width / 2.0, row.center().y);
            marks.push(Mark::stamp(Glyph::text(indexes, font, MUTED), at));
        }
    }

    /// The key for log tables without a ring.
    pub(super) fn table_key(&self, scenes: &[&Scene], row: Rect) -> Vec<Mark> {
        let logs = || scenes.iter().flat_map(|scene| scene.logs.iter());
        let has_commits = self.layers.has(Layers::COMMITS);
        let has_conflict = logs().any(|log| (log.first_index..=log.last_index()).any(|index| log.differs(index)));
        let items = [
            (
                has_commits,
                Symbol::Entry(EntryState::Committed),
                words::key_committed(),
            ),
            (
                has_commits,
                Symbol::Entry(EntryState::Uncommitted),
                words::key_uncommitted(),
            ),
            (
                has_conflict && self.layers.has(Layers::DETAILS),
                Symbol::Differs,
                words::key_differs(),
            ),
            (
                logs().any(|log| log.crashed),
                Symbol::Entry(EntryState::Kept),
                words::key_kept(),
            ),
        ];
        let mut marks = Vec::new();
        self.draw_items(&items, row, Font::regular(13.0), &mut marks);
        marks
    }

    /// Draws as many of the visible items as fit, and returns the x coordinate at which they end.
    fn draw_items(&self, items: &[(bool, Symbol, Text)], row: Rect, font: Font, marks: &mut Vec<Mark>) -> f64 {
        let mut left = row.left + 4.0;
        for (_, symbol, text) in items.iter().filter(|(is_shown, ..)| *is_shown) {
            let text = self.words(text);
            let width = font.width(&text);
            if left + SYMBOL + width > row.right() {
                break;
            }
            marks.push(symbol.mark(Point::new(left + 8.0, row.center().y)));
            marks.push(Mark::stamp(
                Glyph::text(text, font, MUTED),
                Point::new(left + SYMBOL + width / 2.0, row.center().y),
            ));
            left += SYMBOL + width + BETWEEN_ITEMS;
        }
        left
    }
}

impl Symbol {
    fn mark(self, at: Point) -> Mark {
        match self {
            Symbol::Entry(state) => Mark::stamp(Glyph::Entry(Chip::blank(state, 16.0, 12.0)), at),
            Symbol::Differs => Mark::stamp(
                Glyph::Entry(Chip {
                    differs: true,
                    ..Chip::blank(EntryState::Unknown, 16.0, 12.0)
                }),
                at,
            ),
            Symbol::Timer => Mark::arc(at, 5.5, 0.7, Pen::new(NO_TERM.line, 2.4)).faded(0.7),
            Symbol::Heartbeat => Mark::stamp(Glyph::icon(Icon::Heart, 13.0, NO_TERM.line), at),
        }
    }
}
