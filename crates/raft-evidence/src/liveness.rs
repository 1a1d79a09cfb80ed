//! Checks liveness while some servers are faulty or removed.
//!
//! The simulator checks liveness only while all members work ([`World::is_healthy`]). Raft promises more: a working
//! majority is enough. This checker looks for such a majority, called the *group*. Its servers are running, reach each
//! other in both directions and meet Raft's timing requirement. They must be a majority of every configuration that can
//! be in force, including both halves of a joint one.
//!
//! # What is checked
//!
//! - **Commits**: the cluster commits something new within [`World::liveness_timeout_us`], unless it has nothing left
//!   to commit.
//! - **The leader stays**: once the whole group follows one of its servers, none of them times out. This holds even
//!   during a leadership transfer, a change of all servers' timeouts, or a membership change that keeps the leader.
//! - **Removed servers stop campaigning**: a server that missed its own removal gives up after two elections, provided
//!   that it asks a server that knows of the removal.
//! - **Little is wasted**: no server in the group receives more than [`CostChecker`] allows.
//!
//! # Which faults are tolerated
//!
//! With PreVote and CheckQuorum, the servers outside the group can be faulty in any way. They can spoil a single
//! election, but cannot keep raising the term.
//!
//! Without those extensions, partly connected servers can depose leaders forever, and a leader that receives nothing
//! never steps down (dissertation, §6.2). The leader is then not required to stay. Commits are required only if at most
//! one server is faulty in this way, and it either has a stalled disk or is a non-leader that receives nothing.
//!
//! # Usage
//!
//! The caller passes every event to `record`, and calls `check` after every step or command. A *disturbance* is a
//! command that can change which servers work. After each one, the checker finds the group again and starts over.

mod group;
mod guarantee;
mod membership;
mod outage;
mod progress;
mod signals;
mod stable_leader;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use raft_core::{Configuration, Index, Settings};
use raft_sim::{Event, Instant, NodeId, Observer, World};

use crate::cost::{CostChecker, Resource, Usages};
use crate::waits::WaitChecker;
use group::leader_of;
pub(crate) use group::{find_group, is_led};
use guarantee::{Guarantee, guarantee_for};
use membership::Membership;
pub use outage::Outage;
use progress::{Progress, is_idle};
use signals::Signal;
use stable_leader::Leadership;

/// A removed server may need a snapshot to learn of its removal. Its vote requests make the leader start over, so it
/// may receive this many times as many chunks as a member.
const REMOVED_CHUNKS_FACTOR: u64 = 3;

/// Observes a world, and checks it after each step.
#[derive(Clone, Debug, Default)]
pub struct LivenessChecker {
    /// The events since the last check that matter for liveness.
    signals: Vec<Signal>,
    /// The settings after the last disturbance.
    settings: Option<Settings>,
    /// The servers that work together.
    group: BTreeSet<NodeId>,
    /// How many servers there were when the group was determined, or 0 before the first check.
    servers: usize,
    /// When to check next if no relevant event happens.
    check_at: Instant,
    membership: Membership,
    leadership: Leadership,
    disturbed_at: Instant,
    /// The last entry that was committed within an election timeout of the last disturbance. A server may have missed a
    /// removal up to this index.
    unsettled_until: Index,
    /// When the cluster last made progress.
    progress_at: Instant,
    /// The cluster's progress at `progress_at`.
    progress: Progress,
    /// The guarantee at the last check.
    guarantee: Guarantee,
    /// Counts what servers receive while there is a guarantee.
    cost: Option<CostChecker>,
    /// How close any member has come to the bounds.
    highest_usages: Usages,
    /// Checks that nobody waits for an answer that a server could give. This applies even without a group.
    waits: WaitChecker,
}

impl Observer for LivenessChecker {
    fn observe(&mut self, event: Event) {
        self.record(&event);
    }
}

impl LivenessChecker {
    /// The time between two checks without relevant events, in microseconds.
    const CHECK_EVERY_US: u64 = 10_000;

    /// Records an event.
    pub fn record(&mut self, event: &Event) {
        self.waits.record(event);
        if let Some(cost) = &mut self.cost {
            cost.record(event);
        }
        self.signals.extend(Signal::of(event, self.settings.as_ref()));
    }

    /// Executes all steps up to a time, and checks the world after each one.
    ///
    /// # Errors
    ///
    /// The violated guarantee.
    pub fn advance(&mut self, world: &mut World, until: Instant) -> Result<(), Outage> {
        self.check(world)?;
        while world.next_step_at().is_some_and(|next| next <= until) {
            world.step(self);
            self.check(world)?;
        }
        world.advance_to(until, self);
        self.check(world)
    }

