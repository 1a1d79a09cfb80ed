//! The arithmetic of majorities.

pub(crate) fn is_majority(count: usize, voter_count: usize) -> bool {
    count * 2 > voter_count
}
