//! A cluster's history, in which you can seek to any moment and make a change.
//!
//! A timeline has a [`Recording`], the [`World`] at the cursor, and checkpoints: clones of earlier worlds to replay
//! from. The history follows from the recording alone, so everything else can be recomputed.
//!
//! A world can only move forward. To seek backward, the timeline restores a checkpoint before the target and replays
//! the steps from there. The *journal* collects the recent events and the milestones, such as elections, on the way. A
//! command in the past starts a new *branch* of the history.
//!
//! A *step* handles one thing, such as a message's arrival, a timer or a command, and can emit several events. Several
//! steps can share a *time* ([`Instant`]), so an exact position is a [`Moment`]: a number of steps and a time.

mod branches;
mod causes;
mod cursor;
mod journal;
mod milestones;
mod queries;

use std::sync::Arc;

use raft_core::Instant;

use crate::Replayer;
use crate::{Command, Config, Event, EventId, Moment, Recording, World};
use journal::Journal;

pub use branches::Branch;
pub use cursor::Cursor;
pub use milestones::{Milestone, MilestoneKind};

/// The number of steps between two checkpoints: few enough to replay within one frame, but enough that the clones take
/// little memory.
const STEPS_PER_CHECKPOINT: u64 = 2_000;

/// After a seek, the events of at least this many microseconds before the cursor are available.
const REMEMBERED_US: u64 = 1_000_000;

/// Command times are rounded up to a multiple of this many microseconds if nothing happens in between. Nobody notices
/// the delay, and it makes links shorter.
const ROUND_US: u64 = 100;

/// The history of a cluster, with a cursor.
#[derive(Clone, Debug)]
pub struct Timeline {
    /// Shared with the forks until one side changes it.
    recording: Arc<Recording>,
    /// The world at the cursor.
    player: Replayer,
    /// The latest moment that has been reached.
    end: Moment,
    /// The checkpoints, oldest first. The first one is the start of the cluster. Copies and branches share them.
    checkpoints: Vec<Arc<Replayer>>,
    journal: Journal,
    /// The abandoned branches, in the order in which they were left.
    branches: Vec<Branch>,
    /// A history that is in no branch, as far as [`Timeline::prepare_restore`] has simulated it.
    restoring: Option<Box<Timeline>>,
    /// The number of the current branch.
    branch_number: u64,
    /// The number of branches ever created.
    branches_begun: u64,
}

impl Timeline {
    /// Starts a new history.
    ///
    /// # Panics
    ///
    /// Panics if `config` does not pass [`Config::check`].
    #[must_use]
    pub fn new(config: Config, seed: u64) -> Timeline {
        let recording = Recording::new(config, seed);
        let player = Replayer::new(&recording);
        Timeline {
            end: player.world.moment(),
            checkpoints: vec![Arc::new(player.clone())],
            journal: Journal::starting_after(player.world.events()),
            branches: Vec::new(),
            restoring: None,
            branch_number: 1,
            branches_begun: 1,
            recording: Arc::new(recording),
            player,
        }
    }

    /// Opens a recorded history. The cursor is at its start.
    ///
    /// # Panics
    ///
    /// Panics if the recording's configuration does not pass [`Config::check`].
    #[must_use]
    pub fn replay(recording: Recording) -> Timeline {
        let mut timeline = Timeline::new(recording.config.clone(), recording.seed);
        timeline.recording = Arc::new(recording);
        timeline
    }

    /// A copy to play ahead on. It is cheaper than a clone, because it has no other branches and few checkpoints.
    #[must_use]
    pub fn fork(&self) -> Timeline {
        let steps = self.world().steps();
        let is_recent = |world: &World| world.steps() <= steps && steps < world.steps() + 2 * STEPS_PER_CHECKPOINT;
        self.copy_with(|world| world.steps() == 0 || is_recent(world))
    }

    /// A copy of the current branch alone, in which seeking is as fast as in the original.
    #[must_use]
    pub fn without_branches(&self) -> Timeline {
        self.copy_with(|_| true)
    }

