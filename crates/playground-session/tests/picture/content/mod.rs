//! Tests what a still picture says, by reading the texts in its SVG. This file has the shared helpers.

mod effects;
mod layers;
mod logs;
mod majorities;
mod members;
mod writes;

use playground_session::model::Layers;
use playground_session::picture::{Picture, Still};
use playground_session::session::{Action, Session};
use playground_text::Lang;

use crate::picture::{draw, session_at, still, words};

/// S2 leads term 1, and x=3 is committed everywhere by 200 ms.
const START: &str = "at 0 ms: time out S2\nat 100 ms: write x=3 by c1 to S2\n";
/// S2 appends z=9 in a minority. S4 takes over, and overwrites that entry once the network has healed.
const REPAIR: &str = "at 300 ms: partition S1, S2 | S3, S4, S5
at 310 ms: write z=9 by c1 to S2
at 330 ms: time out S4
at 500 ms: heal";

/// Plays [`START`] and then `rest`, and pauses at `ms`.
fn after_start(rest: &str, ms: u64) -> Session {
    session_at(&format!("{START}{rest}"), ms)
}

fn picture(session: &mut Session) -> Picture {
    Picture::new(&session.scene(), Still::SIZE, Layers::DEFAULT, Lang::En)
}

/// The texts in the picture when `layers` lists the kinds of marks to draw, as in `"roles votes"`.
fn texts_with(session: &mut Session, layers: &str) -> Vec<String> {
    let layers = Layers::parse(layers).unwrap();
    let svg = draw(
        session,
        &Still {
            layers,
            ..still(Still::SIZE, Lang::En)
        },
    );
    words(&svg).into_iter().map(|word| word.text).collect()
}

/// The texts in the picture with the default layers.
fn texts(session: &mut Session) -> Vec<String> {
    texts_with(session, "")
}

#[track_caller]
fn assert_says(session: &mut Session, wanted: &[&str]) {
    let texts = texts(session);
    for text in wanted {
        assert!(texts.iter().any(|shown| shown == text), "no “{text}” in {texts:?}");
    }
}

/// Steps forward until the picture has a text.
#[track_caller]
fn step_until(session: &mut Session, wanted: &str) {
    for _ in 0..400 {
        if texts(session).iter().any(|text| text == wanted) {
            return;
        }
        session.update(Action::StepForward);
    }
    panic!("the picture never says “{wanted}”");
}
