//! Campaigns: random clusters under random faults. A campaign has five phases:
//!
//! 1. Faults happen. No property may be violated.
//! 2. Some faults stay, but a majority of the servers works. It must keep its leader and commit.
//! 3. Servers are away while the cluster changes, and return. They must catch up, or learn that they were removed,
//!    without wasted messages.
//! 4. One staged fault strains the cluster: an erased disk, slow disks, a large write or a deposed leader.
//! 5. Everything is repaired. The cluster must elect a leader, agree, and answer a client.
//!
//! In the first four phases, `surprises` can hit any server at any step.
//!
//! A seed determines the whole campaign, starting with its [`Swarm`]: the cluster's configuration and the kinds of
//! faults. Every command is recorded, so a failure can be replayed and shrunk. This file runs the phases and checks the
//! world after each step. Phases 1 to 4 are in `faults`, `standing`, `returns` and `strains`.

mod faults;
mod requests;
pub(crate) mod returns;
mod standing;
pub(crate) mod strains;
mod surprises;
#[cfg(test)]
mod tests;

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

use raft_core::Random;
use raft_core::session::ClientId;
use raft_sim::{
    Command, Config, Event, Links, Moment, NodeId, Observer, Properties, Property, Recording, Violation, World,
};

use crate::cost::Usages;
use crate::liveness::{LivenessChecker, Outage};
use crate::members::{MembersChecker, WrongMembers};
use crate::swarm::{LARGE_BATCH_BYTES, Swarm};
use surprises::Surprises;

const MS: u64 = 1_000;

/// A leader with more uncommitted entries than this is overloaded.
const BACKLOG_MAX: u64 = 100;

/// The client that must get an answer after the repair. No other client has this number.
const FRESH_CLIENT: ClientId = ClientId(Config::CLIENTS_MAX);

/// What happened in a campaign.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    pub events: u64,
    /// The simulated time, in microseconds.
    pub cluster_us: u64,
    pub commands: u64,
    /// The committed entries, with no-ops.
    pub committed: u64,
    /// The coverage properties that were seen.
    pub seen: Vec<Property>,
    /// How close any server came to its limits on received messages.
    pub usages: Usages,
}

/// A campaign that has found a problem.
#[derive(Clone, Debug)]
pub struct FailedCampaign {
    pub seed: u64,
    /// The history, to replay it.
    pub recording: Recording,
    /// When the problem was found. For a failed assertion: right before the step in which it fails.
    pub moment: Moment,
    pub problem: Finding,
}

#[derive(Clone, Debug)]
pub enum Finding {
    /// A property was violated.
    Violated(Violation),
    /// In phases 2 to 4, the cluster did not do what a working majority must do, or wasted messages.
    Outage(Outage),
    /// The members of a server contradicted the log.
    WrongMembers(WrongMembers),
    /// The cluster worked, but a client got no answer.
    NoAnswer,
    /// After the repair, the cluster was not healthy.
    NotHealthy,
    /// An assertion failed, with this message.
    Panicked(String),
}

impl Finding {
    /// The problem as a clause of a sentence.
    pub fn describe(&self) -> String {
        match self {
            Finding::Violated(violation) => format!("{} was violated", violation.property.id()),
            Finding::Outage(outage) => outage.describe().to_owned(),
            Finding::WrongMembers(wrong) => wrong.describe().to_owned(),
            Finding::NoAnswer => "no faults remained, but a client got no answer".to_owned(),
            Finding::NotHealthy => "the cluster did not recover after all faults were repaired".to_owned(),
            Finding::Panicked(words) => format!("an assertion failed: {words}"),
        }
    }

    /// The same for all problems of one kind: an assertion's message can contain numbers.
    pub fn kind(&self) -> String {
        self.describe().replace(|letter: char| letter.is_ascii_digit(), "")
    }
}

/// Runs the campaign of a seed.
///
/// # Errors
///
/// The problem that it found.
pub fn run(seed: u64) -> Result<Summary, Box<FailedCampaign>> {
    run_for(seed, Swarm::SAFETY_US)
}

/// Like [`run`], with another length of the first phase, in microseconds.
///
/// # Errors
///
/// The problem that it found.
pub fn run_for(seed: u64, safety_us: u64) -> Result<Summary, Box<FailedCampaign>> {
    let mut random = Random::new(seed);
    let mut swarm = Swarm::draw(&mut random);
    swarm.safety_us = safety_us;
    let surprises = Surprises::draw(seed, &mut swarm.config);
    let mut campaign = Campaign::new(swarm, random, seed);
    campaign.surprises = Some(surprises);
    run_campaign(campaign, seed)
}

/// Runs a campaign without surprises, which stops only for this property: without a rule, the cluster can violate
/// others first.
pub(crate) fn run_for_property(
    swarm: Swarm,
    random: Random,
    seed: u64,
    target: Property,
) -> Result<Summary, Box<FailedCampaign>> {
    let mut campaign = Campaign::new(swarm, random, seed);
    campaign.target = Some(target);
    run_campaign(campaign, seed)
}

