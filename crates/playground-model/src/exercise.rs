//! What an example asks of the reader, and how the page helps.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

/// What a caption asks of the reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exercise {
    /// The reader predicts what the next caption will say.
    Choices {
        /// The text of each choice.
        words: Vec<Rc<str>>,
        /// The index of the correct choice.
        right: usize,
    },
    /// The reader makes something happen, in a step of a tour or in a puzzle.
    Goals {
        /// The input for [`raft_scenario::Task::parse`].
        task: Rc<str>,
        /// The description of each goal.
        words: Vec<Rc<str>>,
        puzzle: Option<Puzzle>,
    },
}

/// A puzzle's data apart from its goals. The captions after the first one show a solution, and the last one explains
/// why it works.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Puzzle {
    /// The length of the shortest known solution, if the author gives it.
    pub moves: Option<u64>,
    pub hint: Rc<str>,
    /// Homework has no solution; its only other caption is empty.
    pub has_solution: bool,
}

/// The reader's response to an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExerciseInput {
    /// Chooses an answer to the open example's question and resumes playback.
    Choose(usize),
    /// Chooses an answer to the question about the running cluster.
    Predict(usize),
    /// Closes the question about the running cluster.
    Dismiss,
    /// Switches questions about the running cluster on or off.
    ToggleQuestions,
    ShowHint,
}

/// What the reader should do next in the first steps or a puzzle. It never takes more than one click.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hint {
    Play,
    Write,
    /// Write to a deposed leader that has not stepped down yet.
    WriteToOldLeader,
    /// Write to the deposed leader and to the new one.
    WriteToBoth,
    Heal,
    /// Enough time has passed since the last move, and the puzzle is still unsolved.
    TryMore,
    /// The puzzle allows no more moves, and waiting will not solve it.
    DeadEnd,
}
