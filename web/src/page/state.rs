//! View state that is not part of the scene. None of it affects the cluster.
//!
//! The app owns one [`Appearance`] and one [`Panels`], and the page reads them in each render. Some of the appearance's
//! fields are inputs, which the attributes and the user set. The others are derived: [`Appearance::derive_for_scene`]
//! computes the parts and layers for each new scene, and [`Appearance::measure`] reads the sizes from the document. A
//! changed input reaches the derived fields only with the next such call.
//!
//! *Parts* are the areas of the page, such as the ring and the logs, and `PartSet::ALL` means the whole page's layout.
//! *Layers* are kinds of marks within them, such as terms and votes. A *stop* is the moment at which one of an
//! example's captions appears, and its *look* is that caption's own choice of picture and layers. A *figure*
//! is a playground that is embedded in an article and shows only some parts. The *guide* is the panel with the tabs.

use playground_text::Lang;
use raft_playground::layout::Frame;
use raft_playground::model::example::OpenExample;
use raft_playground::model::sequence_options::{StopLook, StopPicture};
use raft_playground::model::table::Omissions;
use raft_playground::model::{Layer, Layers, PartSet, Presentation, Scene};
use raft_playground::picture::Still;
use web_sys::Element;

use super::frame;
use super::options::{Options, Theme};
use super::panels::Panels;
use crate::ui::{Tab, dom};

/// Which parts are shown, how they are arranged and how they look.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Appearance {
    pub(crate) theme: Theme,
    /// The language to switch to as soon as its texts are loaded.
    pub(crate) next_lang: Option<LanguageRequest>,
    /// The parts and layers that the attributes ask for.
    pub(crate) requested: Presentation,
    /// Whether the reader has switched the countdowns on or off. `None` leaves that to the layers.
    pub(crate) has_countdowns: Option<bool>,
    /// The parts and layers in effect, derived from `requested`, `has_countdowns` and the open example.
    pub(crate) show: PartSet,
    pub(crate) layers: Layers,
    /// What the author has left out of the log table.
    pub(crate) omissions: Omissions,
    /// What the current caption shows in the place of a figure's sequence diagram.
    pub(crate) stop_picture: StopPicture,
    pub(crate) is_full_page: bool,
    pub(crate) is_readonly: bool,
    pub(crate) is_lecture: bool,
    /// The layout that fits the playground's size.
    pub(crate) frame: Frame,
    /// The ring's area, in pixels.
    pub(crate) ring_size: (f64, f64),
    pub(crate) sequence_size: (f64, f64),
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct LanguageRequest {
    pub(crate) lang: Lang,
    /// Whether the user asked for the language, rather than the `lang` attribute.
    pub(crate) is_users_choice: bool,
}

impl Appearance {
    pub(crate) fn new(options: &Options, frame: Frame) -> Appearance {
        Appearance {
            theme: options.theme,
            next_lang: None,
            requested: options.presentation,
            has_countdowns: None,
            show: options.presentation.show.unwrap_or(PartSet::ARTICLE),
            layers: options.presentation.layers.unwrap_or(Layers::DEFAULT),
            omissions: Omissions::default(),
            stop_picture: StopPicture::Sequence,
            is_full_page: options.full_page,
            is_readonly: options.readonly,
            is_lecture: false,
            frame,
            ring_size: Still::SIZE,
            sequence_size: (Still::SIZE.0, 0.0),
        }
    }

    /// Whether the element's attributes choose the parts, which overrides the example's choice.
    pub(crate) fn has_own_parts(&self) -> bool {
        self.requested.show.is_some()
    }

    /// Whether the buttons that act on the cluster are shown.
    pub(crate) fn has_actions(&self) -> bool {
        self.show.has(PartSet::CONTROLS) && self.layers.has(Layer::Actions)
    }

