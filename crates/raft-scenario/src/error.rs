//! Errors in the text of a scenario, with hints on how to fix them.

use std::fmt;

use playground_text::{Lang, Text, grammar, mistakes};
use raft_sim::ConfigError;

use crate::invalid::describe_config_error;
use crate::size::SizeLimit;

/// Why a text is not a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The line, from 1.
    pub line: usize,
    /// The column in characters, from 1.
    pub column: usize,
    pub kind: ParseErrorKind,
    /// How to fix it, if `kind` does not say.
    pub hint: Option<Text>,
    /// The keywords that can continue the line, for an error without a hint. Boxed to keep the parser's results small.
    pub next_keywords: Option<Box<Text>>,
    /// The line rewritten as the hint suggests. It is only kept until the parser has checked that the rewrite works.
    pub(crate) repair: Option<Box<Repair>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseErrorKind {
    Expected {
        /// A part of the grammar, or a list of keywords.
        what: Text,
        /// Empty at the end of the line.
        found: String,
    },
    Unknown {
        what: NameKind,
        name: String,
    },
    /// The header names a version that this release does not know.
    Version(String),
    ExceedsLimit(SizeLimit),
    NoColon,
    /// A line begins with another programming language's comment mark.
    OtherComment {
        mark: &'static str,
    },
    NoUnit {
        number: String,
    },
    /// There is a comma inside a number.
    Comma,
    /// A thousands separator other than a comma is inside a number.
    Thousands,
    TooLarge {
        max: u64,
    },
    /// A time is longer than an hour.
    TooLong,
    /// A range of times starts with the longer one.
    ReversedRange,
    /// The same heading or setting appears twice.
    Repeated(Text),
    /// A part of the scenario is missing.
    Missing(Text),
    /// A heading or a setting comes after the first block.
    AfterFirstBlock,
    /// A line is indented, but the line above cannot be continued.
    Indented,
    /// One instruction adds or removes several servers.
    OneAtATime,
    /// "never" is followed by a state instead of an event.
    NeverOfState,
    /// A negation follows a group like "everybody", so it could apply to the group or to each of its servers.
    NegatedGroup,
    /// The script sets something for some servers that can only be set for all.
    SameForAll,
    /// There is a heartbeat timeout, but the standard election has none.
    Contradiction,
    /// A question has only one choice, or too many.
    NumberOfChoices,
    /// A puzzle has no caption before its solution, or several.
    NumberOfTasks,
    /// The words fit the grammar, but cannot be used. The text says why.
    Invalid(Text),
    /// The cluster cannot be simulated. The error points to the first setting that made it invalid.
    Config(ConfigError),
}

/// The things that a script refers to by a fixed name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameKind {
    Rule,
    Property,
    MessageKind,
}

impl ParseError {
    /// The position and the [message](ParseError::message).
    pub fn describe(&self) -> Text {
        mistakes::at_column(self.line as u64, self.column as u64, self.message())
    }

    /// What is wrong and how to fix it, without the position.
    pub fn message(&self) -> Text {
        let message = match self.hint.as_ref().or(self.next_keywords.as_deref()) {
            Some(hint) => mistakes::with_hint(self.kind.text(), hint.clone()),
            None => self.kind.text(),
        };
        message.shortened()
    }

    /// Whether the text is refused for its size, rather than for a mistake in it.
    pub fn exceeds_limit(&self) -> bool {
        matches!(self.kind, ParseErrorKind::ExceedsLimit(_))
    }

    /// An error that concerns a whole line.
    pub(crate) fn in_line(line: usize, kind: ParseErrorKind) -> ParseError {
        ParseError {
            line,
            column: 1,
            kind,
            hint: None,
            next_keywords: None,
            repair: None,
        }
    }

    pub(crate) fn missing(line: usize, what: Text, hint: Text) -> ParseError {
        ParseError::in_line(line, ParseErrorKind::Missing(what)).with_hint(hint)
    }

    pub(crate) fn with_hint(self, hint: Text) -> ParseError {
        ParseError {
            hint: Some(hint),
            repair: None,
            ..self
        }
    }
}

impl ParseErrorKind {
    fn text(&self) -> Text {
        match self {
            Self::Expected { what, found } if found.is_empty() => mistakes::line_ends(what.clone()),
            Self::Expected { what, found } => mistakes::unexpected(what.clone(), found),
            Self::Invalid(why) => why.clone(),
            Self::Unknown { what, name } => match what {
                NameKind::Rule => mistakes::unknown_rule(name),
                NameKind::Property => mistakes::unknown_property(name),
                NameKind::MessageKind => mistakes::unknown_message_kind(name),
            },
            Self::Version(given) => mistakes::unknown_version(given),
            Self::ExceedsLimit(limit) => limit.text(),
            Self::NoColon => mistakes::missing(grammar::colon()),
            Self::NoUnit { number } => mistakes::no_unit(number),
            Self::OtherComment { mark } => mistakes::other_comment(mark),
            Self::Thousands => mistakes::thousands(),
            Self::Comma => mistakes::comma(),
            Self::TooLarge { max } => mistakes::too_large(*max),
            Self::TooLong => mistakes::too_long(),
            Self::ReversedRange => mistakes::reversed_range(),
            Self::Repeated(what) => mistakes::repeated(what.clone()),
            Self::Missing(what) => mistakes::missing(what.clone()),
            Self::AfterFirstBlock => mistakes::after_first_step(),
            Self::Indented => mistakes::indented(),
            Self::OneAtATime => mistakes::one_at_a_time(),
            Self::NeverOfState => mistakes::never_of_state(),
            Self::NegatedGroup => mistakes::negated_group(),
            Self::SameForAll => mistakes::same_for_all(),
            Self::Contradiction => mistakes::no_heartbeat_timeout(),
            Self::NumberOfChoices => mistakes::number_of_choices(),
            Self::NumberOfTasks => mistakes::number_of_tasks(),
            Self::Config(error) => describe_config_error(*error),
        }
    }
}

impl NameKind {
    pub(crate) fn text(self) -> Text {
        match self {
            NameKind::Rule => grammar::rule(),
            NameKind::Property => grammar::property(),
            NameKind::MessageKind => grammar::message_kind(),
        }
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.describe().text(Lang::En))
    }
}

impl std::error::Error for ParseError {}

/// A line as it reads once a hint has been followed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Repair {
    pub(crate) line: String,
    /// The column after the rewritten part.
    pub(crate) end_column: usize,
}
