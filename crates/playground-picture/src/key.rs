//! The *key* is the one row below the ring that explains the marks that have no label. In an example, it lists the
//! symbols of the current step, so it changes only when a step begins.
//!
//! Each [`Symbol`] becomes an *item*: small samples of the mark, called *signs*, followed by their meaning. If the row
//! is too short for all items, those that are in the picture at the step's caption come first.
//!
//! A still has no legend, so it needs the key, and lists only its own marks. A puzzle gets the same key as free play,
//! because the marks of its solution would give it away.

use playground_model::{EntryState, Layer, Layers, LogRow, MessageKind, Scene, Symbol, VoteState};
use playground_text::{Lang, Text, picture as words};

use super::entry::Chip;
use super::glyph::{Glyph, Plate};
use super::message_glyphs::{kind_glyph, lost_message, routine_reply};
use super::shape::Pen;
use super::{Mark, Picture};
use crate::layout::{Detail, FOOTER_ROW, Font, Point, Rect, Ring, SERVERS_MAX, tenths};
use crate::palette::{INK, MUTED, NO_TERM, PANEL, Shade, TermColor, WIRE, term_color};

/// The space after each sign of an item, and between items.
const GAP: f64 = 4.0;
const BETWEEN_ITEMS: f64 = 11.0;

// The sizes of the signs. A pair is a width and a height.
const ENTRY_WIDTH: f64 = 15.0;
const ENTRY_HEIGHT: f64 = 12.0;
const LINK_SIZE: [f64; 2] = [16.0, 2.8];
const LINK_CORNER_RADIUS: f64 = 1.4;
const PIP_SIZE: f64 = 10.0;
const TIMER_SIZE: f64 = 13.0;
const TIMER_RADIUS: f64 = 5.5;
/// The share of a full circle that the sample timer shows.
const TIMER_SHARE: f64 = 0.7;
const TIMER_PEN: Pen = Pen::new(NO_TERM.line, 2.4);
const SIGN_FONT: Font = Font::regular(10.0);

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Key {
    /// The symbols to list, from the most needed to the least.
    symbols: Vec<Symbol>,
    /// The term whose color the samples have, if all entries have that color.
    term: Option<u64>,
    /// Whether a tally can also count votes.
    has_votes: bool,
    /// Whether the picture shows the replies to heartbeats.
    has_routine_replies: bool,
    lang: Lang,
}

impl Key {
    /// The key for a ring: the symbols that the current step uses and the layers show.
    pub(super) fn new(scene: &Scene, layers: Layers, lang: Lang) -> Key {
        let of_step = scene.symbols_of_step().unwrap_or(all_symbols(scene));
        let at_caption = scene.symbols_at_end_of_step().unwrap_or(of_step);
        let mut symbols = Vec::from(Symbol::BY_NEED);
        symbols.retain(|&symbol| of_step.contains(&symbol) && can_appear(symbol, scene, layers));
        symbols.sort_by_key(|symbol| !at_caption.contains(symbol));
        Key {
            symbols,
            term: LogRow::only_term(scene.logs.iter(), layers),
            has_votes: layers.has(Layer::Votes) && has_election(of_step),
            has_routine_replies: layers.has(Layer::Replies) && scene.trace.is_none(),
            lang,
        }
    }

    /// Whether any step has something to list. The row is then kept in all steps, so that nothing moves.
    pub(super) fn needs_row(scene: &Scene, layers: Layers) -> bool {
        all_symbols(scene)
            .iter()
            .any(|&symbol| can_appear(symbol, scene, layers))
    }

    /// The key for an image of one stop, which lists only what is in it.
    pub(super) fn reduced_to(&self, present: &[Symbol], is_drawn: impl Fn(&Symbol) -> bool) -> Key {
        let mut key = self.clone();
        key.symbols
            .retain(|symbol| present.contains(symbol) && is_drawn(symbol));
        key.has_votes &= has_election(present);
        key
    }

