//! The user's changes to one cluster, for undo and redo. `clusters` does the same for the change of the cluster itself.
//!
//! A *change* is the commands of one action. Call `begin` before each action: all commands that are recorded until the
//! next `begin` form one change. Each change remembers the history before it, and can be undone while it is part of the
//! current history, so switching branches needs no special handling.
//!
//! `undo` and `redo` only return the [`State`] to restore, and the workbench restores it.

mod names;

use std::collections::BTreeSet;

use playground_text::Text;
use raft_sim::{Command, Moment, Recording, Timeline};

use super::announcer::LastAction;
use super::playhead::Playhead;

/// How many branches are kept besides those with commands of the user's.
const SPARE_BRANCHES_MAX: usize = 20;

#[derive(Debug, Default)]
pub(crate) struct UndoStack {
    /// Oldest first. An undone change stays, because the user can return to its branch.
    changes: Vec<Change>,
    /// Whether the next command belongs to the last change. One action can need several commands.
    is_change_open: bool,
    /// For each undo, the change's name and the state that redo returns to. Oldest first.
    undone: Vec<(Text, State)>,
    /// The moments of the random faults' commands in any branch, except those at which the user has acted in another.
    random_turns: BTreeSet<Moment>,
    /// Whether the cluster came with commands that the user may have made, as after a reload.
    pub(crate) is_inherited: bool,
    /// Whether the user has changed the cluster or opened its link, and not merely the embedding page's script.
    pub(crate) is_work: bool,
    /// Whether the cluster had changes before a reload. They can no longer be undone.
    pub(crate) had_changes: bool,
    /// Whether the user has started a puzzle again, so that the previous cluster is their previous attempt.
    pub(crate) follows_attempt: bool,
}

#[derive(Debug)]
struct Change {
    commands: Vec<Command>,
    /// The first command's moment and its index in the recording.
    first_moment: Moment,
    first_index: usize,
    /// The recording before the change, if the change replaced some of its commands.
    replaced: Option<Recording>,
    /// The end of the history and the cursor before the change.
    end: Moment,
    cursor: Moment,
    was_playing: bool,
}

/// A history of the cluster, and a place in it.
#[derive(Clone, Debug)]
pub(crate) struct State {
    pub(crate) recording: Recording,
    pub(crate) end: Moment,
    pub(crate) cursor: Moment,
    /// Whether playback has to pause there, because only the change had started it.
    pub(crate) pauses: bool,
}

impl UndoStack {
    /// Makes the next command begin a new change.
    pub(crate) fn begin(&mut self) {
        self.is_change_open = false;
    }

    /// Records a command of the user's at the playhead, and remembers how to undo it.
    pub(crate) fn record(&mut self, command: Command, playhead: &mut Playhead) {
        let end = playhead.timeline().end();
        let cursor = playhead.timeline().moment();
        let recording = playhead.timeline().recording();
        let index = playhead.commands_done();
        let replaced = (index < recording.commands.len()).then(|| recording.clone());

        playhead.record(command.clone());
        let (moment, _) = playhead.timeline().recording().commands[index];
        self.random_turns.remove(&moment);
        self.undone.clear();

        if self.is_change_open
            && let Some(change) = self.changes.last_mut()
        {
            change.commands.push(command);
            playhead.announcer.set_last_action(LastAction::Commands);
        } else {
            self.changes.push(Change {
                commands: vec![command],
                first_moment: moment,
                first_index: index,
                replaced,
                end,
                cursor,
                was_playing: playhead.is_playing(),
            });
            self.is_change_open = true;
            let step = playhead.world().steps();
            playhead.announcer.set_last_action(LastAction::Command(step));
        }
    }

    /// Records a command of the random faults, which undo passes over.
    pub(crate) fn record_random(&mut self, command: Command, playhead: &mut Playhead) {
        self.begin();
        playhead.record(command);
        if let Some(&(moment, _)) = playhead.timeline().recording().commands.last()
            && self.changes.iter().all(|change| change.first_moment != moment)
        {
            self.random_turns.insert(moment);
        }
    }

