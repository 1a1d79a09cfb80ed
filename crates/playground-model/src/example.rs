//! Examples: recorded histories with captions. The build generates them from the scenarios in `raft-scenario`, one file
//! per language.
//!
//! Playback pauses at a [`Stop`] for each caption. Its index counts from 0, and its `stop_number` from 1. The page and
//! its links call that number a step.

use std::rc::Rc;

use playground_text::{Text, problems};
use raft_sim::{Instant, Moment};
use serde::{Deserialize, Serialize};

use super::exercise::{Exercise, Hint, Puzzle};
use super::sequence::Plot;
use super::sequence_options::{SequenceOptions, StopLook};
use super::table::StepBack;
use super::{Cast, Presentation};

/// The ID of the built-in tour, whose step the full page remembers.
pub const TOUR: &str = "tour";
/// An alias for the first puzzle that the user has not solved.
pub const NEXT_PUZZLE: &str = "next-puzzle";
/// The example and the index of the question "What are the three roles…?".
const ROLES_QUESTION: (&str, usize) = ("roles", 2);
/// The prefix that turns a rule example's ID into the ID of its variant with the rule on.
pub(super) const WITH: &str = "with-";

/// Examples about one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chapter {
    pub title: Rc<str>,
    /// Whether the chapter is a course, which reuses examples from other chapters. The search indexes those examples
    /// only in their own chapters.
    pub is_course: bool,
    /// The title of each part, with the index of its first example. Empty if the chapter is not divided.
    pub parts: Vec<(usize, Rc<str>)>,
    pub examples: Vec<Rc<Example>>,
}

impl Chapter {
    /// The title and the examples of each part.
    pub fn parts(&self) -> impl Iterator<Item = (&str, &[Rc<Example>])> {
        let ends = self
            .parts
            .iter()
            .skip(1)
            .map(|&(first, _)| first)
            .chain([self.examples.len()]);
        let parts = self.parts.iter().zip(ends);
        parts.map(|((first, title), end)| (&**title, &self.examples[*first..end]))
    }
}

/// Where the script behind an example's ID comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExampleOrigin {
    /// The ID is a name in the library, such as `split-vote`.
    BuiltIn,
    /// The ID is a format version and the packed script, as in `s1.…`.
    Custom,
}

impl ExampleOrigin {
    /// An ID with a damaged or unknown version is custom too, so that it is reported as a damaged link.
    pub fn of(id: &str) -> ExampleOrigin {
        match id.split_once('.') {
            Some((_version, _script)) => ExampleOrigin::Custom,
            None => ExampleOrigin::BuiltIn,
        }
    }
}

/// A recorded history with captions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Example {
    /// The name that links use.
    pub id: Rc<str>,
    pub title: Rc<str>,
    /// A summary of what happens.
    pub text: Rc<str>,
    /// The recording's code, positioned at the first stop.
    pub code: Rc<str>,
    /// Where the first step begins, as a step count and a time. This skips an election that only sets the stage.
    pub start_step: u64,
    pub start_us: u64,
    pub stops: Vec<Stop>,
    /// The recording's [planned stops](raft_sim::Recording::planned_stops) of servers, which its code leaves out.
    pub planned_stops: Vec<usize>,
    /// The questions that the example answers, each with its answer.
    pub questions: Vec<(Rc<str>, Rc<str>)>,
    /// Extra search terms, one per line: the questions in the other language, in order, then the title in that language
    /// and the keywords.
    pub also: Rc<str>,
    /// If the example switches a rule off, its variant with the rule on.
    pub with_rule: Option<Rc<Example>>,
    /// How the two variants end. Each row is a name, the outcome without the rule and the outcome with it.
    pub outcomes: Vec<[Rc<str>; 3]>,
    pub cast: Cast,
    pub presentation: Presentation,
    pub sequence: SequenceOptions,
}

impl Example {
    pub fn start(&self) -> Moment {
        Moment {
            step: self.start_step,
            at: Instant(self.start_us),
        }
    }

    /// The outline of the example's sequence diagram: where it begins, where it restarts, and which moments have text.
    pub fn plot(&self) -> Plot {
        let captions = self
            .stops
            .iter()
            .filter(|stop| !stop.is_end)
            .map(|stop| (stop.step, stop.us));
        let notes = self.sequence.notes.iter().map(|note| (note.step, note.us));
        Plot {
            from_us: self.sequence.from_us,
            from_step: self.sequence.from_step,
            breaks: self.sequence.breaks.clone(),
            told: captions.chain(notes).collect(),
        }
    }

