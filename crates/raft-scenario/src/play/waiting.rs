//! Runs the cluster until a block is due: at a time ("at 5 ms", "+5 ms") or on a condition ("when S1 leads").
//!
//! A wait has three stages: `begin_wait` sets the deadline, `keeps_waiting` is called once before each simulator step,
//! and `end_wait` handles the outcome.
//!
//! A `when` normally counts only the events since the previous `when` ended. To tell those events apart, the history is
//! divided into [`Epoch`]s: a new one starts whenever a `when` begins or ends. But the event may have come earlier:
//!
//! ```text
//! when S2 installed a snapshot
//! when S3 installed a snapshot
//! ```
//!
//! If S3 is faster, its event happens while the first line is still waiting. The second line then saves a checkpoint
//! and waits for the event to happen again. If it does not, the runner restores the checkpoint, and the line succeeds
//! without any time having passed.
//!
//! The *opening* is the election that a `leader:` line asks for. Its blocks run before the author's.

use raft_core::Instant;

use super::checkpoint::Checkpoint;
use super::runner::ScriptRunner;
use crate::tally::Epoch;
use crate::{Block, Condition, FailureKind, Unknown, When};

/// What a block waits for.
#[derive(Debug)]
pub(super) struct Wait {
    pub(super) until: Instant,
    /// For "at 5 ms after 2 steps": how many more simulator steps may run at `until`. `None` if there is no limit.
    steps_left: Option<u64>,
    /// `None` unless the block is a `when`.
    condition: Option<WaitForCondition>,
}

#[derive(Debug)]
struct WaitForCondition {
    /// The epoch that began with the wait.
    epoch: Epoch,
    /// The cluster at the start of the wait, if the condition had come true while the previous `when` was waiting. If
    /// it does not come true again, the script continues from this state.
    checkpoint: Option<Box<Checkpoint>>,
    /// During the opening, which can undo any of its waits: the cluster at the start of this one.
    opening_checkpoint: Option<Box<Checkpoint>>,
}

impl Wait {
    pub(super) fn until(until: Instant) -> Wait {
        Wait {
            until,
            steps_left: None,
            condition: None,
        }
    }

    pub(super) fn can_rewind(&self) -> bool {
        self.condition
            .as_ref()
            .is_some_and(|condition| condition.checkpoint.is_some())
    }
}

impl ScriptRunner {
    /// Sets the deadline for a block. A `when` gives up after `wait_us_max`. An `at` in the past is a failure.
    pub(super) fn begin_wait(&mut self, block: &Block, wait_us_max: u64) -> Wait {
        let now = self.world.now();
        match &block.when {
            When::At(at) | When::AtStep(at, _) => {
                // If there was an opening, times count from its end.
                let at = self.plot_start.map_or(*at, |start| start.after_us(at.0));
                if at < now {
                    self.fail(block.line, &block.text, FailureKind::TimePassed, &[]);
                }
                let mut wait = Wait::until(at);
                if let When::AtStep(_, steps) = block.when {
                    wait.steps_left = Some(steps);
                }
                wait
            }
            When::After(us) => Wait::until(now.after_us(*us)),
            When::Until(conditions) => self.begin_wait_for_conditions(block, conditions, now.after_us(wait_us_max)),
        }
    }

    fn begin_wait_for_conditions(&mut self, block: &Block, conditions: &[Condition], until: Instant) -> Wait {
        // Remember these servers, to report any that never join the cluster.
        for id in conditions.iter().flat_map(Condition::watched_servers) {
            self.watched_servers.entry(id).or_insert(block.line);
        }
        let opening_checkpoint = self.opening.is_some().then(|| self.save_checkpoint());
        // What happened while the last `when` waited counts too, if it does not happen again.
        let was_met_earlier =
            !self.holds(conditions, self.last_when_ended) && self.holds(conditions, self.last_when_began);
        let checkpoint = was_met_earlier.then(|| self.save_checkpoint());
        Wait {
            until,
            steps_left: None,
            condition: Some(WaitForCondition {
                epoch: self.tally.begin_epoch(),
                checkpoint,
                opening_checkpoint,
            }),
        }
    }

