//! Draws the text on a server's card. The layout has already placed the rows, and this module fills three of them:
//!
//! ```text
//! name    frankfurt-1          only if the name is too long for the shape
//! title   candidate ●●○○○      the role and the vote, and then the tally
//! note    2 votes              the author's note, or else what the server is doing
//! ```
//!
//! The tally's dots are called *pips*. The card's tray is drawn elsewhere. Small pictures have less detail, down to
//! [`Detail::Mini`], whose cards have neither a tally nor a note.
//!
//! [`Picture::title`] returns the parts that rarely change, and [`Picture::draw_cards`] draws the rest.

use playground_model::{Layer, Membership, Role, Scene, ServerView, VoteMark, prose};
use playground_text::{picture, ring};

use super::notes::trouble_note;
use super::pips::Pips;
use super::servers::{FONT_SIZE_MIN, not_on_disk_underline};
use super::shape::{Label, Shape};
use super::subject::Subject;
use super::{Clock, Mark, Picture};
use crate::layout::{Detail, Font, Point, Rect};
use crate::palette::{BAD, INK, MUTED, STAGE, Shade};

/// The space between a title and its tally.
const GAP: f64 = 6.0;
/// The width of a title with its tally, in multiples of the font size.
const TITLE_AND_TALLY_EMS: f64 = 11.0;
/// The largest share of its row that a title can take beside a tally.
const TITLE_SHARE_MAX: f64 = 0.6;
/// A name gets a smaller font if it would take more than this share of its row.
const NAME_SHARE: f64 = 0.75;
/// The opacity of a tally that the line is not about.
const RECEDED_TALLY_OPACITY: f64 = 0.35;

impl Picture {
    /// The words on a card that rarely change: a long name, the role, the vote and the author's note. A vote that is
    /// not on disk is underlined.
    pub fn title(&self, server: &ServerView) -> Vec<Shape> {
        let title = self.title_label(server);
        let shows_unsaved_vote = server.vote_is_volatile && self.layers.shown_vote(server).is_some();
        let underline = match &title {
            Some(title) if shows_unsaved_vote => Some(not_on_disk_underline(title.bounds(), MUTED)),
            _ => None,
        };
        let labels = self
            .name_label(server)
            .into_iter()
            .chain(title)
            .chain(self.authors_note_labels(server));
        labels.map(Shape::Label).chain(underline).collect()
    }

    /// The position of each vote in a candidate's tally.
    pub fn vote_places(&self, server: &ServerView) -> Vec<(VoteMark, Rect)> {
        let Some((tally, row)) = server.vote_tally().zip(self.tally_row(server)) else {
            return Vec::new();
        };
        let pips = Pips::new(&tally, row);
        let place = |&(mark, center): &(VoteMark, Point)| (mark, Rect::around(center, pips.pitch, row.height));
        pips.marks.iter().map(place).collect()
    }

    /// Draws each server's tally and, unless the author's note has taken the row, a note on what the server is doing.
    pub(super) fn draw_cards(&self, scene: &Scene, subject: &Subject, clock: Clock, marks: &mut Vec<Mark>) {
        for server in scene.servers.iter() {
            let Some(card) = self.ring.seat(server.id).card else {
                continue;
            };
            let counter = self.counter(scene, server, clock);
            // An author who shows the countdowns wants them compared.
            let is_countdown = counter.is_none() && self.layers.has(Layer::Countdowns);
            let recedes = !is_countdown && subject.card_recedes(server.id);
            if let Some((counter, row)) = counter.as_ref().zip(self.tally_row(server)) {
                let mut pips = Vec::new();
                Pips::new(&counter.tally, row).draw(self.term_color(server.term).line, &mut pips);
                let opacity = if recedes { RECEDED_TALLY_OPACITY } else { 1.0 };
                marks.extend(pips.into_iter().map(|mark| mark.faded(opacity)));
            }
            let note = if recedes {
                trouble_note(server)
            } else {
                self.choose_note(scene, server, counter, clock)
            };
            if card.note.height > 0.0
                && server.note.is_none()
                && let Some(note) = note
                && !note.wordings.is_empty()
            {
                let glyph = self.note_glyph(&note, card.note.width);
                let x = self.text_center_x(server, card.note, glyph.width());
                marks.push(Mark::stamp(glyph, Point::new(x, card.note.center().y)));
            }
        }
    }

