//! A log entry's details: which servers have it, and whether it is committed.

use playground_session::model::Selection;
use playground_session::model::details::EntryDetails;
use playground_session::palette::term_class;
use playground_session::session::Action;
use playground_text::{Text, controls, logs, story, write};
use yew::prelude::*;

use super::{Props, link_button, why_button};
use crate::ui::Ui;

pub(super) fn view(details: &EntryDetails, props: &Props) -> Html {
    let ui = &props.ui;
    let locale = ui.locale;
    let title = logs::heading(details.index, details.term).text(locale);
    let heading = html! { <>{ &title }{ " " }<b class="label-of">{ details.label.to_string() }</b></> };
    let [previous, next] = details.neighbours;
    let arrows = html! {
        <>
            { arrow(&logs::previous_entry(), "‹", previous, ui) }
            { arrow(&logs::next_entry(), "›", next, ui) }
        </>
    };
    html! {
        <section class={classes!("panel", "details", "entry-details", term_class(details.term))} aria-label={title}>
            { super::heading(props, heading, arrows) }
            if let Some(purpose) = &details.purpose {
                <p>{ purpose.text(locale) }</p>
            }
            <p>{ details.verdict.text(locale) }</p>
            if let Some(line) = &details.origin {
                <p class="ways">
                    <button class="ask" onclick={ui.click(Action::GoToEvent { event: line.event })}>
                        { controls::clock(line.at_us).text(locale) }{ " " }{ line.what.text(locale) }
                    </button>
                    { why_button(line.event, ui) }
                </p>
            }
            if let Some((client, serial)) = details.write {
                <p class="ways">
                    <span>{ write::written_by(client).text(locale) }</span>
                    { link_button(&write::follow(), Action::Select(Selection::Write { client, serial }), ui) }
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

/// A button that selects a neighboring entry, if there is one.
fn arrow(label: &Text, sign: &'static str, entry: Option<Selection>, ui: &Ui) -> Html {
    let label = label.text(ui.locale);
    let on_click = ui.click(Action::Select(entry.unwrap_or_default()));
    html! {
        <button class="icon" aria-label={label.clone()} title={label} disabled={entry.is_none()} onclick={on_click}>
            { sign }
        </button>
    }
}
