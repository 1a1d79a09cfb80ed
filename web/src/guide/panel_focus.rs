//! Manages the focus when a panel opens over the guide. A style sheet hides whatever the panel covers, so the focus
//! moves into the panel and returns when it closes. If a render removes the focused element, the focus stays nearby.
//!
//! The work is split around each render, because the old focus can only be read before it and the new elements only
//! exist after it. [`PanelFocus::before_scene_change`] and [`PanelFocus::before_render`] take notes, and
//! [`PanelFocus::rendered`] moves the focus.

use raft_playground::model::details::Details;
use raft_playground::model::{Scene, Selection};
use web_sys::Element;

use crate::ui::dom::{self, focus_without_scrolling, focused};

const PANEL: &str = ".body > .panel";

#[derive(Default)]
pub(crate) struct PanelFocus {
    /// The element that had the focus when the panel opened.
    opener: Option<Element>,
    /// Whether the focus was moved into the open panel, and so has to be moved back.
    has_moved_in: bool,
    /// Whether a panel is opening or closing in a way that may move the focus after the render.
    is_move_pending: bool,
    /// The element that had the focus before the render.
    before: Option<FocusedElement>,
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

/// Whether the open panel should take the focus. The user opens these panels to act, and their buttons are far from the
/// ring.
fn takes_focus(scene: &Scene) -> bool {
    matches!(
        scene.details.as_deref(),
        Some(Details::Message(_) | Details::Link(_) | Details::Failures(_))
    ) || scene.prediction().is_some()
}

impl PanelFocus {
    /// Notes whether a new scene opens or closes a panel, and which element opened it.
    pub(crate) fn before_scene_change(&mut self, root: Option<&Element>, before: &Scene, after: &Scene) {
        let is_open = has_panel(after);
        // A question can directly replace the notice that says questions are enabled.
        let is_new_question = after.awaits_guess() && !before.awaits_guess() && has_panel(before);
        let has_new_controls = (takes_focus(after) && before.selection != after.selection) || is_new_question;
        if has_panel(before) == is_open && !has_new_controls {
            return;
        }

        let focused = root.and_then(focused);
        let is_in = |area| focused.as_ref().is_some_and(|element| dom::is_inside(element, area));
        let is_in_panel = is_in(PANEL);
        if is_open {
            self.is_move_pending = (has_new_controls || is_in(".body")) && !is_in_panel;
            if self.is_move_pending {
                // A menu item is hidden by then, so the focus returns to the menu's button instead.
                let menu = focused.as_ref().and_then(|element| element.closest(".popover").ok()?);
                self.opener = menu
                    .and_then(|menu| menu.previous_element_sibling())
                    .or(focused)
                    .or_else(|| dom::find_near(root?, ".stage"));
            }
        } else {
            self.is_move_pending = std::mem::take(&mut self.has_moved_in) && is_in_panel;
        }
    }

    pub(crate) fn before_render(&mut self, root: Option<&Element>) {
        if let Some(element) = root.and_then(focused) {
            let part = element.closest(".body > *").ok().flatten();
            self.before = Some(FocusedElement { element, part });
        }
    }

    pub(crate) fn rendered(&mut self, root: &Element, scene: &Scene) {
        self.follow_panel(root, scene);
        self.recover_lost_focus(root);
    }

    /// If the render has removed or disabled the focused element, focuses its part, or else a panel or the root.
    fn recover_lost_focus(&mut self, root: &Element) {
        let Some(FocusedElement { element, part }) = self.before.take() else {
            return;
        };
        let is_lost = match focused(root) {
            Some(current) => current.has_attribute("disabled"),
            None => !element.is_connected() || element.has_attribute("disabled"),
        };
        if !is_lost {
            return;
        }
        let panel = || dom::find(root, PANEL).or_else(|| dom::find(root, "[role=tabpanel]"));
        let near = part.filter(|part| part.is_connected()).or_else(panel);
        if let Some(near) = &near {
            let _ = near.set_attribute("tabindex", "-1");
        }
        focus_without_scrolling(near.as_ref().unwrap_or(root));
    }

    /// Moves the focus into a panel that has opened, or back to the opener of one that has closed.
    fn follow_panel(&mut self, root: &Element, scene: &Scene) {
        if !std::mem::take(&mut self.is_move_pending) {
            return;
        }
        if !has_panel(scene) {
            if let Some(opener) = self.opener.take() {
                move_back(root, &opener);
            }
        } else if let (Some(opener), Some(panel)) = (&self.opener, dom::find(root, PANEL)) {
            self.has_moved_in = takes_focus(scene) || !is_visible(opener);
            if self.has_moved_in {
                let _ = panel.set_attribute("tabindex", "-1");
                focus_without_scrolling(&panel);
            }
        }
    }
}

fn move_back(root: &Element, opener: &Element) {
    focus_without_scrolling(opener);
    if focused(root).as_ref() != Some(opener)
        && let Ok(Some(tab)) = root.query_selector(".tabs [aria-selected=true]")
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
