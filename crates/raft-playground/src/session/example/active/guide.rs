//! What the guide panel shows about an open example, and the two kinds of question in it.
//!
//! A caption can ask the user for a [`Guess`], which the next caption answers. The user can also have opened the
//! example through a question in the list of examples, whose [`Answer`] is then shown above the caption.

use raft_sim::Timeline;

use super::{ActiveExample, Answer, Guess};
use crate::model::example::{ExampleKind, OpenExample, Stop};
use crate::model::practice::Practice;
use crate::session::example::puzzle::PuzzleAttempt;
use crate::session::playhead::Playhead;
use crate::session::workbench::Workbench;

impl ActiveExample {
    /// Takes the user's answer to the current caption's question, and runs to the next stop.
    pub(crate) fn choose(&mut self, choice: usize, bench: &mut Workbench) {
        let is_offered = self
            .shown_stop()
            .and_then(Stop::choices)
            .is_some_and(|(words, _)| choice < words.len());
        if is_offered && !self.is_running() && !self.has_left(bench.timeline()) {
            let step = self.reached;
            self.guess = Some(Guess { step, choice });
            self.run_to_next_stop(bench);
        }
    }

    /// Shows the answer to one of the example's questions. A link may name an unknown question, which shows no answer.
    pub(crate) fn show_answer(&mut self, question: usize) {
        let step = self.link_step();
        self.answer = (question < self.example.questions.len()).then_some(Answer { step, question });
    }

    pub(crate) fn view(&self, playhead: &Playhead, wrote_too_early: bool) -> OpenExample {
        let timeline = playhead.timeline();
        let usual_milli = self
            .suggested_slowdown_milli()
            .unwrap_or(playhead.playback.slowdown_milli());
        let is_at_stop = self.shown_stop().map(Stop::moment) == Some(timeline.moment()) && !self.has_diverged(timeline);
        OpenExample {
            example: self.example.clone(),
            awaits_break: self.has_break_before_next_stop(timeline),
            address: self
                .attempt()
                .map_or_else(|| self.address().into(), PuzzleAttempt::address),
            answer: self.shown_answer(),
            reached: self.reached,
            is_running: self.is_running(),
            has_left: self.kind != ExampleKind::Tour && !self.owns_cluster(timeline),
            kind: self.kind,
            is_at_stop: is_at_stop || self.attempt().is_some(),
            hint: match self.attempt() {
                Some(attempt) => attempt.hint(playhead, usual_milli),
                None => self.tour_step().map(|step| step.hint(playhead, wrote_too_early)),
            },
            subject: self.tour_step().and_then(|step| step.subject),
        }
    }

    /// What the page shows about the user's task: the progress toward its goals, and the moves that it forbids.
    pub(crate) fn practice(&self, bench: &Workbench) -> Practice {
        let timeline = bench.timeline();
        let limits = self
            .attempt()
            .map(|attempt| attempt.limits(timeline).view(&bench.selected));
        let percents = self.task.as_ref().map(|task| task.percents(timeline.moment()));
        Practice {
            goals: percents.unwrap_or_default(),
            attempt: self.attempt().map(PuzzleAttempt::view),
            guess: self.shown_guess(),
            ..limits.unwrap_or_default()
        }
    }

    /// Whether the sequence diagram begins anew between the cursor and the next stop.
    fn has_break_before_next_stop(&self, timeline: &Timeline) -> bool {
        let ahead = timeline.moment().step..self.example.stops.get(self.reached).map_or(0, |next| next.step);
        let breaks = &self.example.sequence.breaks;
        breaks.iter().any(|(step, _)| ahead.contains(step))
    }

    /// A guess is shown on the way to the caption that answers it, and at that caption.
    fn shown_guess(&self) -> Option<usize> {
        let Guess { step, choice } = self.guess?;
        let is_on_the_way = step == self.reached && self.is_running();
        (is_on_the_way || step + 1 == self.reached).then_some(choice)
    }

    /// The answer is shown above the caption that its question opened, and above the last one. The steps in between
    /// need the room for their own questions.
    fn shown_answer(&self) -> Option<usize> {
        let Answer { step, question } = self.answer?;
        let is_shown = self.link_step() == step || self.link_step() == self.example.stops.len();
        is_shown.then_some(question)
    }

    /// The part of a link that identifies what is on screen, such as `two-data-centers&step=1&question=2`.
    fn address(&self) -> String {
        let question = self.shown_answer().map(|index| format!("&question={}", index + 1));
        format!(
            "{}&step={}{}",
            self.example.id,
            self.link_step(),
            question.unwrap_or_default()
        )
    }
}
