//! The *first steps* are the lesson for a new user. Each of its [`Task`]s counts however it was done, and in any order.
//!
//! `progress` remembers which tasks are done. The next instruction is derived from those and from the `Situation`, a
//! summary of the cluster at the cursor, in which a *sound* leader is one that can commit. `plan` turns an instruction
//! into actions, `asking` decides whether the lesson has asked for an action, and `episode` plans the film of what
//! follows one.
//!
//! Tasks are noted while a scene is built, so only states that reach the screen count. A puzzle's judge could check
//! them too, but it would simulate the cluster again. The opening's write does not count as a task.

mod asking;
mod episode;
mod facts;
mod instruction;
mod plan;
mod progress;

use std::rc::Rc;

use playground_model::Action;
use playground_model::first_steps::{Instruction, Prompt};
use playground_view::queries::past_commands;
use playground_view::situation::situation_at;
use raft_sim::{Code, Command, Moment, Recording, Timeline};

pub(crate) use asking::Before;
pub(crate) use episode::{Episode, Goal};
pub(super) use facts::has_established_leader;
pub(crate) use plan::actions_for;
pub(crate) use progress::{Progress, Task};

#[derive(Clone, Debug, Default)]
pub(crate) struct FirstSteps {
    pub(crate) progress: Progress,
    /// Where the reader left the lesson for an experiment.
    pub(crate) departure: Option<Departure>,
    /// Whether the reader has done something that was not asked for, and the cluster has yet to be found settled.
    has_strayed: bool,
}

/// A place in the lesson, in the form that survives a reload.
#[derive(Clone, Debug)]
pub(crate) struct Departure {
    pub(crate) code: Rc<str>,
    /// See `Session::save_instruction`.
    pub(crate) instruction: Rc<str>,
    /// The history in `code`, unless that is damaged.
    recording: Option<Rc<Recording>>,
}

impl Departure {
    pub(crate) fn new(code: &str, instruction: &str) -> Departure {
        Departure {
            code: code.into(),
            instruction: instruction.into(),
            recording: Code::decode(code).ok().map(|code| Rc::new(code.recording)),
        }
    }

    pub(crate) fn is_from(&self, recording: &Recording) -> bool {
        self.recording.as_deref() == Some(recording)
    }
}

impl FirstSteps {
    /// The beginning of the text of `Session::save_instruction`, or all of it while the lesson is suspended.
    pub(crate) fn write(&self) -> String {
        match &self.departure {
            Some(Departure { code, instruction, .. }) => format!("left {code} {instruction}"),
            None => format!("tasks {}", self.progress.write()),
        }
    }

    /// The instruction at the cursor. Once the lesson is finished, there is one only while the cluster is stuck.
    pub(crate) fn instruction(&self, timeline: &Timeline) -> Option<Instruction> {
        if self.progress.is_finished() {
            instruction::repair(&situation_at(timeline), timeline)
        } else {
            Some(instruction::next(&self.progress, timeline))
        }
    }

    /// What the lesson asks at the cursor, unless it is suspended.
    pub(crate) fn prompt(&self, has_acted: bool, timeline: &Timeline) -> Prompt {
        let done = self.progress.count(timeline);
        match self.instruction(timeline) {
            Some(repair) if self.progress.is_finished() => Prompt::Stuck(repair),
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
