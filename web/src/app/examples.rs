//! The example files, which are loaded on first use.
//!
//! Each language has one file, which holds a [`Library`] of all built-in examples. The element's script fetches it, so
//! a request to open an example is *pending* until the file arrives, and a later request replaces it. A user's own
//! scenario needs no file, but has to be played again when the language changes.
//!
//! This module only holds that state. `library.rs` handles the messages.

use std::cell::RefCell;
use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::model::library::Library;
use playground_session::session::Action;
use playground_session::view::PlayedExample;
use playground_text::{Lang, Text};

use super::practice;

#[derive(Default)]
pub(crate) struct Examples {
    /// One per language, in load order.
    libraries: Vec<(Lang, Rc<Library>)>,
    pub(crate) state: Loading,
    /// The ID of the example to open once the library has loaded, and where to open it.
    pending: RefCell<Option<(String, Position)>>,
    /// The user's latest scenario, and the language it was played in.
    scenario: Option<(UserScenario, Lang)>,
    /// What that scenario has given, once it has been played.
    pub(super) played: Option<Rc<Example>>,
    /// A note about the file being opened, shown once the file has been played.
    pub(crate) file_note: Option<Text>,
    /// Whether the next scenario to be played comes from a file that the user has opened.
    pub(crate) awaits_file: bool,
}

#[derive(Clone, PartialEq)]
pub(crate) struct UserScenario {
    pub(crate) text: Rc<str>,
    /// The scenario's ID in links, which encodes its whole text; see `scenario.js`.
    pub(crate) id: Rc<str>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Loading {
    #[default]
    Idle,
    Running,
    Failed,
}

pub(crate) enum Msg {
    /// The user has opened the list of examples.
    Load,
    /// A language's library has loaded, or failed to load.
    Arrived(Lang, Option<Library>),
    /// Plays and opens a scenario from a file or a link. `None` means that the link is damaged.
    Play(Option<UserScenario>, Position),
    /// The scenario has been played. There is no position if it was only replayed in another language.
    Played(Box<PlayedExample>, Option<Position>),
    /// Opens a scenario that has been played before.
    Resume(Rc<Example>, Position),
    /// Opens the built-in example with this ID.
    Open(String, Position),
    /// A scenario file is about to be played. It may have a note, such as which encoding was guessed.
    FileRead(Option<Text>),
    /// The scenario with this ID has a mistake that keeps it from being played.
    Unplayable(Rc<str>, Text, Option<Position>),
}

/// Where to open an example.
pub(crate) struct Position {
    /// The index of the stop.
    pub(crate) stop: usize,
    /// A time between two stops.
    pub(crate) us: Option<u64>,
    /// The code of an attempt at a puzzle.
    pub(crate) proof: Option<String>,
    /// The index of the question to answer first.
    pub(crate) question: Option<usize>,
    /// Whether the scenario comes from the user's own file, so that it may also open in the editor.
    pub(crate) is_from_file: bool,
}

impl Position {
    /// Creates a position from a link's parameters, in which steps count from 1.
    pub(crate) fn new(stop_number: usize, at: Option<f64>, proof: Option<String>) -> Position {
        Position {
            stop: stop_number.saturating_sub(1),
            us: at.map(|us| us as u64),
            proof,
            question: None,
            is_from_file: false,
        }
    }

    /// The start of a step, counted from 1.
    pub(crate) fn at_stop_number(stop_number: usize) -> Position {
        Position::new(stop_number, None, None)
    }

    pub(crate) fn answering(self, question: Option<usize>) -> Position {
        Position { question, ..self }
    }

    /// The actions that open an example at this position.
    pub(super) fn actions(self, example: Rc<Example>) -> Vec<Action> {
        let stop = self.stop;
        let mut actions = vec![Action::OpenExample { example, stop }];
        if let Some(us) = self.us {
            actions.extend([Action::Pause, Action::SeekTo { us }]);
        }
        actions.extend(self.proof.map(|code| Action::OpenProof(code.into())));
        actions.extend(self.question.map(Action::ShowAnswer));
        actions
    }
}

impl Examples {
    pub(crate) fn library(&self, lang: Lang) -> Option<&Rc<Library>> {
        let (_, library) = self.libraries.iter().find(|(other, _)| *other == lang)?;
        Some(library)
    }

    /// Returns whether the caller should request this language's example file, and if so marks it as loading.
    pub(crate) fn begin_loading(&mut self, lang: Lang) -> bool {
        let should_load = self.library(lang).is_none() && self.state != Loading::Running;
        if should_load {
            self.state = Loading::Running;
        }
        should_load
    }

    pub(crate) fn finish_loading(&mut self, lang: Lang, library: Option<Library>) {
        let Some(library) = library else {
            self.state = Loading::Failed;
            return;
        };
        self.state = Loading::Idle;
        self.libraries.push((lang, Rc::new(library)));
    }

    pub(crate) fn remember_scenario(&mut self, scenario: UserScenario, lang: Lang) {
        self.scenario = Some((scenario, lang));
        self.played = None;
    }

    /// The example with this ID, if it needs neither loading nor playing.
    pub(crate) fn at_hand(&self, id: &str, lang: Lang) -> Option<Rc<Example>> {
        let played = self.played.clone().filter(|example| *example.id == *id);
        played.or_else(|| practice::find(self.library(lang)?, id))
    }

    /// The user's scenario with this ID, if it needs to be replayed in another language.
    /// Records `to` as its language, so that it is replayed only once.
    pub(crate) fn scenario_to_translate(&mut self, id: &str, to: Lang) -> Option<UserScenario> {
        let (scenario, lang) = self.scenario.as_mut()?;
        if *scenario.id != *id || *lang == to {
            return None;
        }
        *lang = to;
        Some(scenario.clone())
    }

    /// Whether an example is waiting to open but the library failed to load.
    pub(crate) fn has_failed_to_open(&self) -> bool {
        self.state == Loading::Failed && self.has_pending()
    }

    pub(crate) fn has_pending(&self) -> bool {
        self.pending.borrow().is_some()
    }

    pub(crate) fn cancel_pending(&self) {
        self.pending.take();
    }

    pub(crate) fn open_when_loaded(&mut self, id: String, position: Position) {
        self.pending.replace(Some((id, position)));
    }

    /// Takes the pending example once the library has loaded. Fails if its ID is unknown.
    pub(crate) fn take_pending(&mut self, lang: Lang) -> Option<Result<(Rc<Example>, Position), Text>> {
        let library = self.library(lang)?.clone();
        let (id, position) = self.pending.take()?;
        match practice::find(&library, &id) {
            Some(example) => Some(Ok((example, position))),
            None => Some(Err(library.unknown_id(&id))),
        }
    }
}
