//! The frames of a clip: slow while messages carry news, fast while the cluster waits, and still while a caption is read.

use playground_text::{Text, share as words};

use super::Look;
use super::motion::Motion;
use super::steps::Step;
use crate::picture::sheet::FrameLayout;
use crate::session::Position;

/// The longest clip.
pub const SECONDS_MAX: u64 = 120;
/// Twenty frames a second. A GIF counts in hundredths.
const FRAME_MS: u64 = 50;
/// The number of frames in which a message crosses the ring.
const FLIGHT_FRAMES: u64 = 14;
/// A wait passes at least this many times faster, and takes at most this many frames.
const WAIT_SPEEDUP: u64 = 4;
const WAIT_FRAMES_MAX: u64 = 20;
/// The most frames between two captions.
const STRETCH_FRAMES_MAX: usize = 160;
/// How long a step stays still at least, and how much longer the last frame stays.
const HOLD_MS: u64 = 500;
const REST_MS: u64 = 2_500;

pub struct Film {
    pub(super) look: Look,
    pub(super) layout: FrameLayout,
    steps: Vec<Step>,
    frames: Vec<Frame>,
}

#[derive(Clone, Copy)]
struct Frame {
    position: Position,
    /// The index of the step whose caption is shown.
    step: usize,
    delay_ms: u64,
}

impl Film {
    /// `steps` is not empty, and `servers` is their number at the end.
    pub(super) fn new(
        steps: Vec<Step>,
        end_us: u64,
        motion: &Motion,
        look: Look,
        servers: usize,
    ) -> Result<Film, Text> {
        let mut frames = Vec::new();
        for (nth, step) in steps.iter().enumerate() {
            let frame = |position, delay_ms| Frame {
                position,
                step: nth,
                delay_ms,
            };
            let moving = |from, to| {
                times(from, to, step.at_us, motion)
                    .into_iter()
                    .map(|us| frame(Position::at(us), FRAME_MS))
            };
            let next = steps.get(nth + 1);
            let before: Vec<Frame> = moving(step.at_us, step.pose.us).collect();
            let mut after: Vec<Frame> = moving(step.pose.us, next.map_or(end_us, |next| next.at_us))
                .skip(1)
                .collect();
            if next.is_none() && end_us > step.pose.us {
                after.push(frame(Position::at(end_us), FRAME_MS));
            }
            let reading_ms = if look.has_captions { reading_ms(&step.text) } else { 0 };
            let moving_ms = (before.len() + after.len()) as u64 * FRAME_MS;
            // A line of the story can be read on the move. At least half of a stop's caption is read beside its own picture.
            let hold_ms = if step.is_stop { reading_ms / 2 } else { 0 };
            frames.extend(before);
            frames.push(frame(
                step.pose,
                reading_ms.saturating_sub(moving_ms).max(hold_ms).max(HOLD_MS),
            ));
            frames.extend(after);
        }
        if let Some(last) = frames.last_mut() {
            last.delay_ms += REST_MS;
        }
        let seconds = frames.iter().map(|frame| frame.delay_ms).sum::<u64>().div_ceil(1_000);
        if seconds > SECONDS_MAX {
            return Err(words::too_long(seconds, SECONDS_MAX));
        }
        let captions = steps.iter().map(|step| &*step.text).filter(|_| look.has_captions);
        Ok(Film {
            layout: FrameLayout::new(look.width, look.arrangement, look.layers, servers, captions),
            look,
            steps,
            frames,
        })
    }

    /// The width and height in pixels.
    pub fn size(&self) -> (f64, f64) {
        self.layout.pixels()
    }

    /// How long each frame stays.
    pub fn delays_ms(&self) -> impl Iterator<Item = u64> {
        self.frames.iter().map(|frame| frame.delay_ms)
    }

    pub(super) fn area(&self) -> (f64, f64) {
        self.layout.area
    }

    /// A frame's moment, its step, and whether the cluster has moved on from what the step's caption describes.
    pub(super) fn frame(&self, nth: usize) -> Option<(Position, &Step, bool)> {
        let frame = self.frames.get(nth)?;
        let step = &self.steps[frame.step];
        Some((frame.position, step, step.is_stop && frame.position != step.pose))
    }
}

/// The times of the frames from `from` to just before `to`. The effect of the step at `step_us` is worth watching too.
fn times(from: u64, to: u64, step_us: u64, motion: &Motion) -> Vec<u64> {
    let slow_us = (motion.flight_us / FLIGHT_FRAMES).max(1);
    let (mut times, mut us) = (Vec::new(), from);
    while us < to {
        let flight_us = motion.flight_at(us).or((us < step_us + motion.flight_us).then_some(0));
        if let Some(flight_us) = flight_us {
            times.push(us);
            us += (flight_us / FLIGHT_FRAMES).max(slow_us);
        } else {
            let wait_us = motion.next_flight_us(us).unwrap_or(to).min(to) - us;
            let count = (wait_us / (WAIT_SPEEDUP * slow_us)).clamp(1, WAIT_FRAMES_MAX);
            times.extend((0..count).map(|nth| us + wait_us * nth / count));
            us += wait_us;
        }
    }
    let every = times.len().div_ceil(STRETCH_FRAMES_MAX).max(1);
    times.into_iter().step_by(every).collect()
}

/// About 220 English words or 350 Chinese characters a minute, after a moment to find the caption.
fn reading_ms(text: &str) -> u64 {
    let letter_ms = |letter: char| if letter >= '\u{2e80}' { 170 } else { 50 };
    700 + text.chars().map(letter_ms).sum::<u64>()
}
