//! The *close-up* of a comparison: a panel in the middle of the ring, with a tail that points at the receiver.
//!
//! ```text
//!  S1's last entry   S4's last entry
//!    [ term 1 ]    <   [ term 2 ]
//!         x older: no vote
//! ```
//!
//! It takes the largest [`Form`] that has room. It may cover links, walls and the crosses of lost messages, but no
//! server and no text. The messages that it would cover are left out. While playback is paused, the close-up of a
//! clicked message avoids the other messages if it can, so that they can be clicked too.

use playground_model::{Comparison, Phase, Scene, Side, Verdict};
use playground_text::Text;

use super::flight::Flight;
use super::glyph::Glyph;
use super::icon::Icon;
use super::message_glyphs::lost_message;
use super::shape::Pen;
use super::{Clock, Mark, Picture};
use crate::layout::{Font, Point, Rect};
use crate::palette::{BAD, GOOD, INK, MUTED, PANEL, STAGE, Shade};

/// Keeps the panel off a server's highlight.
const CLEARANCE: f64 = 3.0;
/// How far the panel's center may be from the ring's, as a share of the distance to the nearest server.
const OFFSET_SHARE_MAX: f64 = 0.5;
/// The distance between two places that are tried.
const SEARCH_STEP: f64 = 6.0;
const TAIL_HALF_WIDTH: f64 = 7.0;

/// How much a close-up shows, and how large.
#[derive(Clone, Copy)]
struct Form {
    /// The size of its words, relative to a server's name.
    zoom: f64,
    /// The height of each side's box, in ems. Without it, only the result is shown.
    box_ems: Option<f64>,
    /// How many of the wordings are short, in this order: the headings, the values, the result.
    shortened: u8,
}

const fn form(zoom: f64, box_ems: Option<f64>, shortened: u8) -> Form {
    Form {
        zoom,
        box_ems,
        shortened,
    }
}

/// Largest first.
const FORMS: [Form; 10] = [
    form(1.3, Some(2.8), 0),
    form(1.15, Some(2.6), 0),
    form(1.0, Some(2.6), 0),
    form(1.0, Some(1.6), 0),
    form(1.0, Some(1.6), 1),
    form(1.0, Some(1.4), 2),
    form(1.0, Some(1.6), 3),
    form(1.0, Some(1.25), 3),
    form(1.0, None, 2),
    form(1.0, None, 3),
];

/// Glyphs, each with its position relative to the panel's center.
type Content = Vec<(Glyph, Point)>;

pub struct CloseUp {
    pub area: Rect,
    content: Content,
    /// The point on the receiver's edge at which the tail ends.
    tip: Point,
    opacity: f64,
}

impl Picture {
    /// The close-up, as [`Picture::marks`] draws it.
    pub fn close_up(&self, scene: &Scene, clock: Clock) -> Option<CloseUp> {
        let labels = self.label_marks(scene, clock);
        self.close_up_avoiding(scene, &labels, &self.flights_avoiding(scene, &labels, clock), clock)
    }

