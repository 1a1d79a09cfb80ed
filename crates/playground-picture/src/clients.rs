//! The clients, along the edge of the picture, each with its pending request and its last answer.
//!
//! A client is either the user's *own* or part of the automatic workload, which is drawn in muted colors. Its *call* is
//! the request that it is waiting on.
//!
//! The boxes are small, so each text comes in several *wordings*, longest first. The first that fits is drawn.
//! The word that tells a request's outcome is never left out. If the value leaves no room for it, it joins the name.

use playground_model::{AnswerView, ClientView, Flaw, Scene, Target};
use playground_text::{Locale, Text, picture as words, ring, story};

use super::glyph::Glyph;
use super::shape::{Dash, Pen};
use super::subject::Subject;
use super::writes::is_short;
use super::{Mark, Picture};
use crate::layout::{Font, Point, Rect};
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

/// A box grows for long writes in steps of this many font sizes, up to a limit.
const WIDTH_STEP_EMS: f64 = 2.0;
const WIDTH_MAX_EMS: f64 = 16.0;

/// What a client has been told, or is waiting for.
struct Status {
    /// With the whole request.
    wordings: Vec<Text>,
    /// If none of those fits: the request's label, and the phrase that tells its outcome.
    label: String,
    phrase: fn(&str) -> Text,
    /// A clearer phrase that is worth giving up the key for.
    longer_phrase: Option<fn(&str) -> Text>,
    color: Shade,
}

