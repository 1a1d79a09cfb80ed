//! Builds the scene at a trace's cursor.
//!
//! A scene's *ring* (the servers, links and messages) and its *panels* (the logs, story and diagrams) are rebuilt
//! separately, and only when they are dirty.
//!
//! A part that comes out unchanged keeps its `Rc` from the last scene, so that the page can compare by pointer.

use std::rc::Rc;

use playground_model::situation::Situation;
use playground_model::trace::{OpenTrace, TraceHandle};
use playground_model::{Actor, Scene, Selection, Story};
use playground_text::{Names, trace as words};
use playground_view::shared::{shared, shared_rc};
use raft_trace_check::describe;

use super::overview::Note;
use super::{PreparedRun, Viewer, activity, broken, event_id, messages, ring, sequence};

/// The maximum number of leaders that a scene lists.
const LEADERS_MAX: usize = 2;
/// The maximum number of lines in the story.
const STORY_LINES: usize = 100;

/// How much of a scene to bring up to date.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    Ring,
    RingAndPanels,
}

impl Viewer {
    /// The scene at the cursor. Returns the same `Rc` as last time if nothing has changed.
    pub(super) fn build_scene(&mut self, extent: Extent) -> Rc<Scene> {
        let is_dirty = match extent {
            Extent::Ring => self.dirty.ring,
            Extent::RingAndPanels => self.dirty.panels,
        };
        if !is_dirty {
            return self.last_scene.clone();
        }

        let last = self.last_scene.clone();
        let mut scene = self.rebuild_ring(&last);
        self.dirty.ring = false;
        if extent == Extent::RingAndPanels || scene.has_live_logs() {
            scene.logs = shared(&last.logs, self.logs.rows(&self.runs[self.run_index], &self.state));
        }
        if extent == Extent::RingAndPanels {
            self.dirty.panels = false;
            self.panels_age_us = 0;
            scene = self.rebuild_panels(scene, &last);
        }

        if scene != *last {
            self.last_scene = Rc::new(scene);
        }
        self.last_scene.clone()
    }

    /// A copy of `last` with the ring at the cursor.
    fn rebuild_ring(&self, last: &Scene) -> Scene {
        let run = &self.runs[self.run_index];
        let servers = ring::servers(run, &self.state);
        let mut leaders: Vec<u64> = ring::leaders(&self.state);
        leaders.truncate(LEADERS_MAX);
        let activity = activity::activity(run, &self.state);
        Scene {
            servers: shared(&last.servers, servers),
            activity: shared_rc(Some(&last.activity), Some(activity)).unwrap_or_default(),
            situation: Rc::new(Situation {
                quorum: activity::quorum(run, &self.state),
                ..Situation::default()
            }),
            links: shared(&last.links, ring::links(run, &self.state)),
            messages: shared(&last.messages, messages::in_flight(run, &self.state)),
            leader: leaders.first().copied(),
            leaders: shared(&last.leaders, leaders),
            playing: self.playback.is_playing(),
            ..last.clone()
        }
    }

    /// Replaces the panels of `scene`, and shares the unchanged ones with `last`.
    fn rebuild_panels(&self, scene: Scene, last: &Scene) -> Scene {
        let run = &self.runs[self.run_index];

        // The diagram starts at the beginning. Selecting an arrow moves the cursor back, but must not shorten it.
        let from_us = 0;
        let end = self.position_before_selection.unwrap_or(self.state.position());
        let sequence = self
            .shows_sequence
            .then(|| sequence::sequence(run, from_us, end, self.selected));

        let (story, story_before) = story(run, self.state.position());
        Scene {
            story: shared(&last.story, story),
            story_before,
            properties: run.properties.clone(),
            lanes: run.overview.thin_lanes.clone(),
            marks: run.marks.clone(),
            marked: self.marked,
            selection: self.selected.map_or(Selection::Nothing, Selection::Event),
            sequence: shared_rc(last.sequence.as_ref(), sequence),
            slowdown_milli: self.playback.slowdown_milli(),
            is_paced: self.playback.is_paced(),
            span_us: run.end_us(),
            trace: Some(self.trace_handle()),
            ..scene
        }
    }

    /// What the page says about the trace as a whole. The last scene's handle is reused if nothing has changed.
    fn trace_handle(&self) -> TraceHandle {
        let run = self.current_run();
        let runs = self.runs.iter().map(|run| (run.title.clone(), !run.broken.is_empty()));
        let skipped_lines = self.skipped.iter().map(|skipped| skipped.count).sum();
        let trace = OpenTrace {
            name: self.name.clone(),
            names: Names::new(&run.names),
            summary: describe::summary(&run.history),
            runs: runs.collect(),
            run: self.run_index,
            guessed: run.guessed.clone(),
            not_read: (skipped_lines > 0).then(|| words::lines_not_read(skipped_lines)),
            skipped: self.skipped.iter().map(describe::skipped).collect(),
            doubts: run.doubts.clone(),
            all_hold: describe::all_hold(&self.skipped),
            checked: words::checked(run.properties.iter().map(|property| property.name.clone()).collect()),
            broken: run.broken.clone(),
            violated_index: broken::violated_index(&run.violations, self.state.position()),
        };
        match &self.last_scene.trace {
            Some(last) if last.open() == Some(&trace) => last.clone(),
            _ => TraceHandle::new(trace),
        }
    }
}

/// The story of a run's first `position` events, which has a line for each notable one. Returns the latest lines,
/// newest first, and the number of earlier lines that are left out.
fn story(run: &PreparedRun, position: usize) -> (Vec<Story>, u64) {
    let notes = &run.overview.notes;
    let end = notes.partition_point(|note| (note.event as usize) < position);
    let from = end.saturating_sub(STORY_LINES);
    let lines = notes[from..end].iter().rev().map(|note| story_line(run, note));
    (lines.collect(), from as u64)
}

fn story_line(run: &PreparedRun, note: &Note) -> Story {
    let event = &run.history.events()[note.event as usize];
    // A trace numbers its servers from 0, and a scene from 1.
    let server = u64::from(event.server.0) + 1;
    Story {
        missing_rule: None,
        event: event_id(note.event),
        at_us: event.at_us,
        who: Actor::Server(server),
        kind: note.what.kind(),
        what: note.what.text(server, &run.history, &run.names),
        why: messages::source(&run.history, note.event),
        section: None,
    }
}
