//! Checks liveness: a healthy cluster elects a leader, and its members agree.

use raft_core::{Index, Instant, Node, NodeId, Role, Term};

use super::{Contradiction, Properties};
use crate::{Fact, Property, Server, kv};

/// Tracks the progress of a healthy cluster.
#[derive(Clone, Copy, Debug)]
pub(super) struct LivenessWatch {
    since: Instant,
    /// When the members last came closer to agreement. The deadline counts from here, because a long log takes time to
    /// replicate.
    closer_at: Instant,
    /// How close the members were at that time; see [`agreement`].
    agreement: (u64, u64),
    /// The members that `agreement` counts, one bit for each.
    members: u64,
    /// The leader that all members follow, its term, and the last index of its log when they had all begun to follow.
    leader: Option<(NodeId, Term, Index)>,
}

impl Properties {
    /// Restarts the deadline for making progress, or cancels it if the cluster is unhealthy.
    pub(crate) fn restart_liveness(&mut self, is_healthy: bool, now: Instant) {
        self.progress = is_healthy.then_some(LivenessWatch {
            since: now,
            closer_at: now,
            agreement: (0, 0),
            members: 0,
            leader: None,
        });
    }

    /// Whether the cluster is healthy but has not agreed yet.
    #[must_use]
    pub fn awaits_liveness(&self) -> bool {
        self.progress.is_some()
    }

    /// Checks that the cluster elects a leader and agrees. Reports a violation if the members make no progress for
    /// `timeout_us`.
    pub(crate) fn check_liveness(
        &mut self,
        servers: &[Server],
        now: Instant,
        timeout_us: u64,
        found: &mut Vec<Contradiction>,
    ) {
        let Some(progress) = &mut self.progress else { return };
        let leader = leader_of_all(servers);
        if progress.leader.map(|(id, term, _)| (id, term)) != leader.map(|(id, term, _)| (id, term)) {
            progress.leader = leader;
        }
        let behind = progress.leader.and_then(|(id, _, end)| {
            let agreement = agreement(servers, id, end);
            if agreement > progress.agreement {
                (progress.agreement, progress.closer_at) = (agreement, now);
            }
            // A smaller set of members has a smaller total of applied entries, so progress is measured afresh when the
            // members change.
            let members = members(servers, id).fold(0, |bits, node| bits | 1 << node.id().0);
            if std::mem::replace(&mut progress.members, members) != members {
                progress.agreement = agreement;
            }
            member_behind(servers, id, end)
        });
        if progress.leader.is_some() && behind.is_none() {
            self.progress = None;
        } else if now.since_us(progress.closer_at) >= timeout_us {
            let works = Fact::Works { since: progress.since };
            found.push(match behind {
                Some(behind) => (Property::LogsAgree, [works, behind]),
                None => (Property::LeaderEmerges, [works, Fact::NobodyLeads]),
            });
            self.progress = None;
        }
    }
}

/// The leader that all voters follow, its term, and the last index of its log.
fn leader_of_all(servers: &[Server]) -> Option<(NodeId, Term, Index)> {
    let nodes = || servers.iter().filter_map(Server::node);
    let leader = nodes()
        .filter(|node| matches!(node.role(), Role::Leader(_)))
        .max_by_key(|node| node.current_term())?;
    let (id, term) = (leader.id(), leader.current_term());
    let mut voters = nodes().filter(|node| leader.configuration().is_voter(node.id()));
    voters
        .all(|node| node.leader() == Some(id) && node.current_term() == term)
        .then(|| (id, term, leader.log().last_index()))
}

/// The total number of entries up to `end` that the members have applied, and the number of snapshot bytes that they
/// are still receiving.
fn agreement(servers: &[Server], leader: NodeId, end: Index) -> (u64, u64) {
    let applied = members(servers, leader)
        .map(|node| node.commit_index().min(end).0)
        .sum();
    let received = members(servers, leader).map(Node::snapshot_bytes_received).sum();
    (applied, received)
}

/// A member that has not applied all entries up to `end`.
fn member_behind(servers: &[Server], leader: NodeId, end: Index) -> Option<Fact> {
    let behind = members(servers, leader).find(|node| node.commit_index() < end)?;
    Some(Fact::Behind {
        server: behind.id(),
        applied: behind.commit_index(),
        of: end,
    })
}

/// The running members of the leader's configuration.
fn members(servers: &[Server], leader: NodeId) -> impl Iterator<Item = &Node<kv::Command>> {
    let nodes = || servers.iter().filter_map(Server::node);
    let leader = nodes().find(|node| node.id() == leader);
    nodes().filter(move |node| leader.is_some_and(|leader| leader.configuration().contains(node.id())))
}
