//! Tests the sequence diagram from the outside: scripts and actions go in, and rows of text come out. This file has the
//! shared helpers.

mod events;
mod notes;
mod options;
mod order;
mod story;

use std::rc::Rc;

use playground_session::clip::{Clip, Look};
use playground_session::model::sequence::Sequence;
use playground_session::model::{Layers, Scene, Selection};
use playground_session::picture::Shape;
use playground_session::picture::sequence::{Drawing, HEADS_HEIGHT, Part, Subject, Target, draw};
use playground_session::session::{Action, Player, Session};
use playground_session::view::{ScenarioRun, library};
use playground_text::Lang;

/// The start of a script, after which S1 leads and all followers have caught up.
const ELECTED: &str = "at 0 ms: time out S1\nwhen S1 has all matched\n";
/// The diagram's width in an article, in pixels.
const ARTICLE_WIDTH: f64 = 668.0;

fn shown(mut session: Session) -> Session {
    session.show_sequence(true);
    session
}

fn sequence(session: &mut Session) -> Rc<Sequence> {
    session.scene().sequence.clone().expect("the diagram is shown")
}

fn draw_scene(scene: &Scene, layers: Layers, width: f64, lang: Lang) -> Drawing {
    let subject = Subject {
        sequence: scene.sequence.as_ref().expect("the diagram is shown"),
        example: scene.example.as_ref().map(|open| &*open.example),
        reached: scene.example.as_ref().map_or(0, |open| open.reached),
        look: scene.example.as_ref().and_then(|open| open.look()),
        clients_min: 0,
        is_numbered: true,
        layers,
        locale: scene.locale(lang),
    };
    draw(&subject, width, 0.0)
}

fn draw_session(session: &mut Session, layers: Layers, width: f64, lang: Lang) -> Drawing {
    draw_scene(&session.scene(), layers, width, lang)
}

/// Draws the diagram in English at an article's width, with the example's own layers.
fn drawing(session: &mut Session) -> Drawing {
    let layers = session.scene().presentation().layers.unwrap_or(Layers::DEFAULT);
    draw_session(session, layers, ARTICLE_WIDTH, Lang::En)
}

/// What a screen reader says, from top to bottom.
fn rows(drawing: &Drawing) -> Vec<String> {
    let texts = drawing.parts.iter().map(|part| part.text.replace('\u{a0}', " "));
    texts.filter(|text| !text.is_empty()).collect()
}

/// Plays a script on three servers, up to its last caption. The header added here makes the script begin at line 4.
fn played(script: &str) -> Result<Session, String> {
    let run = ScenarioRun::new(&format!("version: 2\ntitle: Test\nservers: 3\n{script}"));
    let played = run.and_then(|run| run.finish(Lang::En));
    let example = played.map_err(|why| why.text(Lang::En))?.example;
    Ok(at_last_stop(Rc::new(example)))
}

fn at_last_stop(example: Rc<playground_session::model::example::Example>) -> Session {
    let mut session = shown(Session::new(0));
    let last = example.stops.len() - 1;
    session.update(Action::OpenExample { example, stop: 0 });
    session.update(Action::GoToStop(last));
    session
}

/// Opens a built-in example at its last caption. The example's own diagram options and layers are replaced.
fn example(id: &str) -> Session {
    let mut example = Rc::unwrap_or_clone(library(Lang::En).find(id).expect("a known ID"));
    example.sequence = Default::default();
    example.presentation.layers = Layers::parse("-heartbeats -replies -entries").ok();
    at_last_stop(Rc::new(example))
}

fn rows_of(script: &str) -> Vec<String> {
    rows(&drawing(&mut played(script).expect("a valid script")))
}

/// Checks that each expected text occurs in a later row than the previous one. Other rows can lie between them.
#[track_caller]
fn assert_in_order(rows: &[String], expected: &[&str]) {
    let mut rest = rows.iter();
    for words in expected {
        assert!(
            rest.any(|row| row.contains(words)),
            "no “{words}” in its place: {rows:#?}"
        );
    }
}

/// Whether a part is highlighted, which gives it a translucent first shape.
fn is_marked(part: &Part) -> bool {
    matches!(part.shapes[0], Shape::Path { opacity, .. } if opacity < 1.0)
}
