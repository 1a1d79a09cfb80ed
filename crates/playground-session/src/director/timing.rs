//! Times a passage. The motion under a line lasts as long as the line takes to read, and the rest passes quickly.
//!
//! Only a line with too little motion holds the picture still.

use std::ops::Range;

use playground_model::example::Outline;
use playground_model::{Layers, MessageKind};
use playground_text::Locale;
use raft_sim::Moment;

use super::attention::{Attention, FLIGHT_SECONDS};
use super::beats::{self, Beat};
use super::cue::{Cue, Footage, Sight};
use super::film::{Film, GESTURE_US, NOTICE_US, REST_US};
use super::gesture::Gesture;
use super::pace::{Budget, Demand, Fitting, Pace};
use super::reading_time::reading_us;

// The longest that each part of a passage may take, unless a line takes longer to read.
/// The motion between two lines.
const GAP_SECONDS_MAX: f64 = 0.9;
/// The time from a line's appearance until its event, or a cause of it, begins.
const ONSET_SECONDS_MAX: f64 = 0.7;
/// The earlier stages of the motion that leads to a line's event. A short line has less time for them.
const LEAD_IN_SECONDS_MAX: f64 = 2.0;
/// The rest of the motion under a line.
const MOTION_SECONDS_MAX: f64 = 3.5;
/// The motion after the last line.
const ENDING_SECONDS_MAX: f64 = 2.8;

/// Slower motion than this looks like none, so the picture stands still instead.
const SECONDS_PER_GLANCE_MAX: f64 = 4.0;
/// What follows a line's event keeps this time, even if the line has been read.
const AFTERMATH_SECONDS_MIN: f64 = 1.0;
const SHORT_PASSAGE_LINES: usize = 4;
/// A short passage shows its closing heartbeats in full if they have no more rounds than this.
const HEARTBEAT_ROUNDS_MAX: usize = 5;

/// The film of a passage through the `bounds`: its start, any goals on the way, and its stop. Each leg has its own
/// lines, so a further leg changes none of the earlier ones.
pub(crate) fn film_of(footage: &Footage, bounds: &[Moment], outline: &Outline, layers: Layers, locale: Locale) -> Film {
    let of_leg = |&[from, to]: &[Moment; 2]| beats::of_passage(&footage.between(from, to), outline, to, layers, locale);
    let mut beats: Vec<Beat> = bounds.array_windows().flat_map(of_leg).collect();
    let stop = bounds[bounds.len() - 1];
    if beats.is_empty() {
        beats.extend(beats::of_wait(footage.from, stop));
    }
    tell(footage, &beats, stop, layers, locale)
}

pub(crate) fn tell(footage: &Footage, beats: &[Beat], stop: Moment, layers: Layers, locale: Locale) -> Film {
    let from_us = footage.from.at.0;
    let to_us = stop.at.0;
    let poses = beats::poses(footage, beats, stop);
    let mut gestures = footage.gestures.clone();
    gestures.retain(|gesture| gesture.moment <= stop && gesture.is_visible(layers));
    let watched: Vec<Range<u64>> = beats.iter().map(|beat| beat.lead_us..beat.rest.at.0).collect();

    let mut demands = Attention::until_stop(footage, layers, &watched).demands_until_stop(from_us, to_us);
    let halves = beats
        .iter()
        .flat_map(|beat| [(beat.lead_us, beat.event.at.0), (beat.event.at.0, beat.rest.at.0)]);
    demands.extend(halves.map(|(from_us, to_us)| slow_motion(from_us, to_us, footage.glance_us)));
    let stills = beats
        .iter()
        .filter(|beat| beat.is_sudden(footage.glance_us))
        .map(|beat| beat.from)
        .chain(beats.iter().map(|beat| beat.rest))
        .chain(
            beats
                .iter()
                .flat_map(|beat| &beat.decisions)
                .map(|decision| decision.moment),
        )
        .chain(poses.iter().copied())
        .chain(
            gestures
                .iter()
                .filter(|gesture| gesture.precedes_step())
                .map(|gesture| gesture.moment),
        );
    let mut brakes: Vec<Demand> = stills
        .map(|moment| Demand::brake(moment.at.0, footage.glance_us))
        .collect();
    if beats.len() <= SHORT_PASSAGE_LINES {
        brakes.extend(closing_heartbeats(footage, to_us, layers));
    }

    let motion_seconds = |beat: &Beat| {
        let still_us = REST_US + beat.comparing_us();
        reading_us(&beat.text.text(locale)).saturating_sub(still_us) as f64 / 1e6
    };
    let mut fitting = Fitting::new(&demands, &brakes, from_us..to_us);
    let brisk = fitting.meet(&limits(from_us..to_us, beats, footage.glance_us, motion_seconds));
    let fitted = beats
        .iter()
        .filter_map(|beat| fit_to_line(beat, motion_seconds(beat), &brisk, &gestures, footage.glance_us));
    let pace = fitting.meet(&fitted.collect::<Vec<_>>());
    Film::of_passage(pace, beats, &poses, gestures, stop, footage.glance_us, locale)
}

