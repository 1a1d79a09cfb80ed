//! Checks that nothing deposes a working leader: no needless timeout, no failed transfer and no removed server.
//!
//! The *group* is a majority of servers that work and reach each other. Once it follows one of its servers:
//!
//! - No server in the group may time out, and no server outside it may raise its term by timing out.
//! - A leadership transfer must succeed if its target is in the group and has all entries.
//! - As an exception, a removed server that has missed its removal may campaign, up to [`CAMPAIGNS_MAX`] times.
//!   If it is added again, it may still do so while the leader's first message is on its way.
//! - The terms that such a server starts must not depose the leader.
//!
//! A *disturbance* is a change to the servers, links, clocks or settings, after which elections are allowed again.

use std::collections::BTreeMap;

use raft_core::{Index, Round, Term};
use raft_sim::{NodeId, Packet, World};

use super::signals::Signal;
use super::{LivenessChecker, Outage};

/// How often a removed server may campaign while there is a leader. One campaign does not always tell it of its
/// removal: the leader that answers may have just been deposed, or not know yet that the removal is committed.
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
    /// How often each removed server in the group has campaigned against a leader since `was_led` became true.
    campaigns: BTreeMap<NodeId, u32>,
    /// How often each removed server has asked a voter that knows of the removal for its vote. This count does not wait
    /// for `was_led`, which may never become true if a removed server returns with a higher term.
    answerable_campaigns: BTreeMap<NodeId, u32>,
    /// The terms for which only removed servers have campaigned, each with a removed server that can spread it.
    terms_of_removed: Vec<(Term, NodeId)>,
}

impl Leadership {
    /// Allows `term` to depose the leader, because it no longer comes from removed servers alone.
    fn allow_term(&mut self, term: Term) {
        self.terms_of_removed.retain(|&(other, _)| other != term);
    }
}

