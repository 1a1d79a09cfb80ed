//! The cluster on screen, with everything that refers to it.
//!
//! An operation that needs only one field belongs to that field's type. The workbench has the operations that must keep
//! several fields consistent: a command, for example, also changes the undo stack and can invalidate the selection.
//! It knows nothing about examples, which drive it from outside just as the user does.
//!
//! The *cursor* is the moment on screen. The *opening* is the recording that plays on a first visit: an election and
//! then a write. The *followed write* is the one whose progress the details panel shows, stage by stage.
//!
//! The selection, the sequence panel and the cached scenes refer to events of the current history, so they must be told
//! when it changes. Three methods change it: `record` adds a command, `switch_history` goes to another branch of the
//! same cluster, and `replace_timeline` shows another cluster.

mod replacing;
mod selecting;

use std::rc::Rc;

use playground_model::sequence::{Plot, Sequence};
use playground_model::{Action, Scene, Selection, TimePanel};
use playground_view::situation::situation_at;
use playground_view::{SessionView, followed};
use raft_core::Instant;
use raft_sim::{Command, Config, Moment, Recording, Timeline, World};

pub(crate) use self::replacing::Origin;
use super::announcer::LastAction;
use super::clusters::Clusters;
use super::first_steps::FirstSteps;
use super::opening;
use super::playhead::Playhead;
use super::random_faults::{self, RandomFaults};
use super::scene_cache::SceneCache;
use super::selection::Selected;
use super::sequence_panel::SequencePanel;
use super::time_view::TimeView;
use super::undo::{State, UndoStack};
use crate::director::Position;

/// How far ahead to search for the next message or the next stage of a write, in cluster time.
const AHEAD_US_MAX: u64 = 2_000_000;

#[derive(Debug)]
pub(crate) struct Workbench {
    pub(crate) playhead: Playhead,
    pub(crate) selected: Selected,
    pub(crate) time_view: TimeView,
    pub(crate) sequence_panel: SequencePanel,
    pub(crate) undo_stack: UndoStack,
    pub(crate) clusters: Clusters,
    pub(crate) first_steps: FirstSteps,
    pub(crate) random_faults: Option<RandomFaults>,
    pub(crate) scenes: SceneCache,
    /// Set while the embedding page's script acts, and not the user.
    pub(crate) is_scripted: bool,
}

/// What a step that violates a guarantee does to playback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OnViolation {
    /// Playback stops, and the details show the guarantees.
    Stop,
    /// Playback stops, and the caption tells of it.
    Pause,
    Continue,
}

/// The followed write will make no progress soon.
pub(crate) struct WriteIsStuck;

impl Workbench {
    /// A new cluster, paused just before its first election.
    pub(crate) fn new(config: Config, seed: u64) -> Workbench {
        Workbench {
            playhead: Playhead::new(config, seed),
            selected: Selected::default(),
            time_view: TimeView::new(TimePanel::Nothing),
            sequence_panel: SequencePanel::default(),
            undo_stack: UndoStack::default(),
            clusters: Clusters::default(),
            first_steps: FirstSteps::default(),
            random_faults: None,
            scenes: SceneCache::default(),
            is_scripted: false,
        }
    }

    /// A recording, paused at its start. Its future has not been reached yet, so the time slider does not show it.
    pub(crate) fn replay(recording: Recording) -> Workbench {
        Workbench::of(Timeline::replay(recording))
    }

    /// A recording, paused at a moment.
    pub(crate) fn replay_to(recording: Recording, moment: Moment) -> Workbench {
        let mut bench = Workbench::replay(recording);
        bench.playhead.skip_to(moment);
        bench
    }

    /// A timeline, paused at its cursor.
    pub(crate) fn of(timeline: Timeline) -> Workbench {
        let Recording { config, seed, .. } = timeline.recording();
        let mut bench = Workbench::new(config.clone(), *seed);
        bench.replace_timeline(timeline);
        bench
    }

    /// The first visit's cluster, paused shortly before its election.
    pub(crate) fn opening() -> Workbench {
        let mut bench = Workbench::new(Config::default(), 0);
        bench.start_opening();
        bench
    }

    pub(crate) fn timeline(&self) -> &Timeline {
        self.playhead.timeline()
    }

    pub(crate) fn world(&self) -> &World {
        self.playhead.world()
    }

