//! Examples: recorded histories with captions. The build generates them from the scenarios in `raft-scenario`, one file
//! per language.

use std::rc::Rc;

use raft_sim::{Instant, Moment};
use serde::{Deserialize, Serialize};

use super::example_search::SearchIndex;
use super::practice::{Exercise, Hint, Puzzle, Subject};

/// The tour through Raft that comes with the page.
pub const TOUR: &str = "tour";
/// An alias for the first puzzle that the user has not solved.
pub const NEXT_PUZZLE: &str = "next-puzzle";
/// The prefix that turns a rule example's ID into the ID of its variant with the rule on.
const WITH: &str = "with-";

/// All examples in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Library {
    pub chapters: Vec<Chapter>,
    /// Words that mean the same, for the search: a line for each meaning.
    pub synonyms: Rc<str>,
    #[serde(skip)]
    pub(super) index: SearchIndex,
}

/// Examples about one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chapter {
    pub title: Rc<str>,
    /// Whether it leads through examples of other chapters. The search finds them there.
    pub is_course: bool,
    pub examples: Vec<Rc<Example>>,
}

/// A recorded history with captions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Example {
    /// As in links to it.
    pub id: Rc<str>,
    pub title: Rc<str>,
    /// A summary of what happens.
    pub text: Rc<str>,
    /// The code of the recording, at the first stop.
    pub code: Rc<str>,
    pub stops: Vec<Stop>,
    /// The questions that it answers, each with its answer.
    pub questions: Vec<(Rc<str>, Rc<str>)>,
    /// Extra search terms, one per line: the questions in the other language, in their order, then the title in that
    /// language and the keywords.
    pub also: Rc<str>,
    /// For a rule's example: its variant with the rule on.
    pub with_rule: Option<Rc<Example>>,
    /// How it ends without and with the rule: a name, and both texts.
    pub outcomes: Vec<[Rc<str>; 3]>,
}

impl Example {
    /// The puzzle's data, if this example is a puzzle.
    pub fn puzzle(&self) -> Option<&Puzzle> {
        match self.stops.first()?.exercise.as_ref()? {
            Exercise::Goals { puzzle, .. } => puzzle.as_ref(),
            Exercise::Choices { .. } => None,
        }
    }

    /// Whether its script is in its ID, and so in every link to it.
    pub fn is_custom(&self) -> bool {
        self.id.contains('.')
    }

    /// Whether the reader has goals to reach, as in a puzzle or a tour.
    pub fn has_goals(&self) -> bool {
        self.stops.iter().any(|stop| !stop.goals().is_empty())
    }

    /// The name of its version with the rule on.
    pub fn id_with_rule(&self) -> Rc<str> {
        [WITH, &self.id].concat().into()
    }

    /// If it shows what a rule prevents: the name of its version with the rule off.
    pub fn id_without_rule(&self) -> Option<&str> {
        self.id.strip_prefix(WITH)
    }

    /// Whether it shows what a rule prevents.
    pub fn has_rule_on(&self) -> bool {
        self.id.starts_with(WITH)
    }
}

/// A moment at which time stops for a caption.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    /// The moment: the number of steps, and the time in microseconds.
    pub step: u64,
    pub us: u64,
    pub text: Rc<str>,
    /// Whether it is a question that the next caption answers.
    pub is_question: bool,
    /// Whether it only marks the end of a scenario that has no captions.
    pub is_end: bool,
    /// Where to look: servers, entries and clients.
    pub servers: Vec<u64>,
    pub entries: Vec<u64>,
    pub clients: Vec<u64>,
    pub exercise: Option<Exercise>,
}

impl Stop {
    pub fn moment(&self) -> Moment {
        Moment {
            step: self.step,
            at: Instant(self.us),
        }
    }

    /// The words of its goals.
    pub fn goals(&self) -> &[Rc<str>] {
        match self.exercise.as_ref() {
            Some(Exercise::Goals { words, .. }) => words,
            _ => &[],
        }
    }

    /// The possible answers to its question, and the index of the right one.
    pub fn choices(&self) -> Option<(&[Rc<str>], usize)> {
        match self.exercise.as_ref()? {
            Exercise::Choices { words, right } => Some((words, *right)),
            Exercise::Goals { .. } => None,
        }
    }
}

impl Library {
    pub fn new(chapters: Vec<Chapter>, synonyms: &str) -> Library {
        Library {
            chapters,
            synonyms: synonyms.into(),
            index: SearchIndex::default(),
        }
    }

