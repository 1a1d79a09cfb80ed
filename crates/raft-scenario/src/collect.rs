//! Collects iterators with little code, for the crates that the page is built from.
//!
//! `Iterator::collect` is tuned for long lists: each call gets its own size estimate, its own allocation and two copies
//! of the iterator's code. The page collects short lists in about 250 places, where a plain loop saves 11 KB.
//!
//! This is the lowest crate that is compiled for size. In `raft-sim`, the compiler would inline `push` into every copy.

use std::rc::Rc;

/// Replaces `Iterator::collect` where speed does not matter.
pub trait Collect: Iterator + Sized {
    /// Like `collect::<Vec<_>>()`.
    fn collect_vec(self) -> Vec<Self::Item> {
        let mut items = Vec::new();
        for item in self {
            items.push(item);
        }
        items
    }

    /// Like `collect::<Rc<[_]>>()`.
    fn collect_rc(self) -> Rc<[Self::Item]> {
        self.collect_vec().into()
    }
}

impl<I: Iterator> Collect for I {}
