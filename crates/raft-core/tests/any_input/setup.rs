//! Strategies for what a server starts with: its disk, its settings and a rule to switch off.

use std::sync::Arc;

use proptest::collection::vec;
use proptest::prelude::*;
use raft_core::{
    Configuration, ElectionStyle, Entry, HardState, Index, NodeId, Payload, Rule, Settings, Snapshot, Stable, Term,
};

/// A valid disk with a short log, and perhaps a snapshot and a vote.
pub(super) fn disk(voters: u64) -> impl Strategy<Value = Stable<String>> {
    let terms = vec(1..4u64, 0..6).prop_map(|mut terms| {
        terms.sort_unstable();
        terms
    });
    let slack = 0..3u64;
    let vote = prop::option::of(1..=voters);
    let snapshot_index = 0..4u64;
    (terms, slack, vote, snapshot_index).prop_map(move |(terms, slack, vote, snapshot_index)| {
        // One small number serves for two independent choices.
        let compaction_keeps = slack;
        let terms_since_last_entry = slack;

        let configuration = Configuration::new((1..=voters).map(NodeId));
        let mut disk = Stable::new(configuration.clone());
        for &term in &terms {
            disk.log.append(Entry {
                term: Term(term),
                payload: Payload::NoOp,
            });
        }

        // Take a snapshot if the log has that entry, and keep some of the entries that it covers.
        if let Some(last) = disk.log.position_at(Index(snapshot_index))
            && snapshot_index > 0
        {
            disk.log.compact(Index(snapshot_index.saturating_sub(compaction_keeps)));
            disk.snapshot = Arc::new(Snapshot {
                last,
                configuration,
                data: b"before".to_vec(),
            });
        }

        // Nobody votes in term zero.
        let current_term = Term(terms.last().copied().unwrap_or_default() + terms_since_last_entry);
        disk.hard_state = HardState {
            current_term,
            voted_for: if current_term > Term(0) { vote.map(NodeId) } else { None },
        };
        disk
    })
}

/// Valid settings, with limits that are often small enough for a short test to reach.
pub(super) fn settings() -> impl Strategy<Value = Settings> {
    let batch_bytes_max = prop_oneof![Just(1), Just(20), Just(1_000)];
    let in_flight_max = 1..3usize;
    let compaction_keeps = 0..3u64;
    let sizes = (batch_bytes_max, in_flight_max, compaction_keeps);

    let announce_commit = any::<bool>();
    let uncommitted_bytes_max = prop_oneof![Just(30), Just(1_000_000)];
    let commits = (announce_commit, uncommitted_bytes_max);

    // Standard elections without and with PreVote, or two-stage elections without it.
    let elections = prop_oneof![
        2 => Just((ElectionStyle::Standard, false)),
        1 => Just((ElectionStyle::Standard, true)),
        1 => Just((ElectionStyle::TWO_STAGE, false)),
    ];
    // No CheckQuorum, CheckQuorum alone, or CheckQuorum with leases that allow for 10% clock drift.
    let leases = prop_oneof![2 => Just((false, None)), 1 => Just((true, None)), 1 => Just((true, Some(100_000)))];

    (sizes, commits, elections, leases).prop_map(|(sizes, commits, elections, leases)| {
        let (batch_bytes_max, in_flight_max, compaction_keeps) = sizes;
        let (announce_commit, uncommitted_bytes_max) = commits;
        let (election_style, pre_vote) = elections;
        let (check_quorum, lease_drift_ppm_max) = leases;
        Settings {
            election_style,
            pre_vote,
            check_quorum,
            lease_drift_ppm_max,
            batch_bytes_max,
            in_flight_max,
            uncommitted_bytes_max,
            compaction_keeps,
            snapshot_chunk_bytes: 3,
            announce_commit,
            ..Settings::default()
        }
    })
}

/// The rule to switch off. In one case out of ten, all rules stay on.
pub(super) fn rule() -> impl Strategy<Value = Option<Rule>> {
    prop_oneof![1 => Just(None), 9 => (0..Rule::ALL.len()).prop_map(|nth| Some(Rule::ALL[nth]))]
}