    /// The current caption's own look. `None` if the element's attributes choose the layers, or if the reader has left
    /// the example, because the look could then hide the effects of the reader's own actions.
    pub(crate) fn stop_look<'a>(&self, scene: &'a Scene) -> Option<&'a StopLook> {
        let open = scene.example.as_ref()?;
        let is_overridden = self.requested.layers.is_some() || open.has_left;
        if is_overridden { None } else { open.look() }
    }

    /// Derives the parts and layers for a scene. Returns whether anything has changed.
    ///
    /// The attributes come first, then the current caption's look, the example's choices and the defaults. The reader's
    /// choice of countdowns is applied on top.
    pub(crate) fn derive_for_scene(&mut self, scene: &Scene) -> bool {
        let before = *self;
        // On the whole page, a reader who leaves an example gets every mark back. A figure gets back what moves.
        let has_left = scene.example.as_ref().is_some_and(|open| open.has_left);
        let mut scripted = scene.presentation();
        if has_left {
            scripted.layers = scripted.layers.map(Layers::with_motion);
        }
        let wanted = if has_left && self.requested.show == Some(PartSet::ALL) {
            self.requested
        } else {
            self.requested.or(scripted)
        };

        self.stop_picture = if self.has_own_parts() {
            StopPicture::Sequence
        } else {
            caption_picture(scene)
        };
        // A sequence diagram applies its caption's look by itself.
        let look = match self.stop_picture {
            StopPicture::Sequence => None,
            StopPicture::Ring | StopPicture::Logs => self.stop_look(scene),
        };
        let layers = look
            .and_then(|look| look.layers)
            .or(wanted.layers)
            .unwrap_or(Layers::DEFAULT);

        self.omissions = look.and_then(|look| look.omissions).unwrap_or(wanted.omissions);
        self.show = wanted.show.unwrap_or(PartSet::ARTICLE);
        self.layers = self
            .has_countdowns
            .map_or(layers, |is_on| layers.with_countdowns(is_on));
        before != *self
    }

    /// The layers of the picture in which messages move, for the director.
    pub(crate) fn watched_layers(&self, scene: &Scene) -> Layers {
        if self.show.has(PartSet::RING) || self.stop_picture == StopPicture::Ring {
            self.layers.for_scene(scene)
        } else if self.show.has(PartSet::SEQUENCE) && self.stop_picture == StopPicture::Sequence {
            self.stop_look(scene)
                .and_then(|look| look.layers)
                .unwrap_or(self.layers)
        } else {
            self.layers.without_messages()
        }
    }

    /// Adapts to the playground's current size. Returns whether anything has changed.
    pub(crate) fn measure(&mut self, root: &Element, scene: &Scene) -> bool {
        let before = *self;
        // Escape exits full screen without a key event.
        let has_left_full_screen = frame::has_left_full_screen(root);
        if has_left_full_screen {
            self.is_lecture = false;
        }
        self.frame = frame::measure(root, scene, self.is_lecture);
        self.ring_size = frame::ring_size(root, self.is_lecture).unwrap_or(self.ring_size);
        self.sequence_size = frame::sequence_size(root).unwrap_or(self.sequence_size);
        before != *self
    }

    /// Only the full page has an editor.
    pub(crate) fn can_edit(&self) -> bool {
        self.is_full_page && self.show == PartSet::ALL && !self.is_readonly && !self.is_lecture
    }

    pub(crate) fn is_dark(&self) -> bool {
        match self.theme {
            Theme::Auto => dom::matches_media("(prefers-color-scheme: dark)"),
            Theme::Light => false,
            Theme::Dark => true,
        }
    }

    /// Whether the figure of the rules is visible while this tab is selected.
    pub(crate) fn shows_rules_figure(&self, tab: Tab) -> bool {
        self.show.has(PartSet::RULES) && (self.show != PartSet::ALL || tab == Tab::Rules)
    }

    pub(crate) fn shows_sequence(&self, tab: Tab, scene: &Scene) -> bool {
        let is_on_page = tab == Tab::Sequence || self.second_picture(tab, scene) == Some(SecondPicture::Sequence);
        self.show.has(PartSet::SEQUENCE) || (self.show == PartSet::ALL && is_on_page)
    }

    /// Whether the logs can be seen while this tab is shown.
    pub(super) fn shows_logs(&self, tab: Tab, scene: &Scene) -> bool {
        if self.show == PartSet::ALL {
            self.second_picture(tab, scene) == Some(SecondPicture::Logs)
        } else {
            self.show.has(PartSet::LOGS) || self.stop_picture == StopPicture::Logs
        }
    }

    /// Which picture the whole page shows with this tab of the guide, if any. The open example has the first choice.
    /// Otherwise, the logs appear below the guide if they fit.
    pub(super) fn second_picture(&self, tab: Tab, scene: &Scene) -> Option<SecondPicture> {
        if self.show != PartSet::ALL {
            return None;
        }
        if tab == Tab::Example
            && let Some(picture) = self.picture_chosen_by_example(scene)
        {
            return Some(picture);
        }
        match tab {
            // These tabs are short, so the logs can fit below them even if they don't fit below the others.
            Tab::Start | Tab::Story if self.frame.fits_logs => Some(SecondPicture::Logs),
            // These tabs are pictures themselves.
            Tab::Sequence | Tab::Logs => None,
            _ => self.frame.has_logs.then_some(SecondPicture::Logs),
        }
    }

    /// The second picture that the open example asks for, if there is room for it.
    fn picture_chosen_by_example(&self, scene: &Scene) -> Option<SecondPicture> {
        let example_parts = scene.presentation().show.unwrap_or(PartSet::RING);
        let has_room = if self.frame.is_wide {
            !self.frame.is_low
        } else {
            // In a tall window, the picture takes the ring's place, so neither reader nor example may need the ring.
            let is_only_watching = scene.example.as_ref().is_some_and(OpenExample::is_followed);
            is_only_watching && !example_parts.has(PartSet::RING) && caption_picture(scene) != StopPicture::Ring
        };
        if !has_room {
            return None;
        }
        match caption_picture(scene) {
            // The caption replaces the sequence diagram. The ring has its own place, so the logs go here either way.
            StopPicture::Ring | StopPicture::Logs => Some(SecondPicture::Logs),
            StopPicture::Sequence if example_parts.has(PartSet::SEQUENCE) => Some(SecondPicture::Sequence),
            StopPicture::Sequence => example_parts.has(PartSet::LOGS).then_some(SecondPicture::Logs),
        }
    }

    /// The selected tab, or a substitute if the selected tab has nothing to show in this layout.
    pub(crate) fn shown_tab(&self, panels: &Panels, scene: &Scene) -> Tab {
        let is_editing = panels.is_editing && self.can_edit();
        match panels.tab {
            // The editor is closed, or has its own column instead of a tab.
            Tab::Script if !is_editing || self.frame.has_editor_column => match scene.example {
                Some(_) => Tab::Example,
                None => Tab::Story,
            },
            // A pasted recording has replaced the example.
            Tab::Example if scene.example.is_none() && scene.trace.is_none() => Tab::Story,
            tab => tab.in_frame(self.frame),
        }
    }
}

/// What the current caption shows in the place of its example's sequence diagram. [`StopPicture::Sequence`] means
/// that nothing is replaced, and is also the result if there is no caption or no diagram.
pub(super) fn caption_picture(scene: &Scene) -> StopPicture {
    let look = scene.example.as_ref().and_then(OpenExample::look);
    look.map(|look| look.picture).unwrap_or_default()
}

/// The picture beside the ring, on the whole page.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum SecondPicture {
    Logs,
    Sequence,
}
