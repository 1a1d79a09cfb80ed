//! The user's changes to the cluster, for undo.
//!
//! Each change remembers the history before it. A change can be undone while it is part of the current history, so
//! switching branches needs no special handling.
//!
//! A change is either the commands of one action, or the replacement of the whole cluster. Call `begin` before each
//! action: all commands that are recorded until the next `begin` form one change. `undo` only returns the state to
//! restore, and the workbench restores it.

mod names;

use playground_text::{Text, undo as words};
use raft_sim::{Command, Moment, Recording, Timeline};

use super::announcer::LastAction;
use super::first_steps::FirstSteps;
use super::playhead::Playhead;

const CHANGES_MAX: usize = 100;
/// Each former cluster keeps its whole history in memory.
const CLUSTERS_MAX: usize = 10;

#[derive(Clone, Debug, Default)]
pub(crate) struct UndoStack {
    /// Oldest first.
    changes: Vec<Change>,
    /// Whether the next command belongs to the last change. One action can need several commands.
    is_change_open: bool,
}

#[derive(Clone, Debug)]
enum Change {
    Commands {
        commands: Vec<Command>,
        /// The first command's moment and its index in the recording.
        first_moment: Moment,
        first_index: usize,
        /// The later commands that the change replaced, if the cursor was in the past.
        replaced: Vec<(Moment, Command)>,
        /// The end of the history and the cursor before the change.
        end: Moment,
        cursor: Moment,
    },
    /// A new cluster replaced this one.
    Cluster(Box<Timeline>, FirstSteps),
}

/// The state to restore in order to undo a change.
pub(crate) enum Revert {
    History {
        recording: Box<Recording>,
        end: Moment,
        cursor: Moment,
    },
    Cluster(Box<Timeline>, FirstSteps),
}

impl UndoStack {
    /// Makes the next command begin a new change.
    pub(crate) fn begin(&mut self) {
        self.is_change_open = false;
    }

    /// Records a command at the playhead, and remembers how to undo it.
    pub(crate) fn record(&mut self, command: Command, playhead: &mut Playhead) {
        if self.is_change_open
            && let Some(Change::Commands { commands, .. }) = self.changes.last_mut()
        {
            commands.push(command.clone());
            playhead.record(command);
            playhead.announcer.set_last_action(LastAction::Commands);
            return;
        }

        let end = playhead.timeline().end();
        let cursor = playhead.timeline().moment();
        let recorded = &playhead.timeline().recording().commands;
        let index = recorded.partition_point(|(moment, _)| moment.step < cursor.step);
        let replaced = recorded[index..].to_vec();
        playhead.record(command.clone());
        playhead
            .announcer
            .set_last_action(LastAction::Command(playhead.world().steps()));
        self.changes.push(Change::Commands {
            commands: vec![command],
            first_moment: playhead.timeline().recording().commands[index].0,
            first_index: index,
            replaced,
            end,
            cursor,
        });
        self.is_change_open = true;
        if self.changes.len() > CHANGES_MAX {
            self.changes.remove(0);
        }
    }

    /// The commands of the current action, if it has any.
    pub(crate) fn just_recorded(&self) -> Option<&[Command]> {
        match self.changes.last()? {
            Change::Commands { commands, .. } if self.is_change_open => Some(commands),
            _ => None,
        }
    }

    /// Remembers a cluster that a new one replaces.
    pub(crate) fn replace_cluster(&mut self, timeline: Timeline, first_steps: FirstSteps) {
        self.changes.push(Change::Cluster(Box::new(timeline), first_steps));
        // Keep the newest `CLUSTERS_MAX` clusters. Drop the next older one together with every change before it.
        let is_cluster = |&index: &usize| matches!(self.changes[index], Change::Cluster(..));
        if let Some(oldest) = (0..self.changes.len()).rev().filter(is_cluster).nth(CLUSTERS_MAX) {
            self.changes.drain(..=oldest);
        }
    }

    /// Remembers a cluster only if anything has happened in it. The cluster that a link replaces on loading is unused.
    pub(crate) fn replace_used_cluster(&mut self, timeline: Timeline, first_steps: FirstSteps) {
        if timeline.end().step > 0 {
            self.replace_cluster(timeline, first_steps);
        }
    }

    pub(crate) fn last_change_name(&self, current: &Recording) -> Option<Text> {
        Some(self.changes[self.last_change_index(current)?].name())
    }

    /// The name of the last change to the current history, and the state from before that change.
    pub(crate) fn undo(&mut self, current: &Recording) -> Option<(Text, Revert)> {
        let last = self.last_change_index(current)?;
        let change = match &self.changes[last] {
            // Commands stay on the stack, because the user can return to their branch.
            commands @ Change::Commands { .. } => commands.clone(),
            Change::Cluster(..) => self.changes.drain(last..).next()?,
        };
        Some((change.name(), change.revert(current)))
    }

    /// The position on the stack of the newest change that is part of the current history.
    ///
    /// The changes to an earlier cluster are below that cluster's entry, so the search never reaches them.
    fn last_change_index(&self, current: &Recording) -> Option<usize> {
        self.changes.iter().rposition(|change| change.is_part_of(current))
    }
}

impl Change {
    fn is_part_of(&self, recording: &Recording) -> bool {
        match self {
            Change::Commands {
                commands,
                first_moment,
                first_index,
                ..
            } => {
                let recorded = recording.commands.get(*first_index);
                recorded.is_some_and(|(moment, command)| *moment == *first_moment && *command == commands[0])
            }
            Change::Cluster(..) => true,
        }
    }

    fn name(&self) -> Text {
        match self {
            Change::Commands { commands, .. } => names::of_commands(commands),
            Change::Cluster(..) => words::new_cluster(),
        }
    }

    fn revert(self, current: &Recording) -> Revert {
        match self {
            Change::Commands {
                first_index,
                replaced,
                end,
                cursor,
                ..
            } => {
                let mut recording = Box::new(current.clone());
                recording.commands.truncate(first_index);
                recording.commands.extend(replaced);
                Revert::History { recording, end, cursor }
            }
            Change::Cluster(timeline, first_steps) => Revert::Cluster(timeline, first_steps),
        }
    }
}

#[cfg(test)]
mod tests;
