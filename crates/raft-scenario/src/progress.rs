//! Follows a recording and finds the first moment at which the goals of a task are met.
//!
//! The recording is replayed in a separate world, so the result depends only on the recording and the moment. It does
//! not matter whether the reader got there by playing, seeking or opening a link.
//!
//! Goals come in stages: a goal that begins with "then" starts a new one. Only the current stage is evaluated, after
//! each step. It is passed once all of its goals are true and have lasted as long as they must. That time, when the
//! stage is *due*, can fall between two steps.

use raft_core::Instant;

use crate::evaluate::Context;
use crate::tally::{Epoch, EventTally};
use crate::task::Goal;
use raft_sim::Replayer;
use raft_sim::{Moment, Recording};

/// A history's progress towards a list of goals.
#[derive(Clone, Debug)]
pub(crate) struct GoalProgress {
    goals: Vec<Goal>,
    /// When the task begins.
    begin: Moment,
    replayer: Replayer,
    /// The part of the recording that has been replayed.
    replayed: Recording,
    /// The time of the last step, or a later time at which the goals had held for long enough.
    now: Instant,
    tally: EventTally,
    /// The first epoch whose events count; `None` until the task begins.
    since: Option<Epoch>,
    /// How many goals have been met and are no longer evaluated.
    goals_passed: usize,
    /// For each goal, since when its conditions have been true.
    true_since: Vec<Option<Instant>>,
    solved_at: Option<Moment>,
}

/// The recording has a command at a moment that its history does not have. Replaying it would stop or reverse time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Forged;

impl GoalProgress {
    pub(crate) fn new(goals: Vec<Goal>, recording: &Recording, begin: Moment) -> GoalProgress {
        let replayer = Replayer::new(recording);
        GoalProgress {
            tally: EventTally::new(goals.iter().flat_map(|goal| &goal.conditions)),
            true_since: vec![None; goals.len()],
            replayed: Recording::new(recording.config.clone(), recording.seed),
            now: replayer.world.now(),
            since: None,
            goals_passed: 0,
            solved_at: None,
            goals,
            begin,
            replayer,
        }
    }

    /// The first moment up to `until` at which all goals are met. Resumes from the last call if possible.
    pub(crate) fn follow(&mut self, recording: &Recording, until: Moment) -> Result<Option<Moment>, Forged> {
        if !self.is_prefix_of(recording, until) {
            *self = GoalProgress::new(std::mem::take(&mut self.goals), recording, self.begin);
        }
        while self.solved_at.is_none() {
            let world = &self.replayer.world;
            let next = self.replayer.next_step_at(recording);
            let begins_now = self.since.is_none() && world.steps() >= self.begin.step && self.begin.at <= until.at;
            let can_step = world.steps() < until.step && next.is_some_and(|next| next <= until.at);

            if begins_now {
                self.since = Some(self.tally.begin_epoch());
                self.evaluate(self.begin.at);
            } else if let Some(due) = self.stage_due_at()
                && due <= until.at
                && self.precedes_next_step(due, recording)
            {
                self.evaluate(due);
            } else if can_step {
                self.step(recording)?;
            } else {
                break;
            }
        }
        Ok(self.solved_at)
    }

    /// Whether a stage that is due at `at` is evaluated before the next step. At equal times, the simulator's own steps
    /// come first, then the evaluation, and then the recorded commands.
    fn precedes_next_step(&self, at: Instant, recording: &Recording) -> bool {
        let own_step = self.replayer.world.next_step_at();
        let step_or_command = self.replayer.next_step_at(recording);
        own_step.is_none_or(|next| at < next) && step_or_command.is_none_or(|next| at <= next)
    }

    pub(crate) fn steps(&self) -> u64 {
        self.replayer.world.steps()
    }

    /// For each goal, how much of it is met at a time before the next step, in percent.
    pub(crate) fn percents(&self, now: Instant) -> Vec<u8> {
        (0..self.goals.len())
            .map(|position| self.percent(position, now))
            .collect()
    }

