//! What is going on, in a sentence or two, for an embed that has no room for the list of events.

use playground_session::view::Headline;
use playground_text::Locale;
use yew::prelude::*;

pub(crate) fn view((Headline { main, detail }, is_past, locale): &(Headline, bool, Locale)) -> Html {
    html! {
        <div class="headline">
            <p class={is_past.then_some("past-line")}>
                { main.text(*locale) }{ " " }<span>{ detail.as_ref().map(|detail| detail.text(*locale)) }</span>
            </p>
        </div>
    }
}
