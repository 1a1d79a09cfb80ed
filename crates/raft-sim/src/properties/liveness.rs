//! Checks liveness: a healthy cluster elects a leader, and its members *agree*, meaning that they all apply the entries
//! that the leader had when the voters began to follow it.
//!
//! A watch starts when the cluster is found healthy. It ends when the members agree, or with a violation if they come
//! no closer to agreement for a whole timeout.

use raft_core::{Index, Instant, Node, NodeId, Role, Term};

use super::{Contradiction, Properties};
use crate::{Fact, Property, Server, kv};

/// Tracks the progress of a healthy cluster.
#[derive(Clone, Copy, Debug)]
pub(super) struct LivenessWatch {
    /// When the watch started. The cluster has been healthy ever since.
    since: Instant,
    /// When the members last came closer to agreement. The deadline counts from here, because a long log takes time to
    /// replicate.
    closer_at: Instant,
    /// How close the members were at that time.
    agreement: Agreement,
    /// The members that `agreement` counts, one bit for each.
    members: u64,
    leader: Option<CommonLeader>,
}

/// A leader that all voters follow.
#[derive(Clone, Copy, Debug)]
struct CommonLeader {
    id: NodeId,
    term: Term,
    /// The leader's last index when all voters had begun to follow. The members must apply the entries up to here.
    end: Index,
}

/// How close the members are to the leader. A greater value is closer, and snapshot bytes only break ties.
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)]
struct Agreement {
    applied_entries: u64,
    /// The bytes that have arrived of snapshots that are not complete yet.
    snapshot_bytes: u64,
}

impl Properties {
    /// Restarts the deadline for making progress, or cancels it if the cluster is unhealthy.
    pub(crate) fn restart_liveness(&mut self, is_healthy: bool, now: Instant) {
        self.progress = is_healthy.then_some(LivenessWatch {
            since: now,
            closer_at: now,
            agreement: Agreement::default(),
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
        let Some(watch) = &mut self.progress else { return };
        watch.update(servers, now);

        let behind = watch.leader.and_then(|leader| member_behind(servers, leader));
        if watch.leader.is_some() && behind.is_none() {
            self.progress = None;
        } else if now.since_us(watch.closer_at) >= timeout_us {
            let works = Fact::Works { since: watch.since };
            found.push(match behind {
                Some(behind) => (Property::LogsAgree, [works, behind]),
                None => (Property::LeaderEmerges, [works, Fact::NobodyLeads]),
            });
            self.progress = None;
        }
    }
}

impl LivenessWatch {
    /// Notes who leads, and whether the members have come closer to that leader.
    fn update(&mut self, servers: &[Server], now: Instant) {
        let current = leader_of_all(servers);
        // Keep the original `end` while the leader stays the same, so that new writes do not move the target.
        let identity = |leader: CommonLeader| (leader.id, leader.term);
        if self.leader.map(identity) != current.map(identity) {
            self.leader = current;
        }
        let Some(leader) = self.leader else { return };

        let agreement = agreement(servers, leader);
        if agreement > self.agreement {
            self.agreement = agreement;
            self.closer_at = now;
        }

        // Fewer members have fewer applied entries in total, so progress is measured afresh when the members change.
        let members = members(servers, leader.id).fold(0, |bits, node| bits | 1 << node.id().0);
        if self.members != members {
            self.members = members;
            self.agreement = agreement;
        }
    }
}

/// The leader with the highest term, if all its running voters follow it.
fn leader_of_all(servers: &[Server]) -> Option<CommonLeader> {
    let nodes = || servers.iter().filter_map(Server::node);
    let leader = nodes()
        .filter(|node| matches!(node.role(), Role::Leader(_)))
        .max_by_key(|node| node.current_term())?;
    let id = leader.id();
    let term = leader.current_term();
    let end = leader.log().last_index();
    let mut voters = nodes().filter(|node| leader.configuration().is_voter(node.id()));
    let all_follow = voters.all(|node| node.leader() == Some(id) && node.current_term() == term);
    all_follow.then_some(CommonLeader { id, term, end })
}

fn agreement(servers: &[Server], leader: CommonLeader) -> Agreement {
    let mut total = Agreement::default();
    for node in members(servers, leader.id) {
        total.applied_entries += node.commit_index().min(leader.end).0;
        total.snapshot_bytes += node.snapshot_bytes_received();
    }
    total
}

/// A member that has not applied all entries up to the leader's `end`.
fn member_behind(servers: &[Server], leader: CommonLeader) -> Option<Fact> {
    let behind = members(servers, leader.id).find(|node| node.commit_index() < leader.end)?;
    Some(Fact::Behind {
        server: behind.id(),
        applied: behind.commit_index(),
        of: leader.end,
    })
}

/// The running members of the leader's configuration.
fn members(servers: &[Server], leader: NodeId) -> impl Iterator<Item = &Node<kv::Command>> {
    let nodes = || servers.iter().filter_map(Server::node);
    let leader = nodes().find(|node| node.id() == leader);
    nodes().filter(move |node| leader.is_some_and(|leader| leader.configuration().contains(node.id())))
}
