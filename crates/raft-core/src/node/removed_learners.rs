//! Tells removed learners about their removal.
//!
//! A removed voter finds out when it campaigns. A learner never campaigns, so the leader must contact it. The leader
//! finds such learners in its old configurations. Compaction discards those, so each server also remembers the affected
//! learners for a while, in `former_learners`.
//!
//! A learner that returns to a leader that has forgotten it, or was promoted while away, never learns of its removal.
//! Such a learner is harmless, and its host must shut it down.

use alloc::vec::Vec;

use super::Node;
use crate::{ByNode, Command, Configuration, Index, Instant, NodeId, Progress, Timer};

/// Learners that are no longer in any configuration, each with a timer for how long a leader keeps trying to reach it.
pub(super) type FormerLearners = ByNode<Timer>;

/// The number of election timeouts for which a learner is remembered after its last configuration has been compacted. A
/// distant learner may need several to answer.
const REMEMBERED_TIMEOUTS: u64 = 10;

/// What a server was in the last configuration that contained it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LastMembership {
    Voter,
    Learner,
    /// No configuration in the log or the snapshot contains the server.
    Unknown,
}

impl<C: Command> Node<C> {
    /// A new leader cannot know whether a removed learner has heard about its removal, so it notifies each one that is,
    /// or recently was, in a configuration in its log or snapshot.
    pub(super) fn track_removed_learners(&mut self, now: Instant) {
        let progress = Progress::new(self.log.last_index(), now);
        for id in self.current_and_former_learners(now) {
            // The learner needs no entries after the configuration that removed it, provided that this configuration is
            // committed.
            if !self.is_member(id)
                && let Some(removed_at) = self.removal_index(id)
            {
                self.tracking.leaving.insert(id, removed_at);
            }
            // With a `Progress`, the learner is sent entries like any follower, and so learns of its removal.
            self.expect_leader_mut().progress.insert_if_new(id, progress.clone());
        }
    }

    /// The index of the configuration since which a server has not been a member; `None` if it still is one.
    fn removal_index(&self, id: NodeId) -> Option<Index> {
        let newest_first = self.configurations.iter().rev();
        let without_server = newest_first.take_while(|entry| !entry.configuration.contains(id));
        Some(without_server.last()?.index)
    }

    /// Remembers the learners that will no longer be in any configuration once the log is compacted up to `index`.
    pub(super) fn remember_removed_learners(&mut self, now: Instant, index: Index) {
        let duration_us = self
            .settings
            .election_timeout_us_max
            .saturating_mul(REMEMBERED_TIMEOUTS);
        let mut learners = self.current_and_former_learners(now);
        learners.retain(|&id| !self.configuration_at(index).contains(id));

        let timer = |id| match self.former_learners.get(id) {
            // A learner that was dropped by an earlier compaction keeps its timer.
            Some(&running) if self.last_membership(id) == LastMembership::Unknown => running,
            _ => Timer::start(now, duration_us),
        };
        self.former_learners = learners.into_iter().map(|id| (id, timer(id))).collect();
    }

    /// Whether another server was a learner in the last configuration that contained it.
    pub(super) fn was_learner(&self, now: Instant, id: NodeId) -> bool {
        if id == self.id {
            return false;
        }
        match self.last_membership(id) {
            LastMembership::Voter => false,
            LastMembership::Learner => true,
            // The configuration may have been compacted recently.
            LastMembership::Unknown => self.former_learners.get(id).is_some_and(|timer| !timer.is_due(now)),
        }
    }

    /// The other servers that are learners, or were when they were removed. A server can appear more than once.
    fn current_and_former_learners(&self, now: Instant) -> Vec<NodeId> {
        let configurations = self.configurations.iter().map(|entry| &entry.configuration);
        let named = configurations.flat_map(Configuration::learners).copied();
        let remembered = self.former_learners.iter().map(|(id, _)| id);
        named
            .chain(remembered)
            .filter(|&id| self.was_learner(now, id))
            .collect()
    }

    fn last_membership(&self, id: NodeId) -> LastMembership {
        let mut configurations = self.configurations.iter().map(|entry| &entry.configuration);
        match configurations.rfind(|configuration| configuration.contains(id)) {
            Some(configuration) if configuration.is_voter(id) => LastMembership::Voter,
            Some(_) => LastMembership::Learner,
            None => LastMembership::Unknown,
        }
    }
}
