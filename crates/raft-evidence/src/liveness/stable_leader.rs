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

impl LivenessChecker {
    pub(super) fn check_signal(&mut self, signal: Signal, world: &World) -> Result<(), Outage> {
        match signal {
            Signal::Disturbed => (),
            // The limits on messages and the time to commit follow from the timing.
            Signal::Retimed => {
                self.cost = None;
                self.progress_at = world.now();
            }
            Signal::TimedOut {
                server,
                next_term,
                raised,
            } => return self.check_timeout(server, next_term, raised, world),
            Signal::HigherTerm { server, mine, theirs } => return self.check_higher_term(server, mine, theirs, world),
            // The others time out, as they would after a crash.
            Signal::LeaderRemoved => self.is_led = false,
            Signal::TimeoutNowReceived(server, started) => {
                self.removed_terms.retain(|&(term, _)| term != started);
                // A target that does not reach the whole group can lose its election, and has deposed the leader.
                if !self.group.contains(&server) {
                    self.forget_leader();
                }
            }
            Signal::TransferBegan(to) => {
                let last = |id| world.server(id).map(|server| server.log().last_index());
                let has_all_entries = last(to) == world.leader().and_then(last);
                let must_succeed = self.is_led && has_all_entries && self.group.contains(&to);
                self.transfer = must_succeed.then_some(to);
            }
            Signal::TransferAbandoned(to) => {
                if self.is_led && self.transfer == Some(to) {
                    return Err(Outage::TransferFailed);
                }
            }
        }
        Ok(())
    }

    /// Judges a server's timeout. `raised` says whether it has already raised its term to `next_term`.
    fn check_timeout(&mut self, server: NodeId, next_term: Term, raised: bool, world: &World) -> Result<(), Outage> {
        self.check_uninformed(server, world)?;
        let is_in_group = self.group.contains(&server);
        let is_removed = self.was_led && is_in_group && !self.is_member(world, server);

        // The leader tells a removed server of its removal. If it stepped down just then, the next leader does so when
        // the removed server campaigns, which must not affect the others. The same holds for a server that was away,
        // because the leader stops sending to a removed server that is silent.
        let was_away = self
            .removed_at
            .get(&server)
            .is_some_and(|&index| index <= self.unsettled_until);
        let has_new_leader = self.leader.is_none_or(|(_, term)| term.next() != next_term);
        let is_expected = is_removed && (was_away || has_new_leader || is_behind_leaders_snapshot(world, server));
        if self.is_led && (is_in_group || raised) && !is_expected {
            return Err(Outage::NeedlessTimeout);
        }

        // A term is blamed on removed servers only while no other server campaigns for it.
        if !is_removed {
            self.removed_terms.retain(|&(term, _)| term != next_term);
            return Ok(());
        }
        if raised {
            self.removed_terms.push((next_term, server));
        }
        if self.leader.is_some() {
            count_campaign(&mut self.campaigns, server)?;
        }
        Ok(())
    }

    /// Checks a removed server that may have been away. It campaigns until it asks a server that knows of the removal.
    /// It knows only the voters of its own configuration.
    fn check_uninformed(&mut self, server: NodeId, world: &World) -> Result<(), Outage> {
        let Some(&removed_at) = self.removed_at.get(&server) else {
            return Ok(());
        };
        let node = |id| world.node_of(id);
        let knows_of_removal = |id: &NodeId| node(*id).is_some_and(|node| node.commit_index() >= removed_at);
        let mut asked_voters = node(server).into_iter().flat_map(|node| node.configuration().voters());
        let can_learn = self.group.contains(&server)
            && self.leader.is_some()
            && !self.is_member(world, server)
            && asked_voters.any(|id| *id != server && self.group.contains(id) && knows_of_removal(id));
        if can_learn {
            count_campaign(&mut self.uninformed_campaigns, server)?;
        }
        Ok(())
    }

    /// Checks that a term which a removed server has started deposes no leader, unless Raft requires that.
    fn check_higher_term(&mut self, server: NodeId, mine: Term, theirs: Term, world: &World) -> Result<(), Outage> {
        // Did a removed server start the term? If so, does this server lack the entry that removed it, or has it been
        // added again since?
        let last_index = world.server(server).map(|server| server.log().last_index());
        let mut is_removed_term = false;
        let mut lacks_removal = false;
        let mut is_added_again = false;
        for (_, removed) in self.removed_terms.iter().filter(|(term, _)| *term == theirs) {
            is_removed_term = true;
            lacks_removal |= last_index < self.removed_at.get(removed).copied();
            is_added_again |= self.is_member(world, *removed);
        }

        // A member must pass on the term of a server that is a member too, as far as it knows (§5.1).
        if is_added_again || (lacks_removal && self.is_member(world, server)) {
            self.removed_terms.retain(|&(term, _)| term != theirs);
            return Ok(());
        }
        // A former member that lacks the entry takes the term too, and passes it on if it is added again.
        if lacks_removal {
            self.removed_terms.push((theirs, server));
        }
        if is_removed_term && self.leader == Some((server, mine)) {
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
