//! Controls that the open puzzle may not allow.

use playground_text::{Locale, Text};
use yew::prelude::*;

/// If `why_not` is given, disables the controls and shows the reason above them.
pub(crate) fn limited(why_not: Option<&Text>, locale: Locale, controls: Html) -> Html {
    match why_not {
        Some(why) => html! { <fieldset class="limited" disabled=true>{ note(why, locale) }{ controls }</fieldset> },
        None => controls,
    }
}

pub(crate) fn note(why_not: &Text, locale: Locale) -> Html {
    html! { <p class="forbidden">{ why_not.text(locale) }</p> }
}
