//! A log entry's details: which servers have it, and whether it is committed.

use playground_text::{controls, logs, story, write};
use raft_playground::model::Selection;
use raft_playground::model::details::EntryDetails;
use raft_playground::palette::term_class;
use raft_playground::session::Action;
use yew::prelude::*;

use super::Props;

pub(super) fn view(details: &EntryDetails, props: &Props) -> Html {
    let locale = props.ui.locale;
    let EntryDetails { index, term, .. } = *details;
    let [previous, next] = details.neighbours;
    let select = |entry: Option<Selection>| props.ui.click(Action::Select(entry.unwrap_or_default()));
    let icon = |label: String, sign: &'static str, enabled: bool, on_click| {
        html! { <button class="icon" aria-label={label.clone()} title={label} disabled={!enabled} onclick={on_click}>{ sign }</button> }
    };
    html! {
        <section class={classes!("panel", "details", "entry-details", term_class(term))} aria-label={logs::heading(index, term).text(locale)}>
            { super::heading(props,
                html! { <>{ logs::heading(index, term).text(locale) }{ " " }<b class="label-of">{ details.label.to_string() }</b></> },
                html! {
                    <>
                        { icon(logs::previous_entry().text(locale), "‹", previous.is_some(), select(previous)) }
                        { icon(logs::next_entry().text(locale), "›", next.is_some(), select(next)) }
                    </>
                }) }
            if let Some(purpose) = &details.purpose { <p>{ purpose.text(locale) }</p> }
            <p>{ details.verdict.text(locale) }</p>
            if let Some(line) = &details.origin {
                <p class="ways">
                    <button class="ask" onclick={props.ui.click(Action::GoToEvent { event: line.event })}>
                        { controls::clock(line.at_us).text(locale) }{ " " }{ line.what.text(locale) }
                    </button>
                    <button class="ask" onclick={props.ui.click(Action::Select(Selection::Event(line.event)))}>{ controls::why().text(locale) }</button>
                </p>
            }
            if let Some((client, serial)) = details.write {
                <p class="ways">
                    <span>{ write::written_by(client).text(locale) }</span>
                    <button class="ask" onclick={props.ui.click(Action::Select(Selection::Write { client, serial }))}>{ write::follow().text(locale) }</button>
                </p>
            }
            <h3>{ logs::copies().text(locale) }</h3>
            <dl>
                { for details.replicas.iter().map(|(id, status)| html! {
                    <div key={*id}><dt>{ story::server(*id).text(locale) }</dt><dd>{ status.text(locale) }</dd></div>
                }) }
            </dl>
        </section>
    }
}
