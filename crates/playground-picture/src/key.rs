//! The *key* is the small legend below the ring, which explains the marks that have no label. In an example, it
//! lists the symbols of the current step, so it changes only when a step begins. Its room is enough for all steps.
//!
//! Each [`Symbol`] becomes an *item*: small samples of the mark, called *signs*, followed by their meaning. Items flow
//! into centered rows, like words in a paragraph.
//!
//! A still has no legend, so it needs the key, and lists only its own marks. A puzzle gets the same key as free play,
//! because the marks of its solution would give it away.

use playground_model::{EntryState, Layer, Layers, LogRow, MessageKind, Scene, Symbol};
use playground_text::{Lang, Text, picture as words};

use super::entry::Chip;
use super::footer::key_area;
use super::glyph::{Glyph, Plate};
use super::key_font;
use super::message_glyphs::{kind_glyph, lost_message, routine_reply};
use super::shape::Pen;
use super::{Mark, Picture};
use crate::layout::{FOOTER_ROW, Font, Point, Rect, SERVERS_MAX, tenths};
use crate::palette::{MUTED, NO_TERM, TermColor, WIRE, term_color};

/// The space after each sign of an item, and between items.
const GAP: f64 = 4.0;
const BETWEEN_ITEMS: f64 = 11.0;

// The sizes of the signs. A pair is a width and a height.
const ENTRY_WIDTH: f64 = 15.0;
const ENTRY_HEIGHT: f64 = 12.0;
const LINK_SIZE: [f64; 2] = [16.0, 2.8];
const LINK_CORNER_RADIUS: f64 = 1.4;
const TIMER_SIZE: f64 = 13.0;
const TIMER_RADIUS: f64 = 5.5;
/// The share of a full circle that the sample timer shows.
const TIMER_SHARE: f64 = 0.7;
const TIMER_PEN: Pen = Pen::new(NO_TERM.line, 2.4);
const SIGN_FONT: Font = Font::regular(10.0);

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Key {
    /// The symbols that it has room for.
    symbols: Vec<Symbol>,
    /// The symbols of other steps, which are not listed.
    absent: Vec<Symbol>,
    /// The term whose color the sample entries have.
    term: u64,
    /// Whether the picture shows the replies to heartbeats.
    pub(super) has_routine_replies: bool,
    pub(super) lang: Lang,
}

impl Key {
    /// The key for a ring: the symbols that the scene's example uses and the layers show.
    pub(super) fn new(scene: &Scene, layers: Layers, lang: Lang) -> Key {
        let is_shown = |&symbol: &Symbol| layers.has(Layer::Key) && can_appear(symbol, scene, layers);
        let symbols = scene.cast().map_or(&Symbol::USUAL[..], |cast| &cast.symbols);
        let present = scene.symbols_of_step().unwrap_or(symbols);
        Key {
            symbols: symbols.iter().copied().filter(is_shown).collect(),
            absent: symbols
                .iter()
                .copied()
                .filter(|symbol| !present.contains(symbol))
                .collect(),
            term: sample_term(scene, layers),
            has_routine_replies: layers.has(Layer::Replies) && scene.trace.is_none(),
            lang,
        }
    }

    /// The key for an image of one stop, which lists only what is in it.
    pub(super) fn reduced_to(&self, present: &[Symbol]) -> Key {
        let mut key = self.clone();
        key.symbols.retain(|symbol| present.contains(symbol));
        key
    }

    /// The key for a ring whose messages are labeled with words. Only heartbeats, which never are, still need an item.
    pub(super) fn without_message_signs(&self) -> Key {
        let mut key = self.clone();
        key.symbols
            .retain(|&symbol| symbol == Symbol::Heartbeat || message_kinds(symbol).is_empty());
        key
    }

    /// The least width at which the whole key fits on one line.
    pub(super) fn width(&self, font: Font) -> f64 {
        self.symbols
            .iter()
            .map(|&symbol| self.build_item(symbol, font).width() + BETWEEN_ITEMS)
            .sum()
    }

    /// Draws the key in centered rows. If they don't all fit, the least needed are left out.
    pub(super) fn marks(&self, area: Rect, font: Font) -> Vec<Mark> {
        let mut listed = self.clone();
        listed.symbols.retain(|symbol| !self.absent.contains(symbol));
        let rows = listed.balanced_rows(area, font);
        let height = area.height / rows.len() as f64;
        let mut marks = Vec::new();
        for (nth, row) in rows.into_iter().enumerate() {
            let mut left = Point::new(
                area.center().x - row_width(&row) / 2.0,
                area.top + (nth as f64 + 0.5) * height,
            );
            for item in row {
                item.draw(left, &mut marks);
                left.x += item.width() + BETWEEN_ITEMS;
            }
        }
        marks
    }

