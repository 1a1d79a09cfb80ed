//! The part of the history that the diagram shows.

/// The zoom levels: lengths of the window in cluster time.
const LENGTHS_US: [u64; 21] = [
    10_000,
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    1_000_000,
    2_000_000,
    5_000_000,
    10_000_000,
    20_000_000,
    50_000_000,
    100_000_000,
    200_000_000,
    500_000_000,
    1_000_000_000,
    2_000_000_000,
    5_000_000_000,
    10_000_000_000,
    20_000_000_000,
    50_000_000_000,
];
/// The number of zoom levels in a simulation. More would take too long to replay.
pub(crate) const ZOOM_LEVELS: usize = 12;
/// The initial zoom level, which shows a few heartbeats.
const INITIAL_ZOOM_LEVEL: usize = 4;
/// Much longer than any message's flight time.
const LONG_US: u64 = 500_000;

/// The window that the user has chosen.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Window {
    /// The index in `LENGTHS_US`.
    length: usize,
    zoom_levels: usize,
    /// The start of the window; `None` if the window follows the cursor.
    fixed_at_us: Option<u64>,
}

impl Window {
    pub(crate) fn new(zoom_levels: usize) -> Window {
        Window {
            length: INITIAL_ZOOM_LEVEL,
            zoom_levels,
            fixed_at_us: None,
        }
    }

    /// A window that can zoom out far enough to show everything, with an initial length of at least `wanted_us`.
    pub(crate) fn up_to(end_us: u64, wanted_us: u64) -> Window {
        let reaching = |us: u64| LENGTHS_US.iter().take_while(|length| **length < us).count();
        let last = reaching(end_us).min(LENGTHS_US.len() - 1);
        Window {
            length: reaching(wanted_us).min(last),
            ..Window::new(last + 1)
        }
    }

    pub(crate) fn follows(&self) -> bool {
        self.fixed_at_us.is_none()
    }

    /// Whether the window can be zoomed in, and whether it can be zoomed out.
    pub(crate) fn zooms(&self) -> [bool; 2] {
        [self.length > 0, self.length + 1 < self.zoom_levels]
    }

    pub(crate) fn longest_us(&self) -> u64 {
        LENGTHS_US[self.zoom_levels - 1]
    }

    pub(crate) fn range_us(&self, now_us: u64) -> [u64; 2] {
        let from_us = self.begins_us(now_us);
        [from_us, from_us + LENGTHS_US[self.length]]
    }

    /// Pins the start of the window, or makes the window follow the cursor if `from_us` is `None`.
    pub(crate) fn move_to(&mut self, from_us: Option<u64>) {
        self.fixed_at_us = from_us;
    }

    /// Zooms in or out around `about_us`, or around the middle of the window by default. A window that follows the
    /// cursor keeps following it unless `about_us` is given.
    pub(crate) fn zoom(&mut self, closer: bool, about_us: Option<u64>, now_us: u64) {
        let (from_us, before_us) = (self.begins_us(now_us), LENGTHS_US[self.length]);
        self.length = if closer {
            self.length.saturating_sub(1)
        } else {
            (self.length + 1).min(self.zoom_levels - 1)
        };
        if about_us.is_some() || self.fixed_at_us.is_some() {
            let kept_us = about_us.unwrap_or(from_us + before_us / 2).saturating_sub(from_us);
            let kept_us = kept_us.min(before_us);
            let new_us = kept_us * LENGTHS_US[self.length] / before_us;
            self.fixed_at_us = Some((from_us + kept_us).saturating_sub(new_us));
        }
    }

    /// Where the window begins. A window that follows the cursor jumps by half its length at a time, so that the
    /// picture stays still in between. A long window shows more of the past than of the future.
    fn begins_us(&self, now_us: u64) -> u64 {
        let half_us = LENGTHS_US[self.length] / 2;
        let before_us = if half_us < LONG_US { half_us / 2 } else { half_us };
        self.fixed_at_us
            .unwrap_or_else(|| now_us.saturating_sub(before_us) / half_us * half_us)
    }
}