    fn copy_with(&self, keeps_checkpoint: impl Fn(&World) -> bool) -> Timeline {
        let checkpoints = self.checkpoints.iter();
        let kept = checkpoints.filter(|checkpoint| keeps_checkpoint(&checkpoint.world));
        Timeline {
            recording: Arc::clone(&self.recording),
            player: self.player.clone(),
            checkpoints: kept.cloned().collect(),
            journal: self.journal.fork(),
            branches: Vec::new(),
            restoring: None,
            ..*self
        }
    }

    /// The world at the cursor.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.player.world
    }

    /// The moment at the cursor.
    #[must_use]
    pub fn moment(&self) -> Moment {
        self.player.world.moment()
    }

    /// The latest moment that has been reached.
    #[must_use]
    pub fn end(&self) -> Moment {
        self.end
    }

    /// The recording of the current branch.
    #[must_use]
    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// The latest events before the cursor, oldest first. They cover at least the last second, or the last 2,000 steps
    /// if that second had more.
    ///
    /// The last step's events are complete. Earlier steps can lack the [`Applied`](crate::EventKind::Applied) events of
    /// entries that a restarted server had already applied before it crashed. [`Timeline::event`] still finds those.
    #[must_use]
    pub fn events(&self) -> &[Event] {
        &self.journal.events
    }

    /// The milestones reached so far on the current branch, oldest first.
    #[must_use]
    pub fn milestones(&self) -> &[Milestone] {
        &self.journal.milestones
    }
}

/// Methods that move the cursor.
impl Timeline {
    /// Moves the cursor forward to a time. Recorded commands are carried out again on the way.
    pub fn advance_to(&mut self, at: Instant) {
        while self.next_step_at().is_some_and(|next| next <= at) {
            self.execute_next_step();
        }
        self.player.world.idle_until(at);
        self.extend_end();
    }

    /// Moves the cursor forward to a time, but stops a microsecond short of the next step.
    pub fn wait_until(&mut self, at: Instant) {
        let before_next = |next: Instant| Instant(next.0.saturating_sub(1));
        let at = self.next_step_at().map_or(at, |next| at.min(before_next(next)));
        self.player.world.idle_until(at);
        self.extend_end();
    }

    /// Moves the cursor forward or back to a time, after everything that happens up to that time.
    pub fn seek_to(&mut self, at: Instant) {
        let is_rewind = at < self.player.world.now();
        self.restore_checkpoint(is_rewind, at, |world| world.now() <= at);
        self.advance_to(at);
    }

    /// Moves the cursor forward or back to a moment. If the history has fewer steps at that moment's time, the cursor
    /// stops at that time.
    pub fn seek(&mut self, moment: Moment) {
        let is_rewind = moment < self.player.world.moment();
        self.restore_checkpoint(is_rewind, moment.at, |world| world.moment() <= moment);
        while self.player.world.steps() < moment.step && self.next_step_at().is_some_and(|next| next <= moment.at) {
            self.execute_next_step();
        }

        // The moment may lie between two steps. Move the clock there, unless that would skip a step or a command.
        let skips_step = self.player.world.next_step_at().is_some_and(|next| next <= moment.at);
        let next_command = self.player.next_command(&self.recording);
        let skips_command = next_command.is_some_and(|(next, _)| next.at < moment.at);
        if !skips_step && !skips_command {
            self.player.world.idle_until(moment.at);
        }
        self.extend_end();
    }

    /// Moves the cursor to a checkpoint some time before a moment that has been reached, or to the start. The caller
    /// can then replay the steps that lead up to the moment. The checkpoint is never later than the moment's time, even
    /// if `moment.step` is higher than the number of steps up to that time.
    pub fn seek_before(&mut self, moment: Moment) {
        self.rewind_to_checkpoint(moment.at, |world| {
            world.steps() <= moment.step && world.now() <= moment.at
        });
    }

