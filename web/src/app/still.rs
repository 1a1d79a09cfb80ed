//! The current moment as an SVG image, and the history as a clip or as a figure's script.
//!
//! The drawing is done in `playground_session`. This module translates the page's appearance into its inputs: a
//! [`Look`] for a [`Clip`], which is a copy of the history that can draw any moment, or a [`Still`] for the current
//! scene alone.
//!
//! The parts and layers come from the element's attributes, or else from the open example's *presentation*.

use playground_session::clip::{Clip, Look};
use playground_session::model::sequence_options::PictureKind;
use playground_session::model::{Layer, Layers, PartSet};
use playground_session::palette::Theme;
use playground_session::picture::svg::{Colors, Element};
use playground_session::picture::{Arrangement, Still};
use playground_text::Lang;

use super::App;
use crate::page::frame;

/// What an image is for, which decides its size, arrangement and theme.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Purpose {
    /// Requested by JavaScript: the ring as it is on screen, with the logs below.
    Script,
    Slide,
    /// Always in the light theme. An embed prints as a figure, with its caption.
    Print,
}

impl App {
    /// Returns a clip of the current history, along with the playground's appearance and language.
    pub(crate) fn clip(&self) -> (Clip, Look, Lang) {
        let locale = self.ui.locale;
        let clip = match self.trace.borrow().as_deref() {
            Some(viewer) => Clip::of_trace(viewer, locale),
            None => Clip::of_session(&mut self.session.borrow_mut(), locale),
        };
        (clip, self.clip_look(), locale.lang)
    }

    /// Like [`App::clip`], but without the search for a range to show.
    pub(crate) fn clip_of_moment(&self) -> (Clip, Look, Lang) {
        if self.trace.borrow().is_some() {
            return self.clip();
        }
        let clip = Clip::of_moment(&mut self.session.borrow_mut(), self.ui.locale);
        (clip, self.clip_look(), self.ui.locale.lang)
    }

    /// The look of a clip that resembles what is on screen.
    fn clip_look(&self) -> Look {
        let appearance = &self.appearance;
        let scene = &self.drawing.scene;
        // The full page shows every part, so its clip uses the parts that the example asks for. Any other
        // clip has the ring alone, or the logs alone if they are the only picture on screen.
        let (show, arrangement) = match scene.presentation().show {
            _ if appearance.chosen_picture.is_some() && appearance.replacement.is_some() => {
                (appearance.pictures(), Arrangement::of(appearance.pictures()))
            }
            Some(show) if appearance.is_full_page => (show, Arrangement::of(show)),
            _ if Arrangement::of(appearance.show) == Arrangement::LogsOnly => (appearance.show, Arrangement::LogsOnly),
            _ => (appearance.show, Arrangement::RingOnly),
        };
        // A caption that replaces the diagram may have layers of its own, but a clip spans several captions.
        let is_replaced = appearance
            .stop_look(scene)
            .is_some_and(|look| look.picture != PictureKind::Sequence);
        let layers = if is_replaced {
            scene.presentation().layers.unwrap_or(Layers::DEFAULT)
        } else if appearance.has_key_in_menu {
            // A saved picture has no menu.
            appearance.layers.with(Layer::Key)
        } else {
            appearance.layers
        };
        let is_dark = appearance.is_dark();
        Look {
            theme: if is_dark { Theme::Dark } else { Theme::Light },
            arrangement,
            is_sequence: scene.sequence.is_some() || show.has(PartSet::SEQUENCE),
            layers,
            highlight: self.drawing.picture.highlight.clone(),
            ..Look::default()
        }
    }

    /// Makes a figure tall enough for its whole sequence diagram, within limits. This applies only if the example,
    /// rather than the element's attributes, asks for the diagram.
    pub(super) fn fit_sequence(&self, root: &web_sys::Element) {
        // A figure that the reader has changed keeps its height.
        if self.drawing.scene.example.as_ref().is_some_and(|open| open.has_left) {
            return;
        }
        let is_chosen_by_example = self.appearance.show.has(PartSet::SEQUENCE) && !self.appearance.has_own_parts();
        let height = if is_chosen_by_example {
            let (mut clip, look, _) = self.clip_of_moment();
            clip.sequence_height(&look, self.appearance.sequence_width())
        } else {
            None
        };
        frame::set_sequence_height(root, height);
    }

    /// Draws the current moment: as a figure for a printed embed, as a sequence diagram if one is shown, and otherwise
    /// as the ring and the logs.
    pub(crate) fn draw_still(&self, purpose: Purpose) -> Element {
        let show = self.appearance.show;
        let is_dark = self.appearance.is_dark() && purpose != Purpose::Print;
        let theme = if is_dark { Theme::Dark } else { Theme::Light };

        let is_figure = show != PartSet::ALL;
        if purpose == Purpose::Print && is_figure {
            let (mut clip, look, _) = self.clip_of_moment();
            let look = Look {
                theme,
                arrangement: Arrangement::of(self.appearance.pictures()),
                has_captions: show.has_captions(),
                ..look
            };
            return clip.poster(None, &look);
        }
        if self.drawing.scene.sequence.is_some() {
            let (mut clip, look, _) = self.clip_of_moment();
            let look = Look { theme, ..look };
            return match purpose {
                Purpose::Slide => clip.sequence_for_slide(&look),
                Purpose::Script | Purpose::Print => clip.sequence_so_far(&look),
            };
        }

        self.draw_ring_and_logs(purpose, theme)
    }

    /// Draws the current scene's logs, and its ring if the playground shows one.
    fn draw_ring_and_logs(&self, purpose: Purpose, theme: Theme) -> Element {
        let still = Still {
            size: if purpose == Purpose::Script {
                self.appearance.ring_size
            } else {
                Still::SIZE
            },
            arrangement: match purpose {
                _ if !self.appearance.pictures().has(PartSet::RING) => Arrangement::LogsOnly,
                Purpose::Slide => Arrangement::Slide,
                Purpose::Script | Purpose::Print => Arrangement::LogsBelow,
            },
            colors: Colors::Fixed(theme),
            layers: self.appearance.layers,
            highlight: self.drawing.picture.highlight.clone(),
            locale: self.ui.locale,
            is_frame: false,
            clip_picture: None,
            live_layers: None,
        };
        let scene = self.player().scene();
        still.draw(&scene, self.now().us)
    }
}
