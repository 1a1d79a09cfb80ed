//! A server: its role diagram, its state, and the button that opens its menu.

use playground_text::{Lang, controls, logs, ring, server as words, story as names};
use raft_playground::model::Sign;
use raft_playground::model::details::{Field, FieldName, FieldSection, ServerDetails};
use raft_playground::session::Action;
use yew::prelude::*;

use super::Props;
use crate::guide::role_diagram;
use crate::menus::menu;
use crate::ring::legend;
use crate::ui::dom;

pub(super) fn view(details: &ServerDetails, props: &Props) -> Html {
    let ui = &props.ui;
    let lang = ui.lang;
    let name = names::server(details.id).text(lang);
    let on_menu = |event: MouseEvent| {
        if let Some(button) = dom::closest(&event, "button") {
            menu::open(&button, None);
        }
    };
    let mut sections: Vec<Html> = details.sections.iter().map(|fields| section(fields, lang)).collect();
    if !details.peers.is_empty() {
        // Insert after the sections from figure 2 that all servers have.
        sections.insert(2, peers(details, lang));
    }
    if !details.state.is_empty() {
        sections.insert(2, state(details, lang));
    }
    if !details.votes.is_empty() {
        sections.insert(2, votes(details, props));
    }
    html! {
        <section class="panel details server-details" aria-label={name.clone()}>
            { super::heading(props,
                html! { <><b>{ name }</b>{ " " }{ details.title.text(lang) }{ " · " }{ logs::term(details.term).text(lang) }</> },
                html! {
                    <button class="opens-menu" aria-haspopup="menu" aria-keyshortcuts="M" title={words::actions_for(details.id).text(lang)}
                        onclick={on_menu}>{ words::actions().text(lang) }{ " …" }</button>
                }) }
            { role_diagram::view(&details.diagram, ui) }
            <div class="sections">{ for sections }</div>
        </section>
    }
}

fn section(section: &FieldSection, lang: Lang) -> Html {
    html! {
        <details open={section.is_open}>
            <summary>{ section.name.text(lang) }</summary>
            <dl>{ for section.fields.iter().map(|field| self::field(field, lang)) }</dl>
        </details>
    }
}

fn field(field: &Field, lang: Lang) -> Html {
    let name = match &field.name {
        FieldName::Paper(name) => html! { <code>{ *name }</code> },
        FieldName::Words(name) => html! { name.text(lang) },
    };
    html! {
        <div>
            <dt>{ name }</dt>
            { for field.values.iter().map(|value| html! { <dd>{ value.text(lang) }</dd> }) }
        </div>
    }
}

/// A candidate's votes, each with a button that explains the vote.
fn votes(details: &ServerDetails, props: &Props) -> Html {
    let (candidate, lang) = (details.id, props.ui.lang);
    html! {
        <details open=true>
            <summary>{ words::votes().text(lang) }</summary>
            <ul class="votes" role="list">{ for details.votes.iter().map(|mark| {
                let voter = mark.from;
                let words = mark.words().text(lang);
                let ask = controls::why().text(lang);
                let on_click = props.ui.click(Action::SelectVote { candidate, voter });
                html! {
                    <li key={voter}>
                        { legend::picture(Sign::Vote(mark.state), lang) }
                        { &words }
                        <button class="ask" aria-label={format!("{words}: {ask}")} onclick={on_click}>{ ask }</button>
                    </li>
                }
            }) }</ul>
        </details>
    }
}

/// The whole state machine; the log table shows only a part.
fn state(details: &ServerDetails, lang: Lang) -> Html {
    html! {
        <details open=true>
            <summary>{ words::state_machine().text(lang) }</summary>
            <dl>{ for details.state.iter().map(|(key, value)| html! { <div><dt><code>{ key }</code></dt><dd>{ value }</dd></div> }) }</dl>
        </details>
    }
}

fn peers(details: &ServerDetails, lang: Lang) -> Html {
    html! {
        <details open=true>
            <summary>{ words::on_leaders().text(lang) }</summary>
            <table>
                <thead><tr>
                    <th scope="col">{ ring::follower().text(lang) }</th>
                    <th scope="col"><code>{ "nextIndex" }</code></th>
                    <th scope="col"><code>{ "matchIndex" }</code></th>
                    <th scope="col">{ words::follower_state().text(lang) }</th>
                </tr></thead>
                <tbody>{ for details.peers.iter().map(|peer| html! {
                    <tr>
                        <th scope="row">{ names::server(peer.server).text(lang) }</th>
                        <td>{ peer.next_index }</td>
                        <td>{ peer.match_index }</td>
                        <td>{ peer.state.text(lang) }</td>
                    </tr>
                }) }</tbody>
            </table>
        </details>
    }
}
