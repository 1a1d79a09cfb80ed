//! Decides whom a condition asks, and how many of those servers must agree. Every verb goes through this module.
//!
//! | servers                                           | the condition holds if it does for                   |
//! | ------------------------------------------------- | ---------------------------------------------------- |
//! | a list, a zone, "everybody", "every follower"     | all of them, and there is at least one               |
//! | "somebody", "somebody in zone east"               | one of them                                          |
//! | "a majority"                                      | more than half of the voters                         |
//! | "a follower", "a candidate", "the crashed server" | the first; it is unknown if it does only for another |
//!
//! `events.rs` decides at which time a role is looked up for a past event. `tests/subjects.rs` checks every subject
//! against this table.

use raft_core::NodeId;
use raft_sim::World;

use crate::server_selector::{ServerSelector, Status};
use crate::truth::{self, Truth, Unknown};

/// In a relation between servers, the one on the other side: the S1 of "a majority follows S1" and of "S1 can reach a
/// majority". It is left out of a group that happens to include it.
#[derive(Clone, Copy)]
pub(super) struct Counterpart {
    pub(super) id: NodeId,
    /// Whether it counts toward a majority. A server supports itself, but never refuses or misses itself.
    pub(super) supports_itself: bool,
}

impl Counterpart {
    pub(super) fn supportive(id: NodeId) -> Counterpart {
        Counterpart {
            id,
            supports_itself: true,
        }
    }

    /// The counterpart, if the peers after the verb are one server.
    pub(super) fn among(
        peers: Option<&ServerSelector>,
        world: &World,
        supports_itself: impl Fn(NodeId) -> bool,
    ) -> Option<Counterpart> {
        let [id] = peers?.ids(world)[..] else { return None };
        Some(Counterpart {
            id,
            supports_itself: supports_itself(id),
        })
    }
}

impl ServerSelector {
    /// Whether a condition holds with these servers as its subject.
    pub(super) fn holds_as_subject(
        &self,
        counterpart: Option<Counterpart>,
        world: &World,
        holds: impl Fn(NodeId) -> Truth,
    ) -> Truth {
        // A server that the script names is asked even about itself.
        let may_leave_out = self.is_any() || self.is_group();
        let truth = match counterpart {
            Some(counterpart) if may_leave_out => self.holds_for_others(counterpart, world, &holds),
            _ => self.holds_for(world, &holds),
        };
        // "a follower has x=1" could also mean any follower.
        let mut others = self.all_with_role(world).into_iter().skip(1);
        let is_counterpart = |id| counterpart.is_some_and(|counterpart| counterpart.id == id);
        if truth == Ok(false) && others.any(|id| !is_counterpart(id) && holds(id) == Ok(true)) {
            return Err(Unknown::UnclearRole);
        }
        truth
    }

    /// If this stands for the first of the servers with a role, all of them.
    pub(super) fn all_with_role(&self, world: &World) -> Vec<NodeId> {
        match self {
            Self::Follower => Self::Followers.ids(world),
            Self::Candidate => Self::AllWith(Status::Candidate).ids(world),
            Self::Crashed => Self::AllWith(Status::Crashed).ids(world),
            _ => Vec::new(),
        }
    }

    /// Like [`ServerSelector::holds_for`], without asking the counterpart about itself.
    pub(super) fn holds_for_others(
        &self,
        counterpart: Counterpart,
        world: &World,
        holds: impl Fn(NodeId) -> Truth,
    ) -> Truth {
        let for_itself = match self {
            Self::Majority => counterpart.supports_itself,
            // The value that leaves the result to the others.
            _ => !self.is_any(),
        };
        self.holds_for(world, |id| {
            if id == counterpart.id {
                Ok(for_itself)
            } else {
                holds(id)
            }
        })
    }

    /// Whether `holds` is true for enough of these servers.
    pub(super) fn holds_for(&self, world: &World, holds: impl Fn(NodeId) -> Truth) -> Truth {
        let truths = self.ids(world).into_iter().map(holds);
        match (self, truths.len()) {
            (Self::Leader | Self::AllWith(Status::Leader) | Self::AnyWith(Status::Leader), 0) => Err(Unknown::NoLeader),
            (Self::Zone(_) | Self::AnyInZone(_), 0) => Err(Unknown::NoZone),
            (_, 0) => Ok(false),
            _ if self.is_any() => truth::any(truths),
            (Self::Majority, voters) => truth::at_least(voters / 2 + 1, truths),
            _ => truth::all(truths),
        }
    }
}
