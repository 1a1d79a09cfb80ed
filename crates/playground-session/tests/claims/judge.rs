//! Runs the checks on what the page claims, and tests the checks themselves.
//!
//! A *claim* is a sentence on the page. Its *check* compares it with the *oracle*, an independent replay of the
//! history, and returns a list of conditions that must all be true. For "S2 is not the leader; S1 is", these are that
//! S2 does not lead and that S2 knows S1 as its leader.
//!
//! A condition that is always true would check nothing, so the checks undergo mutation testing. `plant_faults` takes a
//! claim that was true earlier, mutates it at random and checks it against the current state. A condition is *proven*
//! to be useful once it is the only one to reject such a mutant. In the end, `idle_checks` reports the unproven ones.

use std::collections::{BTreeMap, BTreeSet};

use playground_text::{Arg, Text, story};
use raft_core::{NodeId, Position, Random};

use super::checks::{self, Check};
use super::claim::{Claim, Kind, Subject};
use super::oracle::Oracle;

pub(super) struct Judge {
    checks: BTreeMap<Kind, TrackedCheck>,
    random: Random,
}

/// A check, and how far it has been exercised.
struct TrackedCheck {
    check: Check,
    /// The latest claim that passed the check while it had unproven conditions. Mutants are made from it.
    last_claim: Option<Claim>,
    /// The positions of the conditions that have not yet been the only one to reject a mutant.
    unproven: BTreeSet<usize>,
}

impl Judge {
    pub(super) fn new() -> Judge {
        let tracked = |check| TrackedCheck {
            check,
            last_claim: None,
            unproven: BTreeSet::new(),
        };
        Judge {
            checks: checks::all().map(|(kind, check)| (kind, tracked(check))).collect(),
            random: Random::new(1),
        }
    }

    /// Fails if a claim in the text is false. Claims that have no check are skipped.
    pub(super) fn judge(&mut self, oracle: &Oracle, text: &Text, subject: Subject) -> Result<(), String> {
        for claim in Claim::all_in(text, subject) {
            let Some(tracked) = self.checks.get_mut(&claim.kind) else {
                continue;
            };
            tracked
                .run(oracle, &claim)
                .map_err(|failure| format!("{failure} in “{text:?}” about {subject:?}"))?;
        }
        Ok(())
    }

    /// Fails if a row of the inspector is false or has no check.
    pub(super) fn judge_row(&mut self, oracle: &Oracle, row: &Claim) -> Result<(), String> {
        let Some(tracked) = self.checks.get_mut(&row.kind) else {
            return Err(format!("{:?} has no check", row.kind));
        };
        tracked
            .run(oracle, row)
            .map_err(|failure| format!("{failure} in {:?} about {:?}", row.values, row.server()))
    }

    /// Runs each check that still has unproven conditions on mutants of its last true claim.
    pub(super) fn plant_faults(&mut self, oracle: &Oracle) {
        /// Enough that a situation which occurs only once is likely to get the mutant that it needs.
        const MUTANTS_PER_CHECK: usize = 128;
        for tracked in self.checks.values_mut().filter(|tracked| !tracked.unproven.is_empty()) {
            let claim = tracked.last_claim.as_ref().expect("conditions are known from a claim");
            for _ in 0..MUTANTS_PER_CHECK {
                let conditions = (tracked.check)(oracle, &mutate(claim, oracle, &mut self.random));
                let rejecting: Vec<usize> = (0..conditions.len()).filter(|&nth| !conditions[nth]).collect();
                if let [only] = rejecting[..] {
                    tracked.unproven.remove(&only);
                }
            }
        }
    }

    /// A message for each check that has never passed a claim or still has unproven conditions.
    pub(super) fn idle_checks(&self) -> Vec<String> {
        let mut messages = Vec::new();
        for (kind, tracked) in &self.checks {
            if tracked.last_claim.is_none() {
                messages.push(format!("{kind:?} was never claimed"));
            } else if !tracked.unproven.is_empty() {
                messages.push(format!("{kind:?}: no fault tripped only {:?}", tracked.unproven));
            }
        }
        messages
    }
}

impl TrackedCheck {
    fn run(&mut self, oracle: &Oracle, claim: &Claim) -> Result<(), String> {
        let conditions = (self.check)(oracle, claim);
        if conditions.contains(&false) {
            return Err(format!("{:?} is false: {conditions:?}", claim.kind));
        }

        // Only running a check reveals how many conditions it has. They all start out unproven.
        if self.last_claim.is_none() {
            self.unproven.extend(0..conditions.len());
        }
        if !self.unproven.is_empty() {
            self.last_claim = Some(claim.clone());
        }
        Ok(())
    }
}

/// Copies a claim, and replaces each of its n parts (the arguments and the subject) with probability 1 / (n + 1).
///
/// The new values are plausible ones, because an absurd value would fail several conditions at once. An unchanged copy
/// is useful too: the cluster may have moved on since the claim was true.
fn mutate(claim: &Claim, oracle: &Oracle, random: &mut Random) -> Claim {
    let mut mutant = claim.clone();
    let parts = mutant.args.len() as u64 + 1;
    for (_, arg) in &mut mutant.args {
        if random.between(0, parts) == 0 {
            *arg = match arg {
                Arg::Number(_) => random.between(0, 6).into(),
                Arg::Word(_) => ["x=1", "y=2", "z=3"][random.between(0, 2) as usize].into(),
                Arg::List(_) => Arg::List(random_servers(random).into()),
                Arg::Text(_) => story::server(1).into(),
            };
        }
    }
    if random.between(0, parts) == 0 {
        mutant.subject.server = NodeId(random.between(1, 5));
    }
    let is_about_entry = claim.subject.entry != Position::default();
    if is_about_entry && random.between(0, parts) == 0 {
        mutant.subject.entry = oracle.now.last_position(mutant.server());
    }
    mutant
}

/// A random subset of S1 to S5.
fn random_servers(random: &mut Random) -> Vec<Text> {
    let mut servers = Vec::new();
    for server in 1..=5 {
        if random.between(0, 1) == 0 {
            servers.push(story::server(server));
        }
    }
    servers
}
