//! A lesson is a teacher's list of *moments*. Each moment points into an example, a puzzle or a recorded history, and
//! has a title and a note. Homework is a lesson of one moment.
//!
//! A [`Lesson`] is prepared with [`Edit`]s and shared as a link. While it is [presented](LessonProgress), a two-key
//! [`Remote`] steps through it. A [`Visit`] holds the state that must survive a reload. Students add a [`HandIn`] to
//! their links, and the [`Grader`] checks them.
//!
//! An example or puzzle is either *built-in*, and found in the [`Library`] by its ID, or *custom*. A custom one's ID is
//! its whole script, compressed, so anyone with the link can read the script. `solutions` therefore cuts the
//! solution out of the script for a link.
//!
//! Nothing here changes a session by itself: a [`Navigation`] says what the page has to do.
//!
//! A lesson is not part of the session, because it outlives many sessions. The lesson being taught is a copy, and the
//! user's own is reloaded before each edit in case another tab has changed it.

mod grader;
mod hand_in;
mod link;
mod link_target;
mod progress;
mod records;
mod remote;
mod run;
mod solutions;
mod visit;

use std::rc::Rc;

use playground_text::{Lang, lesson as words};
use raft_scenario::without_solution;
use raft_sim::{example_name, example_text};

pub use grader::{Grade, GradeVerdict, Grader};
pub use hand_in::HandIn;
pub use link::{LinkError, homework_suffix};
pub use link_target::LinkTarget;
pub use progress::LessonProgress;
pub use remote::{Navigation, Remote};
pub use solutions::without_scripted_solutions;
pub use visit::Visit;

use playground_model::example::{Chapter, Example};
use playground_model::library::Library;
use playground_view::ScenarioRun;

pub const MOMENTS_MAX: usize = 100;
/// The maximum lengths of a title and a note, in characters.
pub const TITLE_MAX: usize = 120;
pub const NOTE_MAX: usize = 2_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lesson {
    pub title: Rc<str>,
    /// The author's language tag; empty if the lesson has no text of its own.
    pub lang: Rc<str>,
    pub moments: Vec<Moment>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    pub target: LinkTarget,
    /// If empty, the example's title is shown, in the reader's language.
    pub title: Rc<str>,
    /// The text that the class reads beside the cluster. In homework, this is the task.
    pub note: Rc<str>,
}

/// A change to a lesson. Moments are given by their index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Appends all the moments, or none if they do not all fit.
    Add(Vec<Moment>),
    /// Sets the title of the lesson as a whole.
    Name(Rc<str>),
    Title(usize, Rc<str>),
    Note(usize, Rc<str>),
    Swap(usize, usize),
    Remove(usize),
    Clear,
}

/// Plays the script that an ID holds. `None` for a built-in example's ID.
fn custom_example(id: &str, lang: Lang) -> Option<Example> {
    let played = ScenarioRun::new(&example_text(id)?).ok()?.finish(lang).ok()?;
    Some(Example {
        id: id.into(),
        ..played.example
    })
}

impl Moment {
    pub fn at(target: LinkTarget) -> Moment {
        Moment {
            target,
            title: Rc::default(),
            note: Rc::default(),
        }
    }

    /// The title to use if the author gave none. `nth` is the moment's index.
    pub fn default_title(&self, nth: usize, library: Option<&Library>, lang: Lang) -> String {
        match self.target.example().and_then(|(id, _)| library?.find(id)) {
            Some(example) => example.title.to_string(),
            None => words::moment(nth as u64 + 1).text(lang),
        }
    }

    /// The ID of the built-in puzzle whose solution is playing at this moment. Opening a puzzle as an example plays its
    /// solution.
    fn built_in_solution(&self, library: Option<&Library>) -> Option<&Rc<str>> {
        let LinkTarget::Example { id, .. } = &self.target else {
            return None;
        };
        let is_puzzle = library?.find(id)?.puzzle().is_some();
        is_puzzle.then_some(id)
    }

    /// The script of this moment's example or puzzle, if it is a custom one.
    fn custom_script(&self) -> Option<String> {
        let (id, _) = self.target.example()?;
        example_text(id)
    }

