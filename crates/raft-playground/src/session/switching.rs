//! Replaces the cluster with a new one, an example, an outage or a link, and decides what survives each switch.
//!
//! An *outage* is a row of the failure table, and a *code* is a history as text in a link. The *home* is the user's own
//! cluster, which is saved while an example or an outage is on screen.

use std::rc::Rc;

use raft_sim::{Code, CodeError, Config, Timeline};

use super::example::{ActiveExample, ExampleState};
use super::{Action, Home, LinkReplay, ReplacedCluster, Replay, Session};
use crate::model::example::Example;
use crate::model::zones::{FailureTable, Outage};
use crate::view::failure_table::recording_of;

impl Session {
    /// Opens the history of a code at its moment, paused. Fails if the text is not a valid code.
    pub fn with_code(code: &str) -> Result<(Session, Replay), CodeError> {
        let mut link = LinkReplay::new(code)?;
        loop {
            if let Some(opened) = link.advance() {
                return Ok(opened);
            }
        }
    }

    /// Opens the history of a code but keeps the speed. An invalid code leaves the session unchanged.
    pub fn open_code(&mut self, code: &str) -> Result<Replay, CodeError> {
        let (session, replay) = Session::with_code(code)?;
        self.replace_with(session);
        Ok(replay)
    }

    /// Shows the history of another session, but keeps the speed and whether questions are on.
    pub fn replace_with(&mut self, mut session: Session) {
        let playback = &mut session.bench.playhead.playback;
        playback.set_slowdown(self.chosen_slowdown_milli());
        session.questions = self.questions.carried_over();
        *self = session;
    }

    /// Saves the cluster so that opening a code can be undone. Afterward, pass it to [`Session::keep_for_undo`].
    pub fn set_aside(&mut self) -> ReplacedCluster {
        self.bench.set_aside()
    }

    /// Lets undo bring a cluster back, if anything has happened in it.
    pub fn keep_for_undo(&mut self, replaced: ReplacedCluster) {
        self.bench.keep_for_undo(replaced);
    }

    /// Stores the history of the example that will be opened next, so that opening it needs no replay.
    pub fn take_history(&mut self, timeline: Option<Box<Timeline>>) {
        self.prepared_history = timeline;
    }

    /// Shows the history in a code as if the user had branched off the open example. An invalid code is ignored.
    pub fn leave_example_for(&mut self, code: &str) {
        let Ok((mut session, _)) = Session::with_code(code) else {
            return;
        };
        session.example = std::mem::take(&mut self.example);
        session.example.forget_closed();
        session.home = self.home.take();
        self.replace_with(session);
        self.update(Action::Pause);
    }

    /// The code of the user's own cluster while it is set aside, and whether it showed its failure table.
    pub fn home_code(&self) -> Option<(String, bool)> {
        self.home.as_ref().map(|home| (home.code(), home.shows_failures()))
    }

    /// Finds or rebuilds the cluster of [`Session::home_code`], after a reload or the browser's Back and Forward. Open
    /// the example or the outage, and then pass the result to [`Session::keep_home`].
    pub fn find_home(&mut self, code: &str, shows_failures: bool) -> Option<Box<Home>> {
        let recording = Code::decode(code).ok()?.recording;
        let known = self.leave_home().filter(|home| home.has_recording(&recording));
        known.or_else(|| {
            let (session, _) = Session::with_code(code).ok()?;
            Some(Box::new(Home::rebuilt(&session.bench, shows_failures)))
        })
    }

    pub fn keep_home(&mut self, home: Box<Home>) {
        self.home = Some(home);
        self.bench.scenes.invalidate_all();
    }

    /// Returns to the user's own cluster if the code describes it, and says whether it does. Opening the code instead
    /// would lose the cluster's branches and its undo history.
    pub fn return_home_to(&mut self, code: &str) -> bool {
        let is_home = self.home.as_ref().is_some_and(|home| home.has_code(code));
        if is_home {
            self.update(Action::CloseExample);
        }
        is_home
    }

    /// Starts a new cluster with the same seed and one change to the configuration.
    pub(super) fn restart_with(&mut self, change: impl FnOnce(&mut Config)) {
        let mut config = self.example.next_config(self.timeline());
        change(&mut config);
        self.restart(config, self.seed());
    }

    /// Starts a new cluster, which becomes the user's own. An invalid configuration is ignored.
    pub(super) fn restart(&mut self, config: Config, seed: u64) {
        if config.check().is_err() {
            return;
        }
        self.bench.restart(config, seed);
        self.example.forget_closed();
        self.questions.close();
        self.prepared_history = None;
        self.home = None;
    }

    pub(super) fn open_example(&mut self, example: Rc<Example>, stop: usize) {
        let Ok(Code { recording, .. }) = Code::decode(&example.code) else {
            return;
        };
        let timeline = match self.prepared_history.take() {
            Some(prepared) if *prepared.recording() == recording => *prepared,
            _ => Timeline::replay(recording),
        };
        self.home = self.leave_home();
        self.example.close(self.bench.timeline());
        let config_before = self.example.next_config(self.timeline());
        self.questions.close();
        self.bench.open(timeline);
        self.example = ExampleState::Open(ActiveExample::open(example, stop, config_before, &mut self.bench));
    }

    /// Shows the run behind a row of the failure table at its outcome, paused. Undo brings the old cluster back.
    pub(super) fn open_outage(&mut self, outage: Option<Outage>) {
        let has_zone = |config: &Config| match outage {
            Some(Outage::Zone { zone, .. }) => zone < config.zones.list.len(),
            _ => true,
        };
        let Some(config) = FailureTable::config_of(self.world()).filter(has_zone) else {
            return;
        };
        let (recording, moment) = recording_of(&config, outage);
        let home = self.leave_home();
        self.restart(config, recording.seed);
        self.home = home;
        self.bench.show_run(recording, moment.step);
    }

    /// The cluster to come back to after an example or an outage. If the user goes from example to example, it is the
    /// cluster from before the first one.
    fn leave_home(&mut self) -> Option<Box<Home>> {
        match (self.home.take(), self.example.open()) {
            (None, None) => Home::of(&self.bench).map(Box::new),
            (home, _) => home,
        }
    }

    /// Closes the example or the outage, and shows the user's own cluster again. If there is none, the example's
    /// cluster stays.
    pub(super) fn return_home(&mut self) {
        match self.home.take() {
            Some(home) => {
                self.example = ExampleState::None;
                home.restore(&mut self.bench);
            }
            None => self.example.close(self.bench.timeline()),
        }
    }
}
