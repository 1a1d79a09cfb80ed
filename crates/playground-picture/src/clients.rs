//! The clients, along the edge of the picture, each with its pending request and its last answer.
//!
//! A client is either the user's *own* or part of the automatic workload, which is drawn in muted colors. Its *call* is
//! the request that it is waiting on.
//!
//! The boxes are small, so each text comes in several *wordings*, longest first. The first that fits is drawn.
//! The word that tells a request's outcome is never left out. If the value leaves no room for it, it joins the name.

use playground_model::label::Labels;
use playground_model::{AnswerView, ClientView, Flaw, PendingCall, Scene, Target};
use playground_text::{Locale, Text, picture as words, ring, sequence, story, trace};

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

/// What a client has been told, or is waiting for, in ever shorter forms.
struct Status {
    /// With the whole request.
    wordings: Vec<Text>,
    /// The request's label, and the phrases that tell its outcome around a part of it.
    label: String,
    phrases: Vec<fn(&str) -> Text>,
    /// The outcome alone, for the line above the label.
    outcome: Text,
    color: Shade,
}

impl Status {
    /// A status whose only phrase is also its wording.
    fn new(label: &str, phrase: fn(&str) -> Text, outcome: Text, color: Shade) -> Status {
        Status {
            wordings: vec![phrase(label)],
            label: label.to_owned(),
            phrases: vec![phrase],
            outcome,
            color,
        }
    }

    fn preferring(mut self, wording: Text) -> Status {
        self.wordings.insert(0, wording);
        self
    }

    fn of_call(call: &PendingCall) -> Status {
        Status::new(&call.label, words::waiting_for_in_short, words::is_waiting(), MUTED)
            .preferring(words::waiting_for(&call.label))
    }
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
        if has_two_lines && let Some(mut status) = self.status(client) {
            let mut line = self.status_line(scene, &status, width_max);
            // An old answer must not take the line that says that the client is waiting again.
            if line.is_none()
                && client.refused_by.is_none()
                && let Some(call) = &client.call
            {
                status = Status::of_call(call);
                line = self.status_line(scene, &status, width_max);
            }
            let line = line.unwrap_or_else(|| {
                name = self.name_with_outcome(client, &status.outcome, width_max + NAME_OVERHANG, shade(status.color));
                self.tray_labels(scene)
                    .labels
                    .fit(&status.label, |text| font.width(text) <= width_max)
            });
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

    /// A line with the outcome and the whole value, if one fits.
    fn status_line(&self, scene: &Scene, status: &Status, width_max: f64) -> Option<String> {
        let fits = |text: &str| self.ring.metrics().note.width(text) <= width_max;
        let mut wordings = status.wordings.iter().map(|text| self.localize(text));
        wordings.find(|line| fits(line)).or_else(|| {
            let labels = self.tray_labels(scene).labels;
            status.phrases.iter().find_map(|phrase| {
                let line = |label: &str| self.localize(&phrase(label));
                let label = labels.fit_with_whole_value(&status.label, |label| fits(&line(label)))?;
                Some(line(&label))
            })
        })
    }

    /// A first line such as "C1: written". A long name keeps the part that tells it from the other clients' names.
    fn name_with_outcome(&self, client: &ClientView, outcome: &Text, width_max: f64, color: Shade) -> Glyph {
        let font = self.ring.metrics().note;
        let line = |name: &str| self.localize(&sequence::with_colon(trace::name(name), outcome.clone()));
        let names: Labels = self.locale.names.clients().map(|(_, name)| name.into()).collect();
        let name = self.locale.names.client_in_short(client.id);
        let name = names.fit(&name, |name| font.width(&line(name)) <= width_max);
        Glyph::plain_text(line(&name), font, color)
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
                phrases: Vec::new(),
                outcome: words::is_refused(),
                color: BAD,
            });
        }
        match client.shown_answer() {
            Some(answer) => Some(self.answer_status(client, answer)),
            None => client.call.as_ref().map(Status::of_call),
        }
    }

    /// Words an answer, and adds what is wrong with it, if anything. That word is then the last to go.
    fn answer_status(&self, client: &ClientView, answer: &AnswerView) -> Status {
        let color = answer_color(client, answer);
        let plain = match answer {
            AnswerView::Written(write) => Status::new(write, words::written, words::is_written(), color),
            AnswerView::NotWritten(write) => Status::new(write, words::not_written, words::is_not_written(), color),
            AnswerView::Unknown(write) => Status {
                phrases: vec![words::outcome_unknown, ring::unknown],
                ..Status::new(write, words::outcome_unknown, words::is_unknown(), color)
            },
            AnswerView::Unread(key) => Status::new(key, ring::unread, words::is_unread(), color),
            AnswerView::Value {
                key,
                value: Some(value),
            } => Status::new(&format!("{key}={value}"), words::got, words::has_read(), color)
                .preferring(words::value(key, value)),
            AnswerView::Value { key, value: None } => {
                Status::new(key, words::no_value_in_short, words::is_unset(), color).preferring(words::no_value(key))
            }
        };
        let (with_flaw, outcome): (fn(&str) -> Text, Text) = match client.flaw {
            None => return plain,
            Some(Flaw::Stale) => (words::stale, words::is_stale()),
            Some(Flaw::Wrong) => (words::wrong, words::is_wrong()),
            Some(Flaw::Lost) => (words::lost, words::is_lost()),
        };
        let gist = match answer {
            AnswerView::Value { key, value: None } => self.localize(&words::no_value_in_short(key)),
            _ => plain.label,
        };
        Status::new(&gist, with_flaw, outcome, color).preferring(with_flaw(&self.localize(&plain.wordings[0])))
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
