//! Grades the links that a class has handed in. `web/teaching/class/` finds them in what the teacher pastes.
//!
//! A link to a solution names a puzzle and carries a recording, which the grader replays and judges. If the teacher has
//! set homework, the recording is judged against that puzzle, whichever one the link names. Otherwise it is judged
//! against the link's own puzzle, which is trusted only if it is built in: a student can edit an embedded one.
//!
//! An open-ended task has no goals, so its links are only sorted out for the teacher: those that are for another task,
//! and those that add nothing to it.
//!
//! Only a link's fragment matters, such as `puzzle=next-in-line&v1.…`. The part from `v1.` on is a [`Code`], the
//! encoded recording, which a puzzle's link calls its *proof*. Two optional fields can follow: a [`Lesson`], which
//! holds the teacher's open-ended task, and a [`HandIn`], which holds the student's name, ID and answer.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use playground_model::example::{Example, ExampleOrigin};
use playground_model::exercise::Exercise;
use playground_model::library::Library;
use playground_model::practice::AttemptResult;
use playground_text::{Lang, Text, lesson, practice as words};
use playground_view::ScenarioRun;
use raft_core::Instant;
use raft_scenario::{Task, without_solution};
use raft_sim::{Code, example_text};
use serde::Serialize;

use super::link::split_fields;
use super::run::Run;
use super::{HandIn, Lesson, LinkTarget, Moment};
use crate::session::check_solution;

pub struct Grader {
    library: Library,
    lang: Lang,
    /// A cache of the puzzles whose source is embedded in the links, by id. A class hands in the same puzzle many
    /// times. `None` means that the source could not be built.
    custom: HashMap<String, Option<Rc<Example>>>,
    homework: Option<Homework>,
}

/// What the teacher has set.
enum Homework {
    Puzzle(Rc<Example>),
    /// An open-ended task, which is a lesson's only moment.
    Task(Moment),
}

/// What a link proves, in the teacher's language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Grade {
    pub verdict: GradeVerdict,
    pub moves: Option<u64>,
    /// The puzzle's title; empty if there is no such puzzle.
    pub puzzle: String,
    /// Why the link is invalid, or how it differs from the homework.
    pub reason: String,
    /// A hash that is equal for links with the same moves at the same times; empty if there are no moves.
    pub run: String,
    /// Whether students who work alone are likely to arrive at the same run.
    pub is_obvious: bool,
    /// The name, the ID and the answer that the student added to the link.
    pub name: Rc<str>,
    pub id: Rc<str>,
    pub answer: Rc<str>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum GradeVerdict {
    Solved,
    /// The link solves the puzzle that it contains, which the student may have edited.
    Unconfirmed,
    Unsolved,
    /// The link is for another puzzle or task, and does not solve the homework.
    Different,
    #[default]
    Invalid,
    /// The link shows a cluster that has no goals, so the teacher has to look at it.
    Ungraded,
}

impl Grade {
    fn ungraded() -> Grade {
        Grade {
            verdict: GradeVerdict::Ungraded,
            ..Grade::default()
        }
    }

    /// Adds what helps to spot copied solutions: the fingerprint of the moves in `code`, and whether they are obvious.
    /// The task begins at `start`.
    fn with_fingerprint(self, code: &str, start: Instant) -> Grade {
        let Some(run) = Run::of(code) else { return self };
        Grade {
            run: run.fingerprint(),
            // Students can hit on the same single move by chance, and single-stepping gives everyone the same times.
            is_obvious: self.moves.is_some_and(|moves| moves <= 1) || run.is_stepped(start),
            ..self
        }
    }
}

impl Grader {
    pub fn new(library: Library, lang: Lang) -> Grader {
        Grader {
            library,
            lang,
            custom: HashMap::new(),
            homework: None,
        }
    }

    /// The id and the title of each built-in puzzle.
    pub fn puzzles(&self) -> Vec<(&str, &str)> {
        self.library
            .puzzles()
            .map(|puzzle| (&*puzzle.id, &*puzzle.title))
            .collect()
    }

    /// Sets the puzzle or the open-ended task in this link's fragment as the homework for all later grading, and
    /// returns its title. If the fragment has neither, each link is graded against its own puzzle.
    pub fn set_homework(&mut self, fragment: &str) -> Option<String> {
        let puzzle = self.find_linked_puzzle(fragment).map(Homework::Puzzle);
        self.homework = puzzle.or_else(|| task_in(fragment).map(Homework::Task));
        Some(match self.homework.as_ref()? {
            Homework::Puzzle(puzzle) => puzzle.title.to_string(),
            Homework::Task(task) if task.title.is_empty() => lesson::task().text(self.lang),
            Homework::Task(task) => task.title.to_string(),
        })
    }

