//! An author's text, with its code and the servers' names.

use playground_session::model::prose::{Span, spans};
use playground_text::Locale;
use yew::prelude::*;

pub(crate) fn prose(text: &str, locale: Locale) -> Html {
    let span = |Span { text, is_code }| {
        if is_code {
            html! { <code class="prose">{ text }</code> }
        } else {
            text.into()
        }
    };
    spans(text, locale.names).into_iter().map(span).collect()
}
