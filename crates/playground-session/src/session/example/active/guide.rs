//! What the guide panel shows about an open example, and the two kinds of question in it.
//!
//! A caption can ask the user for a [`Guess`], which the next caption answers. The user can also have opened the
//! example through a question in the list of examples, whose [`Answer`] is then shown above the caption.

use playground_model::example::{OpenExample, Stop};
use playground_model::practice::Practice;
use raft_sim::Timeline;

use super::{ActiveExample, Answer, Guess};
use crate::session::example::puzzle::PuzzleAttempt;
use crate::session::playhead::Playhead;
use crate::session::workbench::Workbench;

impl ActiveExample {
    /// Takes the user's answer to the current caption's question, and runs to the next stop.
    pub(crate) fn choose(&mut self, choice: usize, bench: &mut Workbench) {
        let is_offered = self
            .shown_stop()
            .and_then(Stop::choices)
            .is_some_and(|(choices, _)| choice < choices.len());
        if is_offered && !self.is_running && !self.has_left(bench.timeline()) {
            let stop_number = self.reached;
            self.guess = Some(Guess { stop_number, choice });
            self.run_to_next_stop(bench);
        }
    }

    /// Shows the answer to one of the example's questions. A link may name an unknown question, which shows no answer.
    pub(crate) fn show_answer(&mut self, question: usize) {
        let stop_number = self.linked_stop_number();
        self.answer = (question < self.example.questions.len()).then_some(Answer { stop_number, question });
    }

    /// The example as the page shows it.
    pub(crate) fn view(&self, playhead: &Playhead) -> OpenExample {
        let timeline = playhead.timeline();
        let address = match self.attempt() {
            Some(attempt) => attempt.address(),
            None => self.address().into(),
        };
        let is_at_stop = self.shown_stop().map(Stop::moment) == Some(timeline.moment()) && !self.has_diverged(timeline);
        let has_left = self.is_taken_over(timeline);
        OpenExample {
            example: self.example.clone(),
            awaits_break: self.has_break_before_next_stop(timeline),
            address,
            answer: self.shown_answer(),
            reached: self.reached,
            is_running: self.is_running,
            has_left,
            return_number: self.return_stop() + 1,
            kind: self.kind,
            // A puzzle stays at its caption throughout the user's attempt.
            is_at_stop: is_at_stop || self.attempt().is_some(),
            hint: self.attempt().and_then(|attempt| attempt.hint(playhead)),
        }
    }

    /// What the page shows about the user's task: the progress toward its goals, and the moves that it forbids.
    pub(crate) fn practice(&self, bench: &Workbench) -> Practice {
        let timeline = bench.timeline();
        let limits = self
            .attempt()
            .map(|attempt| attempt.limits(timeline).view(&bench.selected));
        let percents = self
            .task
            .as_ref()
            .map(|task| task.goals().judge.percents(timeline.moment()));
        Practice {
            goals: percents.unwrap_or_default(),
            attempt: self.attempt().map(PuzzleAttempt::view),
            guess: self.shown_guess(),
            ..limits.unwrap_or_default()
        }
    }

    /// Whether the sequence diagram begins anew between the cursor and the next stop.
    fn has_break_before_next_stop(&self, timeline: &Timeline) -> bool {
        let Some(next_stop) = self.example.stops.get(self.reached) else {
            return false;
        };
        let simulation_steps = timeline.moment().step..next_stop.step;
        let breaks = &self.example.sequence.breaks;
        breaks.iter().any(|(step, _)| simulation_steps.contains(step))
    }

    /// A guess is shown on the way to the caption that answers it, and at that caption.
    fn shown_guess(&self) -> Option<usize> {
        let Guess { stop_number, choice } = self.guess?;
        let is_on_the_way = stop_number == self.reached && self.is_running;
        let is_at_answer = stop_number + 1 == self.reached;
        (is_on_the_way || is_at_answer).then_some(choice)
    }

    /// The answer is shown above the caption that its question opened, and above the last one. The steps in between
    /// need the room for their own questions.
    fn shown_answer(&self) -> Option<usize> {
        let Answer { stop_number, question } = self.answer?;
        let is_shown =
            self.linked_stop_number() == stop_number || self.linked_stop_number() == self.example.stops.len();
        is_shown.then_some(question)
    }

    /// The part of a link that identifies what is on screen, such as `two-data-centers&step=1&question=2`.
    fn address(&self) -> String {
        let question = self.shown_answer().map(|index| format!("&question={}", index + 1));
        format!(
            "{}&step={}{}",
            self.example.id,
            self.linked_stop_number(),
            question.unwrap_or_default()
        )
    }
}