    /// Whether a tally shares the title's row: the server is counting votes or replicas, and the card has room.
    fn shows_tally(&self, server: &ServerView) -> bool {
        let is_counting = !server.votes.is_empty() || (server.role == Role::Leader && !self.hides_tally(server));
        is_counting && self.ring.detail > Detail::Mini && !self.is_title_replaced(server)
    }

    /// The part of `row` that a title and its tally share. It is near the server, and no narrower than the tray.
    fn title_and_tally_row(&self, server: &ServerView, row: Rect) -> Rect {
        let tray_width = self.tray(server.id).map_or(0.0, |tray| tray.width);
        let width = (TITLE_AND_TALLY_EMS * self.ring.metrics().title.size())
            .max(tray_width)
            .min(row.width);
        let x = clamp_to_row(row, self.ring.center(server.id).x, width);
        Rect::around(Point::new(x, row.center().y), width, row.height)
    }

    /// The space for the tally, to the right of the title.
    fn tally_row(&self, server: &ServerView) -> Option<Rect> {
        if !self.shows_tally(server) {
            return None;
        }
        let card = self.ring.seat(server.id).card?;
        let row = self.title_and_tally_row(server, card.title);
        let left = self
            .title_label(server)
            .map_or(row.left, |title| title.bounds().right() + GAP);
        Some(Rect::new(left, row.top, row.right() - left, row.height))
    }

    fn name_label(&self, server: &ServerView) -> Option<Label> {
        let row = self.ring.seat(server.id).card?.name;
        if row.height <= 0.0 {
            return None;
        }
        let name = self.localize(&server.name);
        let font = self
            .ring
            .metrics()
            .name
            .shrunk_for(&name, NAME_SHARE * row.width, FONT_SIZE_MIN);
        Some(self.fit_label(server, row, &name, font, INK))
    }

    /// The lines of the author's note. The smallest cards have no room for any.
    fn note_lines(&self, server: &ServerView) -> Vec<String> {
        match &server.note {
            Some(note) if self.ring.detail > Detail::Mini => self.wrapped_note(note),
            _ => Vec::new(),
        }
    }

    /// Breaks a note into at most two lines.
    pub(super) fn wrapped_note(&self, note: &str) -> Vec<String> {
        let note = prose::plain(note, self.locale.names);
        let mut lines = self
            .ring
            .metrics()
            .note
            .with_weight(true)
            .wrapped(&note, self.ring.card_width);
        if lines.len() > 2 {
            let rest = lines.split_off(1).join(" ");
            lines.push(rest);
        }
        lines
    }

    /// Whether the author's note takes the title's row. A two-line note does, and so does any note on a server that is
    /// down, where it replaces the word "crashed" or "stopped".
    fn is_title_replaced(&self, server: &ServerView) -> bool {
        let note_lines_max = if server.role.is_down() { 0 } else { 1 };
        self.note_lines(server).len() > note_lines_max
    }

    /// One label for each line of the author's note.
    fn authors_note_labels(&self, server: &ServerView) -> Vec<Label> {
        let Some(card) = self.ring.seat(server.id).card else {
            return Vec::new();
        };
        let lines = self.note_lines(server);
        // The row for each line. Two lines must read downward, whichever of the two rows is on top.
        let is_note_row_on_top = card.note.top < card.title.top;
        let begins_in_note_row = !self.is_title_replaced(server) || (lines.len() == 2 && is_note_row_on_top);
        let rows = if begins_in_note_row {
            [card.note, card.title]
        } else {
            [card.title, card.note]
        };

        let font = self.ring.metrics().note.with_weight(true);
        lines
            .iter()
            .zip(rows)
            .map(|(text, row)| self.fit_label(server, row, text, font, INK))
            .collect()
    }

    /// Places a text in a row, shortened if it is too wide.
    fn fit_label(&self, server: &ServerView, row: Rect, text: &str, font: Font, color: Shade) -> Label {
        let text = font.abridged(text, row.width);
        let center = Point::new(self.text_center_x(server, row, font.width(&text)), row.center().y);
        Label::new(text, center, font, color)
    }

