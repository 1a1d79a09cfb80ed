//! The key below a figure's log table, if there is no ring whose key explains the entries.

use std::rc::Rc;

use playground_session::model::{Layer, Layers, LogRow};
use playground_session::palette::term_class;
use playground_text::{Locale, picture};
use yew::prelude::*;

pub(crate) fn view((rows, layers, locale): &(Rc<[LogRow]>, Layers, Locale)) -> Html {
    let has_commits = layers.has(Layer::Commits);
    let has_conflict = layers.has(Layer::Details) && rows.iter().any(|row| !row.differing.is_empty());
    let items = [
        (
            has_commits && rows.iter().any(LogRow::has_committed),
            "solid",
            picture::key_committed(),
        ),
        (
            has_commits && rows.iter().any(LogRow::has_uncommitted),
            "dashed",
            picture::key_uncommitted(),
        ),
        (has_conflict, "flagged", picture::key_differs()),
        (
            layers.has(Layer::Details) && rows.iter().any(LogRow::has_unsaved),
            "dotted",
            picture::key_not_durable(),
        ),
        (rows.iter().any(|row| row.crashed), "faint", picture::key_kept()),
    ];
    let shown = items.into_iter().filter(|(is_shown, ..)| *is_shown);
    let term = LogRow::only_term(rows.iter(), *layers);
    // Screen readers get each entry's state from its label.
    html! {
        <ul class={classes!("table-key", term.map_or("of-several-terms", term_class))} aria-hidden="true">
            { for shown.map(|(_, class, meaning)| html! { <li {class}>{ meaning.text(*locale) }</li> }) }
        </ul>
    }
}
