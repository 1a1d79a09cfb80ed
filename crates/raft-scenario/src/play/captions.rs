//! Places a script's captions and notes in its history.
//!
//! Each caption becomes a [`Stop`], a moment at which playback pauses. A caption with choices is a question. Its right
//! answer is not written in the script: it is the choice whose condition is true when the next caption appears.

use raft_sim::Moment;

use super::runner::{FutureServer, NO_LINE, OpenQuestion, ScriptRunner};
use crate::caption::{Caption, Lifeline, NoteOwner, Stop};
use crate::condition::Condition;
use crate::failure_kind::FailureKind;
use crate::server_selector::ServerSelector;
use crate::{LocalizedText, Puzzle};

/// For a failure that is not caused by a condition.
const NO_CONDITIONS: &[Condition] = &[];

impl ScriptRunner {
    /// Adds a stop for a caption, and determines the right answer to the preceding question.
    pub(super) fn add_caption(&mut self, line: usize, text: &str, caption: &Caption) {
        if let Some(question) = self.question.take() {
            self.answer_question(question);
        }

        let mut stop = Stop {
            missed_line: self.missed_line,
            ..caption.at(self.world.moment())
        };
        for (line, text, annotation) in &caption.annotations {
            for who in annotation.servers() {
                self.record_future_annotated_servers(*line, text, who);
            }
            if let Err(kind) = stop.annotate(annotation, &self.world) {
                self.fail(*line, text, kind, NO_CONDITIONS);
            }
        }
        self.stops.push(stop);

        if !caption.choices.is_empty() {
            self.question = Some(OpenQuestion {
                line,
                text: text.to_string(),
                stop: self.stops.len() - 1,
                choices: caption.choices.clone(),
                since: self.tally.begin_epoch(),
            });
        }
    }

    /// An annotation like "look at S4" can name a server before it is added. Records such servers, so that the runner
    /// can check at the end that they exist.
    fn record_future_annotated_servers(&mut self, line: usize, text: &str, who: &ServerSelector) {
        for id in who.ids(&self.world) {
            let must_be_added = id.0 > self.named_server_count && self.world.server(id).is_none();
            if must_be_added {
                self.future_servers.push(FutureServer::new(line, text, id));
            }
        }
    }

    /// Marks the choice that has come true as the right one. The question fails unless there is exactly one.
    fn answer_question(&mut self, question: OpenQuestion) {
        let is_true = |position: &usize| self.holds(&question.choices[*position].conditions, question.since);
        let true_choices: Vec<usize> = (0..question.choices.len()).filter(is_true).collect();
        if let [right] = true_choices[..] {
            self.stops[question.stop].right_choice = Some(right);
            self.check_other_reading(question.line, &question.choices[right].conditions, question.since);
            return;
        }

        let choices = question.choices.into_iter();
        let conditions: Vec<_> = choices.flat_map(|choice| choice.conditions).collect();
        let kind = FailureKind::TrueChoices(true_choices.len());
        self.fail(question.line, &question.text, kind, &conditions);
    }

    /// Adds a note that belongs to no caption to each of its lifelines in the sequence diagram.
    pub(super) fn add_note(&mut self, line: usize, text: &str, owner: &NoteOwner, note: &LocalizedText) {
        let lifelines = match owner {
            NoteOwner::Lifelines(lifelines) => lifelines.clone(),
            NoteOwner::Servers(ServerSelector::Server(id)) => vec![Lifeline::Server(*id)],
            NoteOwner::Servers(who) => match who.resolve(&self.world) {
                Ok(servers) => servers.into_iter().map(Lifeline::Server).collect(),
                Err(kind) => return self.fail(line, text, kind, NO_CONDITIONS),
            },
        };
        for lifeline in lifelines {
            // A note can name a server before it is added. At the end, the runner checks that the server exists.
            if let Lifeline::Server(id) = lifeline {
                self.future_servers.push(FutureServer::new(line, text, id));
            }
            self.notes.push((self.world.moment(), lifeline, note.clone()));
        }
    }

    /// Checks the author's solution, runs the cluster until the goals are met, and adds the closing caption there.
    pub(super) fn finish_puzzle(&mut self, puzzle: &Puzzle, wait_us: u64) {
        let Some(task_stop) = self.stops.first() else {
            return;
        };
        let solution_span = [task_stop.moment, self.world.moment()];
        let (solved_at, failure) = puzzle.check(&task_stop.task, &self.recording, solution_span, wait_us);
        if let Some(kind) = failure {
            // The solution fails as a whole, so there is no instruction to quote.
            let quoted_text = "";
            self.fail(puzzle.line.unwrap_or(NO_LINE), quoted_text, kind, NO_CONDITIONS);
        }

        // The goals may only be met some time after the script's last line.
        if let Some(solved_at) = solved_at
            && solved_at > self.world.moment()
        {
            self.run_until_solved(solved_at);
        }
        let lesson = Caption {
            text: puzzle.learned.clone(),
            ..Caption::default()
        };
        self.stops.push(lesson.at(self.world.moment()));
    }

    /// Runs the simulator's steps up to `solved_at`, then advances the clock if that moment falls between two steps.
    fn run_until_solved(&mut self, solved_at: Moment) {
        while self.world.steps() < solved_at.step {
            let has_stepped = self.world.step(&mut self.events);
            if !has_stepped {
                break;
            }
        }
        if solved_at.at > self.world.now() {
            self.world.idle_until(solved_at.at);
        }
    }
}
