//! The few entries that a write's details refer to, one row each, for windows too small to show the logs beside it.

use std::rc::Rc;

use playground_session::model::LogRow;
use playground_session::model::table::write_labels;
use playground_session::palette::term_class;
use playground_text::{Locale, logs as words, story};
use yew::prelude::*;

use super::label::ColumnLabels;

/// How many of the latest entries are shown if none is highlighted.
const LATEST_SHOWN: u64 = 3;
/// With more servers than this, a phone only has room for the terms.
const SERVERS_WITH_VALUES: usize = 6;
/// Enough for ten digits.
const LABEL_EMS_MAX: f64 = 7.0;

/// A table with a column for each server and a row for each index. Returns `None` if all logs are empty.
pub(crate) fn view(logs: &Rc<[LogRow]>, highlighted: &[u64], locale: Locale) -> Option<Html> {
    let last = logs.iter().map(LogRow::last_index).max().unwrap_or_default();
    if last == 0 {
        return None;
    }

    let latest: Vec<u64> = (last.saturating_sub(LATEST_SHOWN) + 1..=last).collect();
    let indices = if highlighted.is_empty() { &latest } else { highlighted };
    // The cells grow with their labels, which therefore stay on one line.
    let has_long_writes = false;
    let labels = ColumnLabels::new(LABEL_EMS_MAX, has_long_writes, write_labels(logs, indices));
    let table = html! {
        <table class={classes!("few-entries", (logs.len() > SERVERS_WITH_VALUES).then_some("crowded"))}>
            <thead>
                <tr>
                    <td></td>
                    { for logs.iter().map(|row| html! {
                        <th scope="col">{ story::server(row.server).text(locale) }</th>
                    }) }
                </tr>
            </thead>
            <tbody>
                { for indices.iter().map(|&index| index_row(logs, &labels, index, !highlighted.is_empty(), locale)) }
            </tbody>
        </table>
    };
    Some(table)
}

/// The entries at one index. To save space, a term they all share is shown once, beside the index.
fn index_row(logs: &[LogRow], labels: &ColumnLabels, index: u64, is_highlighted: bool, locale: Locale) -> Html {
    let mut terms = logs.iter().filter_map(|row| Some(row.entry(index)?.term));
    let shared_term = terms.next().filter(|&first| terms.all(|term| term == first));
    html! {
        <tr class={is_highlighted.then_some("lit")} data-index={index.to_string()}>
            <th scope="row">
                { index }
                if let Some(term) = shared_term { { " " }<small class="of-term">{ term }</small> }
            </th>
            { for logs.iter().map(|row| html! {
                <td>{ entry_view(row, labels, index, shared_term.is_none(), locale) }</td>
            }) }
        </tr>
    }
}

fn entry_view(row: &LogRow, labels: &ColumnLabels, index: u64, shows_term: bool, locale: Locale) -> Option<Html> {
    let entry = row.entry(index)?;
    let (state, class) = if entry.committed {
        (words::committed(), "committed")
    } else {
        (words::uncommitted(), "uncommitted")
    };
    let title = words::entry_facts(index, row.entries.name(index), entry.term, state).text(locale);
    Some(html! {
        <span class={classes!("entry", term_class(entry.term), class)} role="img" aria-label={title.clone()} {title}>
            { labels.view(&entry, locale) }if shows_term { <small class="of-term">{ entry.term }</small> }
        </span>
    })
}
