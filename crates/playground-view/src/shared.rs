//! Reuses the unchanged parts of the previous scene, so that the page can skip drawing them.

use std::rc::Rc;

/// Returns the old slice if the new one is equal to it, and the new one otherwise.
pub fn shared<T: PartialEq>(old: &Rc<[T]>, new: Vec<T>) -> Rc<[T]> {
    if **old == *new { old.clone() } else { new.into() }
}

/// Like [`shared`], but for an optional value.
pub fn shared_rc<T: PartialEq>(old: Option<&Rc<T>>, new: Option<T>) -> Option<Rc<T>> {
    let new = new?;
    Some(old.filter(|old| ***old == new).cloned().unwrap_or_else(|| Rc::new(new)))
}

pub(crate) fn shared_str(old: &Rc<str>, new: &str) -> Rc<str> {
    if **old == *new { old.clone() } else { new.into() }
}

/// Like [`shared`], but there may be no old slice.
pub(super) fn shared_or_new<T: PartialEq>(old: Option<&Rc<[T]>>, new: Vec<T>) -> Rc<[T]> {
    match old {
        Some(old) => shared(old, new),
        None => new.into(),
    }
}
