//! Predictions in the running cluster: right after the reader has done something, time stops for a question. A guess
//! runs on to the moment that answers it.

use raft_core::NodeId;
use raft_sim::{Command, Moment};

use super::Session;
use crate::model::Selection;
use crate::model::opaque::Opaque;
use crate::model::practice::Prediction;
use crate::view::questions::{self, Question};

/// After a guess, the answer comes within this much real time.
const WAIT_US_MAX: u64 = 5_000_000;

/// The open question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Asked {
    question: Question,
    guess: Option<usize>,
    /// The commands of the history that it is about.
    commands: Vec<(Moment, Command)>,
}

impl Session {
    /// After an action: asks about the commands that it has recorded, or closes a question about another history. Before
    /// the action, `leader` led.
    pub(super) fn settle_question(&mut self, leader: Option<NodeId>) {
        let (recorded, now) = (&self.timeline.recording().commands, self.timeline.moment());
        self.question
            .take_if(|asked| asked.commands != *recorded || now < asked.question.asked_at);
        let is_over = self.unanswered().is_none() && self.playback.is_playing();
        self.question.take_if(|_| is_over);
        // The tour and the puzzles have questions of their own.
        let commands = self
            .changes
            .just_recorded()
            .filter(|_| self.asks_questions && self.goal_attempt().is_none());
        if let Some(question) = commands.and_then(|commands| questions::after(&self.timeline, commands, leader)) {
            self.question = Some(Opaque::new(Asked {
                question,
                guess: None,
                commands: recorded.clone(),
            }));
            self.playback.pause();
            self.select(Selection::Nothing);
        }
    }

    pub(super) fn predict(&mut self, choice: usize) {
        let is_open = |asked: &&Asked| asked.guess.is_none() && choice < asked.question.choices.len();
        if let Some(asked) = self.unanswered().filter(is_open) {
            let guess = Some(choice);
            self.question = Some(Opaque::new(Asked { guess, ..asked.clone() }));
            self.playback.play();
        }
    }

    /// Where time will stop for the answer.
    pub(super) fn end_of_prediction(&self) -> Option<Moment> {
        Some(self.unanswered()?.question.decided_at)
    }

    /// The speed while time runs to the answer, if that of the reader would take too long.
    pub(super) fn slowdown_of_prediction(&self) -> Option<u64> {
        let Question {
            asked_at, decided_at, ..
        } = self.unanswered().filter(|it| it.guess.is_some())?.question;
        let milli = (WAIT_US_MAX * 1_000).checked_div(decided_at.at.0 - asked_at.at.0)?;
        Some(milli.clamp(1, self.current_slowdown()))
    }

    pub(super) fn shown_prediction(&self) -> Option<Prediction> {
        let Asked { question, guess, .. } = self.question.as_deref()?;
        Some(Prediction {
            question: question.words.clone(),
            choices: question.choices.clone(),
            guess: *guess,
            answer: self.unanswered().is_none().then(|| question.answer.clone()),
        })
    }

    fn unanswered(&self) -> Option<&Asked> {
        let asked = self.question.as_deref();
        asked.filter(|asked| self.timeline.moment() < asked.question.decided_at)
    }
}
