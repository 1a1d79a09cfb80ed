//! The clients, along the edge of the picture, each with its pending request and its last answer.
//!
//! A client is either the user's *own* or part of the automatic workload, which is drawn in muted colors. Its *call* is
//! the request that it is waiting on.
//!
//! The boxes are small, so each text comes in several *wordings*, longest first. The first that fits is drawn.

use playground_model::{AnswerView, ClientView, Flaw, Scene, Target};
use playground_text::picture as words;

use super::glyph::Glyph;
use super::shape::{Dash, Pen};
use super::subject::Subject;
use super::{Mark, Picture};
use crate::layout::{Point, Rect};
use crate::palette::{BAD, EDGE, GOOD, INK, MUTED, PANEL, Shade};

/// The space beside a box's text, on both sides together.
const PADDING: f64 = 6.0;
/// How much of the padding a client's name may use.
const NAME_OVERHANG: f64 = 2.0;
const OUTLINE_WIDTH: f64 = 1.3;
const CORNER_RADIUS: f64 = 9.0;
/// The height that a box needs for two lines, and the distance from its middle to each of them, in font sizes.
const TWO_LINES_EMS: f64 = 2.5;
const HALF_LINE_EMS: f64 = 0.62;

/// One way to word an answer.
#[derive(Clone, Copy)]
struct AnswerForm {
    /// Whether to use the longer phrase, where there are two.
    is_long: bool,
    /// Keys and values are abridged to this width.
    value_width_max: f64,
}

/// From longest to shortest. The phrase is shortened before keys and values become unrecognizable.
const ANSWER_FORMS: [AnswerForm; 5] = [
    AnswerForm {
        is_long: true,
        value_width_max: f64::INFINITY,
    },
    AnswerForm {
        is_long: true,
        value_width_max: 60.0,
    },
    AnswerForm {
        is_long: false,
        value_width_max: 60.0,
    },
    AnswerForm {
        is_long: false,
        value_width_max: 40.0,
    },
    AnswerForm {
        is_long: false,
        value_width_max: 28.0,
    },
];

impl Picture {
    pub(super) fn draw_clients(&self, scene: &Scene, subject: &Subject, marks: &mut Vec<Mark>) {
        // A line about a client's first request appears before the cluster knows of the client.
        let present = &scene.activity.clients;
        let pointed = self.pointed_at(scene);
        let announced = pointed.targets().filter_map(|target| match target {
            Target::Client(id) if present.iter().all(|client| client.id != id) => Some(ClientView {
                id,
                is_own: true,
                ..ClientView::default()
            }),
            _ => None,
        });
        let announced: Vec<ClientView> = announced.collect();
        for client in present.iter().chain(&announced) {
            if let Some(place) = self.ring.client(client.id) {
                // A refusal is incidental in an example, unless the words name its server.
                let client = ClientView {
                    refused_by: (client.refused_by)
                        .filter(|&server| !scene.is_narrated() || scene.named_servers().contains(&server)),
                    ..client.clone()
                };
                let missed_write = scene.situation.write_missed_by(client.id);
                self.draw_client(&client, missed_write, subject.client_recedes(&client), place, marks);
            }
        }
    }

    /// Draws a box with the client's name and, if there is room, its status. The box of one of the user's own clients
    /// is dashed while it waits for an answer. Otherwise its outline is a tray's. A client that `recedes` turns gray.
    fn draw_client(
        &self,
        client: &ClientView,
        missed_write: Option<&str>,
        recedes: bool,
        place: Rect,
        marks: &mut Vec<Mark>,
    ) {
        let shade = |color| if recedes { MUTED } else { color };
        let is_waiting = client.call.is_some() && client.is_own;
        let pen = if is_waiting {
            Pen::new(if recedes { EDGE } else { INK }, OUTLINE_WIDTH).with(Dash::Dashed)
        } else {
            Pen::new(EDGE, 1.0)
        };
        marks.push(Mark::plate(place, CORNER_RADIUS, Some(PANEL), Some(pen)));

        let font = self.ring.metrics().note;
        let width_max = place.width - PADDING;
        let name = self.client_name(client, missed_write, width_max + NAME_OVERHANG, shade(INK));
        let has_two_lines = place.height > TWO_LINES_EMS * font.size();
        if has_two_lines && let Some((wordings, color)) = self.status_wordings(client, width_max) {
            let status = Glyph::plain_text(font.fitting(wordings, width_max), font, shade(color));
            let half_line = Point::new(0.0, font.size() * HALF_LINE_EMS);
            marks.push(Mark::stamp(name, place.center() - half_line));
            marks.push(Mark::stamp(status, place.center() + half_line));
        } else {
            let answer = self.answer_in_one_line(client, width_max);
            let answer = answer.map(|(text, color)| Glyph::plain_text(text, font, shade(color)));
            marks.push(Mark::stamp(answer.unwrap_or(name), place.center()));
        }
    }

