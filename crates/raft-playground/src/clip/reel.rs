//! The frames of a clip. The picture holds still for each caption, and the director plans the passage between two
//! captions as it does on the page.

use playground_model::example::{Outline, Stop};
use playground_model::prose::Span;
use playground_model::{Staging, Subtitle};
use playground_picture::Arrangement;
use playground_picture::sheet::FrameLayout;
use playground_text::{Text, beats, share as words};
use playground_view::explain::happening::Weight;
use raft_core::Instant;

use super::shots::Shot;
use super::{Clip, Look, Range};
use crate::director::beats::{Beat, of_passage};
use crate::director::{Film, Footage, Position, reading_us, tell};
use crate::session::Moment;

/// The maximum length of a clip.
pub const SECONDS_MAX: u64 = 120;
/// The default width in pixels.
const WIDTH: f64 = 640.0;
/// Twenty frames a second. GIF delays are in hundredths of a second.
const FRAME_MS: u64 = 50;
/// Slow motion needs only half as many. It covers less than this share of a message's flight in a frame.
const SLOW_GLANCES_MAX: f64 = 0.06;
/// The minimum time for which a caption holds still. The last frame is held for an extra `REST_MS`.
const HOLD_MS: u64 = 500;
const REST_MS: u64 = 2_500;

/// The plan of an animation: which moment each frame shows, and for how long. It holds no pictures.
pub struct Reel {
    pub(super) look: Look,
    pub(super) layout: FrameLayout,
    pub(super) shots: Vec<Shot>,
    pub(super) frames: Vec<Frame>,
}

pub(super) struct Frame {
    pub(super) position: Position,
    /// The index of the latest shot. Its caption is shown until there is a subtitle.
    pub(super) shot: usize,
    /// Whether this is the frame that holds still for that shot.
    pub(super) is_shot: bool,
    pub(super) subtitle: Option<Subtitle>,
    pub(super) staging: Staging,
    delay_ms: u64,
}

impl Reel {
    /// The width and height in pixels.
    pub fn size(&self) -> (f64, f64) {
        self.layout.pixels()
    }

    /// How long each frame is shown.
    pub fn delays_ms(&self) -> impl Iterator<Item = u64> {
        self.frames.iter().map(|frame| frame.delay_ms)
    }
}

impl Clip {
    /// Plans the frames of a clip.
    pub fn reel(&mut self, range: &Range, look: &Look) -> Result<Reel, Text> {
        // The survey rejects a range that is empty, too far ahead or too busy.
        let glance_us = self.survey(range)?.glance_us;
        let shots = self.held_shots(range, look.layers);
        let mut frames = Vec::new();
        for (nth, shot) in shots.iter().enumerate() {
            let next = shots.get(nth + 1);
            let is_end = next.is_none() && shot.is_stop && shot.at_us == *range.end();
            let film = if is_end {
                None
            } else {
                Some(self.film_between(shot, next, *range.end(), look))
            };
            let moving = film.map(|film| sample(&film, nth, glance_us)).unwrap_or_default();
            frames.push(Frame {
                position: shot.pose,
                shot: nth,
                is_shot: true,
                subtitle: None,
                staging: Staging::default(),
                delay_ms: hold_ms(shot, look, &moving),
            });
            frames.extend(moving);
        }
        if let Some(last) = frames.last_mut() {
            last.delay_ms += REST_MS;
        }

        let seconds = frames.iter().map(|frame| frame.delay_ms).sum::<u64>().div_ceil(1_000);
        if seconds > SECONDS_MAX {
            return Err(words::too_long(seconds, SECONDS_MAX));
        }
        Ok(Reel {
            layout: self.frame_layout(&shots, &frames, *range.end(), look),
            look: look.clone(),
            shots,
            frames,
        })
    }

