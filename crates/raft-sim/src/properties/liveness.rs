//! Checks liveness: a cluster in which everything works elects a leader, and its members agree.

use raft_core::{Configuration, Index, Instant, Node, NodeId, Role, Term};

use super::{Contradiction, Properties};
use crate::{Fact, Property, Server};

/// The progress of a cluster in which everything works.
#[derive(Clone, Copy, Debug)]
pub(super) struct LivenessWatch {
    since: Instant,
    /// When the members last came closer to agreement: a long log takes time to replicate.
    closer_at: Instant,
    /// How close they were then: see [`agreement`].
    agreement: (u64, u64),
    /// The leader that all members follow, its term, and the last index of its log when they had all begun to follow.
    leader: Option<(NodeId, Term, Index)>,
}

impl Properties {
    /// Restarts the time in which the cluster must make progress, or stops it if something does not work.
    pub(crate) fn restart_liveness(&mut self, is_healthy: bool, now: Instant) {
        self.progress = is_healthy.then_some(LivenessWatch {
            since: now,
            closer_at: now,
            agreement: (0, 0),
            leader: None,
        });
    }

    /// Whether everything works and the cluster has not agreed yet.
    #[must_use]
    pub fn awaits_liveness(&self) -> bool {
        self.progress.is_some()
    }

    /// Checks that the cluster elects a leader and agrees. It is a violation if the members come no closer for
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

/// How many entries up to `end` all members have applied together, and how many bytes of snapshots they are still
/// receiving.
fn agreement(servers: &[Server], leader: NodeId, end: Index) -> (u64, u64) {
    let nodes = || servers.iter().filter_map(Server::node);
    let Some(leader) = nodes().find(|node| node.id() == leader) else {
        return (0, 0);
    };
    let members = || nodes().filter(|node| leader.configuration().contains(node.id()));
    let applied = members().map(|node| node.commit_index().min(end).0).sum();
    let received = members().map(Node::snapshot_bytes_received).sum();
    (applied, received)
}

/// A member that has not applied all entries up to `end`.
fn member_behind(servers: &[Server], leader: NodeId, end: Index) -> Option<Fact> {
    let nodes = || servers.iter().filter_map(Server::node);
    let members: &Configuration = nodes().find(|node| node.id() == leader)?.configuration();
    let mut behind = nodes().filter(|node| members.contains(node.id()) && node.commit_index() < end);
    behind.next().map(|node| Fact::Behind {
        server: node.id(),
        applied: node.commit_index(),
        of: end,
    })
}
