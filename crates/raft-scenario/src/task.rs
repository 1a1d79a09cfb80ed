//! Parses a task: the goals that a puzzle sets for the reader, and the actions that the reader may use to reach them.
//!
//! ```text
//! goal: S2 is down for 100 ms | S2 is switched off | S2 已关机
//! goal: then a client was told a value
//! may: write, crash once, change the members except S4
//! ```
//!
//! A goal has conditions, an optional duration, and optional descriptions in English and Chinese. "then" divides the
//! goals into *stages*, which must be completed in order. All goals in a stage must be met at the same moment. Above,
//! S2 must first stay down for 100 ms, and only an answer after that counts for the second goal.

use playground_text::{Names, grammar, hints};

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
    /// The goals of all stages, in order.
    pub goals: Vec<Goal>,
    /// What the `may:` line allows; `None` if there are no limits.
    pub allowed: Option<Allowed>,
    /// The task as text, without the descriptions. An exercise stores only this, and restores the task with
    /// [`Task::parse`] to judge an attempt.
    pub source: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// Whether the goal begins with "then", and so starts a new stage strictly after the previous one is complete.
    pub follows: bool,
    /// All of these must hold. A condition about events sees only those since the stage began.
    pub conditions: Vec<Condition>,
    /// How long the conditions must hold without a break, in microseconds.
    pub lasts_us: u64,
    /// The description that the page shows.
    pub words: LocalizedText,
}

/// A possible answer to a caption's multiple-choice question. Like a goal, it has conditions and a description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// What is true at the next caption if this answer is right. A condition about events sees only those since the
    /// question was asked.
    pub conditions: Vec<Condition>,
    /// The description that the page shows.
    pub words: LocalizedText,
}

impl Task {
    /// Parses lines that begin with `goal:` or `may:`, after optional lines of `names:` and `labels:`.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse(text: &str) -> Result<Task, ParseError> {
        let mut task = Task::default();
        let declared: Vec<Names> = text.lines().map_while(declared_names).collect();
        let header_lines = declared.len();
        let names = declared.into_iter().fold(Names::default(), Names::or);
        for (position, written) in text.lines().enumerate().skip(header_lines) {
            let line_number = position + 1;
            let source = SourceLine::new(line_number, written).with_names(names);
            let mut line = source.line();
            let is_task_line = task.parse_line(&mut line)?;
            if !is_task_line {
                return Err(line.expected(one_of(&["goal", "may"])));
            }
        }
        Ok(task)
    }

    /// Adds a `goal:` or `may:` line to the task. Returns false, without consuming anything, for any other line.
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

    /// Appends a line to `source`. If servers or clients have names, `source` begins by declaring them, so that it
    /// can be parsed without the rest of the scenario.
    fn add_to_source(&mut self, line: &str, names: Names) {
        if self.source.is_empty() {
            if !names.given().is_empty() {
                self.source += &format!("names: {}\n", names.given().join(", "));
            }
            let labels = names.clients().map(|(client, name)| format!("c{client} = \"{name}\""));
            if let Some(labels) = labels.reduce(|labels, label| format!("{labels}, {label}")) {
                self.source += &format!("labels: {labels}\n");
            }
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

        // A goal is waited for, so "twice" means "at least twice".
        let is_awaited = true;
        let conditions = Condition::parse_all(line, is_awaited)?;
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
    /// Parses a choice's conditions and description, such as `S2 leads | S2 wins the election`.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Choice, ParseError> {
        let start = *line;
        // A choice is checked at one moment, so "twice" means "exactly twice".
        let is_awaited = false;
        let conditions = Condition::parse_all(line, is_awaited)?;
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