    /// Most `labels` are within the cards, but entries that have just been overwritten are not.
    pub(super) fn close_up_avoiding(
        &self,
        scene: &Scene,
        labels: &[Mark],
        flights: &[Flight],
        clock: Clock,
    ) -> Option<CloseUp> {
        let (comparison, phase) = scene.staging.close_up()?;
        let lost = lost_message();
        let mut labels = labels.to_vec();
        labels.retain(|mark| !matches!(mark, Mark::Stamp { glyph, .. } if *glyph == lost));
        let texts = self.label_boxes(scene, &labels);
        let receiver = self.ring.center(comparison.receiver);
        // A message that the reader has clicked must stay in sight on its whole way.
        let clicked = scene
            .messages
            .iter()
            .find(|message| phase == Phase::Previewed && message.id == comparison.message);
        let clicked = clicked.map(|message| self.flight(scene, message));
        // While playback is paused, the reader may want to click another one.
        let is_picking = clicked.is_some() && !scene.playing;
        let others = flights.iter().filter(|_| is_picking);
        let others: Vec<Rect> = others.map(|flight| flight.bounds(clock.now_us)).collect();
        let is_free = |area: Rect, others: &[Rect]| {
            let area = area.grown(CLEARANCE);
            self.ring.is_free(area)
                && !texts.iter().chain(others).any(|taken| taken.overlaps(area))
                && !clicked.as_ref().is_some_and(|flight| flight.passes_through(area))
        };

        let hub = self.ring.hub();
        let distances = self.ring.seats.iter().map(|seat| seat.center.distance(hub));
        let near = OFFSET_SHARE_MAX * distances.fold(f64::INFINITY, f64::min);
        let anywhere = hub.distance(Point::ORIGIN);
        let designs = FORMS.map(|form| self.design(&comparison, form));
        let placed = |distance_max, others: &[Rect]| {
            designs.iter().find_map(|(content, (width, height))| {
                let mut areas = places_around(hub, distance_max).map(|center| Rect::around(center, *width, *height));
                Some((content, areas.find(|&area| is_free(area, others))?))
            })
        };
        let (content, area) = placed(near, &others)
            .or_else(|| placed(anywhere, &others))
            .or_else(|| placed(anywhere, &[]))?;
        Some(CloseUp {
            area,
            content: content.clone(),
            tip: receiver + receiver.direction(area.center()) * self.ring.reach,
            opacity: match phase {
                Phase::Held(share) => share.get(),
                Phase::Previewed | Phase::Decided => 1.0,
            },
        })
    }

    /// The panel's content around the origin, and the panel's width and height.
    fn design(&self, comparison: &Comparison, form: Form) -> (Content, (f64, f64)) {
        let font = self.ring.metrics().name.scaled(form.zoom);
        let em = font.size();
        let is_roomy = form.box_ems.is_some_and(|ems| ems > 2.0);
        let gap = em * if is_roomy { 0.5 } else { 0.25 };

        let result = self.result_glyphs(comparison, font, form);
        let result_width = result.iter().map(|glyph| glyph.width() + gap).sum::<f64>() - gap;
        let (sides, sides_width, sides_height) = match form.box_ems {
            Some(ems) => self.design_sides(comparison, form, ems * em, gap),
            None => (Vec::new(), 0.0, -gap),
        };

        let height = sides_height + gap + em;
        let top = Point::new(0.0, -height / 2.0);
        let mut content: Content = sides.into_iter().map(|(glyph, at)| (glyph, at + top)).collect();
        let mut left = -result_width / 2.0;
        for glyph in result {
            let width = glyph.width();
            content.push((glyph, Point::new(left + width / 2.0, (height - em) / 2.0)));
            left += width + gap;
        }
        let padding = 2.0 * gap + 4.0;
        (
            content,
            (result_width.max(sides_width) + padding + gap, height + padding),
        )
    }

