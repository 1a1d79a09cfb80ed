//! Caches scenes, and decides how often the text panels are updated.
//!
//! While the session plays, the ring and its messages are updated with every event. The logs, the story and the lanes
//! are updated at most four times a second, because nobody reads faster, and less often on slow machines, where the
//! animation has priority.

use std::rc::Rc;

use playground_model::Scene;
use playground_view::{SceneBuilder, SessionView};

use super::playhead::Playhead;

/// The shortest time between two updates of the text panels, in real time.
const INTERVAL_US_MIN: u64 = 250_000;
/// With more messages in flight than this, the panels change too fast to follow, so the interval is tripled.
const CROWDED_MESSAGES: usize = 30;
/// The longest time between two updates.
const INTERVAL_US_MAX: u64 = 3_000_000;
/// Within these limits, the interval is this many times as long as an update takes.
const INTERVAL_PER_UPDATE_COST: u64 = 10;
/// An update is drawn over this many frames; see [`DrawScheduler`](playground_view::DrawScheduler).
const DRAW_FRAMES: u32 = 6;
/// The assumed minimum for the time between frames.
const FRAME_US_MIN: u64 = 8_000;

/// The latest scenes, and measurements of how long frames take. All times are real time.
#[derive(Debug)]
pub(crate) struct SceneCache {
    builder: SceneBuilder,
    /// The complete scene; `None` after a change.
    complete: Option<Rc<Scene>>,
    /// A scene in which only the ring is up to date; `None` after a change.
    ring_only: Option<Rc<Scene>>,
    /// The time since the last complete scene.
    age_us: u64,
    /// The time after which the next complete scene is due.
    interval_us: u64,
    /// How many of the next frames may still be slow because of the last update.
    draw_frames_left: u32,
    /// The total time of those frames so far.
    draw_us: u64,
    /// The average time of all other frames.
    baseline_us: u64,
    /// Whether a frame has counted toward the baseline since the last update.
    has_baseline: bool,
}

impl Default for SceneCache {
    fn default() -> SceneCache {
        SceneCache {
            builder: SceneBuilder::default(),
            complete: None,
            ring_only: None,
            age_us: 0,
            interval_us: INTERVAL_US_MIN,
            draw_frames_left: 0,
            draw_us: 0,
            baseline_us: FRAME_US_MIN,
            has_baseline: false,
        }
    }
}

impl SceneCache {
    pub(crate) fn complete(&self) -> Option<Rc<Scene>> {
        self.complete.clone()
    }

    /// Any scene whose ring is up to date.
    pub(crate) fn ring(&self) -> Option<Rc<Scene>> {
        self.complete().or_else(|| self.ring_only.clone())
    }

    pub(crate) fn build(&mut self, playhead: &Playhead, view: &SessionView) -> Rc<Scene> {
        let scene = self.builder.build(playhead.timeline(), playhead.narrator(), view);
        if view.ring_only {
            self.ring_only = Some(scene.clone());
        } else {
            self.complete = Some(scene.clone());
            self.age_us = 0;
            self.draw_frames_left = DRAW_FRAMES;
            self.draw_us = 0;
            self.has_baseline = false;
        }
        scene
    }

    /// Whether the next scene during playback should be a complete one.
    pub(crate) fn is_update_due(&self) -> bool {
        let is_crowded = self.builder.last().messages.len() > CROWDED_MESSAGES;
        let interval_us = self.interval_us.max(if is_crowded { 3 * INTERVAL_US_MIN } else { 0 });
        // Between two updates there must be a normal frame to compare with.
        self.has_baseline && self.age_us >= interval_us
    }

    /// Call this after a user's action, so that the next scene is complete.
    pub(crate) fn invalidate_all(&mut self) {
        self.invalidate();
        self.age_us = INTERVAL_US_MAX;
    }

    /// Call this when event and message IDs may have changed their meaning.
    pub(crate) fn history_changed(&mut self) {
        self.builder.mark_history_changed();
    }

    /// Call this after each frame of playback. `has_changed` says whether the frame changed anything but the time.
    pub(crate) fn end_frame(&mut self, elapsed_us: u64, has_changed: bool) {
        self.adapt_interval(elapsed_us);
        if has_changed {
            self.invalidate();
        }
    }

    fn invalidate(&mut self) {
        self.complete = None;
        self.ring_only = None;
    }

    /// Measures what an update costs, which is how much longer the frames after it take than normal frames, and sets
    /// the interval to a multiple of that.
    ///
    /// If a normal frame takes 16 ms and the six frames after an update take 146 ms, the update has cost 50 ms, and the
    /// interval becomes 500 ms.
    fn adapt_interval(&mut self, elapsed_us: u64) {
        self.age_us += elapsed_us;
        if self.draw_frames_left == 0 {
            // Limits the influence of a single slow frame.
            let capped_us = elapsed_us.min(2 * self.baseline_us.max(FRAME_US_MIN));
            // A moving average, in which the new frame counts for a quarter.
            self.baseline_us = (3 * self.baseline_us + capped_us) / 4;
            self.has_baseline = true;
            return;
        }

        self.draw_frames_left -= 1;
        self.draw_us += elapsed_us;
        if self.draw_frames_left == 0 {
            let baseline_us = u64::from(DRAW_FRAMES) * self.baseline_us;
            let interval_us = self
                .draw_us
                .saturating_sub(baseline_us)
                .saturating_mul(INTERVAL_PER_UPDATE_COST);
            self.interval_us = interval_us.clamp(INTERVAL_US_MIN, INTERVAL_US_MAX);
        }
    }
}
