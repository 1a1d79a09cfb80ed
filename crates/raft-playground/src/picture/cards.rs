//! A server's card: its title, followed by a tally if it has one, and the place of its note.

use playground_text::{picture, ring};

use super::pips::Pips;
use super::servers::{SIZE_MIN, not_on_disk};
use super::shape::{Label, Shape};
use super::{Clock, Mark, Picture};
use crate::layout::{Detail, Point, Rect};
use crate::model::{Membership, Role, Scene, ServerView, Tally, VoteMark};
use crate::palette::{BAD, MUTED, STAGE};
use crate::view::Layers;

/// The space between a title and its tally.
const GAP: f64 = 6.0;

impl Picture {
    /// A server's title: its role, and its vote if it has cast one.
    pub fn title(&self, server: &ServerView) -> Vec<Shape> {
        let Some(label) = self.title_label(server) else {
            return Vec::new();
        };
        let is_volatile = server.vote_is_volatile && self.layers.shown_vote(server).is_some();
        let frame = is_volatile.then(|| not_on_disk(label.bounds(), MUTED));
        [Shape::Label(label)].into_iter().chain(frame).collect()
    }

    /// The position of each vote in a candidate's tally.
    pub fn vote_places(&self, server: &ServerView) -> Vec<(VoteMark, Rect)> {
        let Some((tally, row)) = Tally::of_votes(server).zip(self.tally_row(server)) else {
            return Vec::new();
        };
        let pips = Pips::new(&tally, row);
        let place = |&(mark, center): &(VoteMark, Point)| (mark, Rect::around(center, pips.pitch, row.height));
        pips.marks.iter().map(place).collect()
    }

    pub(super) fn draw_cards(&self, scene: &Scene, clock: Clock, marks: &mut Vec<Mark>) {
        for server in scene.servers.iter() {
            let Some(card) = self.ring.seat(server.id).card else {
                continue;
            };
            let counter = self.counter(scene, server, clock);
            if let Some((counter, row)) = counter.as_ref().zip(self.tally_row(server)) {
                Pips::new(&counter.tally, row).draw(self.color(server.term).line, marks);
            }
            if let Some(note) = self
                .note(scene, server, counter, clock)
                .filter(|_| card.note.height > 0.0)
            {
                let glyph = self.note_glyph(&note, card.note.width);
                let x = self.line_x(server, card.note, glyph.size().0);
                marks.push(Mark::stamp(glyph, Point::new(x, card.note.center().y)));
            }
        }
    }

    fn has_tally_row(&self, server: &ServerView) -> bool {
        let counts = !server.votes.is_empty() || server.role == Role::Leader && self.layers.has(Layers::COPIES);
        counts && self.ring.detail > Detail::Mini
    }

    /// The space for the tally, to the right of the title.
    fn tally_row(&self, server: &ServerView) -> Option<Rect> {
        let row = self
            .ring
            .seat(server.id)
            .card
            .filter(|_| self.has_tally_row(server))?
            .title;
        let left = self
            .title_label(server)
            .map_or(row.left, |title| title.bounds().right() + GAP);
        Some(Rect::new(left, row.top, row.right() - left, row.height))
    }

    fn title_label(&self, server: &ServerView) -> Option<Label> {
        let row = self.ring.seat(server.id).card?.title;
        let (is_bold, color) = match server.role {
            Role::Follower => (false, MUTED),
            Role::Crashed => (true, BAD),
            Role::Leader | Role::Candidate | Role::PreCandidate => (true, self.color(server.term).line),
        };
        let has_tally = self.has_tally_row(server);
        let width_max = if has_tally { row.width * 0.6 } else { row.width };
        let wordings = self.title_wordings(server);
        let font = self
            .ring
            .metrics()
            .title
            .with_weight(is_bold)
            .shrunk_for(wordings.last()?, width_max, SIZE_MIN);
        let text = font.fitting(wordings, width_max);
        let half = font.width(&text) / 2.0;
        let x = match has_tally {
            true => (row.center().x - GAP - half).max(row.left + half),
            false => self.line_x(server, row, 2.0 * half),
        };
        Some(Label {
            halo: Some(STAGE),
            ..Label::new(text, Point::new(x, row.center().y), font, color)
        })
    }

    /// The horizontal center of a line of text. The text is centered on the server's log if there is one, and otherwise
    /// stays as close to the server as possible.
    fn line_x(&self, server: &ServerView, row: Rect, width: f64) -> f64 {
        if self.tray(server.id).is_some() || self.has_tally_row(server) {
            return row.center().x;
        }
        self.ring
            .center(server.id)
            .x
            .min(row.right() - width / 2.0)
            .max(row.left + width / 2.0)
    }

    fn title_wordings(&self, server: &ServerView) -> Vec<String> {
        let role = self
            .layers
            .shows_title(server.role)
            .then(|| self.words(&server.title()));
        let vote = self
            .layers
            .shown_vote(server)
            .filter(|_| self.ring.detail > Detail::Mini);
        let vote = vote.map(|candidate| self.words(&ring::voted_for(candidate)));
        // If both parts don't fit, drop the role, which the shape shows anyway.
        let (parts, essential) = match self.name_inside(server) {
            Some(_) => ([role.clone(), vote.clone()], vote.or(role)),
            None => ([Some(self.words(&server.name)), role], Some(self.words(&server.name))),
        };
        let both = parts
            .into_iter()
            .flatten()
            .reduce(|first, second| first + " · " + &second);
        // A tally or a tiny card leaves room for only one short word.
        let short = match server.role {
            _ if self.name_inside(server).is_none() => None,
            Role::PreCandidate => Some(self.words(&picture::pre_candidate_in_short())),
            Role::Follower if server.membership == Membership::NotAMember => {
                Some(self.words(&picture::not_a_member_in_short()))
            }
            Role::Candidate => Some(self.words(&server.role.word())),
            _ => None,
        };
        both.into_iter().chain(essential).chain(short).collect()
    }
}
