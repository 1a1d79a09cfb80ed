//! The clients, along the edge of the picture, each with its pending request and its last answer.
//!
//! The boxes are small, so each text comes in several *wordings*, longest first. The first that fits is drawn.

use playground_text::picture as words;

use super::glyph::Glyph;
use super::shape::{Dash, Pen};
use super::{Mark, Picture};
use crate::layout::{Point, Rect};
use crate::model::{AnswerView, ClientView, Flaw, Scene};
use crate::palette::{BAD, GOOD, INK, MUTED, PANEL, Shade};

const PADDING: f64 = 6.0;
const CORNER_RADIUS: f64 = 9.0;
/// The height that a box needs for two lines, and the distance from its middle to each of them.
const TWO_LINES_EMS: f64 = 2.5;
const HALF_LINE_EMS: f64 = 0.62;

impl Picture {
    pub(super) fn draw_clients(&self, scene: &Scene, marks: &mut Vec<Mark>) {
        for client in &scene.activity.clients {
            if let Some(place) = self.ring.client(client.id) {
                self.draw_client(client, place, marks);
            }
        }
    }

    /// Draws a box with the client's name and, if there is room, its status. The box of one of the user's own clients
    /// is dashed while it waits for an answer.
    fn draw_client(&self, client: &ClientView, place: Rect, marks: &mut Vec<Mark>) {
        let is_waiting = client.call.is_some() && client.is_own;
        let dash = if is_waiting { Dash::Dashed } else { Dash::Solid };
        let pen = Pen::new(if client.is_own { INK } else { MUTED }, 1.3).with(dash);
        marks.push(Mark::plate(place, CORNER_RADIUS, Some(PANEL), Some(pen)));

        let font = self.ring.metrics().note;
        let width_max = place.width - PADDING;
        let name = self.client_name(client, width_max + 2.0);
        let has_two_lines = place.height > TWO_LINES_EMS * font.size();
        if has_two_lines && let Some((wordings, color)) = self.status_wordings(client) {
            let status = Glyph::plain_text(font.fitting(wordings, width_max), font, color);
            let half_line = Point::new(0.0, font.size() * HALF_LINE_EMS);
            marks.push(Mark::stamp(name, place.center() - half_line));
            marks.push(Mark::stamp(status, place.center() + half_line));
        } else {
            marks.push(Mark::stamp(name, place.center()));
        }
    }

    fn client_name(&self, client: &ClientView, width_max: f64) -> Glyph {
        // The second line is for the last answer, so a newer request is mentioned in the first.
        let has_heard = client.shown_answer().is_some() || client.refused_by.is_some();
        let names = match &client.call {
            Some(call) if has_heard && client.is_own => vec![
                words::client_waits_for(client.id, &call.label),
                words::client_waits(client.id),
            ],
            _ => vec![words::client(client.id)],
        };
        let names = names
            .iter()
            .map(|name| self.localize(name))
            .chain([format!("C{}", client.id)]);
        let font = self.ring.metrics().note.with_weight(true);
        Glyph::plain_text(font.fitting(names, width_max), font, INK)
    }

    /// The wordings and the color of a client's status line.
    fn status_wordings(&self, client: &ClientView) -> Option<(Vec<String>, Shade)> {
        if let Some(server) = client.refused_by {
            return Some((vec![self.localize(&words::refused_by(server))], BAD));
        }
        let Some(answer) = client.shown_answer() else {
            let wordings = [words::waiting_for(&client.call.as_ref()?.label), words::waiting()];
            return Some((wordings.map(|text| self.localize(&text)).into(), MUTED));
        };

        let wording = |(is_roomy, width_max)| {
            let answer = self.answer_words(answer, is_roomy, width_max);
            match client.flaw {
                Some(Flaw::Stale) => self.localize(&words::stale(&answer)),
                Some(Flaw::Wrong) => self.localize(&words::wrong(&answer)),
                Some(Flaw::Lost) => self.localize(&words::lost(&answer)),
                None => answer,
            }
        };
        let color = match answer {
            _ if client.flaw.is_some() => BAD,
            _ if client.call.is_some() || !client.is_own => MUTED,
            AnswerView::Written(_) => GOOD,
            AnswerView::NotWritten(_) => BAD,
            AnswerView::Value { .. } => INK,
        };
        // Each form is (is_roomy, width_max). Keys and values get less and less width; the short wording comes last.
        let forms = [
            (true, f64::INFINITY),
            (true, 60.0),
            (true, 40.0),
            (true, 28.0),
            (false, 28.0),
        ];
        Some((forms.map(wording).into(), color))
    }
}
