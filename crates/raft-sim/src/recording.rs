//! Recordings: everything needed to replay a history.

use std::hash::{Hash, Hasher};

use crate::{Command, Config, Moment};

/// Everything that determines a history. Replaying a recording gives the same history, bit for bit.
#[derive(Clone, Debug, Eq)]
pub struct Recording {
    /// The cluster's configuration.
    pub config: Config,
    /// The seed for all random choices.
    pub seed: u64,
    /// The commands in order, each with its moment. A command is carried out right after the last step of its moment.
    pub commands: Vec<(Moment, Command)>,
    /// The positions of the [`Command::Crash`]es that a script calls planned stops, in order. They change how the
    /// history is shown, but not the history itself, so codes and comparisons leave them out.
    pub planned_stops: Vec<usize>,
}

impl PartialEq for Recording {
    fn eq(&self, other: &Recording) -> bool {
        (&self.config, self.seed, &self.commands) == (&other.config, other.seed, &other.commands)
    }
}

impl Hash for Recording {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.config, self.seed, &self.commands).hash(state);
    }
}

impl Recording {
    /// A recording without commands.
    #[must_use]
    pub fn new(config: Config, seed: u64) -> Recording {
        Recording::with_commands(config, seed, Vec::new())
    }

    /// A recording without planned stops.
    #[must_use]
    pub fn with_commands(config: Config, seed: u64, commands: Vec<(Moment, Command)>) -> Recording {
        Recording {
            config,
            seed,
            commands,
            planned_stops: Vec::new(),
        }
    }

    /// Keeps only the first `len` commands.
    pub fn truncate(&mut self, len: usize) {
        self.commands.truncate(len);
        self.planned_stops.retain(|&position| position < len);
    }

    /// Keeps only the commands before this step.
    pub fn truncate_at_step(&mut self, step: u64) {
        self.truncate(self.commands.partition_point(|(moment, _)| moment.step < step));
    }

    /// Whether the command at this position is a planned stop.
    #[must_use]
    pub fn is_planned_stop(&self, position: usize) -> bool {
        self.planned_stops.binary_search(&position).is_ok()
    }

    /// Takes over a script's planned stops, as far as both recordings have the same commands.
    #[must_use]
    pub fn with_stops_of(self, script: &Recording) -> Recording {
        let common = self.common_commands(script);
        let planned_stops = script.planned_stops.iter().copied();
        Recording {
            planned_stops: planned_stops.filter(|&position| position < common).collect(),
            ..self
        }
    }

    /// Whether two recordings begin alike, so that their histories can differ only by their commands.
    #[must_use]
    pub fn is_same_cluster(&self, other: &Recording) -> bool {
        (&self.config, self.seed) == (&other.config, other.seed)
    }

    /// The moment at which the histories of two recordings of the same cluster diverge; `None` if they never do.
    #[must_use]
    pub fn diverges_at(&self, other: &Recording) -> Option<Moment> {
        let common = self.common_commands(other);
        let next = |recording: &Recording| recording.commands.get(common).map(|(moment, _)| *moment);
        next(self).into_iter().chain(next(other)).min()
    }

    fn common_commands(&self, other: &Recording) -> usize {
        let pairs = self.commands.iter().zip(&other.commands);
        pairs.take_while(|(mine, theirs)| mine == theirs).count()
    }
}
