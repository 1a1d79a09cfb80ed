//! Recordings: everything needed to replay a history.

use crate::{Command, Config, Moment};

/// Everything that determines a history. Replaying a recording gives the same history, bit for bit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recording {
    /// The cluster's configuration.
    pub config: Config,
    /// The seed for all random choices.
    pub seed: u64,
    /// The commands in order, each with its moment. A command is carried out right after the last step of its moment.
    pub commands: Vec<(Moment, Command)>,
}

impl Recording {
    /// A recording without commands.
    #[must_use]
    pub fn new(config: Config, seed: u64) -> Recording {
        let commands = Vec::new();
        Recording { config, seed, commands }
    }

    /// The moment at which the histories of two recordings of the same cluster diverge; `None` if they never do.
    #[must_use]
    pub fn diverges_at(&self, other: &Recording) -> Option<Moment> {
        let pairs = self.commands.iter().zip(&other.commands);
        let common = pairs.take_while(|(mine, theirs)| mine == theirs).count();
        let next = |recording: &Recording| recording.commands.get(common).map(|(moment, _)| *moment);
        next(self).into_iter().chain(next(other)).min()
    }
}
