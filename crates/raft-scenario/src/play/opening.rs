//! Sees the opening through, until the server that `leader:` names has a lasting lead.
//!
//! One campaign is not always enough. Voters can deny it because they have just started with leases or have already
//! voted, and a server with manual timeouts never tries again. Or the server wins, and is then deposed by a server that
//! the header gave a higher term, or by one that times out just before the first heartbeat arrives.
//!
//! The opening waits to see what happens, and rewinds any wait that comes to nothing. So it only adds a campaign
//! where one is needed, and no idle time remains in the history.

use raft_core::Node;
use raft_sim::{Config, World};

use super::checkpoint::Checkpoint;
use super::runner::{RunningOpening, ScriptRunner};
use crate::opening::{Opening, WAIT_US_MAX};
use crate::tally::Epoch;
use crate::{Block, Condition, Defeat, FailureKind, ServerSelector, ServerState, When};

/// How often a campaign that has led nowhere is repeated.
const RETRIES_MAX: u32 = 6;

impl RunningOpening {
    /// How long to let the last campaign run before the next one, or `None` if another one would not help.
    fn next_retry_us(&mut self, world: &World) -> Option<u64> {
        let leader = self.plan.leader;
        let timeouts_us = world
            .running_nodes()
            .map(Node::settings)
            .map(|settings| settings.election_timeout_us_max.max(settings.leader_stickiness_us()));
        let timeout_us = timeouts_us.max()?;
        let is_manual = world
            .config()
            .manual_timeouts
            .iter()
            .any(|manual| manual.server == leader);
        let has_retried_by_itself = !is_manual && timeout_us * u64::from(RETRIES_MAX) < WAIT_US_MAX;
        let can_win = matches!(self.plan.defeat(world), Defeat::NoVotesInTime | Defeat::SteppedDown);
        if !can_win || has_retried_by_itself || self.retries == RETRIES_MAX {
            return None;
        }
        // The pause doubles, because a round trip can take longer than an election timeout.
        let pause_us = timeout_us << self.retries;
        self.retries += 1;
        Some(pause_us)
    }
}

impl ScriptRunner {
    /// Ends one of the opening's `when`s, which began with `checkpoint` and `epoch`. Returns the blocks to run next.
    pub(super) fn end_opening_wait(
        &mut self,
        block: &Block,
        conditions: &[Condition],
        checkpoint: Checkpoint,
        epoch: Epoch,
    ) -> Vec<Block> {
        let is_met = self.holds(conditions, self.last_when_ended);
        let opening = self.opening.as_mut().expect("the opening is running");
        let plan = opening.plan.clone();

        if let Some(victory) = opening.victory.take() {
            if is_met && self.world.leader() == Some(plan.leader) {
                return vec![victory];
            } else if is_met {
                return vec![plan.campaign(When::After(0)), victory];
            }
            // The leader and the other server never hear from each other.
            self.restore(checkpoint, epoch);
            self.end_opening();
            return Vec::new();
        }
        if !block.actions.is_empty() {
            // This block only waits for the moment of another campaign.
            if !is_met {
                self.restore(checkpoint, epoch);
            }
            return Vec::new();
        }

        // To the author's first `when`, all attempts together are the previous `when`.
        if self.last_when_began == Epoch::FIRST {
            self.last_when_began = epoch;
        }
        // It is enough that the server leads, even if a follower lags.
        if self.world.leader() == Some(plan.leader) {
            let threat_ends = deposal_by_higher_term(&self.world)
                .or_else(|| impatient_rival_follows(&plan, &self.recording.config, &self.world));
            if let Some(condition) = threat_ends {
                opening.victory = Some(block.clone());
                return vec![plan.wait(When::Until(vec![condition]))];
            }
        } else if let Some(pause_us) = opening.next_retry_us(&self.world) {
            self.restore(checkpoint, epoch);
            return vec![plan.campaign(When::After(pause_us)), block.clone()];
        } else {
            let kind = FailureKind::NotElected(plan.leader, plan.defeat(&self.world));
            self.fail(block.line, &block.text, kind, conditions);
            self.missed_line = Some(block.line);
        }
        self.end_opening();
        Vec::new()
    }
}

/// If a server has a higher term than the leader, the condition that the leader has learned of it.
fn deposal_by_higher_term(world: &World) -> Option<Condition> {
    let leader = world.leader()?;
    let term = world.node_of(leader)?.current_term();
    let is_outranked = world.running_nodes().any(|node| node.current_term() > term);
    is_outranked.then_some(Condition::Server(
        ServerSelector::Server(leader),
        ServerState::PastTerm(term),
    ))
}

/// If a rival would campaign before the leader's first message reaches it, the condition that it follows the leader.
fn impatient_rival_follows(plan: &Opening, config: &Config, world: &World) -> Option<Condition> {
    let term = world.node_of(plan.leader)?.current_term();
    let rival = world.running_nodes().find(|rival| {
        let latency_us = world.network().link(plan.leader, rival.id()).latency_us_max;
        // A link that is slower than the election timeout is part of the author's story.
        if rival.leader().is_some() || latency_us > rival.settings().election_timeout_us_max.min(WAIT_US_MAX) {
            return false;
        }
        let mut future = world.clone();
        future.set_manual_timeouts(plan.timeouts_after(config, world));
        future.advance_to(world.now().after_us(latency_us), &mut ());
        future
            .node_of(rival.id())
            .is_some_and(|later| later.current_term() > term)
    })?;
    let follows = ServerState::Follows(Some(ServerSelector::Server(plan.leader)));
    Some(Condition::Server(ServerSelector::Server(rival.id()), follows))
}
