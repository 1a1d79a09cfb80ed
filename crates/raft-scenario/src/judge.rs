//! Judges an attempt at a task. The attempt must have the task's start, use only allowed moves and meet the goals.

use crate::allowed::{Allowed, Objection};
use crate::progress::{Forged, GoalProgress};
use crate::task::Task;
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
    /// A command is recorded at a moment that the history does not have, which no reader can produce.
    Forged,
}

impl Judge {
    /// Creates a judge for a task that starts at the moment `begin` of a recording.
    pub fn new(task: &Task, recording: &Recording, begin: Moment) -> Judge {
        let mut start = recording.clone();
        start.commands.retain(|(moment, _)| moment.step < begin.step);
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
        let Some(own) = self.own_commands(recording) else {
            return Verdict::OtherStart;
        };
        let reached = match self.progress.follow(recording, until) {
            Ok(reached) => reached,
            Err(Forged) => return Verdict::Forged,
        };
        match (
            self.count_moves(commands_before(own, reached.unwrap_or(until))),
            reached,
        ) {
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

    /// For each goal, how much of it is met at the moment of the last verdict, in percent. Only a goal that has to last
    /// can be between 0 and 100.
    pub fn percents(&self, at: Moment) -> Vec<u8> {
        self.progress.percents(at.at)
    }

    /// Why these commands would not be allowed at a moment of a recording.
    pub fn objection(&self, recording: &Recording, now: Moment, commands: &[Command]) -> Option<Objection> {
        let mut all = commands_before(self.own_commands(recording)?, now).to_vec();
        let moments = (now.step..).map(|step| Moment { step, ..now });
        all.extend(moments.zip(commands.iter().cloned()));
        self.count_moves(&all).err()
    }

    /// The commands after the start; `None` if the recording has another start.
    fn own_commands<'a>(&self, recording: &'a Recording) -> Option<&'a [(Moment, Command)]> {
        let own = recording.commands.strip_prefix(&*self.start.commands)?;
        let is_later = |(moment, _): &(Moment, Command)| moment.step >= self.begin.step && moment.at >= self.begin.at;
        // Releases differ in the reserve that a manual snapshot keeps, and a solution from any of them counts.
        let config = Config {
            manual_retention: self.start.config.manual_retention,
            ..recording.config.clone()
        };
        let is_same_cluster = (&config, recording.seed) == (&self.start.config, self.start.seed);
        (is_same_cluster && own.iter().all(is_later)).then_some(own)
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
