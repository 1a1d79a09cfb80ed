//! The checkbox with which a sender puts a custom puzzle's solution into links, in the Share and Lesson menus.

use playground_text::share as words;
use yew::prelude::*;

use crate::ui::{Intent, Ui};

/// `toggle` is sent when the user ticks or clears the box.
pub(super) fn view(is_ticked: bool, toggle: Intent, ui: &Ui) -> Html {
    html! {
        <label class="solution-box">
            <input type="checkbox" checked={is_ticked} onchange={ui.on(move |_: Event| toggle.clone())} />
            { words::include_solution().text(ui.locale) }
        </label>
    }
}
