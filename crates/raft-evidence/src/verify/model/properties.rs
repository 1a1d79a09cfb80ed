//! The properties that must hold in every state (figure 3), and examples that some state must show, so that the bound
//! is not too narrow.

use std::sync::atomic::{AtomicBool, Ordering};

use raft_core::{Configuration, Entry, Index, Log, Payload, Role, Rule};
use stateright::Property;

use super::ClusterModel;
use crate::verify::bound::{Bound, LeaderRequest};
use crate::verify::server::SharedServer;
use crate::verify::state::ClusterState;

/// The properties that have been discovered so far. The checker evaluates them in every state and stores the last
/// discovery, which is expensive, so only the first one is reported to it.
#[derive(Debug, Default)]
pub(super) struct Discoveries {
    always: [AtomicBool; ALWAYS.len()],
    sometimes: [AtomicBool; SOMETIMES.len()],
}

type StateCheck = fn(&ClusterModel, &ClusterState) -> bool;

/// The safety properties of figure 3, the linearizability of reads (§8), and the members (§6, §7).
const ALWAYS: [(&str, StateCheck); 7] = [
    ("Election Safety", election_safety),
    ("Leader Append-Only", |_, state| !state.history.rewrote),
    ("Log Matching", log_matching),
    ("Leader Completeness", leader_completeness),
    ("State Machine Safety", |_, state| !state.history.diverged),
    ("Linearizable reads", |_, state| !state.history.stale),
    ("Members match the log", members_match_log),
];

/// Examples that a run must see.
const SOMETIMES: [(&str, StateCheck); 16] = [
    ("a server leads", |_, state| !state.history.leaders.is_empty()),
    ("an entry is committed", |_, state| !state.history.committed.is_empty()),
    ("a duplicate message has an effect", |cluster, _| {
        cluster.seen.duplicated.load(Ordering::Relaxed)
    }),
    ("two candidates at once", two_candidates_at_once),
    ("two terms have leaders", |_, state| state.history.leaders.len() > 1),
    ("a crash loses a write", |cluster, _| {
        cluster.seen.lost_write.load(Ordering::Relaxed)
    }),
    (
        "a server crashes before learning that a write is durable",
        |cluster, _| cluster.seen.hidden_write.load(Ordering::Relaxed),
    ),
    ("every request is delivered", |cluster, state| {
        usize::from(state.used.requests) == cluster.bound.requests.len()
    }),
    ("a snapshot is installed", |cluster, _| {
        cluster.seen.snapshot.load(Ordering::Relaxed)
    }),
    ("a read is answered", |_, state| state.history.read),
    ("a membership change is completed", |_, state| {
        let mut committed = state.history.committed.iter();
        committed.any(|known| configuration_in(&known.entry).is_some_and(|members| !members.is_joint()))
    }),
    ("a snapshot changes a server's members", |cluster, _| {
        cluster.seen.snapshot_with_new_members.load(Ordering::Relaxed)
    }),
    (
        "a new server is asked to compact before it knows the members",
        |cluster, _| cluster.seen.early_compaction.load(Ordering::Relaxed),
    ),
    ("a pre-vote is granted", |cluster, _| {
        cluster.seen.pre_vote_granted.load(Ordering::Relaxed)
    }),
    ("a pre-vote is denied", |cluster, _| {
        cluster.seen.pre_vote_denied.load(Ordering::Relaxed)
    }),
    ("a successor is elected after TimeoutNow", |cluster, _| {
        cluster.seen.successor_elected.load(Ordering::Relaxed)
    }),
];

/// All properties of a run.
pub(super) fn all(bound: &Bound) -> Vec<Property<ClusterModel>> {
    let two_elections = bound.timeouts > 1;
    let slow_crashes = bound.crashes > 0 && bound.slow_disks;
    let reads = bound.requests.contains(&LeaderRequest::Read);
    let two_leaders = two_elections || (bound.timeouts > 0 && bound.start.is_some());
    let has_request = |is_meant: fn(&LeaderRequest) -> bool| bound.requests.iter().any(is_meant);
    let changes = has_request(|request| matches!(request, LeaderRequest::Members(_)));
    let transfers = has_request(|request| matches!(request, LeaderRequest::Transfer(_)));
    let compacts = bound.compactions > 0;
    let newcomer_compacts = compacts && bound.voters < bound.servers;
    let checks_members = (changes || compacts) && bound.settings.rules.has(Rule::ConfigurationWhenAppended);
    vec![
        always::<0>(),
        always::<1>(),
        always::<2>(),
        always::<3>(),
        always::<4>(),
    ]
    .into_iter()
    .chain(reads.then(always::<5>))
    .chain(checks_members.then(always::<6>))
    .chain([sometimes::<0>(), sometimes::<1>()])
    // With fast disks a duplicate can never have an effect: a voter replies once, and a granted vote stays granted.
    .chain(bound.slow_disks.then(sometimes::<2>))
    .chain(two_elections.then(sometimes::<3>))
    .chain(two_leaders.then(sometimes::<4>))
    .chain(slow_crashes.then(sometimes::<5>))
    .chain(slow_crashes.then(sometimes::<6>))
    .chain((!bound.requests.is_empty()).then(sometimes::<7>))
    .chain(compacts.then(sometimes::<8>))
    .chain(reads.then(sometimes::<9>))
    .chain(changes.then(sometimes::<10>))
    .chain((changes && compacts).then(sometimes::<11>))
    .chain(newcomer_compacts.then(sometimes::<12>))
    .chain(bound.settings.pre_vote.then(sometimes::<13>))
    .chain(bound.settings.pre_vote.then(sometimes::<14>))
    .chain(transfers.then(sometimes::<15>))
    .collect()
}