    fn find_linked_puzzle(&mut self, fragment: &str) -> Option<Rc<Example>> {
        let target = target_of(fragment)?;
        // Examples count too, because a link to a step of the solution names the puzzle as an example.
        let (id, _) = target.example()?;
        self.find_example(id).filter(|example| example.puzzle().is_some())
    }

    /// Whether every part of a link's fragment can be decoded. Nothing is simulated.
    pub fn is_whole(&self, fragment: &str) -> bool {
        let exists = |id: &str| self.library.find(id).is_some() || example_text(id).is_some();
        let is_target_whole = target_of(fragment).is_some_and(|target| match target {
            LinkTarget::Recording(_) => true,
            LinkTarget::Example { id, .. } => exists(&id),
            LinkTarget::Puzzle { id, proof } => exists(&id) && proof.is_none_or(|code| Code::decode(&code).is_ok()),
        });
        is_target_whole
            && !matches!(Lesson::in_link(fragment), Some(Err(_)))
            && !matches!(HandIn::in_link(fragment), Some(Err(_)))
    }

    /// Grades a link's fragment.
    pub fn grade(&mut self, fragment: &str) -> Grade {
        let hand_in = HandIn::in_link(fragment);
        let is_hand_in_damaged = matches!(hand_in, Some(Err(_)));
        let HandIn { name, id, answer, .. } = hand_in.and_then(Result::ok).unwrap_or_default();

        let mut grade = match target_of(fragment) {
            Some(LinkTarget::Puzzle { id, proof }) => self.grade_solution(&id, proof.as_deref()),
            Some(target) => {
                let may_have_answer = is_hand_in_damaged || !answer.is_empty();
                self.grade_open_ended(&target, task_in(fragment).as_ref(), may_have_answer)
            }
            None => self.invalid_grade(&words::link_damaged()),
        };

        // Damage to the name and the answer is reported only if nothing else is, and never changes the verdict.
        if is_hand_in_damaged && grade.reason.is_empty() {
            grade.reason = words::hand_in_damaged().text(self.lang);
        }
        Grade {
            name,
            id,
            answer,
            ..grade
        }
    }

    /// Grades a link that opens `target`, which is no puzzle. `linked_task` is the task that the link carries.
    fn grade_open_ended(&self, target: &LinkTarget, linked_task: Option<&Moment>, has_answer: bool) -> Grade {
        let set_task = match (&self.homework, linked_task) {
            (Some(Homework::Puzzle(_)), Some(_)) => return self.not_the_task(),
            (Some(Homework::Task(set)), Some(linked)) if !set.target.is_same_as(&linked.target) => {
                return self.not_the_task();
            }
            (Some(Homework::Task(set)), _) => Some(set),
            _ => None,
        };
        let task = set_task.or(linked_task);
        if !has_answer && task.is_some_and(|task| adds_nothing(target, &task.target)) {
            return self.invalid_grade(&words::untouched_task());
        }
        let LinkTarget::Recording(code) = target else {
            return Grade::ungraded();
        };
        let start = task.and_then(|task| code_of(&task.target));
        Grade::ungraded().with_fingerprint(code, start.map_or(Instant(0), |start| start.moment.at))
    }

    fn not_the_task(&self) -> Grade {
        Grade {
            verdict: GradeVerdict::Different,
            reason: words::not_the_task().text(self.lang),
            ..Grade::default()
        }
    }

    /// Grades a link to the puzzle `id`. `proof` is the code of the student's moves, if the link has any.
    fn grade_solution(&mut self, id: &str, proof: Option<&str>) -> Grade {
        let Some(puzzle) = self.find_example(id) else {
            let why = match ExampleOrigin::of(id) {
                ExampleOrigin::BuiltIn => words::no_puzzle(),
                ExampleOrigin::Custom => words::link_damaged(),
            };
            return self.invalid_grade(&why);
        };
        let title = puzzle.title.to_string();
        let Some(code) = proof else {
            return Grade {
                puzzle: title,
                ..self.invalid_grade(&words::no_moves())
            };
        };

        let is_trusted = self.homework.is_some() || self.library.find(id).is_some();
        let grade = self.judge(&puzzle, code, is_trusted);
        let start = Instant(puzzle.stops.first().map_or(0, |first_stop| first_stop.us));
        Grade { puzzle: title, ..grade }.with_fingerprint(code, start)
    }

