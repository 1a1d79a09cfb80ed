//! The few entries that a caption is about, one row each: for windows in which the logs have no place beside it.

use std::rc::Rc;

use playground_text::{Lang, logs as words, story};
use raft_playground::model::{LogEntry, LogRow};
use raft_playground::palette::term_class;
use yew::prelude::*;

/// So many of the last entries are shown if none is meant.
const LAST: u64 = 3;

pub(crate) fn view(logs: &Rc<[LogRow]>, meant: &[u64], lang: Lang) -> Option<Html> {
    let last = logs.iter().map(LogRow::last_index).max().unwrap_or_default();
    let latest: Vec<u64> = (last.saturating_sub(LAST) + 1..=last).collect();
    let indices = if meant.is_empty() { &latest } else { meant };
    let table = html! {
        <table class="few-entries">
            <thead><tr><td></td>{ for logs.iter().map(|row| html! { <th scope="col">{ story::server(row.server).text(lang) }</th> }) }</tr></thead>
            <tbody>
                { for indices.iter().map(|&index| line(logs, index, !meant.is_empty(), lang)) }
            </tbody>
        </table>
    };
    (last > 0).then_some(table)
}

/// The entries at one index. There is little room, so a term that all of them have stands once, beside the index.
fn line(logs: &[LogRow], index: u64, is_lit: bool, lang: Lang) -> Html {
    let mut terms = logs.iter().filter_map(|row| Some(entry_at(row, index)?.term));
    let common = terms.next().filter(|&first| terms.all(|term| term == first));
    html! {
        <tr class={is_lit.then_some("lit")} data-index={index.to_string()}>
            <th scope="row">{ index }if let Some(term) = common { { " " }<small class="of-term">{ term }</small> }</th>
            { for logs.iter().map(|row| html! { <td>{ entry(row, index, common.is_none(), lang) }</td> }) }
        </tr>
    }
}

fn entry_at(row: &LogRow, index: u64) -> Option<LogEntry> {
    row.entries.get(index.checked_sub(row.first_index)? as usize)
}

fn entry(row: &LogRow, index: u64, has_term: bool, lang: Lang) -> Option<Html> {
    let entry = entry_at(row, index)?;
    let (state, class) = match entry.committed {
        true => (words::committed(), "committed"),
        false => (words::uncommitted(), "uncommitted"),
    };
    let title = words::entry_facts(index, row.entries.name(index), entry.term, state).text(lang);
    Some(html! {
        <span class={classes!("entry", term_class(entry.term), class)} role="img" aria-label={title.clone()} {title}>
            { super::label(&entry.label, lang) }if has_term { <small class="of-term">{ entry.term }</small> }
        </span>
    })
}
