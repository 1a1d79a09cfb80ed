//! Draws one log entry. It looks the same in a server's log, in a message and in a saved image's log table. The page's
//! HTML table repeats this look in `logs/entry.css`.
//!
//! An entry is drawn as a [`Chip`]: a rounded box with up to two lines of text. Its color shows its term, and its fill
//! and outline show its state, such as committed or not on disk (see [`entry_box`]).
//!
//! The text depends on how much [`Detail`] there is room for. A write reads "x=1" above its term, "T2".
//! If `key=value` is too wide, the key moves to the second line. `Mini` has one line at most.

use playground_model::label::{Conditional, Labels};
use playground_model::{EntryState, EntryView, Layer, MemberChange, NO_OP_LABEL, Scene};
use playground_text::{Lang, controls, picture as words};
use unicode_segmentation::UnicodeSegmentation;

use super::Picture;
use super::shape::{self, Dash, Pen, Shape};
use super::writes::is_short;
use crate::layout::{Detail, Font, Point, Rect, Tenths, tenths};
use crate::palette::{BAD, INK, MUTED, NO_TERM, PANEL, Shade, TERMS};

/// The total padding on the two sides of a label.
pub(super) const PADDING: f64 = 5.6;
/// The width and height of a message whose entries have no room for words.
const WORDLESS_SIZE: [f64; 2] = [12.0, 14.0];
/// How far the next entry of a batch peeks out from behind the first.
const STACK_OFFSET: f64 = 3.0;

/// An entry's box and text, without a position.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Chip {
    /// The lines of text: none, just the command, or the command above its term.
    pub(super) lines: Vec<(String, Font)>,
    /// The width and height.
    pub(super) size: [Tenths; 2],
    /// The term's line and fill colors.
    pub(super) colors: [Shade; 2],
    pub(super) state: EntryState,
    /// Whether the leader has another entry at this index. A red flag on the corner shows that.
    pub(super) differs: bool,
    /// Whether more entries follow this one in the same message.
    pub(super) is_stack: bool,
    /// Whether the entry has been overwritten.
    pub(super) is_struck_out: bool,
    /// Whether the entry is a conditional write that had no effect. A line through its label shows that.
    pub(super) has_failed: bool,
}

impl Picture {
    /// An entry at its natural width, but no wider than `width_max`. With `shows_term`, the term is written below
    /// the command.
    pub(super) fn chip(
        &self,
        entry: &EntryView,
        labels: &Labels,
        detail: Detail,
        shows_term: bool,
        width_max: f64,
    ) -> Chip {
        let color = self.term_color(entry.term);
        let room = width_max - PADDING;
        let mut lines = self.chip_lines(entry, detail, shows_term);
        if entry.is_write() && !lines.is_empty() {
            lines = fit_write(entry, &lines, labels, room);
        }
        for (text, font) in lines.iter_mut().skip(usize::from(entry.is_write())) {
            *text = font.abridged(text, room);
        }
        Chip {
            colors: [color.line, color.fill],
            differs: entry.differs && self.layers.has(Layer::Details),
            has_failed: entry.conditional == Some(Conditional::Failed),
            ..Chip::around(lines, self.layers.shown_state(entry.state), detail)
        }
    }

    /// An entry with one line of text, for the low trays of [`Detail::Mini`].
    pub(super) fn one_line_chip(&self, entry: &EntryView, labels: &Labels, width_max: f64) -> Chip {
        let mut chip = self.chip(entry, labels, Detail::Small, false, width_max);
        let room = width_max - PADDING;
        if let Some(&(_, font)) = chip.lines.first() {
            let text = match entry.change {
                Some(change) => Some(font.abridged(&self.localize(&change.text()), room)),
                None if entry.is_write() && !entry.is_copy => {
                    Some(labels.fit(&entry.label, |text| font.width(text) <= room))
                }
                None => None,
            };
            if let Some(text) = text {
                let (width_min, _) = chip_size_min(Detail::Small, 1);
                chip = chip.widened(width_min.max(font.width(&text) + PADDING));
                chip.lines = vec![(text, font)];
            }
        }
        // Of a retry's two lines, the word says more.
        chip.lines.drain(..chip.lines.len().saturating_sub(1));
        chip.size[1] = tenths(Detail::Mini.metrics().log_height);
        chip
    }

