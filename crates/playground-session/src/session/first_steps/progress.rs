//! Which of the lesson's tasks the reader has done.
//!
//! Each task is noted with its step in one history. It does not count while the cursor is before that step, or in a
//! history that has diverged before it, so undo and rewinding need no special handling.

use std::mem;

use playground_model::situation::Situation;
use playground_view::queries::{has_cuts, past_commands};
use playground_view::situation::situation_at;
use raft_sim::{Command, MilestoneKind, Timeline};

use super::facts;
use crate::session::fingerprints::Fingerprints;
use crate::session::opening;
use crate::session::playhead::Playhead;
use crate::session::requests::written;

/// What an instruction is meant to show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// A leader that the reader has crashed has a successor.
    CrashLeader,
    /// A write of the reader's is committed.
    Write,
    /// Two servers lead.
    CutOff,
    /// One of them has committed a write, and the other cannot.
    WriteToBoth,
    /// The logs agree again.
    Heal,
    /// The write that was stuck has been answered.
    Retry,
}

impl Task {
    const ALL: [Task; 6] = [
        Task::CrashLeader,
        Task::Write,
        Task::CutOff,
        Task::WriteToBoth,
        Task::Heal,
        Task::Retry,
    ];
}

/// How many histories keep their notes after the reader has left them.
const FORMER_MAX: usize = 20;

#[derive(Clone, Debug, Default)]
pub(crate) struct Progress {
    notes: Notes,
    /// The notes of the histories that the reader has left, oldest first. Undo or the list of branches can lead back.
    former: Vec<Notes>,
    /// Unlike the notes, this outlasts a change to the past.
    is_finished: bool,
}

/// What was done in one history. A step here is a number of steps that the world has taken.
#[derive(Clone, Debug, Default)]
struct Notes {
    history: Fingerprints,
    /// For each task, the step at which it was done.
    done_at: [Option<u64>; Task::ALL.len()],
    /// The step after the reader first crashed a sound leader.
    crashed_at: Option<u64>,
    /// The step after the reader's latest write while no leader was cut off.
    written_at: Option<u64>,
}

impl Notes {
    fn steps(&self) -> impl Iterator<Item = Option<u64>> {
        self.done_at.into_iter().chain([self.crashed_at, self.written_at])
    }

    fn steps_mut(&mut self) -> impl Iterator<Item = &mut Option<u64>> {
        self.done_at
            .iter_mut()
            .chain([&mut self.crashed_at, &mut self.written_at])
    }
}

impl Progress {
    pub(crate) fn is_finished(&self) -> bool {
        self.is_finished
    }

    pub(crate) fn is_done(&self, task: Task, timeline: &Timeline) -> bool {
        self.notes.done_at[task as usize].is_some_and(|step| step <= timeline.world().steps())
    }

    /// How many tasks are done at the cursor.
    pub(super) fn count(&self, timeline: &Timeline) -> u64 {
        Task::ALL.iter().filter(|&&task| self.is_done(task, timeline)).count() as u64
    }

    /// Whether every task is done, and no command has followed.
    pub(super) fn is_just_finished(&self, timeline: &Timeline) -> bool {
        let last_command = self.notes.history.last_step();
        let last_task = self.notes.done_at.iter().flatten().max().copied();
        Task::ALL.iter().all(|&task| self.is_done(task, timeline)) && last_command < last_task
    }

    /// Switches to the notes of the playhead's history. A new history inherits those from before it diverges.
    fn follow(&mut self, playhead: &Playhead) {
        let history = playhead.fingerprints();
        let Some(divergence) = self.notes.history.divergence(history) else {
            return;
        };
        let next = match self
            .former
            .iter()
            .position(|notes| notes.history.divergence(history).is_none())
        {
            Some(nth) => self.former.remove(nth),
            None => {
                let mut inherited = Notes {
                    history: history.clone(),
                    ..self.notes
                };
                for step in inherited.steps_mut() {
                    step.take_if(|step| *step > divergence);
                }
                inherited
            }
        };
        self.former.push(mem::replace(&mut self.notes, next));
        if self.former.len() > FORMER_MAX {
            self.former.remove(0);
        }
    }

