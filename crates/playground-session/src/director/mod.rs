//! The director plans what is on screen at each real time. It never changes a history.
//!
//! 1. `scout` plays a copy of the history ahead, and lists its [`Cue`]s and happenings. A trace lists its own cues.
//! 2. `beats` chooses the lines, and gives each a stretch of moments.
//! 3. `attention` gives each cue, and each wait between two cues, its time on screen.
//! 4. `pace` joins those times into a `Pace` whose speed changes smoothly.
//! 5. `timing` slows the motion under each line of a passage to the time that the line takes to read.
//! 6. `film` adds the lines, the rests and the gestures to the pace.
//!
//! A *passage* is the way to an example's stop or to a goal of the embedding page. Everything else is *free play*,
//! which `haste` speeds up while the user acts quickly.
//! Real time is in seconds unless a name says otherwise, and cluster time is in microseconds.

mod attention;
pub(crate) mod beats;
mod cue;
mod film;
mod flights;
mod gesture;
mod haste;
mod pace;
mod reading_time;
pub(crate) mod scout;
mod timing;

use playground_model::example::Outline;
use playground_model::{Layers, Subtitle};
use playground_text::Locale;
use raft_sim::Moment;

pub use cue::{Cue, Footage, Sight};
pub(crate) use film::Film;
pub use film::Position;
pub use flights::Flight;
pub(crate) use haste::Haste;
pub use reading_time::reading_us;
pub(crate) use timing::{film_of, tell};

use attention::Attention;
use beats::Beat;
use pace::{Budget, Demand, Fitting, Pace};

/// The longest that the way to a stop may take in free play.
const SECONDS_TO_STOP_MAX: f64 = 12.0;
/// How many past cues are kept to recognize a repetition.
const CUES_REMEMBERED: usize = 500;

/// What the director has to know besides the history.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Brief {
    /// What the reader can see.
    pub(crate) layers: Layers,
    pub(crate) locale: Locale,
    /// Where playback will pause, if that is known.
    pub(crate) stop: Option<Moment>,
    /// Whether the way to the stop is a passage.
    pub(crate) is_passage: bool,
    /// In a puzzle, the reader acts during the waits, so they keep this speed: cluster time per second.
    pub(crate) thinking_speed: Option<f64>,
    /// The cluster time per second, if the reader has chosen a constant speed.
    pub(crate) constant_speed: Option<f64>,
    /// See [`Haste::factor`].
    pub(crate) haste: Option<f64>,
}

impl Brief {
    /// Shortens the demands for a user who acts quickly.
    fn hasten(&self, demands: &mut [Demand], footage: &Footage) {
        let Some(haste) = self.haste else { return };
        for demand in demands {
            let hasty = Demand::at_speed(demand.from_us, demand.to_us, haste * footage.calm_speed);
            demand.seconds = (demand.seconds / haste).min(hasty.seconds);
        }
    }
}

/// Plays the films that never wait for a line: free play, and anything at a constant speed. It plans another whenever
/// one runs out or no longer applies.
#[derive(Clone, Debug, Default)]
pub(crate) struct Director {
    brief: Option<Brief>,
    cues: Vec<Cue>,
    film: Film,
    /// The cluster time at which to plan again. `None` if the film goes all the way to a stop.
    review_us: Option<u64>,
    /// How much of `film` has been played, in microseconds of real time.
    played_us: u64,
}

impl Director {
    /// Plans from `now_us` on, unless the current film still applies. `look_ahead` gets the time of the stop.
    pub(crate) fn prepare(
        &mut self,
        now_us: u64,
        brief: Brief,
        outline: &Outline,
        look_ahead: impl FnOnce(Option<u64>) -> Footage,
    ) {
        let is_on_course = brief.constant_speed.is_some() || now_us <= self.film.position(self.played_us).us;
        let is_over = self.played_us >= self.film.real_us();
        let is_used_up = is_over || self.review_us.is_some_and(|us| now_us >= us);
        if is_on_course && self.brief == Some(brief) && !is_used_up {
            return;
        }
        if !is_on_course || self.brief.is_some_and(|last| last.stop != brief.stop) {
            *self = Director::default();
        }

        let mut footage = look_ahead(brief.stop.map(|stop| stop.at.0));
        if !brief.is_passage {
            footage.tell_upshots();
        }
        self.cues.retain(|cue| cue.from_us <= now_us && cue.has_news());
        footage.cues.extend(self.cues.drain(..).rev().take(CUES_REMEMBERED));
        footage.cues.sort_by_key(|cue| cue.from_us);

        self.review_us = None;
        self.film = self.plan_free_play(&footage, brief, outline);
        self.played_us = 0;
        self.cues = footage.cues;
        self.brief = Some(brief);
    }

