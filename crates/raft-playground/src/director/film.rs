//! A film says which moment and which line are on screen at each real time. It is plain data.
//!
//! In a [passage](Film::of_passage), the picture waits for the lines. In [free play](Film::of_free_play), it never waits,
//! and the lines that there is no time to read are left out.

use playground_model::Subtitle;
use playground_text::{Locale, Text};
use raft_sim::Moment;

use super::beats::Beat;
use super::pace::Pace;
use super::reading::reading_us;

/// A line appears at least this long before its event, so that the eye can find the subject.
const NOTICE_US: u64 = 400_000;
/// The result of an action or an event is on screen for at least this long.
const POSE_US: u64 = 700_000;
/// A step stands still for no more actions than this, apart from those that have a line.
const POSES_MAX: usize = 8;
/// A line would only flicker if it turned gray for a shorter gap than this, so it stays until the next one.
const GAP_US_MIN: u64 = 700_000;
/// In free play, a line stays for at least this long, and for no longer than `STALE_US`.
pub(super) const GLIMPSE_US: u64 = 1_100_000;
const STALE_US: u64 = 3_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    pub us: u64,
    /// Several steps can have the same time. Without a step, the position is after all of them.
    pub step: Option<u64>,
}

impl Position {
    pub fn at(us: u64) -> Position {
        Position { us, step: None }
    }
}

