//! Predictions in the running cluster: right after the user acts, playback pauses for a question. After a guess, it
//! runs to the moment that answers the question.
//!
//! A question has three moments: the user's command raises it (`raised_at`), the page shows it (`asked_at`), and the
//! cluster's behavior answers it (`decided_at`).

use playground_model::Selection;
use playground_model::practice::Prediction;
use playground_text::practice as words;
use playground_view::questions::{self, Question};
use raft_core::NodeId;
use raft_sim::{Command, Moment};

use super::playhead::Playhead;
use super::workbench::Workbench;

/// Whether the page asks what the running cluster does next.
#[derive(Debug)]
pub(crate) enum Questions {
    Off,
    /// The page says that questions are on, until the user's next command.
    JustOn,
    /// The user's next command may raise a question.
    On,
    Open(Box<OpenQuestion>),
}

#[derive(Debug)]
pub(crate) struct OpenQuestion {
    question: Question,
    guess: Option<usize>,
    /// The commands of the history that the question is about.
    commands: Vec<(Moment, Command)>,
}

impl OpenQuestion {
    fn is_due(&self, now: Moment) -> bool {
        self.question.asked_at <= now
    }

    fn is_answered(&self, now: Moment) -> bool {
        self.question.decided_at <= now
    }
}

impl Questions {
    pub(crate) fn are_on(&self) -> bool {
        !matches!(self, Questions::Off)
    }

    pub(crate) fn toggle(&mut self) {
        *self = if self.are_on() {
            Questions::Off
        } else {
            Questions::JustOn
        };
    }

    pub(crate) fn close(&mut self) {
        *self = self.carried_over();
    }

    /// The same setting, without the open question.
    pub(crate) fn carried_over(&self) -> Questions {
        if self.are_on() { Questions::On } else { Questions::Off }
    }

    /// Closes the question if the history has changed, if the user has rewound to before it, or if playback continues
    /// after its answer.
    pub(crate) fn close_if_outdated(&mut self, bench: &Workbench) {
        let recorded = &bench.timeline().recording().commands;
        let now = bench.timeline().moment();
        let is_outdated = match self {
            Questions::Open(open) => {
                open.commands != *recorded
                    || now < open.question.raised_at
                    || (open.is_answered(now) && bench.playhead.is_playing())
            }
            // Any command removes the notice that questions are on.
            _ => bench.undo_stack.just_recorded().is_some(),
        };
        if is_outdated {
            self.close();
        }
    }

    /// Asks about the commands that the current action has recorded, if they raise a question.
    pub(crate) fn ask_about_commands(&mut self, leader_before: Option<NodeId>, bench: &mut Workbench) {
        if !self.are_on() {
            return;
        }
        let timeline = bench.timeline();
        let commands = bench.undo_stack.just_recorded();
        let Some(question) = commands.and_then(|commands| questions::after(timeline, commands, leader_before)) else {
            return;
        };
        let open = OpenQuestion {
            question,
            guess: None,
            commands: timeline.recording().commands.clone(),
        };
        if open.is_due(timeline.moment()) {
            bench.playhead.pause();
        } else {
            // Playback stops by itself when the question is due.
            bench.playhead.play();
        }
        bench.select(Selection::Nothing);
        *self = Questions::Open(Box::new(open));
    }

    /// Takes the user's guess and plays on to the answer. Only the first guess counts.
    pub(crate) fn predict(&mut self, choice: usize, playhead: &mut Playhead) {
        if let Questions::Open(open) = self
            && !open.is_answered(playhead.timeline().moment())
            && open.guess.is_none()
            && choice < open.question.choices.len()
        {
            open.guess = Some(choice);
            playhead.play();
        }
    }

    /// Where playback must stop for the question or for its answer.
    pub(crate) fn next_stop(&self, now: Moment) -> Option<Moment> {
        let open = self.unanswered(now)?;
        Some(if open.is_due(now) {
            open.question.decided_at
        } else {
            open.question.asked_at
        })
    }

    pub(crate) fn view(&self, now: Moment) -> Option<Prediction> {
        match self {
            Questions::JustOn => Some(Prediction {
                question: words::questions_are_on(),
                choices: Vec::new(),
                is_close: false,
                guess: None,
                answer: None,
            }),
            Questions::Open(open) if open.is_due(now) => Some(Prediction {
                question: open.question.words.clone(),
                choices: open.question.choices.clone(),
                is_close: open.question.is_close,
                guess: open.guess,
                answer: open.is_answered(now).then(|| open.question.answer.clone()),
            }),
            _ => None,
        }
    }

    fn unanswered(&self, now: Moment) -> Option<&OpenQuestion> {
        match self {
            Questions::Open(open) if !open.is_answered(now) => Some(open),
            _ => None,
        }
    }
}
