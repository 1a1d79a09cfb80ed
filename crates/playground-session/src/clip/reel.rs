//! The frames of a clip. The picture holds still for each caption, and the director plans the passage between two
//! captions as it does on the page.
//!
//! An example's caption describes one moment, so the picture holds still for at least half of its reading time, and
//! then the caption turns gray.

use playground_model::example::{Outline, Stop};
use playground_model::prose::Span;
use playground_model::{Staging, Subtitle};
use playground_picture::sheet::FrameLayout;
use playground_picture::{Arrangement, Still};
use playground_text::{Text, beats, problems, share as words};
use playground_view::explain::happening::Weight;
use raft_core::Instant;

use super::shots::Shot;
use super::{Checkpoint, Clip, Look, Range};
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
const SLOW_FRAME_MS: u64 = 100;
/// WeChat is reported to refuse a GIF of more than 300 frames, and dev.to refuses more than 500. Slow frames are enough
/// to keep a clip of 30 s within the first limit, and one of 50 s within the second.
const SHORT_CLIP_FRAMES_MAX: usize = 300;
const FRAMES_MAX: usize = 500;
/// A clip's length is reported in whole seconds, and varies slightly with its frame rate.
const SHORT_CLIP_MS_MAX: u64 = 31_000;
/// The minimum time for which a caption holds still.
const HOLD_MS: u64 = 500;
/// Before the loop starts over, the last frame is held this much longer, and for at least `ENDING_MS_MIN`.
const REST_MS: u64 = 1_000;
const ENDING_MS_MIN: u64 = 2_500;

/// The plan of an animation: which moment each frame shows, and for how long. It holds no pictures.
pub struct Reel {
    pub(super) still: Still,
    pub(super) has_captions: bool,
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
    pub async fn reel(&mut self, range: &Range, look: &Look, mut checkpoint: impl Checkpoint) -> Result<Reel, Text> {
        let (shots, frames) = self.plan_frames(range, look)?;
        let mut goes_on = async |done: usize| checkpoint(words::drawing(done as u64, frames.len() as u64)).await;
        if !goes_on(0).await {
            return Err(problems::cancelled());
        }
        let mut still = Still {
            is_frame: true,
            ..self.still_settings(look)
        };
        let layout = self.frame_layout(&shots, &frames, *range.end(), look, &still);
        still.size = layout.area;
        let scenes = frames.iter().map(|frame| self.ring_at(frame.position));
        let picture = still.picture_for(scenes, goes_on).await;
        still.clip_picture = Some(picture.ok_or_else(problems::cancelled)?);
        Ok(Reel {
            still,
            has_captions: look.has_captions,
            layout,
            shots,
            frames,
        })
    }

    /// The held shots, and the frames at the highest rate at which the clip can still be posted.
    pub(super) fn plan_frames(&mut self, range: &Range, look: &Look) -> Result<(Vec<Shot>, Vec<Frame>), Text> {
        // The survey rejects a range that is empty, too far ahead or too busy.
        let glance_us = self.survey(range)?.glance_us;
        let shots = self.held_shots(range, look.layers);
        let mut films = Vec::new();
        for (nth, shot) in shots.iter().enumerate() {
            let next = shots.get(nth + 1);
            let is_end = next.is_none() && shot.is_stop && shot.at_us == *range.end();
            if !is_end {
                films.push(self.film_between(shot, next, *range.end(), look));
            }
        }
        // An author's first line opens the clip better than a title over a still.
        let skips_opening = !shots[0].is_stop && (shots[0].text().is_empty() || self.is_narrated_after(&shots[0]));
        let frames_at = |frame_ms| {
            let mut frames = assemble_frames(&shots, &films, look, glance_us, frame_ms);
            if skips_opening {
                frames.remove(0);
            }
            frames
        };

        let smoothest = frames_at(FRAME_MS);
        let ms = total_ms(&smoothest);
        if ms > SECONDS_MAX * 1_000 {
            return Err(words::too_long(ms.div_ceil(1_000), SECONDS_MAX));
        }
        let frames_max = if ms <= SHORT_CLIP_MS_MAX {
            SHORT_CLIP_FRAMES_MAX
        } else {
            FRAMES_MAX
        };
        let mut by_rate = (FRAME_MS..=SLOW_FRAME_MS).step_by(10).map(frames_at);
        let frames = by_rate.find(|frames| frames.len() <= frames_max).unwrap_or(smoothest);
        Ok((shots, frames))
    }

