//! The *first steps* are the lesson for a new user. Each of its [`Task`]s counts however it was done, and in any order.
//!
//! `progress` remembers which tasks are done. The next instruction is derived from those and from the [`Situation`], a
//! summary of the cluster at the cursor, in which a *sound* leader is one that can commit. `plan` turns an instruction
//! into actions, and `episode` plans the film of what follows.
//!
//! Tasks are noted while a scene is built, so only states that reach the screen count.

mod episode;
mod facts;
mod instruction;
mod plan;
mod progress;

use std::rc::Rc;

use playground_model::Action;
use playground_model::first_steps::{Instruction, Prompt};
use playground_model::situation::Situation;
use playground_view::queries::{has_cuts, past_commands};
use playground_view::situation::situation_at;
use raft_sim::{Command, Moment, Timeline};

use super::requests::written;
pub(crate) use episode::{Episode, Goal};
pub(super) use facts::has_established_leader;
pub(crate) use plan::actions_for;
pub(crate) use progress::{Progress, Task};

#[derive(Clone, Debug, Default)]
pub(crate) struct FirstSteps {
    pub(crate) progress: Progress,
    /// Where the reader left the lesson for an experiment.
    pub(crate) departure: Option<Departure>,
}

/// A place in the lesson, in the form that survives a reload.
#[derive(Clone, Debug)]
pub(crate) struct Departure {
    pub(crate) code: Rc<str>,
    /// See `Session::save_instruction`.
    pub(crate) instruction: Rc<str>,
}

/// What the cluster was like before an action.
pub(crate) struct Before {
    situation: Situation,
    branch: u64,
    /// The goal of the episode that was being told.
    pub(crate) open_goal: Option<Goal>,
}

impl Before {
    pub(crate) fn new(open_goal: Option<Goal>, timeline: &Timeline) -> Before {
        Before {
            situation: facts::lesson_situation(timeline),
            branch: timeline.branch_number(),
            open_goal,
        }
    }
}

impl FirstSteps {
    /// The beginning of the text of `Session::save_instruction`, or all of it while the lesson is suspended.
    pub(crate) fn write(&self) -> String {
        match &self.departure {
            Some(Departure { code, instruction }) => format!("left {code} {instruction}"),
            None => format!("tasks {}", self.progress.write()),
        }
    }

    /// What an action's commands lead to, if they carry out an instruction that is still open.
    pub(crate) fn goal_of(&self, commands: &[Command], before: &Before, timeline: &Timeline) -> Option<Goal> {
        if self.progress.is_finished() {
            let left = before.branch;
            return (left != timeline.branch_number()).then_some(Goal::Branch { left });
        }
        let is_open = |task| !self.progress.is_done(task, timeline);
        let situation = situation_at(timeline);
        let writes = commands.iter().any(|command| written(command).is_some());
        let was_split = before.situation.cut_off_leader().is_some();
        if situation.cut_off_leader().is_some() {
            return (is_open(Task::WriteToBoth) && (writes || !was_split)).then_some(Goal::Split);
        }
        if was_split && is_open(Task::Heal) && !has_cuts(timeline.world()) {
            return Goal::repair(&before.situation);
        }
        match before.situation.sound_leader() {
            Some(leader) if situation.down.contains(&leader.server) => {
                is_open(Task::CrashLeader).then_some(Goal::Election { crashed: leader.server })
            }
            leader => (writes && leader.is_some() && is_open(Task::Write)).then_some(Goal::Commit),
        }
    }

    /// The instruction at the cursor; `None` once the lesson is finished.
    pub(crate) fn instruction(&self, timeline: &Timeline) -> Option<Instruction> {
        (!self.progress.is_finished()).then(|| instruction::next(&self.progress, timeline))
    }

    /// What the lesson asks at the cursor, unless it is suspended.
    pub(crate) fn prompt(&self, has_acted: bool, timeline: &Timeline) -> Prompt {
        let done = self.progress.count(timeline);
        match self.instruction(timeline) {
            Some(_) if done == 0 && !has_acted => Prompt::Invitation,
            Some(instruction) => Prompt::Instruction {
                number: done + 1,
                instruction,
            },
            None => Prompt::Finished {
                sums_up: self.progress.is_just_finished(timeline),
                can_rewind: last_heal(timeline).is_some(),
            },
        }
    }
}

/// Whether an action changes the cluster in a lasting way that the lesson's instructions don't allow for.
pub(crate) fn is_experiment(action: &Action) -> bool {
    match action {
        Action::Do(command) => !fits_lesson(command),
        Action::DoAll(commands) => !commands.iter().all(fits_lesson),
        Action::SetDial { .. } | Action::SetDisk { .. } | Action::ToggleSwitch(_) | Action::ToggleRandomFaults => true,
        // The lesson starts over in a new cluster of the same kind.
        Action::Reset { .. } => false,
        _ => action.replaces_cluster() && action.changes_cluster(),
    }
}

fn fits_lesson(command: &Command) -> bool {
    matches!(
        command,
        Command::Crash { .. }
            | Command::Restart { .. }
            | Command::TimeOut { .. }
            | Command::Cut { .. }
            | Command::Heal { .. }
            | Command::Partition { .. }
            | Command::HealAll
            | Command::Drop { .. }
            | Command::Delay { .. }
            | Command::Duplicate { .. }
            | Command::Ask { .. }
    )
}

/// The moment at which the network was last healed before the cursor. Healing link by link takes several commands.
pub(crate) fn last_heal(timeline: &Timeline) -> Option<Moment> {
    let heals = |(_, command): &&(Moment, Command)| matches!(command, Command::HealAll | Command::Heal { .. });
    let newest_first = past_commands(timeline).iter().rev();
    let (moment, _) = newest_first
        .skip_while(|command| !heals(command))
        .take_while(heals)
        .last()?;
    Some(*moment)
}

#[cfg(test)]
mod tests;
