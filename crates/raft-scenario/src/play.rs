//! Plays a script: carries out its instructions at the right time, and checks its expectations. All commands are
//! recorded, so that the history can be replayed without the script.
//!
//! A [`Playing`] advances incrementally, so that the page stays responsive. Its running time grows with the number of
//! events, and `Limits` stop scripts that would never end.
//!
//! A script is a list of blocks. Each [`Block`] first waits for its time or condition while the simulation runs,
//! and then carries out its actions in order. [`Playing`] keeps the position in the script, and [`ScriptRunner`] owns
//! the cluster and the results. A failed expectation or instruction is noted, and the script continues.

mod captions;
mod checkpoint;
mod cluster;
mod messages;
mod opening;
mod runner;
mod waiting;

use std::collections::VecDeque;

use playground_text::{Text, mistakes};
use raft_core::Instant;

use crate::caption::{Lifeline, Narration, Stop};
use crate::evaluate::Evidence;
use crate::failure::Failure;
use crate::failure_kind::FailureKind;
use crate::{Block, Condition, LocalizedText, Puzzle, Scenario, ScriptAction, Warning, When};
use raft_sim::{Event, Moment, Property, Recording, TraceHash, World};
use runner::ScriptRunner;
use waiting::Wait;

pub(crate) use cluster::delays_election;

/// The result of playing a script.
#[derive(Clone, Debug)]
pub struct Play {
    pub recording: Recording,
    /// When the election that `leader:` asks for was over.
    pub plot_start: Option<Instant>,
    pub end: Moment,
    /// The trace hash at the last moment.
    pub trace_hash: TraceHash,
    /// The cluster at the last moment.
    pub world: World,
    /// All events; empty if the script was [played without them](Scenario::begin).
    pub events: Vec<Event>,
    /// The captions, each with the moment at which playback pauses for it.
    pub stops: Vec<Stop>,
    /// The lines to show on the way to the stops.
    pub narration: Vec<Narration>,
    /// The notes that belong to no caption.
    pub notes: Vec<(Moment, Lifeline, LocalizedText)>,
    /// When each line ran, in order: a block at the moment it was triggered, and an action at the moment just after it.
    /// A line appears once for its block and once for each of its actions.
    pub lines: Vec<(usize, Moment)>,
    pub failures: Vec<Failure>,
    pub warnings: Vec<Warning>,
}

/// A script that is being played.
#[derive(Debug)]
pub struct Playing {
    runner: ScriptRunner,
    /// What remains of the script. The current block is at the front.
    script: VecDeque<Block>,
    /// How long a block waits for its condition.
    wait_us_max: u64,
    /// The wait in progress, for the current block's trigger or for an "expect … within".
    wait: Option<Wait>,
    phase: BlockPhase,
    /// When the most recent block began to wait.
    begun_at: Moment,
    /// See [`Play::lines`].
    lines: Vec<(usize, Moment)>,
    narration: Vec<Narration>,
    /// Where the instructions begin that the current block has carried out since its last caption or narration.
    untold_from: Moment,
    /// Whether the script exceeded a limit.
    is_aborted: bool,
    /// The properties that the script expects to be violated.
    expected_violations: Vec<Property>,
    puzzle: Option<Puzzle>,
}

/// How far the current block has got.
#[derive(Clone, Copy, Debug)]
enum BlockPhase {
    /// The block is waiting for its trigger: a time or a condition.
    AwaitingTrigger,
    /// The block has been triggered. Its actions before the index `next_action` have been carried out.
    Acting { next_action: usize },
}

/// How far a script has been played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlayProgress {
    /// The current block's line.
    pub line: usize,
    pub now: Instant,
    /// The time at which that block ends at the latest.
    pub until: Instant,
}

impl Scenario {
    /// Plays the script.
    ///
    /// # Panics
    ///
    /// If the configuration has been changed so that it does not pass [`Config::check`](raft_sim::Config::check).
    pub fn play(&self) -> Play {
        let keeps_events = true;
        let mut playing = Playing::new(self, keeps_events);
        while playing.advance() {
            // Each call plays one more simulator step or action.
        }
        playing.finish()
    }

