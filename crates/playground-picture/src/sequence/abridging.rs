//! Shortens a long sequence diagram. An example's captions divide the diagram into *parts*, each of which leads up to
//! one caption. A long part keeps its beginning and its end, and its middle is replaced by a *fold*: one line that says
//! how much was skipped.

use std::ops::Range;

use playground_model::sequence::{Fold, Item};
use playground_text::sequence as words;

/// A part with more rows than this is shortened.
const ROWS_MAX: usize = 80;
/// How many rows can stay on either side of the fold.
const ROWS_KEPT: Range<usize> = 15..30;

/// Shortens each long part. `caption_steps` has the simulation step of each caption, in order.
pub(super) fn abridged(items: &[Item], caption_steps: &[u64]) -> Vec<Item> {
    let part_of = |item: &Item| caption_steps.partition_point(|&step| step < item.at().step);
    let parts = items.chunk_by(|one, next| part_of(one) == part_of(next));
    parts.flat_map(abridged_part).collect()
}

fn abridged_part(items: &[Item]) -> Vec<Item> {
    // The index of the item in each row. Some items only restyle a lifeline, and take up no row.
    let rows: Vec<usize> = (0..items.len()).filter(|&index| items[index].has_row()).collect();
    if rows.len() <= ROWS_MAX {
        return items.to_vec();
    }

    // A cut in the longest pause is the least likely to separate a request from its reply.
    let pause_before = |&row: &usize| items[rows[row]].at().us.saturating_sub(items[rows[row - 1]].at().us);
    let first_folded_row = ROWS_KEPT.max_by_key(pause_before).unwrap_or(ROWS_KEPT.start);
    let possible_ends = ROWS_KEPT.map(|kept| rows.len() - kept);
    let row_after_fold = possible_ends.max_by_key(pause_before).unwrap_or(first_folded_row);

    let start = rows[first_folded_row];
    let end = rows[row_after_fold];
    let fold = Fold {
        text: words::skipped((row_after_fold - first_folded_row) as u64),
        has_retries: false,
        until: items[end].at(),
    };
    [&items[..start], &fold.in_place_of(&items[start..end]), &items[end..]].concat()
}
