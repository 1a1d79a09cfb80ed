//! Checks that nothing deposes a working leader: no needless timeout, no failed transfer and no removed server.
//!
//! The *group* is a majority of servers that work and reach each other. Once it follows one of its servers (`is_led`),
//! none of them may time out. The exception is a removed server that has not learned of its removal. It may campaign a
//! few times, and the terms that it starts are kept in `removed_terms` to check that they depose no leader.

use std::collections::BTreeMap;

use raft_core::Term;
use raft_sim::{NodeId, World};

use super::signals::Signal;
use super::{LivenessChecker, Outage};

/// How often a removed server can campaign while there is a leader. The first answers can come from a leader that
/// has just been deposed, or that does not know yet that the removal is committed.
const CAMPAIGNS_MAX: u32 = 2;

/// The group's leader and the threats to it. Resetting this allows elections until there is a leader again.
#[derive(Clone, Debug, Default)]
pub(super) struct Leadership {
    /// Whether the whole group follows one of its servers, or the successor after a transfer.
    pub(super) is_led: bool,
    /// Whether `is_led` has been true since the last disturbance.
    pub(super) was_led: bool,
    /// The target of a transfer that must succeed.
    transfer: Option<NodeId>,
    /// The leader, if it is in the group, and its term, at the last check.
    pub(super) leader: Option<(NodeId, Term)>,
    /// How often each removed server has campaigned while there was a leader.
    campaigns: BTreeMap<NodeId, u32>,
    /// The same count for servers that may have been away when they were removed, and so have their own terms.
    uninformed_campaigns: BTreeMap<NodeId, u32>,
    /// The terms that only removed servers have started, each with that server.
    removed_terms: Vec<(Term, NodeId)>,
}

impl LivenessChecker {
    pub(super) fn check_signal(&mut self, signal: Signal, world: &World) -> Result<(), Outage> {
        match signal {
            Signal::Disturbed => (),
            // The limits on messages and on the time to commit depend on the timeouts, so both counts start over.
            Signal::Retimed => {
                self.cost = None;
                self.progress_at = world.now();
            }
            Signal::TimedOut {
                server,
                next_term,
                has_raised_term,
            } => return self.check_timeout(server, next_term, has_raised_term, world),
            Signal::HigherTerm { server, mine, theirs } => return self.check_higher_term(server, mine, theirs, world),
            // The others time out, as they would after a crash.
            Signal::LeaderRemoved => self.leadership.is_led = false,
            Signal::TimeoutNowReceived(server, started) => {
                self.leadership.removed_terms.retain(|&(term, _)| term != started);
                // A target that does not reach the whole group can lose its election, and has deposed the leader.
                if !self.group.contains(&server) {
                    self.leadership = Leadership::default();
                }
            }
            Signal::TransferBegan(to) => {
                let last = |id| world.server(id).map(|server| server.log().last_index());
                let has_all_entries = last(to) == world.leader().and_then(last);
                let must_succeed = self.leadership.is_led && has_all_entries && self.group.contains(&to);
                self.leadership.transfer = must_succeed.then_some(to);
            }
            Signal::TransferAbandoned(to) => {
                if self.leadership.is_led && self.leadership.transfer == Some(to) {
                    return Err(Outage::TransferFailed);
                }
            }
        }
        Ok(())
    }

    /// Judges a server's timeout. `has_raised_term` says whether it has already raised its term to `next_term`.
    fn check_timeout(
        &mut self,
        server: NodeId,
        next_term: Term,
        has_raised_term: bool,
        world: &World,
    ) -> Result<(), Outage> {
        self.check_uninformed(server, world)?;
        let is_in_group = self.group.contains(&server);
        let is_removed = self.leadership.was_led && is_in_group && !self.membership.is_member(world, server);

        let is_expected = is_removed && self.may_have_missed_removal(server, next_term, world);
        if self.leadership.is_led && (is_in_group || has_raised_term) && !is_expected {
            return Err(Outage::NeedlessTimeout);
        }

        // A term is blamed on removed servers only while no other server campaigns for it.
        if !is_removed {
            self.leadership.removed_terms.retain(|&(term, _)| term != next_term);
            return Ok(());
        }
        if has_raised_term {
            self.leadership.removed_terms.push((next_term, server));
        }
        if self.leadership.leader.is_some() {
            count_campaign(&mut self.leadership.campaigns, server)?;
        }
        Ok(())
    }

