//! Tests of what a leader knows about a follower: single transitions first, then random events against a model.
//!
//! The leader first *probes* with one request at a time to find where the logs match. After an acknowledgement, it
//! keeps several batches in flight. `record_accepted` returns whether `match_index` rose. `record_rejected` and
//! `record_snapshot_offset` return `false` if they ignore the reply as outdated.

use super::*;
use crate::{Configuration, Position, Term};
use alloc::vec::Vec;
use proptest::prelude::*;

const IN_FLIGHT_MAX: usize = 2;
/// The base of a leader's log that still has all its entries.
const NOTHING_COMPACTED: Index = Index(0);
/// Whether a reply is the follower's first in its heartbeat round.
const FIRST_OF_ROUND: bool = true;
const LATER_IN_ROUND: bool = false;

/// A follower's progress under a new leader whose log ends at `last_index`.
fn probing_after(last_index: u64) -> Progress {
    Progress::new(Index(last_index), Instant(0))
}

#[test]
fn probes_then_sends_without_waiting() {
    let mut progress = probing_after(4);
    assert!(progress.may_send(IN_FLIGHT_MAX));
    progress.record_sent(Index(5));
    assert!(!progress.may_send(IN_FLIGHT_MAX));
    assert_eq!(progress.next_index, Index(5), "a probe does not run ahead");

    assert!(progress.record_accepted(Index(5), NOTHING_COMPACTED));
    progress.record_sent(Index(6));
    progress.record_sent(Index(8));
    assert_eq!(progress.next_index, Index(9));
    assert!(!progress.may_send(IN_FLIGHT_MAX), "the window is full");

    assert!(progress.record_accepted(Index(6), NOTHING_COMPACTED));
    assert!(progress.may_send(IN_FLIGHT_MAX));
    assert!(
        !progress.record_accepted(Index(6), NOTHING_COMPACTED),
        "match_index has not risen"
    );
}

#[test]
fn rejection_keeps_next_index_above_match_index() {
    // The follower rejects the probe after entry 9, and hints that the logs may match at entry 3.
    let mut progress = probing_after(9);
    assert!(progress.record_rejected(Index(9), Index(3)));
    assert_eq!(progress.next_index, Index(4));
    assert!(
        !progress.record_rejected(Index(9), Index(1)),
        "that one was answered before"
    );

    // Once entry 5 is acknowledged, no hint can lower `next_index` below 6.
    progress.record_sent(Index(5));
    progress.record_accepted(Index(5), NOTHING_COMPACTED);
    progress.record_sent(Index(9));
    assert!(!progress.record_rejected(Index(4), Index(0)), "it has matched since");
    assert!(progress.record_rejected(Index(9), Index(2)));
    assert_eq!(progress.next_index, Index(6));
}

#[test]
fn a_rejection_below_match_index_changes_nothing() {
    // The follower acknowledges entry 6 and then rejects a request, so the leader probes with entry 7.
    let mut progress = probing_after(9);
    progress.record_accepted(Index(6), NOTHING_COMPACTED);
    progress.record_sent(Index(7));
    assert!(
        progress.record_rejected(Index(7), Index(0)),
        "it goes back to what was confirmed"
    );
    assert_eq!(progress.next_index, Index(7));
    progress.record_sent(Index(7));

    // A rejection at entry 6 may predate the acknowledgement. The leader ignores it and keeps waiting.
    assert!(!progress.record_rejected(Index(6), Index(0)), "it may be late");
    assert!(!progress.may_send(IN_FLIGHT_MAX), "a heartbeat asks again");
}

fn snapshot_until(index: u64) -> Arc<Snapshot> {
    let last = Position {
        term: Term(2),
        index: Index(index),
    };
    Arc::new(Snapshot {
        last,
        configuration: Configuration::default(),
        data: alloc::vec![0; 30],
    })
}

#[test]
fn snapshot_in_flight_is_not_replaced() {
    let mut progress = probing_after(9);
    assert!(progress.start_snapshot(snapshot_until(7)));
    progress.record_sent(Index(7));
    assert!(progress.record_snapshot_offset(Index(7), 10, LATER_IN_ROUND));
    assert!(!progress.start_snapshot(snapshot_until(8)));
    assert!(matches!(progress.state, ProgressState::Snapshot { offset: 10, .. }));

    // The snapshot has arrived, but the entries after it have been compacted in the meantime, so the newer snapshot
    // is sent next.
    progress.record_accepted(Index(7), Index(8));
    assert!(progress.start_snapshot(snapshot_until(8)));
}

#[test]
fn snapshot_is_sent_chunk_by_chunk() {
    let mut progress = probing_after(9);
    progress.start_snapshot(snapshot_until(7));
    progress.record_sent(Index(7));
    // Only one chunk is in flight, however large the window is.
    assert!(!progress.may_send(9));

    // The follower confirms the first 10 bytes.
    assert!(progress.record_snapshot_offset(Index(7), 10, FIRST_OF_ROUND));
    assert!(
        !progress.record_snapshot_offset(Index(7), 10, FIRST_OF_ROUND),
        "the same answer again"
    );
    assert!(
        !progress.record_snapshot_offset(Index(6), 20, FIRST_OF_ROUND),
        "another snapshot"
    );

    // A late acknowledgement of entry 3 does not end the transfer, because the log is compacted up to entry 6.
    progress.record_accepted(Index(3), Index(6));
    assert!(matches!(progress.state, ProgressState::Snapshot { offset: 10, .. }));
    assert!(
        !progress.record_snapshot_offset(Index(7), 0, LATER_IN_ROUND),
        "a late answer"
    );
    assert!(
        progress.record_snapshot_offset(Index(7), 0, FIRST_OF_ROUND),
        "the follower has restarted"
    );

    // Acknowledging the snapshot's last entry ends the transfer.
    progress.record_accepted(Index(7), Index(6));
    assert_eq!(progress.next_index, Index(8));
    assert!(matches!(progress.state, ProgressState::Replicate { .. }));
}