    /// The commands of the current action, if it has any.
    pub(crate) fn just_recorded(&self) -> Option<&[Command]> {
        let change = self.changes.last().filter(|_| self.is_change_open)?;
        Some(&change.commands)
    }

    /// Whether any command has been added to the cluster since it was opened.
    pub(crate) fn has_changes(&self) -> bool {
        self.had_changes || !self.changes.is_empty() || !self.random_turns.is_empty()
    }

    pub(crate) fn undo_name(&self, current: &Recording) -> Option<Text> {
        Some(names::of_commands(&self.last_change(current)?.commands))
    }

    pub(crate) fn redo_name(&self) -> Option<Text> {
        self.undone.last().map(|(name, _)| name.clone())
    }

    /// The state that undo would restore.
    pub(crate) fn undo_target(&self, current: &Recording) -> Option<State> {
        Some(self.last_change(current)?.state_before(current))
    }

    pub(crate) fn redo_target(&self) -> Option<State> {
        self.undone.last().map(|(_, state)| state.clone())
    }

    /// The state from before the last change to the current history.
    pub(crate) fn undo(&mut self, timeline: &Timeline) -> Option<State> {
        let current = timeline.recording();
        let change = self.last_change(current)?;
        let name = names::of_commands(&change.commands);
        let before = change.state_before(current);
        let after = State {
            recording: current.clone(),
            end: timeline.end(),
            cursor: timeline.moment(),
            pauses: false,
        };
        self.undone.push((name, after));
        Some(before)
    }

    /// The state from before the last undo.
    pub(crate) fn redo(&mut self) -> Option<State> {
        self.undone.pop().map(|(_, state)| state)
    }

    /// Call this when the user has gone another way. What they had undone remains in the list of branches.
    pub(crate) fn forget_undone(&mut self) {
        self.undone.clear();
    }

    /// The positions of the branches that can go, last first. Wherever such a branch differs from the current history,
    /// it has only random faults, or no commands at all.
    pub(crate) fn surplus_branches(&self, timeline: &Timeline) -> Vec<usize> {
        if timeline.branches().len() <= SPARE_BRANCHES_MAX {
            return Vec::new();
        }
        let current = &timeline.recording().commands;
        let is_spare = |&index: &usize| {
            // Histories mostly differ near their ends, so the comparison begins there.
            let newest_first = timeline.branches()[index].recording.commands.iter().enumerate().rev();
            let mut must_be_shared = newest_first.skip_while(|(_, (moment, _))| self.random_turns.contains(moment));
            must_be_shared.all(|(position, command)| current.get(position) == Some(command))
        };
        let newest_first = (0..timeline.branches().len()).rev();
        newest_first.filter(is_spare).skip(SPARE_BRANCHES_MAX).collect()
    }

    /// The newest change that is part of the current history.
    fn last_change(&self, current: &Recording) -> Option<&Change> {
        self.changes.iter().rfind(|change| change.is_part_of(current))
    }
}

impl Change {
    fn is_part_of(&self, recording: &Recording) -> bool {
        let recorded = recording.commands.get(self.first_index);
        recorded.is_some_and(|(moment, command)| *moment == self.first_moment && *command == self.commands[0])
    }

    fn state_before(&self, current: &Recording) -> State {
        let mut recording = current.clone();
        recording.truncate(self.first_index);
        // Another branch can have the same command at the same moment, but not the same future.
        if let Some(replaced) = &self.replaced
            && replaced.commands.starts_with(&recording.commands)
        {
            recording = replaced.clone();
        }
        State {
            recording,
            end: self.end,
            cursor: self.cursor,
            pauses: !self.was_playing,
        }
    }
}

#[cfg(test)]
mod tests;