    /// Must be called before an action is carried out. The commands that the action records are undone together.
    pub(crate) fn begin_action(&mut self, action: &Action) {
        self.undo_stack.begin();

        // An example's steps are not to be disturbed.
        if matches!(
            action,
            Action::GoToStop(_) | Action::GoToMoment(_) | Action::ReturnToExample
        ) {
            self.random_faults = None;
        }

        // A seek leaves the story (the list of past events) incomplete, to keep dragging the slider fast. Any other
        // action completes it first.
        if !matches!(action, Action::SeekTo { .. }) {
            self.playhead.complete_story();
        }

        // If playback has paused for a followed write, it must not resume by itself once the user moves the cursor.
        if action.moves_time() {
            self.playhead.playback.forget_write();
        }

        // Selecting an arrow in the sequence diagram moves the cursor only temporarily. If the user continues from
        // there, forget the way back.
        if (action.moves_time() || action.changes_cluster()) && !matches!(action, Action::SelectArrow { .. }) {
            self.sequence_panel.deselect();
        }
    }

    pub(crate) fn build_scene(&mut self, view: &SessionView) -> Rc<Scene> {
        self.scenes.build(&self.playhead, view)
    }

    pub(crate) fn sequence(&mut self, plot: Option<&Plot>) -> Sequence {
        self.sequence_panel
            .sequence(self.playhead.timeline(), plot, self.selected.current())
    }
}

/// Playing.
impl Workbench {
    /// Simulates one step. Returns whether a violation stops playback there.
    pub(crate) fn step(&mut self, on_violation: OnViolation) -> bool {
        self.playhead.step();
        let stops = on_violation != OnViolation::Continue && self.playhead.is_at_violation();
        if stops && on_violation == OnViolation::Stop {
            self.select(Selection::Guarantees);
        }
        stops
    }

    /// Pauses and simulates one step at the user's request.
    pub(crate) fn step_forward(&mut self, on_violation: OnViolation) {
        self.playhead.announcer.set_last_action(LastAction::Stepped);
        self.playhead.pause();
        self.playhead.cut();
        self.step(on_violation);
    }

    /// Plays up to a position, unless a violation stops playback earlier.
    pub(crate) fn play_to(&mut self, Position { us, step }: Position, on_violation: OnViolation) {
        while self.playhead.has_step_until(Instant(us)) && step.is_none_or(|step| self.world().steps() < step) {
            let must_stop = self.step(on_violation);
            if must_stop {
                self.playhead.pause();
                // Playback stops short of `us`, so its leftover fraction of a microsecond no longer applies.
                self.playhead.cut();
                return;
            }
        }
        self.playhead.wait_until(Instant(us));
    }

    /// Advances until the followed write makes progress. The cursor stays where it is if that would take too long.
    pub(crate) fn next_stage(&mut self, on_violation: OnViolation) -> Result<(), WriteIsStuck> {
        self.playhead.pause();
        let timeline = self.playhead.timeline();
        let Some(write) = followed(timeline, self.selected.current()) else {
            return Ok(());
        };
        // If the write comes from the automatic workload, pin the selection to it, because the workload's clients will
        // soon write again.
        if !write.is_own(timeline) {
            self.selected.show(write.selection());
        }
        let until = self.world().now().after_us(AHEAD_US_MAX);
        let progress = write.next_progress(timeline, until).ok_or(WriteIsStuck)?;
        self.play_to_step(progress.step, on_violation);
        Ok(())
    }

    fn play_to_step(&mut self, step: u64, on_violation: OnViolation) {
        while self.world().steps() < step {
            let must_stop = self.step(on_violation);
            if must_stop {
                break;
            }
        }
    }
}

/// Changing the history.
impl Workbench {
    /// Records a command at the cursor so that it can be undone. In the past, this begins a new branch.
    pub(crate) fn record(&mut self, command: Command) {
        let before = situation_at(self.timeline());
        self.add_to_history(command, UndoStack::record);
        self.clusters.forget_later();
        self.first_steps.progress.note_command(&before, &self.playhead);
    }

    /// Records the random faults' next command, which counts toward none of the first steps. They end when there is
    /// none, or no room for it.
    pub(crate) fn take_random_turn(&mut self) {
        let fits = |command: &Command| self.playhead.has_room_for(std::slice::from_ref(command));
        let Some(command) = random_faults::choose(self.timeline()).filter(fits) else {
            self.random_faults = None;
            return;
        };
        self.add_to_history(command, UndoStack::record_random);
        if let Some(faults) = &mut self.random_faults {
            faults.add_turn(self.playhead.timeline());
        }
    }

    /// Replaces a new cluster's history with its opening, if it has one.
    pub(crate) fn start_opening(&mut self) {
        if let Some(recording) = opening::recording(&self.timeline().recording().config) {
            self.replace_timeline(Timeline::replay(recording));
            self.playhead.wait_until(opening::start(self.timeline()));
        }
    }

