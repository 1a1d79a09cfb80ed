//! Recognizes a history, and where it diverges from another, without copying or comparing its commands.

use std::hash::{DefaultHasher, Hash, Hasher};

use raft_sim::{Command, Moment};

/// One fingerprint for each command of a history, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Fingerprints(Vec<Fingerprint>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Fingerprint {
    /// The step count at which the command was given.
    step: u64,
    /// Covers this command and all before it, with their moments.
    hash: u64,
}

impl Fingerprints {
    pub(crate) fn of(commands: &[(Moment, Command)]) -> Fingerprints {
        let mut fingerprints = Fingerprints::default();
        for (moment, command) in commands {
            fingerprints.record(*moment, command);
        }
        fingerprints
    }

    /// Adds a command. As in a timeline, it replaces those from its step on.
    pub(crate) fn record(&mut self, moment: Moment, command: &Command) {
        while self.0.pop_if(|last| last.step >= moment.step).is_some() {}
        let mut hasher = DefaultHasher::new();
        (self.0.last().map(|last| last.hash), moment, command).hash(&mut hasher);
        self.0.push(Fingerprint {
            step: moment.step,
            hash: hasher.finish(),
        });
    }

    pub(crate) fn last_step(&self) -> Option<u64> {
        self.0.last().map(|last| last.step)
    }

    /// How many commands two histories have in common at their start.
    pub(crate) fn shared_commands(&self, other: &Fingerprints) -> usize {
        // Histories mostly differ near their ends.
        let last_shared = self.0.iter().zip(&other.0).rposition(|(mine, theirs)| mine == theirs);
        last_shared.map_or(0, |position| position + 1)
    }

    /// The step from which on another history differs; `None` if it has the same commands.
    pub(crate) fn divergence(&self, other: &Fingerprints) -> Option<u64> {
        let shared = self.shared_commands(other);
        let first_differing = [self.0.get(shared), other.0.get(shared)].into_iter().flatten();
        first_differing.map(|fingerprint| fingerprint.step).min()
    }
}

#[cfg(test)]
mod tests {
    use raft_core::{Instant, NodeId, Random};
    use raft_sim::{Config, Recording};

    use super::*;

    /// There are so few moments and commands that histories often have the same one after they have diverged.
    #[test]
    fn fingerprints_diverge_where_the_recordings_do() {
        let mut random = Random::new(1);
        let mut recording = Recording::new(Config::default(), 0);
        let mut fingerprints = Fingerprints::default();
        let mut histories = vec![(recording.clone(), fingerprints.clone())];
        for _ in 0..200 {
            let step = random.between(0, 5);
            let moment = Moment {
                step,
                at: Instant(step),
            };
            let command = Command::Crash {
                server: NodeId(random.between(1, 2)),
            };
            fingerprints.record(moment, &command);
            recording.commands.retain(|(earlier, _)| earlier.step < step);
            recording.commands.push((moment, command));
            assert_eq!(fingerprints, Fingerprints::of(&recording.commands));

            for (other, other_fingerprints) in &histories {
                let expected = recording.diverges_at(other).map(|moment| moment.step);
                assert_eq!(fingerprints.divergence(other_fingerprints), expected);
            }
            histories.push((recording.clone(), fingerprints.clone()));
        }
    }
}
