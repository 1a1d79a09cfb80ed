//! The reader's progress with goals, puzzles and predictions.

use playground_text::Text;

use super::Action;

/// The reader's progress at the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Practice {
    /// For each goal of the current caption, how much of it is met, in percent.
    pub goals: Vec<u8>,
    /// Set while the reader is working on a puzzle rather than watching its solution.
    pub attempt: Option<Attempt>,
    /// The reader's choice for the question that the current caption answers.
    pub guess: Option<usize>,
    /// Whether the page asks the reader to predict what the running cluster will do next.
    pub asks_questions: bool,
    pub prediction: Option<Prediction>,
    /// The offered actions that the puzzle forbids right now, each with the reason.
    pub forbidden: Vec<(Action, Text)>,
    /// The buttons that the puzzle forbids right now, each with the reason.
    pub forbidden_buttons: Vec<(RowButton, Text)>,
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

    /// Why the puzzle does not allow a button.
    pub fn why_not_button(&self, button: RowButton) -> Option<&Text> {
        self.forbidden_buttons
            .iter()
            .find_map(|(other, why)| (*other == button).then_some(why))
    }
}

/// The buttons below the ring. A puzzle can forbid each of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowButton {
    Write,
    Read,
    Partition,
    Heal,
}

/// The reader's attempt at solving a puzzle.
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
