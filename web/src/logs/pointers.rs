//! The named pointers below a row's cells. They match the look of `picture/table/pointers.rs`.

use playground_text::{Locale, logs};
use raft_playground::model::table::Pointer;
use yew::prelude::*;

/// What is below one cell: a pointer, or a part of the way that one has stepped back. Screen readers get the same facts
/// from the row's heading.
pub(super) fn view(pointers: &[Pointer], index: u64, locale: Locale) -> Option<Html> {
    let touches = |pointer: &&Pointer| (pointer.index..=pointer.from.unwrap_or(pointer.index)).contains(&index);
    let pointer = pointers.iter().find(touches)?;
    let way = pointer.from.map(|from| {
        classes!(
            "way-back",
            (index == from).then_some("from"),
            (index == pointer.index).then_some("to")
        )
    });
    let class = classes!("index-pointer", pointer.has_name_on_left().then_some("named-left"));
    Some(html! {
        <>
            if let Some(class) = way { <span {class} /> }
            if Some(index) == pointer.from {
                <span class="way-start" aria-hidden="true">{ logs::first_next_index().text(locale) }</span>
            }
            if index == pointer.index { <span {class} aria-hidden="true">{ pointer.name().text(locale) }</span> }
        </>
    })
}

/// The line below the table's first `columns` indexes, which are committed.
pub(super) fn commit_span(columns: usize, locale: Locale) -> Html {
    html! {
        <tfoot aria-hidden="true">
            <tr>
                <td colspan="2"></td>
                if columns > 0 {
                    <td class="commit-span" colspan={columns.to_string()}>
                        <span>{ logs::committed_entries().text(locale) }</span>
                    </td>
                }
            </tr>
        </tfoot>
    }
}
