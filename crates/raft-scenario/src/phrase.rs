//! Applies a single instruction, condition or goal of the scenario language to a cluster that is already running.
//!
//! Command buttons and hyperlinks use such *phrases* without a script around them. A phrase applies at the timeline's
//! *cursor*, the moment of the history that is currently shown.

use playground_text::{Names, Text, mistakes};

use crate::condition::Condition;
use crate::error::{ParseError, ParseErrorKind};
use crate::evaluate::{Context, Evidence};
use crate::failure::Failure;
use crate::failure_kind::FailureKind;
use crate::instruction::Instruction;
use crate::judge::Judge;
use crate::line::{Line, SourceLine};
use crate::progress::step_and_count;
use crate::repair::with_tried_hint;
use crate::situation::describe_roles;
use crate::size::SizeLimit;
use crate::tally::{Epoch, EventTally};
use crate::task::Task;
use raft_sim::Replayer;
use raft_sim::{Command, Timeline};

/// A part of a line of a scenario, such as `time out S3` or `two servers lead`.
#[derive(Clone, Copy, Debug)]
pub struct Phrase<'a> {
    pub text: &'a str,
    /// The custom server names that the text can use.
    pub names: Names,
}

impl<'a, T: AsRef<str> + ?Sized> From<&'a T> for Phrase<'a> {
    fn from(text: &'a T) -> Phrase<'a> {
        Phrase {
            text: text.as_ref(),
            names: Names::default(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PhraseError {
    Parse(ParseError),
    /// The instruction would have no effect now.
    Failed(Box<Failure>),
    /// The instruction drops, delays or duplicates messages, or stops doing so. Only a script can intercept them.
    NeedsScript,
    /// The instruction has a duration, like `crash S1 for 1 s`, or ends manual timeouts. Only a script can do that.
    Timed,
}

impl Phrase<'_> {
    /// The commands that carry out this instruction at the cursor.
    ///
    /// # Errors
    ///
    /// If the phrase is not an instruction, or the instruction has no effect.
    pub fn commands(self, timeline: &Timeline) -> Result<Vec<Command>, PhraseError> {
        let instruction = self.parse(Instruction::parse)?;
        if matches!(instruction, Instruction::Messages(..) | Instruction::LeaveMessages) {
            return Err(PhraseError::NeedsScript);
        }
        if matches!(instruction, Instruction::For(..) | Instruction::AutomaticTimeouts) {
            return Err(PhraseError::Timed);
        }
        let failed = |kind: FailureKind| {
            PhraseError::Failed(Box::new(Failure {
                // A phrase is not part of a script, whose lines count from 1.
                line: 0,
                text: self.text.to_string(),
                at: timeline.world().now(),
                kind,
                situation: describe_roles(timeline.world()),
                evidence: Evidence::default(),
            }))
        };
        instruction.commands(timeline.world()).map_err(failed)
    }

    /// Whether this condition is true at the cursor. Events count from the beginning, so a condition about events
    /// replays the history.
    ///
    /// # Errors
    ///
    /// If the phrase is not a condition.
    pub fn holds(self, timeline: &Timeline) -> Result<bool, PhraseError> {
        // No step waits for the condition, so "twice" means exactly twice.
        let is_awaited = false;
        let conditions = self.parse(|line| Condition::parse_all(line, is_awaited))?;

        let mut tally = EventTally::new(conditions.iter());
        if tally.needs_events() {
            let recording = timeline.recording();
            let mut player = Replayer::new(recording);
            for _ in 0..timeline.moment().step {
                step_and_count(&mut player, recording, &mut tally);
            }
        }
        let context = Context {
            world: timeline.world(),
            tally: &tally,
            since: Epoch::FIRST,
        };
        Ok(conditions.iter().all(|condition| condition.holds(context)))
    }

    /// Creates a [`Judge`], which can tell later whether this goal has been met. Events count from the cursor on.
    ///
    /// # Errors
    ///
    /// If the phrase is not a goal.
    pub fn judge(self, timeline: &Timeline) -> Result<Judge, PhraseError> {
        let task = self.parse(|line| {
            let mut task = Task::default();
            task.parse_goal(line).map(|()| task)
        })?;
        Ok(Judge::new(&task, timeline.recording(), timeline.moment()))
    }

    /// Runs `parse` on the whole phrase. An error gets the same hints as in a script.
    fn parse<T>(self, parse: impl Fn(&mut Line<'_>) -> Result<T, ParseError>) -> Result<T, PhraseError> {
        let error = match parse_text(self.text, self.names, &parse) {
            Ok(parsed) => return Ok(parsed),
            Err(error) => error,
        };

        // If the error's hint proposes a correction, check that the correction parses.
        let error = with_tried_hint(error, |text| parse_text(text, self.names, &parse).map(drop));
        Err(PhraseError::Parse(error))
    }
}

/// Parses all of `text` as a single line, with the same length limit as in a script.
fn parse_text<T>(
    text: &str,
    names: Names,
    parse: &impl Fn(&mut Line<'_>) -> Result<T, ParseError>,
) -> Result<T, ParseError> {
    if text.len() > SizeLimit::Line.bytes_max() {
        return Err(ParseError::in_line(1, ParseErrorKind::ExceedsLimit(SizeLimit::Line)));
    }
    let source = SourceLine::new(1, text).with_names(names);
    let mut line = source.line();
    let parsed = parse(&mut line).map_err(|error| source.cause_of(error))?;
    line.expect_end().map_err(|error| source.cause_of(error))?;
    Ok(parsed)
}

impl PhraseError {
    pub fn describe(&self) -> Text {
        match self {
            PhraseError::Parse(error) => error.describe(),
            PhraseError::Failed(failure) => failure.describe(),
            PhraseError::Timed => mistakes::timed_fault(),
            PhraseError::NeedsScript => mistakes::message_fault(),
        }
    }
}