    /// The name and the answer, for a box that has only one line. `None` while the client waits, or if they don't fit.
    fn answer_in_one_line(&self, client: &ClientView, width_max: f64) -> Option<(String, Shade)> {
        let answer = client.shown_answer().filter(|_| client.call.is_none())?;
        let wordings = self.answer_wordings(client, answer, width_max).into_iter();
        let mut lines = wordings.map(|wording| format!("C{} {wording}", client.id));
        let line = lines.find(|line| self.ring.metrics().note.width(line) <= width_max)?;
        Some((line, answer_color(client, answer)))
    }

    /// A box's first line. If nothing longer fits, it is just `C1`.
    fn client_name(&self, client: &ClientView, missed_write: Option<&str>, width_max: f64, color: Shade) -> Glyph {
        // The second line is for the last answer, so a newer request is mentioned in the first.
        let status_shows_reply = client.shown_answer().is_some() || client.refused_by.is_some();
        let names = match (&client.call, missed_write) {
            _ if client.queued > 0 && client.is_own => vec![
                words::client_queue(client.id, client.queued),
                words::client_queue_in_short(client.id, client.queued),
            ],
            (None, Some(write)) => vec![
                words::client_overlapped(client.id, write),
                words::client_concurrent(client.id),
            ],
            (Some(call), _) if status_shows_reply && client.is_own => vec![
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
        Glyph::plain_text(font.fitting(names, width_max), font, color)
    }

    /// The wordings and the color of a client's status line, which shows a refusal, or else the last answer, or else
    /// the pending call. Returns `None` if the client has none of these.
    fn status_wordings(&self, client: &ClientView, width_max: f64) -> Option<(Vec<String>, Shade)> {
        if let Some(server) = client.refused_by {
            return Some((vec![self.localize(&words::refused_by(server))], BAD));
        }
        if let Some(answer) = client.shown_answer() {
            return Some((
                self.answer_wordings(client, answer, width_max),
                answer_color(client, answer),
            ));
        }

        let call = client.call.as_ref()?;
        let wordings = [words::waiting_for(&call.label), words::waiting()];
        Some((wordings.map(|text| self.localize(&text)).into(), MUTED))
    }

    /// Words an answer, and adds what is wrong with it, if anything. That word is the last to go.
    fn answer_wordings(&self, client: &ClientView, answer: &AnswerView, width_max: f64) -> Vec<String> {
        let wordings = ANSWER_FORMS.map(|form| self.answer_words(answer, form.is_long, form.value_width_max));
        let Some(flaw) = client.flaw else {
            return wordings.into();
        };
        let with_flaw = |text: &str| {
            self.localize(&match flaw {
                Flaw::Stale => words::stale(text),
                Flaw::Wrong => words::wrong(text),
                Flaw::Lost => words::lost(text),
            })
        };
        let [.., shortest] = &wordings;
        let gist = match answer {
            AnswerView::Value { value: Some(value), .. } => value,
            _ => shortest.as_str(),
        };
        let font = self.ring.metrics().note;
        let gist = font.shortened(gist, width_max - font.width(&with_flaw("")));
        wordings.iter().chain([&gist]).map(|text| with_flaw(text)).collect()
    }
}

fn answer_color(client: &ClientView, answer: &AnswerView) -> Shade {
    if client.flaw.is_some() {
        return BAD;
    }
    // A correct answer is muted if a newer call is pending, or if the user did not ask for it.
    if client.call.is_some() || !client.is_own {
        return MUTED;
    }
    match answer {
        AnswerView::Written(_) => GOOD,
        AnswerView::NotWritten(_) => BAD,
        AnswerView::Value { .. } => INK,
    }
}
