//! The errors that [`Code::decode`] returns.
//!
//! A [`CodeError`] says which stage failed: the version prefix, base64url, inflation or the content. For invalid
//! content, a [`CodeSection`] says where the error is, and a [`CodeProblem`] says what it is.

use std::fmt;

use raft_core::SettingsError;

use crate::{Code, ConfigError};

/// Why a string could not be decoded as a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeError {
    /// The text does not start with a version prefix such as `v1.`
    NoVersion,
    /// The code has an unknown version.
    UnknownVersion {
        /// The version that was found.
        version: u32,
    },
    /// The text is longer than any code.
    TooLong {
        /// The text's length in bytes.
        bytes: usize,
    },
    /// The text has a character that is not part of base64url.
    NotALetter {
        /// The character's position in the whole text, starting at 1.
        nth: usize,
        /// The invalid character.
        found: char,
    },
    /// The text does not end on a byte boundary, so characters are missing or there are too many.
    Torn,
    /// The content cannot be inflated.
    Damaged,
    /// The content inflates to more than [`Code::BYTES_MAX`].
    TooMuch,
    /// The content is invalid.
    Wrong {
        /// The section with the problem.
        place: CodeSection,
        /// What is wrong there.
        problem: CodeProblem,
    },
}

/// A section of a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeSection {
    /// The header: the engine version, the trace hash and the seed.
    Head,
    /// The cluster's configuration.
    Config,
    /// The number of commands, and the format of their moments.
    Commands,
    /// A command, with its moment.
    Command {
        /// The command's position, starting at 1.
        nth: u64,
    },
    /// The moment to show.
    Moment,
    /// Whatever follows the last section.
    End,
}

/// What is wrong with a section of a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeProblem {
    /// The code ends in the middle of the section.
    EndsEarly,
    /// The code has extra bits at the end.
    GoesOn,
    /// A number is too large.
    NumberTooLarge,
    /// A tag is unknown.
    Unknown {
        /// The kind of item that the tag should identify.
        what: &'static str,
        /// The unknown tag.
        tag: u64,
    },
    /// There are too many items.
    TooMany {
        /// The number of items.
        count: u64,
        /// The maximum allowed.
        max: u64,
    },
    /// A string is not valid UTF-8.
    NotUtf8,
    /// A numeric key or value is spelled out byte by byte, although it must be encoded as a number.
    NumberAsText,
    /// A moment does not come after the one before it.
    OutOfOrder,
    /// The cluster cannot be simulated.
    Config(ConfigError),
    /// The settings are invalid.
    Settings(SettingsError),
}

impl fmt::Display for CodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoVersion => f.write_str("a code must start with its version, like `v1.`"),
            Self::UnknownVersion { version } => {
                write!(
                    f,
                    "the code is version {version}, but only version {} is supported",
                    Code::VERSION
                )
            }
            Self::TooLong { bytes } => {
                write!(
                    f,
                    "the text is too long for a code: {bytes} bytes, but the limit is {}",
                    Code::LEN_MAX
                )
            }
            Self::NotALetter { nth, found } => write!(
                f,
                "character {nth} is `{found}`, but after the version a code can only contain letters, digits, `-` and \
                 `_`"
            ),
            Self::Torn => f.write_str("the code is incomplete or has extra characters"),
            Self::Damaged => f.write_str("the code is damaged and cannot be decompressed"),
            Self::TooMuch => write!(f, "the code decompresses to more than {} bytes", Code::BYTES_MAX),
            Self::Wrong { place, problem } => write!(f, "{place}: {problem}"),
        }
    }
}

impl std::error::Error for CodeError {}

impl fmt::Display for CodeSection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Head => f.write_str("at the start of the code"),
            Self::Config => f.write_str("in the configuration"),
            Self::Commands => f.write_str("before the commands"),
            Self::Command { nth } => write!(f, "in command {nth}"),
            Self::Moment => f.write_str("in the timeline position"),
            Self::End => f.write_str("at the end of the code"),
        }
    }
}

impl fmt::Display for CodeProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::EndsEarly => f.write_str("the code ends too soon"),
            Self::GoesOn => f.write_str("there are extra bits after the end"),
            Self::NumberTooLarge => f.write_str("a number is too large"),
            Self::Unknown { what, tag } => write!(f, "{tag} is not a known {what}"),
            Self::TooMany { count, max } => write!(f, "there are {count} items, but at most {max} are allowed"),
            Self::NotUtf8 => f.write_str("a string is not valid UTF-8"),
            Self::NumberAsText => f.write_str("a numeric string is not encoded as a number"),
            Self::OutOfOrder => f.write_str("the times are out of order"),
            Self::Config(error) => error.fmt(f),
            Self::Settings(error) => error.fmt(f),
        }
    }
}
