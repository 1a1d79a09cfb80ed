//! The switch that the settings menu and the rules menu share.

use yew::prelude::*;

/// A labeled on/off switch.
pub(super) struct SwitchButton {
    pub(super) name: String,
    /// What can go wrong while the switch is off.
    pub(super) risk: Option<String>,
    pub(super) is_on: bool,
    /// Why the switch is disabled, if it is.
    pub(super) refusal: Option<String>,
}

impl SwitchButton {
    pub(super) fn view(self, on_click: Callback<MouseEvent>) -> Html {
        let SwitchButton {
            name,
            risk,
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
                title={refusal.clone()}
                onclick={on_click}
            >
                <span>
                    { name }
                    if let Some(risk) = risk {
                        <small>{ risk }</small>
                    }
                    if let Some(why) = refusal {
                        <small>{ why }</small>
                    }
                </span>
                <svg viewBox="0 0 32 20" aria-hidden="true">
                    <rect x="1" y="1" width="30" height="18" rx="9" />
                    <circle cx={knob_x} cy="10" r="6" />
                </svg>
            </button>
        }
    }
}