/// Makes a stretch slow enough to watch, even if only a heartbeat, a retry or a timer moves.
fn slow_motion(from_us: u64, to_us: u64, glance_us: u64) -> Demand {
    let glances = to_us.saturating_sub(from_us) as f64 / glance_us as f64;
    Demand::new(from_us, to_us, FLIGHT_SECONDS * glances.min(1.0))
}

/// If a short passage ends with a few rounds of heartbeats and nothing else, its caption is probably about them.
fn closing_heartbeats(footage: &Footage, to_us: u64, layers: Layers) -> Vec<Demand> {
    let is_heartbeat = |cue: &Cue| {
        matches!(
            cue.sight,
            Sight::Message {
                kind: MessageKind::Heartbeat,
                is_lost: false,
                ..
            }
        )
    };
    let visible = footage
        .cues
        .iter()
        .rev()
        .filter(|cue| cue.to_us <= to_us && cue.is_visible(layers));
    let closing = visible.take_while(|cue| is_heartbeat(cue) || !cue.has_news());
    let mut rounds: Vec<Demand> = closing
        .filter(|cue| is_heartbeat(cue))
        .map(|cue| Demand::new(cue.from_us, cue.to_us, FLIGHT_SECONDS))
        .collect();
    rounds.dedup_by_key(|round| round.from_us);
    if rounds.len() > HEARTBEAT_ROUNDS_MAX {
        rounds.clear();
    }
    rounds
}

/// Divides a time into the parts of a passage, each with the most that it may take.
fn limits(whole: Range<u64>, beats: &[Beat], glance_us: u64, motion_seconds: impl Fn(&Beat) -> f64) -> Vec<Budget> {
    let mut limits = Vec::new();
    let mut gap_from_us = whole.start;
    for beat in beats {
        // Braking after a long wait takes time, so it may go on a little past the onset.
        let is_hurried = beat.onset_us > beat.from.at.0 + glance_us;
        let braked_us = beat.onset_us + if is_hurried { glance_us / 8 } else { 0 };
        limits.extend([
            Demand::new(gap_from_us, beat.from.at.0, GAP_SECONDS_MAX),
            Demand::new(beat.from.at.0, braked_us, ONSET_SECONDS_MAX),
            Demand::new(
                beat.onset_us,
                beat.lead_us,
                motion_seconds(beat).clamp(GAP_SECONDS_MAX, LEAD_IN_SECONDS_MAX),
            ),
            Demand::new(beat.lead_us.max(beat.onset_us), beat.rest.at.0, MOTION_SECONDS_MAX),
        ]);
        gap_from_us = beat.rest.at.0;
    }
    limits.push(Demand::new(gap_from_us, whole.end, ENDING_SECONDS_MAX));
    limits.retain(|limit| limit.from_us < limit.to_us);
    limits.into_iter().map(Budget::AtMost).collect()
}

/// Slows a beat's motion from its onset on, if the `brisk` pace leaves some of the line's `seconds` unused. If it needs
/// more than those, the idle wait after the event is shortened.
fn fit_to_line(beat: &Beat, seconds: f64, brisk: &Pace, gestures: &[Gesture], glance_us: u64) -> Option<Budget> {
    let leads_to_event = |gesture: &Gesture| gesture.precedes_step() && gesture.moment.at == beat.event.at;
    let notice_us = if gestures.iter().any(leads_to_event) {
        GESTURE_US
    } else if beat.onset_us == beat.event.at.0 {
        NOTICE_US
    } else {
        0
    };
    let waiting_seconds = brisk
        .seconds_between(beat.from.at.0, beat.onset_us)
        .max(notice_us as f64 / 1e6);
    let (from_us, to_us) = (beat.onset_us, beat.until.at.0);
    let glances = to_us.saturating_sub(from_us) as f64 / glance_us as f64;
    let seconds = (seconds - waiting_seconds).min(SECONDS_PER_GLANCE_MAX * glances);
    let spare_seconds = seconds - brisk.seconds_between(from_us, to_us);
    if spare_seconds > 0.0 {
        return Some(Budget::Exactly(Demand::new(from_us, to_us, seconds)));
    }
    let event_us = beat.span.end.at.0;
    let after_seconds = (brisk.seconds_between(event_us, to_us) + spare_seconds).max(AFTERMATH_SECONDS_MIN);
    (beat.rest.at < beat.until.at).then(|| Budget::AtMost(Demand::new(event_us, to_us, after_seconds)))
}
