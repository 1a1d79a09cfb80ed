//! A *screening* is the film of one passage, with the reader's place in it.
//!
//! The film is planned from the passage's start, wherever the cursor is, so a moment always has the same line. Several
//! lines can share a moment, so the place is a real time in the film.

use std::rc::Rc;

use playground_model::example::Outline;
use playground_model::{Layers, Staging, Subtitle};
use playground_text::{Locale, Text};
use playground_view::explain::happening::What;
use raft_sim::{Moment, Timeline};

use crate::director::scout::{self, UserActions};
use crate::director::{Film, Position, film_of};

/// The way to an example's stop, or to a goal of the embedding page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Passage {
    /// Its start, any earlier goals on the way, and its end.
    pub(crate) bounds: Vec<Moment>,
    /// The index of the example's stop at its end; `None` for a goal.
    pub(crate) stop: Option<usize>,
}

impl Passage {
    pub(crate) fn end(&self) -> Moment {
        self.bounds[self.bounds.len() - 1]
    }
}

#[derive(Debug)]
pub(crate) struct Screening {
    pub(super) passage: Passage,
    /// What the film was planned for.
    pub(super) audience: (Layers, Locale),
    pub(super) texts: Rc<[Text]>,
    film: Film,
    played_us: u64,
    arrival: Arrival,
    /// The cursor that belongs to `played_us`.
    cursor: Option<Moment>,
    pub(super) was_shown: bool,
}

/// A place in a film that outlasts a change of its timing, as by another language.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LinePlace {
    pub(super) line: usize,
    /// Whether the line has played to its end.
    pub(super) is_read: bool,
}

/// How the reader has come to their place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Arrival {
    /// By playing, or by moving from line to line.
    Watched,
    /// By moving the cursor. The picture then shows the plain cluster, in which nothing recedes.
    Sought,
    /// The film is over.
    End,
}

impl Screening {
    pub(super) fn new(
        passage: Passage,
        outline: &Outline,
        audience: (Layers, Locale),
        timeline: &Timeline,
    ) -> Screening {
        let (layers, locale) = audience;
        let mut copy = timeline.clone();
        copy.seek(passage.bounds[0]);
        let mut footage = scout::look_ahead(&copy, UserActions::default(), Some(passage.end().at.0));
        footage.follows_commit &= !outline.explains_write;
        for happening in &mut footage.happenings {
            if outline.restarts_in_passing && happening.what == What::Restarts {
                happening.things.clear();
            }
        }
        let film = film_of(&footage, &passage.bounds, outline, layers, locale);
        Screening {
            passage,
            audience,
            texts: film.texts().cloned().collect(),
            film,
            played_us: 0,
            arrival: Arrival::Sought,
            cursor: None,
            was_shown: false,
        }
    }

    /// Takes over the place from the same passage in another language, or with other layers.
    pub(super) fn keep_place_of(&mut self, old: &Screening) {
        let Some(cursor) = old.cursor else { return };
        self.follow(cursor);
        self.arrival = old.arrival;
        self.was_shown = old.was_shown;
        if let Some(line) = old.line()
            && let Some((beat, time)) = self.film.beat(line).zip(self.film.line_times().nth(line))
            && (beat.from.step..=beat.rest.step).contains(&cursor.step)
        {
            self.played_us = self.played_us.clamp(time.start, time.end - 1);
        }
    }

    /// Finds the place again if anything else has moved the cursor.
    pub(super) fn follow(&mut self, cursor: Moment) {
        if self.is_at(cursor) {
            return;
        }
        let legs = &self.passage.bounds[..self.passage.bounds.len() - 1];
        self.played_us = match legs.iter().position(|&start| start == cursor) {
            Some(0) => 0,
            Some(_) => self.film.real_us_after(cursor),
            None => self.film.seek(cursor),
        };
        self.cursor = Some(cursor);
        self.arrival = Arrival::Sought;
    }

    /// Notes where the cursor is after it has been moved to the film's position.
    pub(super) fn settle(&mut self, cursor: Moment) {
        self.cursor = Some(cursor);
    }

