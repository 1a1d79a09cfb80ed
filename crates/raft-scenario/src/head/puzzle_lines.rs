//! The header lines that make a scenario a puzzle.
//!
//! A puzzle's task consists of its goals (`goal:`) and its allowed moves (`may:`). The script sets the scene up to the
//! first caption, which presents the task. The author's solution can follow.

use playground_text::{grammar, hints};

use super::partial_text::PartialText;
use crate::error::{ParseError, ParseErrorKind};
use crate::task::Task;
use crate::{Block, Puzzle, ScriptAction};

#[derive(Default)]
pub(super) struct PuzzleLines {
    pub(super) task: Task,
    /// Hidden goals that every solution is meant to meet along the way.
    pub(super) idea: Task,
    /// The number of moves in the solution, as stated by `moves:`.
    pub(super) moves: Option<u64>,
    pub(super) hint: PartialText,
    /// The caption that is shown once the puzzle is solved.
    pub(super) learned: PartialText,
    /// The line that says `solution:`.
    pub(super) solution: Option<usize>,
}

impl PuzzleLines {
    /// Builds the puzzle and attaches its task to the script's first caption. `None` if the scenario is not a puzzle.
    pub(super) fn finish(self, script: &mut [Block], last_line: usize) -> Result<Option<Puzzle>, ParseError> {
        let hint = self.hint.into_localized();
        let learned = self.learned.into_localized();
        let has_lines = self.task != Task::default() || self.idea != Task::default() || self.moves.is_some();
        if !has_lines && hint.is_none() && learned.is_none() && self.solution.is_none() {
            return Ok(None);
        }

        if self.task.goals.is_empty() {
            return Err(ParseError::missing(1, grammar::goal(), hints::add_goal()));
        }
        if self.task.allowed.is_none() {
            return Err(ParseError::missing(1, grammar::quoted("may"), hints::add_may()));
        }
        if self.solution.is_none() {
            check_ends_with_task(script, last_line)?;
        }

        let puzzle = Puzzle {
            moves: self.moves,
            line: self.solution,
            hint: hint.unwrap_or_default(),
            learned: learned.unwrap_or_default(),
            idea: self.idea,
        };
        check_no_caption_has_goals(script)?;
        for (_, _, action) in script.iter_mut().flat_map(|block| &mut block.actions) {
            if let ScriptAction::Say(caption) = action {
                caption.task = self.task;
                break;
            }
        }
        Ok(Some(puzzle))
    }
}

/// A puzzle's goals all belong in its header.
fn check_no_caption_has_goals(script: &[Block]) -> Result<(), ParseError> {
    for (line, caption) in script.iter().flat_map(Block::captions) {
        if !caption.task.goals.is_empty() {
            let error = ParseError::in_line(line, ParseErrorKind::Repeated(grammar::goal()));
            return Err(error.with_hint(hints::move_up()));
        }
    }
    Ok(())
}

/// Checks that a puzzle without a solution has a task, and that no moves or captions follow it.
fn check_ends_with_task(script: &[Block], last_line: usize) -> Result<(), ParseError> {
    let actions = script.iter().flat_map(|block| &block.actions);
    let mut actions = actions.skip_while(|(.., action)| !matches!(action, ScriptAction::Say(_)));
    let task_caption = actions.next();
    if task_caption.is_none() {
        return Err(ParseError::missing(last_line, grammar::task(), hints::add_task()));
    }
    match actions.find(|(.., action)| matches!(action, ScriptAction::Do(_) | ScriptAction::Say(_))) {
        Some((line, ..)) => {
            let hint = hints::mark_solution();
            Err(ParseError::missing(*line, grammar::solution(), hint))
        }
        None => Ok(()),
    }
}