    fn percent(&self, position: usize, now: Instant) -> u8 {
        if position < self.goals_passed {
            return 100;
        }
        let Some(true_since) = self.true_since[position] else {
            return 0;
        };
        let needed_us = self.goals[position].lasts_us;
        let lasted_us = now.0.saturating_sub(true_since.0);
        if lasted_us >= needed_us {
            return 100;
        }
        (lasted_us * 100 / needed_us) as u8
    }

    /// Whether the part replayed so far is a prefix of this history.
    fn is_prefix_of(&self, recording: &Recording, until: Moment) -> bool {
        let Recording {
            config, seed, commands, ..
        } = &self.replayed;
        let is_ahead = |moment: Moment| moment.step >= self.replayer.world.steps() && moment.at >= self.now;
        let next = recording.commands.get(commands.len());
        (config, seed) == (&recording.config, &recording.seed)
            && recording.commands.starts_with(commands)
            && next.is_none_or(|(moment, _)| is_ahead(*moment))
            && is_ahead(until)
    }

    fn step(&mut self, recording: &Recording) -> Result<(), Forged> {
        let world = &self.replayer.world;
        if let Some(recorded @ (moment, _)) = self.replayer.next_command(recording) {
            let skips_due_step = moment.at > world.now() && world.next_step_at().is_some_and(|next| next < moment.at);
            if skips_due_step || moment.at < world.now() {
                return Err(Forged);
            }
            self.replayed.commands.push(recorded.clone());
        }
        step_and_count(&mut self.replayer, recording, &mut self.tally);
        self.evaluate(self.replayer.world.now());
        Ok(())
    }

    /// The positions of the goals that count now.
    fn current_stage(&self) -> std::ops::Range<usize> {
        let later = (self.goals_passed + 1..self.goals.len()).find(|&position| self.goals[position].follows);
        self.goals_passed..later.unwrap_or(self.goals.len())
    }

    /// When the current goals will have lasted long enough, if all are true.
    fn stage_due_at(&self) -> Option<Instant> {
        // Nothing is due before the task begins.
        self.since?;
        let mut due = self.now;
        for position in self.current_stage() {
            let lasts_us = self.goals[position].lasts_us;
            due = due.max(self.true_since[position]?.after_us(lasts_us));
        }
        Some(due)
    }

    /// Evaluates the current goals. The goals that follow them are first evaluated after the next step.
    fn evaluate(&mut self, now: Instant) {
        self.now = self.now.max(now);
        let Some(since) = self.since else { return };
        let context = Context {
            world: &self.replayer.world,
            tally: &self.tally,
            since,
        };
        for position in self.current_stage() {
            let conditions = &self.goals[position].conditions;
            if conditions.iter().all(|condition| condition.holds(context)) {
                self.true_since[position].get_or_insert(self.now);
            } else {
                self.true_since[position] = None;
            }
        }
        if self.stage_due_at() == Some(self.now) {
            self.pass_stage();
        }
    }

    /// Moves on to the next stage, in which only new events count. Passing the last stage solves the task.
    fn pass_stage(&mut self) {
        self.goals_passed = self.current_stage().end;
        self.since = Some(self.tally.begin_epoch());
        self.solved_at = (self.goals_passed == self.goals.len()).then_some(Moment {
            step: self.replayer.world.steps(),
            at: self.now,
        });
    }
}

/// Replays the next step and counts its events.
pub(crate) fn step_and_count(replayer: &mut Replayer, recording: &Recording, tally: &mut EventTally) {
    let mut events = Vec::new();
    let messages = replayer.world.messages();
    replayer.step(recording, &mut events);
    let sent = if tally.needs_messages() {
        tally.sent_after(messages, &replayer.world)
    } else {
        Vec::new()
    };
    tally.count(&events, &sent, &replayer.world);
}
