//! Times a passage. The motion under a line lasts as long as the line takes to read, and the rest passes quickly.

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
const GAP_SECONDS_MAX: f64 = 1.2;
/// A line's wait for the motion that leads to its event. A short line waits less.
const WAIT_SECONDS_MAX: f64 = 2.0;
/// The rest of the motion under a line.
const MOTION_SECONDS_MAX: f64 = 3.5;
/// The motion after the last line.
const ENDING_SECONDS_MAX: f64 = 2.8;

/// Slower motion than this looks like none, so the picture stands still instead.
const SECONDS_PER_GLANCE_MAX: f64 = 4.0;
/// The motion before an event plays this many times slower than the motion after it.
const SUSPENSE: f64 = 2.0;
/// However long the wait for an event, what follows it gets this share of the line's time.
const AFTER_SHARE_MIN: f64 = 0.3;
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
        .flat_map(|beat| [beat.from, beat.rest])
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
    let brisk = fitting.meet(&limits(from_us..to_us, beats, motion_seconds));
    let stretched = beats
        .iter()
        .flat_map(|beat| stretch(beat, motion_seconds(beat), &brisk, &gestures, footage.glance_us));
    let pace = fitting.meet(&stretched.collect::<Vec<_>>());
    Film::of_passage(pace, beats, &poses, gestures, stop, locale)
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
fn limits(whole: Range<u64>, beats: &[Beat], motion_seconds: impl Fn(&Beat) -> f64) -> Vec<Budget> {
    let mut limits = Vec::new();
    let mut gap_from_us = whole.start;
    for beat in beats {
        limits.extend([
            Demand::new(gap_from_us, beat.from.at.0, GAP_SECONDS_MAX),
            Demand::new(
                beat.from.at.0,
                beat.lead_us,
                motion_seconds(beat).clamp(GAP_SECONDS_MAX, WAIT_SECONDS_MAX),
            ),
            Demand::new(beat.lead_us, beat.rest.at.0, MOTION_SECONDS_MAX),
        ]);
        gap_from_us = beat.rest.at.0;
    }
    limits.push(Demand::new(gap_from_us, whole.end, ENDING_SECONDS_MAX));
    limits.retain(|limit| limit.from_us < limit.to_us);
    limits.into_iter().map(Budget::AtMost).collect()
}

/// Slows the motion before and after a beat's event, if the `brisk` pace leaves some of the line's `seconds` unused.
fn stretch(
    beat: &Beat,
    seconds: f64,
    brisk: &Pace,
    gestures: &[Gesture],
    glance_us: u64,
) -> impl Iterator<Item = Budget> {
    let [before, after] = [(beat.from, beat.event), (beat.event, beat.rest)]
        .map(|(from, to)| Demand::new(from.at.0, to.at.0, brisk.seconds_between(from.at.0, to.at.0)));
    let slowed = |half: Demand, wanted: f64| {
        let glances = half.to_us.saturating_sub(half.from_us) as f64 / glance_us as f64;
        wanted.min(SECONDS_PER_GLANCE_MAX * glances).max(half.seconds)
    };
    let share_after = after.seconds / (after.seconds + SUSPENSE * before.seconds).max(f64::EPSILON);
    let before_seconds = slowed(
        before,
        seconds - slowed(after, seconds * share_after.max(AFTER_SHARE_MIN)),
    );
    let leads_to_event = |gesture: &Gesture| gesture.precedes_step() && gesture.moment.at == beat.event.at;
    let notice_us = if gestures.iter().any(leads_to_event) {
        GESTURE_US
    } else {
        NOTICE_US
    };
    let left_seconds = seconds - before_seconds.max(notice_us as f64 / 1e6);
    let after_seconds = slowed(after, left_seconds.max(seconds * AFTER_SHARE_MIN));
    [(before, before_seconds), (after, after_seconds)]
        .into_iter()
        .filter(|(half, seconds)| *seconds > half.seconds)
        .map(|(half, seconds)| Budget::Exactly(Demand { seconds, ..half }))
}
