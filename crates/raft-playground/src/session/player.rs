//! What a playground can show: a simulated cluster, or a trace of another program.

use std::rc::Rc;

use playground_text::Text;

use super::{Notice, Session};
use crate::model::{Action, Scene};

/// A history with a cursor in it.
pub trait Player {
    /// Carries out an action. An action that is impossible is ignored.
    fn update(&mut self, action: Action);

    /// Advances by this much real time, if it plays.
    fn tick(&mut self, elapsed_us: u64);

    /// Everything at the cursor. Returns the same `Rc` until something changes.
    fn scene(&mut self) -> Rc<Scene>;

    /// The scene for a frame during playback: everything but the ring may be slightly out of date.
    fn scene_while_playing(&mut self) -> Rc<Scene>;

    /// A scene in which only the ring is guaranteed to be up to date.
    fn ring_scene(&mut self) -> Rc<Scene>;

    /// The user's last action and the results of requests since the last call of [`Player::notices`].
    fn announcements(&mut self) -> Vec<Text> {
        Vec::new()
    }

    /// What has happened since the last call.
    fn notices(&mut self) -> Vec<Notice>;

    /// The time at the cursor, and at the end, in microseconds.
    fn time_us(&self) -> [u64; 2];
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

    fn announcements(&mut self) -> Vec<Text> {
        self.take_announcements()
    }

    fn notices(&mut self) -> Vec<Notice> {
        Session::notices(self)
    }

    fn time_us(&self) -> [u64; 2] {
        [self.now_us(), self.end_us()]
    }
}