/// The width that the status lines need for long writes, in multiples of the font size.
pub(super) fn status_ems(scene: &Scene, locale: Locale) -> f64 {
    let scripted = scene.cast().into_iter().flat_map(|cast| &cast.writes);
    let own = scene.activity.clients.iter().filter(|client| client.is_own);
    let current = own.flat_map(|client| {
        let call = client.call.as_ref().map(|call| &*call.label);
        call.into_iter()
            .chain(client.answer.as_ref().and_then(AnswerView::write))
    });
    let long = scripted
        .map(String::as_str)
        .chain(current)
        .filter(|label| !is_short(label));
    let ems = long.map(|label| Font::regular(1.0).width(&words::waiting_for(label).text(locale)) + 1.0);
    let steps = (ems.fold(0.0, f64::max) / WIDTH_STEP_EMS).ceil();
    WIDTH_MAX_EMS.min(steps * WIDTH_STEP_EMS)
}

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
                self.draw_client(scene, &client, subject.client_recedes(&client), place, marks);
            }
        }
    }

    /// Draws a box with the client's name and, if there is room, its status. The box of one of the user's own clients
    /// is dashed while it waits for an answer. Otherwise its outline is a tray's. A client that `recedes` turns gray.
    fn draw_client(&self, scene: &Scene, client: &ClientView, recedes: bool, place: Rect, marks: &mut Vec<Mark>) {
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
        let missed_write = scene.situation.write_missed_by(client.id);
        let mut name = self.client_name(client, missed_write, width_max + NAME_OVERHANG, shade(INK));
        let has_two_lines = place.height > TWO_LINES_EMS * font.size();
        if has_two_lines && let Some(status) = self.status(client) {
            let (outcome, line) = self.fit_status(scene, &status, width_max);
            if let Some(outcome) = outcome {
                name = self.name_with_outcome(client, &outcome, width_max + NAME_OVERHANG, shade(status.color));
            }
            let half_line = Point::new(0.0, font.size() * HALF_LINE_EMS);
            marks.push(Mark::stamp(name, place.center() - half_line));
            marks.push(Mark::stamp(
                Glyph::plain_text(line, font, shade(status.color)),
                place.center() + half_line,
            ));
        } else {
            let answer = self.answer_in_one_line(client, width_max);
            let answer = answer.map(|(text, color)| Glyph::plain_text(text, font, shade(color)));
            marks.push(Mark::stamp(answer.unwrap_or(name), place.center()));
        }
    }

    /// A status line, and the words for the outcome if the line has no room for them.
    fn fit_status(&self, scene: &Scene, status: &Status, width_max: f64) -> (Option<String>, String) {
        let fits = |text: &str| self.ring.metrics().note.width(text) <= width_max;
        let mut wordings = status.wordings.iter().map(|text| self.localize(text));
        if let Some(line) = wordings.find(|line| fits(line)) {
            return (None, line);
        }
        let labels = self.tray_labels(scene).labels;
        let line_with = |phrase: fn(&str) -> Text| {
            let line = |label: &str| self.localize(&phrase(label));
            let label = labels.fit_with_whole_value(&status.label, |label| fits(&line(label)))?;
            Some(line(&label))
        };
        match status
            .longer_phrase
            .and_then(line_with)
            .or_else(|| line_with(status.phrase))
        {
            Some(line) => (None, line),
            None => {
                let outcome = self
                    .localize(&(status.phrase)(""))
                    .trim_matches([' ', ':', '：', '，'])
                    .to_owned();
                (Some(outcome), labels.fit(&status.label, fits))
            }
        }
    }

    /// A first line such as "C1 written".
    fn name_with_outcome(&self, client: &ClientView, outcome: &str, width_max: f64, color: Shade) -> Glyph {
        let font = self.ring.metrics().note;
        let name = font.abridged(
            &self.locale.names.client_in_short(client.id),
            width_max - font.width(&format!(": {outcome}")),
        );
        Glyph::plain_text(format!("{name}: {outcome}"), font, color)
    }

    /// The name and the answer, for a box that has only one line. `None` while the client waits, or if they don't fit.
    fn answer_in_one_line(&self, client: &ClientView, width_max: f64) -> Option<(String, Shade)> {
        let answer = client.shown_answer().filter(|_| client.call.is_none())?;
        let status = self.answer_status(client, answer);
        let wordings = status.wordings.iter().map(|text| self.localize(text));
        // Green says that a write has succeeded.
        let bare = (status.color == GOOD).then_some(status.label);
        let name = self.locale.names.client_in_short(client.id);
        let mut lines = wordings.chain(bare).map(|wording| format!("{name} {wording}"));
        let line = lines.find(|line| self.ring.metrics().note.width(line) <= width_max)?;
        Some((line, status.color))
    }

    /// A box's first line. If nothing longer fits, it is just the name or `C1`.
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
        let names = names.iter().map(|name| self.localize(name)).chain([self
            .locale
            .names
            .client_in_short(client.id)
            .into()]);
        let font = self.ring.metrics().note.with_weight(true);
        Glyph::plain_text(font.fitting(names, width_max), font, color)
    }

    /// A client's refusal, or else its last answer, or else its pending call. `None` if it has none of these.
    fn status(&self, client: &ClientView) -> Option<Status> {
        if let Some(server) = client.refused_by {
            return Some(Status {
                wordings: vec![words::refused_by(server)],
                label: self.localize(&story::server(server)),
                phrase: words::refused_by_name,
                longer_phrase: None,
                color: BAD,
            });
        }
        if let Some(answer) = client.shown_answer() {
            return Some(self.answer_status(client, answer));
        }
        let call = client.call.as_ref()?;
        Some(Status {
            wordings: vec![words::waiting_for(&call.label)],
            label: call.label.to_string(),
            phrase: words::waiting_for_in_short,
            longer_phrase: None,
            color: MUTED,
        })
    }

    /// Words an answer, and adds what is wrong with it, if anything. That word is then the last to go.
    fn answer_status(&self, client: &ClientView, answer: &AnswerView) -> Status {
        let color = answer_color(client, answer);
        let status = |whole: Text, label: &str, phrase: fn(&str) -> Text| Status {
            wordings: vec![whole, phrase(label)],
            label: label.to_owned(),
            phrase,
            longer_phrase: None,
            color,
        };
        let plain = match answer {
            AnswerView::Written(write) => status(words::written(write), write, words::written),
            AnswerView::NotWritten(write) => status(words::not_written(write), write, words::not_written),
            AnswerView::Unknown(write) => Status {
                wordings: vec![words::outcome_unknown(write)],
                longer_phrase: Some(words::outcome_unknown),
                ..status(ring::unknown(write), write, ring::unknown)
            },
            AnswerView::Unread(key) => status(ring::unread(key), key, ring::unread),
            AnswerView::Value {
                key,
                value: Some(value),
            } => status(words::value(key, value), &format!("{key}={value}"), words::got),
            AnswerView::Value { key, value: None } => status(words::no_value(key), key, words::no_value_in_short),
        };
        let with_flaw: fn(&str) -> Text = match client.flaw {
            None => return plain,
            Some(Flaw::Stale) => words::stale,
            Some(Flaw::Wrong) => words::wrong,
            Some(Flaw::Lost) => words::lost,
        };
        let gist = match answer {
            AnswerView::Written(_) | AnswerView::Value { value: Some(_), .. } => plain.label,
            _ => self.localize(&(plain.phrase)(&plain.label)),
        };
        status(with_flaw(&self.localize(&plain.wordings[0])), &gist, with_flaw)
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
        AnswerView::Value { .. } | AnswerView::Unknown(_) | AnswerView::Unread(_) => INK,
    }
}