    /// The way from a shot to the next one, or else to the time `end_us`.
    fn film_between(&mut self, shot: &Shot, next: Option<&Shot>, end_us: u64, look: &Look) -> Film {
        let to = next.map_or(Position::at(end_us), |next| next.pose);
        self.player.go_to_position(shot.pose);
        let footage = self.player.look_ahead(to.us);
        let stop = match to.step {
            Some(step) => Moment {
                step,
                at: Instant(to.us),
            },
            None => footage.moment_at(to.us),
        };

        // A table shows no messages, so the film does not wait for them.
        let layers = match look.arrangement {
            Arrangement::LogsOnly => look.layers.without_messages(),
            _ => look.layers,
        };
        let mut beats = if self.shown_scene.trace.is_some() {
            self.beats_of_trace(&footage, next.is_some())
        } else {
            let no_outline = Outline::default();
            let mut stops = self.example.iter().flat_map(|example| example.stops.iter().enumerate());
            let is_ahead = |&(nth, ahead): &(usize, &Stop)| Some(nth) > shot.example_stop && ahead.moment() >= stop;
            let outline = stops.find(is_ahead).map_or(&no_outline, |(_, ahead)| &ahead.outline);
            of_passage(&footage, outline, stop, layers, self.locale)
        };
        if !look.has_captions {
            for beat in &mut beats {
                beat.text = beats::verbatim("");
            }
        }
        tell(&footage, &beats, stop, layers, self.locale)
    }

    /// A trace has no happenings, so its lines come from its story.
    fn beats_of_trace(&mut self, footage: &Footage, ends_at_stop: bool) -> Vec<Beat> {
        let beat = |shot: &Shot| Beat {
            text: beats::verbatim(&shot.text()),
            focus: None,
            weight: Weight::TurningPoint,
            from: footage.moment_at(shot.at_us),
            lead_us: shot.at_us,
            event: footage.moment_at(shot.at_us),
            rest: footage.moment_at(shot.pose.us.min(footage.end_us)),
            outdated: None,
        };
        let range = footage.from.at.0 + 1..=footage.end_us;
        self.main_lines(&range, ends_at_stop).iter().map(beat).collect()
    }

    /// A layout with room for every caption and subtitle.
    fn frame_layout(&mut self, shots: &[Shot], frames: &[Frame], end_us: u64, look: &Look) -> FrameLayout {
        let mut captions: Vec<Vec<Span>> = Vec::new();
        if look.has_captions {
            let subtitles = frames.iter().filter_map(|frame| frame.subtitle.as_ref());
            captions.extend(subtitles.map(|subtitle| vec![Span::words(subtitle.text.text(self.locale))]));
            captions.dedup();
            captions.extend(shots.iter().map(|shot| shot.caption.clone()));
        }
        FrameLayout::new(
            look.width.unwrap_or(WIDTH),
            look.arrangement,
            look.layers,
            self.scene_at(Position::at(end_us)).seats(),
            captions.iter().map(Vec::as_slice),
        )
    }
}

/// The frames of a film that follows the shot with this index. While nothing changes, one frame lasts longer.
fn sample(film: &Film, shot: usize, glance_us: u64) -> Vec<Frame> {
    let mut frames: Vec<Frame> = Vec::new();
    let frame_us = FRAME_MS * 1_000;
    for nth in 0..=film.real_us().div_ceil(frame_us) {
        // The last frame shows the end of the film with its last line, before that line turns gray.
        let real_us = nth * frame_us;
        let position = film.position(real_us);
        let subtitle = film.subtitle(real_us.min(film.real_us().saturating_sub(1)));
        let staging = film.staging(real_us);
        let can_stay = |last: &Frame| {
            let is_still = last.position == position && last.staging == staging;
            let is_slow = (position.us.abs_diff(last.position.us) as f64) < SLOW_GLANCES_MAX * glance_us as f64;
            last.subtitle == subtitle
                && (is_still || (is_slow && last.delay_ms == FRAME_MS && real_us < film.real_us()))
        };
        match frames.last_mut() {
            Some(last) if can_stay(last) => last.delay_ms += FRAME_MS,
            _ => frames.push(Frame {
                position,
                shot,
                is_shot: false,
                subtitle,
                staging,
                delay_ms: FRAME_MS,
            }),
        }
    }
    frames
}

/// How long the picture holds still for a shot. Up to half of its caption can be read during the frames that follow.
fn hold_ms(shot: &Shot, look: &Look, following: &[Frame]) -> u64 {
    let reading_ms = if look.has_captions {
        reading_us(&shot.text()) / 1_000
    } else {
        0
    };
    let still_shown = following.iter().take_while(|frame| frame.subtitle.is_none());
    let still_shown_ms = still_shown.map(|frame| frame.delay_ms).sum();
    reading_ms
        .saturating_sub(still_shown_ms)
        .max(reading_ms / 2)
        .max(HOLD_MS)
}
