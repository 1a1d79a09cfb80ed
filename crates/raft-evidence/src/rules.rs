//! Searches for a violation without each rule, and for the shortest history that shows it.
//!
//! A search switches one of Raft's rules off and runs campaigns (simulated clusters under random faults) until a chosen
//! property is violated. It ignores all other violations. Some rules matter only in rare situations, so each search in
//! the [catalogue](SEARCHES) has a *bias*: a change to the cluster and its faults that makes the situation likely.
//!
//! Each search makes [`STARTS`] independent *attempts*. An attempt runs one campaign per seed until the violation
//! occurs, so its number of seeds measures how hard the violation is to find. The shortest failing histories are then
//! shrunk, by leaving out the commands that the violation does not need.

mod biases;
mod catalogue;
mod openings;

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use raft_core::{Random, Rule, Rules};
use raft_scenario::included;
use raft_sim::{Property, Timeline};

use crate::campaign::{self, FailedCampaign, Finding};
use crate::reproduce::{Counterexample, Goal};
use crate::shrink;
use crate::swarm::{Fault, Swarm, flip_coin};

pub use catalogue::SEARCHES;

const MS: u64 = 1_000;

/// How many attempts a search makes. The report shows the median of the seeds that they need.
pub const STARTS: u64 = 5;

/// The maximum number of seeds in an attempt.
pub const SEEDS_MAX: u64 = 2_000;

/// The distance between the first seeds of a search's attempts, which keeps their seeds apart.
const SEEDS_BETWEEN_STARTS: u64 = 1_000_000;

/// Only this many of the shortest histories are shrunk.
const HISTORIES_TO_SHRINK: usize = 2;

/// A search for a violation without a rule.
pub struct RuleSearch {
    pub rule: Rule,
    /// What the server does while the rule is off.
    pub off: &'static str,
    /// The property that must be violated.
    pub breaks: Property,
    /// A description of the bias.
    pub bias: &'static str,
    pub apply_bias: fn(&mut Swarm, &mut Random),
}

#[derive(Clone, Debug)]
pub struct SearchResult {
    /// How many seeds each attempt needed; `None` if it found nothing.
    pub seeds: Vec<Option<u64>>,
    /// The shortest history found.
    pub counterexample: Option<Counterexample>,
    /// Failed assertions in the campaigns. There should be none.
    pub panics: Vec<Box<FailedCampaign>>,
}

impl SearchResult {
    /// The median of the seeds; `None` if more than half of the attempts found nothing.
    pub fn median(&self) -> Option<u64> {
        // Sorts after every attempt that succeeded.
        const NOT_FOUND: u64 = u64::MAX;
        let mut seeds: Vec<u64> = self.seeds.iter().map(|seeds| seeds.unwrap_or(NOT_FOUND)).collect();
        seeds.sort_unstable();
        seeds
            .get(seeds.len() / 2)
            .copied()
            .filter(|&median| median != NOT_FOUND)
    }
}

impl RuleSearch {
    /// Makes all attempts. If they yield no counterexample, the rule's included scenario supplies one.
    pub fn run(&self) -> SearchResult {
        let mut result = SearchResult {
            seeds: Vec::new(),
            counterexample: None,
            panics: Vec::new(),
        };
        let mut found = Vec::new();
        for attempt in 0..STARTS {
            let first_seed = attempt * SEEDS_BETWEEN_STARTS;
            let violation = self.first_violation(first_seed, &mut result);
            let seeds_needed = violation.as_ref().map(|failure| failure.seed - first_seed + 1);
            result.seeds.push(seeds_needed);
            found.extend(violation.map(|failure| *failure));
            // If the first attempt finds nothing, the others are not worth their time.
            if seeds_needed.is_none() && attempt == 0 {
                break;
            }
        }

        result.counterexample = self.shrink_shortest(found).or_else(|| self.scenario_counterexample());
        result
    }

    /// Shrinks the campaigns that failed soonest, and returns the result with the fewest commands.
    fn shrink_shortest(&self, mut found: Vec<FailedCampaign>) -> Option<Counterexample> {
        let goal = Goal::Violates(self.breaks);
        // Short histories shrink faster, and more likely to the shortest one.
        found.sort_by_key(|failure| failure.moment.at);
        let counterexamples = found
            .iter()
            .take(HISTORIES_TO_SHRINK)
            .filter_map(|failure| shrink::shrink(&failure.recording, goal, failure.moment.at));
        counterexamples.min_by_key(|counterexample| (counterexample.recording.commands.len(), counterexample.moment))
    }