fn always<const N: usize>() -> Property<ClusterModel> {
    Property::always(ALWAYS[N].0, |cluster, state| {
        let found = &cluster.found.always[N];
        (ALWAYS[N].1)(cluster, state) || found.swap(true, Ordering::Relaxed)
    })
}

fn sometimes<const N: usize>() -> Property<ClusterModel> {
    Property::sometimes(SOMETIMES[N].0, |cluster, state| {
        let found = &cluster.found.sometimes[N];
        !found.load(Ordering::Relaxed) && (SOMETIMES[N].1)(cluster, state) && !found.swap(true, Ordering::Relaxed)
    })
}

/// "At most one leader can be elected in a given term" (§5.2).
fn election_safety(_: &ClusterModel, state: &ClusterState) -> bool {
    let terms = state.history.leaders.windows(2);
    terms.into_iter().all(|two| two[0].0 != two[1].0)
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through
/// the given index" (§5.3).
fn log_matching(_: &ClusterModel, state: &ClusterState) -> bool {
    let logs = || state.servers.iter().map(|server| server.node.log());
    logs()
        .enumerate()
        .all(|(position, log)| logs().skip(position + 1).all(|other| logs_match(log, other)))
}

fn logs_match(one: &Log<u64>, other: &Log<u64>) -> bool {
    let first = one.first_index().max(other.first_index());
    let common = one.iter_from(first).zip(other.iter_from(first));
    // After a difference, no later entry can have the same term in both logs.
    let mut differ = false;
    common.into_iter().all(|((_, one), (_, other))| {
        let is_same_term = one.term == other.term;
        differ |= one != other;
        !(differ && is_same_term)
    })
}

/// "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
/// higher-numbered terms" (§5.4).
fn leader_completeness(_: &ClusterModel, state: &ClusterState) -> bool {
    let leaders = state
        .servers
        .iter()
        .filter(|server| server.node.leader_state().is_some());
    leaders.into_iter().all(|leader| {
        let log = leader.node.log();
        let earlier = |in_term| in_term < leader.node.current_term();
        let mut committed = (1..).map(Index).zip(&state.history.committed);
        committed.all(|(index, known)| {
            !earlier(known.in_term) || index <= log.base().index || log.term_at(index) == Some(known.entry.term)
        })
    })
}

/// "A leader never overwrites or deletes entries in its log; it only appends new entries" (§5.3): whether `after`
/// extends `before`, apart from compacted entries.
pub(super) fn continues(after: &Log<u64>, before: &Log<u64>) -> bool {
    let first = after.first_index();
    after.last_index() >= before.last_index()
        && before
            .iter_from(first)
            .zip(after.iter_from(first))
            .all(|(before, after)| before == after)
}

/// Each snapshot names the committed configuration at its index (§7), and each server uses the latest configuration in
/// its log or snapshot (§6). Only the empty first snapshot of a new server names nobody.
fn members_match_log(cluster: &ClusterModel, state: &ClusterState) -> bool {
    state.servers.iter().all(|server| {
        let (node, snapshot) = (&server.node, server.node.snapshot());
        let covered = (1..=snapshot.last.index.0).zip(&state.history.committed);
        let is_snapshot_right = match covered.filter_map(|(_, known)| configuration_in(&known.entry)).last() {
            Some(committed) => snapshot.configuration == *committed,
            None => snapshot.last.index == Index(0) || snapshot.configuration == cluster.bound.initial_members(),
        };
        let entries = node.log().iter_from(snapshot.last.index.next());
        let latest = entries.filter_map(|(_, entry)| configuration_in(entry)).last();
        is_snapshot_right && node.configuration() == latest.unwrap_or(&snapshot.configuration)
    })
}

fn configuration_in(entry: &Entry<u64>) -> Option<&Configuration> {
    match &entry.payload {
        Payload::Configuration(configuration) => Some(configuration),
        Payload::NoOp | Payload::Command(_) => None,
    }
}

fn two_candidates_at_once(_: &ClusterModel, state: &ClusterState) -> bool {
    let standing = |server: &&SharedServer| matches!(server.node.role(), Role::Candidate(_));
    let mut terms = state
        .servers
        .iter()
        .filter(standing)
        .map(|server| server.node.current_term());
    terms.next().is_some_and(|first| terms.any(|term| term == first))
}
