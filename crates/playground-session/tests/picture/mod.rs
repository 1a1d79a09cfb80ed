//! Tests the picture of the cluster by inspecting its SVG. This file has the shared helpers.

mod composition;
mod content;
mod figures;
mod invitation;
mod key;
mod labels;
pub(crate) mod layout;
mod table;

use std::rc::Rc;

use playground_session::layout::{Font, Point, Rect};
use playground_session::model::{Highlight, Layers};
use playground_session::palette::Theme;
use playground_session::picture::svg::{Colors, Element};
use playground_session::picture::{Arrangement, Still};
use playground_session::session::{Action, Session};
use playground_session::view::ScenarioRun;
use playground_text::Lang;

/// How far a text's center is above its baseline, as a fraction of the font size.
const CENTER_ABOVE_BASELINE: f64 = 0.35;

/// A text in a picture.
#[derive(Clone, Debug)]
pub(crate) struct Word {
    pub(crate) text: String,
    pub(crate) bounds: Rect,
    /// The message in flight that it belongs to.
    pub(crate) message: Option<u64>,
}

/// The settings for a still picture of the ring of servers, in the light theme.
fn still(size: (f64, f64), lang: Lang) -> Still {
    Still {
        size,
        highlight: Highlight::default(),
        arrangement: Arrangement::RingOnly,
        colors: Colors::Fixed(Theme::Light),
        layers: Layers::DEFAULT,
        locale: lang.into(),
        is_frame: false,
        clip_picture: None,
        live_layers: None,
    }
}

fn draw(session: &mut Session, still: &Still) -> Element {
    still.draw(&session.scene(), session.now_us())
}

/// Plays a scenario up to a time.
fn session_at(scenario: &str, ms: u64) -> Session {
    // The last line only makes the history long enough to seek in.
    let script = format!("title: test\n{scenario}\nat 60 s: heal");
    let played = ScenarioRun::new(&script).and_then(|run| run.finish(Lang::En));
    let example = Rc::new(played.unwrap_or_else(|why| panic!("{}", why.text(Lang::En))).example);
    let mut session = Session::new(0);
    session.update(Action::OpenExample { example, stop: 0 });
    session.update(Action::SeekTo { us: ms * 1_000 });
    session.update(Action::Pause);
    session
}

fn attribute<'a>(element: &'a Element, name: &str) -> Option<&'a str> {
    let found = element.attributes.iter().find(|(other, _)| *other == name);
    found.map(|(_, value)| &**value)
}

/// The numbers in an attribute's value, such as `translate(10 20)`.
fn numbers(text: &str) -> Vec<f64> {
    text.split([' ', '(', ')'])
        .filter_map(|word| word.parse().ok())
        .collect()
}

fn frame(svg: &Element) -> Rect {
    let view_box = numbers(attribute(svg, "viewBox").unwrap());
    Rect::new(view_box[0], view_box[1], view_box[2], view_box[3])
}

/// Every text in the SVG, with its bounds in the root's coordinates.
fn words(svg: &Element) -> Vec<Word> {
    let mut found = Vec::new();
    collect_words(svg, Point::ORIGIN, None, &mut found);
    found
}

/// Adds the texts in an element and its descendants to `found`. `origin` and `message` are inherited from the parent.
fn collect_words(element: &Element, mut origin: Point, mut message: Option<u64>, found: &mut Vec<Word>) {
    let is_text = element.name == "text";

    // A group's transform is a translation. A text's is ignored, because its `textLength` cancels it out.
    if !is_text && let Some(transform) = attribute(element, "transform") {
        let shift = numbers(transform);
        origin = origin + Point::new(shift[0], shift[1]);
    }
    if let Some(id) = attribute(element, "data-message") {
        message = Some(id.parse().unwrap());
    }

    if is_text && !element.text.is_empty() {
        found.push(Word {
            text: element.text.clone(),
            bounds: text_bounds(element, origin),
            message,
        });
    }
    for child in &element.children {
        collect_words(child, origin, message, found);
    }
}

/// The bounds of a `<text>` element whose coordinates are relative to `origin`.
fn text_bounds(element: &Element, origin: Point) -> Rect {
    let number = |name: &str| numbers(attribute(element, name).unwrap())[0];
    let size = number("font-size");
    let is_bold = attribute(element, "font-weight") == Some("700");
    let font = Font::regular(size).with_weight(is_bold);
    let center = origin + Point::new(number("x"), number("y") - CENTER_ABOVE_BASELINE * size);
    // Shrink the bounds slightly, so that adjacent lines do not overlap after rounding.
    Rect::around(center, font.width(&element.text), size).grown(-0.2)
}
