//! Tests puzzles and predictions with the same actions as on the page. This file has the shared helpers.

mod predictions;
mod puzzles;
mod solutions;

use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::model::practice::Attempt;
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

const FRAME_US: u64 = 16_667;
const FRAMES_PER_MINUTE: u64 = 3_600;

fn example(id: &str) -> Rc<Example> {
    library(Lang::En).find(id).unwrap()
}

fn open(example: Rc<Example>) -> Session {
    let mut session = Session::new(1);
    session.update(Action::OpenExample { example, stop: 0 });
    session
}

/// Ticks frames until playback pauses or `is_due` holds, for at most a minute.
fn run_until(session: &mut Session, is_due: impl Fn(&mut Session) -> bool) {
    for _ in 0..FRAMES_PER_MINUTE {
        session.tick(FRAME_US);
        if !session.is_playing() || is_due(session) {
            return;
        }
    }
    panic!("playback never pauses: {:?}", session.scene().practice);
}

fn run_until_paused(session: &mut Session) {
    run_until(session, |_| false);
}

fn play_until_paused(session: &mut Session) {
    session.update(Action::Play);
    run_until_paused(session);
}

/// The state of the user's attempt at the open puzzle.
fn attempt(session: &mut Session) -> Attempt {
    session.scene().practice.as_ref().unwrap().attempt.clone().unwrap()
}
