//! The switch that the settings menu and the rules menu share.

use yew::prelude::*;

/// A labeled on/off switch.
pub(super) struct SwitchButton {
    pub(super) name: String,
    pub(super) description: String,
    pub(super) is_on: bool,
    /// Why the switch is disabled, if it is. The reason replaces the description.
    pub(super) refusal: Option<String>,
}

impl SwitchButton {
    pub(super) fn view(self, on_click: Callback<MouseEvent>) -> Html {
        let SwitchButton {
            name,
            description,
            is_on,
            refusal,
        } = self;
        let is_disabled = refusal.is_some();
        let on_click = (!is_disabled).then_some(on_click);
        let knob_x = if is_on { "22" } else { "10" };
        html! {
            <button
                class="switch"
                role="switch"
                aria-checked={is_on.to_string()}
                aria-disabled={is_disabled.then_some("true")}
                onclick={on_click}
            >
                <span>
                    { name }
                    <small>{ refusal.unwrap_or(description) }</small>
                </span>
                <svg viewBox="0 0 32 20" aria-hidden="true">
                    <rect x="1" y="1" width="30" height="18" rx="9" />
                    <circle cx={knob_x} cy="10" r="6" />
                </svg>
            </button>
        }
    }
}
