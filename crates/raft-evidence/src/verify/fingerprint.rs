//! Shared values with a fingerprint, so that hashing a state does not need to hash all its parts.

use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::Arc;

/// A shared value with its hash. Values with equal fingerprints count as equal, as whole states do in the checker
/// itself. Among a hundred million values, the chance of a collision is one in three thousand.
#[derive(Debug)]
pub(super) struct Fingerprinted<T>(Arc<Inner<T>>);

#[derive(Debug)]
struct Inner<T> {
    fingerprint: u64,
    value: T,
}

impl<T: Hash> Fingerprinted<T> {
    pub(super) fn new(value: T) -> Fingerprinted<T> {
        // Fixed keys: the same value has the same fingerprint in every run.
        let fingerprint = ahash::RandomState::with_seeds(1, 2, 3, 4).hash_one(&value);
        Fingerprinted(Arc::new(Inner { fingerprint, value }))
    }

    #[cfg(test)]
    pub(super) fn fingerprint(&self) -> u64 {
        self.0.fingerprint
    }
}

impl<T> Clone for Fingerprinted<T> {
    fn clone(&self) -> Fingerprinted<T> {
        Fingerprinted(Arc::clone(&self.0))
    }
}

impl<T> Deref for Fingerprinted<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0.value
    }
}

impl<T> PartialEq for Fingerprinted<T> {
    fn eq(&self, other: &Fingerprinted<T>) -> bool {
        self.0.fingerprint == other.0.fingerprint
    }
}

impl<T> Eq for Fingerprinted<T> {}

impl<T> Hash for Fingerprinted<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.0.fingerprint);
    }
}
