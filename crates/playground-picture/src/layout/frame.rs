//! The page layout: how the panels are arranged in the available area. All sizes are in pixels.
//!
//! The panels are the *ring* of servers, the *guide* (tabs with explanations), the log table, and the timeline, which
//! has one *lane* per server.

/// The height of one row of the log table, on the whole page.
const LOG_ROW: f64 = 41.0;
/// The height that the page needs apart from those rows; see [`Frame::has_logs`] and [`Frame::fits_logs`].
const HEIGHT_WITH_ANY_TAB: f64 = 515.0;
const HEIGHT_WITH_SHORT_TAB: f64 = 435.0;
/// The tabs are chosen for a cluster of this size, so that they stay the same when servers join or leave.
const USUAL_SERVERS: usize = 5;
/// A row's height and the remaining height when presenting, before the zoom.
const AUDIENCE_LOG_ROW: f64 = 30.0;
const AUDIENCE_HEIGHT: f64 = 440.0;

/// The height that a figure needs for both a ring and a table, and a height that is enough for any.
const FIGURE_HEIGHT_PER_ROW: f64 = 95.0;
const TALL_FIGURE_HEIGHT: f64 = 700.0;

/// The least width for a guide beside the ring: usually, and in an area that is lower than `PHONE_HEIGHT`.
const WIDE_WIDTH: f64 = 600.0;
const PHONE_WIDE_WIDTH: f64 = 560.0;
const PHONE_HEIGHT: f64 = 400.0;
/// The style sheets call anything narrower a phone.
const TABLET_WIDTH: f64 = 520.0;
const WIDTH_FOR_EDITOR: f64 = 1_200.0;

/// Full-size lanes need at least `LOW_HEIGHT`, and more if there are many servers.
const LOW_HEIGHT: f64 = 560.0;
const HEIGHT_WITHOUT_LANES: f64 = 380.0;
const HEIGHT_PER_LANE: f64 = 36.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame {
    /// Whether the guide is beside the ring rather than below it.
    pub is_wide: bool,
    /// Whether this is an upright phone.
    pub is_phone: bool,
    /// Whether the logs fit below the guide's tabs.
    pub has_logs: bool,
    /// Whether the usual cluster's logs at least fit below the first steps and the list of events, so that the logs
    /// need no tab of their own.
    pub fits_logs: bool,
    /// Whether this cluster's logs fit there, or below an example, without squeezing their rows.
    pub fits_full_rows: bool,
    /// Whether the area is so short that the lanes must be compact.
    pub is_low: bool,
    /// Whether the guide has little height: it is below the ring, or the area is short.
    pub has_small_guide: bool,
    /// Whether the editor fits beside the ring and the guide. Otherwise, it goes in a tab.
    pub has_editor_column: bool,
}

impl Frame {
    /// The frame for an area in pixels.
    pub fn of(width: f64, height: f64, servers: usize) -> Frame {
        // A phone in landscape has no room for the guide below the ring.
        let width_min = if height < PHONE_HEIGHT {
            PHONE_WIDE_WIDTH
        } else {
            WIDE_WIDTH
        };
        let is_wide = width >= width_min && width > height;
        // Room for the header, the timeline, the guide and one row per server.
        let fits = |rest: f64, rows: usize| is_wide && height >= rest + LOG_ROW * rows as f64;
        let fits_logs = fits(HEIGHT_WITH_SHORT_TAB, USUAL_SERVERS);
        Frame {
            is_wide,
            is_phone: width < TABLET_WIDTH,
            has_logs: fits_logs && fits(HEIGHT_WITH_ANY_TAB, servers),
            fits_logs,
            fits_full_rows: fits(HEIGHT_WITH_SHORT_TAB, servers),
            // In a shorter area, full-size lanes would squeeze the ring until its labels were too small.
            is_low: height < f64::max(LOW_HEIGHT, HEIGHT_WITHOUT_LANES + HEIGHT_PER_LANE * servers as f64),
            has_small_guide: !is_wide || height < LOW_HEIGHT,
            has_editor_column: is_wide && width >= WIDTH_FOR_EDITOR,
        }
    }

