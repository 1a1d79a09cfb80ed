//! Notes the rare events that the model checker has seen. All threads share the flags, and never clear them.

use std::sync::atomic::{AtomicBool, Ordering};

use raft_core::{Effect, Node, Reason};

use super::{ClusterModel, Transition};
use crate::verify::state::ClusterState;

/// Evidence that a run's limits were wide enough to reach the interesting cases. It is not part of any state.
#[derive(Debug, Default)]
pub(super) struct Coverage {
    pub(super) lost_write: AtomicBool,
    /// A write reached the disk, but the server crashed before it learned that.
    pub(super) hidden_write: AtomicBool,
    /// A message had an effect when it arrived a second time.
    pub(super) duplicated: AtomicBool,
    pub(super) snapshot: AtomicBool,
    pub(super) snapshot_with_new_members: AtomicBool,
    /// A new server was asked to compact before it knew the members.
    pub(super) early_compaction: AtomicBool,
    pub(super) pre_vote_granted: AtomicBool,
    pub(super) pre_vote_denied: AtomicBool,
    /// The target of a leadership transfer won its election.
    pub(super) successor_elected: AtomicBool,
}

impl ClusterModel {
    /// Notes what an effect shows to be covered. `before` is the node before the call.
    pub(super) fn record_coverage(&self, before: &Node<u64>, effect: &Effect<u64>) {
        let seen = &self.seen;
        let was_told_to_campaign = || before.candidate_state().is_some_and(|candidate| candidate.transfer);
        let flag = match effect {
            Effect::Restore { snapshot } if snapshot.configuration != self.bound.initial_members() => {
                seen.snapshot.store(true, Ordering::Relaxed);
                &seen.snapshot_with_new_members
            }
            Effect::Restore { .. } => &seen.snapshot,
            Effect::Because(Reason::PreVoteGranted { .. }) => &seen.pre_vote_granted,
            Effect::Because(Reason::PreVoteDenied { .. }) => &seen.pre_vote_denied,
            Effect::Because(Reason::Elected { .. }) if was_told_to_campaign() => &seen.successor_elected,
            _ => return,
        };
        flag.store(true, Ordering::Relaxed);
    }

    /// Notes if a message still has an effect when it arrives a second time.
    pub(super) fn record_duplicate(&self, next: &ClusterState, action: Transition) {
        if let Transition::Arrival(_) = action
            && !self.seen.duplicated.load(Ordering::Relaxed)
            && self.apply_action(next, action, None, &mut |_, _| {}).is_some()
        {
            self.seen.duplicated.store(true, Ordering::Relaxed);
        }
    }
}
