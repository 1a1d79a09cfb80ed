//! The properties that the model checker, `stateright`, evaluates in each state of the cluster.
//!
//! - `ALWAYS` lists the safety properties, which must hold in every state. Section numbers refer to the Raft paper.
//! - `SOMETIMES` lists situations that at least one state must show. A run explores only what its `Bound` allows, such
//!   as two timeouts and one crash. Under a bound so tight that nothing happens, safety would hold trivially.
//!
//! Facts about the past come from two places. `state.history` covers the path to this state, such as its leaders and
//! committed entries. `cluster.seen` has flags for what has happened anywhere in the search.

use std::sync::atomic::{AtomicBool, Ordering};

use raft_core::{Configuration, Entry, Index, Log, Payload, Role, Rule};
use stateright::Property;

use super::ClusterModel;
use crate::verify::bound::{Bound, LeaderRequest};
use crate::verify::server::SharedServer;
use crate::verify::state::ClusterState;

/// For each check, whether a state has been found that violates it (`always`) or shows it (`sometimes`). `stateright`
/// stores every such discovery that it is told about, which is expensive, so it is told only about the first.
#[derive(Debug, Default)]
pub(super) struct Discoveries {
    always: [AtomicBool; ALWAYS.len()],
    sometimes: [AtomicBool; SOMETIMES.len()],
}

struct Check {
    name: &'static str,
    /// Whether a run with this bound includes the check.
    applies: fn(&Bound) -> bool,
    holds: fn(&ClusterModel, &ClusterState) -> bool,
}

/// The safety properties of figure 3, the linearizability of reads (§8), and the members (§6, §7).
const ALWAYS: [Check; 7] = [
    Check {
        name: "Election Safety",
        applies: |_| true,
        holds: election_safety,
    },
    Check {
        name: "Leader Append-Only",
        applies: |_| true,
        holds: |_, state| !state.history.leader_rewrote_log,
    },
    Check {
        name: "Log Matching",
        applies: |_| true,
        holds: log_matching,
    },
    Check {
        name: "Leader Completeness",
        applies: |_| true,
        holds: leader_completeness,
    },
    Check {
        name: "State Machine Safety",
        applies: |_| true,
        holds: |_, state| !state.history.has_diverged,
    },
    Check {
        name: "Linearizable reads",
        applies: |bound| bound.requests.contains(&LeaderRequest::Read),
        holds: |_, state| !state.history.has_stale_read,
    },
    Check {
        name: "Members match the log",
        applies: |bound| {
            (changes_members(bound) || bound.compactions > 0)
                && bound.settings.rules.has(Rule::ConfigurationWhenAppended)
        },
        holds: members_match_log,
    },
];

