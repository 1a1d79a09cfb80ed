//! A message on its route: where it is, its trail and arrowhead, and whether the pointer is on it.
//!
//! A position on the route is a curve parameter `t`, from 0 at the curve's start to 1 at its end. During playback, `t`
//! grows in step with the time in flight. In a paused picture, `spacing` overrides it to keep messages apart.
//!
//! From tail to tip, a flight consists of a trail, the message's glyph, a short shaft and an arrowhead. The glyph
//! stays upright, while the shaft and the arrowhead point along the curve.

use playground_model::MessageView;

use super::Mark;
use super::glyph::{Glyph, Pill};
use super::shape::{self, Dash, Pen};
use crate::layout::{Curve, CurveRange, Font, Point, Rect, Route, share};
use crate::palette::{LINK, MUTED, Shade};

/// The length of an arrowhead.
const ARROWHEAD_LENGTH: f64 = 7.0;
/// How much of the shaft shows between a message and its arrowhead.
const SHAFT_LENGTH: f64 = 4.0;
/// How much longer the shaft is when it has to clear the back of a stack of entries.
const STACK_CLEARANCE: f64 = 3.0;
/// The space around an icon, which has no outline.
const ICON_CLEARANCE: f64 = 1.5;
const ROUTINE_ARROWHEAD_LENGTH: f64 = 5.0;
const COUNT_FONT: Font = Font::bold(11.0);
const ROUTINE_OPACITY: f64 = 0.65;
const TRAIL_OPACITY: f64 = 0.8;
const TRAIL_WIDTH: f64 = 1.3;
const SHAFT_WIDTH: f64 = 1.8;
/// The maximum distance that a message is assumed to have moved since the user aimed at it.
const AIM_LAG_MAX: f64 = 36.0;
/// The shares of that distance at which the message is compared with the pointer.
const AIM_LAG_SAMPLES: [f64; 4] = [0.0, 0.33, 0.67, 1.0];
/// Dragging can stretch a message's flight time by at most this factor.
const SLOWDOWN_MAX: f64 = 20.0;

#[derive(Clone, Debug)]
pub struct Flight<'a> {
    pub message: &'a MessageView,
    pub glyph: Glyph,
    pub route: Route,
    /// The color of the trail and the arrowhead.
    pub(super) color: Shade,
    /// The curve parameter at which a paused picture or a film has placed the message.
    pub(super) paused_t: Option<f64>,
    /// How many more messages travel with this one, and are not drawn.
    pub(super) companions: u64,
    /// Whether one of them has other words or colors.
    pub(super) has_other_companion: bool,
}