    /// The puzzle's data, if this example is a puzzle.
    pub fn puzzle(&self) -> Option<&Puzzle> {
        match self.stops.first()?.exercise.as_ref()? {
            Exercise::Goals { puzzle, .. } => puzzle.as_ref(),
            Exercise::Choices { .. } => None,
        }
    }

    /// Whether the example's script is embedded in its ID, and therefore in every link to it.
    pub fn is_custom(&self) -> bool {
        ExampleOrigin::of(&self.id) == ExampleOrigin::Custom
    }

    /// Whether the answer to the question at this index comes with the diagram of the roles.
    pub fn answers_with_role_diagram(&self, question: usize) -> bool {
        (&*self.id, question) == ROLES_QUESTION
    }

    pub fn has_captions(&self) -> bool {
        self.stops.iter().any(|stop| !stop.is_end)
    }

    /// The index of the stop with this number, which is counted from 1.
    pub fn parse_stop_number(&self, number: &str) -> Result<usize, Text> {
        let stop = number
            .trim()
            .parse()
            .ok()
            .and_then(|number: usize| number.checked_sub(1));
        stop.filter(|&stop| stop < self.stops.len())
            .ok_or_else(|| problems::bad_step(number, self.stops.len() as u64))
    }

    /// Whether the reader has goals to reach, as in a puzzle or a tour.
    pub fn has_goals(&self) -> bool {
        self.stops.iter().any(|stop| !stop.goals().is_empty())
    }

    /// The ID of the variant with the rule on.
    pub fn id_with_rule(&self) -> Rc<str> {
        format!("{WITH}{}", self.id).into()
    }

    /// The ID of the variant with the rule off, if this is the variant with the rule on.
    pub fn id_without_rule(&self) -> Option<&str> {
        self.id.strip_prefix(WITH)
    }

    /// Whether this is the variant of a rule's example that has the rule on.
    pub fn has_rule_on(&self) -> bool {
        self.id.starts_with(WITH)
    }
}

/// A moment at which playback pauses to show a caption.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    /// Together with `us`, the stop's moment: a step count and a time in microseconds.
    pub step: u64,
    pub us: u64,
    pub text: Rc<str>,
    /// Whether the caption is a question that the next caption answers.
    pub is_question: bool,
    /// Whether the stop merely marks the end of a scenario that has no captions.
    pub is_end: bool,
    /// The servers, entries and clients that the caption points at.
    pub servers: Vec<u64>,
    pub entries: Vec<u64>,
    pub clients: Vec<u64>,
    /// The words to show beside these servers.
    pub notes: Vec<(u64, Rc<str>)>,
    pub steps_back: Vec<StepBack>,
    pub exercise: Option<Exercise>,
    pub outline: Outline,
}

/// What the script says about the way to a stop.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outline {
    /// The author's lines. If there are any, no lines are generated.
    pub narration: Vec<Narration>,
    /// The simulation steps that a `when` has waited for, which the author must consider important.
    pub awaited_steps: Vec<u64>,
    /// What the last `when` before the caption has waited for.
    pub awaited: Awaited,
    /// Whether the caption is at the very moment of that `when`.
    pub is_at_awaited: bool,
    /// Whether a write gets a line for each stage, even if it is not the first one.
    pub explains_write: bool,
    /// Whether restarts only set the stage, so that their lines need not say which entries the crash has cost.
    pub restarts_in_passing: bool,
    /// Whether the way leads to a question without answering an earlier one, so that a verdict could give it away.
    pub leads_to_question: bool,
}

/// In one simulation step, a message arrives, the receiver changes, and it sends messages of its own. A condition is
/// about one of the three.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Awaited {
    Arrival,
    #[default]
    Change,
    Sending,
}

/// An author's line about the steps after `from_step`, up to and including `step`. All of them are at the time `us`.
/// If there are none, the line is about what has led to `step`, or about what follows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Narration {
    pub from_step: u64,
    pub step: u64,
    pub us: u64,
    /// The servers that the `when` above the line has waited for, if it names several.
    pub servers: Vec<u64>,
    pub text: Rc<str>,
}

impl Stop {
    pub fn moment(&self) -> Moment {
        Moment {
            step: self.step,
            at: Instant(self.us),
        }
    }

    /// The descriptions of the stop's goals.
    pub fn goals(&self) -> &[Rc<str>] {
        match self.exercise.as_ref() {
            Some(Exercise::Goals { words, .. }) => words,
            _ => &[],
        }
    }

    /// The possible answers to the stop's question, and the index of the correct one.
    pub fn choices(&self) -> Option<(&[Rc<str>], usize)> {
        match self.exercise.as_ref()? {
            Exercise::Choices { words, right } => Some((words, *right)),
            Exercise::Goals { .. } => None,
        }
    }
}

