//! Remembers whether the focus was moved with the keyboard or with the pointer.

use std::cell::Cell;

use yew::prelude::*;

/// How the focused element got the focus. Space presses a server or an element reached with Tab, and otherwise toggles
/// playback. Browsers disagree on `:focus-visible` once a key has been pressed.
#[derive(Default)]
pub(crate) struct FocusOrigin {
    /// Whether the next focus change comes from Tab. `None` if the last key or press was outside the playground.
    is_tab_next: Cell<Option<bool>>,
    by_tab: Cell<bool>,
}

impl FocusOrigin {
    pub(crate) fn by_tab(&self) -> bool {
        self.by_tab.get()
    }

    /// Arrow keys continue a navigation that began with Tab.
    pub(crate) fn on_key(&self, event: &KeyboardEvent) {
        let key = event.key();
        let is_tabbing = key == "Tab" || key.starts_with("Arrow") && self.by_tab();
        self.is_tab_next.set(Some(is_tabbing));
    }

    pub(crate) fn on_press(&self) {
        self.is_tab_next.set(Some(false));
        self.by_tab.set(false);
    }

    pub(crate) fn on_focus(&self, event: &FocusEvent) {
        let is_new = event.related_target().is_none() && self.is_tab_next.get().is_none();
        self.by_tab.set(self.is_tab_next.get().unwrap_or(is_new));
    }
}
