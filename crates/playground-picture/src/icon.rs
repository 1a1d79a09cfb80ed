//! The ring's icons, as paths that can be drawn at any size.

use super::shape::{self, Pen, Shape};
use crate::layout::{Curve, Point};
use crate::palette::Shade;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Icon {
    Tick,
    Cross,
    Heart,
    Crown,
    Disk,
    StalledDisk,
    Pause,
    /// The power symbol, for a server that has stopped as planned.
    Power,
    Handoff,
    FastClock,
    SlowClock,
    /// Stands for the entries before those that are shown.
    Dots,
    /// The reply to a heartbeat.
    HollowHeart,
    Question,
}

impl Icon {
    /// The icon within a square of this size.
    pub(super) fn shape(self, center: Point, size: f64, color: Shade) -> Shape {
        // The coordinates below go from -5 to 5.
        let at = |(x, y): (f64, f64)| center + Point::new(x, y) * (size / 10.0);
        let line = |points: &[(f64, f64)]| shape::polyline(points.iter().copied().map(at));
        let bezier = |points: [(f64, f64); 4]| shape::curve(Curve(points.map(at)));

        // A disk is a cylinder: both halves of its top rim, the front of its bottom rim, and its sides.
        let disk = || {
            let rim = |y: f64, bulge: f64| bezier([(-4.5, y), (-4.5, y + bulge), (4.5, y + bulge), (4.5, y)]);
            let sides = line(&[(-4.5, -3.0), (-4.5, 3.0)]) + &line(&[(4.5, -3.0), (4.5, 3.0)]);
            [rim(-3.0, -2.4), rim(-3.0, 2.4), rim(3.0, 2.4), sides].concat()
        };
        let half_heart = |side: f64| bezier([(0.0, -2.2), (side * 2.6, -7.4), (side * 10.4, -1.6), (0.0, 4.8)]);
        let clock = |hand| shape::circle(center, size * 0.55) + &line(&[(0.0, -3.4), (0.0, 0.0), hand]);
        let thin = Pen::new(color, size * 0.13);
        let thick = Pen::new(color, size * 0.21);

        match self {
            Icon::Tick => Shape::stroked(line(&[(-4.0, 0.4), (-1.2, 3.4), (4.0, -3.4)]), thick),
            Icon::Cross => Shape::stroked(shape::cross(center, size * 0.34), thick),
            Icon::Heart => Shape::path(
                half_heart(1.0) + "Z" + &half_heart(-1.0) + "Z",
                Some(color),
                Some(Pen::new(color, 0.6)),
            ),
            Icon::HollowHeart => Shape::stroked(half_heart(1.0) + &half_heart(-1.0), thin),
            Icon::Crown => {
                let corners = [
                    (-4.2, 3.0),
                    (-5.0, -2.2),
                    (-2.2, 0.0),
                    (0.0, -3.4),
                    (2.2, 0.0),
                    (5.0, -2.2),
                    (4.2, 3.0),
                ];
                Shape::path(line(&corners) + "Z", Some(color), Some(Pen::new(color, 1.0)))
            }
            Icon::Disk => Shape::stroked(disk(), thin),
            Icon::StalledDisk => Shape::stroked(disk() + &line(&[(-5.0, 5.0), (5.0, -5.0)]), thin),
            Icon::Pause => Shape::stroked(
                line(&[(-2.4, -3.6), (-2.4, 3.6)]) + &line(&[(2.4, -3.6), (2.4, 3.6)]),
                thick,
            ),
            Icon::Power => {
                let half_ring =
                    |side: f64| bezier([(side * 2.4, -2.8), (side * 5.6, -0.6), (side * 4.0, 4.4), (0.0, 4.4)]);
                let stem = line(&[(0.0, -4.4), (0.0, 0.2)]);
                Shape::stroked([half_ring(1.0), half_ring(-1.0), stem].concat(), thin)
            }
            Icon::Handoff => Shape::stroked(
                line(&[(-4.5, 0.0), (4.0, 0.0)]) + &line(&[(1.0, -3.4), (4.4, 0.0), (1.0, 3.4)]),
                thick,
            ),
            Icon::FastClock => Shape::stroked(clock((3.0, -1.2)), thin),
            Icon::SlowClock => Shape::stroked(clock((-3.0, 1.2)), thin),
            Icon::Dots => Shape::filled(
                [-4.0, 0.0, 4.0]
                    .map(|x| shape::circle(at((x, 0.0)), size * 0.12))
                    .concat(),
                color,
            ),
            Icon::Question => {
                let hook = bezier([(-2.7, -2.4), (-2.4, -5.8), (2.9, -5.6), (2.7, -2.4)])
                    + &bezier([(2.7, -2.4), (2.5, -0.6), (0.0, -0.6), (0.0, 1.4)]);
                Shape::stroked(hook + &line(&[(0.0, 4.5), (0.0, 4.7)]), Pen::new(color, size * 0.19))
            }
        }
    }
}
