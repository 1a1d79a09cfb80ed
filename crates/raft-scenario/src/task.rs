//! Tasks: the reader's goals, and the *tools* (kinds of actions, like crashing a server) allowed for reaching them.
//!
//! ```text
//! goal: S2 is down for 100 ms | S2 is switched off | S2 已关机
//! goal: then a client was told a value
//! may: write, crash once, change the members except S4
//! ```

use playground_text::{ServerNames, grammar, hints};

use crate::LocalizedText;
use crate::allowed::Allowed;
use crate::condition::Condition;
use crate::error::{ParseError, ParseErrorKind};
use crate::line::{Line, SourceLine};
use crate::lists::{one_of, one_of_or_end};
use crate::presentation::declared_names;

/// Goals, and what the reader may do to reach them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// A goal that [follows](Goal::follows) starts a new stage. All goals in a stage must be met at the same moment.
    pub goals: Vec<Goal>,
    /// The allowed tools; `None` if there are no limits.
    pub allowed: Option<Allowed>,
    /// The task's lines without their descriptions, for [`Task::parse`].
    pub source: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// Whether the goal only counts strictly after the goals above it have been met.
    pub follows: bool,
    /// Events count since the task began, or since the goals that this one follows were met.
    pub conditions: Vec<Condition>,
    /// How long the conditions must hold without a break, in microseconds.
    pub lasts_us: u64,
    /// The description that the page shows.
    pub words: LocalizedText,
}

/// A possible answer to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// What is true at the next caption if this answer is right. Events count since the question.
    pub conditions: Vec<Condition>,
    /// The description that the page shows.
    pub words: LocalizedText,
}

impl Task {
    /// Parses lines that begin with `goal:` or `may:`, after an optional line of `names:`.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse(text: &str) -> Result<Task, ParseError> {
        let mut task = Task::default();
        let names = text.lines().next().and_then(declared_names);
        let lines_read = usize::from(names.is_some());
        for (position, written) in text.lines().enumerate().skip(lines_read) {
            let source = SourceLine::new(position + 1, written).with_names(names.unwrap_or_default());
            let mut line = source.line();
            if !task.parse_line(&mut line)? {
                return Err(line.expected(one_of(&["goal", "may"])));
            }
        }
        Ok(task)
    }

    /// Adds a line. Returns whether the line belongs to a task.
    pub(crate) fn parse_line(&mut self, line: &mut Line<'_>) -> Result<bool, ParseError> {
        let start = *line;
        if line.accept_any(&["goal", "目标"]) {
            line.expect_colon(&start)?;
            self.parse_goal(line)?;
        } else if line.accept("may") {
            line.expect_colon(&start)?;
            let previous = self.allowed.replace(Allowed::parse(line)?);
            if previous.is_some() {
                let error = start.error(ParseErrorKind::Repeated(grammar::quoted("may")));
                return Err(error.with_hint(hints::remove_one()));
            }
            self.add_to_source(line.written_since(&start), line.names());
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    fn add_to_source(&mut self, line: &str, names: ServerNames) {
        if self.source.is_empty() && !names.given().is_empty() {
            self.source = format!("names: {}\n", names.given().join(", "));
        }
        self.source.extend([line, "\n"]);
    }

    /// Parses what follows `goal:` and adds the goal.
    pub(crate) fn parse_goal(&mut self, line: &mut Line<'_>) -> Result<(), ParseError> {
        let start = *line;
        let follows = line.accept("then");
        if follows && self.goals.is_empty() {
            return Err(start.error(ParseErrorKind::Missing(grammar::goal_before_then())));
        }
        let conditions = Condition::parse_all(line, true)?;
        let lasts_us = if line.accept("for") { line.time_us()? } else { 0 };
        let written = line.written_since(&start);
        self.add_to_source(&format!("goal: {written}"), line.names());
        self.goals.push(Goal {
            follows,
            conditions,
            lasts_us,
            words: parse_description(line, written)?,
        });
        Ok(())
    }
}

impl Choice {
    /// Parses what follows the colon.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Choice, ParseError> {
        let start = *line;
        let conditions = Condition::parse_all(line, false)?;
        let words = parse_description(line, line.written_since(&start))?;
        Ok(Choice { conditions, words })
    }
}

/// Parses a description like `| English | 中文`. A single text serves both languages, and the default is the condition
/// itself.
fn parse_description(line: &mut Line<'_>, condition: &str) -> Result<LocalizedText, ParseError> {
    if !line.is_at_end() && !line.accept_sign("|") {
        return Err(line.expected(one_of_or_end(&["|"])));
    }
    let words = if line.is_at_end() {
        condition
    } else {
        line.rest_as_written()
    };
    let (en, zh) = words.split_once(['|', '｜']).unwrap_or((words, words));
    Ok(LocalizedText::of(en, zh))
}
