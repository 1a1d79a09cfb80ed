//! Draws placeholders for the servers that an example adds later. An empty seat is a dotted circle.

use std::rc::Rc;

use playground_model::Scene;
use playground_text::{picture, story};

use super::Picture;
use super::cards::clamp_to_row;
use super::servers::FONT_SIZE_MIN;
use super::shape::{self, Dash, Pen, Shape};
use crate::layout::{Card, Detail, Font, Point, Rect};
use crate::palette::{INK, MUTED, WIRE};

impl Picture {
    pub fn empty_seats(&self) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for (server, seat) in (1..).zip(&self.ring.seats).skip(self.ring.spec.servers) {
            let pen = Pen::new(WIRE, 1.2).with(Dash::Dotted);
            shapes.push(Shape::stroked(shape::circle(seat.center, self.ring.radius), pen));
            let name = self.localize(&story::server(server));
            if let Some(room) = self.ring.name_room() {
                let font = self.ring.metrics().title.shrunk_for(&name, room, FONT_SIZE_MIN);
                shapes.push(Shape::text(name.clone(), seat.center, font, MUTED));
            }
            if let Some(card) = seat.card
                && self.ring.detail > Detail::Mini
            {
                shapes.extend(self.empty_card(server, &name, card));
            }
        }
        shapes
    }

    /// The text beside an empty seat: the server's name, and the author's note or else "not added yet".
    fn empty_card(&self, server: u64, name: &str, card: Card) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut write = |row: Rect, text: &str, font: Font, color| {
            if row.height > 0.0 {
                let text = font.abridged(text, row.width);
                let x = clamp_to_row(row, self.ring.center(server).x, font.width(&text));
                shapes.push(Shape::text(text, Point::new(x, row.center().y), font, color));
            }
        };
        let font = self.ring.metrics().note;
        write(card.name, name, font, MUTED);
        if let Some((_, note)) = self.seat_notes.iter().rfind(|(id, _)| *id == server) {
            let lines = self.wrapped_note(note);
            // One line goes in the title's row. Two must read downward, whichever of the rows is on top.
            let mut rows = [card.title, card.note];
            rows[..lines.len()].sort_by(|one, other| one.top.total_cmp(&other.top));
            for (row, line) in rows.into_iter().zip(lines) {
                write(row, &line, font.with_weight(true), INK);
            }
        } else {
            let row = if card.log.height > 0.0 { card.log } else { card.title };
            write(row, &self.localize(&picture::not_added_yet()), font, MUTED);
        }
        shapes
    }
}

/// The current caption's notes on servers that have not been added yet.
pub(super) fn notes(scene: &Scene) -> Vec<(u64, Rc<str>)> {
    let servers = scene.servers.len() as u64;
    scene.notes().iter().filter(|(id, _)| *id > servers).cloned().collect()
}
