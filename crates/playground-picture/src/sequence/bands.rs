//! Draws a sequence diagram's bands. A band goes across all lifelines, and stands for a change to the whole cluster or
//! for time that passes. It has one of three looks:
//!
//! - a dashed line for a change such as a partition, with the text on a *plate* that hides the line behind it;
//! - a solid banner for a violation, so that it does not look like a cut;
//! - a gray *stripe* for a wait or for items that are left out.

use playground_model::sequence::{Band, BandKind, Fate, Message, Stamp};
use playground_model::{Actor, Layer};
use playground_text::Text;

use super::badges::{FONT, PADDING};
use super::band_labels::{band_label, wait_label};
use super::canvas::{Canvas, SMALL_FONT, block_width, line_height, text_block, wrap_lines};
use super::{Part, Target};
use crate::layout::{Point, Rect};
use crate::palette::{BAD, FAINT, MUTED, PANEL, STAGE};
use crate::shape::{self, Dash, Pen, Shape};

const LINES_MAX: usize = 4;
/// The least distance between a band's text and the sides of the diagram.
const TEXT_INSET: f64 = 20.0;
/// The space above and below the plate behind a band's text.
const PLATE_MARGIN: f64 = 4.0;
const PLATE_RADIUS: f64 = 4.0;

const STRIPE_LINES_MAX: usize = 2;
/// How much taller a stripe is than its text.
const STRIPE_PADDING: f64 = 3.0;
/// The space above and below a stripe.
const STRIPE_MARGIN: f64 = 3.0;
const STRIPE_RADIUS: f64 = 3.0;
const STRIPE_OPACITY: f64 = 0.4;

impl Canvas<'_> {
    /// Draws a band in a row of its own.
    pub(super) fn draw_band(&mut self, band: &Band) {
        let label = band_label(&band.kind);
        let points = vec![(Actor::Cluster, band.at)];
        if matches!(band.kind, BandKind::Folded(_)) {
            return self.draw_stripe(&label, points);
        }

        // Reserve a row that is tall enough for the wrapped text.
        let text = self.subject.localize(&label);
        let font = FONT.with_weight(true);
        let width = self.right - self.left;
        let lines = wrap_lines(&text, font, width - 2.0 * TEXT_INSET, LINES_MAX);
        let area = self.find_full_row(lines.len() as f64 * line_height(font) + 2.0 * PADDING);
        let center = Point::new(f64::midpoint(self.left, self.right), area.center().y);
        let plate_height = area.height - 2.0 * PLATE_MARGIN;
        let plate = |width| shape::rounded(Rect::around(center, width, plate_height), PLATE_RADIUS);

        let mut shapes = Vec::new();
        if matches!(band.kind, BandKind::Violation(_)) {
            shapes.push(Shape::filled(plate(width), BAD));
            shapes.extend(text_block(&lines, center, font, PANEL));
        } else {
            let color = if band.kind.is_fault() { BAD } else { MUTED };
            let line = shape::polyline([self.left, self.right].map(|x| Point::new(x, center.y)));
            shapes.push(Shape::stroked(line, Pen::new(color, 1.5).with(Dash::Dashed)));
            shapes.push(Shape::filled(plate(block_width(&lines, font) + 2.0 * PADDING), STAGE));
            shapes.extend(text_block(&lines, center, font, color));
        }

        // The walls that show cut links between the lifelines begin and end at bands.
        if self.subject.layers.has(Layer::Links) {
            self.move_walls(&band.kind, center.y);
        }
        self.add(Part {
            // Event 0 marks a band without an event behind it, so there is nothing to select.
            target: (band.at.event > 0).then_some(Target::Event(band.at.event)),
            area,
            branches: Vec::new(),
            shapes,
            text,
            points,
            y: center.y,
        });
    }

    pub(super) fn draw_wait(&mut self, from: Stamp, to: Stamp) {
        self.draw_stripe(&wait_label(from, to), Vec::new());
    }

    /// Draws a gray bar that stands for a wait or for omitted items.
    fn draw_stripe(&mut self, text: &Text, points: Vec<(Actor, Stamp)>) {
        let text = self.subject.localize(text);
        let width = self.right - self.left;
        let lines = wrap_lines(&text, SMALL_FONT, width - 2.0 * PADDING, STRIPE_LINES_MAX);
        let height = lines.len() as f64 * line_height(SMALL_FONT) + STRIPE_PADDING;
        let area = self.find_full_row(height + 2.0 * STRIPE_MARGIN);
        let stripe = Rect::new(self.left, area.top + STRIPE_MARGIN, width, height);

        // The gray is translucent, so an opaque layer beneath it hides the lifelines.
        let mut shapes = vec![
            Shape::filled(shape::rounded(stripe, STRIPE_RADIUS), STAGE),
            Shape::filled(shape::rounded(stripe, STRIPE_RADIUS), FAINT).faded(STRIPE_OPACITY),
        ];
        shapes.extend(text_block(&lines, stripe.center(), SMALL_FONT, MUTED));
        self.add(Part {
            target: None,
            area,
            branches: Vec::new(),
            shapes,
            text,
            points,
            y: stripe.center().y,
        });
    }
}

impl Canvas<'_> {
    /// If a band changes which links are cut, ends the current walls at the band's `y` and begins the new ones there.
    pub(super) fn move_walls(&mut self, band: &BandKind, y: f64) {
        match band {
            BandKind::Cut(links) => self.walls.cuts.extend(links),
            BandKind::Healed(links) => self.walls.cuts.retain(|link| !links.contains(link)),
            BandKind::Network(_, cuts) => self.walls.cuts.clone_from(cuts),
            _ => return,
        }
        self.walls.end_at(y);
        self.walls.positions = self.wall_positions();
    }

    /// The x of each gap between servers across which every link is cut in both directions.
    fn wall_positions(&self) -> Vec<f64> {
        let servers: Vec<u64> = self.lifelines.iter().filter_map(|actor| actor.server()).collect();
        let cuts = &self.walls.cuts;
        let is_cut = |one, other| cuts.contains(&(one, other)) && cuts.contains(&(other, one));

        let mut positions = Vec::new();
        for gap in 1..servers.len() {
            let (left, right) = servers.split_at(gap);
            if left.iter().all(|&one| right.iter().all(|&other| is_cut(one, other))) {
                positions.push(self.lifeline_x(Actor::Server(servers[gap - 1])) + self.pitch / 2.0);
            }
        }
        positions
    }

    /// The walls between a message's sender and its receiver.
    pub(super) fn walls_across(&self, message: &Message) -> impl Iterator<Item = f64> {
        let (from, to) = (self.lifeline_x(message.from), self.lifeline_x(message.to));
        self.walls
            .positions
            .iter()
            .copied()
            .filter(move |x| (from.min(to)..from.max(to)).contains(x))
    }

    /// The x of the wall at which a lost or in-flight message stops: the one nearest to its sender. Walls only stop
    /// messages between servers.
    pub(super) fn wall_against(&self, message: &Message) -> Option<f64> {
        if message.from.server().is_none() || message.to.server().is_none() {
            return None;
        }
        let distance = |x: &f64| (x - self.lifeline_x(message.from)).abs();
        match message.end {
            None | Some((_, Fate::Lost)) => self
                .walls_across(message)
                .min_by(|one, other| distance(one).total_cmp(&distance(other))),
            Some(_) => None,
        }
    }
}
