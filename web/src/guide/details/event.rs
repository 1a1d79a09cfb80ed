//! An event and its causes, each with a button that seeks to it.

use playground_session::model::details::{EventDetails, RootCause};
use playground_session::session::Action;
use playground_text::{controls, events};
use yew::prelude::*;

use super::Props;

pub(super) fn view(details: &EventDetails, props: &Props) -> Html {
    let locale = props.ui.locale;
    let go_there = props.ui.click(Action::GoToEvent { event: details.event });
    let origin = if details.root == RootCause::ByHand {
        events::somebody_did_this()
    } else {
        events::came_from_outside()
    };
    html! {
        <section class="panel details event-details" aria-label={controls::why().text(locale)}>
            { super::heading(props, html! { details.what.text(locale) }, Html::default()) }
            <p>
                <button class="when" title={events::go_there().text(locale)} onclick={go_there}>
                    { controls::clock(details.at_us).text(locale) }
                </button>
                { details.why.as_ref().map(|why| why.text(locale)) }
                if let Some(section) = &details.section {
                    <span class="section">{ "\u{a0}" }{ section.name().text(locale) }</span>
                }
            </p>
            if details.causes.is_empty() {
                <p class="hint">{ origin.text(locale) }</p>
            } else {
                <h3>{ events::causes().text(locale) }</h3>
                <ol class="scroller causes" tabindex="0" role="list" aria-label={events::causes().text(locale)}>
                    { for details.causes.iter().map(|line| super::event_item(line, &props.ui)) }
                    if details.root == RootCause::NotShown {
                        <li><p class="hint">{ events::more().text(locale) }</p></li>
                    }
                </ol>
            }
        </section>
    }
}