    /// Notes the reader's command, which has just been recorded. `before` is the situation that it has changed.
    pub(crate) fn note_command(&mut self, before: &Situation, playhead: &Playhead) {
        self.follow(playhead);
        let timeline = playhead.timeline();
        let Some((_, command)) = past_commands(timeline).last() else {
            return;
        };
        let step = timeline.world().steps();
        let leader = before.sound_leader().map(|leader| leader.server);
        if matches!(command, Command::Crash { server } if Some(server.0) == leader) {
            self.notes.crashed_at.get_or_insert(step);
        }
        if written(command).is_some() && before.cut_off_leader().is_none() {
            self.notes.written_at = Some(step);
        }
    }

    /// Notes the tasks that are done at the cursor.
    pub(crate) fn note_tasks(&mut self, playhead: &Playhead) {
        self.follow(playhead);
        let timeline = playhead.timeline();
        if self.is_finished {
            return;
        }
        let situation = facts::lesson_situation(timeline);
        for task in Task::ALL {
            if !self.is_done(task, timeline) && self.is_shown(task, &situation, timeline) {
                self.notes.done_at[task as usize] = Some(timeline.world().steps());
            }
        }
        self.is_finished = Task::ALL.iter().all(|&task| self.is_done(task, timeline));
    }

    fn is_shown(&self, task: Task, situation: &Situation, timeline: &Timeline) -> bool {
        let has_leader = facts::has_established_leader(situation, timeline);
        match task {
            Task::CrashLeader => self
                .notes
                .crashed_at
                .is_some_and(|step| has_election_since(step, timeline)),
            Task::Write => self.notes.written_at.is_some_and(|step| {
                let mut committed = situation.writes.iter().filter(|write| write.is_committed());
                committed.any(|write| timeline.recording().commands[write.command].0.step + 1 == step)
            }),
            Task::CutOff => situation.sound_leader().is_some() && situation.cut_off_leader().is_some(),
            Task::WriteToBoth => facts::has_both_fates(situation) && !facts::awaits_opening_write(situation, timeline),
            Task::Heal | Task::Retry if !has_leader || !self.is_done(Task::WriteToBoth, timeline) => false,
            Task::Heal => !has_cuts(timeline.world()) && facts::are_logs_repaired(timeline),
            Task::Retry => facts::write_to_retry(situation).is_none(),
        }
    }
}

/// Saving and restoring.
impl Progress {
    /// The steps, and whether the lesson is finished, separated by commas. An empty field means none.
    pub(crate) fn write(&self) -> String {
        let fields = self.notes.steps().chain([self.is_finished.then_some(1)]);
        let fields: Vec<_> = fields
            .map(|field| field.map(|number| number.to_string()).unwrap_or_default())
            .collect();
        fields.join(",")
    }

    /// Reads the output of [`Progress::write`] for the same history. Whatever cannot be read is not done.
    pub(crate) fn read(text: &str, playhead: &Playhead) -> Progress {
        let mut progress = Progress::default();
        progress.follow(playhead);
        let mut fields = text.split(',').map(|field| field.parse().ok());
        for step in progress.notes.steps_mut() {
            *step = fields.next().flatten();
        }
        progress.is_finished = fields.next().flatten().is_some();
        progress
    }

    /// Converts what earlier releases have stored: whether the reader had written, crashed the leader, written to two
    /// leaders and changed the past, and whether a leader that they had crashed was awaiting its successor.
    pub(crate) fn from_flags(flags: [bool; 4], has_crashed_leader: bool, playhead: &Playhead) -> Progress {
        let timeline = playhead.timeline();
        let [write, crash, split, past] = flags;
        let step = timeline.world().steps();
        let is_finished = write && crash && split && past;
        let own_commands = &timeline.recording().commands[opening::given_commands(timeline.recording())..];
        let last_write = own_commands.iter().rfind(|(_, command)| written(command).is_some());
        let is_split = situation_at(timeline).cut_off_leader().is_some();
        let notes = Notes {
            history: playhead.fingerprints().clone(),
            done_at: [crash, write, split, split, is_finished, is_finished].map(|is_done| is_done.then_some(step)),
            crashed_at: has_crashed_leader.then_some(step),
            written_at: last_write.filter(|_| !is_split).map(|(moment, _)| moment.step + 1),
        };
        Progress {
            notes,
            former: Vec::new(),
            is_finished,
        }
    }
}

fn has_election_since(step: u64, timeline: &Timeline) -> bool {
    let steps = step..=timeline.world().steps();
    let milestones = timeline.milestones();
    let since = &milestones[milestones.partition_point(|milestone| milestone.moment.step < step)..];
    since
        .iter()
        .any(|milestone| matches!(milestone.kind, MilestoneKind::Elected(_)) && steps.contains(&milestone.moment.step))
}