#[test]
fn snapshot_is_dropped_after_a_late_acknowledgement() {
    let mut progress = probing_after(9);
    progress.start_snapshot(snapshot_until(7));
    // The follower turns out to have entry 5, and the leader's log still has everything after it.
    progress.record_accepted(Index(5), Index(5));
    assert_eq!(progress.next_index, Index(6));
    assert!(matches!(progress.state, ProgressState::Replicate { .. }));
}

#[test]
fn rejection_always_decreases_next_index() {
    let mut progress = probing_after(9);
    assert!(
        progress.record_rejected(Index(9), Index(9)),
        "a hint that leads nowhere"
    );
    assert_eq!(progress.next_index, Index(9));
}

/// An event that changes a follower's progress.
#[derive(Clone, Copy, Debug)]
enum Event {
    /// This many entries are sent.
    Sent(u64),
    /// The follower acknowledges the entries up to this index.
    Accepted(u64),
    /// The follower rejects the entries after `previous`. The logs may match up to `common`.
    Rejected { previous: u64, common: u64 },
}

fn event() -> impl Strategy<Value = Event> {
    prop_oneof![
        (0u64..4).prop_map(Event::Sent),
        (0u64..20).prop_map(Event::Accepted),
        (0u64..20, 0u64..20).prop_map(|(previous, common)| Event::Rejected { previous, common }),
    ]
}

/// A naive reference model that recomputes everything from all the events so far.
#[derive(Debug, PartialEq, Eq)]
struct Model {
    match_index: u64,
    next_index: u64,
    /// The last index of each batch in flight; `None` while the follower is being probed.
    in_flight: Option<Vec<u64>>,
    /// Whether a probe is in flight.
    awaits_probe_reply: bool,
}

impl Model {
    fn replay(initial_next_index: u64, history: &[Event]) -> Model {
        let mut model = Model {
            match_index: 0,
            next_index: initial_next_index,
            in_flight: None,
            awaits_probe_reply: false,
        };
        for &event in history {
            match event {
                Event::Sent(count) => model.send(count),
                Event::Accepted(index) => model.accept(index),
                Event::Rejected { previous, common } => model.reject(previous, common),
            }
        }
        model
    }

    fn send(&mut self, count: u64) {
        let Some(in_flight) = &mut self.in_flight else {
            self.awaits_probe_reply = true;
            return;
        };
        if count > 0 {
            in_flight.push(self.next_index + count - 1);
            self.next_index += count;
        }
    }

    fn accept(&mut self, index: u64) {
        self.match_index = self.match_index.max(index);
        if let Some(in_flight) = &mut self.in_flight {
            in_flight.retain(|last| *last > index);
            self.next_index = self.next_index.max(self.match_index + 1);
        } else {
            // Any acknowledgement ends the probing.
            self.in_flight = Some(Vec::new());
            self.awaits_probe_reply = false;
            self.next_index = self.match_index + 1;
        }
    }

    fn reject(&mut self, previous: u64, common: u64) {
        let answers_current_request = match self.in_flight {
            Some(_) => previous < self.next_index,
            None => previous + 1 == self.next_index,
        };
        if previous <= self.match_index || !answers_current_request {
            return;
        }

        // Probe again from the hint. Go back by at least one entry, but never into what has been acknowledged.
        let may_match = common.min(previous.saturating_sub(1));
        self.next_index = may_match.max(self.match_index) + 1;
        self.in_flight = None;
        self.awaits_probe_reply = false;
    }

    fn may_send(&self, in_flight_max: usize) -> bool {
        match &self.in_flight {
            Some(in_flight) => in_flight.len() < in_flight_max,
            None => !self.awaits_probe_reply,
        }
    }
}

proptest! {
    #[test]
    fn progress_agrees_with_a_naive_model(
        last_index in 0u64..12,
        events in prop::collection::vec(event(), 0..40),
        in_flight_max in 1usize..4,
    ) {
        let mut progress = probing_after(last_index);
        let mut history = Vec::new();
        for event in events {
            match event {
                Event::Sent(count) if progress.may_send(in_flight_max) => {
                    progress.record_sent(Index((progress.next_index.0 + count).saturating_sub(1)));
                }
                Event::Sent(_) => continue,
                Event::Accepted(index) => {
                    progress.record_accepted(Index(index), NOTHING_COMPACTED);
                }
                Event::Rejected { previous, common } => {
                    progress.record_rejected(Index(previous), Index(common));
                }
            }
            history.push(event);

            let model = Model::replay(last_index + 1, &history);
            prop_assert_eq!(progress.match_index.0, model.match_index);
            prop_assert_eq!(progress.next_index.0, model.next_index);
            prop_assert!(progress.next_index > progress.match_index);
            prop_assert_eq!(progress.may_send(in_flight_max), model.may_send(in_flight_max));
        }
    }
}
