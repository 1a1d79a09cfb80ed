//! Shortens a long part of a story to its beginning and its end. A part is what leads up to one caption.

use std::ops::Range;

use playground_text::sequence as words;

use crate::model::sequence::{Fold, Item};

/// A part with more items than this is shortened.
const ITEMS_MAX: usize = 80;
/// How many items can stay on either side of the fold.
const KEPT: Range<usize> = 15..30;

/// `steps` are those of the captions, in order.
pub(super) fn abridged(items: &[Item], steps: &[u64]) -> Vec<Item> {
    let part_of = |item: &Item| steps.partition_point(|&step| step < item.at().step);
    let parts = items.chunk_by(|one, next| part_of(one) == part_of(next));
    parts.flat_map(abridged_part).collect()
}

fn abridged_part(items: &[Item]) -> Vec<Item> {
    let shown: Vec<usize> = (0..items.len()).filter(|&index| items[index].has_row()).collect();
    if shown.len() <= ITEMS_MAX {
        return items.to_vec();
    }
    // A cut in the longest pause is the least likely to separate a request from its reply.
    let pause_before = |&nth: &usize| items[shown[nth]].at().us.saturating_sub(items[shown[nth - 1]].at().us);
    let first = KEPT.max_by_key(pause_before).unwrap_or(KEPT.start);
    let ends = KEPT.map(|kept| shown.len() - kept);
    let last = ends.max_by_key(pause_before).unwrap_or(first);
    let start = shown[first];
    let end = shown[last];
    let fold = Fold {
        text: words::skipped((last - first) as u64),
        has_retries: false,
        until: items[end].at(),
    };
    [&items[..start], &fold.in_place_of(&items[start..end]), &items[end..]].concat()
}
