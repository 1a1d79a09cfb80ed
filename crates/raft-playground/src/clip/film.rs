//! The frames of a clip. They follow the director's pace, and hold still for captions.
//!
//! Each shot contributes three runs of frames: moving ones up to its pose, one long frame at the pose, and moving ones
//! up to the next shot. Moving frames are equally long, so the cluster time between them sets the speed.

use playground_picture::sheet::FrameLayout;
use playground_text::{Text, share as words};

use super::Look;
use super::shots::Shot;
use crate::director::{Footage, pace_to_stop};
use crate::session::Position;

/// The maximum length of a clip.
pub const SECONDS_MAX: u64 = 120;
/// The default width in pixels.
const WIDTH: f64 = 640.0;
/// Twenty frames a second. GIF delays are in hundredths of a second.
const FRAME_MS: u64 = 50;
/// The longest time between two captions.
const STRETCH_SECONDS_MAX: f64 = 8.0;
/// The minimum time for which a shot holds still. The last frame is held for an extra `REST_MS`.
const HOLD_MS: u64 = 500;
const REST_MS: u64 = 2_500;

/// The plan of an animation: which moment each frame shows, and for how long. It holds no pictures.
pub struct Film {
    pub(super) look: Look,
    pub(super) layout: FrameLayout,
    shots: Vec<Shot>,
    frames: Vec<Frame>,
}

#[derive(Clone, Copy)]
struct Frame {
    position: Position,
    /// The index of the shot whose caption is shown.
    shot: usize,
    delay_ms: u64,
}

/// What one frame shows.
pub(super) struct FrameContent<'a> {
    pub(super) position: Position,
    pub(super) shot: &'a Shot,
    /// Whether the cluster has moved on from what the shot's caption describes.
    pub(super) is_past: bool,
}

impl Film {
    /// `shots` must not be empty. `servers` is the number of servers at the end of the clip.
    pub(super) fn new(
        shots: Vec<Shot>,
        end_us: u64,
        footage: &Footage,
        look: Look,
        servers: usize,
    ) -> Result<Film, Text> {
        let frames = plan_frames(&shots, end_us, footage, &look);
        let seconds = frames.iter().map(|frame| frame.delay_ms).sum::<u64>().div_ceil(1_000);
        if seconds > SECONDS_MAX {
            return Err(words::too_long(seconds, SECONDS_MAX));
        }

        let captioned = if look.has_captions { &shots[..] } else { &[] };
        let captions = captioned.iter().map(|shot| &*shot.caption);
        Ok(Film {
            layout: FrameLayout::new(
                look.width.unwrap_or(WIDTH),
                look.arrangement,
                look.layers,
                servers,
                captions,
            ),
            look,
            shots,
            frames,
        })
    }

    /// The width and height in pixels.
    pub fn size(&self) -> (f64, f64) {
        self.layout.pixels()
    }

    /// How long each frame is shown.
    pub fn delays_ms(&self) -> impl Iterator<Item = u64> {
        self.frames.iter().map(|frame| frame.delay_ms)
    }

    pub(super) fn area(&self) -> (f64, f64) {
        self.layout.area
    }

    pub(super) fn frame(&self, nth: usize) -> Option<FrameContent<'_>> {
        let frame = self.frames.get(nth)?;
        let shot = &self.shots[frame.shot];
        Some(FrameContent {
            position: frame.position,
            shot,
            is_past: shot.is_stop && frame.position != shot.pose,
        })
    }
}

fn plan_frames(shots: &[Shot], end_us: u64, footage: &Footage, look: &Look) -> Vec<Frame> {
    let mut frames = Vec::new();
    for (nth, shot) in shots.iter().enumerate() {
        let frame = |position, delay_ms| Frame {
            position,
            shot: nth,
            delay_ms,
        };

        let next = shots.get(nth + 1);
        let times = frame_times(shot.at_us, next.map_or(end_us, |next| next.at_us), footage, look);
        let moving = times
            .into_iter()
            .filter(|&us| us != shot.pose.us)
            .map(|us| frame(Position::at(us), FRAME_MS));
        let (before, mut after): (Vec<Frame>, Vec<Frame>) = moving.partition(|frame| frame.position.us < shot.pose.us);
        if next.is_none() && end_us > shot.pose.us {
            after.push(frame(Position::at(end_us), FRAME_MS));
        }

        let moving_ms = (before.len() + after.len()) as u64 * FRAME_MS;
        frames.extend(before);
        frames.push(frame(shot.pose, hold_ms(shot, look, moving_ms)));
        frames.extend(after);
    }
    if let Some(last) = frames.last_mut() {
        last.delay_ms += REST_MS;
    }

    frames
}

/// How long the picture holds still at a shot's pose, if the shot's moving frames take `moving_ms`.
fn hold_ms(shot: &Shot, look: &Look, moving_ms: u64) -> u64 {
    let reading_ms = if look.has_captions { reading_ms(&shot.text()) } else { 0 };
    // A story line can be read while the picture moves. For a stop, the picture holds still for at least half of the
    // reading time.
    let hold_ms_min = if shot.is_stop { reading_ms / 2 } else { 0 };
    reading_ms.saturating_sub(moving_ms).max(hold_ms_min).max(HOLD_MS)
}

/// The frame times from `from_us` until just before `to_us`.
fn frame_times(from_us: u64, to_us: u64, footage: &Footage, look: &Look) -> Vec<u64> {
    let pace = pace_to_stop(
        &footage.between(from_us, to_us),
        look.layers,
        from_us,
        to_us,
        STRETCH_SECONDS_MAX,
    );
    let real_times = (0..pace.real_us()).step_by(FRAME_MS as usize * 1_000);
    let mut times: Vec<u64> = real_times
        .map(|us| pace.cluster_us(us))
        .filter(|&us| us < to_us)
        .collect();
    times.dedup();
    times
}

/// The time needed to read a caption: a moment to find it, then about 220 English words or 350 Chinese characters a
/// minute.
fn reading_ms(text: &str) -> u64 {
    const FINDING_MS: u64 = 700;
    const LETTER_MS: u64 = 50;
    const CJK_CHARACTER_MS: u64 = 170;
    const FIRST_CJK: char = '\u{2e80}';
    let letter_ms = |letter: char| {
        if letter >= FIRST_CJK {
            CJK_CHARACTER_MS
        } else {
            LETTER_MS
        }
    };
    FINDING_MS + text.chars().map(letter_ms).sum::<u64>()
}