    /// Begins to play the script. Events are not kept, because they would take most of the memory.
    ///
    /// # Panics
    ///
    /// If the configuration has been changed so that it does not pass [`Config::check`](raft_sim::Config::check).
    pub fn begin(&self) -> Playing {
        let keeps_events = false;
        Playing::new(self, keeps_events)
    }
}

impl Playing {
    fn new(scenario: &Scenario, keeps_events: bool) -> Playing {
        Playing {
            begun_at: Moment::default(),
            lines: Vec::new(),
            narration: Vec::new(),
            untold_from: Moment::default(),
            is_aborted: false,
            runner: ScriptRunner::new(scenario, keeps_events),
            script: scenario.script.iter().cloned().collect(),
            wait_us_max: scenario.wait_us_max,
            wait: None,
            phase: BlockPhase::AwaitingTrigger,
            expected_violations: scenario.violates(),
            puzzle: scenario.puzzle.clone(),
        }
    }

    /// Executes one simulator step, or one action of the script. Returns whether there was anything to do.
    pub fn advance(&mut self) -> bool {
        if self.is_aborted {
            return false;
        }
        // Take the block out, so that it can be borrowed alongside `self`. It goes back unless it is over.
        let Some(block) = self.script.pop_front() else {
            return false;
        };

        let is_block_over = self.advance_block(&block);
        if is_block_over {
            self.phase = BlockPhase::AwaitingTrigger;
        } else {
            self.script.push_front(block);
        }
        true
    }

    /// Does the next piece of work for the current block, which is not in `script`. Returns whether the block is over.
    fn advance_block(&mut self, block: &Block) -> bool {
        // An exceeded limit aborts the script. The exception is a `when` that has saved a checkpoint to fall back on:
        // its wait ends early instead.
        let exceeded_limit = self.runner.exceeded_limit();
        let has_exceeded_limit = exceeded_limit.is_some();
        let can_rewind = self.wait.as_ref().is_some_and(Wait::can_rewind);
        if let Some(reason) = exceeded_limit
            && !can_rewind
        {
            self.abort(block, reason);
            return false;
        }

        let BlockPhase::Acting { next_action } = self.phase else {
            self.await_trigger(block, has_exceeded_limit);
            return false;
        };
        if next_action < block.actions.len() {
            self.run_action(block, next_action);
            return false;
        }

        // The last block lasts until all timed faults ("… for 200 ms") have ended.
        let is_last_block = self.script.is_empty();
        if is_last_block && self.runner.endings.next_at().is_some() {
            self.runner.step_cluster();
            return false;
        }
        true
    }

    /// Ends the script with a failure at the running action's line, or else at the block's first line.
    fn abort(&mut self, block: &Block, reason: Text) {
        let running_action = match self.phase {
            BlockPhase::AwaitingTrigger => None,
            BlockPhase::Acting { next_action } => block.actions.get(next_action),
        };
        let (line, text) = match running_action {
            Some((line, text, _)) => (*line, text),
            None => (block.line, &block.text),
        };
        self.runner.failures.push(Failure {
            line,
            text: text.clone(),
            at: self.runner.world.now(),
            kind: FailureKind::TooManySteps,
            situation: reason,
            evidence: Evidence::default(),
        });
        self.is_aborted = true;
    }

    /// Runs one simulator step, or ends the wait if the block's time or condition has come.
    fn await_trigger(&mut self, block: &Block, has_exceeded_limit: bool) {
        let runner = &mut self.runner;
        // The first call for a block begins the wait, and later calls continue it.
        let wait = self.wait.get_or_insert_with(|| {
            self.begun_at = runner.world.moment();
            runner.begin_wait(block, block.wait_us_max.unwrap_or(self.wait_us_max))
        });
        if !has_exceeded_limit && runner.keeps_waiting(wait, &block.when) {
            runner.step_cluster();
            return;
        }

        let wait = self.wait.take().expect("the block waited");
        for added in runner.end_wait(wait, block).into_iter().rev() {
            self.script.push_front(added);
        }
        self.lines.push((block.line, runner.world.moment()));
        self.untold_from = runner.world.moment();
        self.phase = BlockPhase::Acting { next_action: 0 };
    }