    /// Finds the narrowest rows that hold every item, which spreads the items evenly. Tries widths from half of the
    /// area to all of it.
    fn balanced_rows(&self, area: Rect, font: Font) -> Vec<Vec<Item>> {
        const STEPS: u32 = 20;
        for step in STEPS / 2..=STEPS {
            let width = area.width * f64::from(step) / f64::from(STEPS);
            let rows = self.fill_rows(Rect { width, ..area }, font);
            if rows.iter().flatten().count() == self.symbols.len() {
                return rows;
            }
        }
        let Some(dropped) = Symbol::DISPENSABLE
            .into_iter()
            .find(|symbol| self.symbols.contains(symbol))
        else {
            return self.fill_rows(area, font);
        };
        let mut shorter = self.clone();
        shorter.symbols.retain(|&symbol| symbol != dropped);
        shorter.balanced_rows(area, font)
    }

    /// Fills the rows in order. The items that don't fit into the last row are left out.
    fn fill_rows(&self, area: Rect, font: Font) -> Vec<Vec<Item>> {
        let mut items = self
            .symbols
            .iter()
            .map(|&symbol| self.build_item(symbol, font))
            .peekable();
        // The small excess keeps a rounding error from costing a row.
        let row_count = (area.height / FOOTER_ROW + 0.01) as usize;
        let mut rows = vec![Vec::new(); row_count];
        for row in &mut rows {
            while let Some(item) = items.next_if(|item| row_width(row) + BETWEEN_ITEMS + item.width() <= area.width) {
                row.push(item);
            }
        }
        rows
    }

    fn build_item(&self, symbol: Symbol, font: Font) -> Item {
        let mut glyphs = self.signs(symbol);
        glyphs.push(Glyph::plain_text(self.meaning(symbol).text(self.lang), font, MUTED));
        Item { symbol, glyphs }
    }

    /// The glyphs that come before a symbol's meaning.
    fn signs(&self, symbol: Symbol) -> Vec<Glyph> {
        let TermColor { line, fill } = term_color(self.term);
        let colors = [line, fill];
        let entry = |state| Chip {
            colors,
            ..Chip::blank(state, ENTRY_WIDTH, ENTRY_HEIGHT)
        };
        let kinds = message_kinds(symbol).iter();
        let mut glyphs: Vec<Glyph> = kinds.map(|&kind| self.message_sign(kind)).collect();
        match symbol {
            Symbol::Committed => glyphs.push(Glyph::Entry(entry(EntryState::Committed))),
            Symbol::Uncommitted => glyphs.push(Glyph::Entry(entry(EntryState::Uncommitted))),
            Symbol::NotDurable => glyphs.push(Glyph::Entry(entry(EntryState::NotDurable))),
            Symbol::Kept => glyphs.push(Glyph::Entry(entry(EntryState::Kept))),
            Symbol::Differs => glyphs.push(Glyph::Entry(Chip {
                differs: true,
                ..entry(EntryState::Unknown)
            })),
            Symbol::SlowLink | Symbol::AlteredLink => glyphs.push(Glyph::Plate(Plate {
                size: LINK_SIZE.map(tenths),
                radius: tenths(LINK_CORNER_RADIUS),
                fill: Some(WIRE),
                pen: None,
            })),
            Symbol::Lost => glyphs.push(lost_message()),
            Symbol::Heartbeat if self.has_routine_replies => glyphs.push(routine_reply()),
            // The other messages need nothing more, and `Item::draw` adds the timer's sign.
            _ => {}
        }
        glyphs
    }

    /// A message's icon, without a label or a term's color.
    fn message_sign(&self, kind: MessageKind) -> Glyph {
        let empty_label = Some(String::new());
        let (glyph, _trail_color) = kind_glyph(kind, empty_label, NO_TERM.line, SIGN_FONT, self.lang);
        glyph
    }

    fn meaning(&self, symbol: Symbol) -> Text {
        match symbol {
            Symbol::Committed => words::key_committed(),
            Symbol::Uncommitted => words::key_uncommitted(),
            Symbol::NotDurable => words::key_not_durable(),
            Symbol::Lost => words::key_lost(),
            Symbol::Kept => words::key_kept(),
            Symbol::Differs => words::key_differs(),
            Symbol::SlowLink => words::key_slow_link(),
            Symbol::AlteredLink => words::key_altered_link(),
            Symbol::Timer => words::key_timer(),
            Symbol::Heartbeat => words::key_heartbeat(),
            Symbol::VoteRequest => words::key_vote_request(),
            Symbol::Vote => words::vote(),
            Symbol::PreVote => words::key_pre_vote(),
            Symbol::Stored if self.has_routine_replies => words::key_stored(),
            Symbol::Stored => words::ack(),
        }
    }
}

/// The term of the newest entry, whose color is sure to be in the picture.
fn sample_term(scene: &Scene, layers: Layers) -> u64 {
    let last_terms = scene
        .logs
        .iter()
        .filter_map(|log| Some(log.entry(log.last_index())?.term));
    last_terms.max().filter(|_| layers.has(Layer::Terms)).unwrap_or(1)
}

