//! Checks liveness while some servers are faulty or removed.
//!
//! The world itself checks liveness only if all members work ([`World::is_healthy`]). This checker looks for a *group*:
//! servers that run, reach each other in both directions, keep to the timing requirement, and have a majority of every
//! configuration that can be in force (of both halves of a joint one). If there is such a group, Raft guarantees two
//! things:
//!
//! - **Commits**: the cluster commits something new within [`World::liveness_timeout_us`], or has nothing left to
//!   commit. Servers outside the group can disturb only single elections: with PreVote and CheckQuorum they cannot
//!   raise the term again and again.
//! - **The leader stays**: once the whole group follows a leader of the group, none of its servers times out. This also
//!   holds during a transfer of leadership or a membership change, unless the change removes the leader, and when
//!   all servers get other timeouts.
//!
//! With PreVote and CheckQuorum, the servers outside the group can be faulty in any way. Without them, partly connected
//! servers can depose leaders forever, and a leader that receives nothing does not step down (dissertation, §6.2).
//! Then the guarantee is only about commits, and only if there is at most one such server, which receives nothing and
//! is not the leader, or whose disk has stalled.
//!
//! Two more things are guaranteed to the servers of a group:
//!
//! - **Removed servers learn of it**: a server that was away when it was removed stops its elections after two of them,
//!   if it asks a server that knows.
//! - **Little is wasted**: no server receives more than [`CostChecker`] allows.
//!
//! The caller passes every event to `record`, and calls `check` after every step or command. A *disturbance* is a
//! command that can change which servers work. After each one, the checker finds the group again and starts over.

mod group;
mod progress;
mod signals;
mod stable_leader;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Configuration, Index, Payload, Role, Rules, Settings, Term};
use raft_sim::{Event, Instant, NodeId, Observer, Server, World};

use crate::cost::{CostChecker, Resource, Usages};
use crate::waits::{NeedlessWait, WaitChecker};
use group::leader_of;
pub(crate) use group::{find_group, is_led};
use progress::{Progress, is_idle};
use signals::Signal;

/// A removed server may need a snapshot to learn of its removal. Its vote requests make the leader start over, so it
/// may receive this many times as many chunks as a member.
const REMOVED_CHUNKS_FACTOR: u64 = 3;

/// A violated guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outage {
    /// A majority worked, but nothing was committed in time.
    NothingCommitted,
    /// A server timed out although there was a working leader, or a transfer had just succeeded.
    NeedlessTimeout,
    /// A removed server deposed a leader.
    RemovedDeposes,
    /// A removed server that could receive the leader's messages campaigned again and again.
    RemovedCampaigns,
    /// A transfer to a server that had all entries failed.
    TransferFailed,
    /// A server received more than Raft needs.
    Waste(Resource),
    /// A client or a leader waited for an answer that a server could have given.
    Wait(NeedlessWait),
}

impl Outage {
    /// The outage as a clause of a sentence.
    pub fn describe(self) -> &'static str {
        match self {
            Outage::NothingCommitted => "a majority was up and connected, but nothing was committed",
            Outage::NeedlessTimeout => "a server timed out even though there was a working leader",
            Outage::RemovedDeposes => "a removed server deposed a leader",
            Outage::RemovedCampaigns => {
                "a removed server kept campaigning even though it was receiving the leader's messages"
            }
            Outage::TransferFailed => "a leadership transfer to a healthy server failed",
            Outage::Waste(resource) => resource.describe(),
            Outage::Wait(wait) => wait.describe(),
        }
    }
}

