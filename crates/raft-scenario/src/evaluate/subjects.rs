//! Decides whom a condition asks, and how many of those servers must agree. Every verb goes through this module.
//!
//! | servers                                           | the condition holds if it does for                   |
//! | ------------------------------------------------- | ---------------------------------------------------- |
//! | a list, a zone, "everybody", "every follower"     | all of them, and there is at least one               |
//! | "somebody", "somebody in zone east"               | one of them                                          |
//! | "a majority"                                      | more than half of the voters                         |
//! | "a follower", "a candidate", "the crashed server" | the first; it is unknown if it does only for another |
//!
//! `events.rs` decides at which time a role is looked up for a past event. `tests/verdicts.txt` freezes the results.

use raft_core::NodeId;
use raft_sim::World;

use super::Polarity;
use crate::server_selector::{ServerSelector, Status};
use crate::truth::{self, Truth, Unknown};

/// In a relation between servers, the one on the other side: the S1 of "a majority follows S1" and of "S1 can reach a
/// majority". It is left out of a group that happens to include it.
#[derive(Clone, Copy)]
pub(super) struct Counterpart {
    pub(super) id: NodeId,
    /// Whether it counts toward a majority without being asked, as a candidate does among those that granted it a vote.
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

/// The servers before a verb.
#[derive(Clone, Copy)]
pub(super) struct Subject<'a> {
    pub(super) who: &'a ServerSelector,
    pub(super) verb: Polarity,
}

impl Subject<'_> {
    /// Whether the condition holds, given the servers of which its plain verb is true.
    pub(super) fn holds(
        self,
        counterpart: Option<Counterpart>,
        world: &World,
        is_true_of: impl Fn(NodeId) -> Truth,
    ) -> Truth {
        let Subject { who, verb } = self;
        let plain = match counterpart {
            Some(counterpart) if self.leaves_out_counterpart() => who.holds_for_others(counterpart, world, &is_true_of),
            _ => who.holds_for(world, &is_true_of),
        };
        if verb.apply(plain)? {
            // Even a negated verb needs a server that has the role.
            return Ok(verb == Polarity::Positive || !who.ids(world).is_empty());
        }
        // "a follower has x=1" could also mean any follower.
        let is_counterpart = |id| counterpart.is_some_and(|counterpart| counterpart.id == id);
        let others = who.others_with_role(world).filter(|&id| !is_counterpart(id));
        Polarity::Positive.for_role(Ok(false), others.map(|id| verb.apply(is_true_of(id))))
    }

    /// A server that the script names is asked even about itself.
    fn leaves_out_counterpart(self) -> bool {
        self.who.is_any() || self.who.is_group()
    }

    /// Checks a group's `verdict` against the other servers that the role after the verb could mean. Asking each member
    /// is not enough: in "a majority can reach a candidate", each candidate counts toward its own majority.
    pub(super) fn check_other_counterparts(
        self,
        verdict: Truth,
        peers: Option<&ServerSelector>,
        world: &World,
        verdict_for: impl Fn(NodeId) -> Truth,
    ) -> Truth {
        match peers {
            Some(peers) if self.leaves_out_counterpart() => {
                let others = peers.others_with_role(world).map(|id| self.verb.apply(verdict_for(id)));
                self.verb
                    .apply(Polarity::Positive.for_role(self.verb.apply(verdict), others))
            }
            _ => verdict,
        }
    }
}

impl ServerSelector {
    /// If this stands for the first of the servers with a role, all of them.
    pub(super) fn all_with_role(&self, world: &World) -> Vec<NodeId> {
        match self {
            Self::Follower => Self::Followers.ids(world),
            Self::Candidate => Self::AllWith(Status::Candidate).ids(world),
            Self::Crashed => Self::AllWith(Status::Crashed).ids(world),
            _ => Vec::new(),
        }
    }

    /// If this stands for the first of the servers with a role, the rest of them.
    pub(super) fn others_with_role(&self, world: &World) -> impl Iterator<Item = NodeId> + use<> {
        self.all_with_role(world).into_iter().skip(1)
    }

    /// Like [`ServerSelector::holds_for`], for a relation with the counterpart.
    pub(super) fn holds_for_others(
        &self,
        counterpart: Counterpart,
        world: &World,
        holds: impl Fn(NodeId) -> Truth,
    ) -> Truth {
        self.holds_for(world, |id| match self {
            _ if id != counterpart.id => holds(id),
            Self::Majority => Ok(counterpart.supports_itself || holds(id)?),
            // The value that leaves the result to the others.
            _ => Ok(!self.is_any()),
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