impl From<Moment> for Position {
    fn from(moment: Moment) -> Position {
        Position {
            us: moment.at.0,
            step: Some(moment.step),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Film {
    /// The motion, without the holds.
    pace: Pace,
    holds: Vec<Hold>,
    lines: Vec<Line>,
    /// Where a passage ends.
    stop: Option<Moment>,
}

/// A time for which the picture stands still.
#[derive(Clone, Debug)]
struct Hold {
    moment: Moment,
    /// When the pace reaches that moment.
    pace_us: u64,
    lasts_us: u64,
}

/// A beat's time on screen. It ends when the next line begins.
#[derive(Clone, Debug)]
pub(super) struct Line {
    beat: Beat,
    /// Negative if the line was taken over from the previous film.
    from_us: i64,
    past_us: i64,
}

impl Film {
    /// Adds to a pace the holds that the reader needs for each beat, and for each of the `poses`.
    pub(super) fn of_passage(pace: Pace, beats: &[Beat], poses: &[Moment], stop: Moment, locale: Locale) -> Film {
        let mut film = Film {
            pace,
            stop: Some(stop),
            ..Film::default()
        };
        let mut poses = poses.iter().copied().take(POSES_MAX).peekable();
        let mut previous_end_us = 0;
        for beat in beats {
            while let Some(pose) = poses.next_if(|&pose| pose <= beat.from) {
                film.hold(pose, POSE_US);
            }
            let mut from_us = film.arrival_us(beat.from);
            if from_us < previous_end_us + GAP_US_MIN && film.holds_us_since(previous_end_us) == 0 {
                let is_still_true = |line: &&mut Line| line.beat.outdated.is_none_or(|moment| moment > beat.from);
                match film.lines.last_mut().filter(is_still_true) {
                    Some(previous) => previous.past_us = from_us.cast_signed(),
                    None if from_us < previous_end_us + NOTICE_US => from_us = previous_end_us,
                    None => {}
                }
            }
            if beat.from < beat.event {
                film.hold(
                    beat.from,
                    (from_us + NOTICE_US).saturating_sub(film.arrival_us(beat.event)),
                );
            }

            let seen_us = film.arrival_us(beat.event) + POSE_US;
            while let Some(pose) = poses.next_if(|&pose| pose <= beat.rest) {
                film.hold(pose, POSE_US);
            }
            let read_us = from_us + reading_us(&beat.text.text(locale));
            film.hold(
                beat.rest,
                read_us.max(seen_us).saturating_sub(film.arrival_us(beat.rest)),
            );

            previous_end_us = film.arrival_us(beat.rest);
            film.lines.push(Line {
                beat: beat.clone(),
                from_us: from_us.cast_signed(),
                past_us: previous_end_us.cast_signed(),
            });
        }
        // The picture stays at the stop anyway.
        for pose in poses.filter(|&pose| pose < stop) {
            film.hold(pose, POSE_US);
        }
        film
    }

    /// Shows each line as its event happens: the user can step in, so nothing is announced. `current` is the line on
    /// screen, from [`Film::line_to_carry`].
    pub(super) fn of_free_play(pace: Pace, beats: Vec<Beat>, current: Option<Line>) -> Film {
        let mut lines = Vec::from_iter(current);
        let real_us = |moment: Moment| pace.real_us_at(moment.at.0).cast_signed();
        for beat in beats {
            let from_us = real_us(beat.event);
            if let Some(last) = lines.last()
                && from_us < last.from_us + GLIMPSE_US.cast_signed()
            {
                // Of several actions at once, the user has just done the last.
                let is_weightier = beat.weight > last.beat.weight || from_us == 0 && beat.weight == last.beat.weight;
                if last.from_us < 0 || !is_weightier {
                    continue;
                }
                lines.pop();
            }
            lines.push(Line {
                past_us: beat.outdated.map_or(i64::MAX, real_us),
                beat: Beat { focus: None, ..beat },
                from_us,
            });
        }
        Film {
            pace,
            lines,
            ..Film::default()
        }
    }

    /// Holds the picture at a moment, which must not be before any earlier hold's.
    fn hold(&mut self, moment: Moment, lasts_us: u64) {
        self.holds.push(Hold {
            moment,
            pace_us: self.pace.real_us_at(moment.at.0),
            lasts_us,
        });
    }

    /// The real time at a moment, after all the holds so far.
    fn arrival_us(&self, moment: Moment) -> u64 {
        self.pace.real_us_at(moment.at.0) + self.held_us()
    }

    fn held_us(&self) -> u64 {
        self.holds.iter().map(|hold| hold.lasts_us).sum()
    }

    /// How long the picture stands still after a real time.
    fn holds_us_since(&self, real_us: u64) -> u64 {
        let last_end_us = self.holds.last().map_or(0, |hold| hold.pace_us + self.held_us());
        last_end_us.saturating_sub(real_us)
    }

    /// How long the film plays.
    pub(crate) fn real_us(&self) -> u64 {
        self.stop.map_or(self.pace.real_us(), |stop| self.arrival_us(stop))
    }

    pub(super) fn pace(&self) -> &Pace {
        &self.pace
    }

    pub(crate) fn position(&self, real_us: u64) -> Position {
        let mut pace_us = real_us;
        let mut limit = self.stop;
        for hold in &self.holds {
            if pace_us < hold.pace_us {
                limit = Some(hold.moment);
                break;
            }
            if pace_us < hold.pace_us + hold.lasts_us {
                return hold.moment.into();
            }
            pace_us -= hold.lasts_us;
        }
        // The pace is rounded, and must not carry the picture back before a hold that is over.
        let passed = self.holds.iter().take_while(|hold| hold.pace_us <= pace_us).last();
        let us = self
            .pace
            .cluster_us(pace_us)
            .max(passed.map_or(0, |hold| hold.moment.at.0));
        match limit {
            Some(limit) if us >= limit.at.0 || real_us >= self.real_us() => limit.into(),
            _ => Position::at(us),
        }
    }

    /// The index of the beat whose line is on screen.
    fn line_index(&self, real_us: u64) -> Option<usize> {
        let real_us = real_us.cast_signed();
        let index = self.lines.iter().rposition(|line| line.from_us <= real_us)?;
        let is_stale = self.stop.is_none() && real_us >= self.lines[index].from_us + STALE_US.cast_signed();
        (!is_stale).then_some(index)
    }

    pub(crate) fn subtitle(&self, real_us: u64) -> Option<Subtitle> {
        let Line { beat, past_us, .. } = &self.lines[self.line_index(real_us)?];
        let is_past = real_us.cast_signed() >= *past_us;
        Some(Subtitle {
            text: beat.text.clone(),
            is_past,
            focus: if is_past { None } else { beat.focus.clone() },
        })
    }

    /// The lines that have come before the one on screen.
    pub(super) fn earlier_lines(&self, real_us: u64) -> impl Iterator<Item = &Text> {
        let begun = self.lines.partition_point(|line| line.from_us <= real_us.cast_signed());
        let is_on_screen = self.line_index(real_us).is_some();
        self.lines().take(begun - usize::from(is_on_screen))
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = &Text> {
        self.lines.iter().map(|line| &line.beat.text)
    }

    /// The line on screen, for a film that takes over at `real_us`.
    pub(super) fn line_to_carry(&self, real_us: u64) -> Option<Line> {
        let line = &self.lines[self.line_index(real_us)?];
        let real_us = real_us.cast_signed();
        Some(Line {
            beat: Beat {
                focus: None,
                ..line.beat.clone()
            },
            from_us: line.from_us - real_us,
            past_us: line.past_us.saturating_sub(real_us),
        })
    }
}
