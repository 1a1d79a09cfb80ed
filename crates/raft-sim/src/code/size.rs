//! Tells whether a growing recording still fits into a code, at a cost that does not grow with it.

use super::codec::{self, Codec, Writer};
use super::moments::MomentFormat;
use super::{Code, texts};
use crate::{Command, Config, Moment};

/// More than a code's head and its moment to show can take.
const RESERVED_BYTES: usize = 256;

/// An upper bound on the size of a recording's code. It counts the moments in one fixed format, whereas the code has
/// the shortest.
#[derive(Clone, Debug)]
pub struct CodeSize {
    writer: Writer,
    commands: usize,
    last: Moment,
}

impl CodeSize {
    /// The size of a recording with these commands.
    #[must_use]
    pub fn of(config: &Config, commands: &[(Moment, Command)]) -> CodeSize {
        let mut writer = Writer::default();
        config.put(&mut writer);
        writer.server_bits = codec::server_bits(config.servers);
        let mut size = CodeSize {
            writer,
            commands: 0,
            last: Moment::default(),
        };
        for (moment, command) in commands {
            size.add(*moment, command);
        }
        size
    }

    /// Counts the recording's next command.
    pub fn add(&mut self, moment: Moment, command: &Command) {
        MomentFormat::VIEW.put_moment(self.last, moment, &mut self.writer);
        texts::put_command(command, &mut self.writer);
        self.commands += 1;
        self.last = moment;
    }

    /// The number of commands that have been counted.
    #[must_use]
    pub fn commands(&self) -> usize {
        self.commands
    }

    /// Whether the code is certain to be within [`Code::COMMANDS_MAX`] and [`Code::BYTES_MAX`].
    #[must_use]
    pub fn fits(&self) -> bool {
        self.commands as u64 <= Code::COMMANDS_MAX && self.writer.bits.byte_count() + RESERVED_BYTES <= Code::BYTES_MAX
    }
}
