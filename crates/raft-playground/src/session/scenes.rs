//! Collects what each part of the session adds to the scene.

use std::rc::Rc;

use super::{Feedback, Session};
use crate::model::Scene;
use crate::model::practice::Practice;
use crate::model::sequence::Sequence;
use crate::model::situation::Situation;
use crate::view::SessionView;

impl Session {
    /// The complete scene. Returns the same `Rc` until something changes.
    pub fn scene(&mut self) -> Rc<Scene> {
        if let Some(scene) = self.bench.scenes.complete() {
            return scene;
        }
        self.bench.playhead.complete_story();
        let ring = self.ring_view();
        let open = self.example.open();
        let sequence = self.shows_sequence.then(|| {
            let left_after = open.and_then(|open| open.left_after(self.bench.timeline()));
            let plot = open.map(|open| open.plot().until(left_after));
            Sequence {
                left_after,
                ..self.bench.sequence(plot.as_ref())
            }
        });
        let playhead = &self.bench.playhead;
        let view = SessionView {
            ring_only: false,
            sequence,
            branch_list: self.bench.time_view.branch_list(playhead),
            first_steps: self
                .bench
                .first_steps
                .update_ticks_and_list(&ring.situation, playhead.timeline()),
            next_write: self.requests().next_write(),
            next_read: self.requests().next_read(),
            example: open.map(|open| open.view(playhead, self.feedback == Feedback::WroteTooEarly)),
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
        let cached = self.bench.scenes.ring();
        cached.unwrap_or_else(|| self.bench.build_scene(&self.ring_view()))
    }

    /// The parts that are cheap enough to collect for every frame.
    fn ring_view(&self) -> SessionView {
        let bench = &self.bench;
        SessionView {
            ring_only: true,
            situation: Rc::new(Situation::of(bench.timeline())),
            dragged: match self.feedback {
                Feedback::DraggedMessage { message, by_us } => Some((message, by_us)),
                _ => None,
            },
            is_stuck: self.feedback == Feedback::WriteIsStuck,
            selection: bench.selected.current(),
            can_go_back: bench.selected.can_go_back(bench.world()),
            marked: bench.selected.marked(),
            undo: bench.last_change_name(),
            playing: self.is_playing(),
            slowdown_milli: self.slowdown_milli(),
            is_paced: bench.is_paced,
            is_away: self.home.is_some(),
            span_us: bench.playhead.span_us(),
            branches: bench.timeline().branches().len() as u64,
            branch_list: None,
            sequence: None,
            first_steps: Default::default(),
            next_write: Default::default(),
            next_read: String::new(),
            example: None,
            practice: None,
        }
    }

    /// `None` if nothing is asked of the user.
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
