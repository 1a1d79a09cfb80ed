//! Sliders for the network and the disks: delay, loss and duplication of messages, and the duration of disk writes.
//!
//! A *dial* is one such quantity. It offers a fixed list of values, and a *stop* is an index into that list.

use playground_session::model::network::Setting;
use playground_session::session::Action;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::{Ui, dom};

/// Sliders for these settings, which apply to the link `on` or else to all links. The value takes effect on release, so
/// that one drag is one action; during the drag only the displayed number changes.
pub(crate) fn view<'a>(settings: impl Iterator<Item = &'a Setting>, on: Option<(u64, u64)>, ui: &Ui) -> Html {
    html! { <div class="dials">{ for settings.map(|setting| slider_of(setting, on, ui)) }</div> }
}

fn slider_of(setting: &Setting, on: Option<(u64, u64)>, ui: &Ui) -> Html {
    let Setting { dial, value, back } = *setting;
    let name = dial.name().text(ui.locale);
    let mut amount = dial.amount(value).text(ui.locale);
    // `back` is the value for the link's opposite direction.
    if let Some(back) = back {
        amount += &(" / ".to_owned() + &dial.amount(back).text(ui.locale));
    }

    let locale = ui.locale;
    let on_input = Callback::from(move |event: InputEvent| {
        if let Some(slider) = dom::target_as::<HtmlInputElement>(&event) {
            let amount = dial.amount(dial.value(current_stop(&slider))).text(locale);
            let _ = slider.set_attribute("aria-valuetext", &amount);
            if let Some(output) = slider.next_element_sibling() {
                output.set_text_content(Some(&amount));
            }
        }
    });
    let on_change = ui.on_some(move |event: Event| {
        let stop = current_stop(&dom::target_as::<HtmlInputElement>(&event)?);
        Some(Action::SetDial { dial, on, stop })
    });
    html! {
        <label>
            <span>{ name }</span>
            <input
                type="range"
                min="0"
                max={dial.last_stop().to_string()}
                value={dial.stop(value).to_string()}
                aria-valuetext={amount.clone()}
                oninput={on_input}
                onchange={on_change}
            />
            // `on_input` edits this text without Yew's knowledge. The key makes Yew replace the whole element.
            <output key={amount.clone()} aria-hidden="true">{ amount }</output>
        </label>
    }
}

/// A slider's position, which is an index into its dial's values.
fn current_stop(slider: &HtmlInputElement) -> usize {
    slider.value().parse().unwrap_or(0)
}
