//! Campaigns: random clusters under random faults. A campaign has five phases:
//!
//! 1. Faults happen. No property may be violated.
//! 2. Some faults stay, but a majority of the servers works. It must keep its leader and commit.
//! 3. Servers are away while the cluster changes, and return. They must catch up, or learn that they were removed,
//!    without wasted messages.
//! 4. One staged fault strains the cluster: an erased disk, slow disks, a large write or a deposed leader.
//! 5. Everything is repaired. The cluster must elect a leader, agree, and answer a client.
//!
//! In the first four phases, a server can also get a *surprise*: a fault or request right after one of its steps.
//!
//! A seed determines the whole campaign, starting with its [`Swarm`]: the cluster's configuration and the kinds of
//! faults. Every command is recorded, so a failure can be replayed and shrunk. This file runs the phases and checks the
//! world after each step. The phases are in `faults`, `standing`, `returns`, `strains` and `recovery`.
//!
//! Besides the simulator's properties, a campaign checks that:
//!
//! - the members in every snapshot and on every server match the log (`members`);
//! - a removed server stops campaigning, and does not needlessly depose the leader (`liveness`);
//! - in phases 2 to 4, nobody waits for an answer that a server could give (`waits`), and no server receives more
//!   traffic than the settings, the elapsed time and the work justify (`cost`).

pub(crate) mod erasure;
mod faults;
mod outcome;
mod recovery;
mod requests;
mod returns;
mod standing;
mod strains;
mod surprises;
#[cfg(test)]
mod tests;

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

use raft_core::Random;
use raft_core::session::ClientId;
use raft_sim::{Command, Event, Moment, NodeId, Observer, Properties, Property, Recording, Violation, World};

use crate::cost::Usages;
use crate::liveness::LivenessChecker;
use crate::members::MembersChecker;
use crate::swarm::Swarm;
use surprises::Surprises;

pub use outcome::{FailedCampaign, Finding, Summary};
pub(crate) use recovery::repair_commands;

const MS: u64 = 1_000;

/// Runs the campaign of a seed.
///
/// # Errors
///
/// The problem that it found.
pub fn run(seed: u64) -> Result<Summary, Box<FailedCampaign>> {
    run_for(seed, Swarm::FAULT_PHASE_US)
}

/// Like [`run`], with another length of the first phase, in microseconds.
///
/// # Errors
///
/// The problem that it found.
pub fn run_for(seed: u64, fault_phase_us: u64) -> Result<Summary, Box<FailedCampaign>> {
    let mut random = Random::new(seed);
    let mut swarm = Swarm::draw(&mut random);
    swarm.fault_phase_us = fault_phase_us;
    let surprises = Surprises::draw(seed, &mut swarm.config);
    let mut campaign = Campaign::new(swarm, random, seed);
    campaign.surprises = Some(surprises);
    run_campaign(campaign, seed)
}

/// Runs a campaign without surprises, and ignores all properties except `target`. With one of Raft's rules switched
/// off, the cluster may violate other properties first.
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
            campaign.run_staged_fault()?;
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

/// A running campaign. All faults and requests go through `issue`, so that `recording` can replay them.
pub(crate) struct Campaign {
    swarm: Swarm,
    random: Random,
    pub(crate) recording: Recording,
    pub(crate) world: World,
    /// How many values have been written. Each write has a new one.
    values_written: u64,
    /// The only property that counts; `None` if all of them count.
    target: Option<Property>,
    /// Checks liveness and cost in phases 2 to 4.
    liveness: Option<LivenessChecker>,
    members: MembersChecker,
    surprises: Option<Surprises>,
    /// How close any server has come to its limits on received messages.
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
            values_written: 0,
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

    /// Whether a client waits for an answer.
    fn is_waiting(&self, id: ClientId) -> bool {
        self.world.client(id).is_some_and(|client| client.call().is_some())
    }

    /// Ends the checks of liveness and cost.
    fn stop_liveness(&mut self) {
        if let Some(liveness) = self.liveness.take() {
            self.usages.keep_highest(liveness.highest_usages());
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
            let commands_before = self.recording.commands.len();
            self.check_step()?;
            next = self.world.next_step_at();

            // Shrinking replays a command after all the steps at its time, so a surprise may only follow the last one.
            if let Some(server) = server
                && next != Some(self.world.now())
            {
                after_step(self, server);
            }
            let was_surprised = self.recording.commands.len() > commands_before;
            if was_surprised {
                self.check_step()?;
                next = self.world.next_step_at();
            }
        }

        self.world.idle_until(until);
        self.check_step()?;
        self.check_properties()
    }

    fn check_properties(&self) -> PhaseResult {
        let mut violations = self.properties().violations();
        let is_sought = |violation: &&Violation| self.target.is_none_or(|target| violation.property == target);
        match violations.find(is_sought) {
            Some(&violation) => Err(Finding::Violated(violation)),
            None => Ok(()),
        }
    }

    /// Runs the liveness checker if it is active, and the membership checker unless only one property counts.
    fn check_step(&mut self) -> PhaseResult {
        if let Some(liveness) = &mut self.liveness {
            liveness.check(&self.world).map_err(Finding::Outage)?;
        }
        match self.target {
            None => self.members.check(&self.world).map_err(Finding::WrongMembers),
            Some(_) => Ok(()),
        }
    }

    /// Records a command and runs it in the world.
    pub(crate) fn issue(&mut self, command: Command) {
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

/// The moment right before the last step that the world has started: the last one before a failed assertion.
pub(crate) fn before_last_step(world: &World) -> Moment {
    Moment {
        step: world.steps().saturating_sub(1),
        at: world.now(),
    }
}
