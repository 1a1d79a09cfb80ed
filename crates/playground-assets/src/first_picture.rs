//! Draws the still that the full page shows until the program runs: the cluster at the end of the opening.

use playground_session::model::{Highlight, Layers};
use playground_session::picture::svg::{Colors, Element};
use playground_session::picture::{Arrangement, Still};
use playground_session::session::Session;
use playground_text::Lang;

/// Each file, with the ring's size on a laptop and on a phone.
pub(crate) const FILES: [(&str, (f64, f64)); 2] =
    [("first-wide.svg", (838.0, 453.0)), ("first-tall.svg", (382.0, 316.0))];

/// No script has run yet, so the image itself chooses its language.
pub(crate) fn draw(size: (f64, f64)) -> String {
    let mut session = Session::opening_result();
    let [mut chinese, english] = [Lang::Zh, Lang::En].map(|lang| {
        let still = Still {
            size,
            arrangement: Arrangement::RingOnly,
            colors: Colors::Variable,
            layers: Layers::FREE_PLAY,
            highlight: Highlight::default(),
            locale: lang.into(),
            is_frame: false,
            clip_picture: None,
            live_layers: None,
        };
        still.draw(&session.scene(), session.now_us())
    });
    chinese.attributes.push(("systemLanguage", "zh-CN,zh".to_owned()));
    let choice = Element::new("switch").containing([chinese, english]);
    let (width, height) = size;
    format!(r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}">{choice}</svg>"#)
}