/// Whether a ring with these layers can show a symbol.
fn can_appear(symbol: Symbol, scene: &Scene, layers: Layers) -> bool {
    let is_trace = scene.trace.is_some();
    let has_logs = layers.has(Layer::Logs) && scene.servers.len() <= SERVERS_MAX;
    match symbol {
        Symbol::Committed | Symbol::Uncommitted => has_logs && layers.has(Layer::Commits),
        Symbol::Differs | Symbol::NotDurable | Symbol::Kept => has_logs && layers.has(Layer::Details),
        Symbol::Lost => layers.shows_losses(),
        Symbol::SlowLink | Symbol::AlteredLink => layers.has(Layer::Links),
        Symbol::Timer => layers.has(Layer::Timers) && !is_trace,
        _ => message_kinds(symbol).iter().all(|&kind| layers.has(kind.layer())),
    }
}

impl Picture {
    /// The key for log tables without a ring. It lists the kinds of entry in the visible rows of any of the scenes.
    pub(super) fn table_key(&self, scenes: &[&Scene], row: Rect) -> Vec<Mark> {
        let is_shown = |log: &&LogRow| !scenes[0].presentation().omissions.hides_row(log.server);
        let logs = || scenes.iter().flat_map(|scene| scene.logs.iter()).filter(is_shown);
        let has_commits = self.layers.has(Layer::Commits);
        let has_conflict = logs().any(|log| (log.first_index..=log.last_index()).any(|index| log.differs(index)));
        let symbols = [
            (has_commits && logs().any(LogRow::has_committed)).then_some(Symbol::Committed),
            (has_commits && logs().any(LogRow::has_uncommitted)).then_some(Symbol::Uncommitted),
            (self.layers.has(Layer::Details) && logs().any(LogRow::has_unsaved)).then_some(Symbol::NotDurable),
            (has_conflict && self.layers.has(Layer::Details)).then_some(Symbol::Differs),
            logs().any(|log| log.crashed).then_some(Symbol::Kept),
        ];
        let key = Key {
            symbols: symbols.into_iter().flatten().collect(),
            absent: Vec::new(),
            term: sample_term(scenes[0], self.layers),
            has_routine_replies: false,
            lang: self.locale.lang,
        };
        key.marks(row, Font::regular(13.0))
    }
}

/// The messages whose signs stand for a symbol.
fn message_kinds(symbol: Symbol) -> &'static [MessageKind] {
    use MessageKind as M;
    match symbol {
        Symbol::Heartbeat => &[M::Heartbeat],
        Symbol::VoteRequest => &[M::VoteRequest],
        Symbol::Vote => &[M::VoteGranted],
        Symbol::PreVote => &[M::PreVoteRequest, M::PreVoteGranted, M::PreVoteDenied],
        Symbol::Stored => &[M::Accepted],
        _ => &[],
    }
}

/// A symbol's signs, followed by its meaning.
#[derive(Clone)]
struct Item {
    symbol: Symbol,
    glyphs: Vec<Glyph>,
}

impl Item {
    /// Whether the item begins with a sample timer. That is an arc, so it cannot be one of the `glyphs`.
    fn has_timer(&self) -> bool {
        self.symbol == Symbol::Timer
    }

    fn width(&self) -> f64 {
        let widths = self
            .glyphs
            .iter()
            .map(Glyph::width)
            .chain(self.has_timer().then_some(TIMER_SIZE));
        // There is no gap after the last glyph.
        widths.map(|width| width + GAP).sum::<f64>() - GAP
    }

    /// Draws the item from left to right. `left` is the middle of its left edge.
    fn draw(&self, mut left: Point, marks: &mut Vec<Mark>) {
        if self.has_timer() {
            let center = left + Point::new(TIMER_SIZE / 2.0, 0.0);
            marks.push(Mark::arc(center, TIMER_RADIUS, TIMER_SHARE, TIMER_PEN).faded(0.7));
            left.x += TIMER_SIZE + GAP;
        }
        for glyph in &self.glyphs {
            let width = glyph.width();
            marks.push(Mark::stamp(glyph.clone(), left + Point::new(width / 2.0, 0.0)));
            left.x += width + GAP;
        }
    }
}

fn row_width(row: &[Item]) -> f64 {
    row.iter().map(|item| item.width() + BETWEEN_ITEMS).sum::<f64>() - BETWEEN_ITEMS
}

impl Picture {
    pub fn key_marks(&self) -> &[Mark] {
        &self.key.marks
    }

    /// Lays out the key with the symbols of all steps. Returns its symbols and the number of meanings that fit.
    pub fn measure_whole_key(&self) -> (Vec<Symbol>, usize) {
        let Picture { ring, key, .. } = self;
        let mut whole = if ring.has_words() {
            key.source.without_message_signs()
        } else {
            key.source.clone()
        };
        whole.absent.clear();
        let marks = whole.marks(key_area(ring), key_font(ring));
        let is_meaning =
            |mark: &&Mark| matches!(mark, Mark::Stamp { glyph, .. } if matches!(glyph, Glyph::Text { .. }));
        (whole.symbols, marks.iter().filter(is_meaning).count())
    }
}