    /// Drops the opening's write, unless the history has already reached it.
    pub(crate) fn cancel_opening_write(&mut self) {
        let timeline = self.timeline();
        let (cursor, end) = (timeline.moment(), timeline.end());
        if !opening::is_untouched(timeline.recording()) {
            return;
        }
        if cursor == end {
            self.playhead.forget_commands_to_come();
        } else {
            self.playhead.jump_within_history(end);
            self.playhead.forget_commands_to_come();
            self.playhead.jump_within_history(cursor);
        }
    }

    fn add_to_history(&mut self, command: Command, record: fn(&mut UndoStack, Command, &mut Playhead)) {
        // The write would otherwise leave a branch that the user has never seen.
        self.cancel_opening_write();

        // The command changes everything after the cursor, so drop whatever refers to that part of the history.
        self.invalidate_history_views();
        self.sequence_panel.forget_after(self.world().steps());
        self.selected.forget_future(self.playhead.timeline());

        let branches_before = self.timeline().branches().len();
        record(&mut self.undo_stack, command, &mut self.playhead);
        self.note_work();
        self.clusters.keep_on_screen();
        if self.timeline().branches().len() > branches_before {
            self.drop_surplus_branches();
        }
    }

    /// Makes the cluster the user's work, which is never dropped, unless a script is acting.
    pub(crate) fn note_work(&mut self) {
        self.undo_stack.is_work |= !self.is_scripted;
    }

    /// Counts the commands that the cluster came with as the user's, although they cannot be undone.
    pub(crate) fn inherit(&mut self) {
        self.undo_stack.is_inherited = true;
        self.note_work();
    }

    /// Drops whatever has been played beyond a limit, and pauses there.
    pub(crate) fn cut_off_at(&mut self, limit: Moment) {
        self.playhead.cut_off_at(limit);
        self.invalidate_history_views();
        self.sequence_panel.forget_after(self.world().steps());
        self.selected.forget_future(self.playhead.timeline());
    }

    /// Goes to a state that undo or redo has chosen. The history on screen is kept as a branch.
    pub(crate) fn restore(&mut self, state: State) {
        self.switch_history(|timeline| {
            timeline.restore(state.recording, state.end);
            // Restoring always switches the history.
            true
        });
        self.playhead.jump_within_history(state.cursor);
        if state.pauses {
            self.playhead.pause();
        }
        self.selected.forget_future(self.playhead.timeline());
    }

    /// Goes to the end of a branch. The current branch becomes the last one in the list.
    pub(crate) fn switch_to_branch(&mut self, index: usize) {
        let has_switched = self.switch_history(|timeline| timeline.switch_branch(index));
        if has_switched {
            self.undo_stack.forget_undone();
            self.select(Selection::Nothing);
        }
    }

    /// Switches to the branch with this recording. If there is none, replays the recording as another cluster.
    pub(crate) fn return_to_recording(&mut self, recording: &Recording) {
        let mut branches = self.timeline().branches().iter();
        match branches.rposition(|branch| branch.recording == *recording) {
            Some(index) => self.switch_to_branch(index),
            None if recording.is_same_cluster(self.timeline().recording()) => {
                self.replace(Workbench::replay(recording.clone()), Origin::Example);
            }
            None => self.set_aside_for(Workbench::replay(recording.clone()), Origin::Example),
        }
    }

    /// Lets `switch` choose another history of this cluster. `switch` returns whether it did, and so does this method.
    /// A selection from after the point where the two histories diverge is dropped.
    fn switch_history(&mut self, switch: impl FnOnce(&mut Timeline) -> bool) -> bool {
        let has_switched = self
            .playhead
            .switch_history(switch, |divergence| self.selected.forget_future(divergence));
        if has_switched {
            self.invalidate_history_views();
            self.sequence_panel.history_changed();
            self.drop_surplus_branches();
        }
        has_switched
    }

    fn drop_surplus_branches(&mut self) {
        for index in self.undo_stack.surplus_branches(self.timeline()) {
            self.playhead.drop_branch(index);
        }
    }

    /// Shows another cluster and returns the old timeline. The selection and the undo stack are left to the caller.
    fn replace_timeline(&mut self, timeline: Timeline) -> Timeline {
        self.random_faults = None;
        self.invalidate_history_views();
        self.sequence_panel.history_changed();
        self.playhead.replace_timeline(timeline)
    }

    fn invalidate_history_views(&mut self) {
        self.time_view.history_changed();
        self.scenes.history_changed();
        if let Some(faults) = &mut self.random_faults {
            faults.reschedule();
        }
    }
}
