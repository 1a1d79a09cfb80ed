//! The files of the examples, which are loaded when they are first needed.

use std::rc::Rc;

use playground_text::Lang;
use raft_playground::model::example::{Example, Library};
use raft_playground::view::Played;

use super::practice;

/// What is known of the examples.
#[derive(Default)]
pub(crate) struct Examples {
    /// In the order of the languages that were loaded.
    libraries: Vec<(Lang, Rc<Library>)>,
    pub(crate) state: Loading,
    /// What is to be opened as soon as the examples are there: its id, and the index of a stop.
    wanted: Option<(String, Place)>,
    /// The last example of the user, and the language in which it was played.
    own: Option<(Own, Lang)>,
}

/// A scenario that somebody has written.
#[derive(Clone, PartialEq)]
pub(crate) struct Own {
    pub(crate) text: Rc<str>,
    /// Its name in links. It contains the text, see `scenario.js`.
    pub(crate) id: Rc<str>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Loading {
    #[default]
    Idle,
    Running,
    Failed,
}

/// What can happen to the examples.
pub(crate) enum Msg {
    /// Somebody opens the list.
    Load,
    /// The file of a language was loaded, or could not be.
    Arrived(Lang, Option<Library>),
    /// Plays a scenario from a file or a link, and opens it. Nothing, if the link is damaged.
    Play(Option<Own>, Place),
    /// What has come of it. Without a place, it was played again in another language.
    Played(Box<Played>, Option<Place>),
    Open(String, Place),
}

/// Where to open an example.
pub(crate) struct Place {
    /// The index of the stop.
    pub(crate) stop: usize,
    /// A time between the stops.
    pub(crate) us: Option<u64>,
    /// The code of an attempt at a puzzle.
    pub(crate) proof: Option<String>,
}

impl Place {
    /// As in a link: the step counts from 1 on.
    pub(crate) fn new(step: usize, at: Option<f64>, proof: Option<String>) -> Place {
        Place {
            stop: step.saturating_sub(1),
            us: at.map(|us| us as u64),
            proof,
        }
    }
}

impl Examples {
    pub(crate) fn library(&self, lang: Lang) -> Option<&Rc<Library>> {
        self.libraries
            .iter()
            .find_map(|(other, library)| (*other == lang).then_some(library))
    }

    /// Whether a file has to be loaded now.
    pub(crate) fn needs_file(&mut self, lang: Lang) -> bool {
        let needs = self.library(lang).is_none() && self.state != Loading::Running;
        if needs {
            self.state = Loading::Running;
        }
        needs
    }

    pub(crate) fn arrived(&mut self, lang: Lang, library: Option<Library>) {
        self.state = if library.is_some() {
            Loading::Idle
        } else {
            Loading::Failed
        };
        self.libraries.extend(library.map(|library| (lang, Rc::new(library))));
    }

    pub(crate) fn keep_own(&mut self, own: Own, lang: Lang) {
        self.own = Some((own, lang));
    }

    /// The example of the user with this name, if it has to be played again in this language.
    pub(crate) fn own_to_translate(&mut self, id: &str, to: Lang) -> Option<Own> {
        let (own, lang) = self.own.as_mut().filter(|(own, lang)| *own.id == *id && *lang != to)?;
        *lang = to;
        Some(own.clone())
    }

    /// Whether an example cannot be opened, because their file did not come.
    pub(crate) fn is_missed(&self) -> bool {
        self.state == Loading::Failed && self.wanted.is_some()
    }

    pub(crate) fn want(&mut self, id: String, place: Place) {
        self.wanted = Some((id, place));
    }

    /// What can be opened now, or `Err` if there is no example with that name.
    pub(crate) fn take_wanted(&mut self, lang: Lang) -> Option<Result<(Rc<Example>, Place), String>> {
        let library = self.library(lang)?.clone();
        let (id, place) = self.wanted.take()?;
        Some(practice::find(&library, &id).map(|example| (example, place)).ok_or(id))
    }
}
