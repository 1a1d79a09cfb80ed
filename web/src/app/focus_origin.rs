//! Remembers whether the focus was moved with the keyboard or with the pointer.
//!
//! This decides what Space does: it activates a server or any element reached with Tab, and otherwise toggles playback.
//! `:focus-visible` cannot tell, because browsers disagree on it once a key has been pressed.

use std::cell::Cell;

use yew::prelude::*;

/// How the focused element got the focus.
#[derive(Default)]
pub(crate) struct FocusOrigin {
    /// Whether the next focus change comes from Tab. `None` until the first key or pointer press in the playground.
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
        let is_tabbing = key == "Tab" || (key.starts_with("Arrow") && self.by_tab());
        self.is_tab_next.set(Some(is_tabbing));
    }

    /// A mouse button or a finger ends the keyboard navigation.
    pub(crate) fn on_press(&self) {
        self.is_tab_next.set(Some(false));
        self.by_tab.set(false);
    }

    pub(crate) fn on_focus(&self, event: &FocusEvent) {
        // The playground does not see the Tab key that first enters it. So before any input, a focus that comes from no
        // other element is attributed to Tab.
        let has_no_previous_element = event.related_target().is_none();
        self.by_tab
            .set(self.is_tab_next.get().unwrap_or(has_no_previous_element));
    }
}
