//! Deserializes stable storage, and checks that its snapshot and its log fit together.

use alloc::sync::Arc;
use core::fmt;

use serde::de::Deserialize;

use super::{HardState, Stable};
use crate::{Log, Position, Snapshot};

/// The encoding of stable storage, before checking that the snapshot and the log are consistent.
#[derive(serde::Deserialize)]
#[serde(rename = "Stable", bound = "C: Clone + Deserialize<'de>")]
pub(crate) struct StableParts<C> {
    hard_state: HardState,
    snapshot: Arc<Snapshot>,
    log: Log<C>,
}

impl<C> TryFrom<StableParts<C>> for Stable<C> {
    type Error = SnapshotOutsideLog;

    fn try_from(parts: StableParts<C>) -> Result<Self, Self::Error> {
        let StableParts {
            hard_state,
            snapshot,
            log,
        } = parts;
        // A node continues after its snapshot, so the log must contain the snapshot's last entry, or have it as its
        // base.
        if log.position_at(snapshot.last.index) != Some(snapshot.last) {
            return Err(SnapshotOutsideLog {
                snapshot: snapshot.last,
                base: log.base(),
                last: log.last_position(),
            });
        }
        Ok(Stable {
            hard_state,
            snapshot,
            log,
        })
    }
}

/// The error for stored state whose log neither contains the snapshot's last entry nor begins right after it.
pub(crate) struct SnapshotOutsideLog {
    snapshot: Position,
    base: Position,
    last: Position,
}

impl fmt::Display for SnapshotOutsideLog {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let SnapshotOutsideLog { snapshot, base, last } = self;
        write!(
            f,
            "the snapshot ends with entry {} of term {}, which is not in the log; \
             the log begins after entry {} and ends with entry {}",
            snapshot.index, snapshot.term, base.index, last.index
        )
    }
}
