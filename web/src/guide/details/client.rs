//! A client's details: its pending request, and its recent requests and answers, each with a button that seeks to it.

use playground_session::model::details::ClientDetails;
use playground_text::{details as words, ring, story};
use yew::prelude::*;

use super::Props;

pub(super) fn view(details: &ClientDetails, props: &Props) -> Html {
    let locale = props.ui.locale;
    let client = &details.client;
    let server_name = |server: u64| story::server(server).text(locale);
    let mut facts = Vec::new();
    match &client.call {
        Some(call) => {
            facts.push((words::waits_for(), call.label.to_string()));
            facts.push((words::last_asked(), server_name(call.asked)));
            facts.push((words::tries(), call.tries.to_string()));
        }
        None => facts.push((words::waits_for(), words::nothing().text(locale))),
    }
    if client.queued > 0 {
        facts.push((words::queued(), client.queued.to_string()));
    }
    let believed_leader = details.known_leader.map_or_else(|| "—".to_owned(), server_name);
    facts.push((words::believed_leader(), believed_leader));

    let title = story::client(client.id).text(locale);
    let client_kind = if client.is_own {
        ring::own_client()
    } else {
        ring::automatic_client()
    };
    let heading = html! { <>{ &title }<span class="way-of">{ " · " }{ client_kind.text(locale) }</span></> };
    html! {
        <section class="panel details client-details" aria-label={title}>
            { super::heading(props, heading, Html::default()) }
            <dl>
                { for facts.into_iter().map(|(name, value)| html! {
                    <div><dt>{ name.text(locale) }</dt><dd>{ value }</dd></div>
                }) }
            </dl>
            <h3>{ words::history().text(locale) }</h3>
            if details.history.is_empty() {
                <p class="hint">{ words::no_history().text(locale) }</p>
            }
            <ol class="scroller" tabindex="0" role="list" aria-label={words::history().text(locale)}>
                { for details.history.iter().map(|line| super::event_item(line, &props.ui)) }
            </ol>
        </section>
    }
}