    /// The two sides and their sign, relative to the middle of their top edge, with their total width and height.
    fn design_sides(&self, comparison: &Comparison, form: Form, box_height: f64, gap: f64) -> (Content, f64, f64) {
        let font = self.ring.metrics().name.scaled(form.zoom);
        let heading_font = self.ring.metrics().note.scaled(form.zoom);
        let wording = |wordings: &[Text; 2], is_short: bool| self.localize(&wordings[usize::from(is_short)]);
        let sides = comparison.sides().map(|Side { heading, value, term }| {
            (
                wording(&heading, form.shortened > 0),
                wording(&value, form.shortened > 1),
                term,
            )
        });
        let box_width = sides
            .iter()
            .map(|(_, value, _)| font.width(value) + 2.0 * gap + 2.0)
            .fold(0.0, f64::max);
        let sign_font = font.scaled(1.3);
        let sign_width = sign_font.width("=") + 2.0 * gap;
        // A heading can reach over the sign, up to the other heading.
        let heading_width = sides
            .iter()
            .map(|(heading, ..)| heading_font.width(heading))
            .fold(0.0, f64::max);
        let offset = (box_width + sign_width).max(heading_width + 2.0 * gap) / 2.0;

        let box_y = heading_font.size() + gap / 2.0 + 1.0 + box_height / 2.0;
        let sign_color = if comparison.verdict == Verdict::Passes {
            GOOD
        } else {
            BAD
        };
        let sign = Glyph::plain_text(comparison.sign().to_owned(), sign_font, sign_color);
        let mut glyphs = vec![(sign, Point::new(0.0, box_y))];
        for ((heading, value, term), x) in sides.into_iter().zip([-offset, offset]) {
            let color = term.map(|term| self.term_color(term));
            let (line, fill) = color.map_or((MUTED, STAGE), |color| (color.line, color.fill));
            let plate = Glyph::plate(
                (box_width, box_height),
                box_height / 6.0,
                Some(fill),
                Some(Pen::new(line, 1.5)),
            );
            glyphs.extend([
                (
                    Glyph::plain_text(heading, heading_font, MUTED),
                    Point::new(x, heading_font.size() / 2.0),
                ),
                (plate, Point::new(x, box_y)),
                (Glyph::plain_text(value, font, INK), Point::new(x, box_y)),
            ]);
        }
        (
            glyphs,
            2.0 * offset + box_width.max(heading_width),
            box_y + box_height / 2.0,
        )
    }

    /// The result's icon and words. With a rule off, red and a cross would say that the message is refused.
    fn result_glyphs(&self, comparison: &Comparison, font: Font, form: Form) -> Vec<Glyph> {
        let (icon, color): (_, Shade) = match comparison.verdict {
            Verdict::Passes => (Some(Icon::Tick), GOOD),
            Verdict::Fails => (Some(Icon::Cross), BAD),
            Verdict::IsIgnored => (None, INK),
        };
        let words = if form.shortened > 2 {
            comparison.outcome()
        } else if form.box_ems.is_none() {
            comparison.result_alone()
        } else {
            comparison.result()
        };
        let icon = icon.map(|icon| Glyph::icon(icon, 0.75 * font.size(), color));
        icon.into_iter()
            .chain([Glyph::plain_text(self.localize(&words), font, color)])
            .collect()
    }
}

impl CloseUp {
    /// The tail, which belongs behind the messages and the labels.
    pub(super) fn tail(&self) -> Mark {
        let inner = self.area.grown(-TAIL_HALF_WIDTH - CLEARANCE);
        let base = Point::new(
            self.tip.x.min(inner.right()).max(inner.left),
            self.tip.y.min(inner.bottom()).max(inner.top),
        );
        let across = base.direction(self.tip).right() * TAIL_HALF_WIDTH;
        Mark::Triangle {
            corners: [self.tip, base + across, base - across],
            fill: INK,
            opacity: self.opacity,
        }
    }

    pub(super) fn panel(self) -> impl Iterator<Item = Mark> {
        let plate = Mark::plate(self.area, 9.0, Some(PANEL), Some(Pen::new(INK, 1.5)));
        let content = self
            .content
            .into_iter()
            .map(move |(glyph, at)| Mark::stamp(glyph, at + self.area.center()));
        std::iter::once(plate)
            .chain(content)
            .map(move |mark| mark.faded(self.opacity))
    }
}

/// Points on ever larger circles.
fn places_around(center: Point, distance_max: f64) -> impl Iterator<Item = Point> {
    const DIRECTIONS: u32 = 16;
    let circles = (1..=(distance_max / SEARCH_STEP) as u32).flat_map(move |circle| {
        let direction = |nth| Point::at_turn(f64::from(nth) / f64::from(DIRECTIONS));
        (0..DIRECTIONS).map(move |nth| center + direction(nth) * (f64::from(circle) * SEARCH_STEP))
    });
    std::iter::once(center).chain(circles)
}