    /// Whether the author has written a line for the way from a shot to the next stop.
    fn is_narrated_after(&self, shot: &Shot) -> bool {
        let mut stops = self.example.iter().flat_map(|example| &example.stops);
        let next = stops.find(|stop| stop.us > shot.pose.us);
        next.is_some_and(|stop| stop.outline.narration.iter().any(|line| line.us >= shot.pose.us))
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
            span: footage.moment_at(shot.at_us)..footage.moment_at(shot.at_us),
            focus: None,
            weight: Weight::TurningPoint,
            from: footage.moment_at(shot.at_us),
            onset_us: shot.at_us,
            lead_us: shot.at_us,
            event: footage.moment_at(shot.at_us),
            rest: footage.moment_at(shot.pose.us.min(footage.end_us)),
            until: footage.moment_at(shot.pose.us.min(footage.end_us)),
            outdated: None,
            decisions: Vec::new(),
        };
        let range = footage.from.at.0 + 1..=footage.end_us;
        self.main_lines(&range, ends_at_stop).iter().map(beat).collect()
    }

    /// A layout with room for every caption and subtitle.
    fn frame_layout(
        &mut self,
        shots: &[Shot],
        frames: &[Frame],
        end_us: u64,
        look: &Look,
        still: &Still,
    ) -> FrameLayout {
        let mut captions: Vec<Vec<Span>> = Vec::new();
        if look.has_captions {
            let subtitles = frames.iter().filter_map(|frame| frame.subtitle.as_ref());
            captions.extend(subtitles.map(|subtitle| vec![Span::words(subtitle.text.text(self.locale))]));
            captions.dedup();
            captions.extend(shots.iter().map(|shot| shot.caption.clone()));
        }
        FrameLayout::new(
            look.width.unwrap_or(WIDTH),
            still,
            &self.scene_at(Position::at(end_us)),
            captions.iter().map(Vec::as_slice),
        )
    }
}

pub(super) fn total_ms(frames: &[Frame]) -> u64 {
    frames.iter().map(|frame| frame.delay_ms).sum()
}

/// A frame for each shot, followed by the frames of its film. Only the last shot can lack a film.
fn assemble_frames(shots: &[Shot], films: &[Film], look: &Look, glance_us: u64, frame_ms: u64) -> Vec<Frame> {
    let mut frames = Vec::new();
    for (nth, shot) in shots.iter().enumerate() {
        let moving = films
            .get(nth)
            .map(|film| sample(film, nth, glance_us, frame_ms))
            .unwrap_or_default();
        frames.push(Frame {
            position: shot.pose,
            shot: nth,
            is_shot: true,
            subtitle: None,
            staging: Staging {
                past_focus: frames.last().and_then(|last: &Frame| last.staging.past_focus.clone()),
                ..Staging::default()
            },
            delay_ms: hold_ms(shot, look, &moving),
        });
        frames.extend(moving);
    }
    if let Some(last) = frames.last_mut() {
        last.delay_ms = ENDING_MS_MIN.max(last.delay_ms + REST_MS);
    }
    frames
}

/// The frames of a film that follows the shot with this index. While nothing changes, one frame lasts longer.
fn sample(film: &Film, shot: usize, glance_us: u64, frame_ms: u64) -> Vec<Frame> {
    let mut frames: Vec<Frame> = Vec::new();
    let mut real_us = 0;
    loop {
        let position = film.position(real_us);
        // The last frame shows the end of the film with its last line, before that line turns gray.
        let subtitle = film.subtitle(real_us.min(film.real_us().saturating_sub(1)));
        let staging = film.staging(real_us);
        let moves_us = film.position(real_us + FRAME_MS * 1_000).us.abs_diff(position.us);
        let is_slow = moves_us > 0 && (moves_us as f64) < SLOW_GLANCES_MAX * glance_us as f64;
        let delay_ms = if is_slow { SLOW_FRAME_MS } else { frame_ms };
        match frames.last_mut() {
            Some(last) if last.position == position && last.staging == staging && last.subtitle == subtitle => {
                last.delay_ms += delay_ms;
            }
            _ => frames.push(Frame {
                position,
                shot,
                is_shot: false,
                subtitle,
                staging,
                delay_ms,
            }),
        }
        if real_us >= film.real_us() {
            return frames;
        }
        real_us += delay_ms * 1_000;
    }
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
