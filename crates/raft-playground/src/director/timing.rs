//! Times a passage: what a line is about plays slowly, and what has no line passes quickly.

use std::ops::Range;

use playground_model::Layers;
use playground_text::Locale;
use playground_view::explain::happening::Weight;
use raft_sim::Moment;

use super::attention::{Attention, FLIGHT_SECONDS};
use super::beats::{self, Beat};
use super::cue::Footage;
use super::film::Film;
use super::pace::{Demand, Pace};

/// The longest that a passage may take, unless the author's own lines need more.
const PASSAGE_US_MAX: u64 = 25_000_000;
/// The longest that the motion under a line may take, and the motion between two lines, in seconds. Each row is tried
/// in turn, until the passage is short enough.
const MOTION_SECONDS_MAX: [(f64, f64); 4] = [(3.5, 2.8), (3.0, 1.8), (2.0, 1.1), (1.2, 0.6)];

/// The motion before the first line gets this share of the time between two lines.
const OPENING_SHARE: f64 = 0.6;

pub(crate) fn tell(footage: &Footage, beats: &[Beat], stop: Moment, layers: Layers, locale: Locale) -> Film {
    let (from_us, to_us) = (footage.from.at.0, stop.at.0);
    let poses = beats::poses(footage, stop);
    let watched: Vec<Range<u64>> = beats.iter().map(|beat| beat.from.at.0..beat.rest.at.0).collect();

    let mut demands = Attention::until_stop(footage, layers, &watched).demands_until_stop(from_us, to_us);
    let halves = beats
        .iter()
        .flat_map(|beat| [(beat.from, beat.event), (beat.event, beat.rest)]);
    demands.extend(halves.map(|(from, to)| slow_motion(from.at.0, to.at.0, footage.glance_us)));
    let stills = beats
        .iter()
        .flat_map(|beat| [beat.from, beat.rest])
        .chain(poses.iter().copied());
    let brakes: Vec<Demand> = stills
        .map(|moment| Demand::brake(moment.at.0, footage.glance_us))
        .collect();

    let mut film = Film::default();
    for seconds_max in MOTION_SECONDS_MAX {
        let pace = Pace::within(
            &demands,
            &brakes,
            from_us,
            to_us,
            &limits(from_us..to_us, &watched, seconds_max),
        );
        film = Film::of_passage(pace, beats, &poses, stop, locale);
        if film.real_us() <= PASSAGE_US_MAX {
            return film;
        }
    }

    // Speeding up and braking between the lines take time too, so a line has to go. The last one is the outcome.
    let expendable = (0..beats.len().saturating_sub(1)).filter(|&nth| beats[nth].weight < Weight::Essential);
    let Some(lightest) = expendable.rev().min_by_key(|&nth| beats[nth].weight) else {
        return film;
    };
    let mut fewer = beats.to_vec();
    fewer.remove(lightest);
    tell(footage, &fewer, stop, layers, locale)
}

/// Makes a stretch slow enough to watch, even if only a heartbeat, a retry or a timer moves.
fn slow_motion(from_us: u64, to_us: u64, glance_us: u64) -> Demand {
    let glances = to_us.saturating_sub(from_us) as f64 / glance_us as f64;
    Demand {
        from_us,
        to_us,
        seconds: FLIGHT_SECONDS * glances.min(1.0),
    }
}

/// Divides a time into the `watched` stretches and the gaps between them, each with the most that it may take.
fn limits(whole: Range<u64>, watched: &[Range<u64>], (watched_seconds, gap_seconds): (f64, f64)) -> Vec<Demand> {
    let limit = |from_us, to_us, seconds| Demand {
        from_us,
        to_us,
        seconds,
    };
    let mut limits = Vec::new();
    let mut gap_from_us = whole.start;
    for stretch in watched {
        // Before the first line, there is nothing to read.
        let share = if limits.is_empty() { OPENING_SHARE } else { 1.0 };
        limits.push(limit(gap_from_us, stretch.start, gap_seconds * share));
        limits.push(limit(stretch.start, stretch.end, watched_seconds));
        gap_from_us = stretch.end;
    }
    limits.push(limit(gap_from_us, whole.end, gap_seconds));
    limits.retain(|limit| limit.from_us < limit.to_us);
    limits
}