    /// Leaves out what a ring labels itself, or is too small to draw. Heartbeats never have words.
    pub(super) fn for_ring(&self, ring: &Ring) -> Key {
        let mut key = self.clone();
        key.symbols.retain(|&symbol| match symbol {
            Symbol::Copies => ring.detail > Detail::Mini,
            Symbol::Heartbeat => true,
            _ => !ring.has_words() || !is_message(symbol),
        });
        key
    }

    /// Draws the most needed items that fit, centered in a row.
    pub(super) fn marks(&self, row: Rect, font: Font) -> Vec<Mark> {
        // The small excess keeps a rounding error from costing the row.
        if row.height + 0.01 < FOOTER_ROW {
            return Vec::new();
        }
        let mut items = Vec::new();
        let mut width = -BETWEEN_ITEMS;
        for &symbol in &self.symbols {
            let item = self.build_item(symbol, font);
            if width + BETWEEN_ITEMS + item.width() > row.width {
                break;
            }
            width += BETWEEN_ITEMS + item.width();
            items.push(item);
        }
        items.sort_by_key(|item| item.symbol);

        let mut marks = Vec::new();
        let mut left = row.center() - Point::new(width / 2.0, 0.0);
        for item in items {
            item.draw(left, &mut marks);
            left.x += item.width() + BETWEEN_ITEMS;
        }
        marks
    }

    fn build_item(&self, symbol: Symbol, font: Font) -> Item {
        let mut glyphs = self.signs(symbol);
        glyphs.push(Glyph::plain_text(self.meaning(symbol).text(self.lang), font, MUTED));
        Item { symbol, glyphs }
    }

    /// The glyphs that come before a symbol's meaning.
    fn signs(&self, symbol: Symbol) -> Vec<Glyph> {
        let colors @ [color, _] = self.sample_colors();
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
            Symbol::Copies => glyphs.push(Glyph::Pip {
                state: VoteState::Granted,
                size: tenths(PIP_SIZE),
                color,
            }),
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

    /// The line and the fill of a sample. Among several terms, any term's color would seem to be what the key explains.
    fn sample_colors(&self) -> [Shade; 2] {
        let of_term = |TermColor { line, fill }| [line, fill];
        self.term.map(term_color).map_or([INK, PANEL], of_term)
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
            Symbol::Copies if self.has_votes => words::key_vote_or_copy(),
            Symbol::Copies => words::key_copy(),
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

fn all_symbols(scene: &Scene) -> &[Symbol] {
    scene.cast().map_or(&Symbol::USUAL, |cast| &cast.symbols)
}

fn has_election(symbols: &[Symbol]) -> bool {
    let is_of_election = |symbol: &Symbol| matches!(symbol, Symbol::VoteRequest | Symbol::Vote | Symbol::PreVote);
    symbols.iter().any(is_of_election)
}

/// Whether a ring with these layers can show a symbol, and explains it.
fn can_appear(symbol: Symbol, scene: &Scene, layers: Layers) -> bool {
    let is_trace = scene.trace.is_some();
    let has_logs = layers.has(Layer::Logs) && scene.servers.len() <= SERVERS_MAX;
    match symbol {
        _ if !layers.has(Layer::Key) => false,
        Symbol::Copies => layers.has(Layer::Copies) && scene.servers.len() <= SERVERS_MAX,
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
            (has_conflict && self.layers.has(Layer::Details)).then_some(Symbol::Differs),
            (self.layers.has(Layer::Details) && logs().any(LogRow::has_unsaved)).then_some(Symbol::NotDurable),
            logs().any(|log| log.crashed).then_some(Symbol::Kept),
        ];
        let key = Key {
            symbols: symbols.into_iter().flatten().collect(),
            term: LogRow::only_term(logs(), self.layers),
            has_votes: false,
            has_routine_replies: false,
            lang: self.locale.lang,
        };
        key.marks(row, Font::regular(13.0))
    }
}

pub(super) fn is_message(symbol: Symbol) -> bool {
    !message_kinds(symbol).is_empty()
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

impl Picture {
    pub fn key_marks(&self) -> &[Mark] {
        &self.key.marks
    }
}
