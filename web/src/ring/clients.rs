//! The clients, as buttons with accessible names. The clients themselves are drawn on the canvas underneath.

use std::rc::Rc;

use playground_session::layout::{Rect, Ring};
use playground_session::model::{AnswerView, ClientView, Selection};
use playground_session::session::Action;
use playground_text::{Locale, ring, story};
use yew::prelude::*;

use crate::ring::shapes;
use crate::ui::{Ui, dom};

/// How far the hit area extends beyond a client, in ring units.
const HIT_MARGIN: f64 = 2.0;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    pub(crate) clients: Rc<[ClientView]>,
    pub(crate) selection: Selection,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { ring, clients, ui, .. } = props;
    if clients.is_empty() {
        return Html::default();
    }
    html! {
        <svg
            class="clients"
            viewBox={shapes::view_box(ring.frame)}
            role="group"
            aria-label={ring::clients().text(ui.locale)}
        >
            { for clients.iter().filter_map(|client| Some(client_button(client, ring.client(client.id)?, props))) }
        </svg>
    }
}

fn client_button(client: &ClientView, area: Rect, props: &Props) -> Html {
    let id = client.id;
    let locale = props.ui.locale;
    let selection = Selection::Client(id);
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
        if matches!(event.key().as_str(), "Enter" | " ") && !dom::is_in_clicked_figure(&event) {
            dom::consume(&event);
            ui.send(Action::Select(selection));
        }
    });
    let name = accessible_name(client, locale);
    html! {
        <g
            key={id}
            {class}
            role="button"
            tabindex="0"
            aria-label={name}
            aria-pressed={if is_selected { "true" } else { "false" }}
            onclick={on_click}
            onkeydown={on_key}
        >
            { shapes::hit_area(area.grown(HIT_MARGIN)) }
        </g>
    }
}

/// A client's request or answer: `x=3 …` while it waits, then `✓ x=3` after a write or `x → 3` after a read.
fn status_line(client: &ClientView, locale: Locale) -> String {
    match (&client.call, &client.answer) {
        (Some(call), _) => format!("{} …", call.label),
        (None, Some(AnswerView::Written(label))) => format!("✓ {label}"),
        (None, Some(AnswerView::NotWritten(label))) => format!("✗ {label}"),
        (
            None,
            Some(AnswerView::Value {
                key,
                value: Some(value),
            }),
        ) => format!("{key} → {value}"),
        (None, Some(AnswerView::Value { key, value: None })) => story::no_value(key).text(locale),
        (None, Some(AnswerView::Unknown(label) | AnswerView::Unread(label))) => format!("? {label}"),
        (None, None) => String::new(),
    }
}

/// A client's full description, for screen readers.
fn accessible_name(client: &ClientView, locale: Locale) -> String {
    let status_line = status_line(client, locale);
    let owner = if client.is_own {
        ring::own_client()
    } else {
        ring::automatic_client()
    };
    let status = match (&client.call, &client.answer) {
        (Some(_), _) => Some(ring::waits_for(&status_line)),
        (None, Some(outcome @ (AnswerView::Unknown(_) | AnswerView::Unread(_)))) => Some(ring::gave_up(outcome.text())),
        (None, Some(_)) => Some(ring::last_answer(&status_line)),
        (None, None) => None,
    };
    let facts = [story::client(client.id), owner].into_iter().chain(status);
    facts
        .map(|fact| fact.text(locale))
        .collect::<Vec<_>>()
        .join(locale.lang.comma())
}
