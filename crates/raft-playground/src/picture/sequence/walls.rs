//! Shows partitions in a sequence diagram. A *wall* is a vertical red bar between two servers' lifelines. It lasts for
//! as long as no server on its left can exchange messages with one on its right.

use super::canvas::Canvas;
use crate::layout::Rect;
use crate::model::Actor;
use crate::model::sequence::{BandKind, Fate, Message};
use crate::palette::BAD;
use crate::picture::shape::{self, Shape};

pub(super) const WALL_WIDTH: f64 = 7.0;

#[derive(Default)]
pub(super) struct Walls {
    /// The directions of links that are cut, as sender and receiver.
    cuts: Vec<(u64, u64)>,
    /// The x of each current wall.
    pub(super) positions: Vec<f64>,
    /// The y at which the current walls began.
    top: f64,
    /// The shapes of earlier walls. A wall can only be drawn once its end is known.
    ended: Vec<Shape>,
}

impl Walls {
    pub(super) fn is_empty(&self) -> bool {
        self.positions.is_empty() && self.ended.is_empty()
    }

    fn end_at(&mut self, bottom: f64) {
        for x in self.positions.drain(..) {
            let area = Rect::new(x - WALL_WIDTH / 2.0, self.top, WALL_WIDTH, bottom - self.top);
            self.ended
                .push(Shape::filled(shape::rounded(area, 0.0), BAD).faded(0.35));
        }
        self.top = bottom;
    }

    pub(super) fn finish(&mut self, bottom: f64) -> Vec<Shape> {
        self.end_at(bottom);
        std::mem::take(&mut self.ended)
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