/// Observes a world, and checks it after each step.
#[derive(Clone, Debug, Default)]
pub struct LivenessChecker {
    /// The events since the last check.
    signals: Vec<Signal>,
    /// The settings after the last disturbance.
    settings: Option<Settings>,
    /// The servers that work together.
    group: BTreeSet<NodeId>,
    /// How many servers there were when the group was determined.
    servers: usize,
    /// When to check next if no relevant event happens.
    check_at: Instant,
    /// The last committed configuration, and how far the committed log has been searched for it.
    committed: Configuration,
    searched_up_to: Index,
    /// The committed entry that removed each server which is not a member.
    removed_at: BTreeMap<NodeId, Index>,
    disturbed_at: Instant,
    /// The last entry that was committed before all servers had time to answer after the last disturbance.
    unsettled_until: Index,
    /// When the cluster last made progress.
    progress_at: Instant,
    /// How far it was then.
    progress: Progress,
    /// Whether the whole group follows one of its servers, or the successor after a transfer.
    is_led: bool,
    /// Whether this has been true since the last disturbance.
    was_led: bool,
    /// The target of a transfer that must succeed.
    transfer: Option<NodeId>,
    /// The leader, if it is in the group, and its term, at the last check.
    leader: Option<(NodeId, Term)>,
    /// How often each removed server has campaigned while there was a leader.
    campaigns: BTreeMap<NodeId, u32>,
    /// The same count for servers that may have been away when they were removed, and so have their own terms.
    uninformed_campaigns: BTreeMap<NodeId, u32>,
    /// The terms that only removed servers have started, each with that server.
    removed_terms: Vec<(Term, NodeId)>,
    /// The guarantee at the last check.
    guarantee: Guarantee,
    /// Counts what servers receive while there is a guarantee.
    cost: Option<CostChecker>,
    /// How close any member has come to the bounds.
    highest_usages: Usages,
    waits: WaitChecker,
}

