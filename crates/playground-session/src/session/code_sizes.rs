//! The size of a history's code up to any of its commands, without counting from the start.

use raft_sim::{CodeSize, Command, Config, Moment};

/// A size is saved after every so many commands. Each holds the encoded commands, so they cannot all be saved.
const COMMANDS_PER_SIZE: usize = 256;

/// The saved sizes of one history. The first is that of the configuration alone.
#[derive(Debug)]
pub(super) struct CodeSizes(Vec<CodeSize>);

impl CodeSizes {
    pub(super) fn new(config: &Config) -> CodeSizes {
        CodeSizes(vec![CodeSize::of(config, &[])])
    }

    /// The size with these commands, which must be the history's first ones.
    pub(super) fn after(&self, commands: &[(Moment, Command)]) -> CodeSize {
        let usable = self.0.partition_point(|size| size.commands() <= commands.len());
        let mut size = self.0[usable - 1].clone();
        for (moment, command) in &commands[size.commands()..] {
            size.add(*moment, command);
        }
        size
    }

    /// Switches to another history of the same cluster, whose first `shared` commands are unchanged.
    pub(super) fn follow(&mut self, commands: &[(Moment, Command)], shared: usize) {
        self.0.retain(|size| size.commands() <= shared);
        while let Some(counted) = commands.get(..self.0.len() * COMMANDS_PER_SIZE) {
            self.0.push(self.after(counted));
        }
    }
}

#[cfg(test)]
mod tests {
    use raft_core::{Instant, Random};
    use raft_sim::ClientId;

    use super::*;

    #[test]
    fn a_size_is_the_same_as_if_it_were_counted_from_the_start() {
        let config = Config::default();
        let mut random = Random::new(1);
        let mut sizes = CodeSizes::new(&config);
        let mut commands = Vec::new();
        for shared in [0, 600, 512, 511, 256, 1] {
            commands.truncate(shared);
            for step in shared as u64..800 {
                let write = Command::put(ClientId(1), "x", random.next_u64().to_string());
                commands.push((
                    Moment {
                        step,
                        at: Instant(step),
                    },
                    write,
                ));
            }
            sizes.follow(&commands, shared);
            for count in [0, 255, 256, 257, 512, 800] {
                // A size shows its content only in this way.
                let expected = format!("{:?}", CodeSize::of(&config, &commands[..count]));
                assert_eq!(format!("{:?}", sizes.after(&commands[..count])), expected);
            }
        }
    }
}
