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

use raft_core::NodeId;
use raft_sim::World;

use crate::server_selector::ServerSelector;
use crate::truth::{self, Truth};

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
        match peers {
            Some(peers) if self.checks_each(peers) => {
                peers.holds_for(world, |id| any_matches(Some(&ServerSelector::Server(id))))
            }
            _ => any_matches(peers),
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
