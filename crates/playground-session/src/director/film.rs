//! A film says which moment and which line are on screen at each real time. It is plain data.
//!
//! In a [passage](Film::of_passage), the picture waits for the lines. In [free play](Film::of_free_play), it never
//! waits, because the user may be about to act. A line that would come too soon after another is then left out, unless
//! it is weightier, or is a turning point, which waits its turn.

mod comparisons;
mod passage;

use std::ops::Range;
use std::rc::Rc;

use playground_model::{PastFocus, Staging, Subtitle};
use playground_text::Text;
use playground_view::explain::happening::Weight;
use raft_sim::Moment;

use super::beats::Beat;
use super::gesture::Gesture;
use super::pace::Pace;
pub(super) use comparisons::COMPARISON_US;
use comparisons::TimedComparison;
pub(super) use passage::{GESTURE_US, NOTICE_US, REST_US};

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
    gestures: Vec<TimedGesture>,
    comparisons: Vec<TimedComparison>,
    /// The cluster times of the start, the holds and the stop.
    rests_us: Rc<[u64]>,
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

#[derive(Clone, Debug)]
struct TimedGesture {
    gesture: Gesture,
    /// When it is drawn, which can be before and after it moves.
    shown: Range<u64>,
    moves: Range<u64>,
}

/// A beat's time on screen. It ends when the next line begins.
#[derive(Clone, Debug)]
pub(super) struct Line {
    beat: Beat,
    /// Negative if the line was taken over from the previous film.
    from_us: i64,
    past_us: i64,
    /// In a passage, when the picture moves on from the beat's rest.
    end_us: u64,
    /// In a passage, when the idle wait after the rest is over.
    until_us: u64,
}

impl Film {
    /// Shows each line as its event happens: the user can step in, so nothing is announced. It begins with the `lines`
    /// from [`Film::lines_to_carry`].
    pub(super) fn of_free_play(pace: Pace, beats: Vec<Beat>, mut lines: Vec<Line>) -> Film {
        let real_us = |moment: Moment| pace.real_us_at(moment.at.0).cast_signed();
        for beat in beats {
            let mut from_us = real_us(beat.event);
            if let Some(last) = lines.last()
                && from_us < last.from_us + GLIMPSE_US.cast_signed()
            {
                // Of several actions at once, the user has just done the last.
                let is_weightier = beat.weight > last.beat.weight || from_us == 0 && beat.weight == last.beat.weight;
                if is_weightier && last.from_us >= 0 {
                    from_us = from_us.max(last.from_us);
                    lines.pop();
                } else if beat.weight == Weight::TurningPoint && from_us + GLIMPSE_US.cast_signed() >= last.from_us {
                    from_us = last.from_us + GLIMPSE_US.cast_signed();
                } else {
                    continue;
                }
            }
            lines.push(Line {
                past_us: beat.outdated.map_or(i64::MAX, real_us),
                beat,
                from_us,
                end_us: 0,
                until_us: 0,
            });
        }
        Film {
            pace,
            lines,
            ..Film::default()
        }
    }

    /// The real time at a moment, after all the holds so far.
    fn arrival_us(&self, moment: Moment) -> u64 {
        self.pace.real_us_at(moment.at.0) + self.held_us()
    }

    fn held_us(&self) -> u64 {
        self.holds.iter().map(|hold| hold.lasts_us).sum()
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
    pub(crate) fn line_index(&self, real_us: u64) -> Option<usize> {
        let real_us = real_us.cast_signed();
        let index = self.lines.iter().rposition(|line| line.from_us <= real_us)?;
        let is_stale = self.stop.is_none() && real_us >= self.lines[index].from_us + STALE_US.cast_signed();
        (!is_stale).then_some(index)
    }

    pub(crate) fn subtitle(&self, real_us: u64) -> Option<Subtitle> {
        let Line {
            beat,
            past_us,
            until_us,
            ..
        } = &self.lines[self.line_index(real_us)?];
        let is_past = real_us.cast_signed() >= *past_us;
        Some(Subtitle {
            text: beat.text.clone(),
            span: beat.span.clone(),
            is_past,
            focus: if real_us < *until_us { beat.focus.clone() } else { None },
        })
    }

    pub(crate) fn staging(&self, real_us: u64) -> Staging {
        let mut staging = Staging {
            comparison: self.comparisons.iter().find_map(|timed| timed.at(real_us)),
            rests_us: Rc::clone(&self.rests_us),
            past_focus: self.past_focus(real_us),
            ..Staging::default()
        };
        for TimedGesture { gesture, shown, moves } in &self.gestures {
            if shown.contains(&real_us) {
                gesture.stage(real_us, moves, &mut staging);
            }
        }
        staging
    }

    /// The focus of a passage's latest line, once that is over.
    pub(crate) fn past_focus(&self, real_us: u64) -> Option<PastFocus> {
        let Line { beat, until_us, .. } = &self.lines[self.line_index(real_us)?];
        (real_us >= *until_us).then_some(PastFocus {
            focus: beat.focus.clone()?,
            until_us: beat.until.at.0,
        })
    }

    pub(crate) fn texts(&self) -> impl Iterator<Item = &Text> {
        self.lines.iter().map(|line| &line.beat.text)
    }

    /// For a film that takes over at `real_us`: the line on screen, and those that are waiting for it to be read.
    pub(super) fn lines_to_carry(&self, real_us: u64) -> Vec<Line> {
        let Some(current) = self.line_index(real_us) else {
            return Vec::new();
        };
        let has_happened = |line: &&Line| self.pace.real_us_at(line.beat.event.at.0) <= real_us;
        let carried = |line: &Line| Line {
            from_us: line.from_us - real_us.cast_signed(),
            past_us: line.past_us.saturating_sub(real_us.cast_signed()),
            ..line.clone()
        };
        self.lines[current..]
            .iter()
            .take_while(has_happened)
            .map(carried)
            .collect()
    }
}
