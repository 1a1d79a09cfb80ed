//! The clients, along the edge of the picture, each with its pending request or its last answer.

use playground_text::picture as words;

use super::glyph::Glyph;
use super::shape::{Dash, Pen};
use super::{Mark, Picture};
use crate::layout::Point;
use crate::model::{AnswerView, ClientView, Scene};
use crate::palette::{BAD, GOOD, INK, MUTED, PANEL, Shade};

const PADDING: f64 = 8.0;

impl Picture {
    pub(super) fn draw_clients(&self, scene: &Scene, marks: &mut Vec<Mark>) {
        let font = self.ring.metrics().note;
        for client in &scene.activity.clients {
            let Some(place) = self.ring.client(client.id) else {
                continue;
            };
            let dash = if client.call.is_some() && client.is_own {
                Dash::Dashed
            } else {
                Dash::Solid
            };
            let pen = Pen::new(if client.is_own { INK } else { MUTED }, 1.3).with(dash);
            marks.push(Mark::plate(place, 9.0, Some(PANEL), Some(pen)));
            let (bold, width_max) = (font.with_weight(true), place.width - PADDING);
            let name = bold.fitting(
                [self.words(&words::client(client.id)), format!("C{}", client.id)],
                width_max + 2.0,
            );
            let status = self.status(client).filter(|_| place.height > 2.5 * font.size());
            let half_line = Point::new(0.0, status.as_ref().map_or(0.0, |_| font.size() * 0.62));
            marks.push(Mark::stamp(
                Glyph::plain_text(name, bold, INK),
                place.center() - half_line,
            ));
            if let Some((wordings, color)) = status {
                let status = Glyph::plain_text(font.fitting(wordings, width_max), font, color);
                marks.push(Mark::stamp(status, place.center() + half_line));
            }
        }
    }

    /// The wordings and the color of a client's status line.
    fn status(&self, client: &ClientView) -> Option<(Vec<String>, Shade)> {
        if let Some(call) = &client.call {
            let wordings = [words::waiting_for(&call.label), words::waiting()];
            return Some((wordings.map(|it| self.words(&it)).into(), MUTED));
        }
        let answer = client.answer.as_ref()?;
        let wordings = [f64::INFINITY, 60.0, 40.0, 28.0].map(|width_max| self.answer_words(answer, true, width_max));
        Some((
            wordings.into(),
            if matches!(answer, AnswerView::NotWritten(_)) {
                BAD
            } else {
                GOOD
            },
        ))
    }
}
