//! Manages the focus when a panel opens over the guide. A style sheet hides whatever the panel covers, so the focus
//! moves into the panel and returns when it closes. If a render removes the focused element, the focus stays nearby.
//!
//! The work is split around each render, because the old focus can only be read before it and the new elements only
//! exist after it. The app calls these methods in order:
//!
//! 1. [`PanelFocus::plan_move`], if the scene has changed, decides whether the focus has to follow a panel.
//! 2. [`PanelFocus::remember_focus`] notes the focused element, in case the render removes it.
//! 3. [`PanelFocus::after_render`] acts on both notes and clears them.

use playground_session::model::details::Details;
use playground_session::model::{Scene, Selection};
use web_sys::Element;

use crate::ui::dom::{self, focus_without_scrolling, focused};

const PANEL: &str = ".body > .panel";

#[derive(Default)]
pub(crate) struct PanelFocus {
    /// The element that had the focus when the panel opened.
    opener: Option<Element>,
    /// Whether the focus was moved into the open panel, and so has to be moved back.
    has_moved_in: bool,
    /// Set by `plan_move` and consumed by `after_render`: whether the focus may have to enter or leave a panel.
    is_move_pending: bool,
    /// Set by `remember_focus` and consumed by `after_render`.
    focused_before_render: Option<FocusedElement>,
}

struct FocusedElement {
    element: Element,
    /// The part of the page that contains the element.
    part: Option<Element>,
}

/// Whether a panel covers the guide.
pub(crate) fn has_panel(scene: &Scene) -> bool {
    has_details(scene) || scene.prediction().is_some()
}

/// Whether the user has opened a panel over the guide.
pub(crate) fn has_details(scene: &Scene) -> bool {
    scene.details.is_some() || scene.selection == Selection::Guarantees || scene.branch_list.is_some()
}

/// Whether the open panel should take the focus. These panels are opened for their buttons, which are many Tab
/// presses away from the ring.
fn takes_focus(scene: &Scene) -> bool {
    matches!(
        scene.details.as_deref(),
        Some(Details::Message(_) | Details::Link(_) | Details::Failures(_))
    ) || scene.prediction().is_some()
}

impl PanelFocus {
    /// Notes whether a new scene opens or closes a panel, and which element opened it.
    pub(crate) fn plan_move(&mut self, root: Option<&Element>, old_scene: &Scene, new_scene: &Scene) {
        let is_open = has_panel(new_scene);
        // A question can directly replace the notice that says questions are enabled.
        let is_new_question = new_scene.awaits_guess() && !old_scene.awaits_guess() && has_panel(old_scene);
        let has_new_controls =
            (takes_focus(new_scene) && old_scene.selection != new_scene.selection) || is_new_question;
        if has_panel(old_scene) == is_open && !has_new_controls {
            return;
        }

        let focused = root.and_then(focused);
        let is_in = |area| focused.as_ref().is_some_and(|element| dom::is_inside(element, area));
        let is_in_panel = is_in(PANEL);
        // The panel is closing. Move the focus back only if it was moved in and is still there.
        if !is_open {
            self.is_move_pending = self.has_moved_in && is_in_panel;
            self.has_moved_in = false;
            return;
        }

        self.is_move_pending = (has_new_controls || is_in(".body")) && !is_in_panel;
        if self.is_move_pending {
            self.opener = find_opener(root, focused);
        }
    }

    pub(crate) fn remember_focus(&mut self, root: Option<&Element>) {
        if let Some(element) = root.and_then(focused) {
            let part = element.closest(".body > *").ok().flatten();
            self.focused_before_render = Some(FocusedElement { element, part });
        }
    }

    pub(crate) fn after_render(&mut self, root: &Element, scene: &Scene) {
        if self.is_move_pending {
            self.is_move_pending = false;
            if has_panel(scene) {
                self.enter_panel(root, scene);
            } else if let Some(opener) = self.opener.take() {
                return_focus(root, &opener);
            }
        }
        self.recover_lost_focus(root);
    }

    /// If the render has removed or disabled the focused element, focuses its part, or else a panel or the root.
    fn recover_lost_focus(&mut self, root: &Element) {
        let Some(FocusedElement { element, part }) = self.focused_before_render.take() else {
            return;
        };
        let is_lost = match focused(root) {
            Some(current) => current.has_attribute("disabled"),
            None => !element.is_connected() || element.has_attribute("disabled"),
        };
        if !is_lost {
            return;
        }
        let panel = || dom::find(root, PANEL).or_else(|| dom::find(root, ".body [role=tabpanel]"));
        let fallback = part.filter(|part| part.is_connected()).or_else(panel);
        if let Some(fallback) = &fallback {
            let _ = fallback.set_attribute("tabindex", "-1");
        }
        focus_without_scrolling(fallback.as_ref().unwrap_or(root));
    }

    /// Focuses a panel that has opened, if it takes the focus or hides its opener.
    fn enter_panel(&mut self, root: &Element, scene: &Scene) {
        let Some(opener) = &self.opener else { return };
        let Some(panel) = dom::find(root, PANEL) else { return };
        self.has_moved_in = takes_focus(scene) || !is_visible(opener);
        if self.has_moved_in {
            let _ = panel.set_attribute("tabindex", "-1");
            focus_without_scrolling(&panel);
        }
    }
}

/// The element to return the focus to: normally the focused one, or the ring if nothing has the focus.
fn find_opener(root: Option<&Element>, focused: Option<Element>) -> Option<Element> {
    let Some(focused) = focused else {
        return dom::find_near(root?, ".stage");
    };
    // A menu item will be hidden when the panel closes, so the menu's button takes its place.
    if let Ok(Some(menu)) = focused.closest(".popover")
        && let Some(button) = menu.previous_element_sibling()
    {
        return Some(button);
    }
    Some(focused)
}

fn return_focus(root: &Element, opener: &Element) {
    focus_without_scrolling(opener);
    if focused(root).as_ref() != Some(opener)
        && let Ok(Some(tab)) = root.query_selector(".tabs [role=tab][tabindex='0']")
    {
        // The opener has been removed or disabled.
        focus_without_scrolling(&tab);
    }
}

fn is_visible(element: &Element) -> bool {
    let style = web_sys::window().and_then(|window| window.get_computed_style(element).ok().flatten());
    element.is_connected()
        && style.is_some_and(|style| style.get_property_value("visibility").as_deref() == Ok("visible"))
}
