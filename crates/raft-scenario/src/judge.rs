//! Judges a reader's attempt at a task, such as a puzzle.
//!
//! An attempt is a recording. It must begin with the history that the task's author set up, continue with allowed
//! moves only, and meet the task's goals. A *move* is one action by the reader, and can consist of several commands.
//!
//! The judge replays the recording by itself and counts commands, not clicks, so undoing, branches and links cannot
//! change a verdict. It rejects a forged link whose commands have impossible moments, which would keep every timer from
//! firing.

use crate::allowed::Allowed;
use crate::progress::{Forged, GoalProgress};
use crate::task::Task;
use crate::tool::Objection;
use raft_sim::{Command, Config, Moment, Recording};

/// Judges any recording at any moment. A call for a later moment of the same history replays only the new steps.
#[derive(Clone, Debug)]
pub struct Judge {
    allowed: Option<Allowed>,
    /// The history until the task begins.
    start: Recording,
    begin: Moment,
    progress: GoalProgress,
}

/// The state of an attempt at a given moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The goals have not been met yet.
    Open {
        /// See [`Allowed::count_moves`].
        moves: u64,
    },
    /// The goals were met. Later events do not count.
    Solved {
        /// The first moment at which the goals were met.
        at: Moment,
        /// The moves until then.
        moves: u64,
    },
    /// The configuration, the seed or the commands before the task differ from the task's.
    OtherStart,
    NotAllowed(Objection),
    /// The recording was tampered with: it has a command at a moment that never occurs in its history.
    Forged,
}

impl Judge {
    /// Creates a judge for a task that starts at the moment `begin` of a recording.
    pub fn new(task: &Task, recording: &Recording, begin: Moment) -> Judge {
        let mut start = recording.clone();
        start.truncate_at_step(begin.step);
        Judge {
            allowed: task.allowed.clone(),
            progress: GoalProgress::new(task.goals.clone(), &start, begin),
            start,
            begin,
        }
    }

    /// The history until the task begins.
    pub fn start(&self) -> &Recording {
        &self.start
    }

    /// What the task allows; `None` if there are no limits.
    pub fn allowed(&self) -> Option<&Allowed> {
        self.allowed.as_ref()
    }

    /// Judges a recording up to a moment. The cost is proportional to the number of steps replayed.
    pub fn verdict(&mut self, recording: &Recording, until: Moment) -> Verdict {
        let Some(attempt) = self.commands_after_start(recording) else {
            return Verdict::OtherStart;
        };
        let solved_at = match self.progress.follow(recording, until) {
            Ok(solved_at) => solved_at,
            Err(Forged) => return Verdict::Forged,
        };

        // Commands after the goals were met do not count.
        let counted = commands_before(attempt, solved_at.unwrap_or(until));
        match (self.count_moves(counted), solved_at) {
            (Err(objection), _) => Verdict::NotAllowed(objection),
            (Ok(moves), None) => Verdict::Open { moves },
            (Ok(moves), Some(at)) => Verdict::Solved { at, moves },
        }
    }

    /// How many steps were replayed for the last verdict.
    pub fn steps(&self) -> u64 {
        self.progress.steps()
    }

    /// Whether this many allowed moves use up all of the task's tools.
    pub fn has_no_moves_after(&self, moves: u64) -> bool {
        self.allowed.as_ref().and_then(Allowed::moves_max) == Some(moves)
    }

    /// For each goal, how much of it is met at the moment of the last verdict, in percent. Only a goal with a duration,
    /// like "S2 is down for 100 ms", can be partly met.
    pub fn percents(&self, at: Moment) -> Vec<u8> {
        self.progress.percents(at.at)
    }

    /// Why these commands would not be allowed at a moment of a recording.
    pub fn objection(&self, recording: &Recording, now: Moment, commands: &[Command]) -> Option<Objection> {
        let mut attempt = commands_before(self.commands_after_start(recording)?, now).to_vec();
        let moments = (now.step..).map(|step| Moment { step, ..now });
        attempt.extend(moments.zip(commands.iter().cloned()));
        self.count_moves(&attempt).err()
    }

    /// The reader's commands; `None` if the recording does not begin with the task's start.
    fn commands_after_start<'a>(&self, recording: &'a Recording) -> Option<&'a [(Moment, Command)]> {
        let attempt = recording.commands.strip_prefix(&*self.start.commands)?;
        let is_later = |(moment, _): &(Moment, Command)| moment.step >= self.begin.step && moment.at >= self.begin.at;
        // Ignore `manual_retention`: it differs between releases, and a solution from any release counts.
        let config = Config {
            manual_retention: self.start.config.manual_retention,
            ..recording.config.clone()
        };
        let is_same_cluster = (&config, recording.seed) == (&self.start.config, self.start.seed);
        (is_same_cluster && attempt.iter().all(is_later)).then_some(attempt)
    }

    fn count_moves(&self, commands: &[(Moment, Command)]) -> Result<u64, Objection> {
        let allowed = self.allowed.as_ref();
        allowed.map_or(Ok(commands.len() as u64), |allowed| allowed.count_moves(commands))
    }
}

/// The commands that were carried out before a moment.
fn commands_before(commands: &[(Moment, Command)], moment: Moment) -> &[(Moment, Command)] {
    &commands[..commands.partition_point(|(other, _)| other.step < moment.step && other.at <= moment.at)]
}
