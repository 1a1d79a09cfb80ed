//! Finds where a leader lowered a follower's nextIndex on the way to each of an example's captions.
//!
//! A stop is the moment of a caption. All the decreases for one follower since the previous stop, or since the last
//! election, are merged into one `StepBack` from the rejected nextIndex to the lowest one.

use std::collections::HashMap;

use raft_core::aliases::NextIndexDecreased;
use raft_core::{EntriesRejection, Instant, Reason};
use raft_sim::{EventKind, Recording, Timeline};

use super::cast::STEPS_MAX;
use crate::model::example::Stop;
use crate::model::table::StepBack;

pub(super) fn add_steps_back(recording: &Recording, stops: &mut [Stop]) {
    let Some(last) = stops.iter().rfind(|stop| stop.step <= STEPS_MAX).map(Stop::moment) else {
        return;
    };
    let mut timeline = Timeline::replay(recording.clone());
    timeline.seek(last);

    // By leader and follower: the nextIndex that the follower has refused last.
    let mut refused = HashMap::new();
    let mut cursor = timeline.cursor_before(Instant(0));
    timeline.advance_cursor(&mut cursor, last.at, |_, event| {
        let (EventKind::Because(reason), Some(server)) = (&event.kind, event.server) else {
            return;
        };
        let Some(stop) = stops.iter_mut().find(|stop| event.step <= stop.step) else {
            return;
        };
        match *reason {
            Reason::Elected { .. } => stop.steps_back.clear(),
            Reason::EntriesRejected { from, by } => {
                refused.extend(refused_index(by).map(|index| ((from, server), index)));
            }
            NextIndexDecreased { to, next_index } => {
                let refused_index = refused.get(&(server, to)).copied();
                record_decrease(stop, to.0, refused_index, next_index.0);
            }
            _ => {}
        }
    });
}

fn record_decrease(stop: &mut Stop, follower: u64, refused_index: Option<u64>, next_index: u64) {
    if let Some(known) = stop.steps_back.iter_mut().find(|known| known.server == follower) {
        known.to = known.to.min(next_index);
    } else if let Some(from) = refused_index
        && from > next_index
    {
        stop.steps_back.push(StepBack {
            server: follower,
            from,
            to: next_index,
        });
    }
}

/// The nextIndex of a request that failed the consistency check, which is one past its previous entry.
fn refused_index(rejection: EntriesRejection) -> Option<u64> {
    match rejection {
        EntriesRejection::PreviousMissing { previous, .. } | EntriesRejection::PreviousDiffers { previous, .. } => {
            Some(previous.index.0 + 1)
        }
        EntriesRejection::LowerTerm { .. } => None,
    }
}
