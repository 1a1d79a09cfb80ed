//! The current moment as an SVG image, and the history as a clip.

use playground_text::Lang;
use raft_playground::clip::{Clip, Look};
use raft_playground::palette::Theme;
use raft_playground::picture::svg::{Colors, Element};
use raft_playground::picture::{Arrangement, Still};

use super::App;
use crate::page::options::PartSet;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Purpose {
    /// The ring as it is on screen, with the logs below.
    Script,
    Slide,
    /// Always in the light theme.
    Print,
}

impl App {
    /// Returns a clip of the current history, along with the playground's appearance and language.
    pub(crate) fn clip(&self) -> (Clip, Look, Lang) {
        let lang = self.ui.lang;
        let clip = match self.trace.borrow().as_deref() {
            Some(viewer) => Clip::of_trace(viewer, lang),
            None => Clip::of_session(&mut self.session.borrow_mut(), lang),
        };
        let has_ring = self.appearance.show.has(PartSet::RING);
        let look = Look {
            theme: if self.appearance.is_dark() {
                Theme::Dark
            } else {
                Theme::Light
            },
            arrangement: if has_ring {
                Arrangement::RingOnly
            } else {
                Arrangement::LogsOnly
            },
            layers: self.appearance.layers,
            highlight: self.drawing.picture.highlight.clone(),
            ..Look::default()
        };
        (clip, look, lang)
    }

    pub(crate) fn still(&self, purpose: Purpose) -> Element {
        let is_dark = self.appearance.is_dark() && purpose != Purpose::Print;
        let still = Still {
            size: if purpose == Purpose::Script {
                self.appearance.ring_size
            } else {
                Still::SIZE
            },
            arrangement: match purpose {
                _ if !self.appearance.show.has(PartSet::RING) => Arrangement::LogsOnly,
                Purpose::Slide => Arrangement::Slide,
                Purpose::Script | Purpose::Print => Arrangement::LogsBelow,
            },
            colors: Colors::Fixed(if is_dark { Theme::Dark } else { Theme::Light }),
            layers: self.appearance.layers,
            highlight: self.drawing.picture.highlight.clone(),
            lang: self.ui.lang,
        };
        let scene = self.player().scene();
        still.draw(&scene, self.now().us)
    }
}