    /// Whether the simulation must execute another step before the wait ends. Counts down `steps_left`.
    pub(super) fn keeps_waiting(&self, wait: &mut Wait, when: &When) -> bool {
        let is_met = matches!(when, When::Until(conditions) if self.holds(conditions, self.last_when_ended));
        let Some(next) = self.next_step_at().filter(|next| *next <= wait.until) else {
            return false;
        };
        // Several simulator steps can be due exactly at the deadline. Only those count toward `steps_left`.
        let is_at_deadline = next.max(self.world.now()) >= wait.until;
        match &mut wait.steps_left {
            Some(0) if is_at_deadline => false,
            Some(left) if is_at_deadline => {
                *left -= 1;
                true
            }
            _ => !is_met,
        }
    }

    /// Whether an "expect … within" needs another simulator step. Unlike a `when`, it counts all events since the
    /// start. If its time runs out, this moves the clock to the deadline.
    pub(super) fn keeps_expecting(&mut self, conditions: &[Condition], until: Instant) -> bool {
        if self.holds(conditions, Epoch::FIRST) {
            return false;
        }
        let has_time = self.next_step_at().is_some_and(|next| next <= until);
        if !has_time {
            self.world.idle_until(until);
        }
        has_time
    }

    /// Completes a wait once no more simulator steps are to run for it. Returns any blocks that the opening adds.
    pub(super) fn end_wait(&mut self, wait: Wait, block: &Block) -> Vec<Block> {
        let (Some(mut condition_wait), When::Until(conditions)) = (wait.condition, &block.when) else {
            self.end_timed_wait(wait.until);
            return Vec::new();
        };
        let added = if let Some(checkpoint) = condition_wait.opening_checkpoint.take() {
            self.end_opening_wait(block, conditions, *checkpoint, condition_wait.epoch)
        } else {
            self.end_wait_for_conditions(condition_wait, block, conditions, wait.until);
            Vec::new()
        };
        self.last_when_ended = self.tally.begin_epoch();
        added
    }

    /// Moves the clock to the deadline, but stops short of a simulator step that is due and was not run.
    fn end_timed_wait(&mut self, deadline: Instant) {
        let until = match self.next_step_at() {
            Some(next) if next <= deadline => Instant(next.0.saturating_sub(1)),
            _ => deadline,
        };
        self.world.idle_until(until);
    }

    /// Ends a `when`. If its conditions are still false, it rewinds to its checkpoint, or fails if it has none.
    fn end_wait_for_conditions(
        &mut self,
        wait: WaitForCondition,
        block: &Block,
        conditions: &[Condition],
        deadline: Instant,
    ) {
        let WaitForCondition { epoch, checkpoint, .. } = wait;
        self.missed_line = None;
        if self.holds(conditions, self.last_when_ended) {
            self.check_other_reading(block.line, conditions, self.last_when_ended);
        } else if let Some(checkpoint) = checkpoint {
            self.restore(*checkpoint, epoch);
            self.check_other_reading(block.line, conditions, self.last_when_began);
        } else {
            self.world.idle_until(deadline);
            self.report_timeout(block, conditions);
        }

        self.last_when_began = epoch;
    }

    /// Records why a `when` failed. Its conditions are evaluated over the whole history, to distinguish an event that
    /// came too early from one that never came.
    fn report_timeout(&mut self, block: &Block, conditions: &[Condition]) {
        let truth = Condition::truth_of_all(conditions, self.context(Epoch::FIRST));
        let kind = match truth {
            Ok(true) => FailureKind::TrueTooEarly,
            Ok(false) | Err(Unknown::NoLeader) => FailureKind::TimedOut,
            Err(why) => FailureKind::CannotTell(why),
        };
        self.fail(block.line, &block.text, kind, conditions);
        self.missed_line = Some(block.line);
    }
}
