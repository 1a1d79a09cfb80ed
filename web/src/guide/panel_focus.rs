//! The focus when something opens over the guide. The style sheet hides what it covers, see `details.css`: so the focus goes
//! into what has opened, and back when that is closed.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use raft_playground::model::{Scene, Selection};
use web_sys::Element;

use crate::ui::dom::{focus_without_scrolling, focused};

const PANEL: &str = ".body > .panel";

#[derive(Default)]
pub(crate) struct PanelFocus {
    /// What had the focus when the panel opened.
    opener: Option<Element>,
    /// Whether the panel covers it, so that the focus has moved.
    is_covered: Rc<Cell<bool>>,
    /// Whether a panel has just opened or closed.
    has_changed: bool,
}

/// Whether something lies over the guide.
pub(crate) fn has_panel(scene: &Scene) -> bool {
    scene.details.is_some() || scene.selection == Selection::Guarantees || scene.branch_list.is_some()
}

impl PanelFocus {
    /// Another scene is about to be rendered.
    pub(crate) fn note(&mut self, root: Option<&Element>, before: &Scene, after: &Scene) {
        let opens = has_panel(after);
        if has_panel(before) == opens {
            return;
        }
        let focused = root.and_then(focused);
        let is_in = |area: &str| {
            focused
                .as_ref()
                .is_some_and(|it| matches!(it.closest(area), Ok(Some(_))))
        };
        let is_in_panel = is_in(PANEL);
        if opens {
            self.has_changed = is_in(".body") && !is_in_panel;
            self.opener = focused.filter(|_| self.has_changed);
        } else {
            self.has_changed = self.is_covered.take() && is_in_panel;
        }
    }

    /// The scene was rendered.
    pub(crate) fn rendered(&mut self, root: &Element, scene: &Scene) {
        const TRIES_MAX: u32 = 20;
        if !std::mem::take(&mut self.has_changed) {
            return;
        }
        if !has_panel(scene) {
            self.opener
                .take()
                .into_iter()
                .for_each(|opener| move_back(root, opener, TRIES_MAX));
        } else if let Some(opener) = self.opener.clone() {
            move_into_panel(root, opener, Rc::clone(&self.is_covered), TRIES_MAX);
        }
    }
}

/// A slow browser renders the panel some frames later than what is around it.
fn move_into_panel(root: &Element, opener: Element, is_covered: Rc<Cell<bool>>, tries: u32) {
    let Some(panel) = root.query_selector(PANEL).ok().flatten() else {
        return try_again(root, tries, move |root, tries| {
            move_into_panel(root, opener, is_covered, tries);
        });
    };
    if !is_visible(&opener) {
        is_covered.set(true);
        let _ = panel.set_attribute("tabindex", "-1");
        focus_without_scrolling(&panel);
    }
}

fn move_back(root: &Element, opener: Element, tries: u32) {
    if matches!(root.query_selector(PANEL), Ok(Some(_))) {
        return try_again(root, tries, move |root, tries| move_back(root, opener, tries));
    }
    focus_without_scrolling(&opener);
    if focused(root).as_ref() != Some(&opener)
        && let Ok(Some(tab)) = root.query_selector(".tabs [aria-selected=true]")
    {
        // What opened the panel is gone, or has been done.
        focus_without_scrolling(&tab);
    }
}

fn try_again(root: &Element, tries: u32, again: impl FnOnce(&Element, u32) + 'static) {
    const AFTER_MS: u32 = 16;
    if tries > 0 {
        let root = root.clone();
        Timeout::new(AFTER_MS, move || again(&root, tries - 1)).forget();
    }
}

fn is_visible(element: &Element) -> bool {
    let style = web_sys::window().and_then(|window| window.get_computed_style(element).ok().flatten());
    element.is_connected()
        && style.is_some_and(|style| style.get_property_value("visibility").as_deref() == Ok("visible"))
}