impl Flight<'_> {
    pub fn at(&self, now_us: u64) -> Point {
        self.route.curve.at(self.parameter(now_us))
    }

    /// The distance from the message's edge to a point. Users aim at where a message was a moment ago, so the stretch
    /// that it covered in the last `moved_us` counts too, up to a limit.
    pub fn distance(&self, point: Point, now_us: u64, moved_us: u64) -> f64 {
        let current = self.at(now_us);
        let earlier = self.at(now_us.saturating_sub(moved_us));
        let stretch = current.direction(earlier) * current.distance(earlier).min(AIM_LAG_MAX);
        let distances = AIM_LAG_SAMPLES.map(|share| self.glyph.bounds(current + stretch * share).distance(point));
        distances.into_iter().fold(f64::INFINITY, f64::min)
    }

    /// The delay that would put the message nearest to a point right now; 0 if the point is ahead of the message.
    pub fn held_back_us(&self, now_us: u64, point: Point) -> u64 {
        let MessageView {
            sent_us, arrives_us, ..
        } = *self.message;
        let flown = share(now_us, sent_us, self.message.ends_us());
        let wanted = self.share_nearest_to(point).unwrap_or(flown);
        // A share is the elapsed time divided by the flight time. The elapsed time is fixed, so lowering the share from
        // `flown` to `wanted` multiplies the flight time by `flown / wanted`. The delay is the added time.
        let slowdown = (flown / wanted.max(1e-9)).clamp(1.0, SLOWDOWN_MAX);
        ((arrives_us - sent_us) as f64 * (slowdown - 1.0)) as u64
    }

    /// The share of the flight at which the message passes closest to a point, found by sampling.
    fn share_nearest_to(&self, point: Point) -> Option<f64> {
        const STEPS: u32 = 200;
        let distance = |share: f64| self.route.curve.at(self.route.parameter(share)).distance(point);
        let shares = (0..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
        shares.min_by(|&one, &other| distance(one).total_cmp(&distance(other)))
    }

    /// A ring around the message, and its whole route.
    pub fn highlight(&self, now_us: u64, is_selected: bool) -> Vec<Mark> {
        let pen = if is_selected {
            Pen::new(LINK, 2.0)
        } else {
            Pen::new(MUTED, 1.2)
        };
        let CurveRange { start, end } = self.route.line;
        let ring = self.glyph.bounds(self.at(now_us)).grown(4.0);
        let route = is_selected.then(|| self.route.curve.between(start, end).outside(&[ring]));
        let pieces = route.into_iter().flatten();
        pieces
            .map(|piece| Mark::curve(piece, pen.with(Dash::Dotted)))
            .chain([Mark::plate(ring, 10.0, None, Some(pen))])
            .collect()
    }

    pub(super) fn has_text(&self) -> bool {
        self.glyph.has_text() || self.companions > 0
    }

    /// The box of the message, with its count.
    pub(super) fn bounds(&self, now_us: u64) -> Rect {
        let own = self.glyph.bounds(self.at(now_us));
        match self.count_badge(now_us).as_ref().and_then(Mark::bounds) {
            Some(badge) => Rect::new(own.left, badge.top, badge.right() - own.left, own.bottom() - badge.top),
            None => own,
        }
    }

    /// Whether the message touches an area anywhere on its way.
    pub(super) fn passes_through(&self, area: Rect) -> bool {
        const SAMPLES: u32 = 16;
        let place = |nth| {
            self.route
                .curve
                .at(self.route.parameter(f64::from(nth) / f64::from(SAMPLES)))
        };
        (0..=SAMPLES).any(|nth| self.glyph.bounds(place(nth)).overlaps(area))
    }

    /// Whether it is drawn faintly and without a trail.
    pub(super) fn is_routine(&self) -> bool {
        self.message.is_routine()
    }

    /// The curve parameter at which the message is drawn.
    pub(super) fn parameter(&self, now_us: u64) -> f64 {
        let flown = share(now_us, self.message.sent_us, self.message.ends_us());
        self.paused_t.unwrap_or(self.route.parameter(flown))
    }

    /// The boxes of the message and of its arrowhead at a point of a curve.
    pub(super) fn footprint(&self, curve: Curve, t: f64) -> [Rect; 2] {
        let corners = self.arrowhead(curve, t);
        let extent = |[a, b, c]: [f64; 3]| (a.min(b).min(c), a.max(b).max(c));
        let (left, right) = extent(corners.map(|corner| corner.x));
        let (top, bottom) = extent(corners.map(|corner| corner.y));
        [
            self.glyph.bounds(curve.at(t)),
            Rect::new(left, top, right - left, bottom - top),
        ]
    }

    /// The line from the sender to the message, and the arrow's shaft. Clients have no links that would show where a
    /// message is going, so messages to and from them also get a dotted line ahead. The lines break off at `labels`.
    pub(super) fn trail(&self, now_us: u64, labels: &[Rect]) -> impl Iterator<Item = Mark> {
        let curve = self.route.curve;
        let CurveRange { start, end } = self.route.line;
        let t = self.parameter(now_us);
        let pen = Pen::new(self.color, TRAIL_WIDTH);
        let line = |from, to, pen| {
            curve
                .between(from, to)
                .outside(labels)
                .into_iter()
                .map(move |part| Mark::curve(part, pen))
        };
        let behind = line(start, t, pen);
        let ahead =
            (!self.message.is_between_servers() && !self.message.lost).then(|| line(t, end, pen.with(Dash::Dotted)));
        // The shaft joins the arrowhead to its label.
        let [_, left, right] = self.arrowhead(curve, t);
        let shaft = Mark::curve(
            Curve::straight(curve.at(t), left.toward(right, 0.5)),
            Pen::new(self.color, SHAFT_WIDTH),
        );
        let faint = behind
            .chain(ahead.into_iter().flatten())
            .map(|mark| mark.faded(TRAIL_OPACITY));
        faint.chain([shaft])
    }

    /// The message, its arrowhead, and the count of its companions.
    pub(super) fn marks(&self, now_us: u64) -> impl Iterator<Item = Mark> + use<> {
        let opacity = if self.is_routine() { ROUTINE_OPACITY } else { 1.0 };
        [
            Mark::Triangle {
                corners: self.arrowhead(self.route.curve, self.parameter(now_us)),
                fill: self.color,
                opacity,
            },
            Mark::Stamp {
                glyph: self.glyph.clone(),
                at: self.at(now_us),
                opacity,
                message: Some(self.message.id),
            },
        ]
        .into_iter()
        .chain(self.count_badge(now_us))
    }

    /// "×3" for three messages that look alike, or else "+2", on the top right corner.
    fn count_badge(&self, now_us: u64) -> Option<Mark> {
        if self.companions == 0 {
            return None;
        }
        let count = if self.has_other_companion {
            format!("+{}", self.companions)
        } else {
            format!("×{}", self.companions + 1)
        };
        let badge = Glyph::Pill(Pill {
            is_filled: true,
            ..Pill::new(None, count, COUNT_FONT, self.color)
        });
        let bounds = self.glyph.bounds(self.at(now_us));
        let at = Point::new(bounds.right(), bounds.top - COUNT_FONT.size() / 2.0);
        Some(Mark::stamp(badge, at))
    }

    /// The arrowhead's tip and its two back corners, for a message at `t`.
    fn arrowhead(&self, curve: Curve, t: f64) -> [Point; 3] {
        let direction = curve.direction(t);
        let (length, gap) = if self.is_routine() {
            // A routine message has no shaft, so the arrowhead touches the icon.
            (ROUTINE_ARROWHEAD_LENGTH, -ICON_CLEARANCE)
        } else {
            (ARROWHEAD_LENGTH, self.shaft_length(direction))
        };
        let to_edge = self.distance_to_clear_glyph(direction, length);
        shape::arrowhead(curve.at(t) + direction * (to_edge + gap + length), direction, length)
    }

    fn shaft_length(&self, direction: Point) -> f64 {
        // The back of a stack sticks out at the top right.
        let is_stack = matches!(&self.glyph, Glyph::Entry(chip) if chip.is_stack);
        let points_to_top_right = direction.x > direction.y;
        if is_stack && points_to_top_right {
            SHAFT_LENGTH + STACK_CLEARANCE
        } else {
            SHAFT_LENGTH
        }
    }

    /// How far from the glyph's center an arrowhead's base must be to clear the glyph. `direction` is a unit vector,
    /// and the base is taken to be as wide as the arrowhead is long.
    fn distance_to_clear_glyph(&self, direction: Point, length: f64) -> f64 {
        let (width, height) = self.glyph.size();
        let (cos, sin) = (direction.x.abs(), direction.y.abs());
        // With the base at distance d, its inner corner is at x = d * cos - length / 2 * sin. Solving x = width / 2
        // for d puts the base past the side of the glyph's box. The same goes for y, and passing either is enough.
        let past_side = (width + length * sin) / cos / 2.0;
        let past_top_or_bottom = (height + length * cos) / sin / 2.0;
        match self.glyph {
            Glyph::Icon { .. } => width / 2.0 + ICON_CLEARANCE,
            Glyph::Pill(_) => {
                // A capsule ends in a circle of radius height / 2, centered at x = (width - height) / 2. Project that
                // center onto the direction and add the radius.
                let past_round_end = (cos * (width - height) + height) / 2.0;
                past_round_end.min(past_top_or_bottom)
            }
            _ => past_side.min(past_top_or_bottom),
        }
    }
}
