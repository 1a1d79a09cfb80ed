//! What a command receives from the command line, which `args` declares.

/// The options that were given to a command.
pub(crate) type Flags = clap::ArgMatches;
