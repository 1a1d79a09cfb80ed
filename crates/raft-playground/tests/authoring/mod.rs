//! Tests what a teacher does: editing a script, setting a puzzle as homework and grading the links that come back. This
//! file has the shared helpers.

mod grading;
mod homework;
mod scripts;

use std::rc::Rc;

use playground_text::Lang;
use raft_playground::session::{Action, Session};
use raft_playground::view::{PlayedExample, ScenarioRun};
use raft_sim::example_name;

pub(crate) fn played(text: &str) -> PlayedExample {
    let mut played = ScenarioRun::of_draft(text, Lang::En)
        .unwrap()
        .finish(Lang::En)
        .ok()
        .unwrap();
    played.example.id = example_name(text).into();
    played
}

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

/// The codes of an attempt at "Next in line", before and after time has run.
fn attempt(session: &mut Session) -> [String; 2] {
    session.update(Action::Toggle { server: 1 });
    let unfinished = session.proof().unwrap();
    session.update(Action::Play);
    (0..3_600).for_each(|_| session.tick(16_667));
    [unfinished, session.proof().unwrap()]
}