    /// Leaves a no-op's chip only its term, if the layers ask for that. The chip keeps its size, so nothing moves when
    /// the label comes back.
    pub(super) fn quieted(&self, mut chip: Chip, entry: &EntryView) -> Chip {
        if let Some(&(_, font)) = chip.lines.last()
            && entry.is_no_op()
            && self.layers.has(Layer::QuietNoOps)
        {
            let font = Font::regular(font.size());
            let term = self.localize(&words::term_in_short(entry.term));
            chip.lines = Vec::from_iter(self.layers.has(Layer::Terms).then_some((term, font)));
        }
        chip
    }

    /// An entry's lines of text, before they are shortened. An entry without a label shows its term instead.
    fn chip_lines(&self, entry: &EntryView, detail: Detail, shows_term: bool) -> Vec<(String, Font)> {
        let metrics = detail.metrics();
        let small = Font::regular(metrics.note.size().min(12.0));
        let has_term = entry.term > 0 && self.layers.has(Layer::Terms);
        if detail == Detail::Mini {
            return Vec::new();
        }

        // A membership change needs both lines for its description.
        if let Some(change) = entry.change {
            let text = self.localize(&change.text());
            return split_in_two(&text).map(|line| (line.to_owned(), small)).collect();
        }

        if entry.label.is_empty() {
            // The paper's figures, and the log table with them, have bare numbers.
            let term = if self.shows_only_terms {
                entry.term.to_string()
            } else {
                self.localize(&words::term_in_short(entry.term))
            };
            return Vec::from_iter(has_term.then_some((term, metrics.entry)));
        }

        let mut lines = match &*entry.label {
            NO_OP_LABEL => vec![(self.localize(&controls::no_op()), small)],
            label if entry.is_copy => vec![(label.to_owned(), Font::italic(metrics.entry.size()))],
            label => vec![(label.to_owned(), metrics.entry)],
        };
        // A retry must not look like a write that has run twice. Its color still shows its term.
        let below = match entry.conditional {
            _ if entry.is_copy => Some(words::retried()),
            Some(conditional) => Some(conditional.text()),
            None => (shows_term && has_term).then(|| words::term_in_short(entry.term)),
        };
        lines.extend(below.map(|text| (self.localize(&text), Font::regular(small.size() - 1.0))));
        lines
    }

    /// The chip for a message that carries `count` entries, of which `entry` is the first. Only its color shows the
    /// term. Several entries are drawn as a stack.
    pub(super) fn chip_in_flight(&self, scene: &Scene, entry: &EntryView, count: u64, is_wordless: bool) -> Chip {
        let detail = if is_wordless {
            Detail::Mini
        } else {
            self.ring.detail.clamp(Detail::Small, Detail::Compact)
        };
        let metrics = detail.metrics();
        let mut width_max = metrics.card_width / 2.0;
        if entry.is_write() && (!is_short(&entry.label) || entry.conditional.is_some()) {
            width_max = (self.value_width(entry) + PADDING).clamp(width_max, metrics.card_width);
        }
        let labels = self.labels_unless(scene, metrics.entry.width(&entry.label) + PADDING <= width_max);
        let fits = |text: &str| metrics.entry.width(text) + PADDING <= width_max;
        if entry.is_write() && labels.fit_with_whole_value(&entry.label, fits).is_none() {
            // Another write has the same value, so there must be room for a part of the key.
            width_max = metrics.card_width;
        }
        let mut chip = self.quieted(self.chip(entry, &labels, detail, false, width_max), entry);
        chip.is_stack = count > 1;
        match chip.lines[..] {
            [] => chip.size = WORDLESS_SIZE.map(tenths),
            [(_, font)] if chip.is_stack => {
                // A second line counts the other entries.
                let more = self.localize(&words::more(count - 1));
                let small = Font::regular(font.size() - 1.0);
                let width = chip.width().max(small.width(&more) + PADDING);
                let height = 2.0 * font.size() + 3.0;
                chip.size = [width, height].map(tenths);
                chip.lines.push((more, small));
            }
            _ => {}
        }
        chip
    }

    /// The [`Picture::entry_name`], followed by a shorter one for a narrow card if the write is long.
    pub(super) fn entry_names(&self, scene: &Scene, entry: Option<&EntryView>, index: u64) -> Vec<String> {
        let mut names = vec![self.entry_name(scene, entry, index)];
        if let Some(entry) = entry.filter(|entry| entry.is_write()) {
            names.extend(self.shortest_write_name(scene, &entry.label));
        }
        names
    }

