//! Places the words that explain where the ring's network is cut.
//!
//! A *wall* between groups of servers is labeled "partition", and a *barrier*, which is a bar across one link, is
//! labeled as a cut. A label is left out if there is no free spot for it.

use playground_text::picture as words;

use super::Picture;
use super::network::BAR_HALF_LENGTH;
use super::shape::Label;
use crate::layout::{Barrier, Barriers, Curve, Detail, Point, Rect};
use crate::palette::{BAD, STAGE};

/// The preferred and the smallest distance between a wall and its label.
const WALL_GAP: f64 = 9.0;
const WALL_GAP_MIN: f64 = 4.0;
/// How far the label can move from its preferred position.
const SHIFT_MAX: f64 = 48.0;

impl Picture {
    /// Labels a wall, and the first one-way and the first two-way barrier that have room. The others look the same.
    pub(super) fn cut_labels(&self, Barriers { walls, on_links }: &Barriers) -> Vec<Label> {
        if self.ring.detail == Detail::Mini {
            return Vec::new();
        }
        let mut labels = Vec::from_iter(self.wall_label(walls));
        for is_one_way in [true, false] {
            let mut of_kind = on_links.iter().filter(|barrier| barrier.is_one_way == is_one_way);
            let label = of_kind.find_map(|barrier| self.barrier_label(barrier, on_links, &labels));
            labels.extend(label);
        }
        labels
    }

    /// A label at whichever end of a barrier's bar is free, preferably off the links. It keeps clear of all `barriers`
    /// and of the labels that are already `placed`.
    fn barrier_label(&self, barrier: &Barrier, barriers: &[Barrier], placed: &[Label]) -> Option<Label> {
        const GAP: f64 = 6.0;
        let font = self.ring.metrics().note.with_weight(true);
        let text = self.localize(&if barrier.is_one_way {
            words::cut_one_way(barrier.from, barrier.to)
        } else {
            words::cut()
        });
        let (width, height) = (font.width(&text), font.size());

        // The label stays upright, so its extent along the bar is the sum of its projected width and height.
        let along_bar = self.link_direction(barrier.from, barrier.to).right();
        let half_label = (along_bar.x.abs() * width + along_bar.y.abs() * height) / 2.0;
        let half_bar = BAR_HALF_LENGTH * self.ring.radius;
        let distance = half_bar + GAP + half_label;
        let spots = [1.0, -1.0].map(|side| Rect::around(barrier.at + along_bar * (side * distance), width, height));

        // A label that names two servers would seem to be wrong on another cut link.
        let is_on_other_cut = |spot: &Rect| {
            let mut others = barriers.iter().filter(|&other| other != barrier);
            others.any(|other| spot.is_crossed_by(self.ring.center(other.from), self.ring.center(other.to)))
        };
        let is_clear = |spot: &Rect| {
            let covers_bar = barriers.iter().any(|other| spot.distance(other.at) < half_bar);
            self.ring.is_free(*spot) && !covers_bar && placed.iter().all(|label| !label.bounds().overlaps(*spot))
        };
        let spot = spots
            .into_iter()
            .filter(|spot| is_clear(spot) && !(barrier.is_one_way && is_on_other_cut(spot)))
            .min_by_key(|&spot| self.ring.is_on_link(spot))?;
        Some(Label {
            halo: Some(STAGE),
            ..Label::new(text, spot.center(), font, BAD)
        })
    }

    /// The word "partition", beyond one end of a wall.
    pub(super) fn wall_label(&self, walls: &[Curve]) -> Option<Label> {
        if self.ring.detail == Detail::Mini {
            return None;
        }
        let text = self.localize(&words::partition());
        let font = self.ring.metrics().note.with_weight(true);
        let (width, height) = (font.width(&text), font.size());

        // Where the cards leave no room beyond an end, the label goes beside the wall.
        let beyond = self.spot_beyond_wall(walls, width, height);
        let spot = beyond.or_else(|| self.spot_beside_wall(walls, width, height))?;
        Some(Label::new(text, spot.center(), font, BAD))
    }

    /// The free spot that is nearest to an outer end of a wall.
    fn spot_beyond_wall(&self, walls: &[Curve], width: f64, height: f64) -> Option<Rect> {
        // The nearest spot so far, with its distance from the wall's end.
        let mut best: Option<(f64, Rect)> = None;
        for wall in walls {
            for (end, outward) in [
                (wall.at(1.0), wall.direction(1.0)),
                (wall.at(0.0), wall.direction(0.0) * -1.0),
            ] {
                // With three or more groups, the walls meet at the hub.
                if end == self.ring.hub() {
                    continue;
                }
                let offset = Point::new(
                    outward.x * (width / 2.0 + WALL_GAP),
                    outward.y * (height / 2.0 + WALL_GAP),
                );
                if let Some(spot) = self.ring.free_spot(end + offset, width, height, SHIFT_MAX)
                    && is_clear_of_walls(spot, walls)
                    && best.is_none_or(|(distance, _)| spot.distance(end) < distance)
                {
                    best = Some((spot.distance(end), spot));
                }
            }
        }
        best.map(|(_, spot)| spot)
    }

    /// A free spot along a wall, preferably off the links.
    fn spot_beside_wall(&self, walls: &[Curve], width: f64, height: f64) -> Option<Rect> {
        walls
            .iter()
            .flat_map(|&wall| spots_beside(wall, width + 2.0 * WALL_GAP, height + 2.0 * WALL_GAP))
            .map(|spot| spot.grown(-WALL_GAP))
            .filter(|&spot| self.ring.is_free(spot) && is_clear_of_walls(spot, walls))
            .min_by_key(|&spot| self.ring.is_on_link(spot))
    }
}

fn is_clear_of_walls(spot: Rect, walls: &[Curve]) -> bool {
    const STEPS: u32 = 20;
    let mut points = walls
        .iter()
        .flat_map(|wall| (0..=STEPS).map(|step| wall.at(f64::from(step) / f64::from(STEPS))));
    points.all(|point| spot.distance(point) > WALL_GAP_MIN)
}

/// Boxes of this size that touch a wall on either side, from its ends toward its middle.
fn spots_beside(wall: Curve, width: f64, height: f64) -> impl Iterator<Item = Rect> {
    [0.05, 0.95, 0.25, 0.75, 0.5].into_iter().flat_map(move |t| {
        let across = wall.direction(t).right();
        let distance = (across.x.abs() * width + across.y.abs() * height) / 2.0;
        [distance, -distance].map(|offset| Rect::around(wall.at(t) + across * offset, width, height))
    })
}
