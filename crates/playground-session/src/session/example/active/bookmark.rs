//! A *bookmark* is the line at which the reader took over an example's cluster, and to which they come back.

use raft_sim::{Moment, Timeline};

use super::ActiveExample;
use crate::session::screening::{LinePlace, Screening};
use crate::session::workbench::Workbench;

/// A place between two captions, in the example's own history.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bookmark {
    /// The index of the stop ahead.
    stop: usize,
    cursor: Moment,
    /// Several lines can share the cursor's moment.
    line: Option<LinePlace>,
}

impl ActiveExample {
    /// Call this before each action, which may be the one that leaves the example.
    pub(crate) fn move_bookmark(&mut self, screening: Option<&Screening>, timeline: &Timeline) {
        if self.has_left(timeline) || self.is_tour() {
            return;
        }
        let stop = self.reached;
        let cursor = timeline.moment();
        let line = screening
            .filter(|shown| shown.passage.stop == Some(stop) && shown.is_under_way_at(cursor))
            .and_then(Screening::line_place);
        self.bookmark = (self.is_running || self.is_between_stops(timeline)).then_some(Bookmark { stop, cursor, line });
    }

    /// After a reload, only the user's history says where they have left the example.
    pub(crate) fn recover_bookmark(&mut self, timeline: &Timeline) {
        self.bookmark = self.recording.diverges_at(timeline.recording()).and_then(|cursor| {
            // A command's time is rounded, so only its step shows whether it came at a caption.
            let stops = &self.example.stops;
            let stop = stops.iter().position(|stop| stop.step >= cursor.step)?;
            (stops[stop].step > cursor.step).then_some(Bookmark {
                stop,
                cursor,
                line: None,
            })
        });
    }

    /// Whether the cursor is back in the example's history, between two captions, where the user has left it.
    pub(crate) fn is_at_bookmark(&self, timeline: &Timeline) -> bool {
        !self.has_left(timeline)
            && self
                .bookmark
                .is_some_and(|bookmark| bookmark.cursor == timeline.moment())
    }

    /// Pauses where the user has left. Returns the line that they were reading.
    pub(crate) fn return_to_bookmark(&mut self, bench: &mut Workbench) -> Option<LinePlace> {
        let Some(Bookmark { stop, cursor, line }) = self.bookmark else {
            self.go_to_stop(self.return_stop(), bench);
            return None;
        };
        self.restore_history(bench);
        self.is_unguided = false;
        self.head_for(stop);
        bench.playhead.pause();
        bench.playhead.jump_to(cursor);
        line
    }

    /// The index of the stop that the user has left, or was on the way to.
    pub(super) fn return_stop(&self) -> usize {
        self.bookmark
            .map_or(self.reached.saturating_sub(1), |bookmark| bookmark.stop)
    }
}
