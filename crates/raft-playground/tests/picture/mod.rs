//! Tests the picture of the cluster by inspecting its SVG. This file has the shared helpers.

mod content;
mod figures;
mod layout;
mod table;

use std::rc::Rc;

use playground_text::Lang;
use raft_playground::layout::{Font, Point, Rect};
use raft_playground::model::Highlight;
use raft_playground::palette::Theme;
use raft_playground::picture::svg::{Colors, Element};
use raft_playground::picture::{Arrangement, Still};
use raft_playground::session::{Action, Session};
use raft_playground::view::{Layers, ScenarioRun};

/// How far a text's center is above its baseline, as a fraction of the font size.
const CENTER_ABOVE_BASELINE: f64 = 0.35;

/// A text in a picture.
#[derive(Clone, Debug)]
struct Word {
    text: String,
    bounds: Rect,
    /// The message in flight that it belongs to.
    message: Option<u64>,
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
    }
}

fn draw(session: &mut Session, still: &Still) -> Element {
    still.draw(&session.scene(), session.now_us())
}

/// Plays a scenario up to a time.
fn session_at(scenario: &str, ms: u64) -> Session {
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
    fn collect(element: &Element, origin: Point, message: Option<u64>, found: &mut Vec<Word>) {
        // A text's own transform and its `textLength` cancel each other out.
        let shift = if element.name == "text" {
            None
        } else {
            attribute(element, "transform")
        };
        let shift = shift.map(numbers);
        let origin = origin + shift.map_or(Point::ORIGIN, |shift| Point::new(shift[0], shift[1]));
        let message = attribute(element, "data-message")
            .map(|id| id.parse().unwrap())
            .or(message);
        if element.name == "text" && !element.text.is_empty() {
            let [x, baseline, size] = ["x", "y", "font-size"].map(|name| numbers(attribute(element, name).unwrap())[0]);
            let font = Font::regular(size).with_weight(attribute(element, "font-weight") == Some("700"));
            let center = origin + Point::new(x, baseline - CENTER_ABOVE_BASELINE * size);
            found.push(Word {
                text: element.text.clone(),
                // Shrink the bounds slightly, so that adjacent lines do not overlap after rounding.
                bounds: Rect::around(center, font.width(&element.text), size).grown(-0.2),
                message,
            });
        }
        for child in &element.children {
            collect(child, origin, message, found);
        }
    }
    let mut found = Vec::new();
    collect(svg, Point::ORIGIN, None, &mut found);
    found
}
