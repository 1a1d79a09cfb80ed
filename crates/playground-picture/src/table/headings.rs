//! The left part of the log table: each server's name, its title (the word for its role) and the author's note on it.

use std::rc::Rc;

use playground_model::{Layer, Role, Scene, ServerView, prose};
use playground_text::{controls, logs};

use super::{BOLD, FONT, HEAD_HEIGHT, MARGIN, POINTER_FONT, text_at};
use crate::layout::{Font, Point};
use crate::palette::{BAD, INK, MUTED, Shade};
use crate::{Mark, Picture};

/// If the names and roles would take a larger share of the table's width side by side, the roles go below the names.
const HEADINGS_SHARE_MAX: f64 = 0.4;
/// The distance between a heading's two lines.
const LINE_HEIGHT: f64 = 14.0;
/// The space between the corner's two labels.
const CORNER_GAP: f64 = 6.0;
const NOTE_FONT: Font = Font::regular(12.0);

/// The layout of the rows' headings.
pub(super) struct Headings {
    /// The left edge of a title that is beside the server's name.
    title_left: f64,
    /// Whether the titles go below the names. In a row with a note, the title stays beside the name.
    is_stacked: bool,
    /// Where the entries begin.
    pub(super) right: f64,
    /// The servers that are marked as cut off, unless they have a note.
    cut_off: Vec<u64>,
}

impl Picture {
    /// The top left corner explains the indexes and the terms. In a narrow table, it explains only the terms.
    pub(super) fn corner_labels(&self, scene: &Scene, headings: &Headings) -> Vec<Mark> {
        let mut start = Point::new(MARGIN, HEAD_HEIGHT / 2.0);
        let mut marks = Vec::new();
        if !headings.is_stacked {
            let title = self.localize(&logs::index_axis());
            let width = BOLD.width(&title);
            marks.push(text_at(title, BOLD, MUTED, start));
            start.x += width + CORNER_GAP;
        }
        marks.extend(self.term_key(scene).map(|key| text_at(key, POINTER_FONT, MUTED, start)));
        marks
    }

    fn term_key(&self, scene: &Scene) -> Option<String> {
        let shows_only_terms = scene.cluster.shows_only_terms;
        let key = if shows_only_terms {
            logs::numbers_are_terms()
        } else {
            controls::term_key()
        };
        let is_shown = self.layers.has(Layer::Terms) && (self.layers.has(Layer::Key) || !shows_only_terms);
        is_shown.then(|| self.localize(&key))
    }

    /// Lays out the headings of a table of this width, so that they line up in all rows, and with those of `peers`.
    pub(super) fn lay_out_headings(&self, scene: &Scene, peers: &[Rc<Scene>], width: f64, is_alone: bool) -> Headings {
        let name_width = |server: &ServerView| BOLD.width(&self.row_name(server, width));
        let title_width = |server: &ServerView| self.row_title(server).map_or(0.0, |title| BOLD.width(&title));
        let servers = || {
            scene
                .servers
                .iter()
                .chain(peers.iter().flat_map(|peer| peer.servers.iter()))
        };
        let title_left = 2.0 * MARGIN + servers().map(name_width).fold(0.0, f64::max);

        // Leave room for the longest role, so that the columns don't move during a clip.
        let longest = BOLD.width(&self.localize(&Role::Candidate.word()));
        let titles_width = servers().map(title_width).fold(longest, f64::max);
        let is_stacked = title_left + titles_width > HEADINGS_SHARE_MAX * width;
        let right = if is_stacked {
            (title_left - MARGIN).max(MARGIN + titles_width)
        } else {
            let key_width = self
                .term_key(scene)
                .map_or(0.0, |key| CORNER_GAP + POINTER_FONT.width(&key));
            // The corner may reach into the margin, because the first index is in the middle of its column.
            let corner_right = BOLD.width(&self.localize(&logs::index_axis())) + key_width;
            corner_right.max(title_left + titles_width)
        };

        // A note takes the second line, so its row keeps the role beside the name.
        let cut_off = if is_alone {
            scene.cut_off_servers(self.layers)
        } else {
            Vec::new()
        };
        let with_notes = servers().filter_map(|server| {
            let (note, _) = self.row_note(server, &cut_off)?;
            let note_right = MARGIN + NOTE_FONT.width(&note);
            Some(note_right.max(title_left + title_width(server)))
        });
        Headings {
            title_left,
            is_stacked,
            right: with_notes.fold(right, f64::max) + MARGIN,
            cut_off,
        }
    }

    /// A server's name, role and note, on one or two lines.
    pub(super) fn row_heading(&self, server: &ServerView, headings: &Headings, width: f64, middle: f64) -> Vec<Mark> {
        let title = self.row_title(server);
        let note = self.row_note(server, &headings.cut_off);
        let is_title_below = headings.is_stacked && title.is_some() && note.is_none();
        let has_two_lines = is_title_below || note.is_some();
        let first_y = middle - if has_two_lines { LINE_HEIGHT / 2.0 } else { 0.0 };
        let below = Point::new(MARGIN, first_y + LINE_HEIGHT);

        let font = FONT.with_weight(server.role == Role::Leader);
        let color = match server.role {
            Role::Leader | Role::Candidate => self.term_color(server.term).line,
            Role::Crashed => BAD,
            Role::Follower | Role::PreCandidate | Role::Stopped => MUTED,
        };
        let title_start = if is_title_below {
            below
        } else {
            Point::new(headings.title_left, first_y)
        };

        let name = text_at(self.row_name(server, width), BOLD, INK, Point::new(MARGIN, first_y));
        let title = title.map(|title| text_at(title, font, color, title_start));
        let note = note.map(|(note, color)| text_at(note, NOTE_FONT, color, below));
        [name].into_iter().chain(title).chain(note).collect()
    }

    fn row_name(&self, server: &ServerView, width: f64) -> String {
        BOLD.shortened(&self.localize(&server.name), width / 3.0)
    }

    fn row_title(&self, server: &ServerView) -> Option<String> {
        let is_shown = self.layers.shows_title(server.role);
        is_shown.then(|| self.localize(&server.title()))
    }

    fn row_note(&self, server: &ServerView, cut_off: &[u64]) -> Option<(String, Shade)> {
        match &server.note {
            Some(note) => Some((prose::plain(note, self.locale.names), INK)),
            None => cut_off
                .contains(&server.id)
                .then(|| (self.localize(&logs::cut_off()), BAD)),
        }
    }
}