    /// The frame for presenting, with everything enlarged by `zoom`. There is no header, and the timeline is compact.
    pub fn for_audience(width: f64, height: f64, servers: usize, zoom: f64) -> Frame {
        let frame = Frame::of(width, height, servers);
        let fits = |rows: usize| frame.is_wide && height / zoom >= AUDIENCE_HEIGHT + AUDIENCE_LOG_ROW * rows as f64;
        Frame {
            has_logs: fits(servers.max(USUAL_SERVERS)),
            // An audience could not read squeezed rows.
            fits_logs: fits(servers.max(USUAL_SERVERS)),
            fits_full_rows: fits(servers),
            has_editor_column: false,
            ..frame
        }
    }

    /// Whether the ring and the log table can share the stage. On a phone they cannot, whichever way it is held.
    pub fn fits_two_pictures(self) -> bool {
        let is_flat = self.is_wide && self.has_small_guide;
        !self.is_phone && !is_flat
    }

    /// Whether a figure of this height has been squeezed so far that a table would leave only a tiny ring.
    pub fn squeezes_ring(height: f64, table_rows: usize) -> bool {
        height < f64::min(FIGURE_HEIGHT_PER_ROW * table_rows as f64, TALL_FIGURE_HEIGHT)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guide_is_beside_the_ring_on_laptops() {
        for (width, height) in [
            (1024.0, 640.0),
            (1280.0, 800.0),
            (1920.0, 1080.0),
            (844.0, 390.0),
            (568.0, 320.0),
        ] {
            assert!(Frame::of(width, height, 5).is_wide, "{width} x {height}");
        }
        for (width, height) in [(390.0, 844.0), (768.0, 1024.0), (320.0, 568.0)] {
            assert!(!Frame::of(width, height, 5).is_wide, "{width} x {height}");
        }
    }

    #[test]
    fn logs_get_a_panel_if_all_rows_fit() {
        assert!(Frame::of(1280.0, 720.0, 5).has_logs);
        assert!(!Frame::of(1280.0, 700.0, 5).has_logs);
        assert!(Frame::of(1366.0, 650.0, 5).fits_logs);
        assert!(!Frame::of(1280.0, 800.0, 9).has_logs);
        assert!(Frame::of(1920.0, 1080.0, 9).has_logs);
        assert!(!Frame::of(768.0, 1024.0, 5).has_logs);
    }

    #[test]
    fn logs_tab_does_not_depend_on_the_servers() {
        for servers in 1..=9 {
            assert!(Frame::of(1366.0, 650.0, servers).fits_logs);
            assert!(!Frame::of(1366.0, 600.0, servers).fits_logs);
        }
    }

    #[test]
    fn many_servers_cramp_a_low_window() {
        assert!(Frame::of(1024.0, 640.0, 9).is_low);
        assert!(!Frame::of(1024.0, 640.0, 5).is_low);
        assert!(!Frame::of(1280.0, 720.0, 9).is_low);
    }

    #[test]
    fn lecture_mode_shows_the_logs_when_there_is_room() {
        for (width, height) in [(1024.0, 768.0), (1280.0, 720.0), (1280.0, 800.0), (1920.0, 1080.0)] {
            // Enlarge 13-pixel text to 1.8% of the screen's height.
            let zoom = f64::max(height * 0.018 / 13.0, 1.0);
            assert!(
                Frame::for_audience(width, height, 5, zoom).has_logs,
                "{width} x {height}"
            );
            assert!(
                Frame::for_audience(width, height, 9, zoom).has_logs,
                "{width} x {height}"
            );
        }

        // A phone in landscape is too low, and a tablet in portrait is not wide.
        assert!(!Frame::for_audience(844.0, 390.0, 5, 1.0).has_logs);
        assert!(!Frame::for_audience(768.0, 1024.0, 5, 1.4).has_logs);
    }
}
