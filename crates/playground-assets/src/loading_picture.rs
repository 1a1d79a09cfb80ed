//! Draws what an embed of the default cluster shows until the program runs: five servers before their first election.
//! Every seed begins like this, apart from the timers, which are left out.
//!
//! The element's script contains the picture as a tree, because a Trusted Types policy forbids parsing markup.

use std::collections::BTreeMap;

use playground_session::model::{Highlight, Layer, Layers};
use playground_session::palette::{Theme, custom_properties};
use playground_session::picture::poster::{self, INSET, RingHeights};
use playground_session::picture::svg::{Colors, Element};
use playground_session::picture::{Arrangement, Still};
use playground_session::session::Session;
use playground_text::Lang;
use serde_json::{Value, json};

use crate::sizes::ABOVE_ROW;

/// The width of an article's column on a phone.
const PHONE_COLUMN_WIDTH: f64 = 358.0;

/// For each language's tag, the picture in a wide and in a narrow column.
pub(crate) fn trees() -> Value {
    let mut session = Session::new(1);
    let scene = session.scene();
    let heights = RingHeights::of(scene.seats());
    let layers = Layers::FREE_PLAY.changed_by("-key -timers").expect("it names layers");
    let draw = |lang: Lang, width: f64, height: f64| {
        let still = Still {
            size: (width - 2.0 * INSET, height),
            arrangement: Arrangement::RingOnly,
            colors: Colors::Variable,
            layers: layers.with(Layer::FaintLinks),
            highlight: Highlight::default(),
            locale: lang.into(),
            is_frame: false,
            clip_picture: None,
            live_layers: None,
        };
        let mut image = still.draw(&scene, session.now_us());
        // The element supplies the colors and the background.
        image.children.retain(|child| child.name == "g");
        tree(&image)
    };
    let in_language = |lang: Lang| {
        let wide = draw(lang, poster::WIDTH, heights.wide - ABOVE_ROW);
        let narrow = draw(lang, PHONE_COLUMN_WIDTH, heights.narrow);
        (lang.tag(), json!({ "wide": wide, "narrow": narrow }))
    };
    Lang::ALL.map(in_language).into_iter().collect()
}

/// The colors of both themes, for `placeholder.css`.
pub(crate) fn palette() -> String {
    let [light, dark] = [Theme::Light, Theme::Dark].map(custom_properties);
    format!(".placeholder{{{light}}}.placeholder[data-theme=dark]{{{dark}}}")
}

/// See `Tree` in `web/element/built.d.ts`.
fn tree(element: &Element) -> Value {
    let attributes: BTreeMap<_, _> = element.attributes.iter().cloned().collect();
    let children: Vec<_> = element.children.iter().map(tree).collect();
    json!([element.name, attributes, element.text, children])
}