impl LivenessChecker {
    /// Records an event of the last step, and fails if it breaks one of this module's rules.
    pub(super) fn check_signal(&mut self, signal: Signal, world: &World) -> Result<(), Outage> {
        match signal {
            Signal::Disturbed => (),
            // The timeouts have changed. The limits on messages and on the time to commit depend on them, so both
            // measurements start over.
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
            Signal::TimeoutNowReceived(server, term) => {
                self.leadership.allow_term(term);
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

    /// Checks that `server` was allowed to time out, and counts the campaign if the server has been removed.
    /// `has_raised_term` is false for a pre-vote and for a leader that steps down: neither is in `next_term` yet.
    fn check_timeout(
        &mut self,
        server: NodeId,
        next_term: Term,
        has_raised_term: bool,
        world: &World,
    ) -> Result<(), Outage> {
        self.count_answerable_campaign(server, world)?;
        let is_in_group = self.group.contains(&server);
        let is_removed = self.leadership.was_led && is_in_group && !self.membership.is_member(world, server);

        let can_disrupt = is_in_group || has_raised_term;
        let gets_no_heartbeats = is_removed || (is_in_group && self.is_being_added_again(server, world));
        let is_expected = gets_no_heartbeats && self.may_have_missed_removal(server, next_term, world);
        if self.leadership.is_led && can_disrupt && !is_expected {
            return Err(Outage::NeedlessTimeout);
        }

        // A term is blamed on removed servers only while no other server campaigns for it.
        if !is_removed {
            self.leadership.allow_term(next_term);
            return Ok(());
        }
        if has_raised_term {
            self.leadership.terms_of_removed.push((next_term, server));
        }
        if self.leadership.leader.is_some() {
            count_campaign(&mut self.leadership.campaigns, server)?;
        }
        Ok(())
    }

    /// Whether a server that never learned of its removal is a member again, and the leader is only now contacting it.
    /// Its election timer is then still running from the time when nobody owed it a heartbeat.
    pub(super) fn is_being_added_again(&self, server: NodeId, world: &World) -> bool {
        let leader = world.leader().and_then(|id| world.node_of(id));
        let (Some(leader), Some(node)) = (leader, world.node_of(server)) else {
            return false;
        };
        let removal = self.membership.last_removed_at.get(&server);
        let progress = leader.leader_state().and_then(|state| state.progress.get(server));
        let is_from_leader = |packet: &Packet| match packet {
            Packet::Raft(message) => message.from == leader.id() && message.to == server,
            _ => false,
        };
        removal.is_some_and(|&index| node.commit_index() < index)
            && leader.configuration().contains(server)
            && progress.is_some_and(|peer| peer.acked_round == Round::NONE)
            && world.in_flight().any(|in_flight| is_from_leader(&in_flight.packet))
    }

    /// The leader normally tells a removed server of its removal. The server can miss that message if it was away, if
    /// the leader has changed, or if the leader has compacted entries that the server lacks. It then learns of the
    /// removal by campaigning.
    fn may_have_missed_removal(&self, server: NodeId, next_term: Term, world: &World) -> bool {
        // Entries up to `unsettled_until` were committed before every server had recovered from the last disturbance.
        let may_have_been_away = self
            .membership
            .last_removed_at
            .get(&server)
            .is_some_and(|&index| index <= self.unsettled_until);
        let has_new_leader = self.leadership.leader.is_none_or(|(_, term)| term.next() != next_term);
        may_have_been_away || has_new_leader || is_behind_leaders_snapshot(world, server)
    }

    /// Counts a removed server's campaign if the answers should tell it of its removal. The server asks only the voters
    /// of its own, possibly outdated, configuration, so one of those must be in the group and know of the removal.
    fn count_answerable_campaign(&mut self, server: NodeId, world: &World) -> Result<(), Outage> {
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
            count_campaign(&mut self.leadership.answerable_campaigns, server)?;
        }
        Ok(())
    }

    /// Checks a server in term `mine` that has seen the higher term `theirs`. If that term comes from removed servers
    /// alone, it must not depose the leader.
    fn check_higher_term(&mut self, server: NodeId, mine: Term, theirs: Term, world: &World) -> Result<(), Outage> {
        let terms_of_removed = self.leadership.terms_of_removed.iter();
        let sources: Vec<NodeId> = terms_of_removed
            .filter(|&&(term, _)| term == theirs)
            .map(|&(_, removed)| removed)
            .collect();
        if sources.is_empty() {
            return Ok(());
        }

        let mut removals = sources.iter().filter_map(|id| self.membership.removed_at.get(id));
        let lacks_removal = removals.any(|&index| is_unaware_of_commit(world, server, index));
        let is_added_again = sources.iter().any(|&id| self.membership.is_member(world, id));

        // The term is legitimate if its source is a member again. It also becomes legitimate when it reaches a member
        // that does not know that the removal is committed. The removed server might still be needed, so that member
        // must adopt the term (§5.1), and will pass it on.
        if is_added_again || (lacks_removal && self.membership.is_member(world, server)) {
            self.leadership.allow_term(theirs);
            return Ok(());
        }
        // Here `server` is not a member either. It adopts the term, and so becomes another source.
        if lacks_removal {
            self.leadership.terms_of_removed.push((theirs, server));
        }
        if self.leadership.leader == Some((server, mine)) {
            return Err(Outage::RemovedDeposes);
        }
        Ok(())
    }
}

/// Whether a server cannot know that the entry at `index` is committed: it lacks the entry, or no leader has said so
/// yet. A server that has just started is aware, because it treats its latest configuration as committed.
fn is_unaware_of_commit(world: &World, id: NodeId, index: Index) -> bool {
    world.server(id).is_none_or(|server| {
        let awaits_commit = server.has_known_leader() && server.node().is_some_and(|node| node.commit_index() < index);
        server.log().last_index() < index || awaits_commit
    })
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
