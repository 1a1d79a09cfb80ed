//! Decides which of the reader's actions begin an episode: only those that an open instruction has asked for.
//!
//! After any other action, the reader has *strayed*. The cluster then plays freely, and no episode begins until it has
//! settled.
//!
//! A film opens with a line and almost no cluster time, so a new film for every click would stop the cluster.

use playground_model::first_steps::Instruction;
use playground_model::situation::Situation;
use playground_view::queries::has_cuts;
use playground_view::situation::situation_at;
use raft_sim::{Command, Timeline};

use super::{FirstSteps, Goal, Task, facts};
use crate::session::requests::written;

/// What the cluster and the lesson were like before an action.
pub(crate) struct Before {
    situation: Situation,
    is_settled: bool,
    instruction: Option<Instruction>,
    branch: u64,
    /// Whether the reader had finished the lesson, and was paused in the past.
    has_rewound: bool,
    /// The goal of the episode that was being told.
    open_goal: Option<Goal>,
}

impl FirstSteps {
    pub(crate) fn before(&self, open_goal: Option<Goal>, has_rewound: bool, timeline: &Timeline) -> Before {
        let situation = facts::lesson_situation(timeline);
        Before {
            is_settled: facts::is_settled(&situation, timeline),
            situation,
            instruction: self.instruction(timeline),
            branch: timeline.branch_number(),
            has_rewound,
            open_goal,
        }
    }

    /// Notes an action's commands, and returns the goal of the episode that they begin.
    pub(crate) fn note_action(&mut self, commands: &[Command], before: &Before, timeline: &Timeline) -> Option<Goal> {
        if self.progress.is_finished() {
            let left = (before.branch != timeline.branch_number()).then_some(before.branch);
            return (before.has_rewound || left.is_some()).then(|| Goal::Outcome {
                expected: goal_of(commands, &before.situation, |_| true, timeline).map(Box::new),
                left,
            });
        }
        self.has_strayed &= !before.is_settled;
        let is_open = |task| !self.progress.is_done(task, timeline);
        let goal = goal_of(commands, &before.situation, is_open, timeline);
        self.has_strayed |= match (&goal, &before.open_goal) {
            (Some(Goal::Commit), Some(Goal::Commit)) | (Some(Goal::Election { .. }), Some(Goal::Election { .. })) => {
                true
            }
            (Some(_), _) => false,
            (None, _) => !commands
                .iter()
                .all(|command| is_part_of(before.instruction.as_ref(), command)),
        };
        if self.has_strayed { None } else { goal }
    }
}

/// What some commands lead to, if they carry out a task that is open.
fn goal_of(
    commands: &[Command],
    before: &Situation,
    is_open: impl Fn(Task) -> bool,
    timeline: &Timeline,
) -> Option<Goal> {
    let situation = situation_at(timeline);
    let writes = commands.iter().any(|command| written(command).is_some());
    let was_split = before.cut_off_leader().is_some();
    if situation.cut_off_leader().is_some() {
        let is_asked = !was_split || commands.iter().any(|command| is_first_write_to_leader(command, before));
        return (is_open(Task::WriteToBoth) && is_asked).then_some(Goal::Split);
    }
    if was_split && is_open(Task::Heal) && !has_cuts(timeline.world()) {
        return Goal::repair(before);
    }
    match before.sound_leader() {
        Some(leader) if situation.down.contains(&leader.server) => {
            is_open(Task::CrashLeader).then_some(Goal::Election { crashed: leader.server })
        }
        leader => (writes && leader.is_some() && is_open(Task::Write)).then_some(Goal::Commit),
    }
}

fn is_first_write_to_leader(command: &Command, before: &Situation) -> bool {
    let Command::Ask { to: Some(to), .. } = command else {
        return false;
    };
    let leader = before.leaders.iter().find(|leader| leader.server == to.0);
    written(command).is_some() && leader.is_some_and(|leader| !facts::has_had_write(leader, before))
}

/// By hand, an instruction can take several actions, such as one for each link. Only the last has a goal.
fn is_part_of(instruction: Option<&Instruction>, command: &Command) -> bool {
    matches!(
        (instruction, command),
        (
            Some(Instruction::CutOff { .. }),
            Command::Restart { .. } | Command::Cut { .. }
        ) | (Some(Instruction::Heal), Command::Heal { .. } | Command::HealAll)
    )
}
