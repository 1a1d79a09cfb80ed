//! View state that is not part of the scene. None of it affects the cluster.
//!
//! The app owns one [`Appearance`] and one [`Panels`], and the page reads them in each render. Some of the appearance's
//! fields are inputs, which the attributes and the user set. The others are derived: [`Appearance::derive_for_scene`]
//! computes the parts and layers for each new scene, and [`Appearance::measure`] reads the sizes from the document. A
//! changed input reaches the derived fields only with the next such call.
//!
//! *Parts* are the areas of the page, such as the ring and the logs, and `PartSet::ALL` means the whole page's layout.
//! The *guide* is the panel with the tabs.

use playground_session::layout::Frame;
use playground_session::model::example::{ExampleKind, OpenExample};
use playground_session::model::sequence_options::{PictureKind, StopLook};
use playground_session::model::table::Omissions;
use playground_session::model::{Layer, Layers, PartSet, Presentation, Scene};
use playground_session::picture::Still;
use playground_text::Lang;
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
    /// Whether `layers` lacks the key only because the figure's menu has the legend.
    pub(crate) has_key_in_menu: bool,
    /// What the author has left out of the log table.
    pub(crate) omissions: Omissions,
    /// The picture that the reader has chosen.
    pub(crate) chosen_picture: Option<PictureKind>,
    /// The picture that takes the place of those in `show`, if the reader or the script wants another one.
    pub(crate) replacement: Option<PictureKind>,
    pub(crate) is_full_page: bool,
    pub(crate) is_readonly: bool,
    pub(crate) is_lecture: bool,
    /// The layout that fits the playground's size.
    pub(crate) frame: Frame,
    /// Whether the ring and the log table can be shown together.
    pub(crate) fits_two_pictures: bool,
    /// The ring's area, in pixels.
    pub(crate) ring_size: (f64, f64),
    /// `None` until the sequence diagram's area has been measured.
    pub(crate) sequence_size: Option<(f64, f64)>,
    pub(crate) stage_width: f64,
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
            layers: options.presentation.layers.unwrap_or(Layers::FREE_PLAY),
            has_key_in_menu: false,
            omissions: Omissions::default(),
            chosen_picture: None,
            replacement: None,
            is_full_page: options.full_page,
            is_readonly: options.readonly,
            is_lecture: false,
            frame,
            fits_two_pictures: !options.full_page || frame.fits_two_pictures(),
            ring_size: Still::SIZE,
            sequence_size: None,
            stage_width: Still::SIZE.0,
        }
    }

    /// Whether the element's attributes choose the parts, which overrides the example's choice.
    pub(crate) fn has_own_parts(&self) -> bool {
        self.requested.show.is_some()
    }

    /// Whether the reader can switch pictures: in a figure without a `show` attribute, or in an example on the page.
    pub(crate) fn offers_pictures(&self, scene: &Scene) -> bool {
        match &scene.example {
            Some(open) => open.kind == ExampleKind::Plain && (self.is_full_page || !self.has_own_parts()),
            None => !self.has_own_parts() && scene.trace.is_none(),
        }
    }

    pub(crate) fn main_picture(&self) -> PictureKind {
        self.replacement.unwrap_or(self.show.main_picture())
    }

    /// The parts among which to look for the pictures that are on screen.
    pub(crate) fn pictures(&self) -> PartSet {
        match self.replacement {
            None => self.show,
            Some(PictureKind::Ring) => PartSet::RING,
            Some(PictureKind::Logs) => PartSet::LOGS,
            Some(PictureKind::Sequence) => PartSet::SEQUENCE,
        }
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
        let mut wanted = if has_left && self.requested.show == Some(PartSet::ALL) {
            self.requested
        } else {
            self.requested.or(scripted)
        };

        self.show = wanted.show.unwrap_or(PartSet::ARTICLE);
        let scripted_picture = self.scripted_picture(scene);
        let picture = self.chosen_picture.unwrap_or(scripted_picture);
        self.replacement = (self.offers_pictures(scene) && picture != self.show.main_picture()).then_some(picture);
        // A script that was written for another picture may hide what moves in this one.
        if picture != scripted_picture && self.requested.layers.is_none() {
            wanted.layers = wanted.layers.map(Layers::with_motion);
        }

        // A sequence diagram applies its caption's look by itself.
        let applies = |look: &&StopLook| look.picture == self.main_picture() && look.picture != PictureKind::Sequence;
        let look = self.stop_look(scene).filter(applies);
        let layers = look
            .and_then(|look| look.layers)
            .or(wanted.layers)
            .unwrap_or_else(|| scene.default_layers());

        self.omissions = look.and_then(|look| look.omissions).unwrap_or(wanted.omissions);
        self.layers = self
            .has_countdowns
            .map_or(layers, |is_on| layers.with_countdowns(is_on));
        if self.show != PartSet::ALL {
            self.layers = self.layers.with(Layer::FaintLinks);
        }
        self.has_key_in_menu = self.is_plain_embed(scene) && layers.has(Layer::Key) && !layers.has(Layer::FigureKey);
        if self.has_key_in_menu {
            self.layers = self.layers.without("key").unwrap_or(self.layers);
        }
        before != *self
    }

    /// Whether this is a figure that shows a free-running cluster's ring, and has a menu.
    fn is_plain_embed(&self, scene: &Scene) -> bool {
        let has_panel = self.show.has(PartSet::GUIDE) || self.show.has(PartSet::RULES);
        let is_free = scene.example.is_none() && scene.trace.is_none();
        is_free && !has_panel && self.show.has(PartSet::CONTROLS) && self.pictures().has(PartSet::RING)
    }

    /// The picture that the script asks for: the current caption's, or else the header's.
    fn scripted_picture(&self, scene: &Scene) -> PictureKind {
        match scene.example.as_ref().and_then(OpenExample::look) {
            Some(look) if look.picture != PictureKind::Sequence => look.picture,
            // A phone or a low frame shows one of the two. The script asks for the table, so the ring is not enough.
            _ if !self.fits_two_pictures && needs_ring_and_logs(scene) => PictureKind::Logs,
            _ => scene.presentation().show.unwrap_or(PartSet::RING).main_picture(),
        }
    }

    /// The layers of the picture in which messages move, for the director.
    pub(crate) fn watched_layers(&self, scene: &Scene) -> Layers {
        if self.pictures().has(PartSet::RING) {
            self.layers
        } else if self.pictures().has(PartSet::SEQUENCE) {
            self.stop_look(scene)
                .and_then(|look| look.layers)
                .unwrap_or(self.layers)
                .with(Layer::NoComparisons)
        } else {
            self.layers.in_table()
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
        self.fits_two_pictures = if self.is_full_page {
            self.frame.fits_two_pictures()
        } else {
            !Frame::squeezes_ring(dom::layout_size(root).1, scene.table_rows())
        };
        self.ring_size = frame::ring_size(root, self.is_lecture).unwrap_or(self.ring_size);
        self.sequence_size = frame::sequence_size(root).or(self.sequence_size);
        self.stage_width = frame::stage_width(root).unwrap_or(self.stage_width);
        before != *self
    }

    /// The sequence diagram's width, or an estimate until it has been measured.
    pub(crate) fn sequence_width(&self) -> f64 {
        self.sequence_size.unwrap_or(Still::SIZE).0
    }

    /// Only the full page has an editor.
    pub(crate) fn can_edit(&self) -> bool {
        self.is_full_page && self.show == PartSet::ALL && !self.is_readonly && !self.is_lecture
    }

    /// Whether an embed fits the figure layout. Tasks, lessons, traces, the rules and the list of events all need a
    /// panel beside the ring, which only the article layout has.
    pub(crate) fn fits_figure(&self, panels: &Panels, scene: &Scene) -> bool {
        let needs_panel = match &scene.example {
            Some(open) => open.kind != ExampleKind::Plain,
            None => self.show.has(PartSet::GUIDE) || scene.trace.is_some(),
        };
        !needs_panel && !self.show.has(PartSet::RULES) && panels.current_lesson().is_none()
    }

    pub(crate) fn is_dark(&self) -> bool {
        match self.theme {
            Theme::Auto => dom::matches_media("(prefers-color-scheme: dark)"),
            Theme::Light => false,
            Theme::Dark => true,
        }
    }

    /// Whether the figure of the rules is visible while this tab is selected.
    pub(crate) fn shows_clauses(&self, tab: Tab) -> bool {
        self.show.has(PartSet::RULES) && (self.show != PartSet::ALL || tab == Tab::Rules)
    }

    pub(crate) fn shows_sequence(&self, tab: Tab) -> bool {
        self.pictures().has(PartSet::SEQUENCE) || (self.show == PartSet::ALL && tab == Tab::Sequence)
    }

    /// Whether the logs can be seen while this tab is shown.
    pub(super) fn shows_logs(&self, tab: Tab, scene: &Scene) -> bool {
        if self.show == PartSet::ALL {
            self.has_logs_on_stage(scene) || self.has_logs_below(tab, scene)
        } else {
            self.pictures().has(PartSet::LOGS)
        }
    }

    /// Whether the whole page has the log table in the ring's place, or next to the ring because the example needs it
    /// and it does not fit below the guide.
    pub(super) fn has_logs_on_stage(&self, scene: &Scene) -> bool {
        match self.replacement {
            Some(picture) => picture == PictureKind::Logs,
            None if !self.frame.fits_two_pictures() || self.frame.fits_full_rows => false,
            None => needs_ring_and_logs(scene) && self.offers_pictures(scene),
        }
    }

    /// Whether the whole page has the log table below this tab of the guide. The tab's words come first.
    pub(super) fn has_logs_below(&self, tab: Tab, scene: &Scene) -> bool {
        let has_room = match tab {
            Tab::Example | Tab::Story if self.offers_pictures(scene) => self.frame.fits_full_rows,
            Tab::Start | Tab::Story => self.frame.fits_logs,
            // These tabs are pictures themselves.
            Tab::Sequence | Tab::Logs => false,
            _ => self.frame.has_logs,
        };
        self.show == PartSet::ALL && has_room && !self.has_logs_on_stage(scene)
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
            Tab::Logs | Tab::Sequence if self.offers_pictures(scene) => Tab::Example,
            tab => tab.in_frame(self.frame),
        }
    }
}

/// Whether the script asks for both the ring and the log table.
pub(super) fn needs_ring_and_logs(scene: &Scene) -> bool {
    let show = scene.presentation().show;
    show.is_some_and(|show| show.has(PartSet::RING) && show.has(PartSet::LOGS))
}