/// What the user does in an example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExampleKind {
    /// The user only watches.
    Plain,
    /// The user has to do something at each stop.
    Tour,
    /// The user has to reach the first stop's goals, or can watch the solution in the remaining stops.
    Puzzle,
}

/// An open example, as the guide shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenExample {
    pub example: Rc<Example>,
    /// The link target: an example's ID and step, or a puzzle's ID and any attempt that came with the link.
    pub address: Rc<str>,
    /// The index of the question that led the user here, while its answer is shown above the caption.
    pub answer: Option<usize>,
    /// How many stops have been reached.
    pub reached: usize,
    /// Whether the example is on its way to its next stop, even if the reader has paused there.
    pub is_running: bool,
    /// Whether the user has changed the cluster, so that it no longer follows the example.
    pub has_left: bool,
    /// The number of the step to which a user who has left would return, counted from 1.
    pub return_number: usize,
    /// Whether the cursor is exactly at the last stop reached.
    pub is_at_stop: bool,
    /// Whether the sequence diagram will begin anew before the next stop.
    pub awaits_break: bool,
    pub kind: ExampleKind,
    /// What the user should do next in a puzzle.
    pub hint: Option<Hint>,
}

impl OpenExample {
    /// An example in a saved picture: at a stop, or else between two at the time `now_us`.
    pub fn pictured(example: Rc<Example>, stop: Option<usize>, now_us: u64) -> OpenExample {
        let passed = example.stops.partition_point(|stop| stop.us < now_us);
        OpenExample {
            address: Rc::clone(&example.id),
            example,
            answer: None,
            reached: stop.map_or(passed, |stop| stop + 1),
            is_running: stop.is_none(),
            has_left: false,
            return_number: stop.unwrap_or(0) + 1,
            is_at_stop: stop.is_some(),
            awaits_break: false,
            kind: ExampleKind::Plain,
            hint: None,
        }
    }

    /// Whether the user has to do something at each stop.
    pub fn is_tour(&self) -> bool {
        self.kind == ExampleKind::Tour
    }

    /// Whether the user only watches, and has not changed the cluster.
    pub fn is_followed(&self) -> bool {
        self.kind == ExampleKind::Plain && !self.has_left
    }

    /// Whether the user is working on a puzzle rather than watching its solution.
    pub fn is_attempt(&self) -> bool {
        self.kind == ExampleKind::Puzzle && !self.address.contains("&step=")
    }

    /// The number of stops on the page. A tour's last caption is a summary and does not count.
    pub fn stop_count(&self) -> usize {
        self.example.stops.len() - usize::from(self.is_tour())
    }

    /// The sequence diagram's settings for the current stop. While the example is playing, the next stop's settings
    /// apply, unless the diagram has yet to restart before that stop.
    pub fn look(&self) -> Option<&StopLook> {
        let nth = if self.is_running && !self.awaits_break {
            self.reached
        } else {
            self.reached.saturating_sub(1)
        };
        self.example.sequence.looks.get(nth)
    }

    /// Whether anything happens on the way to the current stop.
    pub fn can_replay(&self) -> bool {
        let previous = self.reached.checked_sub(2).and_then(|nth| self.example.stops.get(nth));
        let from = previous.map_or(self.example.start(), Stop::moment);
        !self.is_tour() && self.stop().is_some_and(|stop| stop.moment() > from)
    }

    /// The number of the step on screen, counted from 1. The way to a stop belongs to that stop.
    pub fn shown_number(&self) -> usize {
        let is_on_the_way = self.is_running || (self.is_followed() && !self.is_at_stop);
        (self.reached + usize::from(is_on_the_way))
            .min(self.stop_count())
            .max(1)
    }

    /// The number of the last caption before the reader's place, or 0 if there is none.
    pub fn previous_number(&self) -> usize {
        let is_between = !self.is_tour() && !self.is_at_stop && self.reached < self.example.stops.len();
        self.reached
            .saturating_sub(usize::from(!self.is_running && !is_between))
    }

    /// Whether the `answer` stays folded until the user opens it, because it could give away the quiz below it. The way
    /// to the first stop counts as that stop.
    pub fn is_answer_folded(&self) -> bool {
        let stop = self.stop().or(self.example.stops.first());
        stop.is_some_and(|stop| stop.is_question)
    }

    /// The stop whose caption is shown.
    pub fn stop(&self) -> Option<&Stop> {
        self.example.stops.get(self.reached.checked_sub(1)?)
    }
}
