//! The page layout: how the panels are arranged, and how large the ring's labels must be to stay readable on any
//! screen.

use super::{RING_HEIGHT, RING_WIDTH, is_dense};

/// How the parts of a playground are arranged in its area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame {
    /// Whether the guide is beside the ring rather than below it.
    pub is_wide: bool,
    /// Whether the logs have a place of their own; otherwise a tab shows them.
    pub has_logs: bool,
    /// Whether the area is so short that the lanes must be compact.
    pub is_low: bool,
    /// Whether the editor fits beside the ring and the guide; otherwise a tab shows it.
    pub has_editor_column: bool,
}

impl Frame {
    /// The frame for an area in pixels.
    pub fn of(width: f64, height: f64, servers: usize) -> Frame {
        // A phone in landscape has no room for the guide below the ring.
        let least = if height < 400.0 { 560.0 } else { 600.0 };
        let is_wide = width >= least && width > height;
        // Room for the header, the timeline, a guide that shows all the first steps, and one row per server.
        let needed = 570.0 + 30.0 * servers as f64;
        Frame {
            is_wide,
            has_logs: is_wide && height >= needed,
            // Above a diagram of many servers, the ring's labels would be too small.
            is_low: height < f64::max(560.0, 380.0 + 36.0 * servers as f64),
            has_editor_column: is_wide && width >= 1_200.0,
        }
    }

    /// The frame for presenting, with everything enlarged by `zoom`. There is no header, and the timeline is compact.
    pub fn for_audience(width: f64, height: f64, servers: usize, zoom: f64) -> Frame {
        let frame = Frame::of(width, height, servers);
        let needed = 440.0 + 30.0 * servers as f64;
        Frame {
            has_logs: frame.is_wide && height / zoom >= needed,
            has_editor_column: false,
            ..frame
        }
    }

    /// Whether a tab shows the space-time diagram, because it would leave no room for the ring.
    pub fn has_diagram_tab(self) -> bool {
        !self.is_wide || self.is_low
    }
}

/// Which labels fit in the ring's picture, besides names and roles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum RingRoom {
    /// Nothing else.
    Names,
    /// One line below each server.
    Lines,
    /// All of a server's labels.
    #[default]
    All,
}

/// Sizes of text and messages, in units of the ring's picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RingText {
    /// Names and roles of servers.
    pub name: f64,
    /// The lines below the names.
    pub line: f64,
    /// Terms, inside the servers.
    pub term: f64,
    /// Client names and other small labels.
    pub small: f64,
    /// The scale factor for messages.
    pub message: f64,
    /// Which labels fit in the picture.
    pub room: RingRoom,
}

impl RingText {
    /// The sizes for a picture of `servers` servers in an area in pixels.
    pub fn of(width: f64, height: f64, servers: usize) -> RingText {
        let scale = f64::min(width / RING_WIDTH, height / RING_HEIGHT).max(0.1);
        let room = match scale {
            ..0.6 => RingRoom::Names,
            ..0.95 if is_dense(servers) => RingRoom::Names,
            ..0.71 => RingRoom::Lines,
            _ => RingRoom::All,
        };
        let is_small = room < RingRoom::All;
        // A single server has no neighbors whose labels could be in the way.
        let room_factor = if servers == 1 { 2.0 } else { 1.0 };
        // Not `clamp`: its panic message would bring float formatting into the page.
        let size = |least_px: f64, usual: f64, most: f64| (least_px / scale).max(usual).min(most * room_factor);
        RingText {
            // Roles are a little smaller. In a dense ring they are below the names, where there is little room.
            name: match room {
                RingRoom::Names if is_dense(servers) => size(15.0, 17.0, 23.3),
                RingRoom::All => size(16.0, 17.0, 27.0),
                _ => size(14.0, 17.0, 27.0),
            },
            line: size(if is_small { 13.0 } else { 14.2 }, 14.2, 23.0),
            term: size(16.0, 22.0, 30.0) * room_factor,
            small: size(if is_small { 13.0 } else { 14.0 }, 14.0, 20.0),
            message: (0.95 / scale).clamp(1.0, 1.7),
            room,
        }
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
        assert!(!Frame::of(1280.0, 800.0, 9).has_logs);
        assert!(Frame::of(1920.0, 1080.0, 9).has_logs);
        assert!(!Frame::of(768.0, 1024.0, 5).has_logs);
    }

    #[test]
    fn diagram_of_many_servers_has_a_tab_in_a_low_window() {
        assert!(Frame::of(1024.0, 640.0, 9).has_diagram_tab());
        assert!(!Frame::of(1024.0, 640.0, 5).has_diagram_tab());
        assert!(!Frame::of(1280.0, 720.0, 9).has_diagram_tab());
    }

    #[test]
    fn lecture_mode_shows_the_logs_when_there_is_room() {
        for (width, height) in [(1024.0, 768.0), (1280.0, 720.0), (1280.0, 800.0), (1920.0, 1080.0)] {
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
        assert!(!Frame::for_audience(844.0, 390.0, 5, 1.0).has_logs);
        assert!(!Frame::for_audience(768.0, 1024.0, 5, 1.4).has_logs);
    }

    #[test]
    fn ring_labels_are_at_least_14_px_on_a_laptop() {
        // The space left by the header, buttons and timeline in a 1280 x 800 window, without and with the diagram.
        for (servers, height) in [(5, 560.0), (5, 406.0), (9, 364.0)] {
            let text = RingText::of(632.0, height, servers);
            let scale = f64::min(632.0 / RING_WIDTH, height / RING_HEIGHT);
            let role = text.name - 1.5;
            let words = match text.room {
                RingRoom::Names => vec![text.name, role],
                _ => vec![text.name, role, text.line, text.small],
            };
            for size in words {
                assert!(size * scale >= 13.99, "{servers} servers: {text:?}");
            }
        }
    }
}
