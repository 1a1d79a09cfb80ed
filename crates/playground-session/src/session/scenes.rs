//! Produces the session's [`Scene`]: everything that the page shows, as plain data.
//!
//! This file gathers the session's own state, such as the selection and the open example, into a [`SessionView`]. The
//! workbench (`bench`), which owns the simulated history, builds the scene from that view and caches it.
//!
//! There are two kinds of scenes. A *ring scene* updates only the ring of servers and its messages, which is cheap
//! enough for every frame. A *complete scene* also updates the panels, such as the logs and the story (the event list).

use std::rc::Rc;

use playground_model::Scene;
use playground_model::practice::Practice;
use playground_model::sequence::Sequence;
use playground_view::SessionView;
use playground_view::situation::situation_at;

use super::{Feedback, Session};

impl Session {
    /// The complete scene. Returns the same `Rc` until something changes.
    pub fn scene(&mut self) -> Rc<Scene> {
        if let Some(scene) = self.bench.scenes.complete() {
            return scene;
        }

        self.bench.playhead.complete_story();
        self.update_screening();
        let ring = self.ring_view();
        let sequence = self.build_visible_sequence();
        let prompt = self.prompt();

        // Fill in the panels' fields, which the ring's view leaves empty.
        let open_example = self.example.open();
        let playhead = &self.bench.playhead;
        let view = SessionView {
            ring_only: false,
            sequence,
            branch_list: self.bench.time_view.branch_list(playhead),
            first_steps: prompt,
            told: self.told(),
            random_faults: self
                .bench
                .random_faults
                .as_ref()
                .map(|faults| faults.counts(playhead.timeline())),
            next_write: self.requests().next_write(),
            next_read: self.requests().next_read(),
            example: open_example.map(|example| example.view(playhead)),
            practice: self.practice(),
            ..ring
        };
        self.bench.build_scene(&view)
    }

    /// The scene for a frame during playback. Everything but the ring and its messages may be slightly out of date.
    pub fn scene_while_playing(&mut self) -> Rc<Scene> {
        if !self.is_playing() || self.bench.scenes.is_update_due() {
            self.scene()
        } else {
            self.ring_scene()
        }
    }

    /// A scene in which only the ring and its messages are guaranteed to be up to date, so that they can keep up while
    /// the user drags the timeline.
    pub fn ring_scene(&mut self) -> Rc<Scene> {
        if let Some(scene) = self.bench.scenes.ring() {
            return scene;
        }
        self.update_screening();
        self.bench.build_scene(&self.ring_view())
    }

    /// Builds the sequence diagram, unless its panel is hidden.
    fn build_visible_sequence(&mut self) -> Option<Sequence> {
        if !self.shows_sequence {
            return None;
        }
        // An open example's plot says where the diagram begins and restarts. If the user has changed the example's
        // history, the plot applies only up to `left_after`, the last step that both histories share.
        let open_example = self.example.open();
        let left_after = open_example.and_then(|example| example.left_after(self.bench.timeline()));
        let plot = open_example.map(|example| example.plot().until(left_after));
        Some(Sequence {
            left_after,
            ..self.bench.sequence(plot.as_ref())
        })
    }

    /// The view for a ring scene.
    fn ring_view(&self) -> SessionView {
        let bench = &self.bench;
        SessionView {
            ring_only: true,
            situation: Rc::new(situation_at(bench.timeline())),
            dragged: match self.feedback {
                Feedback::DraggedMessage { message, by_us } => Some((message, by_us)),
                _ => None,
            },
            is_stuck: self.feedback == Feedback::WriteIsStuck,
            selection: bench.selected.current(),
            can_go_back: bench.selected.can_go_back(bench.world()),
            marked: bench.selected.marked(),
            undo: self.undo_name(),
            redo: self.redo_name(),
            is_at_link_end: self.is_at_link_end(),
            playing: self.is_playing(),
            slowdown_milli: bench.playhead.playback.slowdown_milli(),
            subtitle: self.subtitle(),
            lines: self.lines(),
            staging: self.staging(),
            is_paced: bench.playhead.playback.is_paced(),
            is_away: bench.clusters.home().is_some(),
            span_us: bench.playhead.span_us(),
            branches: bench.timeline().branches().len() as u64,

            // Only a complete scene needs the remaining fields.
            branch_list: None,
            sequence: None,
            first_steps: Default::default(),
            told: None,
            random_faults: None,
            next_write: Default::default(),
            next_read: String::new(),
            example: None,
            practice: None,
        }
    }

    /// What the user is asked to do: the open example's exercise, or a prediction. `None` if nothing is asked.
    fn practice(&self) -> Option<Rc<Practice>> {
        let of_example = self.example.open().map(|open| open.practice(&self.bench));
        let practice = Practice {
            asks_questions: self.questions.are_on(),
            prediction: self.questions.view(self.timeline().moment()),
            ..of_example.unwrap_or_default()
        };
        (practice != Practice::default()).then(|| Rc::new(practice))
    }
}
