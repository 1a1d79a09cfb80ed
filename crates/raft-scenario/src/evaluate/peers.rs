//! Evaluates the *peers* of a condition: the servers after the verb, as in "S1 sent a vote to S2, S3".
//!
//! How many of the peers must match follows English usage:
//!
//! | peers                        | the condition holds if | its negation holds if |
//! | ---------------------------- | ---------------------- | --------------------- |
//! | a list, such as "S2, S3"     | all match              | none matches          |
//! | "everybody", "the followers" | all match              | not all match         |
//! | "a majority"                 | more than half match   | at most half match    |
//! | "somebody", a zone           | any matches            | none matches          |
//!
//! The caller applies the negation. So for a negated list, this module reports whether *any* of its servers matches.
//! Results are [`Truth`]s, in which an error means "unknown".
//!
//! "a follower", "a candidate" and "the crashed server" mean the first such server. If only another one matches, both
//! the condition and its negation are unknown.

use raft_core::NodeId;
use raft_sim::World;

use crate::server_selector::ServerSelector;
use crate::truth::{self, Truth, Unknown};

/// Whether a condition is inside a negation. As in English, "sent a vote to S2, S3" means both servers, and "never sent
/// a vote to S2, S3" means neither.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Polarity {
    Positive,
    Negated,
}

impl Polarity {
    pub(super) fn apply(self, truth: Truth) -> Truth {
        match self {
            Polarity::Positive => truth,
            Polarity::Negated => truth::not(truth),
        }
    }

    /// The verdict for the `first` server with a role, unless one of the `others` casts doubt on it.
    ///
    /// A positive claim is settled if the first server fits. A negative one, such as "cannot reach a follower", can
    /// mean one follower or all of them, so they must all agree.
    pub(super) fn for_role(self, first: Truth, mut others: impl Iterator<Item = Truth>) -> Truth {
        let holds = first?;
        let is_settled = holds && self == Polarity::Positive;
        if !is_settled && others.any(|other| other == Ok(!holds) || other == Err(Unknown::UnclearRole)) {
            return Err(Unknown::UnclearRole);
        }
        Ok(holds)
    }

    /// Whether these peers must be checked one by one. Otherwise, any of them will do, as for "somebody" or a zone.
    pub(super) fn checks_each(self, peers: &ServerSelector) -> bool {
        match peers {
            ServerSelector::List(_) | ServerSelector::AllWith(_) => self == Polarity::Positive,
            _ => peers.is_group(),
        }
    }

    /// Whether enough of `peers` match, according to the table above.
    ///
    /// `any_matches` tests whether at least one server of a selector matches. It gets either one peer at a time or the
    /// whole selector, which is `None` if the condition names no peers.
    pub(super) fn involves(
        self,
        peers: Option<&ServerSelector>,
        world: &World,
        any_matches: impl Fn(Option<&ServerSelector>) -> Truth,
    ) -> Truth {
        let matches = |id| any_matches(Some(&ServerSelector::Server(id)));
        match peers {
            Some(who) if self.checks_each(who) => who.holds_for(world, matches),
            Some(who) => Polarity::Positive.for_role(any_matches(peers), who.others_with_role(world).map(matches)),
            None => any_matches(None),
        }
    }

    /// Compares the server that a condition names with the actual one. For "S1 voted for S2", `expected` is S2 and
    /// `actual` is S1's vote. In both arguments, `None` means nobody.
    pub(super) fn refers_to(self, expected: Option<&ServerSelector>, actual: Option<NodeId>, world: &World) -> Truth {
        self.involves(expected, world, |selector| match selector {
            None => Ok(actual.is_none()),
            Some(selector) => {
                selector.check_zone(world)?;
                Ok(actual.is_some_and(|id| selector.ids(world).contains(&id)))
            }
        })
    }
}

impl ServerSelector {
    /// Like [`ServerSelector::holds_for`], for the servers after a verb.
    pub(super) fn holds_for_peers(&self, world: &World, holds: impl Fn(NodeId) -> Truth) -> Truth {
        Polarity::Positive.for_role(self.holds_for(world, &holds), self.others_with_role(world).map(&holds))
    }
}
