//! Replaces the cluster on screen, and decides what survives the switch.
//!
//! The cluster on screen is in `self.bench`. Its replacement is one of these:
//!
//! - A new cluster, with another configuration or seed. It can begin with the [`opening`].
//! - The history in a *code*, which is a recording and a moment in it, encoded as text for a link.
//! - An example.
//! - An *outage*, which is the simulation behind one row of the table of failures that the cluster can survive.
//!
//! Examples and outages are temporary. Opening one saves the user's own cluster as the [`Home`], and closing it
//! restores that cluster. Starting a new cluster or opening a code discards the home.

use std::rc::Rc;

use playground_model::example::Example;
use playground_model::zones::Outage;
use playground_view::failure_table::recording_of;
use playground_view::failure_table::table_config;
use raft_sim::{Code, CodeError, Config, Timeline};

use super::example::{ActiveExample, ExampleState};
use super::{Action, Home, LinkReplay, ReplacedCluster, Replay, SavedHome, Session, opening};

impl Session {
    /// Creates a session by replaying a code up to its moment, where it is paused. The [`Replay`] says whether the
    /// result matches what the link's author saw. Fails if the text is not a valid code.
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

    /// Replaces this session with another, but keeps two preferences: the speed, and whether the user is quizzed.
    pub fn replace_with(&mut self, mut session: Session) {
        let playback = &mut session.bench.playhead.playback;
        playback.copy_speed(&self.bench.playhead.playback);
        session.questions = self.questions.carried_over();
        // The embedding page may be waiting for a goal, and must hear that it is gone.
        let old = std::mem::replace(self, session);
        self.place = old.place;
        self.follow_history();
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
        self.in_example(|open, bench| open.recover_bookmark(bench.timeline()));
        self.update(Action::Pause);
    }

    /// The user's own cluster while it is set aside.
    pub fn saved_home(&self) -> Option<SavedHome> {
        self.home.as_deref().map(Home::save)
    }

    /// Recovers the home from [`Session::saved_home`], after a reload or the browser's Back or Forward.
    /// Returns `None` if the code is invalid.
    ///
    /// This takes the current home out of the session. The caller should open the example or the outage next, and then
    /// pass the result to [`Session::keep_home`].
    pub fn find_home(&mut self, saved: &SavedHome) -> Option<Box<Home>> {
        let recording = Code::decode(&saved.code).ok()?.recording;
        // Prefer the cluster in memory, because a code has neither branches nor an undo history.
        if let Some(home) = self.take_or_save_home()
            && home.has_recording(&recording)
        {
            return Some(home);
        }
        let (mut session, _) = Session::with_code(&saved.code).ok()?;
        session.restore_instruction(&saved.first_steps, Default::default());
        Some(Box::new(Home::rebuilt(&session.bench, saved.shows_failures)))
    }

    /// Sets the cluster to restore when the open example or outage is closed.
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

    /// Replaces a new cluster's history with its opening, if it has one.
    pub fn start_opening(&mut self) {
        self.bench.start_opening();
        self.follow_history();
        self.bench.scenes.invalidate_all();
    }

    /// Whether the opening has yet to reach its result, and the user has not interfered.
    pub fn is_opening_under_way(&self) -> bool {
        opening::is_under_way(self.timeline()) && opening::is_untouched(self.timeline().recording())
    }

    /// Jumps to the opening's result, if the opening is under way.
    pub fn finish_opening(&mut self) {
        if self.is_opening_under_way() {
            let result_at = opening::result_at(self.timeline().recording());
            self.bench.playhead.skip_to_time(result_at);
            self.bench.scenes.invalidate_all();
        }
    }

    /// Drops the opening's write, unless the history has already reached it.
    pub fn cancel_opening_write(&mut self) {
        self.bench.cancel_opening_write();
        self.follow_history();
        self.bench.scenes.invalidate_all();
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
        self.adopt_cluster();
    }

    /// Makes the cluster on screen the user's own, and forgets what belonged to the previous one.
    pub(super) fn adopt_cluster(&mut self) {
        self.example.forget_closed();
        self.questions.close();
        self.prepared_history = None;
        self.home = None;
    }

    /// Opens an example at the caption with the index `stop`. An example with an invalid code is ignored.
    pub(super) fn open_example(&mut self, example: Rc<Example>, stop: usize) {
        let Ok(Code { recording, .. }) = Code::decode(&example.code) else {
            return;
        };
        let timeline = match self.prepared_history.take() {
            Some(prepared) if *prepared.recording() == recording => *prepared,
            _ => Timeline::replay(recording),
        };
        self.home = self.take_or_save_home();

        // Note the user's own configuration, so that clusters started after this example do not inherit its settings.
        // Any previous example must be closed first: `next_config` only reverts the settings of a closed example.
        self.example.close(self.bench.timeline());
        let config_before = self.example.next_config(self.timeline());

        self.questions.close();
        self.bench.open(timeline);
        self.example = ExampleState::Open(ActiveExample::open(example, stop, config_before, &mut self.bench));
    }

    /// Simulates an outage and pauses at its outcome. `None` is the table's row in which nothing fails. An outage of
    /// an unknown zone is ignored. Undo brings the old cluster back.
    pub(super) fn open_outage(&mut self, outage: Option<Outage>) {
        let Some(config) = table_config(self.world()) else {
            return;
        };
        if let Some(Outage::Zone { zone, .. }) = outage
            && zone >= config.zones.list.len()
        {
            return;
        }
        let (recording, moment) = recording_of(&config, outage);

        // `restart` discards the home, so hold it here in the meantime.
        let home = self.take_or_save_home();
        self.restart(config, recording.seed);
        self.home = home;
        self.bench.show_run(recording, moment.step);
    }

    /// Returns the cluster to restore after an example or an outage, and leaves `self.home` empty.
    ///
    /// An existing home is reused, so a user who goes from example to example returns to the cluster from before the
    /// first one. Otherwise, the cluster on screen is saved, unless it is an example's or has not been used.
    fn take_or_save_home(&mut self) -> Option<Box<Home>> {
        if let Some(home) = self.home.take() {
            return Some(home);
        }
        if self.example.open().is_some() {
            return None;
        }
        Home::of(&self.bench).map(Box::new)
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
