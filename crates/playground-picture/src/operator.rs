//! An operator's request, such as a change of members. It takes no time in the cluster and has no sender in the
//! picture, so a film draws it coming from the middle of the ring.

use playground_model::Scene;
use playground_text::sequence as words;

use super::glyph::{Glyph, Pill};
use super::shape;
use super::{Mark, Picture};
use crate::layout::Point;
use crate::palette::INK;

const ARROWHEAD_LENGTH: f64 = 8.0;
/// The request may take this share of the picture's width.
const WIDTH_SHARE_MAX: f64 = 0.4;
/// It sets out at least this many times a server's reach from where it stops.
const WAY_REACHES_MIN: f64 = 1.0;

impl Picture {
    pub(super) fn draw_operators_request(&self, scene: &Scene, marks: &mut Vec<Mark>) {
        let Some((request, server, share)) = &scene.staging.request else {
            return;
        };
        let font = self.ring.metrics().note;
        let wordings = [words::operator(request.clone()), request.clone()].map(|wording| self.localize(&wording));
        let text = font
            .with_weight(true)
            .fitting(wordings, WIDTH_SHARE_MAX * self.ring.frame.width);
        let glyph = Glyph::Pill(Pill {
            is_filled: true,
            ..Pill::new(None, text, font, INK)
        });

        // A lone server is in the middle itself, and gets its requests from below.
        let (center, hub) = (self.ring.center(*server), self.ring.hub());
        let inward = if center.distance(hub) < 1.0 {
            Point::new(0.0, 1.0)
        } else {
            center.direction(hub)
        };
        let bounds_at = |distance: f64| glyph.bounds(center + inward * distance);
        let mut end = self.ring.reach;
        while bounds_at(end).distance(center) < self.ring.reach + ARROWHEAD_LENGTH {
            end += 1.0;
        }
        let start = center.distance(hub).max(end + WAY_REACHES_MIN * self.ring.reach);
        let bounds = bounds_at(start + (end - start) * share.get());

        // The arrowhead is on the part of the capsule that is nearest to the server.
        let radius = bounds.height / 2.0;
        let at = bounds.center();
        let nearest = Point::new(center.x.min(bounds.right() - radius).max(bounds.left + radius), at.y);
        let direction = nearest.direction(center);
        marks.push(Mark::Triangle {
            corners: shape::arrowhead(
                nearest + direction * (radius + ARROWHEAD_LENGTH),
                direction,
                ARROWHEAD_LENGTH,
            ),
            fill: INK,
            opacity: 1.0,
        });
        marks.push(Mark::stamp(glyph, at));
    }
}
