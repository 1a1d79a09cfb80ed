//! What it means when a condition names several *peers*: the servers after the verb, as in "S1 granted S2, S3".

use raft_core::NodeId;
use raft_sim::World;

use crate::server_selector::ServerSelector;
use crate::truth::Truth;

/// Whether a condition is inside a negation. As in English, "sent a vote to S2, S3" means both servers, and "never sent
/// a vote to S2, S3" means neither.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Polarity {
    Positive,
    Negated,
}

impl Polarity {
    /// Whether these peers must be checked one by one. Otherwise, any of them will do, as for "somebody" or a zone.
    pub(super) fn checks_each(self, peers: &ServerSelector) -> bool {
        peers.is_group() || (self == Polarity::Positive && matches!(peers, ServerSelector::List(_)))
    }

    /// Whether enough of `peers` are involved. `involves_any` says whether any of the given servers is.
    pub(super) fn involves(
        self,
        peers: Option<&ServerSelector>,
        world: &World,
        involves_any: impl Fn(Option<&ServerSelector>) -> Truth,
    ) -> Truth {
        match peers {
            Some(peers) if self.checks_each(peers) => {
                peers.holds_for(world, |id| involves_any(Some(&ServerSelector::Server(id))))
            }
            _ => involves_any(peers),
        }
    }

    /// Whether `who` stands for the server `meant`. Without a selector, whether `meant` is `None`.
    pub(super) fn refers_to(self, who: Option<&ServerSelector>, meant: Option<NodeId>, world: &World) -> Truth {
        self.involves(who, world, |who| {
            let Some(who) = who else { return Ok(meant.is_none()) };
            who.check_zone(world)?;
            Ok(meant.is_some_and(|id| who.ids(world).contains(&id)))
        })
    }
}
