//! A server: its role diagram, its state, and the button that opens its menu.

use playground_session::model::details::{Field, FieldName, FieldSection, ServerDetails};
use playground_session::model::{Role, Sign};
use playground_session::session::Action;
use playground_text::{Locale, controls, logs, ring, server as words, story};
use yew::prelude::*;

use super::Props;
use crate::menus::menu;
use crate::ring::legend;
use crate::ui::{dom, role_diagram};

/// The number of sections from the paper's figure 2 that all servers have. They come first.
const COMMON_SECTIONS: usize = 2;

pub(super) fn view(details: &ServerDetails, props: &Props) -> Html {
    let ui = &props.ui;
    let locale = ui.locale;
    let name = story::server(details.id).text(locale);
    let term = logs::term(details.term).text(locale);
    let heading = html! { <><b>{ &name }</b>{ " " }{ details.title.text(locale) }{ " · " }{ term }</> };
    let on_menu = |event: MouseEvent| {
        if let Some(button) = dom::closest(&event, "button") {
            menu::open(&button, None);
        }
    };
    let menu_button = html! {
        <button
            class="opens-menu"
            aria-haspopup="menu"
            aria-keyshortcuts="M"
            title={words::actions_for(details.id).text(locale)}
            onclick={on_menu}
        >
            { words::actions().text(locale) }{ " …" }
        </button>
    };

    // Each insertion goes before the previous one, so the order is votes, state machine, followers.
    let mut sections: Vec<Html> = details
        .sections
        .iter()
        .map(|fields| field_section(fields, locale))
        .collect();
    if !details.peers.is_empty() {
        sections.insert(COMMON_SECTIONS, followers_section(details, locale));
    }
    if !details.state.is_empty() {
        sections.insert(COMMON_SECTIONS, state_machine_section(details, locale));
    }
    if !details.votes.is_empty() {
        sections.insert(COMMON_SECTIONS, votes_section(details, props));
    }

    html! {
        <section class="panel details server-details" aria-label={name}>
            { super::heading(props, heading, menu_button) }
            { role_diagram::view(&details.diagram, ui) }
            <div class="sections">{ for sections }</div>
        </section>
    }
}

fn field_section(section: &FieldSection, locale: Locale) -> Html {
    html! {
        <details open={section.is_open}>
            <summary>{ section.name.text(locale) }</summary>
            <dl>{ for section.fields.iter().map(|field| field_row(field, locale)) }</dl>
        </details>
    }
}

fn field_row(field: &Field, locale: Locale) -> Html {
    let name = match &field.name {
        FieldName::Paper(name) => html! { <code>{ *name }</code> },
        FieldName::Words(name) => html! { name.text(locale) },
    };
    html! {
        <div>
            <dt>{ name }</dt>
            { for field.values.iter().map(|value| html! { <dd>{ value.text(locale) }</dd> }) }
        </div>
    }
}

/// A candidate's votes, each with a button that explains the vote.
fn votes_section(details: &ServerDetails, props: &Props) -> Html {
    let candidate = details.id;
    let locale = props.ui.locale;
    let heading = match details.role {
        Role::PreCandidate => words::pre_votes(),
        _ => words::votes(),
    };
    let votes = details.votes.iter().map(|mark| {
        let voter = mark.from;
        let vote = mark.words(details.role).text(locale);
        let ask = controls::why().text(locale);
        let on_click = props.ui.click(Action::SelectVote { candidate, voter });
        html! {
            <li key={voter}>
                { legend::picture(Sign::Vote(mark.state), locale) }
                { &vote }
                <button class="ask" aria-label={format!("{vote}: {ask}")} onclick={on_click}>{ ask }</button>
            </li>
        }
    });
    html! {
        <details open=true>
            <summary>{ heading.text(locale) }</summary>
            <ul class="votes" role="list">{ for votes }</ul>
        </details>
    }
}

/// The whole state machine; the log table shows only a part.
fn state_machine_section(details: &ServerDetails, locale: Locale) -> Html {
    html! {
        <details open=true>
            <summary>{ words::state_machine().text(locale) }</summary>
            <dl>
                { for details.state.iter().map(|(key, value)| html! {
                    <div><dt><code>{ key }</code></dt><dd>{ value }</dd></div>
                }) }
            </dl>
        </details>
    }
}

/// What a leader knows about each follower's log.
fn followers_section(details: &ServerDetails, locale: Locale) -> Html {
    html! {
        <details open=true>
            <summary>{ words::on_leaders().text(locale) }</summary>
            <table>
                <thead><tr>
                    <th scope="col">{ ring::follower().text(locale) }</th>
                    <th scope="col"><code>{ "nextIndex" }</code></th>
                    <th scope="col"><code>{ "matchIndex" }</code></th>
                    <th scope="col">{ words::follower_state().text(locale) }</th>
                </tr></thead>
                <tbody>{ for details.peers.iter().map(|peer| html! {
                    <tr>
                        <th scope="row">{ story::server(peer.server).text(locale) }</th>
                        <td>{ peer.next_index }</td>
                        <td>{ peer.match_index }</td>
                        <td>{ peer.state.text(locale) }</td>
                    </tr>
                }) }</tbody>
            </table>
        </details>
    }
}
