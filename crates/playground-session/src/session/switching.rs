//! Replaces the cluster on screen, and decides what survives the switch.
//!
//! The cluster on screen is in `self.bench`. Its replacement is one of these:
//!
//! - A new cluster, with another configuration or seed. It can begin with the [`opening`].
//! - The history in a *code*, which is a recording and a moment in it, encoded as text for a link.
//! - An example.
//! - An *outage*, which is the simulation behind one row of the table of failures that the cluster can survive.
//!
//! Examples and outages are temporary. Opening one makes the user's own cluster the *home*, to which closing it
//! returns, whatever they start in the example. After a code, or a new cluster outside an example, there is no home,
//! and only undo leads back.

use std::rc::Rc;

use playground_model::example::Example;
use playground_model::zones::Outage;
use playground_view::failure_table::recording_of;
use playground_view::failure_table::table_config;
use playground_view::menu::member_changes;
use raft_sim::{Code, CodeError, Config, Timeline};

use super::example::{ActiveExample, ExampleState};
use super::workbench::{Origin, Workbench};
use super::{Action, LinkReplay, Replay, Session, opening};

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

    /// Replaces this session with one that has replayed a code. The speed, the questions and the clusters for undo
    /// carry over.
    pub fn replace_with(&mut self, session: Session) {
        self.take_over(session);
        self.bench.clusters.forget_home();
    }

    fn take_over(&mut self, session: Session) {
        let old = std::mem::replace(self, session);
        let replayed = std::mem::replace(&mut self.bench, old.bench);
        self.bench.replace(replayed, Origin::Link);
        self.questions = old.questions.carried_over();
        self.is_full_page = old.is_full_page;
        // The embedding page may be waiting for a goal, and must hear that it is gone.
        self.place = old.place;
        self.follow_history();
    }

    /// Stores the history of the example that will be opened next, so that opening it needs no replay.
    pub fn take_history(&mut self, timeline: Option<Box<Timeline>>) {
        self.prepared_history = timeline;
    }

    /// Shows the history in a code as if the user had branched off the open example. An invalid code is ignored.
    pub fn leave_example_for(&mut self, code: &str) {
        let Ok(decoded) = Code::decode(code) else { return };
        if let Some(index) = self.experiment_in_memory(&decoded) {
            self.bench.go_to_cluster(index);
        } else if let Some(mut session) = self.take_replayed(code) {
            if let Some(open) = self.example.open() {
                session.bench.show_stops_of(open.recording());
            }
            session.example = std::mem::take(&mut self.example);
            self.take_over(session);
        }
        self.example.forget_closed();
        self.in_example(|open, bench| open.recover_bookmark(bench.timeline()));
        self.update(Action::Pause);
    }

    /// After the browser's Back and Forward, an experiment is still among the other clusters, with its branches.
    pub(super) fn experiment_in_memory(&self, code: &Code) -> Option<usize> {
        let clusters = &self.bench.clusters;
        let index = clusters.find(&code.recording, code.moment)?;
        clusters.home().is_none_or(|(home, _)| home < index).then_some(index)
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
        self.restart(self.seed(), change);
    }

    /// Starts a new cluster. An invalid configuration is ignored.
    pub(super) fn restart(&mut self, seed: u64, change: impl FnOnce(&mut Config)) {
        let mut config = self.example.next_config(self.timeline());
        // The user gets as many servers as the menu shows. A script's attributes have a number of their own.
        let members = member_changes(self.world()).members;
        if members != self.world().config().servers && config.zones.is_empty() && !self.bench.is_scripted {
            config.servers = members;
        }
        change(&mut config);
        if config.check().is_ok() {
            self.show_cluster(Workbench::new(config, seed), Origin::New);
        }
    }

    /// Replaces the cluster on screen, and forgets what belonged to it.
    pub(super) fn show_cluster(&mut self, new: Workbench, origin: Origin) {
        let is_temporary = matches!(origin, Origin::Example | Origin::Outage);
        if is_temporary && !self.is_in_examples_cluster() {
            self.bench.set_aside_for(new, origin);
        } else {
            self.bench.replace(new, origin);
        }
        if !is_temporary && self.example.open().is_none() {
            self.bench.clusters.forget_home();
        }
        self.example.forget_closed();
        self.questions.close();
        self.prepared_history = None;
    }

    /// Whether the cluster on screen is the open example's, whatever the user has done in it.
    pub(crate) fn is_in_examples_cluster(&self) -> bool {
        let open = self.example.open();
        open.is_some_and(|open| open.recording().is_same_cluster(self.timeline().recording()))
    }

    /// Opens an example at the caption with the index `stop`. An example with an invalid code is ignored.
    pub(super) fn open_example(&mut self, example: Rc<Example>, stop: usize) {
        let Ok(Code { mut recording, .. }) = Code::decode(&example.code) else {
            return;
        };
        recording.planned_stops.clone_from(&example.planned_stops);
        let timeline = match self.prepared_history.take() {
            Some(prepared) if *prepared.recording() == recording => *prepared,
            _ => Timeline::replay(recording),
        };

        // Note the user's own configuration, so that clusters started after this example do not inherit its settings.
        let config_before = self.example.own_config(self.timeline());
        self.show_cluster(Workbench::of(timeline), Origin::Example);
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
        self.show_cluster(Workbench::replay(recording), Origin::Outage);
        self.bench.playhead.advance_to_step(moment.step);
        self.bench.playhead.finish_jump();
    }
}