fn run_campaign(mut campaign: Campaign, seed: u64) -> Result<Summary, Box<FailedCampaign>> {
    let done = catch_unwind(AssertUnwindSafe(|| {
        campaign.inject_faults()?;
        // A search for one property does not need the next three phases.
        if campaign.target.is_none() {
            campaign.run_with_standing_faults()?;
            campaign.let_servers_return()?;
            campaign.strain()?;
        }
        campaign.check_recovery()
    }));

    let (problem, moment) = match done {
        Ok(Ok(())) => return Ok(campaign.summary()),
        Ok(Err(problem)) => (problem, campaign.world.moment()),
        Err(panic) => (
            Finding::Panicked(panic_message(&*panic)),
            before_last_step(&campaign.world),
        ),
    };
    Err(Box::new(FailedCampaign {
        seed,
        moment,
        recording: campaign.recording,
        problem,
    }))
}

/// The message of a failed assertion.
pub(crate) fn panic_message(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().cloned();
    let text = text.or_else(|| panic.downcast_ref::<&str>().map(|&text| text.to_owned()));
    text.unwrap_or_else(|| "an assertion without a message".to_owned())
}

/// A running campaign. All faults and requests go through `command`, so that `recording` can replay them.
pub(crate) struct Campaign {
    swarm: Swarm,
    random: Random,
    pub(crate) recording: Recording,
    pub(crate) world: World,
    /// How many values have been written. Each write has a new one.
    values: u64,
    /// The only property that counts; `None` if all of them count.
    target: Option<Property>,
    /// Checks liveness and cost in phases 2 to 4.
    liveness: Option<LivenessChecker>,
    members: MembersChecker,
    surprises: Option<Surprises>,
    /// The highest usages of the checkers so far.
    usages: Usages,
}

type PhaseResult = Result<(), Finding>;

/// Passes the events on to the checkers, and notes which server has acted last.
struct Checkers<'a> {
    liveness: &'a mut Option<LivenessChecker>,
    members: &'a mut MembersChecker,
    server: Option<NodeId>,
}

impl Observer for Checkers<'_> {
    fn observe(&mut self, event: Event) {
        if let Some(liveness) = self.liveness {
            liveness.record(&event);
        }
        self.members.record(&event);
        self.server = event.server.or(self.server);
    }
}

impl<'a> Checkers<'a> {
    fn new(liveness: &'a mut Option<LivenessChecker>, members: &'a mut MembersChecker) -> Checkers<'a> {
        Checkers {
            liveness,
            members,
            server: None,
        }
    }
}

impl Campaign {
    pub(crate) fn new(swarm: Swarm, random: Random, seed: u64) -> Campaign {
        let config = swarm.config.clone();
        Campaign {
            swarm,
            random,
            world: World::new(config.clone(), seed),
            recording: Recording::new(config, seed),
            values: 0,
            target: None,
            liveness: None,
            members: MembersChecker::default(),
            surprises: None,
            usages: Usages::default(),
        }
    }

    fn summary(&self) -> Summary {
        let properties = self.properties();
        let seen = Property::ALL.iter().copied();
        Summary {
            events: self.world.events(),
            cluster_us: self.world.now().0,
            commands: self.recording.commands.len() as u64,
            committed: properties.committed().last_index().0,
            seen: seen.filter(|&property| properties.seen(property).is_some()).collect(),
            usages: self.usages,
        }
    }

    fn properties(&self) -> &Properties {
        self.world.properties().expect("campaigns check the properties")
    }

    /// The last phase. The world's own properties check that there is a leader and agreement in time. Then a client
    /// that has not made a call before must get an answer.
    pub(crate) fn check_recovery(&mut self) -> PhaseResult {
        self.repair_everything();
        if !self.world.is_healthy() {
            return Err(Finding::NotHealthy);
        }
        self.await_agreement()?;
        self.end_overload();

        let write = self.next_put(FRESH_CLIENT).to(self.world.leader().unwrap_or(NodeId(1)));
        self.command(write);
        // Any command except a client's call restarts the time that the cluster has to agree.
        self.command(Command::HealAll);
        let deadline = self.world.now().after_us(self.world.liveness_timeout_us());
        while self.is_waiting(FRESH_CLIENT) || self.properties().awaits_liveness() {
            if self.world.now() >= deadline && self.is_waiting(FRESH_CLIENT) {
                return Err(Finding::NoAnswer);
            }
            self.advance_undisturbed_us(10 * MS)?;
        }
        Ok(())
    }

