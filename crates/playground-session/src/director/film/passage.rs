//! The film of a passage: where its picture stands still, and which real times belong to each line.

use std::collections::VecDeque;
use std::ops::Range;

use playground_text::Locale;
use raft_sim::{Instant, Moment};

use super::{COMPARISON_US, Film, Hold, Line, TimedGesture};
use crate::director::beats::Beat;
use crate::director::cue::just_before;
use crate::director::gesture::{Gesture, GestureKind};
use crate::director::pace::Pace;
use crate::director::reading_time::reading_us;

/// A line appears this long before a sudden event, so that the eye can find the subject.
pub(in crate::director) const NOTICE_US: u64 = 600_000;
/// The picture rests for at least this long at the end of a line.
pub(in crate::director) const REST_US: u64 = 300_000;
/// A result that the next action undoes is on screen for this long.
const POSE_US: u64 = 700_000;
/// An operator's request that is refused leaves no entry, so it stays at its server for up to this long.
const REFUSED_REQUEST_US: u64 = 3_000_000;
/// A passage stands still for no more poses and gestures than this.
const STATIONS_MAX: usize = 24;
/// How long a timer takes to run down, and a waiting message or a request to arrive.
pub(in crate::director) const GESTURE_US: u64 = 1_200_000;

/// A step at which the picture may have to wait, apart from the lines.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Station {
    /// A gesture needs time before the step, but not before this moment.
    Before(Moment),
    /// A comparison needs time after its message has arrived, and before the step.
    Comparison,
    /// A pose needs time after the step.
    After,
}

impl Film {
    /// Adds to a pace the holds that the reader needs for the beats, the `poses` and the gestures.
    pub(in crate::director) fn of_passage(
        pace: Pace,
        beats: &[Beat],
        poses: &[Moment],
        gestures: Vec<Gesture>,
        stop: Moment,
        glance_us: u64,
        locale: Locale,
    ) -> Film {
        let mut film = Film {
            pace,
            stop: Some(stop),
            ..Film::default()
        };
        let mut stations = stations(beats, poses, &gestures);
        let mut end_us = 0;
        for beat in beats {
            film.hold_at_stations(&mut stations, beat.from, end_us);
            let from_us = film.arrival_us(beat.from);
            let read_us = from_us + reading_us(&beat.text.text(locale));
            if beat.is_sudden(glance_us) && beat.from < beat.event {
                let notice_us = (from_us + NOTICE_US).saturating_sub(film.arrival_us(beat.event));
                film.hold(beat.from, notice_us);
            }
            film.hold_at_stations(&mut stations, beat.rest, from_us);
            let last_decision = beat.decisions.last().map_or(beat.event, |decision| decision.moment);
            let seen_us = film.real_us_at(beat.event.max(last_decision)) + POSE_US;
            let unread_us = read_us.saturating_sub(film.arrival_us(beat.until));
            let unseen_us = seen_us.saturating_sub(film.arrival_us(beat.rest));
            film.hold(beat.rest, REST_US.max(unread_us).max(unseen_us));

            end_us = film.arrival_us(beat.rest);
            let until_us = film.arrival_us(beat.until);
            film.lines.push(Line {
                beat: beat.clone(),
                from_us: from_us.cast_signed(),
                past_us: until_us.cast_signed(),
                end_us,
                until_us,
            });
        }
        film.hold_at_stations(&mut stations, stop, end_us);

        // No other line follows the last one, so it stays current for as long as it is true.
        if let Some(last) = beats.last() {
            let outdated = last.outdated.filter(|&moment| moment <= stop);
            film.lines[beats.len() - 1].past_us =
                outdated.map_or(i64::MAX, |moment| film.real_us_at(moment).cast_signed());
        }
        let holds = film.holds.iter().filter(|hold| hold.lasts_us > 0);
        let start_us = std::iter::once(film.pace.cluster_us(0));
        film.rests_us = start_us
            .chain(holds.map(|hold| hold.moment.at.0))
            .chain([stop.at.0])
            .collect();
        film.gestures = gestures.into_iter().map(|gesture| film.timed(gesture)).collect();
        film.comparisons = film.timed_comparisons();
        film
    }

    /// Adds the holds for the stations up to a moment. Their gestures can begin at the real time `free_us`.
    fn hold_at_stations(&mut self, stations: &mut VecDeque<(Moment, Station)>, until: Moment, free_us: u64) {
        while let Some((moment, station)) = stations.pop_front_if(|(moment, _)| *moment <= until) {
            match station {
                Station::Before(earliest) => {
                    let done_us = free_us.max(self.real_us_at(earliest)) + GESTURE_US;
                    self.hold(just_before(moment), done_us.saturating_sub(self.arrival_us(moment)));
                }
                Station::Comparison => self.hold(just_before(moment), COMPARISON_US),
                Station::After => self.hold(moment, POSE_US),
            }
        }
    }

    /// Holds the picture at a moment, which must not be before any earlier hold's.
    fn hold(&mut self, moment: Moment, lasts_us: u64) {
        let pace_us = self.pace.real_us_at(moment.at.0);
        self.holds.push(Hold {
            moment,
            pace_us,
            lasts_us,
        });
    }

