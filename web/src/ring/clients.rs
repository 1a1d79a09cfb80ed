//! The clients, in the corners around the ring, each with its pending request or its last answer.

use std::rc::Rc;

use playground_text::{Lang, ring, story};
use raft_playground::collect::Collect;
use raft_playground::layout::{Point, RING_WIDTH, client_center, shortened, tenths};
use raft_playground::model::{AnswerView, ClientView, Selection};
use raft_playground::session::Action;
use yew::prelude::*;

use crate::ring::view_box;
use crate::ui::{Ui, dom};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) clients: Rc<[ClientView]>,
    pub(crate) selection: Selection,
    pub(crate) ui: Ui,
}

/// With more clients than this, there is no space for the lines below them.
const CLIENTS_WITH_LINE_MAX: usize = 2;
/// Longer lines are shortened, so that they do not overlap the text beside the servers.
const LINE_EMS_MAX: f64 = 8.0;

pub(crate) fn view(props: &Props) -> Html {
    let Props { clients, ui, .. } = props;
    if clients.is_empty() {
        return Html::default();
    }
    html! {
        <svg class="clients" viewBox={view_box()} role="group" aria-label={ring::clients().text(ui.lang)}>
            { for clients.iter().map(|client| item(client, props)) }
        </svg>
    }
}

fn item(client: &ClientView, props: &Props) -> Html {
    let (id, lang) = (client.id, props.ui.lang);
    let selection = Selection::Client(id);
    let Point { x, y } = client_center(id);
    let on_right = x > RING_WIDTH / 2.0;
    let is_selected = props.selection == selection;
    let class = classes!(
        "client",
        client.is_own.then_some("own"),
        client.call.is_some().then_some("waits"),
        is_selected.then_some("selected")
    );
    let on_click = props.ui.click(Action::Select(selection));
    let ui = props.ui.clone();
    let on_key = Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            dom::consume(&event);
            ui.send(Action::Select(selection));
        }
    });
    let name = name(client, lang);
    html! {
        <g key={id} {class} transform={format!("translate({} {})", tenths(x), tenths(y))} role="button" tabindex="0"
            aria-label={name} aria-pressed={if is_selected { "true" } else { "false" }} onclick={on_click} onkeydown={on_key}>
            <rect class="hit" x="-28" y="-28" width="56" height="56" />
            <rect class="box" x="-17" y="-13" width="34" height="26" rx="7" />
            <text class={classes!("name", (id > 9).then_some("long"))} dy="0.36em">{ format!("C{id}") }</text>
            if props.clients.len() <= CLIENTS_WITH_LINE_MAX {
                <text class={classes!("line", if on_right { "at-end" } else { "at-start" })} x={if on_right { "17" } else { "-17" }} y="21" dy="1em">
                    { shortened(&line(client), LINE_EMS_MAX).into_owned() }
                </text>
            }
        </g>
    }
}

/// The line below a client: `x=3 …` while it waits, then `✓ x=3` after a write or `x → 3` after a read.
fn line(client: &ClientView) -> String {
    match (&client.call, &client.answer) {
        (Some(call), _) => [&*call.label, " …"].concat(),
        (None, Some(AnswerView::Written(label))) => ["✓ ", label].concat(),
        (None, Some(AnswerView::NotWritten(label))) => ["✗ ", label].concat(),
        (None, Some(AnswerView::Value { key, value })) => [key, " → ", value.as_deref().unwrap_or("∅")].concat(),
        (None, None) => String::new(),
    }
}

/// Everything about a client, for screen readers.
fn name(client: &ClientView, lang: Lang) -> String {
    let line = line(client);
    let whose = if client.is_own {
        ring::own_client()
    } else {
        ring::automatic_client()
    };
    let what = match (&client.call, &client.answer) {
        (Some(_), _) => Some(ring::waits_for(&line)),
        (None, Some(_)) => Some(ring::last_answer(&line)),
        (None, None) => None,
    };
    let facts = [story::client(client.id), whose].into_iter().chain(what);
    facts.map(|fact| fact.text(lang)).collect_vec().join(lang.comma())
}