    /// The leader normally tells a removed server of its removal. The server can miss that message if it was away, if
    /// the leader has changed, or if the leader has compacted entries that the server lacks. It then learns of the
    /// removal by campaigning.
    fn may_have_missed_removal(&self, server: NodeId, next_term: Term, world: &World) -> bool {
        let was_away = self
            .membership
            .removed_at
            .get(&server)
            .is_some_and(|&index| index <= self.unsettled_until);
        let has_new_leader = self.leadership.leader.is_none_or(|(_, term)| term.next() != next_term);
        was_away || has_new_leader || is_behind_leaders_snapshot(world, server)
    }

    /// Checks a removed server that may have been away. It campaigns until it asks a server that knows of the removal.
    /// It knows only the voters of its own configuration.
    fn check_uninformed(&mut self, server: NodeId, world: &World) -> Result<(), Outage> {
        let Some(&removed_at) = self.membership.removed_at.get(&server) else {
            return Ok(());
        };
        let node = |id| world.node_of(id);
        let knows_of_removal = |id: &NodeId| node(*id).is_some_and(|node| node.commit_index() >= removed_at);
        let mut asked_voters = node(server).into_iter().flat_map(|node| node.configuration().voters());
        let can_learn = self.group.contains(&server)
            && self.leadership.leader.is_some()
            && !self.membership.is_member(world, server)
            && asked_voters.any(|id| *id != server && self.group.contains(id) && knows_of_removal(id));
        if can_learn {
            count_campaign(&mut self.leadership.uninformed_campaigns, server)?;
        }
        Ok(())
    }

    /// Checks that a term which a removed server has started deposes no leader, unless Raft requires that.
    fn check_higher_term(&mut self, server: NodeId, mine: Term, theirs: Term, world: &World) -> Result<(), Outage> {
        let removed_terms = self.leadership.removed_terms.iter();
        let starters: Vec<NodeId> = removed_terms
            .filter(|&&(term, _)| term == theirs)
            .map(|&(_, removed)| removed)
            .collect();
        if starters.is_empty() {
            return Ok(());
        }

        let last_index = world.server(server).map(|server| server.log().last_index());
        let mut removals = starters.iter().filter_map(|id| self.membership.removed_at.get(id));
        let lacks_removal = removals.any(|&index| last_index < Some(index));
        let is_added_again = starters.iter().any(|&id| self.membership.is_member(world, id));

        // A member must pass on the term of a server that is a member too, as far as it knows (§5.1).
        if is_added_again || (lacks_removal && self.membership.is_member(world, server)) {
            self.leadership.removed_terms.retain(|&(term, _)| term != theirs);
            return Ok(());
        }
        // A former member that lacks the entry takes the term too, and passes it on if it is added again.
        if lacks_removal {
            self.leadership.removed_terms.push((theirs, server));
        }
        if self.leadership.leader == Some((server, mine)) {
            return Err(Outage::RemovedDeposes);
        }
        Ok(())
    }
}

/// Counts a removed server's campaign, and fails if it has had too many.
fn count_campaign(campaigns: &mut BTreeMap<NodeId, u32>, server: NodeId) -> Result<(), Outage> {
    let count = campaigns.entry(server).or_default();
    *count += 1;
    if *count > CAMPAIGNS_MAX {
        return Err(Outage::RemovedCampaigns);
    }
    Ok(())
}

/// Whether the leader has compacted entries that a server lacks. If the server has been removed, it may then reject the
/// leader's final message, and learns of the removal only when it campaigns.
fn is_behind_leaders_snapshot(world: &World, id: NodeId) -> bool {
    let leader = world.leader().and_then(|leader| world.node_of(leader));
    leader
        .zip(world.node_of(id))
        .is_some_and(|(leader, node)| node.log().last_index().next() < leader.log().first_index())
}