    /// Gives a gesture its real time. It never moves across the end of a line, where the reader may wait.
    fn timed(&self, gesture: Gesture) -> TimedGesture {
        let step_us = self.real_us_at(gesture.moment);
        let ends_us = || self.lines.iter().map(|line| line.end_us);
        let free_us = ends_us().rfind(|&us| us <= step_us).unwrap_or(0);
        let (from_us, moves) = match &gesture.kind {
            GestureKind::Timeout { .. } | GestureKind::Request { .. } => {
                let from_us = free_us.max(step_us.saturating_sub(GESTURE_US));
                (from_us, from_us..step_us)
            }
            GestureKind::Arrival { resumed, .. } => {
                let from_us = self.real_us_at(*resumed);
                let mut decisions = self.lines.iter().flat_map(|line| &line.beat.decisions);
                let is_compared = decisions.any(|decision| decision.moment == gesture.moment);
                let arrival_us = if is_compared { step_us - COMPARISON_US } else { step_us };
                (from_us, free_us.max(from_us)..arrival_us)
            }
            GestureKind::Loss { message } => {
                let line_end_us = ends_us().find(|&us| us > step_us);
                let latest_us = line_end_us.map_or(self.real_us(), |us| us - REST_US / 2);
                let lost = Moment {
                    step: u64::MAX,
                    at: Instant(message.ends_us()),
                };
                (step_us, step_us..self.real_us_at(lost).min(latest_us))
            }
        };
        let until_us = match gesture.kind {
            GestureKind::Request { is_refused, .. } => {
                let stays_us = if is_refused { REFUSED_REQUEST_US } else { REST_US };
                let line_end_us = ends_us().find(|&us| us > step_us);
                line_end_us.unwrap_or(step_us).min(step_us + stays_us)
            }
            _ => moves.end,
        };
        TimedGesture {
            gesture,
            shown: from_us..until_us,
            moves,
        }
    }

    /// When the picture first shows a moment.
    pub(crate) fn real_us_at(&self, moment: Moment) -> u64 {
        let earlier = self
            .holds
            .iter()
            .filter(|hold| (hold.moment.at, hold.moment.step) < (moment.at, moment.step));
        self.pace.real_us_at(moment.at.0) + earlier.map(|hold| hold.lasts_us).sum::<u64>()
    }

    /// The real time that a seek to a moment leads to. If several lines share the moment, it is under the last one.
    pub(crate) fn seek(&self, moment: Moment) -> u64 {
        let has_begun = |line: &&Line| line.beat.from < moment || line.beat.rest <= moment;
        let line_us = self
            .lines
            .iter()
            .rfind(has_begun)
            .map_or(0, |line| line.from_us.cast_unsigned());
        self.real_us_at(moment).max(line_us)
    }

    /// When the picture moves on from a moment, and from all the lines that rest there.
    pub(crate) fn real_us_after(&self, moment: Moment) -> u64 {
        let told = self.lines.iter().rfind(|line| line.beat.rest <= moment);
        self.real_us_at(moment).max(told.map_or(0, |line| line.end_us))
    }

    /// The real time from each line's appearance to the end of its rest.
    pub(crate) fn line_times(&self) -> impl Iterator<Item = Range<u64>> {
        self.lines.iter().map(|line| line.from_us.cast_unsigned()..line.end_us)
    }

    pub(crate) fn beat(&self, line: usize) -> Option<&Beat> {
        Some(&self.lines.get(line)?.beat)
    }
}

impl Beat {
    /// Whether so little motion leads up to the event that the picture has to wait for the reader to notice the line.
    pub(in crate::director) fn is_sudden(&self, glance_us: u64) -> bool {
        self.event.at.since_us(self.from.at) < glance_us
    }

    /// How much of the wait for this line's comparisons is left for reading the line. A close-up has words too.
    pub(in crate::director) fn comparing_us(&self) -> u64 {
        const CLOSE_UP_READING_US: u64 = 500_000;
        self.decisions.len() as u64 * (COMPARISON_US - CLOSE_UP_READING_US)
    }
}

/// In order.
fn stations(beats: &[Beat], poses: &[Moment], gestures: &[Gesture]) -> VecDeque<(Moment, Station)> {
    let of_gestures = gestures.iter().filter_map(|gesture| match gesture.kind {
        GestureKind::Timeout { .. } | GestureKind::Request { .. } => {
            Some((gesture.moment, Station::Before(Moment::default())))
        }
        GestureKind::Arrival { resumed, .. } => Some((gesture.moment, Station::Before(resumed))),
        GestureKind::Loss { .. } => None,
    });
    let mut stations: Vec<_> = poses
        .iter()
        .map(|&pose| (pose, Station::After))
        .chain(of_gestures)
        .collect();
    stations.sort_unstable();
    stations.truncate(STATIONS_MAX);
    let decisions = beats.iter().flat_map(|beat| &beat.decisions);
    stations.extend(decisions.map(|decision| (decision.moment, Station::Comparison)));
    stations.sort_unstable();
    stations.into()
}