    /// Carries out one of the block's actions. While an "expect … within" waits, runs one simulator step instead.
    fn run_action(&mut self, block: &Block, position: usize) {
        let runner = &mut self.runner;
        let (line, text, action) = &block.actions[position];
        if let ScriptAction::ExpectWithin(conditions, us) = action {
            // Only the first call for this action sets the deadline.
            let deadline = runner.world.now().after_us(*us);
            let wait = self.wait.get_or_insert(Wait::until(deadline));
            if runner.keeps_expecting(conditions, wait.until) {
                runner.step_cluster();
                return;
            }
        }

        self.wait = None;
        self.phase = BlockPhase::Acting {
            next_action: position + 1,
        };
        runner.perform_action(*line, text, action);
        let moment = runner.world.moment();
        self.lines.push((*line, moment));

        let announces = block.announces_instructions(position);
        if let ScriptAction::Do(_) = action
            && announces
            && let Some(announcement) = self.narration.last_mut().filter(|line| line.moment.at == moment.at)
        {
            announcement.moment = moment;
        }
        if let ScriptAction::Narrate(text) = action {
            let awaited = match &block.when {
                When::Until(conditions) => Condition::joint_subjects(conditions, &runner.world),
                _ => Vec::new(),
            };
            self.narration.push(Narration {
                servers: if awaited.len() > 1 { awaited } else { Vec::new() },
                line: *line,
                from: if announces { moment } else { self.untold_from },
                moment,
                stop: runner.stops.len(),
                text: LocalizedText::of(&text.en, &text.zh),
            });
        }
        if matches!(action, ScriptAction::Say(_) | ScriptAction::Narrate(_)) || moment.at > self.untold_from.at {
            self.untold_from = moment;
        }
    }

    /// How far the script has been played; `None` once it has ended.
    pub fn progress(&self) -> Option<PlayProgress> {
        let now = self.runner.world.now();
        let block = self.script.front()?;
        Some(PlayProgress {
            line: block.line,
            now,
            until: self.wait.as_ref().map_or(now, |wait| wait.until),
        })
    }

    /// When the most recent block began. If the script was stopped, this is before it exceeded the limit.
    pub fn begun_at(&self) -> Moment {
        self.begun_at
    }

    /// The script's cost so far: simulation steps plus examined events and conditions. It is the same on every machine.
    pub fn work(&self) -> u64 {
        self.runner.steps + self.runner.tally.work()
    }

    /// The result of the part of the script that has been played.
    pub fn finish(self) -> Play {
        let mut runner = self.runner;
        // A limit can stop the script during its opening, the election that `leader:` asks for.
        runner.end_opening();
        if self.puzzle.is_none() {
            // The reader takes over from here, and expects servers to time out by themselves.
            runner.end_manual_timeouts();
        }

        // Only a script that has run to its end must have added all the servers that it names.
        if self.script.is_empty() {
            runner.check_servers();
            runner.check_clients();
            if let Some(puzzle) = &self.puzzle {
                runner.finish_puzzle(puzzle, self.wait_us_max);
            }
        }
        runner.check_violations(&self.expected_violations);
        // A script without captions plays to its end. Any other ends at its last caption.
        let is_unreached = |narration: &&Narration| narration.stop > 0 && narration.stop == runner.stops.len();
        if let Some(&Narration { line, .. }) = self.narration.iter().find(is_unreached) {
            let message = mistakes::narration_after_last_caption();
            runner.warnings.push(Warning::flaw(line, message));
        }
        Play {
            plot_start: runner.plot_start,
            end: runner.world.moment(),
            trace_hash: runner.world.trace_hash(),
            world: runner.world,
            recording: runner.recording,
            events: runner.events,
            stops: runner.stops,
            narration: self.narration,
            notes: runner.notes,
            lines: self.lines,
            failures: runner.failures,
            warnings: runner.warnings,
        }
    }
}
