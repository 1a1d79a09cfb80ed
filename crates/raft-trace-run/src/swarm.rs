//! Turns a seed into a script: the faults and client requests of one test run.
//!
//! This is swarm testing (Groce and others, 2012), as in the campaigns of `raft-evidence`: a script has only some kinds
//! of steps, each with a random weight. Rare combinations can then occur without the other faults getting in the way.
//!
//! Durations are drawn in percent of the election timeout, so a seed suits fast and slow servers alike. A value that
//! appears several times in a list of choices is that much likelier. All choices come from one generator, so adding or
//! reordering a draw changes the script of every seed.

mod sampler;

use raft_core::Random;

use self::sampler::{STEP_KINDS, Sampler, StepSampler};
use crate::lab::solution::Part;
use crate::plots::{self, Plot, Stop};
use crate::script::{FaultScript, LabConditions, NetworkFaults, ScriptStep, StepAction, StepTarget, Trigger};

/// How many election timeouts the faults last.
const TIMEOUTS_MIN: u64 = 8;
const TIMEOUTS_MAX: u64 = 24;
/// An election timeout is about this many times the latency of a message.
const LATENCIES_PER_TIMEOUT: u64 = 50;
/// One kind of step is at most this many times as likely as another.
const WEIGHT_MAX: u64 = 8;
/// When the faults of the plot `diverging_logs` end, in percent of the election timeout.
const DIVERGING_LOGS_END_PERCENT: u64 = 680;

/// A kind of fault that can be left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Servers crash, and restart with what they saved.
    Crashes,
    /// Servers pause for a while.
    Pauses,
    /// Links are cut, in both directions or in one.
    Partitions,
    /// Messages are lost.
    Loss,
    /// Messages arrive twice.
    Repeats,
    /// Messages are late, and overtake each other.
    Reordering,
    /// Disk writes take time.
    SlowDisks,
}

impl Fault {
    /// Every kind of fault.
    pub const ALL: [Fault; 7] = [
        Fault::Crashes,
        Fault::Pauses,
        Fault::Partitions,
        Fault::Loss,
        Fault::Repeats,
        Fault::Reordering,
        Fault::SlowDisks,
    ];

    /// Its name on the command line.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Fault::Crashes => "crashes",
            Fault::Pauses => "pauses",
            Fault::Partitions => "partitions",
            Fault::Loss => "loss",
            Fault::Repeats => "repeats",
            Fault::Reordering => "reordering",
            Fault::SlowDisks => "slow-disks",
        }
    }
}

/// What all scripts of a search have in common.
pub(crate) struct Swarm<'a> {
    pub(crate) servers: Option<usize>,
    pub(crate) timeout_us: u64,
    pub(crate) without: &'a [Fault],
    /// For a course's solution, the last part that is tested.
    pub(crate) part: Option<Part>,
}