    /// Allows larger batches if many entries wait for their commit. With one entry in each round trip, clients can
    /// repeat their writes faster than any leader could commit them.
    fn end_overload(&mut self) {
        let leader = self.world.leader().and_then(|leader| self.world.node_of(leader));
        let has_backlog = leader.is_some_and(|node| node.log().last_index().0 > node.commit_index().0 + BACKLOG_MAX);
        if has_backlog && self.world.settings().batch_bytes_max < LARGE_BATCH_BYTES {
            let mut settings = self.world.settings().clone();
            settings.batch_bytes_max = LARGE_BATCH_BYTES;
            self.command(Command::SetSettings(settings.into()));
        }
    }

    /// Whether a client waits for an answer.
    fn is_waiting(&self, id: ClientId) -> bool {
        self.world.client(id).is_some_and(|client| client.call().is_some())
    }

    fn repair(&mut self) {
        for repair in repairs(&self.world) {
            self.command(repair);
            // Finish what this command has triggered before the next one, as a replay by time does.
            self.world.advance_to(self.world.now(), &mut ());
        }
    }

    fn repair_everything(&mut self) {
        self.repair();
        if self.swarm.restart_after_repair {
            self.cut_power();
        }
        for command in self.swarm.after_repair.clone() {
            self.command(command);
        }
    }

    /// Ends the checks of liveness and cost.
    fn stop_liveness(&mut self) {
        if let Some(liveness) = self.liveness.take() {
            self.usages.raise(liveness.highest_usages());
        }
    }

    /// Lets time pass, with surprises.
    fn advance_us(&mut self, us: u64) -> PhaseResult {
        self.run_for_us(us, Campaign::maybe_surprise)
    }

    /// Lets time pass without surprises, each of which would restart the time that the cluster has to agree.
    fn advance_undisturbed_us(&mut self, us: u64) -> PhaseResult {
        self.run_for_us(us, |_, _| ())
    }

    /// Checks the world after each step, and calls `after_step` with the server that took it.
    fn run_for_us(&mut self, us: u64, after_step: impl Fn(&mut Campaign, NodeId)) -> PhaseResult {
        let until = self.world.now().after_us(us);
        self.check_step()?;
        let mut next = self.world.next_step_at();
        while next.is_some_and(|next| next <= until) {
            let mut checkers = Checkers::new(&mut self.liveness, &mut self.members);
            self.world.step(&mut checkers);
            let server = checkers.server;
            let commands = self.recording.commands.len();
            self.check_step()?;
            next = self.world.next_step_at();

            // Shrinking replays a command after all the steps at its time, so a surprise may only follow the last one.
            if let Some(server) = server
                && next != Some(self.world.now())
            {
                after_step(self, server);
            }
            if self.recording.commands.len() > commands {
                self.check_step()?;
                next = self.world.next_step_at();
            }
        }

        self.world.idle_until(until);
        self.check_step()?;
        let mut violations = self.properties().violations();
        let is_sought = |violation: &&Violation| self.target.is_none_or(|target| violation.property == target);
        match violations.find(is_sought) {
            Some(&violation) => Err(Finding::Violated(violation)),
            None => Ok(()),
        }
    }

    fn check_step(&mut self) -> PhaseResult {
        if let Some(liveness) = &mut self.liveness {
            liveness.check(&self.world).map_err(Finding::Outage)?;
        }
        match self.target {
            None => self.members.check(&self.world).map_err(Finding::WrongMembers),
            Some(_) => Ok(()),
        }
    }

    pub(crate) fn command(&mut self, command: Command) {
        // The command is recorded first, because an assertion can fail in it.
        self.recording.commands.push((self.world.moment(), command));
        let (_, command) = self
            .recording
            .commands
            .last()
            .expect("the command has just been recorded");
        let mut checkers = Checkers::new(&mut self.liveness, &mut self.members);
        self.world.command(command, &mut checkers);
    }
}

/// The commands that repair everything. Removed servers keep running.
pub(crate) fn repairs(world: &World) -> Vec<Command> {
    let on = Links::All;
    let Config { network, disk, .. } = Config::default();
    let mut repairs = vec![
        Command::HealAll,
        Command::SetLoss { on, ppm: 0 },
        Command::SetDuplication { on, ppm: 0 },
        Command::SetReordering { on, ppm: 0 },
        Command::SetLatency {
            on,
            us_min: network.latency_us_min,
            us_max: network.latency_us_max,
        },
        Command::SetDisk { server: None, disk },
    ];
    for server in world.servers() {
        let id = server.id();
        if server.clock().drift_ppm() != 0 {
            repairs.push(Command::SetDrift { server: id, ppm: 0 });
        }
        if server.disk().is_stalled() {
            repairs.push(Command::UnstallDisk { server: id });
        }
        if server.is_paused() {
            repairs.push(Command::Resume { server: id });
        }
        if server.node().is_none() {
            repairs.push(Command::Restart { server: id });
        }
    }
    repairs
}

/// The moment right before the last step that the world has started: the last one before a failed assertion.
pub(crate) fn before_last_step(world: &World) -> Moment {
    Moment {
        step: world.steps().saturating_sub(1),
        at: world.now(),
    }
}
