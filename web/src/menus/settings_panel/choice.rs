//! A row of the Cluster menu: a setting's name, and one button for each of its values.

use playground_session::session::Action;
use playground_text::Text;
use yew::prelude::*;

use crate::ui::Ui;

pub(super) fn row(name: &Text, buttons: impl IntoIterator<Item = Html>, ui: &Ui) -> Html {
    let name = name.text(ui.locale);
    html! {
        <div class="choice" role="group" aria-label={name.clone()}>
            <span aria-hidden="true">{ name }</span>
            <div>{ for buttons }</div>
        </div>
    }
}

pub(super) fn button(label: String, is_chosen: bool, action: Action, ui: &Ui) -> Html {
    html! { <button aria-pressed={is_chosen.to_string()} onclick={ui.click(action)}>{ label }</button> }
}

pub(super) fn number(value: u64, current: u64, action: Action, ui: &Ui) -> Html {
    button(value.to_string(), value == current, action, ui)
}