/// What Raft guarantees to the group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Guarantee {
    #[default]
    Nothing,
    Commits,
    LeaderStays,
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
        if self.signals.is_empty() && world.now() < self.check_at {
            return Ok(());
        }
        self.check_at = world.now().after_us(LivenessChecker::CHECK_EVERY_US);

        let signals = std::mem::take(&mut self.signals);
        // Events before the first check do not count.
        let is_first_check = self.servers == 0;
        let is_disturbed = is_first_check || signals.iter().any(|signal| matches!(signal, Signal::Disturbed));
        self.search_committed(world);
        if is_disturbed || self.servers != world.servers().len() {
            self.group = find_group(world, &self.committed);
            self.servers = world.servers().len();
            self.settings = Some(world.settings().clone());
        }

        self.guarantee = self.current_guarantee(world);
        if is_disturbed || self.guarantee == Guarantee::Nothing {
            self.forget_leader();
            self.cost = None;
            self.progress_at = world.now();
            self.progress = Progress::default();
            self.disturbed_at = world.now();
            return Ok(());
        }

        for signal in signals {
            self.check_signal(signal, world)?;
        }

        self.track_leader(world);
        self.check_progress(world)?;
        self.check_cost(world)
    }

    /// Notes whether the group has a leader that must stay from now on.
    fn track_leader(&mut self, world: &World) {
        // Heartbeats that were lost before the disturbance can still cause a timeout until one election timeout later.
        let has_settled = world.now().since_us(self.disturbed_at) >= world.settings().election_timeout_us_max;
        if !has_settled {
            self.unsettled_until = self.searched_up_to;
        }
        if self.guarantee == Guarantee::LeaderStays && !self.is_led && has_settled {
            self.is_led = is_led(world, &self.group);
            self.was_led |= self.is_led;
        }
        self.leader = leader_of(world, &self.group);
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
        let members: Vec<NodeId> = self.configurations(world).flat_map(Configuration::members).collect();
        let cost = self
            .cost
            .get_or_insert_with(|| CostChecker::new(world, members.clone()));
        for (id, usages) in cost.usages(world) {
            if self.group.contains(&id) && members.contains(&id) {
                self.highest_usages.raise(&usages);
                if let Some(resource) = usages.exceeded() {
                    return Err(Outage::Waste(resource));
                }
            } else if self.group.contains(&id) {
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

    /// Starts over: the leader only has to stay once there is one.
    fn forget_leader(&mut self) {
        self.is_led = false;
        self.was_led = false;
        self.transfer = None;
        self.leader = None;
        self.campaigns.clear();
        self.uninformed_campaigns.clear();
        self.removed_terms.clear();
    }

    fn current_guarantee(&mut self, world: &World) -> Guarantee {
        let group = &self.group;
        let is_in = |id: NodeId| group.contains(&id);
        if group.is_empty() || !world.is_healthy_among(&group.iter().copied().collect::<Vec<_>>()) {
            return Guarantee::Nothing;
        }
        if !self
            .configurations(world)
            .all(|configuration| configuration.is_quorum(Rules::ALL, is_in))
        {
            return Guarantee::Nothing;
        }

        let raft = world.settings();
        let mut outside = world
            .servers()
            .iter()
            .filter(|server| server.node().is_some() && !is_in(server.id()));
        // A server whose disk has stalled still answers heartbeats. So a leader outside the group can hear from a
        // majority, and stay, although it cannot commit.
        let is_stalled = |server: &Server| server.disk().is_stalled();
        if outside.clone().any(is_stalled) && outside.clone().any(leads) {
            return Guarantee::Nothing;
        }

        // The rest depends on whether there are no running servers outside the group, exactly one, or more.
        match (outside.next(), outside.next()) {
            (None, _) => Guarantee::LeaderStays,
            _ if raft.pre_vote && raft.check_quorum => Guarantee::LeaderStays,
            (Some(server), None) if receives_nothing(world, server) && !leads(server) => Guarantee::Commits,
            (Some(server), None) if server.disk().is_stalled() && is_connected(world, server) => Guarantee::Commits,
            _ => Guarantee::Nothing,
        }
    }

    fn is_member(&self, world: &World, id: NodeId) -> bool {
        self.configurations(world)
            .any(|configuration| configuration.contains(id))
    }

    /// The last committed configuration, and all later ones in the logs of running servers. Any of them can be in
    /// force.
    fn configurations<'a>(&'a self, world: &'a World) -> impl Iterator<Item = &'a Configuration> {
        let logs = world.running_nodes().map(raft_core::Node::log);
        let later = logs.flat_map(|log| log.iter_from(self.searched_up_to.next()));
        let later = later.filter_map(|(_, entry)| match &entry.payload {
            Payload::Configuration(configuration) => Some(configuration),
            Payload::Command(_) | Payload::NoOp => None,
        });
        std::iter::once(&self.committed).chain(later)
    }

    /// Searches the newly committed entries for a configuration.
    fn search_committed(&mut self, world: &World) {
        if self.searched_up_to == Index(0) {
            self.committed = Configuration::new((1..=world.config().servers).map(NodeId));
        }
        let committed = world.properties().expect("the world checks its properties").committed();
        for (index, entry) in committed.iter_from(self.searched_up_to.next()) {
            if let Payload::Configuration(configuration) = &entry.payload {
                let gone = self.committed.members().filter(|&id| !configuration.contains(id));
                self.removed_at.extend(gone.map(|id| (id, index)));
                self.removed_at.retain(|&id, _| !configuration.contains(id));
                self.committed = configuration.clone();
            }
            self.searched_up_to = index;
        }
    }
}

fn receives_nothing(world: &World, server: &Server) -> bool {
    let others = world.servers().iter().filter(|other| other.id() != server.id());
    let mut running = others.filter(|other| other.node().is_some());
    running.all(|other| world.network().is_cut(other.id(), server.id()))
}

/// Whether no link of a server is cut.
fn is_connected(world: &World, server: &Server) -> bool {
    let mut cuts = world.network().cuts();
    !cuts.any(|(from, to)| from == server.id() || to == server.id())
}

fn leads(server: &Server) -> bool {
    server.node().is_some_and(|node| matches!(node.role(), Role::Leader(_)))
}
