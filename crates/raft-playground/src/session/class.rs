//! Checks the solution links that a class has submitted, one at a time so that the page stays responsive.

use std::collections::{HashMap, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use playground_text::{Lang, practice as words};

use super::check_solution;
use crate::model::example::{Example, Library};
use crate::model::practice::AttemptResult;
use crate::view::ScenarioRun;
use crate::view::link_list::{Submission, read_links};

/// A pasted list of links, and the results so far.
#[derive(Debug, Default)]
pub struct ClassList {
    pub rows: Vec<CheckedLink>,
    waiting: VecDeque<Submission>,
    /// Puzzles whose source is embedded in the links, by id. A class submits the same puzzle many times.
    custom: HashMap<String, Option<Rc<Example>>>,
}

/// A link of the list, or a line without one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckedLink {
    pub name: String,
    /// The title; empty if there is no such puzzle.
    pub puzzle: String,
    /// What follows the `#` in a link that shows the attempt.
    pub link: Option<String>,
    pub outcome: AttemptResult,
}

impl ClassList {
    pub fn new(list: &str) -> ClassList {
        ClassList {
            waiting: read_links(list).into(),
            ..ClassList::default()
        }
    }

    /// How many rows are still to be checked.
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    pub fn check_next(&mut self, library: &Library, lang: Lang) {
        let Some(Submission { line, name, link }) = self.waiting.pop_front() else {
            return;
        };
        let puzzle = link
            .as_ref()
            .and_then(|(id, _)| library.find(id).or_else(|| self.custom(id, lang)));
        let outcome = match (&link, &puzzle) {
            (None, _) => AttemptResult::Void(words::no_link()),
            (_, None) => AttemptResult::Void(words::no_puzzle()),
            (Some((_, code)), _) if code.is_empty() => AttemptResult::Void(words::no_moves()),
            (Some((_, code)), Some(puzzle)) => check_solution(puzzle, code),
        };
        self.rows.push(CheckedLink {
            name: if name.is_empty() {
                words::line(line).text(lang)
            } else {
                name
            },
            link: puzzle
                .as_ref()
                .and(link)
                .map(|(id, code)| format!("puzzle={id}&{code}")),
            puzzle: puzzle.map(|puzzle| puzzle.title.to_string()).unwrap_or_default(),
            outcome,
        });
    }

    /// Builds a puzzle from its embedded source. A hash is added to the title, because an easier puzzle could have the
    /// same title.
    fn custom(&mut self, id: &str, lang: Lang) -> Option<Rc<Example>> {
        let play = || {
            let text = raft_sim::example_text(id)?;
            let mut example = ScenarioRun::new(&text, lang).ok()?.finish(lang).ok()?.example;
            let mut hasher = DefaultHasher::new();
            // The same puzzle keeps its mark when an editor changes its line endings.
            text.lines().for_each(|line| line.hash(&mut hasher));
            let mark = format!("{:08x}", hasher.finish() as u32);
            example.title = words::own_puzzle(&example.title, &mark).text(lang).into();
            Some(Rc::new(example))
        };
        self.custom.entry(id.to_owned()).or_insert_with(play).clone()
    }
}