    /// Moves the cursor forward or back to just after an event's step. If the current branch has no such event so far,
    /// the cursor moves forward until the event happens or nothing is left to do.
    pub fn seek_to_event(&mut self, event: EventId) {
        let is_rewind = event.0 <= self.player.world.events();
        // The event's time is not known, so the nearest checkpoint may be too close to refill the journal. Passing time
        // zero makes `checkpoint_before` assume so and choose the previous one.
        self.restore_checkpoint(is_rewind, Instant(0), |world| world.events() < event.0);
        // Step until the event has happened or no step is left.
        while self.player.world.events() < event.0 && self.execute_next_step() {}
        self.extend_end();
    }

    /// Moves the cursor to the start and frees the checkpoints, which take most of a timeline's memory. Later seeks
    /// replay the history and restore them.
    pub fn free_checkpoints(&mut self) {
        self.checkpoints.truncate(1);
        self.player = Replayer::clone(&self.checkpoints[0]);
        self.journal.events = Vec::new();
        self.free_branches(0);
        self.restoring = None;
    }

    /// Moves the cursor toward a moment, but simulates only a limited number of steps. Returns whether it has arrived.
    pub fn seek_in_pieces(&mut self, moment: Moment) -> bool {
        let last = self.checkpoints.last().expect("the first checkpoint is never removed");
        let step = moment.step.min(last.world.steps() + STEPS_PER_CHECKPOINT);
        self.seek(Moment { step, ..moment });
        step == moment.step || self.world().steps() < step
    }

    /// Executes the next step. Returns whether there was one.
    pub fn step_forward(&mut self) -> bool {
        let executed = self.execute_next_step();
        self.extend_end();
        executed
    }

    /// Undoes the last step. Returns whether there was one.
    pub fn step_back(&mut self) -> bool {
        let Some(step) = self.player.world.steps().checked_sub(1) else {
            return false;
        };
        let now = self.player.world.now();
        self.rewind_to_checkpoint(now, |world| world.steps() <= step);
        // Replay all steps except the last one.
        while self.player.world.steps() < step && self.execute_next_step() {}
        true
    }

    /// The time of the next step, whether it is a recorded command or not.
    #[must_use]
    pub fn next_step_at(&self) -> Option<Instant> {
        self.player.next_step_at(&self.recording)
    }

    /// Finds the first moment between the cursor and `until` at which `predicate` returns true, without moving the
    /// cursor. The predicate is called after each step with the world and the events so far, starting with those that
    /// the timeline remembers.
    #[must_use]
    pub fn find_ahead(&self, until: Instant, mut predicate: impl FnMut(&World, &[Event]) -> bool) -> Option<Moment> {
        let mut player = self.player.clone();
        let mut events = self.journal.events.clone();
        while player.next_step_at(&self.recording).is_some_and(|next| next <= until)
            && player.step(&self.recording, &mut events)
        {
            if predicate(&player.world, &events) {
                return Some(player.world.moment());
            }
        }
        None
    }

    /// Executes the next step without updating `end`. Returns whether there was one.
    fn execute_next_step(&mut self) -> bool {
        self.journal.forget_reapplied_entries(&self.player.world);
        let executed = self.player.step(&self.recording, &mut self.journal);
        self.maybe_checkpoint();
        self.maybe_trim_journal();
        executed
    }

    /// Saves a checkpoint if one is due.
    fn maybe_checkpoint(&mut self) {
        let last = self.checkpoints.last().expect("the first checkpoint is never removed");
        if self.player.world.steps() >= last.world.steps() + STEPS_PER_CHECKPOINT {
            self.checkpoints.push(Arc::new(self.player.clone()));
        }
    }

    /// Once per checkpoint interval, drops the events that are more than two intervals old.
    fn maybe_trim_journal(&mut self) {
        if self.player.world.steps().is_multiple_of(STEPS_PER_CHECKPOINT) {
            let keep_after = self.player.world.steps().saturating_sub(2 * STEPS_PER_CHECKPOINT);
            self.journal.forget_events_until(keep_after);
        }
    }