    /// Whether the moment plays a built-in puzzle's solution, or has an attempt's moves.
    fn shows_solution(&self, library: Option<&Library>) -> bool {
        let has_moves = matches!(self.target, LinkTarget::Puzzle { proof: Some(_), .. });
        self.built_in_solution(library).is_some() || has_moves
    }

    /// If the moment is in a puzzle, points it at the start of that puzzle, unsolved.
    fn remove_solution(&mut self, library: Option<&Library>) {
        // Open a built-in puzzle for solving instead of playing its solution.
        if let Some(id) = self.built_in_solution(library).cloned() {
            self.target = LinkTarget::Puzzle { id, proof: None };
        }

        // Cut the solution out of a custom puzzle's script, which gives the puzzle a new ID.
        if let Some(script) = self.custom_script()
            && let Some(student_script) = without_solution(&script)
        {
            let id = example_name(&student_script).into();
            self.target = LinkTarget::Puzzle { id, proof: None };
        }

        // Drop the moves made so far.
        if let LinkTarget::Puzzle { proof, .. } = &mut self.target {
            *proof = None;
        }
    }
}

impl Lesson {
    /// A built-in lesson. It has no text of its own, so it follows the reader's language.
    pub fn of_course(course: &Chapter) -> Lesson {
        let targets = course
            .examples
            .iter()
            .map(|example| LinkTarget::at_stop(&example.id, 1));
        Lesson {
            moments: targets.map(Moment::at).collect(),
            ..Lesson::default()
        }
    }

    /// Turns one of this lesson's moments into homework. A puzzle loses any moves made so far, and a custom
    /// puzzle also loses its solution and its hint.
    pub fn homework(&self, nth: usize, library: Option<&Library>) -> Option<Lesson> {
        let mut moment = self.moments.get(nth)?.clone();
        moment.remove_solution(library);
        Some(Lesson {
            title: Rc::default(),
            lang: self.lang.clone(),
            moments: vec![moment],
        })
    }

    /// Whether the lesson's link gives away all or part of a puzzle's solution, even without any custom puzzle's own.
    pub fn shows_solution(&self, library: Option<&Library>) -> bool {
        self.moments.iter().any(|moment| moment.shows_solution(library))
    }

    pub fn is_homework(&self) -> bool {
        self.moments.len() == 1
    }

    /// The lesson's title. An untitled lesson is named after its only moment or the built-in course that it equals,
    /// and otherwise gets a generic name.
    pub fn name(&self, library: Option<&Library>, lang: Lang) -> String {
        if !self.title.is_empty() {
            return self.title.to_string();
        }
        if let [only] = &self.moments[..]
            && !only.title.is_empty()
        {
            return only.title.to_string();
        }
        let mut courses = library.into_iter().flat_map(Library::courses);
        match courses.find(|course| Lesson::of_course(course).moments == self.moments) {
            Some(course) => course.title.to_string(),
            None => words::lesson().text(lang),
        }
    }

    /// Applies an edit and returns whether it was possible. `lang` is the language in which the author is viewing the
    /// page.
    pub fn edit(&mut self, edit: Edit, lang: Lang) -> bool {
        let count = self.moments.len();
        if matches!(edit, Edit::Name(_) | Edit::Title(..) | Edit::Note(..)) {
            self.lang = lang.tag().into();
        }
        match edit {
            Edit::Add(moments) if count + moments.len() <= MOMENTS_MAX => self.moments.extend(moments),
            Edit::Name(title) => self.title = truncated(&title, TITLE_MAX),
            Edit::Title(nth, title) if nth < count => self.moments[nth].title = truncated(&title, TITLE_MAX),
            Edit::Note(nth, note) if nth < count => self.moments[nth].note = truncated(&note, NOTE_MAX),
            Edit::Swap(one, other) if one.max(other) < count => self.moments.swap(one, other),
            Edit::Remove(nth) if nth < count => drop(self.moments.remove(nth)),
            Edit::Clear => *self = Lesson::default(),
            _ => return false,
        }
        true
    }
}

fn truncated(text: &str, characters: usize) -> Rc<str> {
    text.chars().take(characters).collect::<String>().into()
}

#[cfg(test)]
mod tests;