/// The situations that a run must reach, if its bound allows them.
const SOMETIMES: [Check; 16] = [
    Check {
        name: "a server leads",
        applies: |_| true,
        holds: |_, state| !state.history.leaders.is_empty(),
    },
    Check {
        name: "an entry is committed",
        applies: |_| true,
        holds: |_, state| !state.history.committed.is_empty(),
    },
    // With fast disks a duplicate can never have an effect: a voter replies once, and a granted vote stays granted.
    Check {
        name: "a duplicate message has an effect",
        applies: |bound| bound.slow_disks,
        holds: |cluster, _| cluster.seen.duplicated.load(Ordering::Relaxed),
    },
    Check {
        name: "two candidates at once",
        applies: |bound| bound.timeouts > 1,
        holds: two_candidates_at_once,
    },
    Check {
        name: "two terms have leaders",
        applies: |bound| bound.timeouts > 1 || (bound.timeouts > 0 && bound.start.is_some()),
        holds: |_, state| state.history.leaders.len() > 1,
    },
    Check {
        name: "a crash loses a write",
        applies: |bound| bound.crashes > 0 && bound.slow_disks,
        holds: |cluster, _| cluster.seen.lost_write.load(Ordering::Relaxed),
    },
    Check {
        name: "a server crashes before learning that a write is durable",
        applies: |bound| bound.crashes > 0 && bound.slow_disks,
        holds: |cluster, _| cluster.seen.hidden_write.load(Ordering::Relaxed),
    },
    Check {
        name: "every request is delivered",
        applies: |bound| !bound.requests.is_empty(),
        holds: |cluster, state| usize::from(state.used.requests) == cluster.bound.requests.len(),
    },
    Check {
        name: "a snapshot is installed",
        applies: |bound| bound.compactions > 0,
        holds: |cluster, _| cluster.seen.snapshot.load(Ordering::Relaxed),
    },
    Check {
        name: "a read is answered",
        applies: |bound| bound.requests.contains(&LeaderRequest::Read),
        holds: |_, state| state.history.read,
    },
    Check {
        name: "a membership change is completed",
        applies: changes_members,
        holds: membership_change_completed,
    },
    Check {
        name: "a snapshot changes a server's members",
        applies: |bound| changes_members(bound) && bound.compactions > 0,
        holds: |cluster, _| cluster.seen.snapshot_with_new_members.load(Ordering::Relaxed),
    },
    Check {
        name: "a new server is asked to compact before it knows the members",
        applies: |bound| bound.compactions > 0 && bound.voters < bound.servers,
        holds: |cluster, _| cluster.seen.early_compaction.load(Ordering::Relaxed),
    },
    Check {
        name: "a pre-vote is granted",
        applies: |bound| bound.settings.pre_vote,
        holds: |cluster, _| cluster.seen.pre_vote_granted.load(Ordering::Relaxed),
    },
    Check {
        name: "a pre-vote is denied",
        applies: |bound| bound.settings.pre_vote,
        holds: |cluster, _| cluster.seen.pre_vote_denied.load(Ordering::Relaxed),
    },
    Check {
        name: "a successor is elected after TimeoutNow",
        applies: transfers_leadership,
        holds: |cluster, _| cluster.seen.successor_elected.load(Ordering::Relaxed),
    },
];

/// All properties of a run. A `Property` takes a function pointer, which can capture nothing, so each check's position
/// is a constant parameter.
pub(super) fn all(bound: &Bound) -> Vec<Property<ClusterModel>> {
    let properties: [_; ALWAYS.len() + SOMETIMES.len()] = [
        always::<0>(),
        always::<1>(),
        always::<2>(),
        always::<3>(),
        always::<4>(),
        always::<5>(),
        always::<6>(),
        sometimes::<0>(),
        sometimes::<1>(),
        sometimes::<2>(),
        sometimes::<3>(),
        sometimes::<4>(),
        sometimes::<5>(),
        sometimes::<6>(),
        sometimes::<7>(),
        sometimes::<8>(),
        sometimes::<9>(),
        sometimes::<10>(),
        sometimes::<11>(),
        sometimes::<12>(),
        sometimes::<13>(),
        sometimes::<14>(),
        sometimes::<15>(),
    ];
    let checks = ALWAYS.iter().chain(&SOMETIMES);
    checks
        .zip(properties)
        .filter(|(check, _)| (check.applies)(bound))
        .map(|(_, property)| property)
        .collect()
}

/// A property that fails only in the first state that violates `ALWAYS[N]`.
fn always<const N: usize>() -> Property<ClusterModel> {
    Property::always(ALWAYS[N].name, |cluster, state| {
        let found = &cluster.found.always[N];
        if (ALWAYS[N].holds)(cluster, state) {
            return true;
        }
        // `swap` returns the old value, so only the first violation yields false.
        found.swap(true, Ordering::Relaxed)
    })
}

/// A property that holds only in the first state that shows `SOMETIMES[N]`.
fn sometimes<const N: usize>() -> Property<ClusterModel> {
    Property::sometimes(SOMETIMES[N].name, |cluster, state| {
        let found = &cluster.found.sometimes[N];
        if found.load(Ordering::Relaxed) || !(SOMETIMES[N].holds)(cluster, state) {
            return false;
        }
        // Another thread may have found an example in the meantime.
        !found.swap(true, Ordering::Relaxed)
    })
}

fn changes_members(bound: &Bound) -> bool {
    bound
        .requests
        .iter()
        .any(|request| matches!(request, LeaderRequest::Members(_)))
}

fn transfers_leadership(bound: &Bound) -> bool {
    bound
        .requests
        .iter()
        .any(|request| matches!(request, LeaderRequest::Transfer(_)))
}

