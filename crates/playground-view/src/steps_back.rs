//! Finds where a leader lowered a follower's nextIndex on the way to each of an example's captions.
//!
//! All the decreases for one follower since the previous stop, or since the last election, are merged into one
//! `StepBack` from the rejected nextIndex to the lowest one.

use std::collections::HashMap;

use playground_model::example::Stop;
use playground_model::table::StepBack;
use raft_core::{EntriesRejection, Instant, Reason};
use raft_sim::{EventKind, Recording, Timeline};

use super::cast::STEPS_MAX;

/// Replays the recording and fills in `steps_back` for each stop within the first `STEPS_MAX` simulation steps. For
/// example, decreases from 11 to 8 and then to 5 become one `StepBack` from 11 to 5.
pub(super) fn add_steps_back(recording: &Recording, stops: &mut [Stop]) {
    let Some(last) = stops.iter().rfind(|stop| stop.step <= STEPS_MAX).map(Stop::moment) else {
        return;
    };
    let mut timeline = Timeline::replay(recording.clone());
    timeline.seek(last);

    // The nextIndex of the latest rejected request, keyed by leader and follower.
    let mut last_rejected = HashMap::new();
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
                if let Some(index) = rejected_index(by) {
                    last_rejected.insert((from, server), index);
                }
            }
            Reason::NextIndexDecreased { to, next_index } => {
                let rejected = last_rejected.get(&(server, to)).copied();
                record_decrease(stop, to.0, rejected, next_index.0);
            }
            _ => {}
        }
    });
}

fn record_decrease(stop: &mut Stop, follower: u64, rejected_index: Option<u64>, next_index: u64) {
    if let Some(known) = stop.steps_back.iter_mut().find(|known| known.server == follower) {
        known.to = known.to.min(next_index);
    } else if let Some(from) = rejected_index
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
fn rejected_index(rejection: EntriesRejection) -> Option<u64> {
    match rejection {
        EntriesRejection::PreviousMissing { previous, .. } | EntriesRejection::PreviousDiffers { previous, .. } => {
            Some(previous.index.0 + 1)
        }
        EntriesRejection::LowerTerm { .. } => None,
    }
}