    /// Replays a recording against the homework or, if there is none, against the link's own puzzle.
    /// `is_trusted` says that the student cannot have edited the puzzle that is used.
    fn judge(&self, linked_puzzle: &Rc<Example>, code: &str, is_trusted: bool) -> Grade {
        let puzzle = match &self.homework {
            Some(Homework::Puzzle(puzzle)) => puzzle,
            Some(Homework::Task(_)) => return self.not_the_task(),
            None => linked_puzzle,
        };
        let has_other_task = task_of(puzzle) != task_of(linked_puzzle);

        // An open attempt has not reached the goals, and a void one does not count. A solution to the homework is
        // accepted even if its link names another puzzle.
        let (verdict, moves) = match check_solution(puzzle, code) {
            AttemptResult::Solved { moves } if is_trusted => (GradeVerdict::Solved, Some(moves)),
            AttemptResult::Solved { moves } => (GradeVerdict::Unconfirmed, Some(moves)),
            AttemptResult::Open { .. } | AttemptResult::Void(_) if has_other_task => (GradeVerdict::Different, None),
            AttemptResult::Open { moves } => (GradeVerdict::Unsolved, Some(moves)),
            AttemptResult::Void(why) => return self.invalid_grade(&why),
        };
        let reason = if has_other_task {
            words::other_task().text(self.lang)
        } else {
            String::new()
        };
        Grade {
            verdict,
            moves,
            reason,
            ..Grade::default()
        }
    }

    fn find_example(&mut self, id: &str) -> Option<Rc<Example>> {
        self.library.find(id).or_else(|| self.custom_puzzle(id))
    }

    fn invalid_grade(&self, why: &Text) -> Grade {
        Grade {
            verdict: GradeVerdict::Invalid,
            reason: why.text(self.lang),
            ..Grade::default()
        }
    }

    fn custom_puzzle(&mut self, id: &str) -> Option<Rc<Example>> {
        let cached = self.custom.entry(id.to_owned());
        cached.or_insert_with(|| build_custom_puzzle(id, self.lang)).clone()
    }
}

/// Builds a puzzle from its embedded source. A hash is added to the title, because an easier puzzle could have the
/// same title. The hash is the same with and without the solution and the hint.
fn build_custom_puzzle(id: &str, lang: Lang) -> Option<Rc<Example>> {
    let text = example_text(id)?;
    let mut example = ScenarioRun::new(&text).ok()?.finish(lang).ok()?.example;
    let mut hasher = DefaultHasher::new();
    // Hash line by line, so that the hash survives an editor changing the line endings.
    let task = without_solution(&text).unwrap_or(text);
    task.lines().for_each(|line| line.hash(&mut hasher));
    let short_hash = format!("{:08x}", hasher.finish() as u32);
    example.title = words::own_puzzle(&example.title, &short_hash).text(lang).into();
    Some(Rc::new(example))
}

/// A puzzle's goals and allowed moves, stripped of their wording, so that a reworded puzzle compares equal.
fn task_of(puzzle: &Example) -> Option<Task> {
    let Exercise::Goals { task, .. } = puzzle.stops.first()?.exercise.as_ref()? else {
        return None;
    };
    let mut task = Task::parse(task).ok()?;
    task.source.clear();
    for goal in &mut task.goals {
        goal.words = Default::default();
    }
    Some(task)
}

/// The task that a link carries as homework.
fn task_in(fragment: &str) -> Option<Moment> {
    let lesson = Lesson::in_link(fragment)?.ok()?;
    let [task] = lesson.moments.try_into().ok()?;
    // A puzzle that cannot be opened is no open-ended task.
    (!matches!(task.target, LinkTarget::Puzzle { .. })).then_some(task)
}

fn code_of(target: &LinkTarget) -> Option<Code> {
    match target {
        LinkTarget::Recording(code) => Code::decode(code).ok(),
        _ => None,
    }
}

/// Whether a link shows the cluster as its task has set it: without another move, and no later.
fn adds_nothing(target: &LinkTarget, task: &LinkTarget) -> bool {
    match (code_of(target), code_of(task)) {
        (Some(shown), Some(set)) => shown.recording == set.recording && shown.moment.at <= set.moment.at,
        _ => target.is_same_as(task),
    }
}

/// What a link opens, which is everything before its optional `Lesson` and `HandIn` fields.
fn target_of(fragment: &str) -> Option<LinkTarget> {
    let (target, _fields) = split_fields(fragment);
    LinkTarget::read(target)
}
