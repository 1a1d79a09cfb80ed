//! The director maps real time to cluster time by what there is to see. It never changes a history.
//!
//! 1. `scout` plays a copy of the history ahead and lists its [`Cue`]s. A trace lists its own.
//! 2. `attention` gives each cue, and each wait between two cues, its time on screen.
//! 3. `pace` joins those times into a `Pace` whose speed changes smoothly.
//!
//! `subtitle` chooses the line of words that goes with the motion. Real time is in seconds unless a name says
//! otherwise, and cluster time is in microseconds.

mod attention;
mod cue;
mod pace;
pub(crate) mod scout;
mod subtitle;

use playground_model::Layers;

pub use cue::{Cue, Footage, Sight};
pub(crate) use pace::Pace;
pub(crate) use subtitle::Subtitle;

use attention::Attention;
use subtitle::READING_US;

/// The longest that the way to a stop may take.
const SECONDS_TO_STOP_MAX: f64 = 14.0;
/// Repetitions are hurried until a step takes at most this share of its limit.
const COMFORTABLE_SHARE: f64 = 0.8;
/// The ways to hurry, mildest first: the reader's patience, and the share of their time that waits and rests keep.
const HASTE: [(u32, f64); 5] = [(4, 1.0), (3, 0.9), (2, 0.8), (1, 0.6), (1, 0.3)];
/// How long playback stands still on a state that lasts no cluster time.
const REST_US: u64 = 800_000;
/// How many past cues are kept to recognize a repetition.
const CUES_REMEMBERED: usize = 500;

/// What the director has to know besides the history.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Brief {
    /// What the reader can see.
    pub(crate) layers: Layers,
    /// When playback will pause, if that is known.
    pub(crate) stop_us: Option<u64>,
    /// In a puzzle, the reader acts during the waits, so they keep this speed: cluster time per second.
    pub(crate) thinking_speed: Option<f64>,
}

/// Paces playback, and plans again whenever its plan runs out or no longer applies.
#[derive(Clone, Debug, Default)]
pub(crate) struct Director {
    brief: Option<Brief>,
    cues: Vec<Cue>,
    pace: Pace,
    /// The cluster time at which to plan again.
    review_us: u64,
    /// How much of `pace` has been played, in microseconds of real time.
    played_us: u64,
    /// How long earlier plans for the same stop have played.
    spent_seconds: f64,
    /// How much longer playback stands still, once it has begun to.
    rest_us: Option<u64>,
}

impl Director {
    /// Plans from `now_us` on, unless the current plan still applies. `look_ahead` gets the time of the stop.
    pub(crate) fn prepare(&mut self, now_us: u64, brief: Brief, look_ahead: impl FnOnce(Option<u64>) -> Footage) {
        let is_on_course = now_us <= self.pace.cluster_us(self.played_us);
        let is_used_up = now_us >= self.review_us || self.played_us >= self.pace.real_us();
        if is_on_course && self.brief == Some(brief) && !is_used_up {
            return;
        }
        if !is_on_course || self.brief.is_some_and(|last| last.stop_us != brief.stop_us) {
            *self = Director::default();
        }

        let mut footage = look_ahead(brief.stop_us);
        self.cues.retain(|cue| cue.from_us <= now_us && cue.has_news());
        footage.cues.extend(self.cues.drain(..).rev().take(CUES_REMEMBERED));
        footage.cues.sort_by_key(|cue| cue.from_us);

        self.spent_seconds += self.played_us as f64 / 1e6;
        let speed = self.pace.speed(self.played_us);
        self.played_us = 0;
        (self.pace, self.review_us) = match brief.stop_us {
            Some(stop_us) => {
                let seconds_max = (SECONDS_TO_STOP_MAX - self.spent_seconds).max(1.0);
                (
                    pace_to_stop(&footage, brief.layers, now_us, stop_us, seconds_max),
                    stop_us,
                )
            }
            None => open_ended_pace(&footage, brief, now_us, speed),
        };
        self.cues = footage.cues;
        self.brief = Some(brief);
    }

    /// Lets real time pass, and returns the cluster time to play to.
    pub(crate) fn advance(&mut self, elapsed_us: u64) -> u64 {
        self.played_us += elapsed_us;
        self.pace.cluster_us(self.played_us)
    }

    /// Makes playback stand still for a moment. Returns false if it has already done so on this way to a stop.
    pub(crate) fn begin_rest(&mut self) -> bool {
        let is_first = self.brief.is_some() && self.rest_us.is_none();
        if is_first {
            self.rest_us = Some(REST_US);
        }
        is_first
    }

    /// Lets real time pass if playback is standing still, and returns whether it is.
    pub(crate) fn rest(&mut self, elapsed_us: u64) -> bool {
        self.rest_us = self.rest_us.map(|us| us.saturating_sub(elapsed_us));
        self.rest_us.is_some_and(|us| us > 0)
    }

    /// Whether an important event comes before a new line could be read.
    pub(crate) fn is_news_near(&self) -> bool {
        let [now_us, read_us] = [0, READING_US].map(|us| self.pace.cluster_us(self.played_us + us));
        self.cues
            .iter()
            .any(|cue| cue.is_headline() && (now_us + 1..read_us).contains(&cue.from_us))
    }

    /// Whether playback stops so soon that a new line would only flash up.
    pub(crate) fn is_stop_near(&self) -> bool {
        let has_stop = self.brief.is_some_and(|brief| brief.stop_us.is_some());
        has_stop && self.pace.real_us() + self.rest_us.unwrap_or(0) < self.played_us + READING_US * 3 / 4
    }
}

/// The pace from `from_us` to a stop. If that takes too long, repetitions are hurried first, and then everything.
pub(crate) fn pace_to_stop(footage: &Footage, layers: Layers, from_us: u64, stop_us: u64, seconds_max: f64) -> Pace {
    let mut pace = Pace::default();
    for (patience, leisure) in HASTE {
        let demands =
            Attention::until_stop(footage, layers, stop_us, patience).demands_until_stop(from_us, stop_us, leisure);
        pace = Pace::new(&demands, from_us, stop_us, None);
        if pace.real_us() as f64 / 1e6 <= COMFORTABLE_SHARE * seconds_max {
            break;
        }
    }
    pace.shortened_to(seconds_max)
}

/// The pace without a stop, and when to plan again: early enough to slow down for what is still out of sight, and at a
/// cue if possible, so that no wait begins twice.
fn open_ended_pace(footage: &Footage, brief: Brief, from_us: u64, speed: Option<f64>) -> (Pace, u64) {
    let attention = Attention::open_ended(footage, brief.layers);
    let halfway_us = from_us.midpoint(footage.end_us);
    let ahead = || attention.cue_times().filter(|&us| us > from_us);
    let review_us = ahead().take_while(|&us| us <= halfway_us).last().or(ahead().next());
    // The plan goes on for another second, so that a frame does not run past its end.
    let to_us = footage.end_us + footage.calm_speed.ceil() as u64;
    let demands = attention.open_ended_demands(from_us, to_us, brief.thinking_speed);
    (
        Pace::new(&demands, from_us, to_us, speed),
        review_us.unwrap_or(halfway_us).max(from_us + 1),
    )
}