    /// Chooses the title's text and font, and places it. `None` if there is no title or the author's note replaces it.
    fn title_label(&self, server: &ServerView) -> Option<Label> {
        if self.is_title_replaced(server) {
            return None;
        }
        let row = self.ring.seat(server.id).card?.title;
        let (font, color) = self.title_style(server);
        let shared_row = self.shows_tally(server).then(|| self.title_and_tally_row(server, row));
        let width_max = shared_row.map_or(row.width, |shared| shared.width * TITLE_SHARE_MAX);

        // The font shrinks only if even the last alternative is too wide.
        let wordings = self.title_wordings(server);
        let font = font.shrunk_for(wordings.last()?, width_max, FONT_SIZE_MIN);
        let text = font.fitting(wordings, width_max);

        let half_width = font.width(&text) / 2.0;
        let center = match shared_row {
            // Beside a tally, the title ends just left of the row's middle, unless it is too long for that.
            Some(row) => Point::new(
                (row.center().x - GAP - half_width).max(row.left + half_width),
                row.center().y,
            ),
            None => Point::new(self.text_center_x(server, row, 2.0 * half_width), row.center().y),
        };
        Some(Label {
            halo: Some(STAGE),
            ..Label::new(text, center, font, color)
        })
    }

    fn title_style(&self, server: &ServerView) -> (Font, Shade) {
        let font = self.ring.metrics().title.with_weight(server.role != Role::Follower);
        let color = match server.role {
            Role::Follower | Role::Stopped => MUTED,
            Role::Crashed => BAD,
            Role::Leader | Role::Candidate | Role::PreCandidate => self.term_color(server.term).line,
        };
        (font, color)
    }

    /// The horizontal center of a line of text. The text is centered on the server's log or tally if there is one, and
    /// otherwise stays as close to the server as possible.
    fn text_center_x(&self, server: &ServerView, row: Rect, width: f64) -> f64 {
        let x = if self.shows_tally(server) {
            self.title_and_tally_row(server, row).center().x
        } else {
            self.tray(server.id).map_or(self.ring.center(server.id), Rect::center).x
        };
        clamp_to_row(row, x, width)
    }

    /// The possible titles, in order of preference. The caller takes the first one that fits.
    fn title_wordings(&self, server: &ServerView) -> Vec<String> {
        let role = self
            .layers
            .shows_title(server.role)
            .then(|| self.localize(&server.title()));
        let vote = match self.ring.detail {
            Detail::Mini => None,
            _ => self.layers.shown_vote(server),
        };
        let vote = vote.map(|candidate| self.localize(&ring::voted_for(candidate)));
        // The last resort, because a vote for a server with a long name may not fit at all.
        let role_without_vote = if vote.is_some() { role.clone() } else { None };

        let is_name_shown_elsewhere = self.ring.detail > Detail::Mini || self.ring.name_room().is_some();
        let wordings = if is_name_shown_elsewhere {
            let both_parts = join_title_parts(role.clone(), vote.clone());
            // If only one part fits, keep the vote, because the shape shows the role anyway.
            let one_part = vote.or(role);
            let shortest = self.short_title(server).or(role_without_vote);
            [both_parts, one_part, shortest]
        } else {
            // The name fits neither inside the shape nor in a row of its own, so the title has to include it.
            // Abridging keeps the end of the name, where similar names usually differ.
            let name = self.localize(&server.name);
            let font = self.ring.metrics().title.with_weight(true);
            let width_max = self.ring.seat(server.id).card.map_or(0.0, |card| card.title.width);
            let abridged_name = font.abridged(&name, width_max);
            [
                join_title_parts(Some(name), role),
                Some(abridged_name),
                role_without_vote,
            ]
        };
        wordings.into_iter().flatten().collect()
    }

    /// A title for when a tally or a tiny card leaves room for only one short word.
    fn short_title(&self, server: &ServerView) -> Option<String> {
        let word = match server.role {
            Role::PreCandidate => picture::pre_candidate_in_short(),
            Role::Follower if server.membership == Membership::NotAMember => picture::not_a_member_in_short(),
            Role::Candidate => server.role.word(),
            _ => return None,
        };
        Some(self.localize(&word))
    }
}

/// Joins the parts of a title that are present.
fn join_title_parts(first: Option<String>, second: Option<String>) -> Option<String> {
    match (first, second) {
        (Some(first), Some(second)) => Some(first + " · " + &second),
        (first, second) => first.or(second),
    }
}

/// The position nearest to `x` at which something of this width can be centered inside a row.
pub(super) fn clamp_to_row(row: Rect, x: f64, width: f64) -> f64 {
    x.min(row.right() - width / 2.0).max(row.left + width / 2.0)
}
