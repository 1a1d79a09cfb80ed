//! A [`Mark`] is a part of the ring's picture that can change on every frame, such as a message or a timer.
//!
//! The page draws marks on a canvas. To keep that cheap, a mark is either a copy of a [`Glyph`], which is a small
//! reusable picture, or one of three shapes that a few numbers describe.

use super::glyph::Glyph;
use super::shape::{self, Pen, Shape};
use crate::layout::{Curve, Point, Rect};
use crate::palette::Shade;

#[derive(Clone, Debug, PartialEq)]
pub enum Mark {
    /// A glyph centered on `at`.
    Stamp {
        glyph: Glyph,
        at: Point,
        opacity: f64,
        /// The id of the message that the stamp shows, if any.
        message: Option<u64>,
    },
    /// A share of a circle, clockwise from the top.
    Arc {
        center: Point,
        radius: f64,
        share: f64,
        pen: Pen,
        opacity: f64,
    },
    Curve {
        curve: Curve,
        pen: Pen,
        opacity: f64,
    },
    Triangle {
        corners: [Point; 3],
        fill: Shade,
        opacity: f64,
    },
}

impl Mark {
    pub(super) fn stamp(glyph: Glyph, at: Point) -> Mark {
        Mark::Stamp {
            glyph,
            at,
            opacity: 1.0,
            message: None,
        }
    }

    /// A rectangle with rounded corners.
    pub(super) fn plate(rect: Rect, radius: f64, fill: Option<Shade>, pen: Option<Pen>) -> Mark {
        Mark::stamp(
            Glyph::plate((rect.width, rect.height), radius, fill, pen),
            rect.center(),
        )
    }

    pub(super) fn arc(center: Point, radius: f64, share: f64, pen: Pen) -> Mark {
        Mark::Arc {
            center,
            radius,
            share,
            pen,
            opacity: 1.0,
        }
    }

    pub(super) fn curve(curve: Curve, pen: Pen) -> Mark {
        Mark::Curve {
            curve,
            pen,
            opacity: 1.0,
        }
    }

    /// The box of a stamp.
    pub(super) fn bounds(&self) -> Option<Rect> {
        match self {
            Mark::Stamp { glyph, at, .. } => Some(glyph.bounds(*at)),
            _ => None,
        }
    }

    pub(super) fn faded(mut self, factor: f64) -> Mark {
        let (Mark::Stamp { opacity, .. }
        | Mark::Arc { opacity, .. }
        | Mark::Curve { opacity, .. }
        | Mark::Triangle { opacity, .. }) = &mut self;
        *opacity *= factor;
        self
    }

    /// The mark's shapes, their origin and their opacity.
    pub(super) fn shapes(&self) -> (Vec<Shape>, Point, f64) {
        let (shape, opacity) = match *self {
            Mark::Stamp {
                ref glyph, at, opacity, ..
            } => return (glyph.shapes(), at, opacity),
            Mark::Arc {
                center,
                radius,
                share,
                pen,
                opacity,
            } => (Shape::stroked(shape::arc(center, radius, share), pen), opacity),
            Mark::Curve { curve, pen, opacity } => (Shape::stroked(shape::curve(curve), pen), opacity),
            Mark::Triangle { corners, fill, opacity } => (Shape::filled(shape::polygon(corners), fill), opacity),
        };
        (vec![shape.faded(opacity)], Point::ORIGIN, 1.0)
    }
}
