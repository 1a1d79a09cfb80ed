//! What the editor shows about a script: its problems, and which line belongs to which moment.

use playground_model::Action;
use playground_text::{Lang, Locale, Text, problems, reasons};
use raft_scenario::{Failure, FailureKind, ParseError, Play, Warning};
use raft_sim::{Command, Moment, Recording, Timeline};
use serde::Serialize;

use crate::evidence::describe_evidence;

/// A mistake in a script, or something that did not happen as the script says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Remark {
    /// The 1-based line number, or 0 if the remark is about the whole script.
    pub line: usize,
    /// The 1-based column in characters, or 0 if the remark is about the whole line.
    pub column: usize,
    pub message: String,
}

impl Remark {
    pub(super) fn of_mistake(error: &ParseError, lang: Lang) -> Remark {
        Remark {
            line: error.line,
            column: error.column,
            message: error.message().text(lang),
        }
    }

    pub(super) fn of_flaw(flaw: &Warning, locale: Locale) -> Remark {
        Remark {
            line: flaw.line,
            column: 0,
            message: flaw.message.shortened().text(locale),
        }
    }

    pub(super) fn of_failure(failure: &Failure, locale: Locale) -> Remark {
        let summary = with_situation(failure.message(), failure);
        let message = match describe_evidence(&failure.evidence).into_iter().reduce(reasons::both) {
            Some(evidence) => problems::with_evidence(summary, evidence),
            None => summary,
        };
        Remark {
            line: failure.line,
            column: 0,
            message: message.text(locale),
        }
    }
}

/// When each line of a script ran.
#[derive(Debug)]
pub struct ScriptLines {
    /// Line numbers, in the order of their moments.
    lines: Vec<(usize, Moment)>,
    recording: Recording,
    has_captions: bool,
}

impl ScriptLines {
    pub(super) fn of(play: Play) -> ScriptLines {
        ScriptLines {
            has_captions: !play.stops.is_empty(),
            lines: play.lines,
            recording: play.recording,
        }
    }

    /// The action that seeks to the moment just after `line` ran.
    ///
    /// A line that does not run, such as a comment, counts as the nearest line above it that does. The script's header
    /// has no such line, so it leads to the first caption, or to the first line that ran if there are no captions.
    pub fn action_for(&self, line: usize) -> Action {
        let above = self.lines.iter().filter(|(other, _)| *other <= line);
        let mut found = above.max_by_key(|(other, _)| *other);
        if found.is_none() && !self.has_captions {
            found = self.lines.first();
        }
        found.map_or(Action::GoToStop(0), |(_, moment)| Action::GoToMoment(*moment))
    }

    /// The last line that has run at a timeline's cursor. `None` if that history is not the script's.
    pub fn line_at(&self, timeline: &Timeline) -> Option<usize> {
        let shown = timeline.recording();
        let cursor = timeline.moment();
        let is_same_history = shown.seed == self.recording.seed
            && shown.config == self.recording.config
            && commands_before(shown, cursor) == commands_before(&self.recording, cursor);
        if !is_same_history {
            return None;
        }
        let (line, _) = self.lines.iter().rfind(|(_, moment)| *moment <= cursor)?;
        Some(*line)
    }
}

fn commands_before(recording: &Recording, end: Moment) -> &[(Moment, Command)] {
    let count = recording.commands.partition_point(|(moment, _)| moment.step < end.step);
    &recording.commands[..count]
}

/// Adds the cluster's situation to a failure's message.
pub(super) fn with_situation(what: Text, failure: &Failure) -> Text {
    match failure.kind {
        // The goal is judged for a while after the script has ended, so the situation at its end would mislead.
        FailureKind::NotSolved => what,
        _ => problems::with_situation(what, failure.situation.clone()),
    }
}