    /// Tries seeds until one violates the property. Adds the campaigns that panic to `result`.
    fn first_violation(&self, first_seed: u64, result: &mut SearchResult) -> Option<Box<FailedCampaign>> {
        for seed in first_seed..first_seed + SEEDS_MAX {
            let Err(failure) = self.try_seed(seed) else { continue };
            match failure.problem {
                Finding::Violated(_) => return Some(failure),
                Finding::Panicked(_) => result.panics.push(failure),
                _ => (),
            }
        }
        None
    }

    /// The violation in the scenario with the rule's name.
    fn scenario_counterexample(&self) -> Option<Counterexample> {
        let play = included::named(self.rule.id())?.scenario().play();
        let violation = *play.world.properties()?.violation(self.breaks)?;
        let mut timeline = Timeline::replay(play.recording);
        timeline.seek_to_event(violation.event);
        Some(Counterexample {
            moment: timeline.moment(),
            recording: timeline.recording().clone(),
            goal: Goal::Violates(self.breaks),
        })
    }

    /// The rules in force besides this one.
    pub fn other_rules(&self) -> Rules {
        let also_off = catalogue::ALSO_OFF.iter().filter(|(rule, _)| *rule == self.rule);
        also_off.fold(Rules::ALL, |rules, &(_, other)| rules.without(other))
    }

    fn try_seed(&self, seed: u64) -> Result<(), Box<FailedCampaign>> {
        let mut random = Random::new(seed);
        let swarm = self.draw(&mut random);
        campaign::run_for_property(swarm, random, seed, self.breaks).map(|_| ())
    }

    /// Draws a swarm (a cluster and its faults) that is easy to shrink, applies the bias and turns the rule off.
    fn draw(&self, random: &mut Random) -> Swarm {
        let mut swarm = Swarm::draw(random);
        // Replace the automatic clients with frequent `Ask` commands, which shrinking can remove one by one.
        swarm.config.workload = None;
        swarm.set_weight(Fault::Ask, 8);
        // Faults are 5 to 80 ms apart on average. A short, dense history shrinks faster.
        swarm.pause_us = (5 * MS) << random.between(0, 4);
        swarm.fault_phase_us = 15_000 * MS;
        swarm.config.servers = swarm.config.servers.clamp(2, 5);
        // Without randomness, the rest of a history changes less when a command is left out.
        if flip_coin(random) {
            swarm.config.network.latency_us_max = swarm.config.network.latency_us_min;
            swarm.config.disk.write_us_max = swarm.config.disk.write_us_min;
        }

        (self.apply_bias)(&mut swarm, random);
        swarm.respect_leases();
        swarm.config.raft.rules = self.other_rules().without(self.rule);
        swarm
    }
}

/// Runs all searches on several threads. Calls `on_result` after each, and returns the results sorted by rule.
pub fn run_all(jobs: usize, on_result: impl Fn(&RuleSearch, &SearchResult) + Sync) -> Vec<SearchResult> {
    let next = AtomicUsize::new(0);
    let results = Mutex::new(Vec::new());
    // Campaigns catch and report their own failed assertions, so silence the default message.
    let hook = std::panic::take_hook();
    std::panic::set_hook(Box::new(|_| ()));
    std::thread::scope(|scope| {
        for _ in 0..jobs.max(1) {
            scope.spawn(|| {
                while let Some(search) = SEARCHES.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let result = run_and_print_panic(search);
                    on_result(search, &result);
                    let mut results = results.lock().expect("no thread panics with the lock");
                    results.push((search.rule, result));
                }
            });
        }
    });
    std::panic::set_hook(hook);

    let mut results = results.into_inner().expect("no thread panics with the lock");
    results.sort_by_key(|(rule, _)| *rule);
    results.into_iter().map(|(_, result)| result).collect()
}

/// Runs a search while the panic hook is off. If the search itself panics, the message is printed here.
fn run_and_print_panic(search: &RuleSearch) -> SearchResult {
    catch_unwind(AssertUnwindSafe(|| search.run())).unwrap_or_else(|panic| {
        eprintln!("{}: {}", search.rule.id(), campaign::panic_message(&*panic));
        resume_unwind(panic)
    })
}
