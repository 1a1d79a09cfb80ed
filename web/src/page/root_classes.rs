//! The CSS classes of the playground's root element.
//!
//! The style sheets cannot see the scene, so these classes tell them the layout, the current modes, which button to
//! highlight and which marks to hide.

use playground_session::model::{Layer, PartSet};
use yew::prelude::*;

use super::{Layout, Page, article, figure};
use crate::guide::{first_steps, goals};
use crate::ui::Tab;

impl Page<'_> {
    pub(crate) fn classes(&self) -> Classes {
        let frame = self.appearance.frame;
        let arrangement = match self.layout() {
            Layout::Whole => classes!(
                if frame.is_wide { "wide" } else { "tall" },
                frame.is_low.then_some("low"),
                frame.has_small_guide.then_some("small-guide"),
                (frame.is_wide && !frame.has_logs).then_some("short"),
                self.has_logs_below().then_some("logs-below"),
                self.has_squeezed_logs().then_some("squeezed-logs"),
                self.appearance.offers_pictures(self.scene).then_some("with-example"),
            ),
            Layout::Figure => figure::classes(self),
            Layout::Article => article::classes(article::shown_parts(self)),
        };
        classes!(
            "playground",
            arrangement,
            self.appearance.is_full_page.then_some("full-page"),
            self.appearance.is_lecture.then_some("lecture"),
            self.guest_classes(),
            self.scene.playing.then_some("playing"),
            self.awaits_play.then_some("unplayed"),
            self.editor_class(),
            hint_classes(self),
            hidden_layer_classes(self),
            self.scene.trace.is_some().then_some("trace"),
        )
    }

    /// A *guest* is a playground in somebody's article or slides, and shares its keys; see `app/keyboard.rs`.
    fn guest_classes(&self) -> Option<Classes> {
        let appearance = self.appearance;
        let is_guest = !appearance.is_full_page && !appearance.is_lecture && self.panels.current_lesson().is_none();
        is_guest.then(|| classes!("guest", (appearance.show != PartSet::ALL).then_some("guest-figure")))
    }

    /// The CSS class that positions the editor, if the editor is visible.
    fn editor_class(&self) -> Option<&'static str> {
        if !self.is_editing() {
            return None;
        }
        if self.appearance.frame.has_editor_column {
            return Some("editor-in-column");
        }
        (self.panels.tab == Tab::Script).then_some("editor-in-tab")
    }
}

/// The CSS classes that highlight what to press next in a puzzle or the first steps.
fn hint_classes(page: &Page) -> Option<&'static str> {
    let hint = match &page.scene.example {
        Some(open) => open.hint,
        None if page.panels.tab == Tab::Start && !page.scene.awaits_guess() => first_steps::hint(page.scene),
        None => None,
    };
    goals::hint_classes(hint?)
}

/// The CSS classes with which `layers.css` hides marks.
fn hidden_layer_classes(page: &Page) -> Classes {
    let layers = page.table_layers();
    let class_per_layer = [
        (Layer::Terms, "without-terms"),
        (Layer::Commits, "without-commits"),
        (Layer::Progress, "without-progress"),
        (Layer::Details, "without-details"),
        (Layer::Timeline, "without-timeline"),
    ];
    let mut classes = Classes::new();
    if !layers.shows_states() || !page.scene.has_values() {
        classes.push("without-states");
    }
    for (layer, class) in class_per_layer {
        if !layers.has(layer) {
            classes.push(class);
        }
    }
    classes
}