    /// The content of the library's file. Only the same build can read it. The format is postcard, because a JSON reader's
    /// field names and error messages would add 10 KB to the page.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_allocvec(self).expect("a library is plain data")
    }

    /// Returns `None` if the bytes are not a library.
    pub fn from_bytes(bytes: &[u8]) -> Option<Library> {
        postcard::from_bytes(bytes).ok()
    }

    pub fn find(&self, id: &str) -> Option<Rc<Example>> {
        let named = |id: &str| self.examples().find(|example| &*example.id == id);
        let variant = || named(id.strip_prefix(WITH)?)?.with_rule.clone();
        named(id).cloned().or_else(variant)
    }

    /// The example to watch after this one.
    pub fn after(&self, id: &str) -> Option<Rc<Example>> {
        let id = id.strip_prefix(WITH).unwrap_or(id);
        self.examples().skip_while(|example| &*example.id != id).nth(1).cloned()
    }

    /// The example to watch before this one.
    pub fn before(&self, id: &str) -> Option<Rc<Example>> {
        let mut pairs = self.examples().zip(self.examples().skip(1));
        pairs.find(|(_, next)| &*next.id == id).map(|(it, _)| it.clone())
    }

    /// For an example with its rule on: the one without it.
    pub fn without_rule(&self, example: &Example) -> Option<Rc<Example>> {
        self.find(example.id_without_rule()?)
    }

    /// The first example that shows what breaks without a rule.
    pub fn first_with_rule(&self) -> Option<Rc<Example>> {
        self.examples().find(|example| example.with_rule.is_some()).cloned()
    }

    /// The course whose last example this is.
    pub fn course_that_ends_with(&self, id: &str) -> Option<&Chapter> {
        self.courses()
            .find(|course| course.examples.last().is_some_and(|last| &*last.id == id))
    }

    pub fn courses(&self) -> impl Iterator<Item = &Chapter> {
        self.chapters.iter().filter(|chapter| chapter.is_course)
    }

    /// All puzzles, the easiest first.
    pub fn puzzles(&self) -> impl Iterator<Item = &Rc<Example>> {
        self.examples().filter(|example| example.puzzle().is_some())
    }

    fn examples(&self) -> impl Iterator<Item = &Rc<Example>> {
        self.chapters.iter().flat_map(|chapter| &chapter.examples)
    }
}

/// What the user does in an example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExampleKind {
    /// Watches it.
    Plain,
    /// Has to do something at each stop.
    Tour,
    /// Has to reach the goals of its first stop, or watches the others.
    Puzzle,
}

/// An open example, as the guide shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenExample {
    pub example: Rc<Example>,
    /// The link target: an example's ID and step, or a puzzle's ID and any attempt that came with the link.
    pub address: Rc<str>,
    /// The index of the question that led here, while its answer is shown first.
    pub answer: Option<usize>,
    /// How many stops have been reached.
    pub reached: usize,
    /// Whether time runs to the next one.
    pub is_running: bool,
    /// Whether the user has done something to the cluster, so that it is no longer the example's.
    pub has_left: bool,
    /// Whether what is shown is exactly the moment of the last stop.
    pub is_at_stop: bool,
    pub kind: ExampleKind,
    /// What the user should do next.
    pub hint: Option<Hint>,
    pub subject: Option<Subject>,
}

impl OpenExample {
    /// Whether the user has to do something at each stop.
    pub fn is_tour(&self) -> bool {
        self.kind == ExampleKind::Tour
    }

    /// Whether the user works on a puzzle, and does not watch its solution.
    pub fn is_attempt(&self) -> bool {
        self.kind == ExampleKind::Puzzle && !self.address.contains("&step=")
    }

    /// The number of steps. The tour's last caption is a summary and does not count.
    pub fn steps(&self) -> usize {
        self.example.stops.len() - usize::from(self.is_tour())
    }

    /// The stop whose caption is shown.
    pub fn stop(&self) -> Option<&Stop> {
        self.example.stops.get(self.reached.checked_sub(1)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_file_is_a_library() {
        let chapter = Chapter {
            title: "选举".into(),
            is_course: false,
            examples: vec![Rc::default()],
        };
        let library = Library::new(vec![chapter], "leader, 领导者");
        let bytes = library.to_bytes();
        assert_eq!(Library::from_bytes(&bytes), Some(library));
        assert!((0..bytes.len()).all(|len| Library::from_bytes(&bytes[..len]).is_none()));
    }
}