    /// What to call the entry at `index` in a sentence: "x=1" for a write, or "entry 3" if its content is unknown.
    pub(super) fn entry_name(&self, scene: &Scene, entry: Option<&EntryView>, index: u64) -> String {
        let member_change = entry.and_then(|entry| entry.change);
        let label = entry.map_or("", |entry| &*entry.label);
        match (member_change, label) {
            // Don't call a joint entry "the change": committing it completes only the first of two phases.
            (Some(MemberChange::Replace { .. } | MemberChange::EnterJoint), _) => {
                self.localize(&words::the_joint_entry())
            }
            (Some(_), _) => self.localize(&words::the_change()),
            (None, "") => self.localize(&words::entry(index)),
            (None, NO_OP_LABEL) if self.layers.has(Layer::QuietNoOps) => self.localize(&words::entry(index)),
            (None, NO_OP_LABEL) => self.localize(&controls::no_op()),
            (None, label) => self.write_name(scene, label),
        }
    }
}

/// Fits a write's `lines` into `room`. A key that has no room beside its value goes below it, even if the term has to
/// give way. The entry's color shows the term anyway.
fn fit_write(entry: &EntryView, lines: &[(String, Font)], labels: &Labels, room: f64) -> Vec<(String, Font)> {
    let (_, font) = lines[0];
    let below = lines.get(1);
    let key_font = below.map_or(Font::regular(font.size() - 1.0), |&(_, font)| font);
    let fits = |font: Font| move |text: &str| font.width(text) <= room;

    let has_remark = entry.is_copy || entry.conditional.is_some();
    let term = below.map(|(term, _)| term.as_str());
    if !has_remark && let Some([value, key]) = labels.fit_in_two_lines(&entry.label, term, fits(font), fits(key_font)) {
        return vec![(value, font), (key, key_font)];
    }
    let label = (labels.fit(&entry.label, fits(font)), font);
    [label].into_iter().chain(below.cloned()).collect()
}

/// The least width and the height of a chip with this many lines of text.
pub(super) fn chip_size_min(detail: Detail, line_count: usize) -> (f64, f64) {
    let has_two_lines = line_count > 1;
    match detail {
        Detail::Full => (31.0, 30.0),
        Detail::Compact if has_two_lines => (22.0, 27.0),
        Detail::Compact => (22.0, 21.0),
        Detail::Small if has_two_lines => (20.0, 24.5),
        Detail::Small => (20.0, 19.0),
        Detail::Mini => (9.0, 10.0),
    }
}

/// Breaks a label into two lines at its first space. A label without spaces, as in Chinese, is broken in the middle
/// unless it is short.
fn split_in_two(label: &str) -> impl Iterator<Item = &str> {
    const UNBROKEN_LETTERS_MAX: usize = 3;
    let letters = label.graphemes(true).count();
    let middle = match label.grapheme_indices(true).nth(letters / 2) {
        Some((at, _)) if letters > UNBROKEN_LETTERS_MAX => at,
        _ => label.len(),
    };
    let (first, second) = label.split_once(' ').unwrap_or(label.split_at(middle));
    [first, second].into_iter().filter(|line| !line.is_empty())
}

impl Chip {
    /// The smallest chip that holds these lines, in the first term's color.
    pub(super) fn around(lines: Vec<(String, Font)>, state: EntryState, detail: Detail) -> Chip {
        let (width_min, height) = chip_size_min(detail, lines.len());
        let widths = lines.iter().map(|(text, font)| font.width(text) + PADDING);
        let width = widths.fold(width_min, f64::max);
        Chip {
            lines,
            ..Chip::blank(state, width, height)
        }
    }

    /// A sample entry without text, for legends. It has the first term's color, because gray means a crashed server.
    pub(super) fn blank(state: EntryState, width: f64, height: f64) -> Chip {
        Chip {
            lines: Vec::new(),
            size: [width, height].map(tenths),
            colors: [TERMS[0].line, TERMS[0].fill],
            state,
            differs: false,
            is_stack: false,
            is_struck_out: false,
            has_failed: false,
        }
    }

    /// A no-op from the first term. A quiet one has no label.
    pub(super) fn no_op(is_quiet: bool, lang: Lang) -> Chip {
        let label = (!is_quiet).then(controls::no_op);
        let texts = label.into_iter().chain([words::term_in_short(1)]);
        let lines = texts.map(|text| (text.text(lang), Font::regular(11.0))).collect();
        Chip::around(lines, EntryState::Unknown, Detail::Small)
    }

