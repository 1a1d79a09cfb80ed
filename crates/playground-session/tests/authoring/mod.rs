//! Tests what a teacher does: editing a script, setting a puzzle as homework and grading the links that come back. This
//! file has the shared helpers.

mod grading;
mod homework;
mod scripts;
mod stories;

use std::rc::Rc;

use playground_session::session::{Action, Session};
use playground_session::view::{PlayedExample, ScenarioRun};
use playground_text::Lang;
use raft_sim::example_name;

/// Plays a script as the editor does, and gives the resulting example the ID that it would have in a link.
pub(crate) fn played(text: &str) -> PlayedExample {
    let mut played = ScenarioRun::of_draft(text, Lang::En)
        .unwrap()
        .finish(Lang::En)
        .ok()
        .unwrap();
    played.example.id = example_name(text).into();
    played
}

/// A session at the first caption of the example.
fn open(played: &PlayedExample) -> Session {
    let mut session = Session::new(1);
    let example = Rc::new(played.example.clone());
    session.update(Action::OpenExample { example, stop: 0 });
    session
}

/// The script of the built-in puzzle "Next in line". Its goal is that S3 leads, and crashing S1 solves it.
fn next_in_line() -> &'static str {
    raft_scenario::included::named("next-in-line").unwrap().source
}

/// Solves "Next in line" by crashing S1. Returns two encoded recordings that a student could hand in: an unfinished
/// one from right after the crash, and one from after the election.
fn attempt(session: &mut Session) -> [String; 2] {
    session.update(Action::Toggle { server: 1 });
    let unfinished = session.proof().unwrap();
    session.update(Action::Play);
    // Play for a minute at 60 frames per second.
    for _ in 0..3_600 {
        session.tick(16_667);
    }
    [unfinished, session.proof().unwrap()]
}
