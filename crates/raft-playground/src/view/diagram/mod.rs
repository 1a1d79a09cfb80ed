//! The space-time diagram: servers as lines, messages as arrows, other events as points, in a window of time.
//!
//! A second cursor replays only the part of the history that is in the window. If there are too many messages to tell
//! apart, some are left out.

mod events;
mod thinning;
mod window;

use std::collections::BTreeMap;

use raft_core::Instant;
use raft_sim::{Cursor, EventId, Timeline};

use self::events::record_event;
pub(crate) use self::thinning::{thin_out, thin_out_points};
pub(crate) use self::window::{Window, ZOOM_LEVELS};
use crate::model::Lane;
use crate::model::diagram::{Arrow, Diagram, DiagramRow, Point, VisibleStretch};

/// Messages sent this long before the window may arrive in it.
const BEFORE_US: u64 = 200_000;
/// The maximum number of causes that are highlighted.
const CAUSES_MAX: usize = 200;

/// The window that the user has chosen, and what has been replayed for it.
#[derive(Debug)]
pub(crate) struct DiagramView {
    pub(crate) window: Window,
    replay_cursor: Option<Cursor>,
    /// The time from which `arrows` and `points` are complete.
    since_us: u64,
    arrows: BTreeMap<u64, Arrow>,
    points: Vec<Point>,
    /// The selected event and its causes.
    causes: (u64, Vec<u64>),
}

impl DiagramView {
    pub(crate) fn new() -> DiagramView {
        DiagramView {
            window: Window::new(ZOOM_LEVELS),
            replay_cursor: None,
            since_us: 0,
            arrows: BTreeMap::new(),
            points: Vec::new(),
            causes: (0, Vec::new()),
        }
    }

    /// Must be called when the history has changed.
    pub(crate) fn invalidate(&mut self) {
        self.replay_cursor = None;
        self.causes = (0, Vec::new());
    }

    pub(crate) fn diagram(&mut self, timeline: &Timeline, lanes: &[Lane], selected: Option<u64>) -> Diagram {
        let [from_us, to_us] = self.window.range_us(timeline.world().now().0);
        self.replay(timeline, from_us, to_us);
        self.find_causes(timeline, selected.unwrap_or(0));
        let (_, causes) = &self.causes;
        let is_cause = |event: u64| causes.contains(&event);
        let in_window = |arrow: &&Arrow| arrow.end_us >= from_us && arrow.sent_us <= to_us;
        let mut arrows: Vec<Arrow> = self.arrows.values().filter(in_window).cloned().collect();
        for arrow in &mut arrows {
            arrow.is_highlighted = is_cause(arrow.event) || arrow.ended_by.is_some_and(is_cause);
        }
        let all = arrows.len();
        thin_out(&mut arrows, from_us, to_us);
        let in_window = |point: &&Point| (from_us..=to_us).contains(&point.at_us);
        let mut points: Vec<Point> = self.points.iter().filter(in_window).cloned().collect();
        for point in &mut points {
            point.is_highlighted = is_cause(point.event);
        }
        let all = all + points.len();
        thin_out_points(&mut points, from_us, to_us);
        Diagram {
            from_us,
            to_us,
            follows: self.window.follows(),
            zooms: self.window.zooms(),
            rows: lanes.iter().map(|lane| row(lane, from_us, to_us)).collect(),
            hidden: (all - arrows.len() - points.len()) as u64,
            arrows: arrows.into(),
            points: points.into(),
        }
    }

    /// Replays any part of the window that has not been replayed yet.
    fn replay(&mut self, timeline: &Timeline, from_us: u64, to_us: u64) {
        let since_us = from_us.saturating_sub(BEFORE_US);
        let DiagramView {
            replay_cursor,
            arrows,
            points,
            ..
        } = self;
        // If the window is far ahead, it is faster to start from a checkpoint.
        let is_near = since_us >= self.since_us && since_us <= self.since_us + self.window.longest_us();
        if replay_cursor.is_none() || !is_near {
            *replay_cursor = Some(timeline.cursor_before(Instant(since_us)));
            self.since_us = since_us;
            arrows.clear();
            points.clear();
        }
        if let Some(replay_cursor) = replay_cursor {
            timeline.advance_cursor(replay_cursor, Instant(to_us), |world, event| {
                if event.at.0 >= since_us {
                    record_event(world, event, arrows, points);
                }
            });
        }
    }

    fn find_causes(&mut self, timeline: &Timeline, event: u64) {
        if self.causes.0 != event {
            let causes = timeline.abridged_causes(EventId(event), CAUSES_MAX);
            self.causes = (event, causes.iter().map(|event| event.id.0).collect());
        }
    }
}

/// The stretches of a lane that can be seen in the window.
pub(crate) fn row(lane: &Lane, from_us: u64, to_us: u64) -> DiagramRow {
    let first = lane
        .stretches
        .partition_point(|stretch| stretch.from_us <= from_us)
        .saturating_sub(1);
    let seen = lane.stretches[first..].iter().enumerate();
    let pieces = seen.map(|(index, stretch)| {
        let next = lane.stretches.get(first + index + 1);
        VisibleStretch {
            from_us: stretch.from_us.max(from_us),
            until_us: next.map_or(to_us, |next| next.from_us).min(to_us),
            role: stretch.role,
            term: stretch.term,
        }
    });

    // Omit stretches that are narrower than a pixel.
    let least_us = (to_us - from_us) / 2_000;
    let pieces = pieces.take_while(|piece| piece.from_us < to_us);
    let visible = pieces.filter(|piece| piece.until_us > piece.from_us + least_us);
    DiagramRow {
        server: lane.server,
        name: lane.name.clone(),
        stretches: visible.collect(),
    }
}