/// "At most one leader can be elected in a given term" (§5.2).
fn election_safety(_: &ClusterModel, state: &ClusterState) -> bool {
    // The leaders are sorted by term, so two of the same term would be neighbors.
    let mut pairs = state.history.leaders.array_windows();
    pairs.all(|[(term, _), (next_term, _)]| term != next_term)
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through
/// the given index" (§5.3).
fn log_matching(_: &ClusterModel, state: &ClusterState) -> bool {
    for (position, server) in state.servers.iter().enumerate() {
        let mut others = state.servers.iter().skip(position + 1);
        if !others.all(|other| logs_match(server.node.log(), other.node.log())) {
            return false;
        }
    }
    true
}

fn logs_match(one: &Log<u64>, other: &Log<u64>) -> bool {
    let first = one.first_index().max(other.first_index());
    let common = one.iter_from(first).zip(other.iter_from(first));
    // After a difference, no later entry can have the same term in both logs.
    let mut from_first_difference = common.skip_while(|((_, one), (_, other))| one == other);
    from_first_difference.all(|((_, one), (_, other))| one.term != other.term)
}

/// "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
/// higher-numbered terms" (§5.4).
fn leader_completeness(_: &ClusterModel, state: &ClusterState) -> bool {
    let nodes = state.servers.iter().map(|server| &server.node);
    for leader in nodes.filter(|node| node.leader_state().is_some()) {
        let log = leader.log();
        for (index, commit) in (1..).map(Index).zip(&state.history.committed) {
            let has_entry = index <= log.base().index || log.term_at(index) == Some(commit.entry.term);
            if commit.in_term < leader.current_term() && !has_entry {
                return false;
            }
        }
    }
    true
}

/// "A leader never overwrites or deletes entries in its log; it only appends new entries" (§5.3): whether `after`
/// extends `before`, apart from compacted entries.
pub(super) fn extends_log(after: &Log<u64>, before: &Log<u64>) -> bool {
    let first = after.first_index();
    let mut common = before.iter_from(first).zip(after.iter_from(first));
    after.last_index() >= before.last_index() && common.all(|(before, after)| before == after)
}

fn members_match_log(cluster: &ClusterModel, state: &ClusterState) -> bool {
    state
        .servers
        .iter()
        .all(|server| snapshot_has_committed_members(server, &cluster.bound, state) && uses_latest_members(server))
}

/// A snapshot must hold the last configuration that was committed up to its index, or else the initial one (§7). An
/// empty snapshot is exempt, because a new server does not know the members yet.
fn snapshot_has_committed_members(server: &SharedServer, bound: &Bound, state: &ClusterState) -> bool {
    let snapshot = server.node.snapshot();
    let covered = (1..=snapshot.last.index.0).zip(&state.history.committed);
    match covered.filter_map(|(_, commit)| configuration_in(&commit.entry)).last() {
        Some(committed) => snapshot.configuration == *committed,
        None => snapshot.last.index == Index(0) || snapshot.configuration == bound.initial_members(),
    }
}

/// A server uses the latest configuration in its log or snapshot (§6).
fn uses_latest_members(server: &SharedServer) -> bool {
    let snapshot = server.node.snapshot();
    let entries = server.node.log().iter_from(snapshot.last.index.next());
    let latest = entries.filter_map(|(_, entry)| configuration_in(entry)).last();
    server.node.configuration() == latest.unwrap_or(&snapshot.configuration)
}

fn configuration_in(entry: &Entry<u64>) -> Option<&Configuration> {
    match &entry.payload {
        Payload::Configuration(configuration) => Some(configuration),
        Payload::NoOp | Payload::Command(_) => None,
    }
}

/// A change is complete when its final configuration, which is not joint, is committed.
fn membership_change_completed(_: &ClusterModel, state: &ClusterState) -> bool {
    let committed = state.history.committed.iter();
    let mut configurations = committed.filter_map(|commit| configuration_in(&commit.entry));
    configurations.any(|configuration| !configuration.is_joint())
}

/// Whether the first candidate has a rival in the same term.
fn two_candidates_at_once(_: &ClusterModel, state: &ClusterState) -> bool {
    let is_candidate = |server: &&SharedServer| matches!(server.node.role(), Role::Candidate(_));
    let mut terms = state
        .servers
        .iter()
        .filter(is_candidate)
        .map(|server| server.node.current_term());
    terms.next().is_some_and(|first| terms.any(|term| term == first))
}