impl Swarm<'_> {
    pub(crate) fn draw(&self, seed: u64) -> FaultScript {
        let mut rng = Sampler {
            random: Random::new(seed),
            servers: 0, // Drawn below.
            timeout_us: self.timeout_us,
        };
        // An even cluster size catches servers that mistake half for a majority. The course's tests only use odd sizes.
        let rare_size = if self.part.is_some() { 3 } else { 4 };
        rng.servers = self.servers.unwrap_or(rng.pick([3, 3, 3, rare_size, 5, 5]));

        let end_us = self.timeout_us * rng.random.between(TIMEOUTS_MIN, TIMEOUTS_MAX);
        let steps = self.draw_steps(&mut rng, end_us);
        let network = self.draw_network(&mut rng);
        let disk_percent = self.draw_amount(&mut rng, Fault::SlowDisks, [0, 0, 1, 5]);
        let script = FaultScript {
            seed,
            servers: rng.servers,
            timeout_us: self.timeout_us,
            network,
            disk_us: self.timeout_us * disk_percent / 100,
            steps,
            end_us,
            heals: true,
            // Every eighth seed.
            loses_minority: seed % 8 == 7 && self.allows(Fault::Partitions),
            tests_commits: self.allows(Fault::Partitions),
            lab: None,
        };

        let script = self.with_plot(script);
        match self.part {
            Some(part) => adapt_to_lab(script, part, &mut rng),
            None => script,
        }
    }

    /// The faults and the clients' requests, sorted by time.
    fn draw_steps(&self, rng: &mut Sampler, end_us: u64) -> Vec<ScriptStep> {
        // One script in four only cuts off leaders, and leaves longer gaps between requests.
        let targets_leaders = rng.pick([false, false, false, true]) && self.allows(Fault::Partitions);
        let mut steps = if targets_leaders {
            draw_leader_changes(rng, end_us)
        } else {
            self.draw_faults(rng, end_us)
        };

        let gap_percent_max = if targets_leaders {
            rng.pick([300, 2_000])
        } else {
            rng.pick([30, 60, 150, 400])
        };
        steps.extend(draw_requests(rng, gap_percent_max, end_us));
        steps.sort_by_key(|step| step.at_us);
        steps
    }

    fn draw_network(&self, rng: &mut Sampler) -> NetworkFaults {
        let jitter_percent = self.draw_amount(rng, Fault::Reordering, [1, 3, 10, 25]);
        NetworkFaults {
            latency_us: self.timeout_us / LATENCIES_PER_TIMEOUT + 1,
            jitter_us: self.timeout_us * jitter_percent / 100,
            loss_percent: self.draw_amount(rng, Fault::Loss, [0, 0, 5, 20]),
            repeat_percent: self.draw_amount(rng, Fault::Repeats, [0, 0, 5, 20]),
            late_percent: self.draw_amount(rng, Fault::Reordering, [0, 0, 5, 25]),
        }
    }

    /// One of the choices, or 0 if the fault is left out. It draws in both cases, so later draws are not affected.
    fn draw_amount(&self, rng: &mut Sampler, fault: Fault, choices: [u64; 4]) -> u64 {
        let amount = rng.pick(choices);
        if self.allows(fault) { amount } else { 0 }
    }

    /// Two seeds in sixteen replace their random steps with a plot: a fixed sequence that is too long to arise by
    /// chance. A plot needs its own cluster size, partitions and some way to stop a server.
    fn with_plot(&self, script: FaultScript) -> FaultScript {
        let allows_size = self.servers.is_none_or(|servers| servers == plots::SERVERS);
        if !allows_size || !self.allows(Fault::Partitions) {
            return script;
        }
        let stop: Stop = if self.allows(Fault::Pauses) {
            |us| StepAction::Pause { us }
        } else if self.allows(Fault::Crashes) {
            |down_us| StepAction::Crash { down_us }
        } else {
            return script;
        };

        let mut plot = match script.seed % 16 {
            14 => Plot::second_leadership(self.timeout_us, stop, self.allows(Fault::Reordering)),
            15 => Plot::diverging_logs(self.timeout_us, stop, DIVERGING_LOGS_END_PERCENT),
            _ => return script,
        };
        plot.steps.sort_by_key(|step| step.at_us);
        FaultScript {
            servers: plots::SERVERS,
            steps: plot.steps,
            end_us: plot.end_us,
            network: NetworkFaults {
                loss_percent: 0,
                late_percent: 0,
                ..script.network
            },
            ..script
        }
    }

    fn allows(&self, fault: Fault) -> bool {
        !self.without.contains(&fault)
    }

    fn draw_faults(&self, rng: &mut Sampler, end_us: u64) -> Vec<ScriptStep> {
        let kinds = self.weighted_kinds(rng);
        let gap_percent_max = rng.pick([50, 100, 200, 400]);
        let times = rng.times(gap_percent_max, end_us);
        if kinds.is_empty() {
            return Vec::new();
        }

        let mut steps = Vec::new();
        for at_us in times {
            let index = rng.random.between(0, kinds.len() as u64 - 1);
            let (target, action) = kinds[index as usize](rng);
            steps.push(ScriptStep { at_us, target, action });
        }
        steps
    }

    /// Chooses the kinds of steps for one script. Each is listed as many times as its weight.
    fn weighted_kinds(&self, rng: &mut Sampler) -> Vec<StepSampler> {
        // Enabling half of all fault kinds at once cripples a cluster, so half of the scripts use fewer.
        let one_in = rng.pick([2, 5]);
        let mut kinds = Vec::new();
        for &(fault, kind) in STEP_KINDS {
            let is_chosen = rng.random.between(1, one_in) == 1;
            let weight = rng.random.between(1, WEIGHT_MAX);
            if is_chosen && self.allows(fault) {
                kinds.extend(std::iter::repeat_n(kind, weight as usize));
            }
        }
        kinds
    }
}

/// A course's Raft has no reads, and in part A no writes either.
fn adapt_to_lab(mut script: FaultScript, part: Part, rng: &mut Sampler) -> FaultScript {
    let has_clients = part > Part::A;
    script.steps.retain_mut(|step| {
        step.action = match step.action {
            StepAction::Read => StepAction::Write,
            StepAction::IsolateWithWrite if !has_clients => StepAction::Isolate,
            other => other,
        };
        has_clients || step.action != StepAction::Write
    });

    script.network.latency_us = script.network.latency_us.min(LabConditions::LATENCY_US_MAX);
    script.lab = Some(LabConditions {
        has_clients,
        stalls: rng.pick([false, true]),
        // An interval of 0 means no snapshots, which is forced before part D.
        snapshot_interval: rng.pick([0, 0, 4, 10]) * u64::from(part == Part::D),
    });
    script
}

/// Cuts off each leader in turn, before it has replicated anything or just after a commit. The logs then conflict as in
/// figures 7 and 8 of the paper.
fn draw_leader_changes(rng: &mut Sampler, end_us: u64) -> Vec<ScriptStep> {
    const GAP_PERCENT_MAX: u64 = 250;
    let times = rng.times(GAP_PERCENT_MAX, end_us);
    let step = |at_us| {
        let (trigger, action) = rng.pick([
            (Trigger::Elected, StepAction::IsolateWithWrite),
            (Trigger::Elected, StepAction::IsolateWithWrite),
            (Trigger::Committed, StepAction::Isolate),
            (Trigger::Committed, StepAction::IsolateWithWrite),
        ]);
        ScriptStep {
            at_us,
            target: StepTarget::Next(trigger),
            action,
        }
    };
    times.into_iter().map(step).collect()
}

/// Two in three requests are writes. Three in four go to the leaders, if there are any, and the rest to a random
/// server.
fn draw_requests(rng: &mut Sampler, gap_percent_max: u64, end_us: u64) -> Vec<ScriptStep> {
    let times = rng.times(gap_percent_max, end_us);
    let step = |at_us| {
        let any = rng.server();
        let action = rng.pick([StepAction::Write, StepAction::Write, StepAction::Read]);
        let target = rng.pick([
            StepTarget::Leaders(any),
            StepTarget::Leaders(any),
            StepTarget::Leaders(any),
            StepTarget::Servers(any),
        ]);
        ScriptStep { at_us, target, action }
    };
    times.into_iter().map(step).collect()
}
