//! The two things that every picture is made of: paths and labels.
//!
//! The free functions build paths in SVG's syntax, with coordinates rounded to tenths: `M` moves, `L` draws a line, `Q`
//! and `C` draw Bézier curves, `A` draws an arc and `Z` closes the path. An arc's `0 0 1` means unrotated, the short
//! way and clockwise. Every path begins with `M`, so paths can be concatenated.

use std::fmt::Write as _;

use crate::layout::{Curve, Font, Point, Rect, Tenths, tenths};
use crate::palette::Shade;

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    Path {
        /// The path, in SVG's path syntax.
        d: String,
        fill: Option<Shade>,
        pen: Option<Pen>,
        opacity: f64,
    },
    Label(Label),
}

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub text: String,
    pub center: Point,
    pub font: Font,
    pub color: Shade,
    /// An outline in the background's color, which keeps the text readable when something passes behind it.
    pub halo: Option<Shade>,
}

/// How a line is drawn. Ends and corners are always rounded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pen {
    pub color: Shade,
    pub width: Tenths,
    pub dash: Dash,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Dash {
    Solid,
    Dashed,
    Dotted,
}

impl Pen {
    pub const fn new(color: Shade, width: f64) -> Pen {
        Pen {
            color,
            width: tenths(width),
            dash: Dash::Solid,
        }
    }

    #[must_use]
    pub const fn with(self, dash: Dash) -> Pen {
        Pen { dash, ..self }
    }

    /// The lengths of a dash and a gap, unless the line is solid.
    pub fn dashes(self) -> Option<[f64; 2]> {
        let width = self.width.get();
        match self.dash {
            Dash::Solid => None,
            Dash::Dashed => Some([2.0 * width, 2.4 * width]),
            Dash::Dotted => Some([0.1, 2.2 * width]),
        }
    }
}

impl Label {
    pub const HALO_WIDTH: f64 = 3.5;
    /// How far the baseline is below the middle of a line.
    pub(super) const BASELINE_EMS: f64 = 0.35;

    pub(super) fn new(text: String, center: Point, font: Font, color: Shade) -> Label {
        Label {
            text,
            center,
            font,
            color,
            halo: None,
        }
    }

    pub fn width(&self) -> f64 {
        self.font.width(&self.text)
    }

    pub fn baseline(&self) -> f64 {
        self.center.y + Label::BASELINE_EMS * self.font.size()
    }

    pub fn bounds(&self) -> Rect {
        Rect::around(self.center, self.width(), self.font.size())
    }
}

impl Shape {
    pub(super) fn path(d: impl Into<String>, fill: Option<Shade>, pen: Option<Pen>) -> Shape {
        Shape::Path {
            d: d.into(),
            fill,
            pen,
            opacity: 1.0,
        }
    }

    pub(super) fn filled(d: impl Into<String>, fill: Shade) -> Shape {
        Shape::path(d, Some(fill), None)
    }

    pub(super) fn stroked(d: impl Into<String>, pen: Pen) -> Shape {
        Shape::path(d, None, Some(pen))
    }

    pub(super) fn text(text: String, center: Point, font: Font, color: Shade) -> Shape {
        Shape::Label(Label::new(text, center, font, color))
    }

    /// Makes a path translucent. Text is never faded, so that it keeps its contrast.
    pub(super) fn faded(mut self, factor: f64) -> Shape {
        if let Shape::Path { opacity, .. } = &mut self {
            *opacity *= factor;
        }
        self
    }
}

fn coordinates(point: Point) -> String {
    format!("{} {}", tenths(point.x), tenths(point.y))
}

pub(super) fn polyline(points: impl IntoIterator<Item = Point>) -> String {
    let mut d = String::new();
    for point in points {
        d.push(if d.is_empty() { 'M' } else { 'L' });
        d += &coordinates(point);
    }
    d
}

pub(super) fn polygon(points: impl IntoIterator<Item = Point>) -> String {
    polyline(points) + "Z"
}

/// A polygon with rounded corners. Each curve starts `rounding` away from its corner.
pub(super) fn rounded_polygon(corners: &[Point], rounding: f64) -> String {
    let mut d = String::new();
    for (nth, &corner) in corners.iter().enumerate() {
        // The curve's ends lie toward the previous and the next corner. Adding `len - 1` steps back by one.
        let [before, after] = [corners.len() - 1, 1]
            .map(|step| corner + corner.direction(corners[(nth + step) % corners.len()]) * rounding);
        let verb = if nth == 0 { 'M' } else { 'L' };
        let _ = write!(
            d,
            "{verb}{}Q{} {}",
            coordinates(before),
            coordinates(corner),
            coordinates(after)
        );
    }
    d + "Z"
}

pub(super) fn rounded(rect: Rect, radius: f64) -> String {
    let radius = radius.min(rect.width / 2.0).min(rect.height / 2.0);
    let (left, top, right, bottom) = (rect.left, rect.top, rect.right(), rect.bottom());
    // The start and end of each corner's arc, clockwise from the top right.
    let corners = [
        [(right - radius, top), (right, top + radius)],
        [(right, bottom - radius), (right - radius, bottom)],
        [(left + radius, bottom), (left, bottom - radius)],
        [(left, top + radius), (left + radius, top)],
    ];
    let mut d = String::new();
    let radius = tenths(radius);
    for corner in corners {
        let [from, to] = corner.map(|(x, y)| coordinates(Point::new(x, y)));
        let verb = if d.is_empty() { 'M' } else { 'L' };
        let _ = write!(d, "{verb}{from}A{radius} {radius} 0 0 1 {to}");
    }
    d + "Z"
}

pub(super) fn circle(center: Point, radius: f64) -> String {
    arc(center, radius, 1.0) + "Z"
}

/// A share of a circle, clockwise from the top. It has four pieces, because SVG cannot draw a full circle as one arc.
pub(super) fn arc(center: Point, radius: f64, share: f64) -> String {
    let at = |quarter: u8| coordinates(center + Point::at_turn(share * f64::from(quarter) / 4.0) * radius);
    let radius = tenths(radius);
    (1..=4).fold(format!("M{}", at(0)), |d, quarter| {
        d + &format!("A{radius} {radius} 0 0 1 {}", at(quarter))
    })
}

pub(super) fn curve(Curve([from, first, second, to]): Curve) -> String {
    format!(
        "M{}C{} {} {}",
        coordinates(from),
        coordinates(first),
        coordinates(second),
        coordinates(to)
    )
}

/// A diagonal cross.
pub(super) fn cross(center: Point, arm: f64) -> String {
    let stroke = |down: f64| polyline([center - Point::new(arm, down), center + Point::new(arm, down)]);
    stroke(arm) + &stroke(-arm)
}

/// The corners of an arrowhead of a given length: its tip, and then the two ends of its base.
pub(super) fn arrowhead(tip: Point, direction: Point, length: f64) -> [Point; 3] {
    let base = tip - direction * length;
    let side = direction.right() * (0.55 * length);
    [tip, base + side, base - side]
}
