//! The pointers in the log table: labeled triangles below a row's cells, such as the leader's nextIndex for a follower.
//! They match the look of `playground-picture/src/table/pointers.rs`.

use playground_session::model::table::Pointer;
use playground_text::{Locale, logs};
use yew::prelude::*;

/// Draws the marks below the cell at `index`, if any. Screen readers get the same facts from the row's heading.
///
/// A pointer that has moved back leaves a trail. If nextIndex went from 7 (`pointer.from`) to 4 (`pointer.index`),
/// cells 4 to 7 each draw a piece of the trail, cell 7 labels its start, and cell 4 draws the pointer itself.
pub(super) fn view(pointers: &[Pointer], index: u64, locale: Locale) -> Option<Html> {
    let covers_cell = |pointer: &&Pointer| (pointer.index..=pointer.from.unwrap_or(pointer.index)).contains(&index);
    let pointer = pointers.iter().find(covers_cell)?;
    let trail_class = pointer.from.map(|from| {
        classes!(
            "way-back",
            (index == from).then_some("from"),
            (index == pointer.index).then_some("to")
        )
    });
    let pointer_class = classes!("index-pointer", pointer.has_name_on_left().then_some("named-left"));
    Some(html! {
        <>
            if let Some(class) = trail_class { <span {class} /> }
            if Some(index) == pointer.from {
                <span class="way-start" aria-hidden="true">{ logs::first_next_index().text(locale) }</span>
            }
            if index == pointer.index {
                <span class={pointer_class} aria-hidden="true">{ pointer.name().text(locale) }</span>
            }
        </>
    })
}

/// The line below the table's first `columns` indexes, which are committed.
pub(super) fn commit_span(columns: usize, locale: Locale) -> Html {
    html! {
        <tfoot aria-hidden="true">
            <tr>
                // Skips the row heading and the left spacer.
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