    /// Prepares a seek by moving the cursor to a checkpoint, from which the caller replays to its target.
    ///
    /// The target is at time `at`, and `is_before` says whether a world has not passed it yet. A rewind always needs a
    /// checkpoint. A forward seek only uses one that is ahead of the cursor, as a shortcut.
    fn restore_checkpoint(&mut self, is_rewind: bool, at: Instant, is_before: impl Fn(&World) -> bool) {
        let checkpoint = self.checkpoint_before(at, &is_before);
        if is_rewind || checkpoint.world.steps() > self.player.world.steps() {
            self.player = checkpoint.clone();
            self.journal.events.clear();
        }
    }

    fn rewind_to_checkpoint(&mut self, at: Instant, is_before: impl Fn(&World) -> bool) {
        self.restore_checkpoint(true, at, is_before);
    }

    /// Chooses the checkpoint from which to replay to a target at time `at`.
    ///
    /// This is normally the last checkpoint that `is_before` the target. If that is less than [`REMEMBERED_US`] before
    /// `at`, the previous checkpoint is chosen, so that the replay refills the journal with enough recent events.
    fn checkpoint_before(&self, at: Instant, is_before: &dyn Fn(&World) -> bool) -> &Replayer {
        let count = self
            .checkpoints
            .partition_point(|checkpoint| is_before(&checkpoint.world));
        // Both subtractions stop at the first checkpoint, which is the start of the cluster.
        let last = count.saturating_sub(1);
        let refills_journal = self.checkpoints[last].world.now().after_us(REMEMBERED_US) <= at;
        if refills_journal {
            &self.checkpoints[last]
        } else {
            &self.checkpoints[last.saturating_sub(1)]
        }
    }

    /// The last checkpoint that is early enough, or else the first.
    fn last_checkpoint(&self, is_early_enough: impl Fn(Moment) -> bool) -> &Replayer {
        let count = self
            .checkpoints
            .partition_point(|checkpoint| is_early_enough(checkpoint.world.moment()));
        &self.checkpoints[count.saturating_sub(1)]
    }

    fn extend_end(&mut self) {
        self.end = self.end.max(self.player.world.moment());
    }
}

/// Methods that change the history.
impl Timeline {
    /// Carries out a command at the cursor. If the cursor is in the past, this starts a new branch. The old one is kept
    /// if it has a later command, or if it lasted long enough.
    pub fn record(&mut self, command: Command) {
        self.round_time();
        let moment = self.player.world.moment();
        // A recording that was opened at some moment can have commands after that moment.
        let has_later_commands = self.player.commands_done < self.recording.commands.len();
        if moment < self.end || has_later_commands {
            if self.is_future_worth_keeping() {
                self.keep_branch();
                self.branches_begun += 1;
                self.branch_number = self.branches_begun;
            }
            self.forget_future();
        }
        Arc::make_mut(&mut self.recording).commands.push((moment, command));
        self.execute_next_step();
        self.extend_end();
    }

    /// Drops the recorded commands after the cursor, so that the history continues without them.
    pub fn forget_commands_to_come(&mut self) {
        if self.player.commands_done < self.recording.commands.len() {
            self.forget_future();
        }
    }

    /// Moves the cursor to the next multiple of [`ROUND_US`], if nothing happens before then.
    fn round_time(&mut self) {
        let round = Instant(self.player.world.now().0.next_multiple_of(ROUND_US));
        if self.next_step_at().is_none_or(|next| next > round) {
            self.player.world.idle_until(round);
        }
    }

    /// Makes the cursor the end of the history, dropping the commands, checkpoints and journal entries after it.
    pub fn forget_future(&mut self) {
        Arc::make_mut(&mut self.recording).truncate(self.player.commands_done);
        self.end_at_cursor();
    }

    /// Like [`Timeline::forget_future`], but the commands after the cursor are still to come.
    fn end_at_cursor(&mut self) {
        let moment = self.player.world.moment();
        self.checkpoints
            .retain(|checkpoint| checkpoint.world.steps() <= moment.step);
        self.journal.forget_after(moment.step, self.player.world.events());
        self.end = moment;
    }
}