    pub(super) fn size(&self) -> (f64, f64) {
        (self.size[0].get(), self.size[1].get())
    }

    pub(super) fn width(&self) -> f64 {
        self.size[0].get()
    }

    pub(super) fn widened(self, width: f64) -> Chip {
        Chip {
            size: [tenths(width), self.size[1]],
            ..self
        }
    }

    pub(super) fn shapes(&self, center: Point) -> Vec<Shape> {
        let (width, height) = self.size();
        let [line, _] = self.colors;
        let bounds = Rect::around(center, width, height);
        let (mut shapes, ink) = entry_box(bounds, self.state, self.colors);
        if self.is_stack {
            let behind = outline(bounds.moved(Point::new(STACK_OFFSET, -STACK_OFFSET)));
            shapes.insert(0, Shape::path(behind, Some(PANEL), Some(Pen::new(line, 1.0))));
        }
        if self.differs {
            shapes.push(corner_flag(bounds));
        }

        if self.is_struck_out {
            let inner = bounds.grown(-2.0);
            let ends = [
                Point::new(inner.left, inner.bottom()),
                Point::new(inner.right(), inner.top),
            ];
            shapes.push(Shape::stroked(shape::polyline(ends), Pen::new(BAD, 1.4)));
        }

        // Center the lines vertically as one block.
        let mut top = -self.lines.iter().map(|(_, font)| font.size()).sum::<f64>() / 2.0;
        for (nth, (text, font)) in self.lines.iter().enumerate() {
            let middle = center + Point::new(0.0, top + font.size() / 2.0);
            shapes.push(Shape::text(text.clone(), middle, *font, ink));
            if nth == 0 && self.has_failed {
                let half = Point::new(font.width(text) / 2.0 + 1.0, 0.0);
                shapes.push(Shape::stroked(
                    shape::polyline([middle - half, middle + half]),
                    Pen::new(ink, 1.0),
                ));
            }
            top += font.size();
        }
        shapes
    }
}

/// A red triangle on the top right corner of an entry.
fn corner_flag(bounds: Rect) -> Shape {
    const SIDE_SHARE: f64 = 0.26;
    const SIDE_MIN: f64 = 6.0;
    let corner = Point::new(bounds.right() + 1.0, bounds.top - 1.0);
    let side = (bounds.height * SIDE_SHARE).max(SIDE_MIN);
    let corners = [corner, corner - Point::new(side, 0.0), corner + Point::new(0.0, side)];
    Shape::filled(shape::polygon(corners), BAD)
}

/// Draws an entry's box in its term's line and fill `colors`. Also returns the color for text on that box.
///
/// The safer an entry is, the more solid it looks: a dotted outline while it is only in memory, a dashed outline with a
/// light fill once it is on disk, and a solid box once it is also committed.
pub(super) fn entry_box(bounds: Rect, state: EntryState, colors: [Shade; 2]) -> (Vec<Shape>, Shade) {
    // `Kept` entries are on a crashed server's disk. They are gray, whatever their terms.
    let [line, fill] = if state == EntryState::Kept {
        [NO_TERM.line, NO_TERM.fill]
    } else {
        colors
    };
    let pen = Pen::new(line, 1.3);
    let (background, pen, ink) = match state {
        EntryState::Committed => (line, Some(pen), PANEL),
        EntryState::Uncommitted => (fill, Some(pen.with(Dash::Dashed)), INK),
        EntryState::NotDurable | EntryState::CommittedElsewhere => (PANEL, Some(pen.with(Dash::Dotted)), MUTED),
        EntryState::Kept => (fill, None, MUTED),
        EntryState::Unknown => (fill, Some(Pen::new(line, 1.0)), INK),
    };
    let mut shapes = vec![Shape::path(outline(bounds), Some(background), pen)];
    if pen.is_none() {
        // A hairline keeps the entry visible in forced-colors mode, where every fill becomes the background.
        shapes.push(Shape::stroked(outline(bounds), Pen::new(line, 1.0)).faded(0.35));
    }
    (shapes, ink)
}

fn outline(bounds: Rect) -> String {
    shape::rounded(bounds.grown(-0.6), bounds.height / 6.0)
}
