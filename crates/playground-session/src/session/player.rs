//! What a playground can show: a simulated cluster, or a trace of another program.

use std::rc::Rc;

use playground_model::sequence::{Plot, Sequence};
use playground_model::{Action, Layers, Scene};
use playground_text::{Locale, Text};
use playground_view::sequence::SequenceView;
use raft_core::Instant;

use super::example::ActiveExample;
use super::{Moment, Notice, Session};
use crate::director::scout::{self, UserActions};
use crate::director::{Footage, Position};

/// Up to this distance, playing forward is faster than starting from a checkpoint.
const SMALL_MOVE_US: u64 = 1_000_000;

/// A history with a cursor in it.
pub trait Player {
    /// Carries out an action. An action that is impossible is ignored.
    fn update(&mut self, action: Action);

    /// Advances by this much real time, unless playback is paused.
    fn tick(&mut self, elapsed_us: u64);

    /// The complete scene at the cursor. Returns the same `Rc` until something changes.
    fn scene(&mut self) -> Rc<Scene>;

    /// The scene for a frame during playback: everything but the ring may be slightly out of date.
    fn scene_while_playing(&mut self) -> Rc<Scene>;

    /// A scene in which only the ring is guaranteed to be up to date.
    fn ring_scene(&mut self) -> Rc<Scene>;

    /// The user's last action and the results of requests since the last call of [`Player::notices`]. Clients are
    /// mentioned only if the layers show them.
    fn announcements(&mut self, _: Layers) -> Vec<Text> {
        Vec::new()
    }

    /// Sets whether scenes include a sequence diagram. Returns whether the setting has changed.
    fn show_sequence(&mut self, is_shown: bool) -> bool;

    /// The sequence diagram up to the cursor.
    fn sequence(&self, plot: Option<&Plot>) -> Sequence;

    /// What has happened since the last call.
    fn notices(&mut self) -> Vec<Notice>;

    /// The time at the cursor and the time at the end of the history.
    fn time_us(&self) -> [u64; 2];

    /// A paused copy of the history, with its own cursor and without an example or a selection.
    fn copy(&self) -> Box<dyn Player>;

    /// Moves the cursor. Unlike a seek, this is cheap for many small moves forward.
    fn go_to_position(&mut self, position: Position);

    /// What there is to see from the cursor up to a time.
    fn look_ahead(&self, until_us: u64) -> Footage;

    /// Sets what the reader can see and read, so that hidden messages take no time, and each line gets enough.
    /// Returns whether that outdates the scene.
    fn watch(&mut self, layers: Layers, locale: Locale) -> bool;

    /// Sets whether the reader is following the first steps, which are told line by line. Returns whether the setting
    /// has changed.
    fn show_first_steps(&mut self, _is_shown: bool) -> bool {
        false
    }

    /// Returns a trace to where it was opened.
    fn rewind_trace(&mut self) {}

    /// The code of the history at the cursor, if it is a recording.
    fn recording_code(&self) -> Option<String> {
        None
    }
}

impl Player for Session {
    fn update(&mut self, action: Action) {
        Session::update(self, action);
    }

    fn tick(&mut self, elapsed_us: u64) {
        Session::tick(self, elapsed_us);
    }

    fn scene(&mut self) -> Rc<Scene> {
        Session::scene(self)
    }

    fn scene_while_playing(&mut self) -> Rc<Scene> {
        Session::scene_while_playing(self)
    }

    fn ring_scene(&mut self) -> Rc<Scene> {
        Session::ring_scene(self)
    }

    fn announcements(&mut self, layers: Layers) -> Vec<Text> {
        let last_change = self.undo_name();
        self.bench.playhead.take_announcements(last_change, layers)
    }

    fn show_sequence(&mut self, is_shown: bool) -> bool {
        let is_change = std::mem::replace(&mut self.shows_sequence, is_shown) != is_shown;
        if is_change {
            self.bench.scenes.invalidate_all();
        }
        is_change
    }

    fn sequence(&self, plot: Option<&Plot>) -> Sequence {
        SequenceView::default().sequence(self.timeline(), plot, self.timeline().moment(), None)
    }

    fn notices(&mut self) -> Vec<Notice> {
        Session::notices(self)
    }

    fn time_us(&self) -> [u64; 2] {
        [self.now_us(), self.end_us()]
    }

    fn copy(&self) -> Box<dyn Player> {
        let mut copy = Session::new(self.seed());
        let mut timeline = self.timeline().without_branches();
        if self.example.open().is_some_and(ActiveExample::is_at_tour_step) {
            // The tour's recording goes on to do the user's task for them, which the copy must not show.
            timeline.forget_commands_to_come();
        }
        copy.bench.show_timeline(timeline);
        Box::new(copy)
    }

    fn go_to_position(&mut self, Position { us, step }: Position) {
        let playhead = &mut self.bench.playhead;
        match step {
            Some(step) => playhead.jump_to(Moment { step, at: Instant(us) }),
            None if (playhead.now_us()..playhead.now_us() + SMALL_MOVE_US).contains(&us) => {
                playhead.complete_story();
                playhead.advance_to(Instant(us));
            }
            None => playhead.seek_to(us),
        }
        self.bench.scenes.invalidate_all();
    }

    fn look_ahead(&self, until_us: u64) -> Footage {
        scout::look_ahead(self.timeline(), UserActions::default(), Some(until_us))
    }

    fn watch(&mut self, layers: Layers, locale: Locale) -> bool {
        let has_other_lines = (self.watched_layers, self.locale) != (layers, locale) && self.place.screening.is_some();
        if has_other_lines {
            self.bench.scenes.invalidate_all();
        }
        self.watched_layers = layers;
        self.locale = locale;
        has_other_lines
    }

    fn show_first_steps(&mut self, is_shown: bool) -> bool {
        let is_change = std::mem::replace(&mut self.shows_first_steps, is_shown) != is_shown;
        if is_change {
            self.bench.scenes.invalidate_all();
        }
        is_change
    }

    fn recording_code(&self) -> Option<String> {
        Some(self.code())
    }
}