    fn plan_free_play(&mut self, footage: &Footage, brief: Brief, outline: &Outline) -> Film {
        let from_us = footage.from.at.0;
        let beats = match brief.stop {
            Some(stop) if brief.is_passage => beats::of_passage(footage, outline, stop, brief.layers, brief.locale),
            _ => beats::of_free_play(footage, brief.layers),
        };
        let glimpses = glimpses(&beats, footage.glance_us);
        let pace = match (brief.constant_speed, brief.stop) {
            (Some(speed), stop) => {
                self.review_us = stop.is_none().then(|| from_us.midpoint(footage.end_us) + 1);
                let to_us = footage.end_us.max(stop.map_or(0, |stop| stop.at.0)) + 1;
                Pace::new(&[Demand::at_speed(from_us, to_us, speed)], from_us, to_us, None)
            }
            (None, Some(stop)) => {
                let to_us = stop.at.0;
                let mut demands = Attention::until_stop(footage, brief.layers, &[]).demands_until_stop(from_us, to_us);
                demands.extend(glimpses);
                brief.hasten(&mut demands, footage);
                let limit = Demand {
                    from_us,
                    to_us,
                    seconds: SECONDS_TO_STOP_MAX,
                };
                Fitting::new(&demands, &[], from_us..to_us).meet(&[Budget::AtMost(limit)])
            }
            (None, None) => {
                let speed = self.film.pace().speed(self.played_us);
                let (pace, review_us) = open_ended_pace(footage, brief, glimpses, speed);
                self.review_us = Some(review_us);
                pace
            }
        };
        Film::of_free_play(pace, beats, self.film.lines_to_carry(self.played_us))
    }

    /// Lets real time pass, and returns the position to play to.
    pub(crate) fn advance(&mut self, elapsed_us: u64) -> Position {
        self.played_us += elapsed_us;
        self.film.position(self.played_us)
    }

    /// Keeps the lines in step with playback at a constant speed, which has its own clock.
    pub(crate) fn follow(&mut self, now_us: u64) {
        self.played_us = self.film.pace().real_us_at(now_us);
    }

    pub(crate) fn subtitle(&self) -> Option<Subtitle> {
        self.film.subtitle(self.played_us)
    }
}

/// The pace without a stop, and when to plan again: early enough to slow down for what is still out of sight, and at a
/// cue if possible, so that no wait begins twice.
fn open_ended_pace(footage: &Footage, brief: Brief, mut demands: Vec<Demand>, speed: Option<f64>) -> (Pace, u64) {
    let from_us = footage.from.at.0;
    let attention = Attention::open_ended(footage, brief.layers);
    let halfway_us = from_us.midpoint(footage.end_us);
    let ahead = || attention.cue_times().filter(|&us| us > from_us);
    let review_us = ahead().take_while(|&us| us <= halfway_us).last().or(ahead().next());
    // The plan goes on for another second, so that a frame does not run past its end.
    let to_us = footage.end_us + footage.calm_speed.ceil() as u64;
    demands.extend(attention.open_ended_demands(from_us, to_us, brief.thinking_speed));
    brief.hasten(&mut demands, footage);
    (
        Pace::new(&demands, from_us, to_us, speed),
        review_us.unwrap_or(halfway_us).max(from_us + 1),
    )
}

/// Leaves time for a glimpse of each line before the next one. Events in quick succession share that time.
fn glimpses(beats: &[Beat], glance_us: u64) -> Vec<Demand> {
    let times_us: Vec<u64> = beats.iter().map(|beat| beat.event.at.0).collect();
    let glimpse = |&from_us: &u64| {
        let &to_us = times_us.iter().find(|&&us| us >= from_us + glance_us * 3 / 4)?;
        Some(Demand {
            from_us,
            to_us,
            // The pace is sampled, so it can be a little faster than was asked for.
            seconds: 1.02 * film::GLIMPSE_US as f64 / 1e6,
        })
    };
    times_us.iter().filter_map(glimpse).collect()
}