    /// Lets real time pass. Returns the position to play to, and whether a line ends there for which the film `waits`.
    pub(super) fn advance(&mut self, elapsed_us: u64, waits: bool) -> (Position, bool) {
        let wait_us = if waits {
            self.next_wait().map(|(_, us)| us)
        } else {
            None
        };
        self.watch_at((self.played_us + elapsed_us).min(wait_us.unwrap_or(u64::MAX)));
        (self.film.position(self.played_us), wait_us == Some(self.played_us))
    }

    /// The line after which playback would wait next, and its last real time.
    fn next_wait(&self) -> Option<(usize, u64)> {
        let ends_us = self.film.line_times().map(|time| time.end - 1);
        ends_us.enumerate().find(|&(_, us)| us > self.played_us)
    }

    /// The line after the one that is playing. If the film `waits`, that is the one that the reader has asked for.
    pub(super) fn following_line(&self, waits: bool) -> Option<usize> {
        let playing = if waits { self.next_wait()?.0 } else { self.line()? };
        Some(playing + 1)
    }

    /// Goes to where a line appears, and returns the moment for the cursor.
    pub(super) fn go_to_start(&mut self, line: usize) -> Option<Moment> {
        let time = self.film.line_times().nth(line)?;
        self.watch_at(time.start);
        Some(self.film.beat(line)?.from)
    }

    /// Goes to where a line rests, and returns the moment for the cursor.
    pub(super) fn go_to_rest(&mut self, line: usize) -> Option<Moment> {
        let time = self.film.line_times().nth(line)?;
        self.watch_at(time.end - 1);
        Some(self.film.beat(line)?.rest)
    }

    /// Shows the line that was on screen when the cursor was last here.
    pub(super) fn return_to_line(&mut self, LinePlace { line, is_read }: LinePlace) {
        if is_read {
            self.go_to_rest(line);
            return;
        }
        let start_us = |line| self.film.line_times().nth(line).map(|time| time.start);
        let Some(from_us) = start_us(line) else { return };
        let next_us = start_us(line + 1).unwrap_or(u64::MAX);
        self.watch_at(self.played_us.clamp(from_us + 1, next_us - 1));
    }

    fn watch_at(&mut self, real_us: u64) {
        self.played_us = real_us;
        self.arrival = Arrival::Watched;
        self.was_shown = true;
    }

    pub(super) fn skip_lines(&mut self) {
        self.played_us = self.film.real_us();
    }

    pub(super) fn finish(&mut self) {
        self.skip_lines();
        self.arrival = Arrival::End;
    }

    pub(super) fn has_begun(&self) -> bool {
        self.played_us > 0
    }

    pub(super) fn is_over(&self) -> bool {
        self.arrival == Arrival::End
    }

    pub(super) fn is_at(&self, cursor: Moment) -> bool {
        self.cursor == Some(cursor)
    }

    /// Whether the film has brought the cursor here, and has more to show.
    pub(super) fn is_under_way_at(&self, cursor: Moment) -> bool {
        self.arrival == Arrival::Watched && self.is_at(cursor)
    }

    /// Whether the last line is still to be read, so that playback must not pause at the end yet.
    pub(super) fn withholds_end(&self) -> bool {
        self.played_us < self.film.real_us()
    }

    /// The index of the line on screen.
    pub(super) fn line(&self) -> Option<usize> {
        if self.is_over() {
            None
        } else {
            self.film.line_index(self.played_us)
        }
    }

    pub(super) fn line_place(&self) -> Option<LinePlace> {
        let line = self.line()?;
        let is_read = self.played_us + 1 >= self.film.line_times().nth(line)?.end;
        Some(LinePlace { line, is_read })
    }

    pub(super) fn subtitle(&self) -> Option<Subtitle> {
        let subtitle = self.film.subtitle(self.played_us)?;
        match self.arrival {
            Arrival::Watched => Some(subtitle),
            Arrival::Sought => Some(Subtitle {
                focus: None,
                ..subtitle
            }),
            Arrival::End => None,
        }
    }

    pub(super) fn staging(&self) -> Staging {
        match self.arrival {
            Arrival::Watched => self.film.staging(self.played_us),
            Arrival::Sought => Staging::default(),
            Arrival::End => Staging {
                past_focus: self.film.past_focus(self.played_us),
                ..Staging::default()
            },
        }
    }
}
