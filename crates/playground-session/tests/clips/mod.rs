//! Tests clips. This file has the shared helpers.

mod pace;
mod ranges;
mod strips;

use playground_session::clip::{Clip, Look, Reel};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

use crate::at_once::AtOnce;
use crate::controls::Controls;

fn with_example(id: &str, lang: Lang) -> Session {
    let library = library(lang);
    let mut examples = library.chapters.iter().flat_map(|chapter| &chapter.examples);
    let example = examples
        .find(|example| &*example.id == id)
        .expect("a known example")
        .clone();
    let mut session = Session::new(1);
    session.update(Action::OpenExample { example, stop: 1 });
    session
}

/// A session in which each action has been performed at its time in milliseconds. With this seed, S1 is elected first.
fn session_after(actions: impl IntoIterator<Item = (u64, Action)>) -> Session {
    let mut session = Session::new(19);
    for (ms, action) in actions {
        session.seek_to_us(ms * 1_000);
        session.update(action);
    }
    session
}

fn write(key: &str, value: &str) -> Action {
    Action::Write {
        key: key.into(),
        value: value.into(),
    }
}

fn default_film(clip: &mut Clip) -> Reel {
    let reel = clip.reel_at_once(&clip.default_range(), &Look::default());
    reel.unwrap_or_else(|problem| panic!("{}", problem.text(Lang::En)))
}

fn frames(clip: &mut Clip, reel: &Reel) -> Vec<String> {
    (0..)
        .map_while(|nth| clip.frame(reel, nth))
        .map(|frame| frame.to_string())
        .collect()
}
