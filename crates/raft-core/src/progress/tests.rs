//! Tests of a follower's progress: single transitions first, then random events against a reference model.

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
    let mut progress = probing_after(9);
    progress.record_accepted(Index(6), NOTHING_COMPACTED);
    progress.record_sent(Index(7));
    assert!(
        progress.record_rejected(Index(7), Index(0)),
        "it goes back to what was confirmed"
    );
    assert_eq!(progress.next_index, Index(7));
    progress.record_sent(Index(7));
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
    assert!(!progress.may_send(9));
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
    Accepted(u64),
    Rejected {
        previous: u64,
        common: u64,
    },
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
    probes: bool,
}

impl Model {
    fn of(initial_next_index: u64, history: &[Event]) -> Model {
        let match_after = |count: usize| {
            let accepted = history[..count].iter().map(|event| match event {
                Event::Accepted(index) => *index,
                _ => 0,
            });
            accepted.max().unwrap_or(0)
        };
        // Replay all events in order.
        let mut model = Model {
            match_index: match_after(history.len()),
            next_index: initial_next_index,
            in_flight: None,
            probes: false,
        };
        for (slot, event) in history.iter().enumerate() {
            let matched = match_after(slot + 1);
            match (*event, &mut model.in_flight) {
                (Event::Sent(_), None) => model.probes = true,
                (Event::Sent(0), Some(_)) => {}
                (Event::Sent(count), Some(in_flight)) => {
                    in_flight.push(model.next_index + count - 1);
                    model.next_index += count;
                }
                (Event::Accepted(_), None) => {
                    model.in_flight = Some(Vec::new());
                    model.probes = false;
                    model.next_index = matched + 1;
                }
                (Event::Accepted(index), Some(in_flight)) => {
                    in_flight.retain(|last| *last > index);
                    model.next_index = model.next_index.max(matched + 1);
                }
                (Event::Rejected { previous, common }, in_flight) => {
                    let is_current = matched < previous
                        && match in_flight {
                            Some(_) => previous < model.next_index,
                            None => previous + 1 == model.next_index,
                        };
                    if is_current {
                        model.next_index = common.min(previous.saturating_sub(1)).max(matched) + 1;
                        model.in_flight = None;
                        model.probes = false;
                    }
                }
            }
        }
        model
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

            let model = Model::of(last_index + 1, &history);
            prop_assert_eq!(progress.match_index.0, model.match_index);
            prop_assert_eq!(progress.next_index.0, model.next_index);
            prop_assert!(progress.next_index > progress.match_index);
            let may_send = model.in_flight.map_or(!model.probes, |in_flight| in_flight.len() < in_flight_max);
            prop_assert_eq!(progress.may_send(in_flight_max), may_send);
        }
    }
}
