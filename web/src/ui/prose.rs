//! An author's text, with its code and the servers' names.

use playground_text::Locale;
use raft_playground::model::prose::{Span, spans};
use yew::prelude::*;

pub(crate) fn prose(text: &str, locale: Locale) -> Html {
    let span = |Span { text, is_code }| match is_code {
        true => html! { <code class="prose">{ text }</code> },
        false => text.into(),
    };
    spans(text, locale.names).into_iter().map(span).collect()
}
