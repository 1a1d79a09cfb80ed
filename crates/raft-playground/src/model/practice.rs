//! The reader's exercises and progress: goals, hints, puzzles and predictions.

use std::rc::Rc;

use playground_text::Text;
use serde::{Deserialize, Serialize};

use super::Action;

/// What a caption asks of the reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exercise {
    /// The reader predicts what the next caption will say.
    Choices {
        words: Vec<Rc<str>>,
        /// The index of the correct choice.
        right: usize,
    },
    /// The reader makes something happen, in a step of the tour or in a puzzle.
    Goals {
        /// The input for [`raft_scenario::Task::parse`].
        task: Rc<str>,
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

/// The reader's progress at the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Practice {
    /// For each goal of the current caption, how much of it is met, in percent.
    pub goals: Vec<u8>,
    /// Set while the reader is working on a puzzle rather than watching its solution.
    pub attempt: Option<Attempt>,
    /// The reader's choice for the question that the current caption answers.
    pub guess: Option<usize>,
    /// Whether the page asks about the running cluster.
    pub asks_questions: bool,
    pub prediction: Option<Prediction>,
    /// The offered actions that the puzzle forbids right now, each with the reason.
    pub forbidden: Vec<(Action, Text)>,
    /// Why the puzzle forbids each [`RowButton`], if it does.
    pub buttons: [Option<Text>; 4],
    /// Why the puzzle forbids the network sliders, if it does.
    pub no_dials: Option<Text>,
    /// Why the puzzle forbids switching rules and options, if it does.
    pub no_switches: Option<Text>,
}

impl Practice {
    /// Why the puzzle does not allow an action that the page offers.
    pub fn why_not(&self, action: &Action) -> Option<&Text> {
        self.forbidden
            .iter()
            .find_map(|(other, why)| (other == action).then_some(why))
    }
}

/// The buttons below the ring that a puzzle can forbid, as indexes into [`Practice::buttons`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowButton {
    Write,
    Read,
    Partition,
    Heal,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    pub outcome: AttemptResult,
    /// What the reader may do.
    pub allowed: Vec<Text>,
    pub shows_hint: bool,
    /// Whether the moves came from a link.
    pub is_from_link: bool,
    /// Why the last action was not carried out.
    pub refusal: Option<Text>,
}

/// The result of an attempt so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AttemptResult {
    Open {
        moves: u64,
    },
    Solved {
        moves: u64,
    },
    /// The attempt does not count, for the given reason.
    Void(Text),
}

/// A question about the running cluster. If it has no choices, it is the notice that questions are switched on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prediction {
    pub question: Text,
    pub choices: Vec<Text>,
    /// Whether the question is about two timers whose arcs look the same.
    pub is_close: bool,
    pub guess: Option<usize>,
    /// The index of the correct choice and the explanation, once the outcome is known.
    pub answer: Option<(usize, Text)>,
}

/// What the reader should do next in the tour, the first steps or a puzzle. It never takes more than one click.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hint {
    Play,
    /// The reader wanted to write while there was no leader.
    PlayBeforeWriting,
    /// Time is running, and the reader only needs to watch.
    Watch,
    Write,
    /// Write to a deposed leader that has not stepped down yet.
    WriteTo(u64),
    /// Write to the deposed leader and to the new one.
    WriteToBoth,
    CrashLeader(u64),
    CrashAnother,
    Restart(u64),
    CutLeaderOff,
    Heal,
    /// Enough time has passed since the last move, and the puzzle is still unsolved.
    TryMore,
    /// The puzzle allows no more moves, and waiting will not solve it.
    DeadEnd,
    /// The moves will solve the puzzle, and playback is skipping the wait.
    Skipping,
}

/// What the page points out in a step of the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The first candidate, which may have become the leader by now.
    Candidate,
    /// The empty entry with which the first leader begins its term.
    NoOp,
}