    /// How long the cluster may take to commit something. Without PreVote and CheckQuorum a faulty server can spoil any
    /// election by starting a higher term, so the others get three times as many attempts.
    pub fn commit_timeout_us(&self, world: &World) -> u64 {
        let factor = if self.guarantee == Guarantee::Commits { 3 } else { 1 };
        factor * world.liveness_timeout_us()
    }

    /// Whether the cluster must be able to commit a write now.
    pub fn expects_commits(&self) -> bool {
        self.guarantee != Guarantee::Nothing
    }

    /// Checks the world after a step or a command.
    ///
    /// # Errors
    ///
    /// The violated guarantee.
    pub fn check(&mut self, world: &World) -> Result<(), Outage> {
        self.waits.check(world).map_err(Outage::Wait)?;
        if let Some(cost) = &mut self.cost {
            cost.count(world, &self.group);
        }

        // The remaining checks run only after a relevant event, or when the periodic check is due.
        if self.signals.is_empty() && world.now() < self.check_at {
            return Ok(());
        }
        self.check_at = world.now().after_us(LivenessChecker::CHECK_EVERY_US);

        let signals = std::mem::take(&mut self.signals);
        // Events before the first check do not count.
        let is_first_check = self.servers == 0;
        let is_disturbed = is_first_check || signals.iter().any(|signal| matches!(signal, Signal::Disturbed));
        self.membership.search_committed(world);
        if is_disturbed || self.servers != world.servers().len() {
            self.group = find_group(world, &self.membership.committed);
            self.servers = world.servers().len();
            self.settings = Some(world.settings().clone());
        }

        self.guarantee = guarantee_for(&self.group, &self.membership, world);
        if is_disturbed || self.guarantee == Guarantee::Nothing {
            self.start_over(world.now());
            return Ok(());
        }

        for signal in signals {
            self.check_signal(signal, world)?;
        }

        self.track_leader(world);
        self.check_progress(world)?;
        self.check_cost(world)
    }

    /// Forgets the leader and the counted traffic, and gives the cluster its full time to make progress again.
    fn start_over(&mut self, now: Instant) {
        self.leadership = Leadership::default();
        self.cost = None;
        self.progress_at = now;
        self.progress = Progress::default();
        self.disturbed_at = now;
    }

    /// Notes whether the group has a leader that must stay from now on.
    fn track_leader(&mut self, world: &World) {
        // Heartbeats that were lost before the disturbance can still cause a timeout until one election timeout later.
        let has_settled = world.now().since_us(self.disturbed_at) >= world.settings().election_timeout_us_max;
        if !has_settled {
            self.unsettled_until = self.membership.searched_up_to;
        }
        if self.guarantee == Guarantee::LeaderStays && !self.leadership.is_led && has_settled {
            self.leadership.is_led = is_led(world, &self.group);
            self.leadership.was_led |= self.leadership.is_led;
        }
        self.leadership.leader = leader_of(world, &self.group);
    }

    /// Fails if the cluster has had work to do for too long without making progress.
    fn check_progress(&mut self, world: &World) -> Result<(), Outage> {
        let progress = Progress::of(world);
        if progress > self.progress || is_idle(world) {
            self.progress_at = world.now();
            self.progress = progress;
        }
        if world.now().since_us(self.progress_at) >= self.commit_timeout_us(world) {
            return Err(Outage::NothingCommitted);
        }
        Ok(())
    }

    /// Fails if a server in the group has received more messages than Raft needs.
    fn check_cost(&mut self, world: &World) -> Result<(), Outage> {
        // Not `World::members`, which also counts a removed server while a member that is behind still names it.
        let members: Vec<NodeId> = self
            .membership
            .configurations(world)
            .flat_map(Configuration::members)
            .collect();
        let cost = self
            .cost
            .get_or_insert_with(|| CostChecker::new(world, members.clone()));
        for (id, usages) in cost.usages(world) {
            if !self.group.contains(&id) {
                continue;
            }
            if members.contains(&id) {
                self.highest_usages.keep_highest(&usages);
                if let Some(resource) = usages.exceeded() {
                    return Err(Outage::Waste(resource));
                }
            } else {
                // For a removed server, only the chunks are limited.
                let chunks = usages.of(Resource::Chunks);
                if chunks.spent > REMOVED_CHUNKS_FACTOR * chunks.allowed {
                    return Err(Outage::Waste(Resource::Chunks));
                }
            }
        }
        Ok(())
    }

    /// How close any member has come to the bounds of [`CostChecker`].
    pub fn highest_usages(&self) -> &Usages {
        &self.highest_usages
    }
}
